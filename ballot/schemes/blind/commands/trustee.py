"""`ballot trustee keygen`, `enrol`, `release` and `attend`."""

import asyncio
import json
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import click

from ....client.account import Account
from ....client.chair import Chair
from ....client.log import Log
from ....client.trust import Untrusted
from ....errors import in_one_line
from ....ledger.format import rsa
from ....people.prompts import confirm, run, tell
from ....people.trustee_cli import (
    ask_passphrase,
    at_a_node,
    key_file,
    node_options,
    once_option,
    passphrase_option,
    require_scheme,
    with_log,
)
from ....replay.options import as_json
from ....voting.known_keys import key_hash
from ..client.meeting_trustee import MeetingTrustee
from ..client.trustee import Invitation, ProvenBoard, Trustee
from ..voting.definition import as_blind
from .key_folder import KeyFolder
from .trustee_key import make_key, read_key

NEW_KEY = "`ballot trustee keygen`, and enrol it"
WRONG_SCHEME = "this election uses blind signatures: see `ballot trustee enrol` and `release`"


@click.command()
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
        made = make_key(key, ask_passphrase(passphrase_file, new=True))
    fingerprint = key_hash(rsa.modulus(made)).hex()
    if as_json:
        click.echo(json.dumps({"file": str(key), "fingerprint": fingerprint}))
    else:
        click.echo(f"key made in {key}\nfingerprint {fingerprint}")


@click.command()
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


@click.command()
@at_a_node
def release(**options: Any) -> None:
    """Release KEY after the election, so that the ballots can be counted.

    First your computer checks that the election is closed, that your key belongs to it, and that all ballots are
    published in the log that you saw before. It shows what it found, and asks you. Afterwards your key is public, and
    useless for anything else. You can run this again.
    """
    run(_holding, lambda holder: _release(holder, options["election"], options["yes"]), options)


@click.command(short_help="Hold a key for each vote of a meeting.")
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
        require_scheme("blind", (await Chair(signed_in[0].api, options["election"]).show())["list"])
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
        keys = KeyFolder(options["key"], ask_passphrase(options["passphrase_file"], new=not options["key"].exists()))
    run(with_log, work, options)


@asynccontextmanager
async def _holding(**options: Any) -> AsyncIterator[Trustee]:
    key = await asyncio.to_thread(read_key, options["key"], ask_passphrase(options["passphrase_file"]))
    async with with_log(**options) as (account, log):
        yield Trustee(account, log, key)


async def _enrol(holder: Trustee, election: bytes, yes: bool) -> dict[str, Any]:
    invitation = await holder.invitation(election)
    require_scheme("blind", invitation.fields)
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


COMMANDS = (keygen, enrol, release, attend)
