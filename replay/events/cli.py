"""The commands `ballot replay log` and `ballot replay show`."""

import json
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from functools import partial

import click
import msgspec

from ...ledger.format.base64url import b64
from ...voting.readable import EventFilter, LedgerEvent, require_known_kinds
from ...voting.unreadable import UnreadableEntry
from ..export.answer import Gone, SourceError, is_url
from ..export.download import Downloaded, ExtractChanged, records_of
from ..export.records import CutShort, Record
from ..export.source import open_source
from ..options import Pin, accept_option, as_json, genesis_option, linked_election, read_election
from ..reading import failures, login, login_options
from ..terminal import NoVerdict, say
from .reader import EventReader
from .text import in_full, one_line, signatures_by_node

FOLLOW_S = 0.5


def _read_kinds(context: click.Context, parameter: click.Parameter, values: tuple[str, ...]) -> frozenset[str]:
    return frozenset(kind.strip() for value in values for kind in value.split(","))


@click.command("log")
@click.argument("source")
@click.option("--election", metavar="ID", callback=read_election, help="Print only the events of this election.")
@click.option("--kind", "kinds", metavar="A,B", multiple=True, callback=_read_kinds, help="Print only these kinds.")
@click.option("--follow", is_flag=True, help="Wait for a server's new events, until Ctrl-C.")
@genesis_option
@accept_option
@login_options
@as_json
def log_command(
    source: str,
    election: bytes,
    kinds: frozenset[str],
    follow: bool,
    genesis: str | None,
    accepted: frozenset[bytes],
    email: str | None,
    admin: bool,
    as_json: bool,
) -> None:
    """Print one line for each event of a log.

    SOURCE is a file, a folder with its parts, a server's address, or an election's link. An event is printed once its
    hash, its place in the chain and the nodes' signatures are verified. With --json, each line is one object. A server
    withholds the events about accounts, and about elections that you do not read.
    """
    if follow and not is_url(source):
        raise click.UsageError("--follow needs a server's address")
    wanted = EventFilter(kinds, election or linked_election(source))
    pin = Pin(genesis)
    printed_up_to = 0
    with failures(), login(email, source, admin=admin):
        while True:
            try:
                with closing(EventReader(pin.hash, accepted)) as reader:
                    for event in _events(reader, source, wanted, follow=follow):
                        if event.index > printed_up_to:
                            say(json.dumps(msgspec.to_builtins(event)) if as_json else one_line(event))
                            printed_up_to = event.index
                return
            except ExtractChanged:
                say("The elections that you read have changed, so the log is verified again from entry 1.", err=True)


def _events(reader: EventReader, source: str, wanted: EventFilter, *, follow: bool) -> Iterator[LedgerEvent]:
    for records in _downloads(source, wanted.election) if follow else [open_source(source, election=wanted.election)]:
        reported = len(reader.unreadable.entries)
        yield from (signed.event for signed in reader.read(records, wanted.matches))
        _require_possible(wanted, reader)
        _warn_of(reader.unreadable.entries[reported:])


@click.command("show")
@click.argument("source")
@click.argument("index", type=click.IntRange(min=1))
@genesis_option
@accept_option
@login_options
@as_json
def show_command(
    source: str,
    index: int,
    genesis: str | None,
    accepted: frozenset[bytes],
    email: str | None,
    admin: bool,
    as_json: bool,
) -> None:
    """Print one event, and who signed for it.

    SOURCE is a file, a folder with its parts, or a server's address. The log is verified from its genesis to the first
    checkpoint that covers entry INDEX.
    """
    with failures(), login(email, source, admin=admin), closing(EventReader(Pin(genesis).hash, accepted)) as reader:
        signed = next(reader.read(open_source(source), lambda entry: entry.index == index, whole=True), None)
    if signed is None and index <= reader.covered:
        raise NoVerdict(f"entry {index} is withheld: it is about an account, or about somebody else's election")
    if signed is None:
        raise NoVerdict(f"there is no entry {index}: this log ends at entry {reader.covered}")
    if as_json:
        checkpoint = {"size": signed.checkpoint.size, "root": signed.checkpoint.root.hex()}
        say(json.dumps({**msgspec.to_builtins(signed.event), **checkpoint, "signers": signatures_by_node(signed)}))
    else:
        say(*in_full(signed))
    _warn_of(reader.unreadable.entries)


def _require_possible(wanted: EventFilter, reader: EventReader) -> None:
    """Refuses a filter that names what does not exist. Only the log can tell which kinds a newer version wrote."""
    try:
        require_known_kinds(wanted.kinds - reader.kinds)
    except ValueError as error:
        raise click.BadParameter(str(error), param_hint="--kind") from error
    if wanted.election and wanted.election not in reader.elections:
        scope = " that this extract shows" if reader.completeness.withheld else ""
        raise click.BadParameter(f"no event{scope} names {b64(wanted.election)}", param_hint="--election")


def _warn_of(unreadable: list[UnreadableEntry]) -> None:
    for entry in unreadable:
        say(f"A newer version wrote entry {entry.position}, so related entries are not marked if void.", err=True)


def _downloads(node: str, election: bytes) -> Iterator[Iterator[Record]]:
    """A server's export, and then again and again what it has gained."""
    download = partial(records_of, node, Downloaded(), election=election)
    yield download()
    while True:
        yield _next_records(download)


def _next_records(download: Callable[[], Iterator[Record]]) -> Iterator[Record]:
    """Continues the download, however long the server is away."""
    has_warned = False
    while True:
        time.sleep(FOLLOW_S)
        try:
            yield from download()
            return
        except SourceError as error:
            if not isinstance(error.__cause__, Gone | CutShort):
                raise
            if not has_warned:
                say(f"Waiting for the server: {error}", err=True)
            has_warned = True
