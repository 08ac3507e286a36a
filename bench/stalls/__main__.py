"""Runs every action of an organiser, nominee or reader while ballots are cast elsewhere: `python -m bench.stalls`."""

from collections.abc import Iterable

import click

from ballot.local.programs import system_postgres
from bench import goals
from bench.api.ours import Nodes
from bench.report import numbers
from bench.stalls.actions import Action
from bench.stalls.ballots import Cost, beside_ballots
from bench.stalls.rows import MISSING, explaining_node
from bench.stalls.scenarios import FEWEST_MEMBERS, run_all
from bench.stalls.variations import draft_earlier_elections

NOISE_S = 0.2
"""Less processor time than this cannot be told apart from that of the ballots."""


def costs_at(members: int, earlier: int) -> dict[Action, Cost]:
    nodes = Nodes()
    try:
        nodes.start()
        nodes.town.run(draft_earlier_elections(nodes.town, earlier))
        meter = nodes.town.run(beside_ballots(nodes.town, nodes.open(), members))
    finally:
        nodes.stop()
    click.echo(f"{members:,} members: without any action, a ballot waits at most {meter.baseline.wait_s:.2f} s")
    return meter.costs


def show_worst(title: str, figures: Iterable[tuple[float, Action]], top: int) -> float:
    """Returns the highest figure."""
    worst = sorted(figures, reverse=True)[:top]
    click.echo(f"\n{title}")
    for figure, action in worst:
        click.echo(f"{figure:10.2f}  {action.operation} ({action.stage})")
    return worst[0][0]


def measure(sizes: Iterable[int], earlier: int, top: int) -> dict[str, float]:
    click.echo(f"\nAfter {earlier:,} earlier elections\n")
    costs, waits, new_leaders = {}, [], 0.0
    for members in sizes:
        costs[members] = of_size = costs_at(members, earlier)
        added = ((cost.wait_s, action) for action, cost in of_size.items())
        waits.append(show_worst(f"Added wait of a ballot, s, {members:,} members", added, top))
        show_worst(
            f"Processor time, s, {members:,} members", ((cost.cpu_s, action) for action, cost in of_size.items()), top
        )
        if changes := [(cost.new_leaders, action) for action, cost in of_size.items() if cost.new_leaders]:
            show_worst(f"Changes of leader, {members:,} members", changes, top)
            new_leaders += sum(count for count, _ in changes)
    figures = {goals.ADDED_WAIT: max(waits), goals.NEW_LEADERS: new_leaders}
    if len(costs) > 1:
        small, large, factor = costs[min(costs)], costs[max(costs)], max(costs) / min(costs)
        growth = (
            (large[action].cpu_s / max(small[action].cpu_s, NOISE_S) / factor, action)
            for action in small.keys() & large.keys()
        )
        figures[goals.GROWTH] = show_worst("Growth of processor time, where 1 is that of the roll", growth, top)
    return figures


def show_rows(members: int, top: int) -> None:
    with explaining_node() as meter:
        meter.town.run(run_all(meter.town, members, meter))
    for blocks_log, title in ((True, "Queries that ballots wait for"), (False, "Other queries")):
        click.echo(f"\n{title}: rows touched, {members:,} members")
        for query in meter.worst(blocks_log=blocks_log)[:top]:
            click.echo(f"{query.rows:12,}  {query.action.operation} ({query.action.stage}): {query.text[:200]}")


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--sizes", default="2000,20000", show_default=True, callback=numbers, help="The numbers of members.")
@click.option("--earlier", default="10,100", show_default=True, callback=numbers, help="Numbers of earlier elections.")
@click.option("--rows", is_flag=True, help="Count the rows that queries touch on one node, instead of timing.")
@click.option("--top", default=10, show_default=True, type=click.IntRange(1), help="How many lines each list has.")
@goals.option
def main(sizes: list[int], earlier: list[int], rows: bool, top: int, check: bool) -> None:
    """Find actions that hold up voting on three nodes, or that grow faster than the roll."""
    if min(sizes, default=0) < FEWEST_MEMBERS:
        raise click.UsageError(f"each size must be at least {FEWEST_MEMBERS}")
    if rows and not system_postgres():
        raise click.UsageError(MISSING)
    if rows:
        for members in sizes:
            show_rows(members, top)
        return
    runs = [measure(sizes, count, top) for count in earlier or [0]]
    if check:
        goals.compare({goal: max(run[goal] for run in runs) for goal in runs[0]})


if __name__ == "__main__":
    main()
