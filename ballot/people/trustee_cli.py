"""`ballot trustee`: what trustees do, on their own computer.

A ballot scheme with trustees adds its commands in its `commands/trustee.py`. That also has two texts: `NEW_KEY` says
how to make a key, and `WRONG_SCHEME` is for a trustee who tries the commands of another scheme.
"""

import ssl
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import click

from ..client.account import Account
from ..client.api import Connections
from ..client.files import SHORTEST_PASSPHRASE
from ..client.log import Log
from ..client.trustee import lose_key
from ..client.wallet import FolderStore
from ..replay.options import accept_option, as_json, genesis_option, read_election
from ..voting.scheme import DEFAULT_SCHEME
from .genesis import trusted_log
from .prompts import (
    ask_secret,
    ca_option,
    confirm,
    password_option,
    run,
    secret_file,
    tell,
    terminal_account,
    with_options,
    yes_option,
)
from .scheme_commands import GroupWithSchemes, commands_of

key_file = click.argument("key", type=click.Path(dir_okay=False, path_type=Path))
passphrase_option = click.option(
    "--passphrase-file",
    type=secret_file,
    help="Read the key's passphrase from the first line of this file (-: standard input).",
)
whose_key = (
    click.option(
        "--node",
        "--url",
        "urls",
        metavar="URL",
        required=True,
        multiple=True,
        help="A server's address. Repeat for more.",
    ),
    click.option(
        "--election", required=True, callback=read_election, help="The election's id, or the link in your invitation."
    ),
    click.option("--email", required=True, prompt="Email address", help="The address at which you were invited."),
)
node_options = with_options(
    *whose_key,
    password_option,
    passphrase_option,
    genesis_option,
    accept_option,
    click.option(
        "--memory",
        type=click.Path(file_okay=False, path_type=Path),
        help="The folder that remembers what you saw of the log. Default: KEY.log, beside the key.",
    ),
    ca_option,
    yes_option,
    as_json,
)
at_a_node = with_options(key_file, node_options)
once_option = click.option("--once", is_flag=True, help="Do what is due now, and end.")


@click.group(cls=GroupWithSchemes)
def trustee() -> None:
    """Hold one of the keys that open an election's ballots. docs/reference/commands.md explains everything.

    \b
    With the mix-net, which the console chooses when it invites trustees:
      ballot trustee join trustee.json --node URL --election ID --email YOU       before the election or meeting
      ballot trustee count trustee.json --node URL --election ID --email YOU      after the close, or during the meeting

    \b
    With blind signatures:
      ballot trustee keygen trustee.key                                           make a key
      ballot trustee enrol trustee.key --node URL --election ID --email YOU       before the election
      ballot trustee release trustee.key --node URL --election ID --email YOU     after it
      ballot trustee attend keys --node URL --election ID --email YOU             in a meeting

    Use your own computer, not one of the servers. Keep the key file, its passphrase and the folder KEY.log, with a
    copy of each, until you have released the key or are told to destroy it.
    """


@trustee.command()
@with_options(*whose_key)
@ca_option
@yes_option
@as_json
def lost(election: bytes, yes: bool, **options: Any) -> None:
    """Say that your key or its passphrase is lost.

    In a draft you then make a new key. After the opening it is said in public. If you find the key, you
    can still release it, until the organiser gives the election up.
    """

    async def work(account: Account) -> dict[str, Any]:
        confirm(yes, "Say that your key is lost?")
        shown = await lose_key(account, election)
        if shown["status"] == "draft":
            if commands := commands_of(shown.get("scheme") or DEFAULT_SCHEME, "trustee"):
                tell(f"make a new key with {commands.NEW_KEY}")
        elif not shown["countable"]:
            tell("too few keys are left: unless one is found, the votes cannot be counted")
        return {"status": shown["status"], "countable": shown["countable"]}

    run(_signed_in, work, options)


@asynccontextmanager
async def _signed_in(urls: Sequence[str], email: str, ca: str | None) -> AsyncIterator[Account]:
    async with Connections(urls, tls=ssl.create_default_context(cafile=ca) if ca else None) as connections:
        account = terminal_account(connections, email)
        await account.sign_in(voting=True)
        yield account


def require_scheme(own: str, election: Mapping[str, Any]) -> None:
    """Names the right commands, if the election's trustees use others than those of the scheme `own`."""
    scheme = election.get("scheme") or DEFAULT_SCHEME
    if scheme != own and (other := commands_of(scheme, "trustee")):
        raise click.ClickException(other.WRONG_SCHEME)


def memory_of(options: dict[str, Any]) -> FolderStore:
    return FolderStore(options["memory"] or options["key"].with_name(f"{options['key'].name}.log"))


@asynccontextmanager
async def with_log(*, register: bool = False, **options: Any) -> AsyncIterator[tuple[Account, Log]]:
    tls = ssl.create_default_context(cafile=options["ca"]) if options["ca"] else None
    store = memory_of(options)
    async with Connections(options["urls"], tls=tls) as connections:
        log = await trusted_log(connections, store, options["genesis"], options["accepted"])
        password = ask_secret(options["password_file"]) if register or options["password_file"] else None
        account = terminal_account(connections, options["email"], password or "")
        if password is None:
            await account.sign_in(voting=True)
        else:
            await (account.register() if register else account.login())
        yield account, log


def ask_passphrase(file: Path | None, *, new: bool = False) -> str:
    hint = f" (at least {SHORTEST_PASSPHRASE} characters)" if new else ""
    return ask_secret(file, f"Passphrase of the key{hint}", new=new)
