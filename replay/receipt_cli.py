"""`ballot replay receipt`: checks that a voter's ballot was recorded."""

import json
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path

import click
import msgspec

from ..ledger.format.receipt import ReceiptError
from .consistency import Older, read_older, read_proof
from .export.source import open_source
from .options import Pin, accept_option, as_json, existing_file, genesis_option
from .reading import failures, login, login_options
from .receipt import Confirmed, check_in_export, check_receipt, pinned
from .terminal import say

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


@click.command("receipt")
@click.argument("file", type=existing_file)
@click.option("--ballot", type=existing_file, help="The file with the ballot that you sent.")
@click.option("--export", "source", help="The public log (file, folder or server) that the receipt must agree with.")
@click.option("--checkpoint", type=existing_file, help="An older or newer checkpoint or receipt of the same log.")
@click.option("--consistency", type=existing_file, help="The file with the server's proof between the two checkpoints.")
@genesis_option
@accept_option
@login_options
@as_json
def receipt_command(
    file: Path,
    email: str | None,
    admin: bool,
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
    was published. Only an export shows that a restore has lost it.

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
    with failures(), login(email, source or "", admin=admin):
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
    if confirmed.fingerprint:
        yield f"the recorded ballot has the fingerprint {confirmed.fingerprint}"
    if confirmed.consistent is not None:
        yield f"the log is the same as that of the other checkpoint, of {confirmed.consistent} entries"
    if confirmed.committed:
        yield ON_BOARD[confirmed.on_board]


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


def _kept(file: Path) -> WalletReceipt:
    data = file.read_bytes()
    if not data.lstrip().startswith(b"{"):
        return WalletReceipt(data)
    try:
        return msgspec.json.decode(data, type=WalletReceipt)
    except msgspec.MsgspecError as error:
        raise click.UsageError(f"{file} is not a wallet record with a receipt: {error}") from error
