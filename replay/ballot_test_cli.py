"""`ballot replay test`: shows what a tested ballot holds, without trusting the device that sealed it."""

import json
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import closing
from typing import TextIO

import click

from ..client.answers import show_answer
from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..voting.definitions.definition import decode_definition
from ..voting.definitions.question import Question
from ..voting.scheme import scheme_named
from ..voting.uncast_ballot import BadTest, CheckedTest
from .audit.run import NoSuchElection
from .events.reader import EventReader
from .export.records import Record
from .export.source import open_source
from .options import ElectionCommand, Pin, accept_option, as_json, genesis_option, read_election
from .reading import failures, login, login_options
from .terminal import say

_LOOKALIKES = str.maketrans("OIL", "011")
DIFFERS = (
    "THE FINGERPRINTS DIFFER: the ballot that you were shown does not hold these answers. If you copied both rightly, "
    "do not vote on that device, and tell the organiser"
)


def _read_fingerprint(context: click.Context, parameter: click.Parameter, value: str | None) -> str | None:
    if value is None:
        return None
    characters = re.sub(r"[\s-]", "", value).upper().translate(_LOOKALIKES)
    if not re.fullmatch(r"[0-9A-TV-Z]{32}", characters):
        raise click.BadParameter("give all 32 letters and digits of the fingerprint")
    return "-".join(re.findall("....", characters))


@click.command("test", cls=ElectionCommand)
@click.argument("election", callback=read_election)
@click.argument("file", type=click.File(encoding="utf-8-sig", errors="replace"))
@click.option("--export", "source", required=True, help="The public log (file, folder or server).")
@click.option("--fingerprint", callback=_read_fingerprint, help="The fingerprint that you noted before the test.")
@genesis_option
@accept_option
@login_options
@as_json
def ballot_test_command(
    election: bytes,
    file: TextIO,
    source: str,
    fingerprint: str | None,
    genesis: str | None,
    accepted: frozenset[bytes],
    email: str | None,
    admin: bool,
    as_json: bool,
) -> None:
    """Check a tested ballot: does it hold your choice?

    ELECTION is the id or the link in your invitation. FILE has the text that "Test this ballot" showed, which begins
    with BALLOT-TEST-1. Give - to paste it. The command seals the ballot again, and prints its answers and its
    fingerprint. The test is sent nowhere.

    Exit status: 0 the test is valid, 1 it is not or the fingerprints differ, 3 the check could not be completed.
    """
    pin = Pin(genesis)
    text = file.read()
    with failures(), login(email, source, admin=admin):
        document = _proven_definition(open_source(source, election=election), election, pin.hash, accepted)
    definition = decode_definition(document)
    try:
        checked = scheme_named(definition.scheme).check_test(election, document, text)
    except BadTest as error:
        if as_json:
            click.echo(json.dumps({"valid": False, "name": error.name, "reason": str(error)}))
        raise click.ClickException(f"{error.name}: {error}") from error
    if as_json:
        click.echo(json.dumps(checked._asdict()))
    else:
        say(definition.title, *_in_words(definition.questions, checked))
    if fingerprint not in (None, checked.fingerprint):
        raise click.ClickException(DIFFERS)
    if not as_json:
        say("this is the fingerprint that you noted" if fingerprint else "compare it with the one that you noted")


def _proven_definition(
    records: Iterable[Record], election: bytes, genesis: bytes | None, accepted: Collection[bytes]
) -> bytes:
    """Reads the log until a checkpoint covers the election's opening. Raises NoSuchElection, EntryError."""
    definitions: dict[int, bytes] = {}

    def is_opening(entry: Entry) -> bool:
        if entry.kind == "ElectionOpened" and entry.fields.get("election") == election:
            definitions[entry.index] = entry.fields.get("definition", b"")
        return entry.index in definitions

    with closing(EventReader(genesis, accepted)) as reader:
        for signed in reader.read(records, is_opening):
            if not signed.event.void:
                return definitions[signed.event.index]
    raise NoSuchElection(f"this log has no opening of the election {b64(election)}")


def _in_words(questions: Sequence[Question], checked: CheckedTest) -> Iterator[str]:
    for question, answer in zip(questions, checked.answers, strict=True):
        yield question.text
        yield from (f"  {line}" for line in show_answer(question, answer))
    yield f"fingerprint: {checked.fingerprint}"
