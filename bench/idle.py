"""The processor time of an idle `ballot host`: `python -m bench.idle`. Half an hour includes one pass of the scrub."""

import time
from contextlib import suppress
from pathlib import Path

import click
import pytest

from ballot.host.health import ledger_status
from ballot.host.servers import node_settings
from bench.processes import TICKS, with_children
from tests.support.hosting import NAME, outside_world, resolve_here

SETTLE_S = 120.0
"""A new host first makes spare keys and a backup."""


def processor_s(host: int) -> float:
    """Sums the time of the host's processes, including those that have ended."""
    ticks = 0
    for pid in with_children(host):
        with suppress(OSError):
            fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, fields[11:15]))
    return ticks / TICKS


@click.command()
@click.option("--seconds", default=1800, show_default=True, type=click.IntRange(1), help="How long to measure.")
def main(seconds: int) -> None:
    """Measure the processor time of an idle `ballot host`."""
    with outside_world() as outside, pytest.MonkeyPatch.context() as patch:
        resolve_here(patch)
        machine = outside.machine("host")
        machine.start(command=machine.command("run", NAME, *outside.options, *outside.authority()))
        machine.wait_ready()
        assert machine.process is not None
        time.sleep(SETTLE_S)
        start_s = processor_s(machine.process.pid)
        time.sleep(seconds)
        used_s = processor_s(machine.process.pid) - start_s
        scrub = ledger_status(node_settings(machine.folder, machine.folder.config())).scrub
    click.echo(f"{used_s:.1f} processor seconds in {seconds} seconds; the last scrub: {scrub}")


if __name__ == "__main__":
    main()
