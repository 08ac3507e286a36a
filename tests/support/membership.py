"""One node that decides changes of membership, without a cluster around it."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from types import SimpleNamespace
from typing import Any, cast

from ballot.ledger.clock import Clock
from ballot.ledger.decision import Decision, Known, Refusal
from ballot.ledger.format.checkpoint import Checkpoint
from ballot.ledger.format.entry import Entry
from ballot.ledger.format.members import ANNOUNCED, Membership, membership_of
from ballot.ledger.format.merkle import Tree, leaf_hash
from ballot.ledger.members.changes import Members, MembershipDecider
from ballot.ledger.members.orders import signed
from ballot.ledger.peers.transport import Transport
from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.log import Durable, RaftLog
from ballot.ledger.raft.messages import HardState
from ballot.ledger.settings import Address
from tests.world.keys import key, modulus
from tests.world.log import ORIGIN, follow, genesis, members, node_record, sign

NEW = replace(node_record(4), address="db4.example:7100")
ROTATED = replace(node_record(2), ed25519=b"n" * 32, rsa=modulus("node5"), voter=False, address="ignored:1")
MEMBERS = members(3)
TOLD = {2: ("b", 2), 3: ("c", 3)}


class Machine:
    def __init__(self) -> None:
        self.prepared: list[bytes] = []

    async def prepare(self, commands: Sequence[bytes]) -> None:
        self.prepared += commands

    def decide(self, command: bytes, now_us: int) -> Decision:
        return Refusal("Asked", command.decode())

    decide_forwarded = decide

    def proposed(self, entries: Sequence[Entry]) -> None: ...


class Bench:
    """Node 1 of three, with a log that takes whatever is decided."""

    def __init__(self, nodes: int = 3, told: dict[int, Address] | None = None) -> None:
        first = genesis(members(nodes))
        assert first.conf is not None
        self.log = RaftLog(Durable(HardState(0, 0, 1), [(1, 0)], [(1, first.conf)], [first]))
        self.peers: dict[int, Address] = {}
        self.connected = [2, 3, 4]
        self.match = {4: 1}
        self.behind = set()
        self.commit = 1
        transport = SimpleNamespace(follow=self._follow)
        self.clock = Clock(0)
        self.members = Members(1, TOLD if told is None else told, cast(Transport, transport), self.clock)
        self.members.restore([first])
        self.members.follow(self.log, 1)
        self.machine = Machine()
        self.signed = 1 << 62
        self.agreeing, self.asked = {4}, list[int]()
        self.queue = MembershipDecider(cast(RaftCore, self), self.members, self.machine, lambda: self.connected, self)
        self.node = self.applied = 1

    def agrees(self, peer: int) -> bool:
        return peer in self.agreeing

    def ask(self, peer: int) -> None:
        self.asked.append(peer)

    @property
    def leadership(self) -> Any:
        peers = {node: SimpleNamespace(match=match) for node, match in self.match.items()}
        return SimpleNamespace(peers=peers, caught_up=lambda: {1, *self.connected} - self.behind)

    def _follow(self, peers: dict[int, Address], was_removed: Callable[[int], bool]) -> None:
        self.peers, self.was_removed = peers, was_removed

    def covering(self, index: int) -> bytes:
        """A majority signed the whole log. Node 2 may have new keys, and signs only if it must."""
        if index > self.signed:
            return b""
        tree, count = Tree(), self.log.last_index
        for place in range(1, count + 1):
            tree.append(leaf_hash(cast(Entry, self.log.entry(place)).header))
        voters = sorted(self.members.current.conf.voters, key=lambda node: node == 2)
        return sign(Checkpoint(ORIGIN, count, tree.root()), tuple(voters[: len(voters) // 2 + 1]))

    def decide(self, order: bytes, *by: int) -> Decision:
        """What becomes of an order of the operators of these nodes, of 1 and 2 unless told."""
        *_, decision = [self.queue.decide(self.signed_by(node, order), 0) for node in by or (1, 2)]
        return decision

    def signed_by(self, node: int, order: bytes) -> bytes:
        return signed(order, ORIGIN, self.log.conf_index, node, key(f"node{node}"))

    def carry_out(self, command: bytes, *, apply: bool = True) -> Entry:
        decision = self.decide(command)
        assert not isinstance(decision, Refusal | Known), decision
        [draft] = decision
        entry = follow(cast(Entry, self.log.last), draft)
        self.members.admit(entry, self.log)
        self.log.append([entry])
        self.queue.proposed([entry])
        self.applied = entry.index if apply else entry.index - 1
        self.members.follow(self.log, self.applied)
        return entry

    def change(self, command: bytes, *, apply: bool = True) -> Membership:
        """Announced, signed for, and made."""
        announcement = self.carry_out(command)
        assert announcement.kind == ANNOUNCED
        entry = self.carry_out(command, apply=apply)
        assert entry.fields["announced"] == announcement.index
        return membership_of(entry.fields)


def refused(decision: Decision) -> str:
    assert isinstance(decision, Refusal)
    return f"{decision.name}: {decision.detail}"
