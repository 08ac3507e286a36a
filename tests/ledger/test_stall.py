"""A node that stops catching up says so, and the monitor of every node reads it."""

import pytest

from ballot.ledger.members.status import fault_of
from ballot.ledger.stall import STALL_S, StallWatch


def test_only_a_node_that_is_behind_and_stands_still_has_stalled():
    watch = StallWatch(2)
    alerts = []
    for step, (applied, signed) in enumerate([(9, 9), (9, 9), (10, 500), (11, 500), (11, 500), (12, 500)]):
        watch.observe(applied, signed, step * (STALL_S + 1))
        alerts.append(watch.alert.partition(":")[0])
    assert alerts == ["", "", "", "", "node 2 has stopped catching up, at entry 11", ""]


@pytest.mark.parametrize(
    ("status", "fault"),
    [
        ({}, ""),
        ({"damage": "", "alerts": {"purge": "overdue"}}, ""),
        ({"alerts": {"stalled": "at entry 11"}}, "has stopped catching up"),
        ({"damage": "<b>"}, "reports damaged data: its log names the remedy"),
        ([], "gives a malformed status"),
    ],
)
def test_a_peers_status_is_judged_without_repeating_it(status, fault):
    assert fault_of(status) == fault
