"""What the commands in this folder share: asking, showing, and explaining errors."""

import asyncio
import json
import sys
from collections.abc import Awaitable, Callable, Iterator
from contextlib import AbstractAsyncContextManager
from pathlib import Path
from typing import Any

import click

from ..client.account import Account
from ..client.api import Api, Connections, NoAnswer, Refused
from ..client.trust import Untrusted, UpdateNeeded
from ..errors import in_one_line
from ..replay import terminal
from ..replay.options import ElectionCommand as ElectionCommand
from ..replay.options import read_election
from ..replay.terminal import say
from ..voting.harmless import plain

secret_file = click.Path(exists=True, dir_okay=False, allow_dash=True, path_type=Path)

password_option = click.option(
    "--password-file",
    envvar="BALLOT_PASSWORD_FILE",
    show_envvar=True,
    type=secret_file,
    help="Read your account's password from the first line of this file (-: standard input).",
)
ca_option = click.option(
    "--ca",
    type=click.Path(exists=True, dir_okay=False, resolve_path=True),
    help="A certificate authority (PEM file) to trust, if your system does not know the server's.",
)
yes_option = click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
nodes_option = click.option(
    "--node", "nodes", metavar="URL", multiple=True, help="A server's address. Repeat for more. It is remembered."
)


def with_options[Command: Callable[..., Any]](*options: Callable[[Command], Command]) -> Callable[[Command], Command]:
    """One decorator for several options, in the order of the help."""

    def decorate(command: Command) -> Command:
        for option in reversed(options):
            command = option(command)
        return command

    return decorate


election_argument = click.argument("election", callback=read_election)
meeting_argument = click.argument("meeting", callback=read_election)


def tell(text: str) -> None:
    """Prints on standard error, so that standard output has only the result."""
    say(*text.split("\n"), err=True)


def confirm(yes: bool, question: str) -> None:
    """Asks, and ends the command unless the answer is yes."""
    if yes:
        return
    try:
        click.confirm(question, abort=True, err=True)
    except click.Abort:
        if not sys.stdin.isatty():
            click.echo("\nA script confirms this with --yes.", err=True)
        raise


async def ask_code(email: str) -> str:
    return await asyncio.to_thread(terminal.ask_code, email)


async def ask_second_step(refusal: Refused | None) -> str:
    return await asyncio.to_thread(terminal.ask_second_step, refusal.detail if refusal else "")


def terminal_account(connections: Connections, email: str, password: str = "") -> Account:
    """Returns an account whose codes are asked for at the terminal."""
    return Account(Api(connections, ask_second_step=ask_second_step), email, password, ask_code)


def ask_secret(file: Path | None, name: str = "Password of the account", *, new: bool = False) -> str:
    """Reads a secret from the file, or asks for it without showing it; twice if it is new."""
    if file == Path("-"):
        return sys.stdin.readline().rstrip("\r\n")
    if file:
        return file.read_text("utf-8").partition("\n")[0].rstrip("\r")
    return terminal.ask_hidden(name, new=new)


class NotRecorded(Exception):
    """A ballot may have been sent, but it is not certain that it is recorded."""

    def __init__(self, cause: Exception) -> None:
        super().__init__(
            f"your vote is NOT KNOWN TO BE RECORDED, cast again: the same ballot is sent. {explain(cause)}"
        )


def explain(error: Exception) -> str:
    match error:
        case UpdateNeeded():
            return f"this election was {error}. Your files stay as they are"
        case Untrusted():
            return f"NOT TRUSTED: {error}. Keep your files, and tell the organiser and the others"
        case NoAnswer():
            return f"no answer: {error}. Try again: what was sent already is taken once"
        case Refused(refusal="AlreadyIssued"):
            return "your credential was issued to another wallet, or to somebody in your name: tell the organiser"
        case Refused(refusal="OrderMissing"):
            return f"refused: {error.detail} (OrderMissing). The code file is given with --codes FILE"
        case Refused(refusal="UnknownCode"):
            return "no election on this server has this code. Check the address in your letter, or ask its contact"
        case Refused(refusal="WrongCredentials"):
            return f"refused: {error.detail} (WrongCredentials). Forgot the password? `ballot password` sets a new one"
        case Refused():
            return f"refused: {error.detail} ({error.refusal})"
        case _:
            return str(error)


def _field_lines(fields: dict[str, Any]) -> Iterator[str]:
    """A line for each field that has a value."""
    for name, value in fields.items():
        if value is None or value == []:
            continue
        if isinstance(value, bool):
            value = "yes" if value else "no"
        elif isinstance(value, list):
            value = ", ".join(map(str, value))
        yield f"{name.replace('_', ' ')}: {value}"


def run[T](
    opening: Callable[..., AbstractAsyncContextManager[T]],
    work: Callable[[T], Awaitable[dict[str, Any]]],
    options: dict[str, Any],
    show: Callable[[dict[str, Any]], str | bytes] | None = None,
) -> dict[str, Any]:
    """Opens with these options, does the work, and prints the result, with `show` or one field on each line. Prints an
    error in one line.
    """
    as_json = options.pop("as_json")

    async def enter() -> dict[str, Any]:
        async with opening(**options) as opened:
            return await work(opened)

    with in_one_line(OSError, words=lambda error: plain(explain(error))):
        done = asyncio.run(enter())
    if as_json:
        click.echo(json.dumps(done))
    elif show is None:
        say(*_field_lines(done))
    elif isinstance(shown := show(done), bytes):
        click.echo(shown, nl=False)  # A file, in its own encoding whatever the terminal's is.
    else:
        say(*shown.split("\n"))
    return done
