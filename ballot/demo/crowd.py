"""The people of the demo and of the sample election: their mails and accounts."""

import asyncio
import os
import re
import time
from collections.abc import Awaitable, Callable, Iterable
from email.parser import BytesHeaderParser
from pathlib import Path

from ..client.account import Account
from ..client.api import Api, Connections, Public
from ..client.log import Log
from ..client.trust import Trust
from ..client.voter import Voter
from ..client.wallet import MemoryStore
from ..ledger.format.entry import Entry
from ..mail.message import plain_text

MAIL_TIMEOUT_S = 60.0
MAIL_POLL_S = 0.05

CODE_LINE = re.compile(r"^[^\d\n]+[:\uff1a]\s?(\d{6}|\d{12})$", re.MULTILINE)
"""In every language the code ends a line, after a colon."""


class NoMail(Exception):
    """A mailed code did not arrive."""


class Postbox:
    """Reads the mailed codes of all addresses from a Maildir."""

    def __init__(self, folder: Path) -> None:
        """Ignores mails that are already there: their codes are from an earlier run."""
        self._new = folder / "new"
        self._read = self._names()
        self._looked_at = 0.0
        self._codes: dict[str, str] = {}

    async def code(self, address: str) -> str:
        """The newest code for this address that was not used before. Raises NoMail."""
        deadline = time.monotonic() + MAIL_TIMEOUT_S
        while time.monotonic() < deadline:
            self._look()
            if address in self._codes:
                return self._codes.pop(address)
            await asyncio.sleep(MAIL_POLL_S)
        raise NoMail(f"no code for {address}")

    def _names(self) -> set[str]:
        """Not paths: making thousands of them at every look takes longer than sending the mails."""
        return set(os.listdir(self._new)) if self._new.exists() else set()

    def _look(self) -> None:
        """Does nothing if somebody else who waits has just looked."""
        if time.monotonic() < self._looked_at + MAIL_POLL_S:
            return
        self._looked_at = time.monotonic()
        arrived = self._names() - self._read
        self._read |= arrived
        for path in sorted((self._new / name for name in arrived), key=lambda path: path.stat().st_mtime_ns):
            octets = path.read_bytes()
            if found := CODE_LINE.search(plain_text(octets)):
                self._codes[str(BytesHeaderParser().parsebytes(octets)["To"])] = found[1]


class Crowd:
    """Makes people with accounts, who sign in with mailed codes."""

    def __init__(self, connections: Connections, genesis: Entry, postbox: Postbox) -> None:
        self._connections, self._genesis, self._postbox = connections, genesis, postbox

    async def account(self, address: str, node: int = 0) -> Account:
        """Somebody who signed in, first at this node. Raises Refused, NoAnswer, NoMail."""
        account = Account(Api(self._connections, node), address, "", self._postbox.code)
        await account.sign_in()
        return account

    async def voter(self, address: str, node: int = 0) -> Voter:
        """A voter who trusts only the genesis, and asks this node first. Raises Refused, NoAnswer, NoMail."""
        account, store = await self.account(address, node), MemoryStore()
        trust = Trust.in_genesis(self._genesis.header, self._genesis.public)
        return Voter(account, Log(Public(self._connections, node), trust, store), store)


async def each(numbers: Iterable[int], work: Callable[[int], Awaitable[None]], at_once: int) -> None:
    """Does the work for every number, some at the same time. Stops at the first error, which is raised in a group."""
    gate = asyncio.Semaphore(at_once)

    async def one(number: int) -> None:
        async with gate:
            await work(number)

    async with asyncio.TaskGroup() as group:
        for number in numbers:
            group.create_task(one(number))
