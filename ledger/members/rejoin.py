"""Brings a node with an empty disk into the cluster: asks the peers, and follows the decision of `raft/survey.py`.

The node's settings may name only the founders, so it also learns from its peers who the members are today.
"""

import asyncio
import logging
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import msgspec

from ..format.entry import Entry, EntryError, parse
from ..format.members import CONF_KINDS, ChangeRefused, MembershipError, membership_of
from ..format.recovery import KIND as RECOVERED
from ..format.recovery import nodes_in_words
from ..peers.transport import PeerLost, Transport
from ..raft.core import LEADER, RaftCore
from ..raft.messages import Number
from ..raft.survey import PeerReport, Survey
from ..store.table import LogTable
from .changes import Members, is_own_recovery
from .orders import check_change

log = logging.getLogger("ballot.node")

TOPIC = "member_changes"
POLL_S = 0.05
ASK_TIMEOUT_S = 2.0
ASK_AGAIN_S = 0.5
FOUNDING_S = 30.0
"""How long a new cluster waits for all its founders, before a majority of them begins."""


class _Status(msgspec.Struct, frozen=True):
    """The part of a peer's status that a survey needs. Releases before 0.8.0 lack the last two fields."""

    role: str
    term: Number
    last: Number
    voters: tuple[Number, ...]
    abstains: bool = False
    members_since: Number = 0

    def report(self) -> PeerReport:
        return PeerReport(self.term, self.last, self.voters, self.role == LEADER, self.last > 1 or self.abstains)


class Rejoin:
    """`done` is set once the node may serve and run its jobs. `wake()` tells the node that the core has work."""

    def __init__(
        self, core: RaftCore, members: Members, transport: Transport, table: LogTable, wake: Callable[[], None]
    ) -> None:
        self._core = core
        self._members = members
        self._transport = transport
        self._table = table
        self._wake = wake
        self._membership = members.at(core.log, core.commit)
        self._members_since = max(index for index in core.log.conf_indexes if index <= core.commit)
        self._survey = Survey(core.node, self._membership.conf.voters, transport.peers)
        self._started_at = time.monotonic()
        self.done = asyncio.Event()
        core.is_surveying = core.term == 0 and core.log.last_index == 1
        self._conclude_survey()  # A lone node has nobody to ask.
        if not core.is_surveying and not core.abstains:
            self.done.set()

    def alert(self) -> str:
        """Says why this voter does not serve yet, or nothing."""
        if self.done.is_set() or (self._core.is_surveying and not self._survey.is_voter):
            return ""
        start = f"node {self._core.node} started with an empty disk"
        if not self._core.is_surveying:
            return f"{start}, and is copying the log from a leader that the other nodes elect"
        if awaited := self._survey.awaited:
            return f"{start}, and waits for an answer from {nodes_in_words(awaited)}"
        return f"{start}, and another node reports an impossible term"

    async def run(self) -> None:
        if self.done.is_set():
            return
        core = self._core
        async with asyncio.TaskGroup() as group:
            polling = group.create_task(self._poll_peers())
            await self._finish_survey()
            if core.abstains:
                term = core.term
                log.warning("the cluster is older than this node's disk: abstaining until it has caught up")
                while core.abstains or core.log.term(core.applied) < term:  # noqa: ASYNC110
                    await asyncio.sleep(POLL_S)
                log.info("this node has caught up, and votes", extra={"applied": core.applied})
            polling.cancel()
        self.done.set()

    async def answer(self, since: Any) -> list[tuple[bytes, bytes]]:
        """Returns the header and public part of each committed change of members after the entry `since`."""
        since = msgspec.convert(since, int)
        indexes = [index for index in self._core.log.conf_indexes if since < index <= self._core.commit]
        return [(entry.header, entry.public) for entry in await self._table.read_some(indexes)]

    async def _finish_survey(self) -> None:
        last_alert = ""
        while self._core.is_surveying:
            await asyncio.sleep(POLL_S)
            if (alert := self.alert()) not in ("", last_alert) and self._survey.awaited:
                last_alert = alert
                log.info(alert)
            self._conclude_survey()

    def _conclude_survey(self) -> None:
        if not self._core.is_surveying:
            return
        is_overdue = time.monotonic() > self._started_at + FOUNDING_S
        if admission := self._survey.admission(term_limit=self._core.belief.highest_term(), is_overdue=is_overdue):
            self._core.join(admission)
            self._wake()

    async def _poll_peers(self) -> None:
        """Asks each peer again and again, without waiting for the last answer.

        A peer answers on a connection of its own, which may not be open yet. So the first questions follow quickly.
        """
        asked_at: dict[int, float] = {}
        async with asyncio.TaskGroup() as group:
            while True:
                now = time.monotonic()
                for peer in self._transport.connected():
                    if peer not in self._survey.reports or now > asked_at[peer] + ASK_AGAIN_S:
                        asked_at[peer] = now
                        group.create_task(self._ask(peer))
                await asyncio.sleep(POLL_S)

    async def _ask(self, peer: int) -> None:
        try:
            with suppress(PeerLost):
                status = msgspec.convert(await self._transport.ask(peer, "status", None, ASK_TIMEOUT_S), _Status)
                self._survey.reports[peer] = status.report()
                if status.members_since > self._members_since:
                    changes = await self._transport.ask(peer, TOPIC, self._members_since, ASK_TIMEOUT_S)
                    for header, public in msgspec.convert(changes, list[tuple[bytes, bytes]]):
                        self._learn(parse(header, public))
        except (msgspec.ValidationError, ChangeRefused, EntryError, MembershipError) as error:
            log.error("a peer's answer cannot be verified", extra={"peer": peer, "error": str(error)})

    def _learn(self, change: Entry) -> None:
        """Takes the next change of members. Raises ChangeRefused unless the members before it ordered it."""
        if change.index <= self._members_since or change.kind not in CONF_KINDS:
            return
        node = self._core.node
        # Nobody signs for a recovery, so a node believes only one that does not remove it.
        is_earlier_recovery = change.kind == RECOVERED and not self._membership.holds(node)
        if not is_earlier_recovery and not is_own_recovery(change, node):
            check_change(change, self._members_since, self._membership)
        self._membership = membership_of(change.fields)
        self._members_since = change.index
        self._survey.learn_voters(change.index, self._membership.conf.voters)
        self._members.introduce(self._membership)
        self._wake()
