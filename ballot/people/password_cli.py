"""`ballot password`: a new password for whoever forgot theirs."""

import ssl
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import click

from ..client.account import Account
from ..client.api import Connections
from ..replay.options import as_json
from .prompts import ask_secret, ca_option, run, secret_file, tell, terminal_account


@click.command()
@click.option(
    "--node", "nodes", metavar="URL", multiple=True, required=True, help="A server's address. Repeat for more."
)
@click.option("--email", required=True, prompt="Email address", help="Your account's address.")
@click.option(
    "--password-file",
    type=secret_file,
    help="Read the new password from the first line of this file (-: standard input).",
)
@ca_option
@as_json
def password(password_file: Path | None, **options: Any) -> None:
    """Forgot your password? Set a new one, with a code that is mailed to you.

    You are logged out everywhere. Voters and trustees need no password: the code alone lets them in.
    """

    async def reset(account: Account) -> dict[str, Any]:
        new = ask_secret(password_file, "New password", new=True)
        tell("If this address has an account, a code is mailed to it.")
        await account.reset_password(new)
        return {"password_changed": account.email}

    run(_account, reset, options)


@asynccontextmanager
async def _account(nodes: Sequence[str], email: str, ca: str | None) -> AsyncIterator[Account]:
    async with Connections(nodes, tls=ssl.create_default_context(cafile=ca) if ca else None) as connections:
        yield terminal_account(connections, email)
