"""How fast the system should be. `make bench` fails if a figure is worse than its limit.

For goals that were reached, the limit is the goal. The others have a lower one, a little below what was measured, and
are printed as missed. docs/operations.md says where their time goes.
"""

from collections.abc import Mapping
from typing import NamedTuple

import click


class Goal(NamedTuple):
    wanted: float
    limit: float
    more_is_better: bool = True

    def verdict(self, figure: float) -> str:
        sign = 1 if self.more_is_better else -1
        if sign * figure >= sign * self.wanted:
            return "reached"
        return f"MISSED, within the limit of {self.limit:g}" if sign * figure >= sign * self.limit else FAILED


FAILED = "FAILED"
NEW_LEADERS = "changes of the leader that nobody forced"
GOALS = {
    "appends, of etcd's rate, clients: 1": Goal(0.3, 0.3),
    "appends, of etcd's rate, clients: 64": Goal(1.0, 1.0),
    "appends, of etcd's rate, clients: 256": Goal(1.0, 1.0),
    "longest failover, ms": Goal(500, 500, more_is_better=False),
    "ballots, of a single server's rate, clients: 64": Goal(0.6, 0.33),
    "ballots, of a single server's rate, clients: 256": Goal(0.8, 0.45),
    "audit, of the bare loop's rate, entries: 300000": Goal(0.75, 0.45),
    NEW_LEADERS: Goal(0, 0, more_is_better=False),
}

option = click.option("--check", is_flag=True, help="Compare with bench/goals.py, and fail if a figure is too poor.")


def compare(figures: Mapping[str, float | None]) -> None:
    """Prints a line for each figure that has a goal. Raises SystemExit if one is beyond its limit, or is missing."""
    verdicts = []
    for name, figure in figures.items():
        if goal := GOALS.get(name):
            verdicts.append(FAILED if figure is None else goal.verdict(figure))
            shown = "not measured" if figure is None else f"{figure:.3g}"
            click.echo(f"{name:<52}{shown:>12}   goal {goal.wanted:<6g}{verdicts[-1]}", err=True)
    if FAILED in verdicts:
        raise SystemExit("A figure is beyond its limit. Was the machine quiet?")
