"""Follows the ballot of a receipt through an export. A valid receipt alone does not say what happened later."""

from abc import ABC, abstractmethod
from collections.abc import Iterable
from typing import Any, ClassVar

from ..ledger.format.entry import Entry, parse
from ..ledger.format.receipt import Receipt
from ..voting.events import Event, read_event
from .consistency import refused_as
from .export.records import EntryRecord


class BallotTrail:
    """Each ballot scheme has a subclass. This class itself serves a receipt that is for no ballot."""

    def __init__(self, receipt: Receipt, ballot: bytes | None) -> None:
        self._header, self._ballot = receipt.header, ballot

    def take(self, entry: Entry, record: EntryRecord) -> None:
        """Takes the export's next record. `entry` has only what its header shows."""

    def verdict(self) -> bool | None:
        """Whether the ballot went into the count. None if the export does not say."""
        return None


class PublicationTrail(BallotTrail, ABC):
    """For a scheme that publishes the ballots as they were cast, in events with the fields `eid` and `last`."""

    publication: ClassVar[type[Event]]
    _eid = b""
    _is_whole = _is_there = False

    @abstractmethod
    def ballots_in(self, event: Any) -> Iterable[bytes]:
        """Those of a `publication`."""

    def take(self, entry: Entry, record: EntryRecord) -> None:
        if self._ballot is None:
            return
        if record.header == self._header:
            self._eid = event_in(record).eid
        elif entry.kind == self.publication.__name__ and (event := event_in(record)).eid == self._eid:
            self._is_there |= self._ballot in self.ballots_in(event)
            self._is_whole |= event.last

    def verdict(self) -> bool | None:
        return True if self._is_there else False if self._is_whole else None


def event_in(record: EntryRecord) -> Any:
    """Raises ReceiptError."""
    with refused_as("MalformedExport", "the export: "):
        return read_event(parse(record.header, record.public))
