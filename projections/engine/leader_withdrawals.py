"""Loads what the leader needs to decide about withdrawals: see `voting/leader/withdrawals.py`.

Votes wait while a batch is prepared, and a review reads the whole roll. So one that takes long goes on in the
background, and the command is refused until it is there.
"""

import asyncio
import logging

from psycopg import AsyncConnection

from ...voting import commands as c
from ...voting.anonymity import exposes_cast_ballots, is_crowded_for_good
from ...voting.election.held_withdrawals import HoldWithdrawal, PublishWithdrawal
from ...voting.election.pausing import CancelPaused
from ...voting.election.reissuing import ReissueElection
from ...voting.leader.withdrawals import SecrecyReview, WithdrawalFacts
from ..db.private import PrivateReader
from ..db.rows import Connection, column
from ..elections import queries
from ..elections.held_withdrawals import holds_of
from ..results.anonymity import sets_of
from ..results.drafts import read_drafts

log = logging.getLogger("ballot.projections")

AboutWithdrawals = (
    c.WithdrawCandidate
    | HoldWithdrawal
    | PublishWithdrawal
    | c.CloseElection
    | c.OpenByHand
    | c.CancelElection
    | CancelPaused
    | ReissueElection
)
REVIEW_WAIT_S = 0.05
"""How long a batch waits for a review."""


class LeaderWithdrawals:
    def __init__(self, dsn: str, private: PrivateReader) -> None:
        self._dsn = dsn
        self._private = private
        self._reviews: dict[tuple[bytes, int, int], asyncio.Task[SecrecyReview | None]] = {}

    async def close(self) -> None:
        for task in self._reviews.values():
            task.cancel()
        await asyncio.gather(*self._reviews.values(), return_exceptions=True)

    async def load(self, connection: Connection, command: AboutWithdrawals) -> WithdrawalFacts:
        election = command.vote if isinstance(command, c.CancelElection) and command.vote else command.election
        review = None
        if isinstance(command, c.WithdrawCandidate):
            review = await self._ready_review(election, command.question, command.option)
        elif isinstance(command, PublishWithdrawal):
            review = await self._ready_review(election, command.hold.question, command.hold.option)
        return WithdrawalFacts(election, await holds_of(connection, self._private, election), review)

    async def _ready_review(self, election: bytes, question: int, option: int) -> SecrecyReview | None:
        key = election, question, option
        if key not in self._reviews:
            self._reviews[key] = asyncio.create_task(self._review(election, (question, option)))
            await asyncio.wait([self._reviews[key]], timeout=REVIEW_WAIT_S)
        return self._reviews.pop(key).result() if self._reviews[key].done() else None

    async def _review(self, election: bytes, candidate: tuple[int, int]) -> SecrecyReview | None:
        try:
            async with await AsyncConnection.connect(self._dsn, autocommit=True) as connection:
                return await _review(connection, self._private, election, candidate)
        except Exception:
            log.exception("a withdrawal cannot be reviewed", extra={"election": election.hex()})
            return None


async def _review(
    connection: Connection, private: PrivateReader, election: bytes, candidate: tuple[int, int]
) -> SecrecyReview | None:
    """Reads the versions before the ballots, so that a change in between makes the review outdated."""
    query = "select coalesce(max(at), 0) from withdrawals where election = %b"
    [changed_at] = await column(connection, query, (election,))
    row = await queries.election(connection, election)
    if row is None or row.eid is None:
        return None
    draft = (await read_drafts(connection, private, [row]))[election]
    if candidate[0] >= len(draft.questions):
        return None
    after = await sets_of(connection, row, draft, "withdraw", candidate, with_earlier=False, private=private)
    so_far = await sets_of(connection, row, draft, "close", with_earlier=False, private=private)
    exposes = exposes_cast_ballots(after)
    return SecrecyReview(exposes, row.issued, changed_at, not exposes and is_crowded_for_good(so_far, after))
