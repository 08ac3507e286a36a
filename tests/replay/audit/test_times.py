"""An entry's time is held against the clocks of those who signed the checkpoints around it."""

from types import SimpleNamespace

import pytest

from ballot.replay.audit.times import TimeCheck

NOW_S = 1_700_000_000


def findings_for(offset_s: int, kind: str = "Note", term: int = 1) -> list[tuple[str, int, str]]:
    """Checks a second entry that is dated `offset_s` from now, between two checkpoints that are signed now."""
    findings = []
    check = TimeCheck(SimpleNamespace(find=lambda *finding: findings.append(finding)))
    check.entry(SimpleNamespace(time_us=NOW_S * 10**6, kind="Note", term=1), 1)
    check.checkpoint([NOW_S, NOW_S + 10])
    check.entry(SimpleNamespace(time_us=(NOW_S + offset_s) * 10**6, kind=kind, term=term), 2)
    check.checkpoint([NOW_S])
    return findings


def test_an_entry_may_be_an_hour_behind_the_slowest_clock() -> None:
    assert findings_for(-3600) == []
    detail = "it is dated 3601 s before every cosignature of the checkpoint that it follows"
    assert findings_for(-3601) == [("DatedBack", 2, detail)]


def test_an_entry_may_be_five_minutes_ahead_of_the_fastest_clock() -> None:
    assert findings_for(310) == []
    assert findings_for(311) == [("DatedAhead", 2, "it is dated 301 s after every cosignature of its checkpoint")]


@pytest.mark.parametrize(("kind", "term"), [("Note", 2), ("ClockSetBack", 1), ("MembersAnnounced", 1)])
def test_a_new_term_a_clock_that_is_set_back_and_a_change_of_members_may_be_older(kind: str, term: int) -> None:
    assert findings_for(-7200, kind, term) == []
