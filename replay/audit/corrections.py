"""The corrections in an audit's report, and what they may have done to a verdict."""

from collections import Counter
from collections.abc import Sequence

from ...ledger.format.entry import Entry
from ...voting import events as e
from ...voting import tables as t
from ...voting.counting.at_opening import verdicts_at_opening
from ...voting.definitions import document
from ...voting.history import Histories, Subject, corrections_in, list_changes
from .report import CorrectionReport, OtherVerdictReport
from .state import AuditState, checks


@checks
def meeting_began(state: AuditState, event: e.MeetingBegan, entry: Entry) -> None:
    listed = state.elections[event.election]
    listed.first_roll = listed.franchises()


def corrections_of(state: AuditState, election: bytes) -> list[CorrectionReport]:
    """Of an election or of a meeting's list, oldest first."""
    stated = [
        CorrectionReport(
            row.made_at,
            row.kind,
            row.time_us,
            row.made_by.hex(),
            row.text or "",
            row.before_us,
            row.closes_us,
            row.casts,
        )
        for row in state.tables.under(t.Correction, election)
    ]
    derived = [
        CorrectionReport(
            one.index, one.kind, one.time_us, one.by.hex(), "", one.closes_us, 0, one.count, one.on_list, one.last_us
        )
        for one in corrections_in(*_history(state, election))
    ]
    return sorted(stated + derived, key=lambda one: one.index)


def is_repeat_after_restore(state: AuditState, row: t.Election) -> bool:
    """Tells whether it replaces an election that a restore cancelled, or that was cancelled during its pause."""
    original = state.tables.get(t.Election, row.replaces)
    if original is None:
        return False
    return original.is_paused or any(stop.cancelled for stop in state.tables.under(t.Interruption, row.replaces))


def codes_on_list(state: AuditState, election: bytes, key: bytes) -> Counter[str]:
    """The codes that a meeting's list got before this vote opened: `added`, `replaced`, and `unsigned` for the replaced
    ones whose order this `key` did not sign.
    """
    codes = Counter[str]()
    for row in list_changes(*_history(state, election)):
        unsigned = 0 if key and row.signer == key else row.codes_replaced
        codes.update(added=row.codes_added, replaced=row.codes_replaced, unsigned=unsigned)
    return codes


def other_verdicts(state: AuditState, election: bytes, count: bytes) -> Sequence[OtherVerdictReport]:
    """`count` is the document that was made here."""
    audited = state.elections[election]
    earlier = state.elections[audited.row.meeting or election].first_roll
    if not count or earlier is None:
        return []
    found = verdicts_at_opening(audited.definition, document.decode(count), earlier)
    return [OtherVerdictReport(at, one.verdict, one.of, one.voters) for at, one in enumerate(found) if one]


def _history(state: AuditState, election: bytes) -> tuple[Subject, Histories]:
    audited = state.elections[election]
    row = audited.row
    progress = state.tables.get(t.MeetingProgress, row.meeting) or t.MeetingProgress(row.meeting)
    signs_acts = bool(row.eid and audited.definition.way)
    subject = Subject(election, row.opened_at, row.closes_us, signs_acts, row.meeting, progress.began_at)
    names = {election, row.meeting} - {b""}
    return subject, {name: sorted(state.tables.under(t.History, name), key=lambda one: one.made_at) for name in names}
