"""The duty that publishes the board, against the real tables and the real decisions: whatever it is interrupted by."""

from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from hashlib import sha256
from types import SimpleNamespace
from typing import Any, cast

import pytest
from msgspec import UNSET
from msgspec.structs import replace
from psycopg import AsyncConnection
from psycopg.rows import dict_row

from ballot.ledger.node import Node
from ballot.projections.jobs.duties import Schedule
from ballot.schemes.blind.projections import publishing
from ballot.schemes.blind.projections.attesting import Attesting
from ballot.schemes.blind.projections.publishing import Publishing
from ballot.schemes.blind.projections.tallying import BlindTallying
from ballot.schemes.blind.voting.definition import Registrar
from ballot.voting import commands as c
from ballot.voting.definitions.definition import encode_definition
from ballot.voting.election.book import definition_of, happens
from ballot.voting.events import BallotCast, BallotsPublished
from ballot.voting.life_cycle import PUBLISHED
from tests.projections.jobs.leader import Leader
from tests.support.views import store
from tests.world.life import CLOSES_US, EPOCHS, VOTING_US, Life, toy_key

pytestmark = pytest.mark.cluster

LIFE = Life("epochs", trustees=0, epochs=EPOCHS)
PLAIN = Life("plain", trustees=0)
FIRST, SECOND = LIFE.crowd(0), LIFE.crowd(20)


class Publisher(Leader):
    def __init__(self, connection: AsyncConnection[Any]) -> None:
        super().__init__(connection.info.dsn)
        self._connection = connection
        self._duties = [duty(cast(Node, self), "") for duty in (Schedule, Publishing)]

    async def open(self, life: Life) -> None:
        await self.record(life.draft(), *life.opening_alone())

    async def look(self, times: int = 1) -> list[str]:
        """Does what is due; the kinds of entries it led to."""
        before = len(self.ledger.entries)
        for _ in range(times):
            due = [(duty, election) for duty in self._duties for election in await duty.look(self._connection)]
            for duty, election in due:
                await duty.serve(self._connection, election)
        return self.kinds[before:]

    @property
    def board(self) -> list[tuple[int, list[bytes]]]:
        """Epoch and ballots of each chunk."""
        chunks = [entry.fields for entry in self.ledger.entries if entry.kind == "BallotsPublished"]
        return [(chunk["epoch"], chunk["ballots"]) for chunk in chunks]

    def published(self, *epochs: int) -> list[bytes]:
        """The ballots of these epochs, or of all."""
        return [ballot for epoch, ballots in self.board for ballot in ballots if epoch in epochs or not epochs]

    def status(self, life: Life) -> str:
        return str(self.ledger.row("elections", life.election)["status"])

    async def agrees(self, life: Life) -> bool:
        """What this node says about the published ballots."""
        await store(self._connection, self.ledger.entries)
        duty = Attesting(cast(Node, self), "")
        [election] = [one for one in await duty.look(self._connection) if one.election == life.election]
        said = await duty._say(self._connection, election)
        assert said is not None
        return said.agrees


@pytest.fixture
@asynccontextmanager
async def leader(dsn: str) -> AsyncIterator[Publisher]:
    async with await AsyncConnection.connect(dsn, autocommit=True, row_factory=dict_row) as connection:
        yield Publisher(connection)


async def test_nothing_is_published_before_time_and_number_are_there(leader: Publisher) -> None:
    await leader.open(LIFE)
    await leader.record(*map(LIFE.cast, FIRST[:-1]))
    assert await leader.look() == []
    await leader.record(LIFE.cast(FIRST[-1]))
    leader.now_us = leader.ledger.entries[-1].time_us
    assert await leader.look() == []
    leader.now_us = VOTING_US
    assert await leader.look() == ["EpochEnded"]
    await leader.record(*map(LIFE.cast, SECOND[:-1]))
    assert await leader.look() == []
    await leader.record(LIFE.cast(SECOND[-1]))
    assert await leader.look() == ["BallotsPublished"]
    assert leader.board == [(0, LIFE.sorted_bodies(*FIRST))]
    leader.now_us = leader.ledger.entries[-1].time_us
    assert await leader.look() == []


class Weighted(Life):
    @property
    def definition(self):
        plain = definition_of(super().definition)
        heavy = Registrar(2, toy_key(len(self.registrar), "heavy").hex())
        return encode_definition(replace(plain, registrars=[*plain.registrars, heavy]))


async def test_with_several_weights_everything_is_published_together_after_the_close(leader: Publisher) -> None:
    life = Weighted("weighted", trustees=0, epochs=EPOCHS)
    await leader.open(life)
    await leader.record(*map(life.cast, [*FIRST, *SECOND]))
    assert await leader.look(2) == []
    leader.now_us = CLOSES_US
    assert await leader.look(2) == ["ElectionClosed", "BallotsPublished"]
    assert leader.board == [(0, life.sorted_bodies(*FIRST, *SECOND))]


async def test_what_is_left_comes_with_the_close_in_the_order_of_names(leader: Publisher) -> None:
    await leader.open(LIFE)
    await leader.record(*map(LIFE.cast, FIRST))
    assert await leader.look() == ["EpochEnded"]
    await leader.record(*map(LIFE.cast, SECOND))
    assert await leader.look(2) == ["BallotsPublished", "EpochEnded"]
    await leader.record(LIFE.cast("late"))
    leader.now_us = CLOSES_US
    assert await leader.look(2) == ["ElectionClosed", "BallotsPublished"]
    assert leader.board[1:] == [(1, LIFE.sorted_bodies(*SECOND, "late"))]


@pytest.mark.parametrize("chunks", [1, 2])
async def test_a_new_leader_goes_on_in_the_middle_of_an_epoch(
    leader: Publisher, chunks: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It has no more to go by than the tables; casts that came since, and the close, change nothing about the epoch."""
    monkeypatch.setattr(publishing, "CHUNK_BYTES", 7 * len(LIFE.body(FIRST[0])))
    monkeypatch.setattr(publishing, "CHUNKS_AT_ONCE", chunks)
    await leader.open(LIFE)
    await leader.record(*map(LIFE.cast, FIRST))
    await leader.look()
    await leader.record(*map(LIFE.cast, SECOND))
    leader.lost = chunks
    await leader.look()
    assert [len(ballots) for _, ballots in leader.board] == [7] * chunks
    await leader.record(LIFE.close())
    await leader.look(2)
    assert leader.published(0) == LIFE.sorted_bodies(*FIRST)
    assert leader.published(1) == LIFE.sorted_bodies(*SECOND)
    assert leader.status(LIFE) == "published"


async def test_an_election_without_epochs_is_published_at_the_close_in_one(
    leader: Publisher, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(publishing, "CHUNK_BYTES", 3 * len(PLAIN.body("voter 0")))
    crowd = PLAIN.crowd(0, 10)
    await leader.open(PLAIN)
    await leader.record(*map(PLAIN.cast, crowd))
    assert await leader.look() == []
    await leader.record(PLAIN.close())
    assert await leader.look() == ["BallotsPublished"] * 4
    assert leader.published(0) == PLAIN.sorted_bodies(*crowd)


async def test_casts_are_erased_some_at_a_time(leader: Publisher, monkeypatch: pytest.MonkeyPatch) -> None:
    """An entry that takes thousands away keeps every vote behind it waiting."""
    monkeypatch.setattr(publishing, "ERASED_AT_ONCE", 4)
    await leader.open(PLAIN)
    first = len(leader.ledger.entries) + 1
    await leader.record(*map(PLAIN.cast, PLAIN.crowd(0, 10)))
    await leader.record(PLAIN.close())
    [row] = await Publishing(cast(Node, leader), "").look(leader._connection)
    pieces = [
        (one.first - first, one.last - first, one.final) async for one in publishing.erasure(leader._connection, row)
    ]
    assert pieces == [(0, 3, False), (4, 7, False), (8, 9, True)]


async def test_an_election_in_which_nobody_voted_has_an_empty_board(leader: Publisher) -> None:
    await leader.open(LIFE)
    await leader.record(LIFE.close())
    assert await leader.look() == ["BallotsPublished"]
    assert leader.board == [(0, [])]


@pytest.mark.parametrize(("epochs", "casting"), [(UNSET, []), (EPOCHS, []), (EPOCHS, FIRST)])
async def test_casts_that_no_node_recorded_freeze_no_election(
    leader: Publisher, epochs: Any, casting: Sequence[str]
) -> None:
    """A dishonest leader appends one."""
    life, later = Life("void", trustees=0, attested=True, epochs=epochs), SECOND if casting else []
    await leader.open(life)
    await leader.record(*map(life.cast, casting))
    await leader.append(happens(BallotCast(election=life.election, eid=life.eid)))
    await leader.look()
    await leader.record(*map(life.cast, later))
    await leader.look()
    await leader.record(life.close())
    await leader.look(2)
    assert leader.status(life) == "published"
    assert sorted(leader.published()) == sorted(map(life.body, [*casting, *later]))


def nobodys(life: Life) -> list[bytes]:
    return sorted((life.body(f"nobody {n}") for n in range(20)), key=lambda body: sha256(body).digest())


SPOILED: dict[str, Callable[[Life, list[bytes]], list[list[bytes]]]] = {
    "the last ballot first, so that no other may follow": lambda life, bodies: [bodies[-1:]],
    "more ballots than were cast": lambda life, bodies: [nobodys(life)],
    "another ballot under a voter's key": lambda life, bodies: [[life.body("0 of the crowd", "no")]],
    "one ballot again and again": lambda life, bodies: [bodies[:1], bodies[:1]],
}


@pytest.mark.parametrize("name", SPOILED)
async def test_a_board_that_a_dishonest_leader_began_is_thrown_away_and_published_again(
    leader: Publisher, name: str
) -> None:
    life = Life("begun", trustees=0, attested=True)
    crowd = life.crowd(0, 5)
    right = life.sorted_bodies(*crowd)
    await leader.open(life)
    await leader.record(*map(life.cast, crowd), life.close())
    for chunk, ballots in enumerate(SPOILED[name](life, right)):
        place: dict[str, Any] = {"election": life.election, "eid": life.eid, "epoch": 0, "chunk": chunk}
        await leader.append(happens(BallotsPublished(**place, end=False, last=False, ballots=ballots)))
    await leader.look()
    assert leader.status(life) == "published"
    assert not await leader.agrees(life)
    board_at, begun = leader.ledger.row("elections", life.election)["published_at"], len(leader.published())
    await leader.record(*(life.attest_board(node, board_at, agrees=False) for node in (1, 2)))
    await leader.record(c.RejectBoard(life.election, board_at))
    await leader.look()
    assert leader.published()[begun:] == right
    assert leader.status(life) == "published"
    assert await leader.agrees(life)


async def test_a_cast_without_a_ballot_keeps_no_node_from_comparing(leader: Publisher) -> None:
    """It never had a private part, so nothing of it is missing."""
    life = Life("empty cast", trustees=0, attested=True)
    await leader.open(life)
    await leader.record(*map(life.cast, life.crowd(0, 3)))
    await leader.append(happens(BallotCast(election=life.election, eid=life.eid)))
    await leader.record(life.close())
    await leader.look()
    assert await leader.agrees(life)


async def test_the_duties_after_the_publication_read_their_rows(leader: Publisher) -> None:
    """Nothing but the real tables shows that a struct and its query agree."""
    node = cast(Node, leader)
    leader.core.log = SimpleNamespace(conf=SimpleNamespace(voters=(1, 2, 3)))
    await leader.open(PLAIN)
    await leader.record(PLAIN.cast("voter 0"), PLAIN.close())
    await leader.look()
    erasing = publishing.Erasing(node, "")
    [to_erase] = await erasing.look(leader._connection)
    await erasing.work(leader._connection, to_erase)
    [to_count] = await BlindTallying(node, "").look(leader._connection)
    assert to_count.status is PUBLISHED
    assert (to_count.eid, to_count.published, to_count.seed_chunks, to_count.tally_digest) == (PLAIN.eid, 1, 0, None)
