"""Checks the contests that an organiser enters, and brings them into the form that a draft stores."""

from collections import Counter
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from ..counting.method import MOST_POINTS
from ..counting.seat_rules import check_seat_labels
from ..counting.traits import traits_of
from ..definitions.definition import MAX_NAME, MAX_OPTIONS, check_questions
from ..definitions.exact_half import without_exact_half
from ..definitions.looks import check_apart, check_looks
from ..definitions.question import DefinitionError, checking
from ..definitions.size import check_count
from .ballot import (
    DraftCandidacy,
    candidacies_in,
    fitted,
    is_given_by_server,
    needs_a_vote,
    people_in_0_5,
    people_of,
    question_of,
    standing,
    with_candidates,
    with_nominees,
    yes_no_question,
)
from .candidate_ids import rules_of, with_candidate_ids
from .model import (
    MAX_DETAIL,
    NAME,
    DraftCandidate,
    DraftContest,
    Nominations,
    as_question,
    completed_ids,
    translated,
    with_terms,
)
from .names import same_key
from .words import BallotWords

_NOT_WITH_LISTS = {
    "nominations": "a nominee would stand on no list: enter each list's candidates",
    "details": "no limit or reserved seat may change the order of a list",
    "unopposed": "it always needs a vote, even with a seat for everybody",
    "if_unopposed": "it always needs a vote, even with a seat for everybody",
}


def stored_contests(contests: Sequence[DraftContest], nominations: Nominations) -> list[DraftContest]:
    """Everything gets an id, and no text of a nomination is kept. Raises DefinitionError."""
    whole = []
    for number, contest in enumerate(with_ids(contests, nominations.nominees)):
        with checking(f"/contests/{number}", repr(contest.title[:MAX_NAME])):
            whole.append(_checked(contest, nominations))
    return [_without_profiles(contest, nominations) for contest in _with_people(whole, nominations)]


def with_ids(
    contests: Sequence[DraftContest], taken: Iterable[str] = (), before: Sequence[DraftContest] = ()
) -> list[DraftContest]:
    """Gives every contest and candidate an id. No contest gets one that is `taken`. Raises DefinitionError.

    `before` has the contests that these replace.
    """
    contest_ids = completed_ids("c", [contest.id for contest in contests], taken)
    earlier = {contest.id: contest for contest in before}
    completed = []
    for number, (contest, contest_id) in enumerate(zip(contests, contest_ids, strict=True)):
        with checking(f"/contests/{number}", repr(contest.title[:MAX_NAME])):
            completed.append(replace(with_candidate_ids(contest, earlier.get(contest_id)), id=contest_id))
    return completed


def _checked(contest: DraftContest, nominations: Nominations) -> DraftContest:
    known = {own.id: own.version for own in nominations.nominees.get(contest.id, ()) if contest.nominations}
    if edits := contest.terms.edits:
        contest = with_terms(
            contest, edits={key: edit for key, edit in edits.items() if known.get(key) == edit.version}
        )
    candidates = contest.candidates
    ids = [candidate.id for candidate in candidates]
    if any(candidate.nominated and candidate.id not in known for candidate in candidates):
        raise DefinitionError("a nominated candidate has no nomination for this contest", field="/candidates")
    candidates = [replace(own, nominated=True, declared=False) if own.id in known else own for own in candidates]
    rules = translated(rules_of(contest), {key: key for key in (*ids, *known)})
    if contest.continues is None:
        rules = without_exact_half(rules)
    contest = replace(contest, candidates=sorted(candidates, key=lambda candidate: candidate.declared), rules=rules)
    if contest.nominee and not traits_of(contest.method).is_motion:
        raise DefinitionError("only a motion has a nominee", field="/nominee")
    if contest.unstated_limits is not None and (contest.continues is None or contest.nominations):
        raise DefinitionError("only a further round without nominations has unstated_limits", field="/unstated_limits")
    _check_method(contest)
    if candidates and not contest.has_lists:
        check_count(len(candidates))
    if contest.yes_no and not contest.if_unopposed:
        raise DefinitionError("yes_no needs if_unopposed, and that of nominees goes into nominations", field="/yes_no")
    if contest.nominations or contest.unopposed:
        _check_position(contest)
    elif nominations.rule_for(contest) and sum(map(contest.is_person, candidates)) <= contest.seats:
        _check_few_candidates(contest)
    _check_details(contest)
    return replace(contest, candidates=standing(contest, nominations.accepted(contest)))


def _check_method(contest: DraftContest) -> None:
    """Refuses a contest that lacks a field which its method requires, or has one that the method cannot follow."""
    if traits_of(contest.method).repeats_marks and not contest.max_choices:
        detail = f"{contest.method} needs max_choices: the number of each voter's votes, from 1 to {MOST_POINTS}"
        raise DefinitionError(detail, cause="votes_missing", values={"position": contest.title}, field="/max_choices")
    for field, reason in _NOT_WITH_LISTS.items() if contest.has_lists else ():
        if getattr(contest, field):
            detail = f"an election by lists cannot have {field}, because {reason}"
            raise DefinitionError(detail, cause="not_with_lists", values={"position": contest.title}, field=f"/{field}")


def _check_position(contest: DraftContest) -> None:
    if traits_of(contest.method).is_motion or (contest.nominations and contest.unopposed):
        raise DefinitionError("a contest is a motion, takes nominations or is unopposed, but only one of these")
    _check_seats(contest)
    _check_label("a position's title", contest.title, MAX_NAME)
    if contest.unopposed and needs_a_vote(with_nominees(contest, [])):
        why = "can have the same seat" if contest.seat_names else "can have a seat"
        raise DefinitionError(f"not all candidates {why}, so they are not unopposed", field="/unopposed")
    _check_rules(contest)


def _check_few_candidates(contest: DraftContest) -> None:
    """They may get no ordinary ballot, so nothing else would check their names and the rules."""
    _check_seats(contest)
    _check_rules(contest)
    if any(map(contest.is_person, contest.candidates)):
        ordinary = [question_of(fitted(contest))]
        check_questions(ordinary)
        check_looks(ordinary, [])


def _check_seats(contest: DraftContest) -> None:
    if not 1 <= contest.seats <= MAX_OPTIONS:
        raise DefinitionError(f"a position has 1 to {MAX_OPTIONS} seats", field="/rules/seats")
    if contest.seat_names:
        check_seat_labels(as_question(contest.rules))


def _check_label(what: str, text: str, limit: int) -> None:
    if not 0 < len(text) <= limit or text != text.strip() or min(text) < " ":
        raise DefinitionError(f"{what} is one line of 1 to {limit} characters")


def _check_details(contest: DraftContest) -> None:
    details = contest.terms.details
    if contest.details and (contest.nominations or traits_of(contest.method).is_motion):
        raise DefinitionError("a motion has no details, and those of nominees go into nominations", field="/details")
    for answer in (answer for own in contest.candidates if not own.nominated for answer in own.details.values()):
        _check_label("a detail or an answer", answer, MAX_DETAIL)
    for text in (text for detail in details for text in (detail.label, *detail.sitting)):
        _check_label("a detail or an answer", text, MAX_DETAIL)
    check_apart("two details", [detail.label for detail in details], "details_alike")
    completed_ids("", [detail.key for detail in details])
    if any(detail.at_least and detail.at_most for detail in details):
        raise DefinitionError("a detail has at_most or at_least, but not both", cause="both_limits")
    if any(detail.unfilled and not detail.at_least for detail in details):
        raise DefinitionError("a detail can release only the seats that it reserves")
    if sum(detail.at_least for detail in details) > contest.seats:
        raise DefinitionError(
            "it reserves more seats than it has", cause="too_many_reserved", values={"position": contest.title}
        )


def _check_rules(contest: DraftContest) -> None:
    """Tries them with made-up nominees, so that a mistake shows before anybody stands."""
    answers = [candidate for candidate in contest.candidates if not contest.is_person(candidate)]
    count = min(contest.seats + 1, MAX_OPTIONS - len(answers) - bool(contest.write_ins))
    people = [DraftCandidate(f"Nominee {number}", f"\n{number}") for number in range(max(count, 1))]
    trial = fitted(with_candidates(contest, people + answers))
    check_questions([question_of(trial)])
    check_questions([yes_no_question(trial, people[0], BallotWords("Yes", "No", NAME))])


def as_listed(contests: Sequence[DraftContest], nominations: Nominations) -> list[DraftContest]:
    """The stored contests with their accepted nominees, each of whom is one person wherever she stands."""
    whole = [replace(contest, candidates=standing(contest, nominations.accepted(contest))) for contest in contests]
    return _with_people(whole, nominations)


def _with_people(contests: Sequence[DraftContest], nominations: Nominations) -> list[DraftContest]:
    """Records who stands more than once, so that respelling a name cannot make two people of one.

    Under the earlier rules it joins only equal names, or saving the draft would take an office from somebody.
    """
    candidacies = candidacies_in(contests)
    everybody = people_in_0_5(candidacies) if nominations.earlier_rules else people_of(candidacies)
    people = [person for person in everybody if len(person) > 1]
    recorded = list(map(_recorded_person, people))
    keys = completed_ids("p", recorded, (candidacy.candidate.person for candidacy in candidacies))
    found: dict[tuple[str, str], str] = {}
    for person, key in zip(people, keys, strict=True):
        times = Counter(candidacy.contest.id for candidacy in person)  # Rivals are never one person.
        found |= {(contest.id, candidate.id): key for contest, candidate, *_ in person if times[contest.id] == 1}
    return [
        replace(own, candidates=[replace(it, person=found.get((own.id, it.id), it.person)) for it in own.candidates])
        for own in contests
    ]


def without_evident_people(contests: Sequence[DraftContest]) -> list[DraftContest]:
    """Leaves out each `person` that the names imply, so that a name which is replaced in a file is somebody else."""
    named = {(candidate.person, same_key(candidate.name)) for contest in contests for candidate in contest.candidates}
    spellings = Counter(person for person, _ in named)
    bearers = Counter(name for _, name in named)
    evident = {
        person for person, name in named if is_given_by_server(person) and spellings[person] == bearers[name] == 1
    }

    def written(candidate: DraftCandidate) -> DraftCandidate:
        return replace(candidate, person="") if candidate.person in evident else candidate

    return [replace(contest, candidates=list(map(written, contest.candidates))) for contest in contests]


def _recorded_person(candidacies: Sequence[DraftCandidacy]) -> str:
    """A nomination says best who somebody is."""
    known = [candidacy.candidate for candidacy in candidacies if candidacy.candidate.person]
    return max(known, key=lambda candidate: candidate.nominated, default=DraftCandidate()).person


def _without_profiles(contest: DraftContest, nominations: Nominations) -> DraftContest:
    """Nominees are listed only if the organiser has moved them, or has added something about them."""
    accepted = nominations.accepted(contest)
    typed = replace(contest, candidates=[candidate for candidate in contest.candidates if not candidate.nominated])
    if standing(typed, accepted) == contest.candidates:
        return typed
    members = {nominee.id for nominee in accepted if nominee.person}

    def reference(nominee: DraftCandidate) -> DraftCandidate:
        person = "" if nominee.id in members else nominee.person
        return replace(nominee, name="", statement="", photo="", details={}, person=person)

    return replace(contest, candidates=[reference(own) if own.nominated else own for own in contest.candidates])


def without_nominees(contest: DraftContest) -> DraftContest:
    """The contest with its rules, for a new call."""
    answers = [candidate for candidate in contest.candidates if not contest.is_person(candidate)]
    return with_candidates(with_terms(contest, edits={}), answers) if contest.nominations else contest
