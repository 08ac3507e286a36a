"""The meetings in an audit's report. Every vote names its meeting, so none can be left out."""

from collections.abc import Iterator
from itertools import count, takewhile

from ...voting import tables as t
from ...voting.election.book import definition_of
from ...voting.election.lost_code_file import is_unsigned
from ...voting.election.sittings import SECOND_SITTING
from ...voting.life_cycle import Status
from .corrections import corrections_of
from .report import MeetingReport, SittingReport
from .state import AuditState


def is_unsigned_vote(state: AuditState, row: t.Election) -> bool:
    """Whether the lost code file of its meeting did not have to sign its opening or its close."""
    return bool(row.meeting and row.eid) and is_unsigned(state.tables, row, definition_of(row.definition))


def later_sittings(state: AuditState, meeting: bytes) -> list[t.Sitting]:
    rows = (state.tables.get(t.Sitting, meeting, number) for number in count(SECOND_SITTING))
    return list(filter(None, takewhile(bool, rows)))


def meetings_in(state: AuditState) -> Iterator[MeetingReport]:
    rows = [election.row for election in state.elections.values()]
    held = sorted((row for row in rows if row.meeting and row.opened_at), key=lambda row: row.opened_at)
    for row in rows:
        if meeting := state.tables.get(t.Meeting, row.election):
            stage = "ended" if row.status is not Status.DRAFT else "running" if meeting.began_us else "planned"
            votes = [vote.election.hex() for vote in held if vote.meeting == row.election]
            corrections = corrections_of(state, row.election)
            unsigned = [
                vote.election.hex() for vote in held if vote.meeting == row.election and is_unsigned_vote(state, vote)
            ]
            lost = bool(row.code_file_lost_us)
            members = state.elections[row.election].franchises().total()
            sittings = [
                SittingReport(sitting.number, sitting.at, sitting.quorum, meeting.quorum_by)
                for sitting in later_sittings(state, row.election)
            ]
            yield MeetingReport(
                row.election.hex(), meeting.title, stage, members, votes, corrections, lost, unsigned, sittings
            )
