"""The metrics of the ledger process, in Prometheus' text format, for graphs and alarms."""

import shutil
import time
from collections.abc import Callable, Iterator
from typing import Protocol

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from .clock import Clock
from .cluster_version import ClusterVersion
from .commands.queue import CommandQueue
from .peers.transport import Transport
from .raft.core import LEADER, RaftCore
from .settings import NodeSettings
from .status import ScrubStatus
from .store.applier import Applier
from .store.notes import Notes

US = 1_000_000
# Times for a COMMIT: from a disk that does not really write to one that is failing.
WRITE_BUCKETS = (0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 5.0)


class Measured(Protocol):
    """The parts of a node that are measured. Some exist only after it has started."""

    settings: NodeSettings
    core: RaftCore
    applier: Applier
    notes: Notes
    clock: Clock
    transport: Transport
    queue: CommandQueue
    version: ClusterVersion
    alerts: dict[str, Callable[[], str]]
    scrub_status: Callable[[], ScrubStatus]


class NodeMetrics(Collector):
    """Some numbers are counted when something happens, others are read from the node when somebody asks."""

    def __init__(self, node: Measured) -> None:
        self._node = node
        self._registry = CollectorRegistry(auto_describe=False)
        self.writes = Histogram(
            "ballot_ledger_write_seconds",
            "One write of the log table, its fsync included.",
            buckets=WRITE_BUCKETS,
            registry=self._registry,
        )
        self.entries = Counter("ballot_ledger_entries_written", "Entries made durable here.", registry=self._registry)
        self._changes = Counter(
            "ballot_ledger_leader_changes", "Leaders seen after one another.", registry=self._registry
        )
        self.duty_failures = Counter(
            "ballot_ledger_duty_failures",
            "Duties that failed for one election and are tried again.",
            ["duty"],
            registry=self._registry,
        )
        for duty in ("election", "mail"):  # So that the metric exists from the start, with 0.
            self.duty_failures.labels(duty)
        self.duty_failed_at = Gauge(
            "ballot_ledger_duty_last_failure_timestamp_seconds",
            "When a duty last failed for one election, 0 if none has.",
            registry=self._registry,
        )
        self.disputes = Counter(
            "ballot_ledger_disputes",
            "Boards and counts that are not what this node recorded and counted, void entries, barred leaders.",
            ["of"],
            registry=self._registry,
        )
        for what in ("board", "count", "entry"):
            self.disputes.labels(what)
        self._leader = self._void = 0
        self._registry.register(self)

    def saw_leader(self, leader: int) -> None:
        """Counts changes of the leader. `leader` is 0 while none is known, and that is no change."""
        if leader and leader != self._leader:
            self._changes.inc(bool(self._leader))
            self._leader = leader

    def saw_void(self, count: int) -> None:
        """So many entries broke a rule since the start."""
        self.disputes.labels("entry").inc(count - self._void)
        self._void = count

    def text(self) -> bytes:
        return generate_latest(self._registry)

    def collect(self) -> Iterator[Metric]:
        yield from self._consensus()
        yield from self._peers()
        yield from self._clock()
        yield from self._rest()

    def _consensus(self) -> Iterator[Metric]:
        node = self._node
        core = node.core
        yield _gauge("term", "The term of consensus.", core.term)
        yield _gauge("is_leader", "1 on the node that leads.", core.role == LEADER)
        yield _gauge("leader", "The node that leads as seen from here, 0 while none is known.", core.leader)
        yield _gauge("cluster_version", "The oldest version that a member runs.", node.version.current)
        yield _gauge("last_index", "The newest entry here, durable or not.", core.log.last_index)
        yield _gauge("durable_index", "The newest entry on this node's disk.", core.log.durable)
        yield _gauge("commit_index", "The newest entry known to be on a majority's disks.", core.commit)
        yield _gauge("applied_index", "The newest entry in this node's tables.", node.applier.applied)
        yield _gauge("checkpoint_size", "How many entries a majority has signed for.", node.notes.newest_size)
        age = time.monotonic() - node.notes.newest_at if node.notes.newest_size < node.applier.applied else 0.0
        yield _gauge("checkpoint_age_seconds", "Since the newest checkpoint, 0 while it covers everything.", age)

    def _peers(self) -> Iterator[Metric]:
        core, connected = self._node.core, self._node.transport.connected()
        up = _gauge("peer_connected", "Whether this node has a connection to the peer.", labels=["peer"])
        for peer in self._node.transport.peers:
            up.add_metric([str(peer)], peer in connected)
        yield up
        refused = CounterMetricFamily(
            "ballot_ledger_peer_refused", "Messages of a peer that say what cannot be.", labels=["peer"]
        )
        for peer in self._node.transport.peers:
            refused.add_metric([str(peer)], self._node.transport.refused[peer])
        yield refused
        lag = _gauge("follower_lag_entries", "Committed entries that a follower lacks; on the leader.", labels=["peer"])
        if core.leadership is not None:
            for peer, progress in core.leadership.peers.items():
                lag.add_metric([str(peer)], max(0, core.commit - progress.match))
        yield lag

    def _clock(self) -> Iterator[Metric]:
        clock = self._node.clock
        offset = _gauge("clock_offset_seconds", "The peer's clock less this one's; on the leader.", labels=["peer"])
        for peer, sample in clock.offsets().items():
            offset.add_metric([str(peer)], sample.offset_us / US)
        yield offset
        yield _gauge("clock_correction_seconds", "The quorum's time less this clock's.", clock.correction_us / US)
        yield _gauge("clock_out_of_bound", "1 while this clock is too far from the quorum's.", clock.out_of_bound)

    def _rest(self) -> Iterator[Metric]:
        refusals = CounterMetricFamily(
            "ballot_ledger_refusals", "Commands refused by this node as leader.", labels=["refusal"]
        )
        for name, count in self._node.queue.refusals.items():
            refusals.add_metric([name], count)
        yield refusals
        alerts = _gauge("alert", "1 while something needs the operator. The node's status says what.", labels=["of"])
        for name, alert in self._node.alerts.items():
            alerts.add_metric([name], bool(alert()))
        yield alerts
        scrub = self._node.scrub_status()
        yield _gauge("scrub_clean_timestamp_seconds", "The last clean scrub, 0 if none.", scrub.clean_at or 0)
        yield _gauge("scrub_clean_index", "The newest entry that the last clean scrub covered.", scrub.index)
        usage = shutil.disk_usage(self._node.settings.state_file.parent)
        yield _gauge("disk_free_bytes", "Free where this node keeps its state file.", usage.free)
        yield _gauge("disk_size_bytes", "The size of that file system.", usage.total)


def _gauge(name: str, what: str, value: float | None = None, labels: list[str] | None = None) -> GaugeMetricFamily:
    return GaugeMetricFamily(f"ballot_ledger_{name}", what, value=value, labels=labels)
