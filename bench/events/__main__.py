"""`python -m bench.events`: a filtered page in a short and a long log, and what subscribers cost."""

import click

from bench import goals
from bench.report import numbers, show

from .pages import measure_pages
from .subscribers import measure_subscribers


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--lengths", default="10000,100000", show_default=True, callback=numbers, help="Entries of the two logs.")
@click.option("--subscribers", default=50, show_default=True, help="Open streams, spread over the nodes.")
@click.option("--ballots", default=2000, show_default=True, help="Ballots of each measurement.")
@click.option("--pairs", default=4, show_default=True, help="Measurements with and without subscribers.")
@click.option("--seconds", default=10.0, show_default=True, help="Length of each measurement of processor time.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(
    lengths: list[int], subscribers: int, ballots: int, pairs: int, seconds: float, as_json: bool, check: bool
) -> None:
    """Measure in pairs whose order alternates, and report the median of the pairs."""
    pages = measure_pages(min(lengths), max(lengths))
    rate, processor_time = measure_subscribers(subscribers, ballots, pairs, seconds)
    tables = {
        "a filtered page": pages,
        f"ballots a second, with {subscribers} subscribers to the ledger": [rate],
        f"ms of processor time a second, with {subscribers} status streams": [processor_time],
    }
    show(tables, as_json)
    if check:
        goals.compare(
            {
                "a filtered page, longest log by shortest": max(row["ratio"] for row in pages),
                f"ballots, of the rate without subscribers: {subscribers}": rate["ratio"],
                f"processor time, ms a second, status streams: {subscribers}": processor_time["added"],
            }
        )


if __name__ == "__main__":
    main()
