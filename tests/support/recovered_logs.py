"""The logs before and after a recovery from a lost majority."""

from functools import cache

from ballot.ledger.format.recovery import KIND, plan
from ballot.replay.export.records import CheckpointRecord, EndRecord, EntryRecord, Record
from tests.world.log import Log, founded, members

LAST, CERTAIN, END, LOST_SIZE = 10, 8, 14, 12
MAJORITY, ALONE = (1, 2), (1,)
Notes = dict[int, bytes]


def register(log: Log, last: int, salt: bytes = b"u") -> Log:
    """People register up to entry `last`."""
    while len(log.entries) < last:
        log.append("UserRegistered", {"user": salt * 15 + bytes([len(log.entries)])})
    return log


def before() -> Log:
    """The survivor's log."""
    return register(Log(founded(leader=2)), LAST)


@cache
def lost() -> Log:
    """The log of the majority that is gone."""
    return register(Log(before().drafts[:CERTAIN]), LOST_SIZE, b"v")


def recovered(proof: bytes = b"") -> Log:
    """The log with its recovery."""
    log = before()
    said = plan(members(), 1, last=LAST, committed=9, checkpoint=CERTAIN, evidence=proof)
    log.term = 2
    log.append(KIND, said.to_fields())
    log.term = 3
    log.append("TermOpened", {"node": 1})
    return register(log, END)


def export(log: Log, notes: Notes | None = None) -> list[Record]:
    signed = {4: MAJORITY, CERTAIN: MAJORITY, LAST + 2: ALONE, END: ALONE}
    stored = {size: log.note(size, by) for size, by in signed.items() if size <= len(log.entries)} | (notes or {})
    records: list[Record] = []
    for entry in log.entries:
        records.append(EntryRecord(entry.header, entry.public))
        if entry.index in stored:
            records.append(CheckpointRecord(stored[entry.index]))
    return [*records, EndRecord(len(log.entries), len(log.entries))]
