"""How far a mix-net election is, and whom everybody is waiting for."""

from dataclasses import dataclass, field, replace
from typing import Literal

from ....projections.db.rows import Connection, select
from ....projections.elections import queries
from ....projections.elections.queries import ElectionRow
from ....voting.drafts.draft import ElectionDraft
from ....voting.life_cycle import CANCELLED, CLOSED, PUBLISHED, RUNNING, TALLIED
from ..voting.ceremony import ENROLMENT_BYTES
from ..voting.key_making import KeyAttempt, attempt_rows, current_attempt
from ..voting.keys import SERVERS
from ..voting.scheme import scope_of
from ..voting.turns import MixTurns
from .state import load, turns_of

Stage = Literal[
    "enrol", "deal", "confirm", "ready", "voting", "held", "shuffle", "shares", "counting", "done", "cancelled"
]
Turn = Literal["enrol", "deal", "confirm", "shuffle", "shares"]

_INVITED = """
select name, n from invited_trustees where election = %b and invited_at is not null
order by enrolled_at nulls last, invited_at"""


@dataclass(frozen=True)
class TrusteeProgress:
    """`number` is None until an attempt lists the trustee. What is not sent yet is empty. `turn`: what they can do."""

    name: str
    number: int | None = None
    enrolment: bytes = b""
    deal: bytes = b""
    confirmation: bytes = b""
    lost: bool = False
    turn: Turn | None = None


@dataclass(frozen=True)
class MixProgress:
    """`needed`: how many trustees the stage still needs. `attempt` is 0 without a current one. `turns` is None before
    the opening.
    """

    scope: bytes
    k: int
    stage: Stage
    needed: int
    attempt: int
    trustees: list[TrusteeProgress]
    turns: MixTurns | None = field(default=None, repr=False)

    @property
    def waiting_for(self) -> list[str]:
        """A trustee who has lost their key is awaited only if the others are too few."""
        able = [trustee.name for trustee in self.trustees if trustee.turn and not trustee.lost]
        return able if len(able) >= self.needed else [trustee.name for trustee in self.trustees if trustee.turn]


async def scope_for(connection: Connection, election: ElectionRow, draft: ElectionDraft) -> bytes:
    """The election or meeting whose trustees' key this one uses."""
    first = await queries.election(connection, bytes.fromhex(draft.first_round)) if draft.first_round else None
    return scope_of(election.election, election.meeting, first.definition if first else None)


async def attempt_of(connection: Connection, scope: bytes) -> KeyAttempt | None:
    return current_attempt(await load(connection, attempt_rows(scope)), scope)


async def progress_of(connection: Connection, election: ElectionRow, draft: ElectionDraft) -> MixProgress:
    """`draft` is the election's, and names this scheme."""
    if election.eid is not None:
        progress = _after_opening(election, await turns_of(connection, election.election))
    else:
        progress = await _before_opening(connection, await scope_for(connection, election, draft), draft)
    if election.status is not CANCELLED:
        return progress
    idle = [replace(trustee, turn=None) for trustee in progress.trustees]
    return replace(progress, stage="cancelled", needed=0, trustees=idle)


async def _before_opening(connection: Connection, scope: bytes, draft: ElectionDraft) -> MixProgress:
    attempt = await attempt_of(connection, scope)
    if attempt is not None and attempt.ceremony.k == draft.needed(attempt.ceremony.n):
        return _of_attempt(attempt)
    trustees = [
        TrusteeProgress(name, enrolment=key)
        if len(key or b"") == ENROLMENT_BYTES
        else TrusteeProgress(name, turn="enrol")
        for name, key in await select(connection, _INVITED, (scope,))
    ]
    return MixProgress(scope, draft.needed(len(trustees)), "enrol", _acting(trustees), 0, trustees)


def _of_attempt(attempt: KeyAttempt) -> MixProgress:
    ceremony, trustees = attempt.ceremony, []
    current: Turn = "confirm" if all(attempt.deals) else "deal"
    for number, name, enrolment in zip(ceremony.numbers, ceremony.names, ceremony.enrolments, strict=True):
        deal, confirmation = attempt.sent_by(number)
        is_done = attempt.is_complete or (deal if current == "deal" else confirmation)
        trustees.append(TrusteeProgress(name, number, enrolment, deal, confirmation, turn=None if is_done else current))
    stage: Stage = "ready" if attempt.is_complete else current
    return MixProgress(ceremony.scope, ceremony.k, stage, _acting(trustees), ceremony.attempt, trustees)


def _after_opening(election: ElectionRow, turns: MixTurns) -> MixProgress:
    keys, (stage, needed) = turns.opened.keys, _stage(election, turns)
    made = _of_attempt(KeyAttempt(keys.ceremony, list(keys.deals), list(keys.confirmations)))
    trustees = [
        replace(
            trustee,
            lost=bool(row.lost_at) and not row.decrypted_at,
            turn=turns.turn_of(row.author) if election.status is PUBLISHED else None,
        )
        for trustee, row in zip(made.trustees, turns.authors[1:], strict=True)
    ]
    return replace(made, stage=stage, needed=needed, trustees=trustees, turns=turns)


def _stage(election: ElectionRow, turns: MixTurns) -> tuple[Stage, int]:
    k = turns.opened.definition.k
    if election.status in RUNNING:
        return "voting", 0
    if election.status is CLOSED:
        return "held", 0
    if len(turns.shufflers) <= k:
        return "shuffle", k - len(set(turns.shufflers) - {SERVERS})
    if len(turns.decryptors) <= k:
        return "shares", k - len(set(turns.decryptors) - {SERVERS})
    return "done" if election.status is TALLIED else "counting", 0


def _acting(trustees: list[TrusteeProgress]) -> int:
    return sum(trustee.turn is not None for trustee in trustees)
