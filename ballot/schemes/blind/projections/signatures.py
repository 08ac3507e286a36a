"""Checks the signatures of each ballot once on each node, whoever recorded it.

No rule can do that, because a ballot is a private part.
"""

from collections import OrderedDict
from hashlib import sha256

from ....ledger.decision import Refusal
from ....ledger.format.entry import Entry
from ....voting.commands import Command
from ....voting.events import PrivateErased
from ....voting.state import View
from ..voting.casting import BallotCast, CastBallot, refuse_unsigned, spends_its_key
from ..voting.resumed import CastSignedIn

KEEP_CHECKED = 4000


class BallotSignatures:
    """Implements `SignatureCheck`. It remembers the ballots that this node has checked, until they are applied."""

    def __init__(self) -> None:
        self._checked: OrderedDict[bytes, bytes] = OrderedDict()
        """The election for which each ballot was checked, by the ballot's hash."""

    def trust_command(self, command: Command) -> None:
        if isinstance(command, CastBallot | CastSignedIn):
            self._remember(command.election, command.body)

    def refusal(self, view: View, command: Command) -> Refusal | None:
        return refuse_unsigned(view, command.cast if isinstance(command, CastSignedIn) else command)

    def trust_entry(self, entry: Entry) -> None:
        if entry.kind == BallotCast.__name__:
            self._remember(entry.said(BallotCast).election, entry.private or b"")

    def admit(self, view: View, entry: Entry) -> bool:
        if entry.kind == PrivateErased.__name__:
            self._checked.clear()  # The order of these hashes shows the order of voting, which an erasure removes.
        if entry.kind != BallotCast.__name__ or entry.private is None:
            return True
        checked_for = self._checked.pop(sha256(entry.private).digest(), None)
        return spends_its_key(view, entry, is_checked=checked_for == entry.said(BallotCast).election)

    def _remember(self, election: bytes, ballot: bytes) -> None:
        """Notes a ballot as checked. Some never reach the log, so the oldest are forgotten."""
        self._checked[sha256(ballot).digest()] = election
        if len(self._checked) > KEEP_CHECKED:
            self._checked.popitem(last=False)
