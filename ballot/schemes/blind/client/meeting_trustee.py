"""A trustee in a meeting: makes a key for each vote on the agenda, and releases it when the ballots are published."""

import asyncio
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing, suppress
from typing import Any, NamedTuple, Protocol

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ....client.account import Account
from ....client.api import Refused
from ....client.chair import Chair
from ....client.live import listen
from ....client.log import Log
from ....client.trustee import Annulled
from ....client.voter import NotReady
from ....ledger.format.base64url import unb64
from .trustee import Invitation, ProvenBoard, Trustee


class Keys(Protocol):
    """A trustee's keys, one for each vote. Both may take a while, and are called in a thread."""

    def make(self, vote: bytes) -> RSAPrivateKey:
        """The vote's key. A new one is stored before it is returned."""

    def find(self, vote: bytes) -> RSAPrivateKey | None: ...


class KeyStep(NamedTuple):
    """What was `done` with the key of a vote: enrolled, released, withheld, or missing if it is not among the keys."""

    title: str
    done: str
    fingerprint: str


class MeetingTrustee:
    """`agrees` is asked before each release, in a thread. Methods raise as those of `Trustee`."""

    def __init__(
        self, account: Account, log: Log, meeting: bytes, keys: Keys, agrees: Callable[[ProvenBoard], bool]
    ) -> None:
        self._account, self._log, self._keys, self._agrees = account, log, keys, agrees
        self._meeting, self._is_over = meeting, False
        self._passed: set[bytes] = set()

    async def attend(self) -> AsyncGenerator[KeyStep]:
        """Does each step when it is due, until the meeting has ended and no count waits."""
        async with aclosing(listen(self._account.api, self._meeting)) as events:
            async for name, _ in events:
                if name not in ("turnout", "presence", "opening"):
                    async for step in self.catch_up():
                        yield step
                    if self._is_over:
                        return

    async def catch_up(self) -> AsyncGenerator[KeyStep]:
        """Does what is due now. Releases come first: the hall waits for them."""
        shown = await Chair(self._account.api, self._meeting).show()
        if not any(one["user"] for one in shown["list"]["trustees"]):
            raise NotReady("this account is not invited as a trustee of this meeting")
        for vote in shown["votes"]:
            own: dict[str, Any] = next((one for one in vote["trustees"] if one["user"]), {})
            match vote["status"], own.get("status"):
                case "published", "enrolled" if step := await self._release(vote, own["fingerprint"]):
                    yield step
                case "draft", "invited" if step := await self._enrol(vote, own["name"]):
                    yield step
        is_counting = any(vote["status"] in ("closed", "published") for vote in shown["votes"])
        self._is_over = shown["state"] == "ended" and not is_counting

    async def _enrol(self, vote: dict[str, Any], name: str) -> KeyStep | None:
        """None if the vote was dropped meanwhile."""
        election = unb64(vote["id"])
        trustee = Trustee(self._account, self._log, await asyncio.to_thread(self._keys.make, election))
        try:
            await trustee.enrol(Invitation(election, name, vote))
        except Refused as refused:
            if refused.refusal != "NotADraft":
                raise
            return None
        return KeyStep(vote["title"], "enrolled", trustee.fingerprint)

    async def _release(self, vote: dict[str, Any], fingerprint: str) -> KeyStep | None:
        election = unb64(vote["id"])
        if election in self._passed or vote.get("count_waits_for"):
            return None
        if (key := await asyncio.to_thread(self._keys.find, election)) is None:
            self._passed.add(election)
            return KeyStep(vote["title"], "missing", fingerprint)
        trustee = Trustee(self._account, self._log, key)
        board = await trustee.board(election)
        with suppress(Annulled):
            if await asyncio.to_thread(self._agrees, board):
                await trustee.release(board)
                return KeyStep(vote["title"], "released", fingerprint)
        self._passed.add(election)
        return KeyStep(vote["title"], "withheld", fingerprint)
