"""The count off the consensus path, and the seeds that the leader publishes of it."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import AsyncGenerator, AsyncIterator, Iterator
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from msgspec.structs import replace
from prometheus_client import Counter

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, u32
from ballot.ledger.node import Node
from ballot.projections.db.rows import Connection
from ballot.projections.jobs import counting
from ballot.projections.jobs.tallying import ToCount
from ballot.schemes.blind.projections import tallying
from ballot.schemes.blind.projections.counting import BoardCounter, OpenedPart, Part, Primes
from ballot.schemes.blind.projections.tallying import BlindTallying
from ballot.schemes.blind.voting.opener import seeds_of
from ballot.voting import commands as c
from ballot.voting.life_cycle import PUBLISHED, TALLIED
from ballot.voting.tally import count_document
from tests.support.waiting import PATIENCE_S, until
from tests.world.election import ElectionLog, election_log, open_board
from tests.world.keys import key


@pytest.fixture(scope="module")
def log() -> ElectionLog:
    return election_log()


def primes() -> Primes:
    numbers = key("trustee").private_numbers()
    p, q = (value.to_bytes(192, "big") for value in sorted((numbers.p, numbers.q), reverse=True))
    return {1: (p, q)}


async def parts[T](*given: T) -> AsyncIterator[T]:
    for part in given:
        yield part


async def seeds_found(counter: BoardCounter, log: ElectionLog) -> list[bytes]:
    board = tallying._with(None, parts(log.board[:2], log.board[2:]))
    return [seed async for part in counter.open(log.document, primes(), board) for seed in part.seeds]


async def document_of(counter: BoardCounter, log: ElectionLog, board: AsyncIterator[Part]) -> bytes:
    counts: list[bytes] = []
    async for part in counter.open(log.document, primes(), board):
        counts = await counter.added(counts, part.counted)
        assert len(counts) < counting.KEPT_PARTS
    return await counter.document(log.document, counts)


def counted(log: ElectionLog) -> tuple[list[bytes], bytes]:
    """Seeds and count document, made here."""
    votes = open_board(log.definition, log.eid, log.board, {1: key("trustee")})
    return seeds_of(votes), count_document(log.definition, log.eid, votes)


@pytest.fixture
def counter(monkeypatch: pytest.MonkeyPatch) -> Iterator[BoardCounter]:
    """It has real processes, even while a shared node runs in this one."""
    monkeypatch.setattr(counting, "ProcessPoolExecutor", ProcessPoolExecutor)
    counter = BoardCounter()
    yield counter
    counter.close()


async def test_the_processes_end_once_they_are_idle_unless_a_count_is_expected(counter: BoardCounter) -> None:
    counter.idle_s = 0
    first = await counter.run(os.getpid)
    await until(lambda: not Path(f"/proc/{first}").exists())
    second = await counter.run(os.getpid)
    counter.warm_up("blind")
    await asyncio.to_thread(os.getpid)  # A turn of the loop, in which the timer would fire.
    assert counter._pool is not None and second != first


async def test_a_board_is_opened_with_the_keys_and_counted_with_the_seeds(
    log: ElectionLog, counter: BoardCounter
) -> None:
    seeds = await seeds_found(counter, log)
    board = parts((log.board[:2], seeds[:2]), (log.board[2:], seeds[2:]))
    assert (seeds, await document_of(counter, log, board)) == counted(log)
    assert [bool(seed) for seed in seeds].count(False) == 1


async def test_the_counts_of_many_parts_are_merged_on_the_way(
    log: ElectionLog, counter: BoardCounter, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(counting, "KEPT_PARTS", 2)
    board = tallying._with(None, parts(*([ballot] for ballot in log.board)))
    assert await document_of(counter, log, board) == counted(log)[1]


async def test_seeds_find_their_ballots_however_both_are_divided() -> None:
    seeds, board = parts([b"1"], [], [b"2", b"3"]), parts([b"a", b"b"], [b"c", b"d"], [b"e"])
    found = [part async for part in tallying._with(seeds, board)]
    assert found == [([b"a", b"b"], [b"1", b"2"]), ([b"c", b"d"], [b"3", b""]), ([b"e"], [b""])]


@pytest.mark.parametrize("wrong", ["none", "swapped", "for an invalid ballot"])
async def test_whatever_seeds_the_leader_published_the_count_is_that_of_the_keys(
    log: ElectionLog, counter: BoardCounter, wrong: str
) -> None:
    right, document = counted(log)
    seeds = {
        "none": [b""] * len(right),
        "swapped": [right[1], right[0], *right[2:]],
        "for an invalid ballot": [seed or max(right) for seed in right],
    }[wrong]
    assert seeds != right
    assert await document_of(counter, log, parts((log.board, seeds))) == document


async def test_a_process_that_was_ended_is_started_again(log: ElectionLog, counter: BoardCounter) -> None:
    await seeds_found(counter, log)
    assert counter._pool is not None
    for pid in counter._pool._processes:
        os.kill(pid, signal.SIGKILL)
    with pytest.raises(BrokenExecutor):
        await seeds_found(counter, log)
    assert await seeds_found(counter, log) == counted(log)[0]


KILLED = """
import asyncio, os, signal
from ballot.schemes.blind.projections.counting import BoardCounter
from tests.projections.jobs.test_counting import seeds_found
from tests.world.election import election_log
asyncio.run(seeds_found(BoardCounter(), election_log()))
os.kill(os.getpid(), signal.SIGKILL)
"""


def test_no_process_outlives_the_one_that_started_it_even_when_that_is_killed() -> None:
    """Else every ledger process that is killed leaves one behind. Here it would hold the output open."""
    command, folder = [sys.executable, "-c", KILLED], Path(__file__).parents[3]
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, timeout=PATIENCE_S, check=False)
    assert done.returncode == -signal.SIGKILL


class Counting(BlindTallying):
    """A node whose count is "document"; the seeds of its elections are `SEEDS`, of which the log has `done`."""

    def __init__(self, done: int, total: int) -> None:
        keys = SimpleNamespace(rsa=key("node1"))
        metrics = SimpleNamespace(disputes=Counter("disputes", "", ["of"], registry=None))
        node = SimpleNamespace(settings=SimpleNamespace(node=1), cosigner=SimpleNamespace(keys=keys), metrics=metrics)
        super().__init__(cast(Node, node), "")
        self._done, self._total, self.submitted = done, total, list[Any]()
        self._counter = cast(Any, self)

    async def _keys(self, connection: Connection, election: ToCount) -> Primes:
        return {}

    async def _seeds(self, connection: Connection, election: ToCount) -> AsyncIterator[list[bytes]]:
        yield SEEDS[: self._done]

    async def _board(self, connection: Connection, election: ToCount) -> AsyncIterator[list[bytes]]:
        yield [bytes([number]) for number in range(min(3, self._total))]
        yield [bytes([number]) for number in range(3, self._total)]

    async def open(self, _: bytes, keys: Primes, board: AsyncIterator[Part]) -> AsyncGenerator[OpenedPart]:
        async for ballots, _seeds in board:
            yield OpenedPart([SEEDS[ballot[0]] for ballot in ballots], b"".join(ballots))

    added = BoardCounter.added

    async def _finish(self, connection: Connection, election: ToCount, counts: list[bytes]) -> bytes:
        return b"".join(counts)

    async def _count(self, connection: Connection, election: ToCount, keys: Primes) -> bytes:
        return b"document"

    def leads(self, election: ToCount) -> bool:
        return True

    async def record(self, command: c.Command) -> None:
        self.submitted.append(command)


SEEDS = [bytes([number]) * 32 for number in range(4)] + [b""]
ROW = ToCount(election=b"e" * 16, applied=0, eid=bytes(32), status=PUBLISHED)


def publish(chunks: int, total: int = len(SEEDS)) -> list[c.Command]:
    """What the leader submits for a board of so many ballots, when so many chunks of seeds are in the log already."""
    duty = Counting(min(total, 2 * chunks), total)
    asyncio.run(duty.work(cast(Any, None), replace(ROW, seed_chunks=chunks, published=total)))
    return duty.submitted


@pytest.mark.parametrize("done", [0, 1, 2, 3])
def test_the_leader_publishes_seeds_in_chunks_and_goes_on_where_the_last_one_stopped(
    monkeypatch: pytest.MonkeyPatch, done: int
) -> None:
    monkeypatch.setattr(tallying, "SEEDS_A_CHUNK", 2)
    expected: list[c.Command] = [
        c.PublishSeeds(b"e" * 16, 0, False, SEEDS[:2]),
        c.PublishSeeds(b"e" * 16, 1, False, SEEDS[2:4]),
        c.PublishSeeds(b"e" * 16, 2, True, SEEDS[4:]),
    ]
    assert publish(done) == (expected[done:] or [c.PublishTally(b"e" * 16, b"document")])


@pytest.mark.parametrize(("done", "document"), [(0, bytes(range(5))), (2, b"document")])
async def test_only_a_leader_that_opened_all_ballots_does_not_read_them_again(done: int, document: bytes) -> None:
    duty = Counting(done, 5)
    await duty.work(cast(Any, None), replace(ROW, seed_chunks=done, published=5))
    duty._done = 5
    await duty.work(cast(Any, None), replace(ROW, seed_chunks=3, published=5))
    assert duty.submitted[-1] == c.PublishTally(b"e" * 16, document)


def test_a_board_without_ballots_has_no_seeds() -> None:
    assert publish(0, total=0) == [c.PublishTally(b"e" * 16, b"document")]


async def test_a_node_that_counts_otherwise_attests_what_it_found(caplog: pytest.LogCaptureFixture) -> None:
    """It neither keeps silent nor joins the others: its own digest goes into the log, under its own key."""
    duty = Counting(0, 0)
    await duty.work(cast(Any, None), replace(ROW, status=TALLIED, tally_digest=bytes(32)))
    (command,) = duty.submitted
    assert command.digest == sha256(b"document").digest()
    rsa.verify(rsa.modulus(key("node1")), command.signature, frame("attest", bytes(32), u32(1), command.digest))
    assert "this node found a different count" in caplog.text
