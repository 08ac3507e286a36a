"""No ballot is lost because a dishonest leader gives its private part to nobody, or to one node alone."""

from collections.abc import Sequence
from types import SimpleNamespace
from typing import Any, cast

import pytest
from msgspec import to_builtins

from ballot.ledger import private_parts
from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import Entry, encode_map, parse
from ballot.ledger.peers.transport import PeerLost
from ballot.ledger.private_parts import MAX_ANSWER_BYTES, PrivateParts
from ballot.ledger.raft.belief import Belief
from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.messages import Append, Conf, Heartbeat
from ballot.ledger.store.damage import PartLost
from ballot.ledger.store.table import LogTable
from tests.support.node_status import node_status
from tests.support.peers import FakeLine
from tests.support.waiting import until
from tests.world.log import chain, notes

WHOLE = chain([*notes(["a"]), *(NewEvent("BallotCast", encode_map({}), body) for body in (b"one", b"two"))])[1:]
BARE = [parse(entry.header, entry.public) for entry in WHOLE]
LEADER, OTHER = 2, 3


class Table:
    """The private parts that a node has."""

    def __init__(self, held: Sequence[Entry] = ()) -> None:
        self.held = {entry.index: entry for entry in held}

    async def read_private(self, indexes: Sequence[int]) -> list[Entry]:
        return [self.held[index] for index in sorted(indexes) if index in self.held]

    async def read_intact(self, indexes):
        return [self.held.get(entry.index, entry) for entry in BARE if entry.index in indexes]

    async def unerased_parts(self, indexes):
        return dict.fromkeys(indexes, False)

    async def damaged_parts(self, entries):
        return []

    async def keep_private(self, entries: Sequence[Entry]) -> None:
        self.held |= {entry.index: entry for entry in entries}


class Peers(FakeLine):
    """What the other nodes answer, by their number."""

    def __init__(self, **answers: Any) -> None:
        super().__init__(self._say)
        self.answers = answers

    async def _say(self, peer: int, topic: str, body: Any, timeout_s: float) -> Any:
        answer = self.answers.get(f"{topic}{peer}")
        if answer is None:
            raise PeerLost("gone")
        return await answer(body) if callable(answer) else answer


def status_at(applied):
    return to_builtins(node_status(applied=applied))


def node(peers: Peers, table: Table | None = None, *, commit: int = 1, signed: int = 0, voters: Any = (1, 2, 3)) -> Any:
    core = SimpleNamespace(node=1, commit=commit, log=SimpleNamespace(conf=Conf(voters)), belief=Belief())
    return PrivateParts(
        cast(RaftCore, core), cast(LogTable, table or Table()), lambda: peers, lambda: signed, pytest.fail
    )


def append(entries: Sequence[Entry]) -> Append:
    return Append(LEADER, 1, 1, entries[0].index - 1, 1, 99, entries)


def test_what_the_leader_says_to_be_recorded_already_is_taken_only_if_others_have_it() -> None:
    assert node(Peers(), signed=4).admits(append(BARE)), "a majority signed for it"
    assert node(Peers(), commit=4).admits(append(BARE)), "this node has it"
    assert node(Peers(), voters=(2, 3)).admits(append(BARE)), "this node does not vote yet"
    assert node(Peers()).admits(append(WHOLE)) and node(Peers()).admits(Heartbeat(LEADER, 1, 1, 0, 0))


async def test_the_leaders_own_word_is_not_enough() -> None:
    peers = Peers(status2=status_at(99), status3=status_at(3))
    one = node(peers, signed=3)
    assert not one.admits(append(BARE))
    await until(lambda: one._asking.done())
    assert not one.admits(append(BARE))
    peers.answers["status3"] = status_at(4)
    await until(lambda: one.admits(append(BARE)))


async def test_a_leader_that_goes_on_with_what_nobody_else_has_is_not_followed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(private_parts, "PATIENCE_S", 0.0)
    one = node(Peers(status3=status_at(3)))
    heartbeat = Heartbeat(LEADER, 1, 1, 0, 0)

    def is_followed() -> bool:
        assert not one.admits(append(BARE))
        return bool(one._core.belief.admits(heartbeat, 1, (1, 2, 3)))

    assert is_followed(), "perhaps the others did not say yet what they have"
    await until(lambda: not is_followed())


async def test_a_node_gets_from_others_what_the_leader_left_out() -> None:
    leader, other, own = node(Peers(), Table()), node(Peers(), Table(WHOLE[2:])), Table()
    asking = node(Peers(private2=leader.answer, private3=other.answer), own)
    assert await asking.complete(BARE) == [BARE[0], BARE[1], WHOLE[2]], "the other part is erased everywhere"
    assert own.held == {WHOLE[2].index: WHOLE[2]}
    assert await asking.complete(WHOLE) is WHOLE


async def test_a_lost_ballot_is_read_from_another_node_and_never_replaced_by_nothing():
    indexes = [WHOLE[2].index, WHOLE[1].index]
    table = Table(WHOLE[2:])
    other = node(Peers(), Table(WHOLE))
    assert await node(Peers(private3=other.answer), Table(WHOLE[2:]), commit=4).read_ballots(indexes) == [
        b"two",
        b"one",
    ]
    with pytest.raises(PartLost, match=f"entry {WHOLE[1].index} "):
        await node(Peers(), table, commit=4).read_ballots(indexes)


@pytest.mark.parametrize("lie", [7, [7], [[3, b"another", b"s" * 32]], [[3, None, b""]], [[99, b"", b""]]])
async def test_what_is_not_the_part_is_left_out(lie: Any) -> None:
    own = Table()
    assert await node(Peers(private2=lie, private3=lie), own).complete(BARE) is BARE
    assert not own.held


async def test_an_answer_is_never_too_long_to_be_sent() -> None:
    large = chain([NewEvent("BallotCast", encode_map({}), bytes(MAX_ANSWER_BYTES // 2)) for _ in range(4)])[1:]
    answering = node(Peers(), Table(large))
    assert [index for index, _, _ in await answering.answer([entry.index for entry in large])] == [large[0].index]
    own = Table()
    assert (
        await node(Peers(private3=answering.answer), own).complete([parse(e.header, e.public) for e in large]) == large
    )
    with pytest.raises(ValueError, match="indexes"):
        await answering.answer("all")
