"""Keeps those who are unopposed to one office each. No count knows of them, so the leader checks this itself.

An unopposed office becomes final when its ballot opens, with a first ruling, at the end of its meeting, or when a
ruling against its holder is taken back. Each of these asks `_other_offices`.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ...ledger.causes import CauseValues
from ..contests.names import Spellings
from ..counting.seat_rules import is_about_things
from ..drafts.draft import ElectionDraft
from ..election.book import Denied
from ..further_rounds.standing import ContestStanding
from ..life_cycle import TALLIED
from ..seating.decision_types import Decision, Ruling
from ..seating.unopposed import UnopposedResult
from .across_votes import require_same_spellings
from .sources import BallotSources, on_ballot


def counted_votes(sources: BallotSources) -> dict[bytes, ElectionDraft]:
    """Returns the ballots of those votes of a meeting that have elected, or could have elected, somebody."""
    return {
        vote: stored.fixed
        for vote, stored in sources.drafts.items()
        if stored.status is TALLIED and stored.can_elect and stored.fixed and on_ballot(stored.fixed)
    }


def counted_offices(
    sources: BallotSources, standings: Mapping[bytes, Sequence[ContestStanding]]
) -> list[tuple[str, Decision]]:
    """Returns what some of the `counted_votes` have decided, with the text of each question."""
    ballots = counted_votes(sources)
    return [
        (question.text, standing.decision)
        for vote, questions in standings.items()
        for question, standing in zip(ballots[vote].questions, questions, strict=False)
        if not is_about_things(question)
    ]


def require_no_office_holder(
    sources: BallotSources, opened: ElectionDraft, counted: Sequence[tuple[str, Decision]] = ()
) -> None:
    """Raises Denied if somebody on this ballot holds another office of the meeting, unopposed or `counted`.

    A count passes over those who won a vote under "one office each", so the leader checks only the others.
    """
    names, votes = on_ballot(opened), [vote for vote, stored in sources.drafts.items() if stored.can_elect]
    unopposed = [(won.position, won.decision) for vote in votes if names for won in sources.unopposed(vote)]
    standing = Spellings(names, sources.people())
    for position, decision in (*unopposed, *counted):
        if name := next((seat.name for seat in decision.seats if standing.find(seat.name)), None):
            detail = (
                f"{name!r} is elected for {position!r}, and may hold only one office: take the name off this ballot, "
                "or record that the other office is declined"
            )
            raise Denied("BadDefinition", detail, cause="holds_office", values={"name": name, "position": position})


def require_sole_offices(sources: BallotSources, election: bytes, ruling: Ruling | int = 0) -> None:
    """Raises Denied or DefinitionError unless this vote's unopposed positions may become final with this `ruling`.

    What version 0.5 declared can become final, even if another spelling of a name has stood elsewhere.
    """
    if not sources.has_one_office_across_votes:
        return
    positions = sources.unopposed(election, ruling)
    is_exact = sources.follows_0_5(election)
    for name, position, other, spelling in _other_offices(sources, election, positions):
        if is_exact and spelling != name:
            continue
        detail = (
            f"{name!r} is unopposed for {position!r}, but has also stood for {other!r}, and may hold only one office: "
            "take the name off, or put the position to a vote"
        )
        values: CauseValues = {"name": name, "position": position, "other": other}
        raise Denied("BadDefinition", detail, cause="stands_elsewhere", values=values)
    if not is_exact and (holders := [name for won in positions for name in won.names]):
        require_same_spellings(sources, election, holders)


def require_free_to_return(sources: BallotSources, election: bytes, number: int) -> None:
    """Raises Denied if taking this ruling back could give somebody an unopposed position beside another office."""
    ruling = sources.drafts[election].rulings.get(number)
    if ruling is None or ruling.kind == "accepted":
        return
    for name, _, other, _ in _other_offices(sources, election, sources.unopposed(election, number)):
        if name in ruling.candidates:
            detail = f"{name} has since stood for another office, in {other!r}, and may hold only one"
            raise Denied("BadRuling", detail, cause="has_stood_since", values={"name": name, "other": other})


class _SecondOffice(NamedTuple):
    name: str
    position: str
    other: str
    spelling: str


def _other_offices(
    sources: BallotSources, election: bytes, positions: Sequence[UnopposedResult]
) -> Iterator[_SecondOffice]:
    """What else the holders of these positions hold or have stood for. Even somebody who lost may still move up."""
    if not any(won.names for won in positions):
        return
    ballots = list(sources.drafts[election].other_rounds)
    unopposed: list[UnopposedResult] = []
    for vote, stored in sources.drafts.items() if sources.has_one_office_across_votes else ():
        if stored.can_elect:
            ballots += [stored.fixed] if stored.fixed else []
            unopposed += positions if vote == election else sources.unopposed(vote)
    voted_on = {name: ballot.title for ballot in ballots for name in on_ballot(ballot)}
    people = sources.people()
    for won in positions:
        others = voted_on | {name: other.position for other in unopposed if other is not won for name in other.names}
        spellings = Spellings(others, people)
        for name in won.names:
            if spelling := spellings.find(name):
                yield _SecondOffice(name, won.position, others[spelling], spelling)
