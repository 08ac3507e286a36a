"""A node that stops catching up says so, and the monitor of every node reads it."""

from ballot.ledger.stall import STALL_S, StallWatch


def test_only_a_node_that_is_behind_and_stands_still_has_stalled():
    watch = StallWatch(2)
    alerts = []
    for step, (applied, signed) in enumerate([(9, 9), (9, 9), (10, 500), (11, 500), (11, 500), (12, 500)]):
        watch.observe(applied, signed, step * (STALL_S + 1))
        alerts.append(watch.alert.partition(":")[0])
    assert alerts == ["", "", "", "", "node 2 has stopped catching up, at entry 11", ""]
