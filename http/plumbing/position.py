"""`Ledger-Index`: how many log entries this node has applied; and whether it is a member of the cluster."""

import asyncio
import logging
import sys
from collections.abc import Callable
from time import monotonic

from falcon.asgi import Request, Response

from ...ledger.client import LedgerClient
from ...ledger.errors import Unavailable
from ...ledger.status import NodeStatus
from .problems import Refused

log = logging.getLogger("ballot.http")

CASTS = "/api/votes"
FRESH_S = 0.1
STATUS_TIMEOUT_S = 0.5
REACH_TIMEOUT_S = 3.0


class Position:
    """Falcon middleware: every answer has the header. A client that sends it back never gets older data.

    Answers to ballots do not have it. Otherwise a page would send it back with its access token, and so show which
    ballot its user has just cast.

    The number only rises. Code that reads tables or sends commands notes which entry it saw, so it is never lower than
    what the answer shows. Otherwise a status that is at most a tenth of a second old is good enough.
    """

    def __init__(self, ledger: LedgerClient) -> None:
        self._ledger = ledger
        self._asked = float("-inf")
        self.index = 0
        self.member = True
        self._damage = ""
        self._rejoining = ""
        self._status: NodeStatus | None = None
        self.is_ledger_gone = False
        self.on_restart: list[Callable[[], None]] = []  # Called when the ledger process is new, as after a rebuild.

    async def process_request(self, req: Request, resp: Response) -> None:
        await self.refresh()
        wanted = req.get_header("Ledger-Index")
        # A ballot with this header is refused later, by `schemes/blind/routes/votes.py`.
        if wanted is not None and not req.path.startswith(CASTS):
            await self._reach(wanted)
        consistency = req.get_param("consistency") if req.query_string else None
        if consistency == "linearizable":
            await self.ask_majority()
        elif consistency is not None:
            raise Refused("BadParameter", "consistency can only be linearizable")

    async def process_response(self, req: Request, resp: Response, resource: object, succeeded: bool) -> None:
        if not req.path.startswith(CASTS):
            await self.refresh()
            resp.set_header("Ledger-Index", str(self.index))

    def note(self, index: int) -> None:
        if index > self.index:
            self.index = index

    async def refresh(self) -> None:
        """Asks the ledger process, at most once in `FRESH_S`. If it does not answer, the last status stays.

        While the node rejoins, every request asks, so that none is refused once it has finished.
        """
        if monotonic() < self._asked + FRESH_S and not self._rejoining:
            return
        self._asked = monotonic()
        try:
            async with asyncio.timeout(STATUS_TIMEOUT_S):
                status = await self._ledger.status()
            self.note(status.applied)
            self.member = status.member
            self.is_ledger_gone = False
            if self._status is None or status.run_id != self._status.run_id:
                for listener in self.on_restart:
                    listener()
            self._status = status
            self._damage = status.damage
            self._rejoining = status.alerts.get("rejoining", "")
        except (Unavailable, TimeoutError) as error:
            self.is_ledger_gone = isinstance(error, Unavailable)
            log.debug("no status from the ledger process", extra={"reason": str(error)})

    def was_removed(self, node: int) -> bool:
        """Numbers only rise, so a lower one that no member has was removed."""
        status = self._status
        return status is not None and node <= status.highest_node and node not in status.members

    def require_member(self) -> None:
        """Raises Refused(NotAMember) if this node was removed: its data is old. Raises Unavailable if it is wrong."""
        if reason := self._damage or self._rejoining:
            raise Unavailable(reason)
        if not self.member:
            raise Refused("NotAMember", f"this node is no member of the cluster: it knows entries up to {self.index}")

    def require_current(self) -> None:
        """Raises Unavailable if a missing row may only mean that this node is damaged or is being emptied."""
        if reason := self._damage or self._rejoining:
            raise Unavailable(reason)
        if self.is_ledger_gone:
            raise Unavailable("this node's ledger process does not answer")

    async def ask_majority(self) -> None:
        """Waits until this node has everything that is committed. Raises Unavailable, Refused."""
        try:
            self.note(await self._ledger.read_index())
        except Unavailable:
            self.require_member()
            raise

    async def _reach(self, wanted: str) -> None:
        """Waits until this node has applied the entry `wanted`. Raises Unavailable, Refused.

        A majority is asked first how long the log is: an index beyond its end is made up, and not worth waiting for.
        """
        if not (wanted.isascii() and wanted.isdigit() and len(wanted) < 20 and int(wanted) <= sys.maxsize):
            raise Refused("BadParameter", "Ledger-Index must be a number")
        if int(wanted) <= self.index:
            return
        try:
            self.note(await self._ledger.read_index(REACH_TIMEOUT_S))
        except Unavailable as error:
            self.require_member()
            raise Unavailable(f"this node does not have entry {int(wanted)} yet") from error
        if int(wanted) > self.index:
            raise Refused("BadRange", "Ledger-Index is beyond the end of the log")
