"""Brings a node with an empty disk into the cluster: asks the peers, and follows the decision of `raft/survey.py`.

The node's settings may name only the founders, so it also learns from its peers who the members are today.
"""

import asyncio
import logging
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

import msgspec

from ..format.entry import Entry, EntryError, parse
from ..format.members import CONF_KINDS, ChangeRefused, Membership, MembershipError, membership_of
from ..format.recovery import KIND as RECOVERED
from ..format.recovery import nodes_in_words
from ..peers.transport import PeerLost, Transport
from ..raft.core import LEADER, RaftCore
from ..raft.messages import ABSTENTION, Number
from ..raft.survey import PeerReport, Survey
from ..store.table import LogTable
from .changes import Members
from .orders import check_change

log = logging.getLogger("ballot.node")

TOPIC = "member_changes"
POLL_S = 0.05
ASK_TIMEOUT_S = 2.0
ASK_AGAIN_S = 0.5
FOUNDING_S = 30.0
"""How long a new cluster waits for all its founders, before a majority of them begins."""


class _Status(msgspec.Struct, frozen=True):
    """The part of a peer's status that a survey needs."""

    role: str
    term: Number
    last: Number
    voters: tuple[Number, ...]
    abstains: bool
    members_since: Number

    def report(self) -> PeerReport:
        return PeerReport(self.term, self.last, self.voters, self.role == LEADER, self.last > 1 or self.abstains)


class _MemberHistory(msgspec.Struct, frozen=True):
    """The members in force `since` an entry, and the hashes of the recoveries that led to them."""

    since: int
    membership: Membership
    recoveries: tuple[bytes, ...] = ()

    def after(self, change: Entry) -> _MemberHistory:
        if change.index <= self.since or change.kind not in CONF_KINDS:
            return self
        if change.kind == RECOVERED:
            return _MemberHistory(change.index, membership_of(change.fields), (*self.recoveries, change.hash))
        check_change(change, self.since, self.membership)
        return _MemberHistory(change.index, membership_of(change.fields), self.recoveries)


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
        since = max(index for index in core.log.conf_indexes if index <= core.commit)
        self._start = _MemberHistory(since, members.at(core.log, core.commit))
        self._histories: dict[int, _MemberHistory] = {}  # By the peer that sent each.
        self._survey = Survey(core.node, self._start.membership.conf.voters, transport.peers)
        self._started_at = time.monotonic()
        self.done = asyncio.Event()
        core.is_surveying = core.term == 0 and core.log.last_index == 1
        self._conclude_survey()  # A lone node has nobody to ask.
        if not core.is_surveying and not self._is_copying():
            self.done.set()

    def _is_copying(self) -> bool:
        """Checks whether the log or the tables have yet to catch up. The stored abstention outlasts a restart."""
        core = self._core
        return core.vote == ABSTENTION and core.log.term(core.applied) < core.term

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
            if self._is_copying():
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
        return [(entry.header, entry.public) for entry in await self._table.read_intact(indexes)]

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
        waited_s = time.monotonic() - self._started_at
        if len(self._survey.reports) == 1 < len(self._transport.peers) and waited_s < min(ASK_TIMEOUT_S, FOUNDING_S):
            return  # The first to answer may be lying, so the others get time to contradict it.
        is_overdue = waited_s > FOUNDING_S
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
                if status.members_since > self._histories.get(peer, self._start).since:
                    changes = await self._transport.ask(peer, TOPIC, self._start.since, ASK_TIMEOUT_S)
                    self._learn(peer, [parse(*parts) for parts in msgspec.convert(changes, list[tuple[bytes, bytes]])])
        except (msgspec.ValidationError, ChangeRefused, EntryError, MembershipError) as error:
            log.error("a peer's answer cannot be verified", extra={"peer": peer, "error": str(error)})

    def _learn(self, peer: int, changes: Sequence[Entry]) -> None:
        """Takes the changes of members that a peer has. Raises ChangeRefused unless each was ordered.

        Nobody signs a recovery, so what follows one counts only once a second peer has sent the same entry.
        """
        history = self._start
        for change in changes:
            history = history.after(change)
        self._histories[peer] = history
        self._members.introduce(history.membership)
        self._wake()
        histories = [other for other in self._histories.values() if other.recoveries == history.recoveries]
        if history.recoveries and len(histories) < 2:
            log.warning("a peer reports a recovery, which a second node has yet to confirm", extra={"peer": peer})
            return
        longest = max(histories, key=lambda other: other.since)
        if longest.since > self._start.since:
            self._survey.learn_voters(longest.since, longest.membership.conf.voters)
