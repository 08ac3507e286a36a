"""A cap that restricts nobody is on no ballot. A further round's contest inherits it, so that it binds newcomers."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from msgspec import UNSET
from msgspec.structs import replace

from ..candidacies.printed_nominees import printed_nominees
from ..candidacies.sources import BallotSources
from ..contests.ballot import detail_limits, fitted, with_nominees
from ..contests.model import Detail, DraftContest, with_limits, with_terms
from ..contests.names import same_key
from ..counting.seat_rules import SeatLimit, limits_of
from ..definitions.question import Question
from ..further_rounds.next_round import seats_at_stake
from ..further_rounds.standing import ContestStanding


@dataclass(frozen=True)
class Affiliation:
    """A candidate's answers to the details, and the names of the limits that list her."""

    details: Mapping[str, str] = field(default_factory=dict)
    limits: Sequence[str] = ()


@dataclass(frozen=True)
class SealedCaps:
    """What only the drafts know: the `details` that have a cap, and the `unstated` caps on lists of people.

    `affiliations` has the candidates of all rounds, by their newest names.
    """

    details: list[Detail] = field(default_factory=list)
    unstated: list[SeatLimit] = field(default_factory=list)
    affiliations: Mapping[str, Affiliation] = field(default_factory=dict)


def held_contest(sources: BallotSources, election: bytes, question: int) -> DraftContest | None:
    """The contest of an opened question, with the names as they were printed. None if it was drafted as a question."""
    stored = sources.drafts[election]
    if not (stored.fixed and stored.fixed.question_ids):
        return None
    ids = stored.fixed.question_ids[question]
    contest = next((contest for contest in stored.draft.contests or () if contest.id == ids.contest), None)
    if contest is None or ids.nominee:
        return None
    names = dict(zip(ids.candidates, stored.fixed.questions[question].candidates, strict=False))
    printed = printed_nominees(contest, stored.fixed)
    nominees = {nominee.id: nominee for nominee in (*printed, *sources.nominations(election).accepted(contest))}
    whole = with_nominees(contest, list(nominees.values()))
    candidates = [replace(candidate, name=names.get(candidate.id, candidate.name)) for candidate in whole.candidates]
    listed = {limit.name for limit in contest.limits}
    details = [own for own in whole.terms.details if _is_as_stated(own, whole, stored.fixed.questions[question], names)]
    held = with_terms(replace(whole, candidates=candidates), details=details)
    return with_limits(held, [limit for limit in whole.limits if limit.name in listed])


def _is_as_stated(detail: Detail, whole: DraftContest, question: Question, names: Mapping[str, str]) -> bool:
    """Whether the ballot has the caps that this detail gives today. Version 0.5 told more answers apart.

    A further round must not bind its first round's candidates by a cap that they did not stand under.
    """
    listed = [replace(candidate, nominated=False) for candidate in whole.candidates]
    alone = with_terms(replace(whole, candidates=listed), details=[detail])
    own = {same_key(limit.name) for limit in detail_limits(alone, [])}
    stated = [(set(limit.candidates), limit.at_most) for limit in limits_of(question)]
    caps = [limit for limit in fitted(whole).limits if same_key(limit.name) in own]
    return all(({names.get(key) for key in cap.candidates}, cap.at_most) in stated for cap in caps)


def sealed_caps(rounds: Sequence[DraftContest | None], standing: ContestStanding) -> SealedCaps:
    """`rounds` has the `held_contest` of each round so far."""
    if (first := rounds[0]) is None:
        return SealedCaps()
    affiliations: dict[str, Affiliation] = {}
    for contest in filter(None, rounds):
        before = dict(affiliations)
        for candidate in contest.candidates:
            known = before.get(candidate.earlier_name or candidate.name, Affiliation())
            limits = [limit.name for limit in contest.limits if candidate.id in limit.candidates]
            affiliations[candidate.name] = Affiliation({**known.details, **candidate.details}, [*known.limits, *limits])
    stated = {limit.name for limit in standing.limits}
    caps = [limit for limit in first.limits if limit.at_most is not UNSET and limit.at_most < first.seats]
    return SealedCaps(
        details=[detail for detail in first.terms.details if 0 < detail.at_most < first.seats + len(detail.sitting)],
        unstated=[
            SeatLimit(cap.name, _members(cap, affiliations), cap.at_most) for cap in caps if cap.name not in stated
        ],
        affiliations=affiliations,
    )


def _members(limit: SeatLimit, affiliations: Mapping[str, Affiliation]) -> list[str]:
    return [name for name, affiliation in affiliations.items() if limit.name in affiliation.limits]


def with_inherited_caps(
    contest: DraftContest, standing: ContestStanding, caps: SealedCaps, newcomers: Mapping[str, Affiliation]
) -> DraftContest:
    """The announced contest of a further round, with the room that the winners so far have left under every cap."""
    affiliations = {**newcomers, **caps.affiliations}
    holders = [seat.name for seat in standing.decision.seats]
    limits = list(_remaining(contest, [*standing.limits, *caps.unstated], holders, affiliations))
    if not seats_at_stake(standing.decision) or (not caps.details and limits == contest.limits):
        return contest

    def answers(name: str) -> dict[str, str]:
        given = affiliations.get(name, Affiliation()).details
        return {detail.key: given[detail.key] for detail in caps.details if given.get(detail.key)}

    def with_holders(detail: Detail) -> Detail:
        elected = filter(None, (answers(name).get(detail.key) for name in holders))
        return replace(detail, sitting=[*detail.sitting, *elected])

    return replace(
        with_limits(contest, limits),
        candidates=[replace(candidate, details=answers(candidate.name)) for candidate in contest.candidates],
        details=list(map(with_holders, caps.details)),
        unstated_limits=[limit.name for limit in caps.unstated],
    )


def _remaining(
    contest: DraftContest, limits: Sequence[SeatLimit], holders: Sequence[str], affiliations: Mapping[str, Affiliation]
) -> Iterator[SeatLimit]:
    announced = {limit.name: limit for limit in contest.limits}
    for limit in limits:
        if limit.name in announced:
            yield announced[limit.name]
        elif limit.at_most is not UNSET:
            members = {*limit.candidates, *_members(limit, affiliations)}
            ids = [candidate.id for candidate in contest.candidates if candidate.name in members]
            yield SeatLimit(limit.name, ids, max(0, limit.at_most - len(members.intersection(holders))))
