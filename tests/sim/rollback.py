"""Rolls one node back to any earlier snapshot, beside the usual faults of processes and the network.

Raft's own invariants do not survive that. What must hold instead: whatever a sound node knows to be committed is kept,
or a fork is reported, and the branch with a majority goes on. Checkpoints and their comparison are models.
"""

from contextlib import suppress
from copy import copy

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import EntryError, encode_map
from ballot.ledger.raft.belief import Lie
from ballot.ledger.raft.core import PRECANDIDATE
from ballot.ledger.raft.messages import Append, NotLeader, Overloaded, Vote
from ballot.ledger.raft.quorum import has_majority
from tests.sim.faults import Faults
from tests.sim.world import World, describe
from tests.support.invariants import require

FAULTS = ("crash", "crash_all", "cut", "split", "deafen", "slow_disk", "transfer", "break")
SIGN_EVERY = 2.0
ANNOUNCE_EVERY = 30.0


def contradict(entries, other_entries):
    last = min(len(entries), len(other_entries))
    return last > 0 and entries[last - 1].hash != other_entries[last - 1].hash


def applied(node):
    return node.disk.entries[: node.tables.applied]


class RollbackChecks:
    """Takes the place of `Checks`, which assumes a single history."""

    def __init__(self, *_):
        self.sent = self.after = lambda *_: None

    @staticmethod
    def persisting(node, write):
        require(not 0 < write.truncate_from <= node.tables.applied, f"node {node.id} deletes an applied entry")


class RollbackWorld(World):
    """A checkpoint is modelled as the list of the entries that it covers."""

    checks_type = RollbackChecks

    def __init__(self, rng, profile, tell=None):
        profile.nodes = rng.choice((3, 3, 3, 5))
        profile.faults = FAULTS
        self.checkpoints = {node: [[]] for node in range(1, profile.nodes + 1)}  # As each node has stored them.
        self.announced = {}  # What each process has heard from each peer.
        self.has_halted = False
        self.is_quiet = False  # Whether nothing is proposed.
        super().__init__(rng, profile, tell)
        self.at(0.0, self._propose)
        self.at(0.0, self._sign)

    def start(self, node):
        self.announced[node.id] = {}
        super().start(node)
        require(node.core.commit >= node.tables.applied, f"node {node.id} would let applied entries be overwritten")
        node.core.branches.checkpoint_size = len(self.checkpoints[node.id][-1])
        self.at(self.travel(), self._gossip, node, node.epoch)

    def leaders(self):
        return [node for node in self.nodes.values() if node.up and node.core.leadership is not None]

    def _reachable(self, node):
        return [peer for peer in self.nodes.values() if peer.up and (node.id, peer.id) not in self.cut]

    def snapshot(self, node):
        disk = copy(node.disk)
        disk.entries = list(disk.entries)
        return disk, node.tables.applied, list(self.checkpoints[node.id])

    def restore(self, node, snapshot):
        self.crash(node)
        self.disconnect(node)
        node.disk, node.tables.applied, self.checkpoints[node.id] = snapshot
        self.tell(f"{node.id} is rolled back to entry {node.disk.last_index} and term {node.disk.hard.term}")
        self.count["snapshots restored"] += 1

    # -- the log

    def _propose(self, _a, _b):
        for leader in () if self.is_quiet else self.leaders():
            self._check_candidate(leader, leader.core.log.last_index, leader.core.log.last_term)
            with suppress(NotLeader, Overloaded):
                leader.core.propose([NewEvent("Note", encode_map({"step": self.steps}))])
            self.turn(leader)
        self.at(self.around(self.profile.think * 2), self._propose)

    def _on_apply(self, node, epoch):
        if not node.up or node.epoch != epoch:
            return
        node.applying = False
        ahead = [checkpoint for checkpoint in self.checkpoints[node.id] if len(checkpoint) > node.tables.applied]
        node.tables.applied = node.target
        node.core.apply_done(node.target)
        # A node that stored a checkpoint of the lost branch, but committed none of its entries, stops serving.
        self.has_halted |= any(contradict(applied(node), checkpoint) for checkpoint in ahead)
        self.turn(node)

    def _on_message(self, message, _):
        node = self.nodes[message.to]
        if not node.up:
            return
        if self._tell:
            self.tell(f"{message.sender} > {message.to}  {describe(message)}")
        core = node.core
        vote = core.term, core.vote
        commit = core.commit
        with suppress(Lie, EntryError):
            core.step(message)
        if isinstance(message, Vote) and vote != (core.term, core.vote) == (message.term, message.sender):
            self._check_candidate(node, message.last_index, message.last_term)
        is_disrupted = message.sender in core.branches.diverged and vote != (core.term, core.vote)
        require(not is_disrupted, f"node {node.id} takes part in an election of the other branch")
        for entry in message.entries if isinstance(message, Append) else ():
            is_mistaken = commit < entry.index <= core.commit and node.entry(entry.index).hash != entry.hash
            require(not is_mistaken, f"node {node.id} commits another entry {entry.index} than its leader sent")
        self.turn(node)

    def _on_role(self, node, ready):
        super()._on_role(node, ready)
        if node.core.role == PRECANDIDATE:
            self._check_candidate(node, node.core.log.last_index, node.core.log.last_term)

    def _check_candidate(self, voter, last_index, last_term):
        """Fails on a loss that the voter could have prevented."""
        announced = [entries for entries in self.announced[voter.id].values() if entries[-1].term >= last_term]
        size = max(map(len, [self.checkpoints[voter.id][-1], *announced]))
        require(last_index >= size, f"node {voter.id} supports a log of {last_index}, though {size} are signed")

    # -- checkpoints, as `Cosigner` and `ForkWatch` handle them

    def _sign(self, _a, _b):
        for leader in self.leaders():
            peers = self._reachable(leader)
            signers = [peer for peer in peers if peer.core.leader == leader.id]
            sizes = [peer.tables.applied for peer in signers if not contradict(applied(peer), applied(leader))]
            if len(sizes) > len(self.nodes) // 2:
                self._adopt(leader, applied(leader)[: sorted(sizes, reverse=True)[len(self.nodes) // 2]])
            for peer in peers:
                self.at(self.travel(), self._on_note, (leader, peer), self.checkpoints[leader.id][-1])
        self.at(self.around(SIGN_EVERY), self._sign)

    def _on_note(self, link, checkpoint):
        sender, node = link
        is_in_tree = len(checkpoint) <= node.tables.applied and not contradict(checkpoint, applied(node))
        # A real connection keeps the order, so a note from before the rollback cannot follow the sender's appends.
        is_current = any(checkpoint is stored for stored in self.checkpoints[sender.id])
        if node.up and is_current and (is_in_tree or node.core.shares_log_with(sender.id)):
            self._adopt(node, checkpoint)

    def _adopt(self, node, checkpoint):
        if len(checkpoint) > len(self.checkpoints[node.id][-1]) and not self.has_halted:
            require(not contradict(checkpoint, applied(node)), f"node {node.id} adopts the other branch's checkpoint")
            self.checkpoints[node.id].append(checkpoint)
            node.core.branches.checkpoint_size = len(checkpoint)
            self.count["checkpoints"] += 1

    def provable(self, node):
        return next(entries for entries in reversed(self.checkpoints[node.id]) if len(entries) <= node.tables.applied)

    def _gossip(self, node, epoch):
        if not node.up or node.epoch != epoch:
            return
        self.announce(node)
        self.at(ANNOUNCE_EVERY, self._gossip, node, epoch)

    def announce(self, node):
        checkpoint = self.provable(node)
        for peer in self._reachable(node):
            if peer is node or not checkpoint:
                continue
            peer.core.hear_checkpoint(node.id, len(checkpoint), checkpoint[-1].term)
            is_blamed = peer.core.branches.has_led_short
            require(not is_blamed or self.count["snapshots restored"], f"node {peer.id} raises a false alarm")
            if node.id not in peer.core.branches.diverged:
                self.announced[peer.id][node.id] = checkpoint
            self.turn(peer)
            self.at(self.around(ANNOUNCE_EVERY), self._compare, peer, node)

    def _compare(self, node, peer):
        if node.up and peer in self._reachable(node) and contradict(applied(node), self.provable(peer)):
            self.tell(f"{node.id} has evidence that {peer.id} is on another branch")
            node.core.branches.diverged.add(peer.id)
            self.announced[node.id].pop(peer.id, None)

    # -- the end

    def is_settled(self, size):
        """Checks that a majority has gone beyond `size`, and that it and all other nodes know of any fork."""
        voters = self.opening.conf.voters
        survivors = [node for node in self.nodes.values() if not node.core.branches.is_stranded(voters)]
        if not has_majority([node.id for node in survivors], voters):
            return False
        log = max(map(applied, survivors), key=len)
        witnesses = {node.id for node in self.nodes.values() if contradict(self.provable(node), log)}
        return all(
            node.tables.applied > size
            and not contradict(applied(node), log)
            and node.core.branches.diverged == witnesses
            for node in survivors
        )


class RollbackFaults(Faults):
    def __init__(self, world):
        super().__init__(world, None)
        world.lead = lambda node: None
        world.at(world.around(40.0), self._take_snapshot)

    def _take_snapshot(self, _a, _b):
        """Copies one node's disk. Mostly, a minority then lags, so that this node is needed for every commit."""
        world = self.world
        node, *peers = world.rng.sample(list(world.nodes.values()), len(world.nodes))
        snapshot = world.snapshot(node)
        lagging = peers[: len(peers) // 2]
        if world.random() < 0.8:
            self._isolate(lagging, 200.0)
        if world.random() < 0.5:
            self._crash_all()  # The snapshot then lacks a term, which both branches can use.
        world.at(20.0 + world.around(30.0), self._roll_back, (node, peers[len(lagging) :]), snapshot)

    def _roll_back(self, nodes, snapshot):
        world = self.world
        node, witnesses = nodes
        if not world.profile.fault_every:
            return
        world.restore(node, snapshot)
        world.cut.clear()
        world.at(world.rng.choice((0.0, 0.0, 3.0)), self._isolate, witnesses, 80.0)
        if world.random() < 0.5:
            world.lead = lambda leader: world.at(world.around(5.0), self._interrupt, leader)

    def _interrupt(self, leader, _):
        """Brings the witnesses back when the new branch has only just begun."""
        self.world.lead = lambda node: None
        self.world.cut.clear()
        self.world.crash(leader)

    def _isolate(self, nodes, duration):
        if self.world.profile.fault_every:
            links = [(node.id, peer) for node in nodes for peer in self.world.nodes if peer != node.id]
            self._heal_later({*links, *(link[::-1] for link in links)}, duration)


def play_rollback(world, steps):
    faults = RollbackFaults(world)
    world.run(steps)
    faults.end()
    world.tell("no more faults")
    size = max(node.core.log.last_index for node in world.nodes.values())
    for _ in range(400):
        world.run(100)
        if world.has_halted or world.is_settled(size):
            break
    world.count["halts by a lost checkpoint"] += world.has_halted
    require(world.has_halted or world.is_settled(size), "after a rollback, the nodes neither agree nor report a fork")
    world.count["forks"] += any(node.core.branches.diverged for node in world.nodes.values())
