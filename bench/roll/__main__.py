"""Times a list of members from its file to the roll of three nodes, the way `ballot organiser roll` takes.

python -m bench.roll
"""

import time

import click

from ballot.lists.columns import Chosen
from ballot.local.cluster import Cluster
from ballot.people.roll_file import read_list
from bench import goals
from bench.names import name_of
from bench.report import show
from tests.support.town import PUBLIC, Town


def members(lines: int) -> bytes:
    rows = (
        f"{1000 + line};{';'.join(name_of(line))};member{line}@example.org;{1 + line % 3}\r\n" for line in range(lines)
    )
    return f"Member no.;First name;Last name;E-mail;Votes\r\n{''.join(rows)}".encode()


async def measure(town: Town, lines: int) -> dict[str, float]:
    election, data = await town.draft([]), members(lines)
    began = time.perf_counter()
    upload = read_list(data, "", Chosen())
    read = time.perf_counter()
    answer = await town.organiser.upload_roll(election, upload.members)
    ended = time.perf_counter()
    assert answer["roll_size"] == lines, answer
    return {"lines": lines, "read, s": read - began, "sent, s": ended - read, "in all, s": ended - began}


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--lines", default=100_000, show_default=True, type=click.IntRange(1), help="Voters in the file.")
@goals.option
def main(lines: int, check: bool) -> None:
    """Time a list from its file to the roll."""
    town = Town(Cluster.temporary(nodes=3, settings=PUBLIC))
    try:
        town.start()
        figures = town.run(measure(town, lines))
    finally:
        town.stop()
    show({"a list reaches the roll": [figures]})
    if check:
        goals.compare({f"a list reaches the roll, s, lines: {lines}": figures["in all, s"]})


if __name__ == "__main__":
    main()
