"""The city's election (`bench.city`) in several sizes, side by side: what grows faster than the voters shows."""

import json

import click
from rich.console import Console
from rich.table import Table

from bench.city.__main__ import hold, only_open, print_held
from bench.city.run import Day


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--sizes", default="1000,10000,100000", show_default=True, help="Numbers of voters, separated by commas.")
@click.option("--roll", "rolls", is_flag=True, help="Only put them on the roll and open the election. Try a million.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
def main(sizes: str, rolls: bool, as_json: bool) -> None:
    """Hold a whole election of each size on three nodes, and print what each part took for one voter.

    Every voter gets mail and a credential and casts a ballot. Memory is the most that one process ever had.
    """
    measure = only_open if rolls else hold
    days = [measure(int(size), console=Console(stderr=True, highlight=False)) for size in sizes.split(",")]
    if as_json:
        rows = {
            day.voters: {"seconds": dict(day.parts), "memory_mib": day.memory, "leaders": day.leaders} for day in days
        }
        click.echo(json.dumps(rows))
    else:
        Console(width=120).print(table_of(days))
        for day in days:
            print_held(Console(highlight=False), day)


def table_of(days: list[Day]) -> Table:
    table = Table("ms a voter", *(f"{day.voters:,} voters" for day in days))
    for at, (what, _) in enumerate(days[0].parts):
        table.add_row(what, *(f"{day.parts[at][1] / day.voters * 1000:.2f}" for day in days))
    for kind in days[0].memory:
        table.add_row(f"most memory of {kind}, MiB", *(f"{day.memory[kind]:.0f}" for day in days))
    table.add_row("leaders", *(str(day.leaders) for day in days))
    return table


if __name__ == "__main__":
    main()
