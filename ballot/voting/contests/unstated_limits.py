"""A cap that restricts nobody is on no ballot. It still binds the new candidates of a further round."""

from collections.abc import Mapping, Sequence

from msgspec import UNSET, to_builtins
from msgspec.structs import replace

from ..counting.seat_rules import SeatLimit, limits_of
from ..definitions.question import DefinitionError, Question
from ..further_rounds.standing import ContestStanding
from .ballot import with_nominees
from .model import as_question
from .sources import BallotSources


def unstated_limits(sources: BallotSources, first_round: bytes, standing: ContestStanding) -> list[SeatLimit]:
    """The caps of the first round's contest that no round has stated, with the newest names of their members."""
    stored = sources.drafts[first_round]
    number = standing.decision.rounds[0].question
    if not (stored.fixed and stored.fixed.question_ids):
        return []
    ids = stored.fixed.question_ids[number]
    names = dict(zip(ids.candidates, stored.fixed.questions[number].candidates, strict=False))
    for change in (change for held in standing.rounds for change in held.changes if change.kind == "respelled"):
        names = {key: change.after[0] if name in change.before else name for key, name in names.items()}
    stated = {limit.name for limit in standing.limits}
    accepted = sources.nominations(first_round).accepted
    return [
        replace(limit, candidates=[names[key] for key in limit.candidates if key in names])
        for contest in stored.draft.contests or ()
        if contest.id == ids.contest and names
        for limit in limits_of(as_question(with_nominees(contest, accepted(contest)).rules))
        if limit.at_most is not UNSET and limit.name not in stated
    ]


def with_unstated_limits(
    question: Question, standing: ContestStanding, unstated: Sequence[SeatLimit], newcomers: Mapping[str, Sequence[str]]
) -> Question:
    """The round's question with each cap that its `newcomers` make binding. Raises DefinitionError if one is full."""
    holders = {seat.name for seat in standing.decision.seats}
    limits = limits_of(question)
    for limit in unstated:
        joining = [name for name in newcomers if limit.name in newcomers[name]]
        members = [name for name in question.options if name in (*limit.candidates, *joining)]
        room = (limit.at_most or 0) - len(holders.intersection(limit.candidates))
        if joining and room <= 0:
            detail = f"{joining[0]} could not take the seat, because the limit {limit.name!r} is reached"
            raise DefinitionError(detail, cause="candidate_barred", values={"name": joining[0]})
        if joining and room < min(len(members), question.seats):
            limits.append(SeatLimit(limit.name, members, at_most=room))
    return replace(question, rules=question.rules | {"limits": to_builtins(limits)}) if limits else question
