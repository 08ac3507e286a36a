"""What the rules of a draft will do: who stands for several offices, who shares each limit, and what is in doubt."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Annotated

from msgspec import UNSET, Struct

from ..contests.ballot import DraftCandidacy, derive_ballot, is_given_by_server, people_of, stated_person, with_nominees
from ..contests.model import DraftContest, Nominations, QuestionIds
from ..contests.names import Name, are_near, may_be_respelled, near_keys, same_key
from ..counting.seat_rules import SeatLimit
from ..definitions.question import Question
from ..definitions.unopposed import Unopposed, Vacancy
from ..descriptions import doc
from .draft import ElectionDraft
from .questions.as_contests import contests_of

Votes = Mapping[str, Sequence[DraftCandidacy]]
"""Who stands in each vote, by its id."""


class Mention(Struct, frozen=True):
    """Where a name or an answer is written."""

    election: str
    contest: Annotated[str, doc("The contest's id.")]
    title: Annotated[str, doc("The contest's.")]
    candidate: Annotated[str, doc("Empty for a sitting member's answer.")]
    text: str


class ReviewedLimit(Struct, frozen=True):
    contest: Annotated[str, doc("The contest's id.")]
    title: Annotated[str, doc("The contest's.")]
    name: str
    at_most: Annotated[int | None, doc("How many of the candidates may be seated.")]
    at_least: Annotated[int | None, doc("How many seats are reserved for them.")]
    candidates: Annotated[list[str], doc("Those to whom the limit applies.")]
    restricts: Annotated[bool, doc("Whether it can keep anybody from a seat.")]


class NearMatch(Struct, frozen=True):
    """Two texts that count as different, but may mean the same."""

    detail: Annotated[str | None, doc("What they are answers to. Null if they are names.")]
    mentions: list[Mention]


class Review(Struct, frozen=True):
    """The ballot that would open."""

    questions: list[Question]
    question_ids: list[QuestionIds]
    unopposed: list[Unopposed]
    vacancies: list[Vacancy]
    one_office: Annotated[bool, doc("Nobody wins two of its questions.")]
    people: Annotated[list[list[Mention]], doc("Those who stand for several offices, also in a meeting's other votes.")]
    limits: list[ReviewedLimit]
    near_matches: list[NearMatch]


def review_of(
    election: str, draft: ElectionDraft, nominations: Nominations, other_votes: Votes, earlier_votes: Votes
) -> Review:
    """`other_votes` are those of a meeting with one office each.

    `earlier_votes` are the rounds before a further round, and the votes with which these share that rule.
    """
    contests = contests_of(draft)
    whole = [with_nominees(contest, nominations.accepted(contest)) for contest in contests]
    candidacies = derive_ballot(contests, nominations).candidacies
    elsewhere = {
        _mention(vote, candidacy): stated_person(candidacy.candidate)
        for vote, standing in other_votes.items()
        for candidacy in standing
    }
    people = []
    for person in people_of(candidacies):
        names = {candidacy.candidate.name for candidacy in person}
        mentions = [_mention(election, candidacy) for candidacy in person]
        people.append(mentions + [mention for mention in elsewhere if mention.text in names])
    doubts = list(_near_names(election, candidacies, people, elsewhere)) if draft.one_office else []
    doubts += _near_newcomers(election, candidacies, earlier_votes) if draft.one_office else []
    return Review(
        questions=draft.questions,
        question_ids=draft.question_ids or [],
        unopposed=draft.unopposed or [],
        vacancies=draft.vacancies or [],
        one_office=bool(draft.one_office),
        people=[person for person in people if len(person) > 1],
        limits=[limit for contest in whole for limit in _limits(contest)],
        near_matches=doubts + [match for contest in whole for match in _near_answers(election, contest)],
    )


def _mention(election: str, candidacy: DraftCandidacy) -> Mention:
    contest = candidacy.contest
    return Mention(election, contest.id, contest.title, candidacy.candidate.id, candidacy.candidate.name)


def _limits(contest: DraftContest) -> Iterator[ReviewedLimit]:
    names = {candidate.id: candidate.name for candidate in contest.candidates if contest.is_person(candidate)}
    answered = {key for candidate in contest.candidates for key, answer in candidate.details.items() if answer}
    caps = [detail for detail in contest.terms.details if detail.at_most and detail.key not in answered]
    unanswered = [SeatLimit(detail.label, [], at_most=detail.at_most) for detail in caps]
    for limit in (*contest.limits, *unanswered):
        members = [name for key, name in names.items() if key in limit.candidates]
        at_most = None if limit.at_most is UNSET else limit.at_most
        reserved = min(limit.at_least or 0, len(members)) if limit.unfilled else limit.at_least or 0
        bars_members = at_most is not None and at_most < min(len(members), contest.seats)
        bars_others = reserved > 0 and len(names) - len(members) > contest.seats - reserved
        restricts = bars_members or bars_others
        yield ReviewedLimit(contest.id, contest.title, limit.name, at_most, limit.at_least or None, members, restricts)


def _near_pairs(mentions: Iterable[Mention]) -> list[tuple[Mention, Mention]]:
    groups = defaultdict[str, list[Mention]](list)
    for mention in mentions:
        for key in sorted(near_keys(mention.text)):
            groups[key].append(mention)
    return list(dict.fromkeys(pair for group in groups.values() for pair in combinations(group, 2)))


def _variant_pairs(mentions: Sequence[Mention], others: Sequence[Mention]) -> Iterator[tuple[Mention, Mention]]:
    """Pairs each name with its variants in other contests."""
    candidates = [(other, Name.of(other.text)) for other in others]
    for mention in mentions:
        name = Name.of(mention.text)
        for other, other_name in candidates:
            if _contest_of(other) != _contest_of(mention) and name.is_variant_of(other_name):
                yield mention, other


def _contest_of(mention: Mention) -> tuple[str, str]:
    return mention.election, mention.contest


def _near_names(
    election: str,
    candidacies: Sequence[DraftCandidacy],
    people: Sequence[list[Mention]],
    elsewhere: Mapping[Mention, str],
) -> Iterator[NearMatch]:
    """Yields the pairs of names that may belong to one person.

    Rivals in any contest are different people, and so are two for whom somebody has stated different persons.
    `elsewhere` has the names in a meeting's other votes, each with its stated `person`, if any.
    """
    person_at = {mention: number for number, person in enumerate(people) for mention in person}
    stated = {
        _mention(election, candidacy): candidacy.candidate.person
        for candidacy in candidacies
        if candidacy.candidate.person and not is_given_by_server(candidacy.candidate.person)
    }
    stated |= {mention: person for mention, person in elsewhere.items() if person}
    asked = set()
    here = [_mention(election, candidacy) for candidacy in candidacies]
    # No id links a meeting's votes, so a name that was corrected in only one of them is asked about too.
    unmatched = [mention for mention in elsewhere if mention not in person_at]
    contests = {mention: {_contest_of(mention)} for mention in elsewhere}
    contests |= {mention: set(map(_contest_of, person)) for person in people for mention in person}
    for first, second in (*_near_pairs([*here, *elsewhere]), *_variant_pairs(here, [*here, *unmatched])):
        are_rivals = not contests[first].isdisjoint(contests[second])
        are_told_apart = first in stated and second in stated and stated[first] != stated[second]
        is_known = are_rivals or are_told_apart or person_at.get(first) == person_at.get(second)
        texts = frozenset((first.text, second.text))
        if first.election == election and not is_known and texts not in asked:
            asked.add(texts)
            yield NearMatch(None, [first, second])


def _near_newcomers(election: str, candidacies: Sequence[DraftCandidacy], earlier_votes: Votes) -> Iterator[NearMatch]:
    """Yields each new name of a further round that resembles one from another office. The others were asked about."""
    earlier = [_mention(vote, candidacy) for vote, standing in earlier_votes.items() for candidacy in standing]
    for mention in (_mention(election, candidacy) for candidacy in candidacies):
        if any(_continues(mention, other) for other in earlier):
            continue
        name = Name.of(mention.text)
        rivals = {own.candidate.name for own in candidacies if own.contest.id == mention.contest}
        others = {other.text: other for other in earlier if other.title != mention.title and other.text not in rivals}
        for text, other in others.items():
            if are_near(mention.text, text) or name.is_variant_of(Name.of(text)):
                yield NearMatch(None, [mention, other])


def _continues(mention: Mention, earlier: Mention) -> bool:
    """Tells whether it has the earlier name, or only corrects its spelling."""
    is_same_line = (mention.title, mention.candidate) == (earlier.title, earlier.candidate)
    return mention.text == earlier.text or (is_same_line and may_be_respelled(mention.text, earlier.text))


def _near_answers(election: str, contest: DraftContest) -> Iterator[NearMatch]:
    for detail in (detail for detail in contest.terms.details if detail.at_most):
        answers = [(candidate.id, candidate.details.get(detail.key, "")) for candidate in contest.candidates]
        distinct: dict[str, Mention] = {}
        for candidate, text in (*answers, *(("", text) for text in detail.sitting)):
            if text:
                distinct.setdefault(same_key(text), Mention(election, contest.id, contest.title, candidate, text))
        yield from (NearMatch(detail.key, list(pair)) for pair in _near_pairs(distinct.values()))
