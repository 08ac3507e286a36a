"""One node of the cluster is dishonest: again and again it tries something of the table in `tests/byzantine/cheats.py`.

It lies to its peers, forwards commands to the leader, and appends entries while it leads itself.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import cache

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import EntryError
from ballot.ledger.peers.codec import CodecError, decode, encode
from ballot.ledger.raft.belief import Lie
from ballot.ledger.raft.messages import Message, NotLeader, Overloaded
from ballot.voting import commands as c
from ballot.voting.election.book import happens
from tests.byzantine.cheats import COMMANDS, ENTRIES, FRAMES, Target
from tests.sim.node import Node
from tests.sim.opening import BAD, COUNTED, ELECTION, opening
from tests.sim.world import World
from tests.support.invariants import require
from tests.world.keys import key, long_key


@cache
def scene() -> Target:
    cast = ELECTION.body(ELECTION.voters[-1])
    return Target(opening(3).entries, ELECTION.election, COUNTED.election, cast, BAD, key(f"node{BAD}"), long_key(2))


@cache
def command(name: str) -> bytes:
    made = COMMANDS[name][1](scene())
    return made if isinstance(made, bytes) else c.encode_command(made)


@cache
def draft(name: str) -> NewEvent:
    return happens(ENTRIES[name][1](scene()))[0]


def tried(name: str) -> str:
    """Under what the totals of a run count a cheat."""
    return f"one node {name}"


class Liar:
    """Commands are refused at once, and so are messages; what it appended is in `history.void`."""

    def __init__(self, world: World) -> None:
        self.world, self.lies = world, world.profile.lie_every > 0
        self._later()

    def _later(self) -> None:
        if self.world.profile.lie_every:
            self.world.at(self.world.around(self.world.profile.lie_every), self._try)

    def _try(self, _a: None, _b: None) -> None:
        world = self.world
        bad = world.nodes.get(BAD)
        if bad is not None and bad.up and world.profile.lie_every:
            leader = world.nodes.get(bad.core.leader)
            if bad.core.leadership is not None:
                self._append(bad)
            elif leader is not None and leader.up and world.random() < 0.5:
                self._forward(leader)
            else:
                self._say(world.rng.choice([node for node in world.nodes.values() if node is not bad]))
        self._later()

    def _pick(self, table: Mapping[str, object]) -> str:
        name = self.world.rng.choice(list(table))
        self.world.tell(f"{BAD} {name}")
        self.world.count[tried(name)] += 1
        return name

    @staticmethod
    def _is_scene_of(leader: Node) -> bool:
        """Whether all is still as the table supposes: people vote, and those who attested a count are a majority."""
        log, applied = leader.core.log, leader.core.applied
        if not {1, 2, 3} <= set(log.conf.everyone) or len(log.conf.voters) > 5 or log.conf_index > applied:
            return False
        return leader.queue.may_decide and leader.machine.is_open

    def _append(self, bad: Node) -> None:
        if not self._is_scene_of(bad):
            return
        name = self._pick(ENTRIES)
        try:
            (ticket,) = bad.core.propose([draft(name)])
        except NotLeader, Overloaded:
            return
        self.world.history.void[ticket.term, ticket.index] = ENTRIES[name][0]
        self.world.moved(bad)

    def _forward(self, leader: Node) -> None:
        if not self._is_scene_of(leader):
            return
        name = self._pick(COMMANDS)
        verdict = leader.queue.decide(command(name), forwarded=True)
        require(verdict.refusal == COMMANDS[name][0], f"node {BAD} {name}: {verdict.refusal or 'done'}")

    def _say(self, to: Node) -> None:
        if not to.up:
            return
        name = self._pick(FRAMES)
        said = FRAMES[name][1](BAD, to.id, to.core.term)
        self.world.count["lies"] += 1
        with suppress(CodecError, EntryError, Lie):
            to.core.step(decode(encode(said) if isinstance(said, Message) else said, BAD, to.id))
        self.world.moved(to)
