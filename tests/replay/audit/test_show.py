"""The audit's report in words."""

from dataclasses import replace

from ballot.replay.audit.report import RulingReport
from ballot.replay.audit.show import election_lines
from tests.support.auditing import audited, only
from tests.world.election import ElectionLog


def test_each_ruling_has_a_line_also_if_it_was_taken_back(log: ElectionLog) -> None:
    ruling = RulingReport(40, 0, "declined", ["Flo"], [], False, "As minuted.", "")
    election = replace(only(audited(log.records())), rulings=[ruling, replace(ruling, index=41, taken_back="A slip.")])
    standing, taken_back = (line for line in election_lines(election) if "ruling on" in line)
    assert standing.startswith("  ruling on question 1 (entry 40): Flo") and "As minuted." in standing
    assert "A slip." in taken_back and "A slip." not in standing
