"""The leader publishes a held withdrawal as soon as that is safe. One that never is comes with the close."""

from collections.abc import Sequence
from typing import Any, LiteralString

from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...voting.anonymity import narrows
from ...voting.election.held_withdrawals import PublishWithdrawal
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import queries
from ..elections.held_withdrawals import holds_of
from ..results.anonymity import sets_of
from ..results.drafts import read_drafts
from .duty import DueWork, Duty

_DUE = "select election, at as changed_at from elections where status = 'open' and held_withdrawals > 0 and %b"


class DueWithdrawals(DueWork, frozen=True, kw_only=True):
    """`changed_at` is the newest entry that changed the election's row, as every vote does."""

    changed_at: int


class HeldWithdrawals(Duty[DueWithdrawals]):
    name = "held withdrawals"
    row = DueWithdrawals

    def __init__(self, node: Node, dsn: str) -> None:
        super().__init__(node, dsn)
        self._private = PrivateReader(node.settings.vault)
        self._unsafe_at: dict[bytes, int] = {}

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, (self._node.core.role == LEADER,)

    def is_due(self, due: DueWithdrawals) -> bool:
        return self._unsafe_at.get(due.election) != due.changed_at

    async def work(self, connection: Connection, due: DueWithdrawals) -> None:
        """Publishes one withdrawal at most, because each changes what is safe for the next."""
        row = await queries.election(connection, due.election)
        assert row is not None
        draft = (await read_drafts(connection, self._private, [row]))[due.election]
        before = await sets_of(connection, row, draft, with_earlier=False, private=self._private)
        for hold in await holds_of(connection, self._private, due.election):
            candidate = hold.question, hold.option
            after = await sets_of(
                connection, row, draft, "withdraw", candidate, with_earlier=False, private=self._private
            )
            if not narrows(before, after):
                await self.record(PublishWithdrawal(due.election, hold))
                return
        self._unsafe_at[due.election] = due.changed_at
