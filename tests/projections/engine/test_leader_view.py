"""What the leader decides on: as if everything in flight were applied, whenever it is applied and whatever is kept."""

import random
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from contextlib import asynccontextmanager
from functools import partial
from itertools import islice
from typing import Any

import pytest

from ballot.ledger.decision import Decision, Known, Refusal
from ballot.ledger.format.entry import Entry
from ballot.ledger.store.lane import Lane, Statement
from ballot.ledger.store.vault import Vault
from ballot.projections.engine import leader_view, row_cache
from ballot.projections.engine.leader_view import LeaderView
from ballot.projections.engine.machine import ElectionMachine
from ballot.schemes.blind.voting.envelope import ballot_id
from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.fold import fold
from tests.support.views import Connection, carry_out, connect
from tests.world.courses import crowd
from tests.world.life import VOTING_US, Ledger, Life
from tests.world.paper import PaperLife

pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("signatures_are_made_up")]

Hook = Callable[[], Awaitable[None]]
LIFE, OTHER = Life(), Life("other")


class Leader:
    """A machine that decides, beside a ledger in dictionaries that applies at once and must always agree."""

    def __init__(self, machine: ElectionMachine, connection: Connection) -> None:
        self.machine, self._connection = machine, connection
        self.model = Ledger()
        self.applied = 0

    async def submit(self, *commands: c.Command) -> list[Decision]:
        """One batch, decided by both."""
        data = [c.encode_command(command) for command in commands]
        await self.machine.prepare(data)
        decisions: list[Decision] = []
        for command, encoded in zip(commands, data, strict=True):
            decision = self.machine.decide(encoded, VOTING_US)
            before = len(self.model.entries)
            expected = self.model.submit(command)
            assert decision == expected, type(command).__name__
            self.machine.proposed(self.model.entries[before:])
            decisions.append(decision)
        return decisions

    @property
    def in_flight(self) -> Sequence[Entry]:
        return self.model.entries[self.applied :]

    async def apply(self, count: int | None = None) -> None:
        """Applies the oldest entries in flight, all unless told."""
        batch = self.in_flight[:count]
        if not batch:
            return
        self.applied = batch[-1].index
        await carry_out(self._connection, await self.machine.apply(batch))
        self.machine.applied(batch)

    def lose_leadership(self) -> None:
        """What is in flight is overwritten."""
        self.model.rewind(self.applied)
        self.machine.rewind()


@pytest.fixture
@asynccontextmanager
async def leader(dsn: str) -> AsyncIterator[Leader]:
    machine = ElectionMachine(dsn, Vault(bytes(32)))
    await machine.open()
    async with await connect(dsn) as connection:
        leader = Leader(machine, connection)
        await leader.apply(1)
        yield leader
        await machine.close()


def during_load(monkeypatch: pytest.MonkeyPatch, meanwhile: Hook) -> None:
    """Runs the hook after every query of facts, while the load waits: the server answers one after another."""
    fetch = Lane.fetch

    async def hooked(lane: Lane, batch: Iterable[Statement]) -> list[list[tuple[Any, ...]]]:
        found = []
        for query in batch:
            found += await fetch(lane, [query])
            await meanwhile()
        return found

    monkeypatch.setattr(Lane, "fetch", hooked)


@pytest.mark.parametrize("seed", range(6))
async def test_decisions_do_not_depend_on_what_is_applied_when_or_kept(
    leader: Leader, seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Random commands, applied late, in the middle of a query, and with leadership lost now and then."""
    rng = random.Random(seed)
    monkeypatch.setattr(leader_view, "KEEP_ROWS", rng.choice([5, 30, 50_000]))

    async def sometimes() -> None:
        if rng.random() < 0.3:
            await leader.apply(rng.randrange(1, 8))

    during_load(monkeypatch, sometimes)
    commands = crowd(rng)
    while batch := [*islice(commands, rng.randrange(1, 12))]:
        await leader.submit(*batch)
        await sometimes()
        if rng.random() < 0.03:
            leader.lose_leadership()
    assert len(leader.model.entries) > 10


async def test_the_rows_of_all_paper_voters_are_not_read_in_one_step(
    leader: Leader, monkeypatch: pytest.MonkeyPatch
) -> None:
    life, read_at_once, keep = PaperLife(voters=7), [], row_cache.RowCache.keep
    for command in (life.register("organiser"), *life.drafting(), *life.opening()):
        await leader.submit(command)
    await leader.submit(life.tick(*life.voters), life.close())
    await leader.apply()

    def noting(cache: row_cache.RowCache, name: str, keys: Sequence[Any], rows: Any) -> None:
        read_at_once.append(len(keys))
        keep(cache, name, keys, rows)

    monkeypatch.setattr(row_cache, "LOADED_AT_ONCE", 4)
    monkeypatch.setattr(row_cache.RowCache, "keep", noting)
    for cache in (leader.machine._decider.view, leader.machine._runner.view):
        monkeypatch.setattr(cache, "_most", 0)
    [entered] = await leader.submit(life.enter(life.ballots({voter: [0] for voter in life.voters})))
    await leader.apply()
    assert isinstance(entered, list) and not leader.machine.void
    assert sum(read_at_once) > 4 * len(life.voters) and max(read_at_once) <= 4


def voting(life: Life) -> list[c.Command]:
    return [*life.people(), *life.drafting(), *life.opening(), *map(life.issue, life.voters)]


async def test_erasing_one_elections_casts_does_not_disturb_a_batch_of_anothers(
    leader: Leader, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The final erasure is applied while the leader loads what it needs for a cast whose row it already keeps."""
    for life in (LIFE, OTHER):
        await leader.submit(*voting(life))
    await leader.submit(*map(LIFE.cast, LIFE.voters), OTHER.cast("voter 0"))
    await leader.submit(LIFE.close(), *LIFE.board(), LIFE.erase())
    await leader.apply(len(leader.in_flight) - 1)

    during_load(monkeypatch, leader.apply)
    again, other, fresh = await leader.submit(OTHER.cast("voter 0"), OTHER.cast("voter 0", "no"), OTHER.cast("voter 1"))
    assert leader.in_flight[0].kind == "BallotCast"
    assert isinstance(again, Known)
    assert isinstance(other, Refusal)
    assert isinstance(fresh, list)
    [refusal] = await leader.submit(LIFE.cast("voter 0"))
    assert isinstance(refusal, Refusal)
    assert refusal.name == "AlreadyPublished"


async def test_rows_used_longest_ago_are_forgotten_first(dsn: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leader_view, "KEEP_ROWS", 2)
    facts = LeaderView()
    lane = Lane(await connect(dsn))
    places: list[Any] = [("users", (name,)) for name in (b"a", b"b", b"c")]
    await facts.load(lane, places)
    await facts.load(lane, places[:1])
    await lane.close()
    facts.trim()
    assert facts.get(t.User, b"a") is facts.get(t.User, b"c") is None
    with pytest.raises(KeyError):  # Whoever asks for it without loading it has a bug.
        facts.get(t.User, b"b")


async def test_a_row_applied_on_a_follower_is_seen_once_it_leads(leader: Leader) -> None:
    """Nothing was in flight here, and the row was kept from an earlier term, when it did not exist."""
    place = ("casts", (OTHER.eid, ballot_id(OTHER.bpk("voter 0"))))
    for command in voting(OTHER):
        leader.model.submit(command)
    await leader.apply()
    await leader.machine.prepare([c.encode_command(OTHER.cast("voter 0"))])
    leader.model.submit(OTHER.cast("voter 0"))
    assert [change for entry in leader.in_flight for change in fold(entry) if change.table == place[0]]
    await leader.apply()
    [decision] = await leader.submit(OTHER.cast("voter 0", "no"))
    assert isinstance(decision, Refusal)
    assert decision.name == "AlreadyCast"


async def test_bytes_that_are_no_command_are_refused_and_disturb_no_others(leader: Leader) -> None:
    command = c.encode_command(LIFE.register("ada"))
    await leader.machine.prepare([b"junk", command, b""])
    refusal = leader.machine.decide(b"junk", VOTING_US)
    assert isinstance(refusal, Refusal)
    assert refusal.name == "MalformedCommand"
    assert isinstance(leader.machine.decide(command, VOTING_US), list)


async def test_what_is_applied_between_two_queries_of_a_load_is_merged_in_its_order(
    leader: Leader, monkeypatch: pytest.MonkeyPatch
) -> None:
    leader.model.record_all([*LIFE.people(), LIFE.draft()])
    await leader.apply()
    leader.model.record_all([LIFE.amend(), LIFE.add("ada")])

    during_load(monkeypatch, partial(leader.apply, 1))
    facts = leader.machine._decider.view
    assert leader.machine._lane is not None
    await facts.load(leader.machine._lane, [("elections", (LIFE.election,)), ("users", (LIFE.organiser,))])
    row = facts.get(t.Election, LIFE.election)
    assert row is not None
    assert (row.draft_changes, row.roll_size) == (2, 1)


async def test_facts_are_found_by_key_however_small_the_table_was_at_first(leader: Leader) -> None:
    """PostgreSQL keeps the plan that it made for a few rows."""
    scans = "select seq_scan from pg_stat_user_tables where relname = 'users'"
    lane = leader.machine._lane
    assert lane is not None

    async def load(names: range) -> list[Any]:
        for name in names:
            await LeaderView().load(lane, [("users", (b"%d" % name,)), ("roles", (b"%d" % name, "admin"))])
        await lane.run([("select pg_stat_force_next_flush()", ())])
        return await lane.fetch([(scans, ())])

    before = await load(range(0))
    await load(range(12))
    await lane.run([("insert into users (user_id, at) select int8send(n), n from generate_series(1, 5000) n", ())])
    assert await load(range(12)) == before
