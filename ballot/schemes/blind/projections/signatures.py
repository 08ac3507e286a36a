"""A ballot is a private part, so no rule checks its signatures. Each node does that once, whoever recorded it."""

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
    """Implements `SignatureCheck`."""

    def __init__(self) -> None:
        self._checked: OrderedDict[bytes, bytes] = OrderedDict()

    def checked(self, command: Command) -> None:
        if isinstance(command, CastBallot | CastSignedIn):
            self._remember(command.election, command.body)

    def refusal(self, view: View, command: Command) -> Refusal | None:
        return refuse_unsigned(view, command.cast if isinstance(command, CastSignedIn) else command)

    def proposed(self, entry: Entry) -> None:
        if entry.kind == BallotCast.__name__:
            self._remember(entry.said(BallotCast).election, entry.private or b"")

    def accepts(self, view: View, entry: Entry) -> bool:
        if entry.kind == PrivateErased.__name__:
            self._checked.clear()  # It has an order of voting.
        if entry.kind != BallotCast.__name__ or entry.private is None:
            return True
        is_checked = self._checked.pop(sha256(entry.private).digest(), None) == entry.said(BallotCast).election
        return spends_its_key(view, entry, is_checked=is_checked)

    def _remember(self, election: bytes, ballot: bytes) -> None:
        """Some ballots never reach the log, so the oldest are forgotten."""
        self._checked[sha256(ballot).digest()] = election
        if len(self._checked) > KEEP_CHECKED:
            self._checked.popitem(last=False)
