"""Times voting codes: making them by command and in a browser, and voting and auditing beside the way `mail`.

python -m bench.codes
"""

from collections.abc import Iterator
from contextlib import contextmanager

import click

from ballot.local.cluster import Cluster
from bench import goals
from bench.report import Row, show
from tests.support.town import PUBLIC, Town

from .making import by_command, in_a_browser
from .voting import beside_mail


@contextmanager
def running(nodes: int) -> Iterator[Town]:
    town = Town(Cluster.temporary(nodes=nodes, settings=PUBLIC))
    try:
        town.start()
        yield town
    finally:
        town.stop()


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--members", default=100_000, show_default=True, help="Codes by command. 0 leaves a part out.")
@click.option("--letters", default=5000, show_default=True, help="Codes and letters in a browser.")
@click.option("--voters", default=200, show_default=True, help="Who vote in each way.")
@click.option("--nodes", default=3, show_default=True, type=click.IntRange(1))
@goals.option
def main(members: int, letters: int, voters: int, nodes: int, check: bool) -> None:
    """Time voting codes."""
    parts: dict[str, list[Row]] = {}
    figures: dict[str, float] = {}
    with running(nodes) as town:
        if voters:
            with running(nodes) as other:
                mail, code = parts["for each voter"] = beside_mail(other, town, voters)
            for what in ("voting", "audit"):
                figures[f"with a code, of the time by mail, {what}"] = code[f"{what}, ms"] / mail[f"{what}, ms"]
        if letters:
            [row] = parts["in a browser"] = [town.run(in_a_browser(town, letters))]
            figures[f"codes and letters in a browser, s, members: {letters}"] = row["in all, s"]
        if members:
            [row] = parts["by command"] = [town.run(by_command(town, members))]
            figures[f"codes by command, s, members: {members}"] = row["in all, s"]
    show(parts)
    if check:
        goals.compare(figures)


if __name__ == "__main__":
    main()
