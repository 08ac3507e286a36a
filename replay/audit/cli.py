"""`ballot replay audit`: checks the elections in a log."""

import click

from ..export.source import open_source
from ..options import Bar, Pin, as_json, genesis_option, linked_election, organiser_key_option, read_election
from ..reading import failures, login, login_options
from .report import Level, Report
from .run import audit as run_audit
from .show import json_parts, show_report


@click.command("audit")
@click.argument("source")
@genesis_option
@organiser_key_option
@click.option(
    "--election",
    metavar="ID",
    callback=read_election,
    help="Count only this election or meeting and its related votes. Skip others that a newer version wrote.",
)
@click.option("--workers", type=click.IntRange(min=1), help="Number of processes. Default: one for each core.")
@click.option(
    "--level",
    type=click.Choice([level.value for level in Level]),
    default=Level.COUNT.value,
    show_default=True,
    help="Stop after this level. An audit without signatures is much faster.",
)
@click.option(
    "--reopen",
    is_flag=True,
    help="Open every ballot again with the released keys, even if a published seed proves what is in it.",
)
@login_options
@as_json
def audit_command(
    source: str,
    email: str | None,
    admin: bool,
    genesis: str | None,
    workers: int | None,
    organisers: frozenset[bytes],
    election: bytes,
    level: str,
    reopen: bool,
    as_json: bool,
) -> None:
    """Check that the elections in a log are right.

    SOURCE is a file, a folder with its parts, a server's address, or an election's link. There are five levels:

    \b
      structure    the file and all entries can be read
      chain        no entry was removed, added, changed or wrongly withheld
      signatures   all signatures are valid
      ballots      nobody voted twice, and all votes cast are published
      count        the ballots are opened again, and the result is the same

    What is wrong is printed with the number of its entry, the first one first. A server shows you the elections that
    you may read, and proves that what it withholds belongs to others. For elections from before an upgrade to labels it
    cannot prove that: the verdict is then "incomplete", with exit status 4.

    Give --genesis, the hash that the organiser published. Without it the audit cannot say whose log this is. For an
    election with voting codes also give --organiser-key: without it, a server may have put its own key there.
    """
    pin = Pin(genesis)
    election = election or linked_election(source)
    with failures(), login(email, source, admin=admin), Bar(quiet=as_json) as bar:
        records = open_source(source, bar.reading, election)
        report = run_audit(
            records,
            genesis_hash=pin.hash,
            on_progress=bar.step,
            workers=workers,
            level=Level(level),
            reopen=reopen,
            organisers=organisers,
            election=election,
        )
    if as_json:
        for part in json_parts(report):
            click.echo(part, nl=False)
        click.echo()
    else:
        show_report(report, pinned=pin.hash is not None)
    raise SystemExit(_exit_status(report))


def _exit_status(report: Report) -> int:
    if report.newer or report.is_no_export:
        return 3
    if report.is_incomplete:
        return 4
    return 0 if report.passed else 1
