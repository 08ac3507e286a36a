"""`ballot trustee`: what trustees do, on their own computer."""

import asyncio
import json
import ssl
from collections import Counter
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

import click

from ..client.account import Account
from ..client.api import Api, Connections
from ..client.chair import Chair
from ..client.files import SHORTEST_PASSPHRASE
from ..client.log import Log
from ..client.trust import Untrusted
from ..client.trustee import lose_key
from ..client.wallet import FolderStore
from ..errors import in_one_line
from ..ledger.format import rsa
from ..replay.options import accept_option, as_json, genesis_option
from ..schemes.blind.client.meeting_trustee import MeetingTrustee
from ..schemes.blind.client.trustee import Invitation, ProvenBoard, Trustee
from ..schemes.blind.voting.definition import as_blind
from ..voting.known_keys import key_hash
from .key_folder import KeyFolder
from .log_memory import trusted_log
from .prompts import (
    ask_code,
    ask_secret,
    ca_option,
    confirm,
    election_id,
    password_option,
    run,
    secret_file,
    tell,
    with_options,
    yes_option,
)
from .trustee_key import make_key, read_key
from .trustee_mixnet import Visit

key_file = click.argument("key", type=click.Path(dir_okay=False, path_type=Path))
passphrase_option = click.option(
    "--passphrase-file",
    type=secret_file,
    help="Read the key's passphrase from the first line of this file (-: standard input).",
)
whose_key = (
    click.option("--url", "urls", required=True, multiple=True, help="A server's address. Repeat for more."),
    click.option(
        "--election", required=True, callback=election_id, help="The election's id. It is in your invitation."
    ),
    click.option("--email", required=True, prompt="E-mail address", help="The address at which you were invited."),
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


@click.group()
def trustee() -> None:
    """Hold one of the keys that open an election's ballots. docs/commands.md explains everything.

    \b
    With the mix-net, which the console chooses when it invites trustees:
      ballot trustee join trustee.json --url URL --election ID --email YOU       before the election or meeting
      ballot trustee count trustee.json --url URL --election ID --email YOU      after the close, or during the meeting

    \b
    With blind signatures:
      ballot trustee keygen trustee.key                                          make a key
      ballot trustee enrol trustee.key --url URL --election ID --email YOU       before the election
      ballot trustee release trustee.key --url URL --election ID --email YOU     after it
      ballot trustee attend keys --url URL --election ID --email YOU             in a meeting

    Use your own computer, not one of the servers. Until the result is published, keep the key file, its passphrase and
    the folder KEY.log, and keep a copy of them.
    """


@trustee.command()
@at_a_node
@once_option
def join(**options: Any) -> None:
    """Make your key for a mix-net election or meeting in the file KEY, and link it with the other trustees' keys.

    It waits for the others, and then prints the fingerprint that you compare with the organiser. You can stop it, and
    run it again when a mail calls you. The first time, give --genesis, the hash that the organiser published.
    """
    run(partial(_visiting, may_be_new=True), Visit.join, options)


@trustee.command()
@at_a_node
@once_option
def count(**options: Any) -> None:
    """Shuffle the ballots of a mix-net election, and help to decrypt them.

    First your computer checks the election and every ballot in the log. It shows what it found, and asks you. It
    remembers these ballots in KEY.log, and refuses to count others in this election. You can stop it and run it again.

    With a meeting's id, it does so for each vote until the meeting ends.
    """
    run(_visiting, Visit.count, options)


@trustee.command()
@key_file
@passphrase_option
@as_json
def keygen(key: Path, passphrase_file: Path | None, as_json: bool) -> None:
    """Make a new key in the file KEY, with a passphrase.

    Make a new key for each election: a used key is public, and is refused. It prints the key's fingerprint. After you
    enrol the key, tell the organiser the fingerprint, for example by telephone: the organiser must see the same.
    """
    if key.exists():
        raise click.ClickException(f"{key} exists already: choose another name, because a key is never overwritten")
    with in_one_line():
        made = make_key(key, _passphrase(passphrase_file, new=True))
    fingerprint = key_hash(rsa.modulus(made)).hex()
    if as_json:
        click.echo(json.dumps({"file": str(key), "fingerprint": fingerprint}))
    else:
        click.echo(f"key made in {key}\nfingerprint {fingerprint}")


@trustee.command()
@at_a_node
@click.option("--register", is_flag=True, help="Make an account with a password. A mailed code alone does too.")
def enrol(**options: Any) -> None:
    """Enrol KEY for an election, after you were invited as a trustee.

    It logs in, shows the election and asks you. Then it sends the public half of the key, and checks that a majority of
    the servers recorded it.

    The first time, give --genesis, the hash that the organiser published. You can run this again. To change the key,
    run `ballot trustee lost` first.
    """
    run(_holding, lambda holder: _enrol(holder, options["election"], options["yes"]), options)


@trustee.command()
@at_a_node
def release(**options: Any) -> None:
    """Release KEY after the election, so that the ballots can be counted.

    First your computer checks that the election is closed, that your key belongs to it, and that all ballots are
    published in the log that you saw before. It shows what it found, and asks you. Afterwards your key is public, and
    useless for anything else. You can run this again.
    """
    run(_holding, lambda holder: _release(holder, options["election"], options["yes"]), options)


@trustee.command()
@click.argument("key", metavar="FOLDER", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@node_options
@once_option
def attend(once: bool, **options: Any) -> None:
    """Be a trustee in a meeting: make a key for each vote, and release it after the close.

    FOLDER gets a file for each key, all under one passphrase. --election is the meeting's id. Leave it running until
    the meeting ends. It checks each release as `release` does, and asks you. You can run this again.
    """

    def agrees(board: ProvenBoard) -> bool:
        tell(_show_board(board))
        return options["yes"] or click.confirm("Release the key? It becomes public, for good", err=True)

    async def work(signed_in: tuple[Account, Log]) -> dict[str, Any]:
        _refuse_mixnet((await Chair(signed_in[0].api, options["election"]).show())["list"])
        holder, done = MeetingTrustee(*signed_in, options["election"], keys, agrees), Counter[str]()
        staying = asyncio.create_task(signed_in[0].stay())
        try:
            async for step in holder.catch_up() if once else holder.attend():
                tell(f"{step.title}: key {step.done}, fingerprint {step.fingerprint}")
                done[step.done] += 1
        finally:
            staying.cancel()
        return {name: done[name] for name in ("enrolled", "released", "withheld", "missing")}

    with in_one_line(OSError):
        keys = KeyFolder(options["key"], _passphrase(options["passphrase_file"], new=not options["key"].exists()))
    run(_with_log, work, options)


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
            is_mixnet = shown.get("scheme") == "mixnet"
            how = "`ballot trustee join`, in a new file" if is_mixnet else "`ballot trustee keygen`, and enrol it"
            tell(f"make a new key with {how}")
        elif not shown["countable"]:
            tell("too few keys are left: unless one is found, the votes cannot be counted")
        return {"status": shown["status"], "countable": shown["countable"]}

    run(_signed_in, work, options)


@asynccontextmanager
async def _signed_in(urls: Sequence[str], email: str, ca: str | None) -> AsyncIterator[Account]:
    async with Connections(urls, tls=ssl.create_default_context(cafile=ca) if ca else None) as connections:
        account = Account(Api(connections), email, "", ask_code)
        await account.sign_in(voting=True)
        yield account


@asynccontextmanager
async def _holding(**options: Any) -> AsyncIterator[Trustee]:
    key = await asyncio.to_thread(read_key, options["key"], _passphrase(options["passphrase_file"]))
    async with _with_log(**options) as (account, log):
        yield Trustee(account, log, key)


@asynccontextmanager
async def _visiting(*, may_be_new: bool = False, **options: Any) -> AsyncIterator[Visit]:
    key = options["key"]
    passphrase = _passphrase(options["passphrase_file"], new=may_be_new and not key.exists())
    async with _with_log(**options) as (account, log):
        staying = asyncio.create_task(account.stay())
        try:
            records, waits = _memory(options), not options["once"]
            yield Visit(account, log, records, options["election"], key, passphrase, options["yes"], waits)
        finally:
            staying.cancel()


def _memory(options: dict[str, Any]) -> FolderStore:
    return FolderStore(options["memory"] or options["key"].with_name(f"{options['key'].name}.log"))


def _refuse_mixnet(election: Mapping[str, Any]) -> None:
    if election.get("scheme") == "mixnet":
        raise click.ClickException("this election uses the mix-net: see `ballot trustee join` and `count`")


@asynccontextmanager
async def _with_log(*, register: bool = False, **options: Any) -> AsyncIterator[tuple[Account, Log]]:
    tls = ssl.create_default_context(cafile=options["ca"]) if options["ca"] else None
    store = _memory(options)
    async with Connections(options["urls"], tls=tls) as connections:
        log = await trusted_log(connections, store, options["genesis"], options["accepted"])
        password = ask_secret(options["password_file"]) if register or options["password_file"] else None
        account = Account(Api(connections), options["email"], password or "", ask_code)
        if password is None:
            await account.sign_in(voting=True)
        else:
            await (account.register() if register else account.login())
        yield account, log


async def _enrol(holder: Trustee, election: bytes, yes: bool) -> dict[str, Any]:
    invitation = await holder.invitation(election)
    _refuse_mixnet(invitation.fields)
    tell(_show_invitation(invitation, holder.fingerprint))
    confirm(yes, "Enrol this key?")
    entry = await holder.enrol(invitation)
    return {"enrolled": invitation.name, "fingerprint": holder.fingerprint, "entry": entry.index}


async def _release(holder: Trustee, election: bytes, yes: bool) -> dict[str, Any]:
    try:
        board = await holder.board(election)
    except Untrusted as error:
        raise Untrusted(f"{error}. Nothing was released") from error
    tell(_show_board(board))
    confirm(yes, "Release the key? It becomes public, for good")
    released = await holder.release(board)
    return {"released": holder.fingerprint, "entry": released.index, "keys_missing": released.missing}


def _show_invitation(invitation: Invitation, fingerprint: str) -> str:
    fields = invitation.fields
    lines = [f"election     {fields['title']}", f"status       {fields['status']}"]
    lines += [f"question     {question['text']}" for question in fields["questions"]]
    trustees = ", ".join(f"{one['name']} ({one['status']})" for one in fields["trustees"])
    lines += [f"trustees     {fields['keys_needed']} of {len(fields['trustees'])} open the ballots: {trustees}"]
    lines += [f"you          {invitation.name}", f"fingerprint  {fingerprint}"]
    return "\n".join([*lines, "You sign that this key is yours, under that name, for this election."])


def _show_board(board: ProvenBoard) -> str:
    definition, point = as_blind(board.election.definition), board.checkpoint
    return "\n".join(
        [
            f"election     {definition.title}",
            f"eid          {board.election.eid.hex()}",
            f"your key     trustee {board.number} of {len(definition.trustees)}, {definition.k} are needed",
            f"opened       entry {board.opened_at}",
            f"closed       entry {board.closed_at}, {board.casts} ballots",
            f"board        complete with entry {board.published_at}",
            f"checkpoint   {point.size} entries, root {point.root.hex()}",
            "All of it is in a log that a majority of the nodes signed, and that continues what was seen before.",
        ]
    )


def _passphrase(file: Path | None, *, new: bool = False) -> str:
    hint = f" (at least {SHORTEST_PASSPHRASE} characters)" if new else ""
    return ask_secret(file, f"Passphrase of the key{hint}", new=new)
