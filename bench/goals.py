"""How fast the system should be. docs/reference/performance.md has what was measured.

A goal is a time that people should wait at most: a figure that misses it is reported. A guard lies a little beyond
what was measured, and shows that the code got slower: a figure that misses it fails `make bench`.
"""

from collections.abc import Mapping
from typing import NamedTuple

import click


class Goal(NamedTuple):
    wanted: float
    more_is_better: bool = True
    is_guard: bool = False

    def verdict(self, figure: float) -> str:
        if figure >= self.wanted if self.more_is_better else figure <= self.wanted:
            return "reached"
        return FAILED if self.is_guard else "MISSED"


FAILED = "FAILED"
NEW_LEADERS = "changes of the leader that nobody forced"
ADDED_WAIT = "the wait that an action adds to a ballot, s"
GROWTH = "growth of an action, of that of the roll"
OPEN_LIST = "the count of an open list, of that of approval"
GOALS = {
    "appends, of etcd's rate, clients: 1": Goal(0.3, is_guard=True),
    "appends, of etcd's rate, clients: 64": Goal(1.0, is_guard=True),
    "appends, of etcd's rate, clients: 256": Goal(1.0, is_guard=True),
    "longest failover, ms": Goal(500, more_is_better=False, is_guard=True),
    "ballots, of a single server's rate, clients: 64": Goal(0.33, is_guard=True),
    "ballots, of a single server's rate, clients: 256": Goal(0.45, is_guard=True),
    "audit, of the bare loop's rate, entries: 300000": Goal(0.45, is_guard=True),
    "casts, of an earlier commit's processor time": Goal(1.05, more_is_better=False),
    "audit, of an earlier commit's processor time": Goal(1.05, more_is_better=False),
    "rebuild, time an entry, longest log by shortest": Goal(1.3, more_is_better=False, is_guard=True),
    "rebuild, memory, longest log by shortest": Goal(1.3, more_is_better=False, is_guard=True),
    "scrub, processor seconds for 100,000 entries": Goal(20, more_is_better=False),
    "scrub, processor time with by without its relations": Goal(1.3, more_is_better=False),
    "scrub, memory, longest log by shortest": Goal(1.3, more_is_better=False, is_guard=True),
    "scrub, the wait that it adds to a ballot, s": Goal(0.2, more_is_better=False),
    "a list reaches the roll, s, lines: 100000": Goal(60, more_is_better=False),
    "codes by command, s, members: 100000": Goal(60, more_is_better=False),
    "codes and letters in a browser, s, members: 5000": Goal(30, more_is_better=False),
    "with a code, of the time by mail, voting": Goal(1.2, more_is_better=False),
    "with a code, of the time by mail, audit": Goal(1.2, more_is_better=False),
    "the console's slowest page, s, members: 100000": Goal(1, more_is_better=False),
    "a meeting, lost, voters: 1000": Goal(0, more_is_better=False, is_guard=True),
    "a meeting, open_s, voters: 1000": Goal(2, more_is_better=False),
    "a meeting, voting_s, voters: 1000": Goal(30, more_is_better=False),
    "a meeting, verdict_s, voters: 1000": Goal(5, more_is_better=False),
    "open business at its slowest, ms, members: 1000": Goal(200, more_is_better=False),
    "a meeting on one host, voting_s, voters: 1000": Goal(20, more_is_better=False),
    "one host, idle, MB": Goal(500, more_is_better=False),
    "one host, most during an election, MB": Goal(850, more_is_better=False),
    "a backup, the wait that it adds, s, voters: 10000": Goal(0.2, more_is_better=False),
    "a filtered page, longest log by shortest": Goal(2, more_is_better=False),
    "ballots, of the rate without subscribers: 50": Goal(0.9),
    "processor time, ms a second, status streams: 50": Goal(100, more_is_better=False),
    OPEN_LIST: Goal(2, more_is_better=False),
    ADDED_WAIT: Goal(1, more_is_better=False, is_guard=True),
    GROWTH: Goal(2, more_is_better=False, is_guard=True),
    NEW_LEADERS: Goal(0, more_is_better=False, is_guard=True),
}

option = click.option("--check", is_flag=True, help="Compare with bench/goals.py, and fail if a figure is too poor.")


def compare(figures: Mapping[str, float | None]) -> None:
    """Prints a line for each figure that has a goal. Raises SystemExit if one is beyond its guard, or is missing."""
    verdicts = []
    for name, figure in figures.items():
        if goal := GOALS.get(name):
            verdicts.append(FAILED if figure is None else goal.verdict(figure))
            shown = "not measured" if figure is None else f"{figure:.3g}"
            kind = "guard" if goal.is_guard else "goal"
            click.echo(f"{name:<52}{shown:>12}   {kind:<6}{goal.wanted:<6g}{verdicts[-1]}", err=True)
    if FAILED in verdicts:
        raise SystemExit("A figure is beyond its limit. Was the machine quiet?")
