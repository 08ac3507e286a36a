"""What the commands of organisers share: the options that reach a server, and the login."""

import asyncio
import os
import ssl
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, nullcontext
from pathlib import Path
from typing import Any, NamedTuple

import click

from ..client.account import Account
from ..client.api import API_KEY_FORM, Api, Connections, Refused
from ..client.organiser import Organiser
from ..client.voter import NotReady
from ..client.wallet_folder import Wallet, held
from ..replay.options import as_json
from .prompts import (
    ask_secret,
    ca_option,
    nodes_option,
    password_option,
    secret_file,
    terminal_account,
    with_options,
)

API_KEY = "BALLOT_API_KEY"


class Sitting(NamedTuple):
    """What a command has once it is logged in."""

    organiser: Organiser
    api: Api
    connections: Connections
    wallet: Wallet


@asynccontextmanager
async def organising(**reach: Any) -> AsyncIterator[Organiser]:
    async with sitting(**reach) as at:
        yield at.organiser


@asynccontextmanager
async def sitting(
    login: Path,
    nodes: Sequence[str],
    email: str | None,
    ca: str | None,
    password_file: Path | None,
    api_key_file: Path | None = None,
) -> AsyncIterator[Sitting]:
    """The folder `login` remembers the nodes and the account that the last command named. It never keeps a key."""
    api_key = _read_api_key(api_key_file)
    # Only a login needs the folder to itself, so scripts with a key can run side by side.
    with nullcontext(Wallet(login)) if api_key else held(login) as wallet:
        known = wallet.session
        nodes, ca, email = tuple(nodes) or known.nodes, ca or known.ca, email or known.email
        if not nodes or not (email or api_key):
            missing = "which node? Say it once: --node URL"
            raise NotReady(missing if api_key else "which node, and who are you? Say it once: --node URL --email YOU")
        tls = ssl.create_default_context(cafile=ca) if ca else None
        async with Connections(nodes, tls=tls) as connections:
            account = terminal_account(connections, email or "")
            api = account.api
            if api_key:
                api.bearer = api_key
                if (nodes, ca) != (known.nodes, known.ca):
                    wallet.keep(nodes=nodes, ca=ca)
                yield Sitting(Organiser(api), api, connections, wallet)
                return
            await _sign_in(account, wallet, password_file)
            wallet.keep(nodes=nodes, ca=ca, email=email, login=account.kept)
            staying = asyncio.create_task(account.stay(lambda: wallet.keep(login=account.kept)))
            try:
                yield Sitting(Organiser(api), api, connections, wallet)
            finally:
                staying.cancel()


def _read_api_key(file: Path | None) -> str:
    """Empty if none is given. Raises NotReady."""
    key = (ask_secret(file) if file else os.environ.get(API_KEY, "")).strip()
    if (key or file) and not API_KEY_FORM.fullmatch(key):
        source = f"the first line of {file}" if file else API_KEY
        raise NotReady(f"{source} is not an API key, which is one word that begins with ballot_")
    return key


async def _sign_in(account: Account, wallet: Wallet, password_file: Path | None) -> None:
    """Uses the stored login, if it belongs to this account and is still valid."""
    known = wallet.session
    if known.login is not None and known.email == account.email:
        account.resume(known.login)
        try:
            await account.refresh()
            return
        except Refused as refused:
            if refused.refusal != "InvalidToken":
                raise
        account.api.bearer = ""
    await account.sign_in(lambda: ask_secret(password_file))


reach_options = with_options(
    click.option(
        "--login",
        envvar="BALLOT_ORGANISER",
        show_envvar=True,
        default="organiser",
        show_default=True,
        type=click.Path(file_okay=False, path_type=Path),
        help="The folder that keeps your login. Show it to nobody.",
    ),
    nodes_option,
    click.option("--email", help="Your account's address. It is remembered."),
    password_option,
    click.option(
        "--api-key-file",
        envvar="BALLOT_API_KEY_FILE",
        show_envvar=True,
        type=secret_file,
        help=f"Use the API key in this file instead of signing in. {API_KEY} can also hold the key itself.",
    ),
    ca_option,
    as_json,
)
