"""Derives the ballot from contests and accepted nominations. The preview, the opening and the leader all ask here."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Any, NamedTuple

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.causes import CauseValues
from ..counting import METHODS
from ..counting.conditions import MOTION
from ..counting.method import Form
from ..counting.seat_rules import SeatLimit, terms_of
from ..counting.traits import traits_of
from ..definitions.definition import MAX_NAME
from ..definitions.exact_half import with_exact_half
from ..definitions.language import Language
from ..definitions.one_office import OneOffice, person_of, unopposed_twice
from ..definitions.question import About, DefinitionError, Question
from ..definitions.unopposed import Unopposed, Vacancy
from ..write_in import normal_form
from .model import (
    NAME,
    NO_NOMINATIONS,
    NUMBERED_RULES,
    SHARED_FIELDS,
    DraftCandidate,
    DraftContest,
    Nominations,
    Nominee,
    QuestionIds,
    as_question,
    is_empty_cap,
    translated,
    with_limits,
    with_seats,
)
from .names import Spellings, same_key
from .words import BallotWords, ballot_words
from .yes_no import with_more_yes, yes_no_rules


class DraftCandidacy(NamedTuple):
    """`is_kept`: she is unopposed only because the ballot keeps the rules of version 0.5."""

    contest: DraftContest
    candidate: DraftCandidate
    is_contested: bool
    is_yes_no: bool = False
    is_kept: bool = False


@dataclass
class DerivedBallot:
    """The first five lists have an item for each question. `elected` has the ids of unopposed nominees.

    `candidacies` leaves out things, which hold no office.
    """

    questions: list[Question] = field(default_factory=list)
    ids: list[QuestionIds] = field(default_factory=list)
    continues: list[int | None] = field(default_factory=list)
    nominees: list[str] = field(default_factory=list)
    respelled: list[dict[str, str]] = field(default_factory=list)
    unopposed: list[Unopposed] = field(default_factory=list)
    vacancies: list[Vacancy] = field(default_factory=list)
    candidacies: list[DraftCandidacy] = field(default_factory=list)
    elected: list[str] = field(default_factory=list)

    def ask(self, contest: DraftContest, question: Question, nominee: DraftCandidate | None = None) -> None:
        candidates = [] if nominee else [candidate.id for candidate in contest.candidates]
        self.questions.append(with_exact_half(question) if contest.continues is None else question)
        self.ids.append(QuestionIds(contest.id, candidates, nominee.id if nominee else ""))
        self.continues.append(contest.continues)
        self.nominees.append(nominee.name if nominee else contest.nominee)
        renamed = [own for own in contest.candidates if own.earlier_name not in ("", own.name)]
        self.respelled.append({candidate.name: candidate.earlier_name for candidate in renamed})

    def declare(self, contest: DraftContest, people: Sequence[DraftCandidate], *, are_elected: bool) -> None:
        """Notes what is settled without a vote."""
        if has_winners := are_elected and bool(people):
            self.unopposed.append(Unopposed(title_with_term(contest), [person.name for person in people]))
            self.elected += [person.id for person in people if person.nominated]
        if (seats := contest.seats - len(people)) > 0:
            beside, names = len(self.unopposed) - 1 if has_winners else UNSET, contest.seat_names
            self.vacancies.append(
                Vacancy(contest.title, seats, beside, (names if has_winners else names[-seats:]) or UNSET)
            )

    def candidacies_for(self, position: str, name: str) -> list[DraftCandidacy]:
        """Those of this name for an unopposed `position`, whose title may include its term."""
        return [
            own
            for own in self.candidacies
            if own.candidate.name == name and position in (own.contest.title, title_with_term(own.contest))
        ]


def derive_ballot(
    contests: Sequence[DraftContest],
    nominations: Nominations = NO_NOMINATIONS,
    language: Language = "en",
    *,
    one_office: bool = False,
) -> DerivedBallot:
    """A contest that takes nominations appears once they have closed. Nobody is declared elected, and no seat vacant,
    before the committee has confirmed the ballot.

    With one office each, only a count can tell which office somebody gets who stands twice. So her unopposed position
    goes on the ballot too.
    """
    were_elected = _elected_in_0_5(contests, nominations, one_office=one_office)
    everybody = _everybody(contests, nominations) if one_office else []
    twice = [candidacy.contest for person in everybody if len(person) > 1 for candidacy in person]
    shared = {contest.id for contest in twice if not contest.unopposed}
    spellings = _common_spellings(everybody)
    elsewhere = Spellings(nominations.elsewhere, nominations.people)
    ballot = DerivedBallot()
    for drafted in filter(nominations.is_ready, contests):
        was_elected = were_elected.get(drafted.id)
        inherits_caps = drafted.unstated_limits is not None
        has_details = bool(drafted.nominations or drafted.details) and not inherits_caps
        accepted = nominations.accepted(drafted) if drafted.nominations else []
        contest = with_nominees(drafted, accepted) if has_details else drafted
        contest = _with_caps_in_force(contest) if inherits_caps else contest
        contest = contest if was_elected else _spelled(contest, spellings)
        people = list(filter(contest.is_person, contest.candidates))
        rule = nominations.rule_for(contest)
        is_contested = has_ordinary_ballot(contest, nominations)
        asks_yes_no = rule == "yes_no" and not is_contested
        officers = [] if contest.is_about_things else people
        if not asks_yes_no and (contest.id in shared or any(elsewhere.find(own.name) for own in officers)):
            is_contested = True
        is_kept = is_contested and bool(was_elected)
        if was_elected is not None:
            is_contested = not was_elected
        if is_contested:
            needs_fitting = has_details or (rule is not None and len(people) <= contest.seats)
            asked = with_marks_fitted(contest) if rule else contest
            ballot.ask(contest, question_of(fitted(contest) if needs_fitting else asked))
        for person in people if asks_yes_no else ():
            ballot.ask(contest, yes_no_question(contest, person, ballot_words(language)), person)
        if rule and (nominations.is_confirmed or not contest.nominations):
            ballot.declare(contest, people, are_elected=not (is_contested or asks_yes_no))
        ballot.candidacies += [DraftCandidacy(contest, own, is_contested, asks_yes_no, is_kept) for own in officers]
    return ballot


def _everybody(contests: Sequence[DraftContest], nominations: Nominations) -> list[list[DraftCandidacy]]:
    return people_of(derive_ballot(contests, nominations._replace(earlier_rules=None)).candidacies)


def question_of(contest: DraftContest) -> Question:
    """Only here do ids become names and numbers."""
    listed = [candidate for candidate in contest.candidates if not candidate.declared]
    names = {candidate.id: candidate.name for candidate in contest.candidates}
    limits = [limit for limit in contest.limits if not is_empty_cap(limit)]
    rules = translated(with_limits(contest, limits).ballot_rules, names, drop_unknown=True)
    for rule in rules.keys() & NUMBERED_RULES:
        rules[rule] = list(names).index(str(contest.rules[rule]))
    method = contest.counting_method
    fields: dict[str, Any] = {name: getattr(contest, name) for name in SHARED_FIELDS} | {"method": method}
    return Question(
        **fields,
        options=[candidate.name for candidate in listed],
        max_choices=contest.max_choices or most_choices(method, max(len(listed), contest.write_ins)),
        rules=rules,
        declared=[candidate.name for candidate in contest.candidates if candidate.declared],
        about=_about(listed),
    )


def most_choices(method: str, options: int) -> int:
    """Returns the `max_choices` of a contest that states none, or 0 if the method has no such default."""
    traits = traits_of(method)
    if traits.repeats_marks:
        return 0
    return 1 if traits.marking in ("one", "list") else options


def _about(candidates: Sequence[DraftCandidate]) -> list[About]:
    about = [About(candidate.statement, candidate.link, candidate.photo or UNSET) for candidate in candidates]
    return about if any(entry != About() for entry in about) else []


def title_with_term(contest: DraftContest) -> str:
    """The position, with the term that all of its unopposed candidates get."""
    terms = [] if contest.seat_names else _labels_taken(contest)
    title = f"{contest.title} ({terms[0]})" if len(set(terms)) == 1 else contest.title
    return title if len(title) <= MAX_NAME else contest.title


def _labels_taken(contest: DraftContest) -> list[str]:
    """The terms or names of the seats for which there are candidates."""
    return terms_of(as_question(contest.rules))[: sum(map(contest.is_person, contest.candidates))]


def yes_no_question(contest: DraftContest, nominee: DraftCandidate, words: BallotWords) -> Question:
    """It has the voters, the quorum and the majority of its contest. All who face one get seats of the same kind."""
    title = f"{contest.title} ({contest.seat_names[0]})" if contest.seat_names else title_with_term(contest)
    text = f"{title}: {words.question}"
    question = Question(text, MOTION, [words.yes, words.no], 1, full_text=contest.full_text, groups=contest.groups)
    question = replace(question, **msgspec.to_builtins(contest.terms.yes_no))
    question = replace(question, rules=yes_no_rules(contest.rules, question.rules))
    question = replace(question, **msgspec.to_builtins(nominee.yes_no))
    question = replace(question, rules=with_more_yes(question.rules))
    about = _about([nominee, *(DraftCandidate() for _ in question.options[1:])])
    return replace(question, text=question.text.replace(NAME, nominee.name), about=about)


# -- nominees


def standing(contest: DraftContest, accepted: Sequence[Nominee]) -> list[DraftCandidate]:
    """Nominees whom the contest does not list follow its other people, in alphabetical order."""
    nominees = {nominee.id: nominee for nominee in sorted(accepted, key=lambda nominee: normal_form(nominee.name))}
    candidates = [candidate for candidate in contest.candidates if not candidate.nominated or candidate.id in nominees]
    listed = {candidate.id for candidate in candidates if candidate.nominated}
    people = [place for place, own in enumerate(candidates, 1) if contest.is_person(own) and not own.declared]
    place = max(people, default=0)
    candidates[place:place] = [DraftCandidate(id=key, nominated=True) for key in nominees if key not in listed]
    return [introduced(contest, own, nominees[own.id]) if own.nominated else own for own in candidates]


def introduced(contest: DraftContest, candidate: DraftCandidate, nominee: Nominee) -> DraftCandidate:
    person, statement = nominee.person or candidate.person, statement_of(contest, nominee)
    texts = {"name": nominee.name, "statement": statement, "photo": nominee.photo}
    edit = msgspec.to_builtins(contest.terms.edits.get(nominee.id, {}))
    texts |= edit if edit.pop("version", None) == nominee.version else {}
    return replace(candidate, person=person, details=dict(nominee.details), **texts)


def statement_of(contest: DraftContest, nominee: Nominee) -> str:
    answers = ((detail, nominee.details.get(detail.key)) for detail in contest.terms.details)
    lines = [detail.label if detail.at_least else f"{detail.label}: {answer}" for detail, answer in answers if answer]
    return "\n\n".join(filter(None, ["\n".join(lines), nominee.statement]))


def detail_limits(
    contest: DraftContest, accepted: Sequence[Nominee], key: Callable[[str], str] = same_key
) -> Iterator[SeatLimit]:
    """The limits that follow from the details of the nominees, and of those whom the organiser has listed."""
    listed = [Nominee(own.id, own.name, details=own.details) for own in contest.candidates if not own.nominated]
    for detail in contest.terms.details:
        members = [nominee for nominee in (*accepted, *listed) if nominee.details.get(detail.key)]
        members.sort(key=lambda nominee: normal_form(nominee.name))
        if detail.at_least:
            ids = [nominee.id for nominee in members]
            yield SeatLimit(detail.label, ids, at_least=detail.at_least, unfilled=detail.unfilled)
        groups = defaultdict[str, list[Nominee]](list)
        for nominee in members if detail.at_most else ():
            groups[key(nominee.details[detail.key])].append(nominee)
        for answer, group in groups.items():
            room = max(0, detail.at_most - [*map(key, detail.sitting)].count(answer))
            name = f"{detail.label}: {group[0].details[detail.key]}"
            yield SeatLimit(name, [nominee.id for nominee in group], at_most=room)


def with_nominees(
    contest: DraftContest, accepted: Sequence[Nominee], key: Callable[[str], str] = same_key
) -> DraftContest:
    """A limit of the contest that has the name of a detail's limit adds members to that, and sets its numbers."""
    limits = {limit.name: limit for limit in contest.limits}
    for derived in detail_limits(contest, accepted, key):
        own = limits.pop(derived.name, derived)
        limits[derived.name] = replace(own, candidates=list(dict.fromkeys([*derived.candidates, *own.candidates])))
    rules = contest.rules | {"limits": msgspec.to_builtins(list(limits.values()))}
    return with_candidates(replace(contest, rules=rules), standing(contest, accepted))


def _with_caps_in_force(contest: DraftContest) -> DraftContest:
    """A further round states its announced limits as they are, because auditors compare them, and others if need be."""
    limits = contest.limits
    announced = {limit.name for limit in limits}.difference(contest.unstated_limits or ())
    places = {same_key(limit.name): place for place, limit in enumerate(limits)}
    for derived in detail_limits(contest, []):
        if (place := places.get(same_key(derived.name))) is None:
            limits.append(derived)
        else:
            members = dict.fromkeys([*limits[place].candidates, *derived.candidates])
            limits[place] = replace(limits[place], candidates=list(members))
    return with_limits(contest, [limit for limit in limits if limit.name in announced or _is_exceeded(limit)])


def with_candidates(contest: DraftContest, candidates: list[DraftCandidate]) -> DraftContest:
    """The rules no longer mention anybody else."""
    ids = {candidate.id: candidate.id for candidate in candidates}
    return replace(contest, candidates=candidates, rules=translated(contest.rules, ids, drop_unknown=True))


def _shortfall(limit: SeatLimit) -> int:
    return max(0, (limit.at_least or 0) - len(limit.candidates))


def _is_exceeded(limit: SeatLimit) -> bool:
    return limit.at_most is not UNSET and len(limit.candidates) > limit.at_most


def needs_a_vote(contest: DraftContest) -> bool:
    """Whether somebody may lose, for lack of seats or because of a limit, or who gets which named seat is open."""
    people, limits = sum(map(contest.is_person, contest.candidates)), contest.limits
    if len(set(contest.seat_names[:people])) > 1:
        return True
    return people > 0 and (people > contest.seats - sum(map(_shortfall, limits)) or any(map(_is_exceeded, limits)))


def has_ordinary_ballot(contest: DraftContest, nominations: Nominations) -> bool:
    """Whether the voters choose between its candidates or order them. The contest must list its nominees."""
    rule = nominations.rule_for(contest)
    if contest.unopposed:
        return False
    if rule is None or needs_a_vote(contest):
        return True
    if not any(map(contest.is_person, contest.candidates)):
        return False
    has_pairwise_majority = rule == "yes_no" and not contest.rules.keys().isdisjoint(("ratios", "option_quorum"))
    is_ordinary = rule == "ballot" or bool(contest.write_ins) or has_pairwise_majority
    return is_ordinary or len(set(_labels_taken(contest))) > 1


def with_marks_fitted(contest: DraftContest) -> DraftContest:
    """With no more ranks that give points, and no more choices, than the ballot has lines.

    Votes that can be heaped on one candidate stay as they are.
    """
    if traits_of(contest.method).repeats_marks:
        return contest
    options = sum(not candidate.declared for candidate in contest.candidates)
    rules = dict(contest.rules)
    if isinstance(points := rules.get("points"), list):
        rules["points"] = points[:options]
    return replace(contest, rules=rules, max_choices=min(contest.max_choices, options + contest.write_ins))


def fitted(contest: DraftContest) -> DraftContest:
    """With no more seats and choices than candidates, and only the limits that can change a result.

    The seats that stay vacant are, first of all, the reserved ones for which nobody stands.
    """
    seats = min(contest.seats, sum(map(contest.is_person, contest.candidates)))
    vacant, limits = contest.seats - seats, []
    for limit in contest.limits:
        vacant -= (unclaimed := min(vacant, _shortfall(limit)))
        if (reserved := (limit.at_least or 0) - unclaimed) or (_is_exceeded(limit) and (limit.at_most or 0) < seats):
            limits.append(replace(limit, at_least=reserved or UNSET, unfilled=limit.unfilled if reserved else UNSET))
    contest = with_marks_fitted(contest)
    rules = contest.rules | {"limits": msgspec.to_builtins(limits)}
    for rule in ("terms", "seat_names"):
        if isinstance(labels := rules.get(rule), list):
            rules[rule] = labels[:seats]
    is_list = contest.method not in METHODS or METHODS[contest.method].form is Form.LIST
    choices = contest.max_choices if is_list else 0
    return with_seats(replace(contest, rules=rules, max_choices=choices), seats)


# -- one office each


def candidacies_in(contests: Sequence[DraftContest]) -> list[DraftCandidacy]:
    """Those of all whom these contests list for an office, whatever the ballot will be."""
    offices = [contest for contest in contests if not contest.is_about_things]
    return [DraftCandidacy(own, it, True) for own in offices for it in own.candidates if own.is_person(it)]


def is_given_by_server(person: str) -> bool:
    """Whether this `person` only records that typed candidates had the same name."""
    return re.fullmatch(r"p\d+", person) is not None


def stated_person(candidate: DraftCandidate) -> str:
    """Only a `person` that a nomination or the organiser chose means the same in other votes."""
    return "" if is_given_by_server(candidate.person.partition(".")[0]) else candidate.person


def _name_key(candidacy: DraftCandidacy) -> str:
    """A further round cannot make one person of two, because its count follows the first round's rule."""
    name = candidacy.candidate.name
    return same_key(name) if candidacy.contest.continues is None else name


def people_of(candidacies: Sequence[DraftCandidacy]) -> list[list[DraftCandidacy]]:
    """The candidacies of each person. Somebody whose `person` is not recorded is the first one with that name.

    Somebody who was typed into several contests is also the nominee who comes later with that name. Whoever `is_kept`
    stands only once, as version 0.5 found.
    """
    kept = [[candidacy] for candidacy in candidacies if candidacy.is_kept]
    candidacies = [candidacy for candidacy in candidacies if not candidacy.is_kept]
    named = [(_name_key(candidacy), candidacy.candidate) for candidacy in candidacies]
    recorded = {name: candidate.person for name, candidate in reversed(named) if candidate.person}
    nominees = {
        name: candidate.person for name, candidate in reversed(named) if candidate.nominated and candidate.person
    }
    joined = {
        candidate.person: nominees[name]
        for name, candidate in named
        if name in nominees and is_given_by_server(candidate.person)
    }
    people = defaultdict[tuple[str, str], list[DraftCandidacy]](list)
    for candidacy, (name, candidate) in zip(candidacies, named, strict=True):
        person = candidate.person or recorded.get(name, "")
        people[joined.get(person, person), "" if person else name].append(candidacy)
    return [*people.values(), *kept]


def _common_spellings(people: Sequence[Sequence[DraftCandidacy]]) -> dict[tuple[str, str], str]:
    """A count can follow somebody into a Yes/No vote only if everybody has one spelling. A nominee keeps hers."""
    if not any(candidacy.is_yes_no for person in people if len(person) > 1 for candidacy in person):
        return {}
    spellings = {}
    for person in people:
        first: dict[str, str] = {}
        for contest, candidate, *_ in sorted(person, key=lambda candidacy: not candidacy.candidate.nominated):
            spellings[contest.id, candidate.id] = first.setdefault(same_key(candidate.name), candidate.name)
    return spellings


def _spelled(contest: DraftContest, spellings: Mapping[tuple[str, str], str]) -> DraftContest:
    candidates = [
        replace(candidate, name=spellings.get((contest.id, candidate.id), candidate.name))
        for candidate in contest.candidates
    ]
    return replace(contest, candidates=candidates)


def _names(person: Sequence[DraftCandidacy]) -> list[str]:
    return list(dict.fromkeys(candidacy.candidate.name for candidacy in person))


def _namesakes(people: Sequence[Sequence[DraftCandidacy]]) -> set[str]:
    return {name for name, count in Counter(name for person in people for name in _names(person)).items() if count > 1}


def one_office_of(candidacies: Sequence[DraftCandidacy]) -> OneOffice:
    """The rule as a definition states it, by names. It is right if `check_people` passes."""
    people = people_of(candidacies)
    shared = _namesakes(people)
    if not shared and all(len(_names(person)) == 1 for person in people):
        return True
    options = {candidacy.candidate.name for candidacy in candidacies if candidacy.is_contested}
    distinct = [own for own in people if (options - shared).issuperset(_names(own))]
    # A list may not be empty, and somebody who stands only once does no harm in it.
    return list(map(_names, [person for person in distinct if len(person) > 1] or distinct[:1])) or True


def check_people(candidacies: Sequence[DraftCandidacy], *, by_name: bool = False) -> None:
    """Raises DefinitionError if no count could keep these people to one office each.

    `by_name`: they are on several ballots, where only their names tell them apart.
    """
    people = people_of(candidacies)
    shared, rule = _namesakes(people), by_name or one_office_of(candidacies)
    for person in people:
        if len(person) > 1 and (alone := [own for own in person if not (own.is_contested or own.is_yes_no)]):
            raise unopposed_twice(alone[0].candidate.name, alone[0].contest.title)
        if not by_name:
            _check_order_of_offices(person)
        known = {person_of(rule, name) for name in _names(person)}
        is_lost = len(person) > 1 and any(own.is_yes_no for own in person) and (None in known or len(known) > 1)
        if is_lost and not shared:
            name, other, *_ = max(map(_names, [person, *people]), key=len)
            detail = f"one person stands as {name!r} and as {other!r}: use one spelling"
            raise DefinitionError(detail, cause="two_spellings", values={"name": name, "other": other})
        names = shared if is_lost else shared.intersection(_names(person))
        if (rule is True or len(person) > 1) and (name := min(names, default="")):
            detail = f"two different people stand as {name!r}: name one of them differently"
            raise DefinitionError(detail, cause="namesakes", values={"name": name})


def check_people_at_opening(candidacies: Sequence[DraftCandidacy]) -> None:
    """A draft of an earlier version has not passed `check_people`. And whoever `is_kept` must not win a vote too."""
    check_people(candidacies)
    kept = {(own.contest.id, own.candidate.id) for own in candidacies if own.is_kept}
    for person in people_of([own._replace(is_kept=False) for own in candidacies]) if kept else ():
        held = [own for own in person if (own.contest.id, own.candidate.id) in kept]
        if held and any(own.is_contested or own.is_yes_no for own in person):
            raise unopposed_twice(held[0].candidate.name, held[0].contest.title)


def _check_order_of_offices(person: Sequence[DraftCandidacy]) -> None:
    """The seating rules let no later office wait for the further round of a failed Yes/No vote."""
    for candidacy, later in pairwise(person):
        contest = candidacy.contest
        if candidacy.is_yes_no and contest.continues is None and "further_rounds" in yes_no_rules(contest.rules):
            name, position, other = candidacy.candidate.name, contest.title, later.contest.title
            detail = (
                f"{name!r} also stands for {other!r}, which could not wait for a further Yes/No vote on {position!r}: "
                "remove that further round, or elect the two offices in separate votes"
            )
            values: CauseValues = {"name": name, "position": position, "other": other}
            raise DefinitionError(detail, cause="office_cannot_wait", values=values)


# -- the rules of version 0.5, which must not change: they say whom it has elected without a vote


def _elected_in_0_5(contests: Sequence[DraftContest], nominations: Nominations, *, one_office: bool) -> dict[str, bool]:
    """For each contest that can do without a vote, whether it does. Empty unless the ballot follows these rules."""
    if nominations.earlier_rules is None:
        return {}
    ready = filter(nominations.is_ready, contests)
    whole = [with_nominees(own, nominations.accepted(own) if own.nominations else [], normal_form) for own in ready]
    candidacies = candidacies_in(whole)
    twice = [candidacy for person in people_in_0_5(candidacies) if len(person) > 1 for candidacy in person]
    shared = {own.contest.id for own in twice if one_office and own.contest.nominations}
    shared |= {own.contest.id for own in candidacies if own.candidate.name in nominations.earlier_rules.elsewhere}
    return {
        contest.id: contest.id not in shared and (contest.unopposed or not needs_a_vote(contest))
        for contest in whole
        if contest.unopposed or (contest.nominations and nominations.unopposed == "elected")
    }


def people_in_0_5(candidacies: Sequence[DraftCandidacy]) -> list[list[DraftCandidacy]]:
    """As `people_of`, but by exact names."""
    recorded = {own.candidate.name: own.candidate.person for own in reversed(candidacies) if own.candidate.person}
    people = defaultdict[tuple[str, str], list[DraftCandidacy]](list)
    for candidacy in candidacies:
        name = candidacy.candidate.name
        person = candidacy.candidate.person or recorded.get(name, "")
        people[person, "" if person else name].append(candidacy)
    return list(people.values())
