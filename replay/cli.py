"""`ballot replay`: what everybody can do with the public log. Exit status 0 for yes, 1 no, 2 wrong command line, 3
unknown.
"""

import json
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path

import click
import msgspec

from ..ledger.format.receipt import ReceiptError
from .audit.report import Level
from .audit.run import audit as run_audit
from .audit.show import json_parts, show_report
from .consistency import Older, read_older, read_proof
from .count.cli import count_command
from .events.cli import log_command, show_command
from .export.answer import is_url
from .export.download import download
from .export.source import open_source
from .monitor.cli import follow_command, witness_key_command
from .options import (
    Bar,
    Pin,
    accept_option,
    as_json,
    existing_file,
    genesis_option,
    organiser_key_option,
    read_election,
)
from .reading import email_option, failures, login
from .rebuild.memory import SAME, Compared, PublicState, compare_at, compare_nodes
from .receipt import Confirmed, check_in_export, check_receipt, pinned
from .terminal import PlainErrors, say

ON_BOARD = {
    True: "the ballot is on the board",
    False: "NOT ON THE BOARD: the ballot was recorded, and is missing among those published. Show this receipt.",
    None: "whether it is on the board can be seen in an --export once all ballots are published",
}


class WalletReceipt(msgspec.Struct):
    """The part of a voter's wallet that is needed to check a receipt."""

    receipt: bytes
    body: bytes = b""
    older: bytes = b""
    consistency: tuple[bytes, ...] = ()


@click.group(cls=PlainErrors, context_settings={"help_option_names": ["-h", "--help"]})
def replay() -> None:
    """Check elections yourself, without trusting the servers.

    All commands need the public log. Give it as the address of a server, as a file that `export` wrote, or as a folder
    with the parts of such a file.

    \b
      ballot replay log http://127.0.0.1:8001 --follow                 what is happening?
      ballot replay export http://127.0.0.1:8001 election.ballots      download the log
      ballot replay audit election.ballots --genesis 5d3c...           is the election right?
      ballot replay receipt my-receipt.txt --export election.ballots   is my vote in it?
      ballot replay rebuild election.ballots --node http://127.0.0.1:8001
      ballot replay follow http://127.0.0.1:8001 http://127.0.0.1:8002
      ballot replay count ward.blt --method stv

    Exit status: 0 yes, 1 no, 2 wrong command line, 3 unknown (a file is missing, a server does not answer, or a newer
    version wrote the log).
    """


replay.add_command(count_command)
replay.add_command(follow_command)
replay.add_command(log_command)
replay.add_command(show_command)
replay.add_command(witness_key_command)


@replay.command("audit")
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
@email_option
@as_json
def audit_command(
    source: str,
    email: str | None,
    genesis: str | None,
    workers: int | None,
    organisers: frozenset[bytes],
    election: bytes,
    level: str,
    reopen: bool,
    as_json: bool,
) -> None:
    """Check that the elections in a public log are right.

    SOURCE is a file, a folder with its parts, or a server's address. There are five levels:

    \b
      structure    the file and all entries can be read
      chain        no entry was removed, added or changed
      signatures   all signatures are valid
      ballots      nobody voted twice, and all votes cast are published
      count        the ballots are opened again, and the result is the same

    What is wrong is printed with the number of its entry, the first one first.

    Give --genesis, the hash that the organiser published. Without it the audit cannot say whose log this is. For an
    election with voting codes also give --organiser-key: without it, a server may have put its own key there.
    """
    pin = Pin(genesis)
    with failures(), login(email, source), Bar(quiet=as_json) as bar:
        records = open_source(source, bar.reading)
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
    raise SystemExit(0 if report.passed else 3 if report.newer else 1)


@replay.command("rebuild")
@click.argument("source")
@click.option("--at", type=click.IntRange(min=1), metavar="N", help="Use only the first N entries.")
@click.option("--dsn", help="An empty PostgreSQL database to build the tables in. Default: in memory.")
@click.option(
    "--node", "nodes", multiple=True, metavar="URL", help="A running server to compare with. Repeat for more."
)
@email_option
@as_json
def rebuild_command(
    source: str, email: str | None, at: int | None, dsn: str | None, nodes: tuple[str, ...], as_json: bool
) -> None:
    """Compare a server's tables with the public log.

    Makes the tables again from SOURCE (a file, a folder with its parts, or a server's address), and prints their
    digest. With --node, compares it with the digest of a running server. If the server has newer entries than SOURCE,
    they are fetched and checked first.
    """
    if nodes and at is not None:
        raise click.UsageError("a node gives its digest only for where it stands: --at and --node exclude each other")
    with failures(), login(email, source, *nodes), Bar(quiet=as_json) as bar:
        index, digest, compared = _rebuild(source, at, dsn, nodes, bar)
    if as_json:
        click.echo(json.dumps({"index": index, "digest": digest, "nodes": [asdict(node) for node in compared]}))
    else:
        click.echo(f"{digest}  public state at entry {index}")
        for node in compared:
            ahead = f", which is {node.index - index} past the export" if node.index > index else ""
            say(f"{node.digest}  {node.node} at entry {node.index}{ahead}: {node.verdict}")
    raise SystemExit(0 if all(node.verdict == SAME for node in compared) else 1)


@replay.command("receipt")
@click.argument("file", type=existing_file)
@click.option("--ballot", type=existing_file, help="The file with the ballot that you sent.")
@click.option("--export", "source", help="The public log (file, folder or server) that the receipt must agree with.")
@click.option("--checkpoint", type=existing_file, help="An older or newer checkpoint or receipt of the same log.")
@click.option("--consistency", type=existing_file, help="The file with the server's proof between the two checkpoints.")
@genesis_option
@accept_option
@email_option
@as_json
def receipt_command(
    file: Path,
    email: str | None,
    ballot: Path | None,
    source: str | None,
    checkpoint: Path | None,
    consistency: Path | None,
    genesis: str | None,
    accepted: frozenset[bytes],
    as_json: bool,
) -> None:
    """Check a voter's receipt: is the vote recorded?

    FILE is a receipt, or a file from the folder `wallet`, which has the ballot too. With the ballot, the command also
    checks that exactly this ballot was recorded.

    Give the --genesis file. Give --export instead if servers were added or removed since, and to see whether the ballot
    was published.

    With --checkpoint you can compare with another receipt or checkpoint: both must come from one log. That needs
    --export or --consistency. A file from the wallet already has all of this.

    Exit status: 0 valid, 1 not valid, 3 the ballot is missing or the check could not be completed, as when the export
    cannot be opened. Only the message NOT ON THE BOARD (with --json, "on_board": false) proves that the servers dropped
    the ballot.
    """
    pin = Pin(genesis)
    if source is None and pin.file is None:
        raise click.UsageError("give the nodes' keys: --genesis FILE, or --export SOURCE")
    kept = _kept(file)
    body = ballot.read_bytes() if ballot else (kept.body or None)
    with failures(), login(email, source or ""):
        try:
            older = _older(kept, checkpoint, consistency)
            confirmed = _confirm(kept.receipt, body, source, pin, accepted, older)
        except ReceiptError as error:
            if as_json:
                click.echo(json.dumps({"valid": False, "name": error.name, "reason": str(error)}))
                raise SystemExit(1) from error
            raise
    if as_json:
        click.echo(json.dumps({"valid": True, **asdict(confirmed)}))
    else:
        say(*_in_words(confirmed))
    raise SystemExit(3 if confirmed.on_board is False else 0)


def _in_words(confirmed: Confirmed) -> Iterator[str]:
    yield f"valid: entry {confirmed.index} ({confirmed.kind}), in the log of {confirmed.size} entries"
    yield "the ballot is the one recorded" if confirmed.committed else "no ballot given: only the place is proven"
    if confirmed.consistent is not None:
        yield f"the log is the same as that of the other checkpoint, of {confirmed.consistent} entries"
    if confirmed.committed:
        yield ON_BOARD[confirmed.on_board]


@replay.command("export")
@click.argument("url")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@email_option
def export_command(url: str, file: Path, email: str | None) -> None:
    """Download the public log into FILE.

    URL is a server's address. If the connection breaks, the download continues by itself. If it ends early, run the
    same command again, also with another server's URL: it continues from FILE.part. FILE itself is replaced only when
    everything is there.
    """
    if not is_url(url):
        raise click.UsageError("URL must start with http:// or https://")
    with failures(), login(email, url), Bar(quiet=False) as bar:
        done = download(url, file, lambda count, total: bar.show("entries", count, total))
    say(f"{file}: {file.stat().st_size} bytes, {done.count} entries")


def _confirm(
    receipt: bytes, body: bytes | None, source: str | None, pin: Pin, accepted: frozenset[bytes], older: Older | None
) -> Confirmed:
    if source is not None:
        return check_in_export(receipt, open_source(source), body, pin.hash, accepted, older)
    assert pin.file is not None
    return check_receipt(receipt, pinned(pin.file), body, older)


def _older(kept: WalletReceipt, checkpoint: Path | None, consistency: Path | None) -> Older | None:
    """The other checkpoint: from the option, or else from the wallet."""
    if checkpoint is None:
        return read_older(kept.older).proven_by(kept.consistency) if kept.older else None
    older = read_older(_kept(checkpoint).receipt)
    return older if consistency is None else older.proven_by(read_proof(consistency.read_bytes()))


def _rebuild(
    source: str, at: int | None, dsn: str | None, nodes: tuple[str, ...], bar: Bar
) -> tuple[int, str, list[Compared]]:
    records = open_source(source, bar.reading)
    if dsn is None:
        state = PublicState()
        state.take(records, at)
        return state.index, state.digest(), compare_nodes(state, nodes)
    # Only this needs a database driver.
    import asyncio

    import psycopg

    from .rebuild.database import NotFresh, rebuild

    try:
        index, digest = asyncio.run(rebuild(records, dsn, at))
    except (NotFresh, psycopg.Error) as error:
        raise click.ClickException(str(error)) from error
    return index, digest, [compare_at(node, index, digest) for node in nodes]


def _kept(file: Path) -> WalletReceipt:
    data = file.read_bytes()
    if not data.lstrip().startswith(b"{"):
        return WalletReceipt(data)
    try:
        return msgspec.json.decode(data, type=WalletReceipt)
    except msgspec.MsgspecError as error:
        raise click.UsageError(f"{file} is not a wallet record with a receipt: {error}") from error
