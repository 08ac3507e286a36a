"""A leader hands over to another node when it should not lead any longer (rule R8 in docs/develop/architecture.md). If
it does not, the others can take the lead away from it.
"""

import logging
from collections.abc import Callable

from .clock import Clock
from .commands.queue import CommandQueue
from .confidence import Confidence
from .peers.transport import Transport
from .raft.core import RaftCore
from .raft.messages import ConfRefused, NotLeader

log = logging.getLogger("ballot.node")

HANGS_S = 1.0


class Office:
    """`wake()` tells the node that there is something to do. `alarm()` is called when a leader is barred."""

    def __init__(
        self,
        core: RaftCore,
        clock: Clock,
        queue: CommandQueue,
        peers: Callable[[], Transport],
        wake: Callable[[], None],
        alarm: Callable[[], None],
    ) -> None:
        self._core, self._clock, self._queue, self._peers = core, clock, queue, peers
        self._wake, self._alarm = wake, alarm
        self._confidence = Confidence()

    def doubt(self, reason: str) -> None:
        """This follower thinks that its leader, or whoever leads without it, is dishonest, and tells the others."""
        leader = self._core.leader
        log.warning(reason, extra={"leader": leader})
        for peer in self._peers().peers:
            self._peers().tell(peer, "doubt", leader)
        self.on_doubt(self._core.node, leader)

    def on_doubt(self, node: int, leader: int) -> None:
        if barred := self._confidence.doubts(node, leader, self._core.log.conf.voters):
            log.error("a majority has no confidence in a node: it may not lead", extra={"peer": barred})
            self._alarm()

    def keep_bar(self) -> None:
        """At every tick: tells the core who may not lead now."""
        running = [self._core.node, *self._peers().connected()]
        self._core.belief.barred = self._confidence.barred(running, self._core.log.conf.voters)

    def hand_over(self) -> int:
        """Starts to hand over to the voter with the most entries, and returns its id. Raises NotLeader, ConfRefused."""
        if self._core.leadership is None:
            raise NotLeader(self._core.leader)
        best = self._core.leadership.furthest()
        if not best:
            raise ConfRefused("there is no other voter")
        self._core.transfer(best)
        self._wake()
        return best

    @property
    def unfit(self) -> str:
        """Why another node should lead, or empty if it need not or cannot."""
        if len(self._core.log.conf.voters) == 1:
            return ""
        if self._queue.is_halted:
            return "the own tables contradict the log"
        if self._clock.out_of_bound:
            return "the own clock is out of bound"
        return "the own database hangs" if self._queue.waits_s > HANGS_S else ""

    def leave(self, reason: str) -> None:
        """Hands over to another node. If this node only stepped down, it would soon be elected again."""
        if self._core.leadership is not None and self._core.leadership.transfer_to:
            return
        try:
            best = self.hand_over()
            log.error(reason, extra={"correction_us": self._clock.correction_us, "to": best})
        except NotLeader, ConfRefused:
            self._core.step_down()
