"""Honest logs with one false entry, made by rule and not by hand: each field of each kind of event is changed, and each
kind comes at every step of an election.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache
from typing import Any, NamedTuple

from ballot.ledger.format import rsa
from ballot.replay.export.records import CheckpointRecord, EndRecord, EntryRecord, Record
from ballot.voting.attestation import board_message
from ballot.voting.definitions import document
from tests.support.attacks import corrections, epochs
from tests.support.attacks.attested import attested_log
from tests.support.attacks.base import as_defined, flipped
from tests.support.changed_logs import mended_log
from tests.world.election import ELECTION, ORGANISER, ElectionLog
from tests.world.keys import key, modulus
from tests.world.log import Draft, Log


class Forgery(NamedTuple):
    """`false` comes just before `honest[place]`."""

    name: str
    honest: list[Draft]
    place: int
    false: Draft

    def records(self) -> list[Record]:
        log = Log()
        for place, draft in enumerate([*self.honest, None]):
            if draft and draft.kind == "EpochEnded":
                log.late_us = epochs.INTERVAL_US
            if place == self.place:
                log.add(replace(self.false, pinned=True))
            if draft:
                log.add(self._moved(draft))
        size, entries = len(log.entries), [EntryRecord(entry.header, entry.public) for entry in log.entries]
        return [*entries, CheckpointRecord(log.note()), EndRecord(size, size)]

    def _moved(self, draft: Draft) -> Draft:
        """Nodes name the entry of the board, which may now be one place later."""
        said = draft.public
        if draft.kind != "BoardAttested" or said["board"] <= self.place:
            return draft
        message = board_message(said["eid"], said["node"], said["board"] + 1, said["digest"], said["agrees"])
        return draft.but(board=said["board"] + 1, signature=_signed(said["node"], message))


@cache
def _signed(node: int, message: bytes) -> bytes:
    return rsa.sign(key(f"node{node}"), message)


def others(value: Any) -> Iterator[tuple[str, Any]]:
    """Values that differ from this one in one place, each with a name."""
    match value:
        case bool():
            yield "turned", not value
        case int():
            yield from (("+1", value + 1), ("-1", value - 1), ("huge", 2**61))
        case bytes():
            yield from (("changed", flipped(value or b"x", len(value) // 2)), ("longer", value + b"x"))
        case str() if len(value) == len(modulus("node1").hex()):
            yield from ((f"of {name}", modulus(name).hex()) for name in ("node1", "identity0"))
            yield "weak", "f" * len(value)
        case str():
            yield from (("changed", value[:-1] + "01"[value.endswith("0")]), ("with a zero", value + "\0"))
        case [first, *rest]:
            yield from (("empty", []), ("shorter", rest), ("doubled", [first, *value]), ("turned", value[::-1]))
            yield from ((f"0 {how}", [other, *rest]) for how, other in others(first))
        case dict():
            for name, part in value.items():
                yield f"{name} missing", {one: kept for one, kept in value.items() if one != name}
                yield from ((f"{name} {how}", value | {name: other}) for how, other in others(part))


def _changed(draft: Draft) -> Iterator[tuple[str, Draft]]:
    yield from ((how, replace(draft, public=public)) for how, public in others(draft.public))
    if draft.kind == "ElectionOpened":
        for how, definition in others(document.decode(draft.public["definition"])):
            with suppress(document.DocumentError):
                yield f"defining {how}", draft.but(**as_defined(definition))


def _forged(name: str, honest: list[Draft], kinds: str = "") -> Iterator[Forgery]:
    """With `kinds`, only events of these kinds are false."""
    kind_at = [draft.kind for draft in honest]
    steps = [place for place in range(2, len(honest)) if kind_at[place] != kind_at[place - 1]]
    for place in range(2, len(honest)):
        draft = honest[place]
        if (place in steps or draft.kind == "BallotsPublished") and (not kinds or draft.kind in kinds.split()):
            label = f"{name}: {draft.kind} {place + 1}"
            yield from (Forgery(f"{label}, {how}", honest, place, false) for how, false in _changed(draft))
            yield from (Forgery(f"{label}, also at {at + 1}", honest, at, draft) for at in (*steps, len(honest)))


def forgeries() -> Iterator[Forgery]:
    yield from _forged("nodes", attested_log().drafts)
    silent = [one for one in attested_log().drafts if one.kind != "BoardAttested" or one.public["node"] != 3]
    late = attested_log().drafts[attested_log().find("BoardAttested", -1)]
    yield from (Forgery(f"the third node attests at {at + 1}", silent, at, late) for at in range(2, len(silent)))
    cancelling = Draft("ElectionCancelled", {"election": ELECTION, "by": ORGANISER})
    cancelled = [*attested_log().drafts[: attested_log().find("ElectionClosed")], cancelling]
    yield from _forged("cancelled", cancelled, "ElectionCancelled")
    people = ElectionLog(trustees=2, attested=True).drafts
    yield from _forged("trustees", people, "TrusteeInvited TrusteeEnrolled ElectionOpened")
    yield from _forged("late voters", mended_log().drafts, "VotersAdded VoterChanged TallyAttested")
    yield from _forged("epochs", epochs.epoch_log().drafts, "EpochEnded BallotsPublished")
    yield from _forged("corrected", corrections.corrected(), "OpeningTakenBack ElectionStartedEarly DeadlineMoved")
    yield from _forged("given up", corrections.lost_and_given_up(), "TrusteeKeyLost ElectionGivenUp")
