"""`python -m bench.ledger`: what the replicated log costs, beside etcd if it is installed."""

import asyncio
import shutil

import click
import uvloop

from bench import goals
from bench.report import Row, numbers, progress, show
from tests.support.held import leaders

from .appends import measure_appends
from .etcd import running_etcd
from .failover import measure_failover
from .length import measure_catch_up, measure_lengths
from .ours import Ledger


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--clients", default="1,64,256", show_default=True, callback=numbers, help="Numbers of clients, or ''.")
@click.option("--seconds", default=3.0, show_default=True, type=click.FloatRange(0.5), help="Of each measurement.")
@click.option("--rounds", default=5, show_default=True, type=click.IntRange(1), help="Of which the medians count.")
@click.option("--kills", default=30, show_default=True, type=click.IntRange(0), help="Leader kills under 64 clients.")
@click.option("--length", default="", callback=numbers, help="Lengths of the log to compare: 10000,1000000.")
@click.option("--catch-up", default=0, type=click.IntRange(0), help="Entries that a new node has to stream, at least.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(
    clients: list[int],
    seconds: float,
    rounds: int,
    kills: int,
    length: list[int],
    catch_up: int,
    as_json: bool,
    check: bool,
) -> None:
    """Measure durable replicated appends of 1 KiB on three local nodes.

    Each number of clients is measured in turn on this ledger and on etcd (apt-get install etcd-server, and
    nghttp2-client for h2load), so that a drift of the machine meets both. Then, where asked for: the cost of a long
    log, a new node that catches up, and failover.
    """
    if check and clients and not all(map(shutil.which, ("etcd", "h2load"))):
        raise click.ClickException("nothing to compare with: on Debian, apt-get install etcd-server nghttp2-client")
    ledger, parts, figures = Ledger(), dict[str, list[Row]](), dict[str, float | None]()

    async def measure() -> None:
        if clients:
            async with running_etcd() as etcd:
                with progress("appends, by number of clients", len(clients)) as advance:
                    rows = await measure_appends(ledger, etcd, clients, seconds, rounds, advance)
            parts["durable appends of 1 KiB, three nodes"] = rows
            for row in rows:
                figures[f"appends, of etcd's rate, clients: {row['clients']}"] = row.get("ratio_to_h2load")
        if length:
            with progress("growing the log, in entries", max(length)) as advance:
                rows = await measure_lengths(ledger, length, seconds, rounds, advance)
            parts["the same 64 clients at several lengths of the log"] = rows
        if kills:
            with progress("killing leaders", kills) as advance:
                row = await measure_failover(ledger, kills, advance)
            parts["leaders killed under 64 clients: longest time without an answer, ms"] = [row]
            figures["longest failover, ms"] = row["worst"]
        if catch_up:
            with progress("a new node catches up, in entries", catch_up) as advance:
                row = await measure_catch_up(ledger, catch_up, advance)
            parts["a new node joins and streams the log"] = [row]

    try:
        ledger.start()
        first = leaders(ledger.cluster)
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            runner.run(measure())
        figures[goals.NEW_LEADERS] = leaders(ledger.cluster) - first - kills
    finally:
        ledger.stop()
    show(parts, as_json)
    if check:
        goals.compare(figures)


if __name__ == "__main__":
    main()
