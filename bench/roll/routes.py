"""Compares the two routes that add voters, in pieces of the size that the console sends.

python -m bench.roll.routes
"""

import statistics
import time

import click

from ballot.ledger.format.base64url import b64
from ballot.local.cluster import Cluster
from bench.names import name_of
from bench.report import show
from tests.support.town import PUBLIC, Town

PIECE = 500


async def send(town: Town, voters: int, route: str) -> float:
    """Adds the voters to a new draft by `roll` or `roll/changes`, and returns the seconds that it took."""
    path = f"/api/elections/{b64(await town.draft([]))}/{route}"
    lines = [{"name": " ".join(name_of(line)), "email": f"member{line}@example.org"} for line in range(voters)]
    answer = {"version": 0}
    began = time.perf_counter()
    for start in range(0, voters, PIECE):
        piece = lines[start : start + PIECE]
        body = {"voters": piece} if route == "roll" else {"add": piece, "version": answer["version"]}
        answer = (await town.organiser_account.api.ask("POST", path, body)).json()
    assert answer["roll_size"] == voters, answer
    return time.perf_counter() - began


async def measure(town: Town, voters: int, pairs: int) -> dict[str, float]:
    times = [(await send(town, voters, "roll"), await send(town, voters, "roll/changes")) for _ in range(pairs)]
    ratios = [changes / roll for roll, changes in times]
    return {
        "voters": voters,
        "roll, s": statistics.median(roll for roll, _ in times),
        "changes, s": statistics.median(changes for _, changes in times),
        "ratio": statistics.median(ratios),
        "lowest": min(ratios),
        "highest": max(ratios),
    }


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--voters", default=10_000, show_default=True, type=click.IntRange(1), help="Voters in the list.")
@click.option("--pairs", default=5, show_default=True, type=click.IntRange(1), help="Runs of each route, in turns.")
def main(voters: int, pairs: int) -> None:
    """Time POST …/roll/changes against POST …/roll."""
    town = Town(Cluster.temporary(nodes=3, settings=PUBLIC))
    try:
        town.start()
        figures = town.run(measure(town, voters, pairs))
    finally:
        town.stop()
    show({"two routes add the same list": [figures]})


if __name__ == "__main__":
    main()
