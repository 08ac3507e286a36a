"""`ballot trustee join` and `count`."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from typing import Any

import click

from ....people.prompts import run
from ....people.trustee_cli import ask_passphrase, at_a_node, memory_of, once_option, with_log
from .visit import Visit

NEW_KEY = "`ballot trustee join`, in a new file"
WRONG_SCHEME = "this election uses the mix-net: see `ballot trustee join` and `count`"


@click.command(short_help="Make your key for a mix-net.")
@at_a_node
@once_option
def join(**options: Any) -> None:
    """Make your key for a mix-net election or meeting in the file KEY, and link it with the other trustees' keys.

    It waits for the others, and then prints the fingerprint that you compare with the organiser. You can stop it, and
    run it again when a mail calls you. The first time, give --genesis, the hash that the organiser published.
    """
    run(partial(_visiting, may_be_new=True), Visit.join, options)


@click.command(short_help="Shuffle and decrypt the ballots of a mix-net.")
@at_a_node
@once_option
def count(**options: Any) -> None:
    """Shuffle the ballots of a mix-net election, and help to decrypt them.

    First your computer checks the election and every ballot in the log. It shows what it found, and asks you. It
    remembers these ballots in KEY.log, and refuses to count others in this election. You can stop it and run it again.

    With a meeting's id, it does so for each vote until the meeting ends.
    """
    run(_visiting, Visit.count, options)


@asynccontextmanager
async def _visiting(*, may_be_new: bool = False, **options: Any) -> AsyncIterator[Visit]:
    key = options["key"]
    passphrase = ask_passphrase(options["passphrase_file"], new=may_be_new and not key.exists())
    async with with_log(**options) as (account, log):
        staying = asyncio.create_task(account.stay())
        try:
            records, waits = memory_of(options), not options["once"]
            yield Visit(account, log, records, options["election"], key, passphrase, options["yes"], waits)
        finally:
            staying.cancel()


COMMANDS = (join, count)
