"""The queue: commands are decided in order, against what is applied plus what is in flight, by a leader that may."""

import asyncio
import random
from collections.abc import Callable, Sequence
from contextlib import AbstractAsyncContextManager
from typing import Any, cast

import pytest

from ballot.ledger import turns
from ballot.ledger.clock import Clock
from ballot.ledger.commands import queue as queue
from ballot.ledger.commands.queue import MAX_BATCH, CommandQueue, Outcome, Request, Verdict
from ballot.ledger.decision import Decision, Known, NewEvent, Refusal
from ballot.ledger.format.entry import Entry, check_link, encode_map
from ballot.ledger.machine import StateMachine
from ballot.ledger.raft.belief import Lie
from ballot.ledger.raft.config import Config
from ballot.ledger.raft.core import LEADER, RaftCore
from ballot.ledger.raft.log import Durable
from ballot.ledger.raft.messages import HardState, NotLeader, Overloaded, Record
from ballot.ledger.store.lane import Statement
from tests.support.waiting import beside, until
from tests.world.log import START_US, follow, genesis, members

NOW_US = START_US + 1_000_000


class Rights:
    """A tiny state machine: each right may be spent once, `spender:right`; `both:a:b` spends two at once."""

    def __init__(self) -> None:
        self.spent: dict[bytes, tuple[bytes, int]] = {}
        self.in_flight: dict[bytes, tuple[bytes, int]] = {}
        self.decided: list[tuple[bytes, int]] = []
        self.batches: list[list[bytes]] = []

    async def open(self) -> None: ...

    async def close(self) -> None: ...

    async def prepare(self, commands: Sequence[bytes]) -> None:
        self.batches.append(list(commands))
        await asyncio.sleep(0)

    def decide_forwarded(self, command: bytes, now_us: int) -> Decision:
        return Refusal("LeadersDuty", "") if command.startswith(b"duty") else self.decide(command, now_us)

    def decide(self, command: bytes, now_us: int) -> Decision:
        self.decided.append((command, now_us))
        spender, *rights = command.split(b":")
        for right in rights:
            earlier = self.in_flight.get(right) or self.spent.get(right)
            if earlier is not None:
                by, index = earlier
                return Known(index) if by == spender else Refusal("AlreadySpent", "spent before")
        return [NewEvent("Spent", encode_map({"by": spender, "right": right})) for right in rights]

    def proposed(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            self.in_flight[entry.fields["right"]] = entry.fields["by"], entry.index

    def rewind(self) -> None:
        self.in_flight.clear()

    def apply(self, entries: Sequence[Entry]) -> Sequence[Statement]:
        return []

    def applied(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            if entry.kind == "Spent":
                self.spent[entry.fields["right"]] = entry.fields["by"], entry.index
                self.in_flight.pop(entry.fields["right"], None)


class Bench:
    """One node: a real core on a disk that writes when told to, and the queue in front of it."""

    def __init__(self, nodes: int = 1, **settings: int) -> None:
        first = genesis(members(nodes))
        assert first.conf is not None
        durable = Durable(HardState(0, 0, 1), [(1, 0)], [(1, first.conf)], [first])
        config = Config(1, 1, **settings)
        self.core = RaftCore(config, durable, seal=self._seal, check=self._check, rng=random.Random(1))
        self.core.apply_done(1)
        self.now_us = NOW_US
        self.clock = Clock(nodes, source=lambda: self.now_us)
        self.machine = Rights()
        self.wanted: list[int] = []
        self.deposed = False
        machine = cast(StateMachine, self.machine)
        self.queue = CommandQueue(self.core, machine, self.clock, lambda: None, self.wanted.append, self._confirm)

    async def _confirm(self) -> None:
        """A majority says whether this node still leads."""
        if self.deposed:
            raise NotLeader(2)

    def _seal(self, last: Record, term: int, payload: object) -> Entry:
        before = cast(Entry, last)
        draft = NewEvent("TermOpened", encode_map({"node": 1})) if payload is None else cast(NewEvent, payload)
        return follow(before, draft, term, max(self.queue.now_us if payload else 0, before.time_us + 1))

    @staticmethod
    def _check(before: Record, entry: Record) -> None:
        check_link(cast(Entry, before), cast(Entry, entry))

    def elect(self) -> None:
        while self.core.role != LEADER:
            self.core.tick()
            self.persist()

    def persist(self) -> None:
        """Writes what there is to write; the entries are then committed, but not applied."""
        while (write := self.core.ready().write) is not None:
            self.core.appended(write.token)

    def apply(self) -> None:
        entries = [cast(Entry, self.core.log.entry(i)) for i in range(self.core.applied + 1, self.core.commit + 1)]
        self.machine.applied(entries)
        self.core.apply_done(self.core.commit)

    def settle(self) -> None:
        self.persist()
        self.apply()

    async def submit(self, *commands: bytes, receipt: bool = False) -> list[Outcome]:
        """Each comes alone, all in one turn; what came of each. Only while `deciding()`."""
        alone = [self.queue.decide_all([Request(command, receipt)]) for command in commands]
        return [outcome for [outcome] in await asyncio.gather(*alone)]

    def deciding(self) -> AbstractAsyncContextManager[object]:
        return beside(self.queue.run())


def leading(**settings: int) -> Bench:
    bench = Bench(**settings)
    bench.elect()
    bench.settle()
    return bench


async def decided(bench: Bench, *commands: bytes, receipt: bool = False) -> list[Any]:
    async with bench.deciding():
        return await bench.submit(*commands, receipt=receipt)


def last(bench: Bench) -> tuple[int, int]:
    return bench.core.log.last_term, bench.core.log.last_index


async def test_a_command_becomes_an_entry_at_its_ticket() -> None:
    bench = leading()
    [verdict] = await decided(bench, b"ada:vote")
    assert verdict == Verdict(*last(bench))
    assert cast(Entry, bench.core.log.last).fields == {"by": b"ada", "right": b"vote"}


async def test_a_long_batch_lets_others_in_and_ends_with_the_leadership(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(turns, "TURN_S", 0)
    bench = leading()
    async with bench.deciding():
        asked = asyncio.ensure_future(bench.submit(b"ada:vote", b"bo:vote", b"cy:other", b"di:more"))
        for _ in iter(bench.queue.refusals.total, 1):  # In every turn, until the second one is refused.
            await asyncio.sleep(0)
        bench.core.step_down()
        assert [type(outcome) for outcome in await asked] == [Verdict, Verdict, NotLeader, NotLeader]


async def test_two_commands_in_one_batch_cannot_spend_one_right_twice() -> None:
    bench = leading()
    first, second = await decided(bench, b"ada:vote", b"bo:vote")
    assert bench.machine.batches == [[b"ada:vote", b"bo:vote"]]
    assert (first.refusal, second.refusal) == ("", "AlreadySpent")
    bench.settle()
    assert bench.machine.spent == {b"vote": (b"ada", first.index)}


async def test_nor_can_two_in_flight_nor_one_after_the_other_is_applied() -> None:
    bench = leading()
    [first] = await decided(bench, b"ada:vote")
    steps: list[Callable[[], None]] = [lambda: None, bench.persist, bench.apply]
    for step in steps:
        step()
        [second] = await decided(bench, b"bo:vote")
        assert second.refusal == "AlreadySpent"
    bench.settle()
    assert bench.machine.spent == {b"vote": (b"ada", first.index)}


async def test_what_comes_soon_after_a_batch_waits_for_company(monkeypatch: pytest.MonkeyPatch) -> None:
    bench, sleep, pausing, pause_ends = leading(), asyncio.sleep, asyncio.Event(), asyncio.Event()
    bench.queue._every_s = 3600.0

    async def pause(seconds: float) -> None:
        if seconds < 1:
            await sleep(seconds)
        else:
            pausing.set()
            await pause_ends.wait()

    monkeypatch.setattr(asyncio, "sleep", pause)
    async with bench.deciding():
        await bench.submit(b"ada:vote")
        second = asyncio.ensure_future(bench.submit(b"bo:other"))
        await pausing.wait()
        third = asyncio.ensure_future(bench.submit(b"cy:third"))
        await until(lambda: len(bench.queue._waiting) == 2)
        pause_ends.set()
        await asyncio.gather(second, third)
    assert bench.machine.batches == [[b"ada:vote"], [b"bo:other", b"cy:third"]]


async def test_the_same_command_again_has_the_same_place() -> None:
    bench = leading()
    first, again = await decided(bench, b"ada:vote", b"ada:vote")
    assert again == Verdict(first.term, first.index, new=False)
    bench.settle()
    assert await decided(bench, b"ada:vote") == [again]


async def test_a_refusal_carries_the_newest_entry_it_may_rest_on() -> None:
    """The first command is still in flight: if it is lost, so is the refusal."""
    bench = leading()
    _, other, refusal = await decided(bench, b"ada:vote", b"ada:other", b"bo:vote")
    assert refusal == Verdict(other.term, other.index, False, "AlreadySpent", "spent before")
    assert (refusal.term, refusal.index) == last(bench)
    assert bench.core.commit < refusal.index


async def test_a_leader_deposed_without_knowing_it_refuses_nothing() -> None:
    """What it refuses, the new leader may long have allowed; an accepted command is judged by its place instead."""
    bench = leading()
    bench.deposed = True
    together = [Request(b"ada:vote", False), Request(b"bo:vote", False)]
    async with bench.deciding():
        accepted, refused = await bench.queue.decide_all(together)
    assert isinstance(accepted, Verdict)
    assert isinstance(refused, NotLeader)


async def test_a_leader_deposed_without_knowing_it_tells_no_place_of_what_it_knew() -> None:
    """The new leader may have published it meanwhile: from then on nobody is told where it was."""
    bench = leading()
    [known] = await decided(bench, b"ada:vote")
    bench.settle()
    assert await decided(bench, b"ada:vote") == [Verdict(known.term, known.index, new=False)]
    bench.deposed = True
    async with bench.deciding():
        [told] = await bench.queue.decide_all([Request(b"ada:vote", True)])
    assert isinstance(told, NotLeader)


async def test_a_command_that_becomes_two_entries_has_the_place_of_the_last() -> None:
    bench = leading()
    [verdict] = await decided(bench, b"ada:a:b")
    assert (verdict.term, verdict.index) == last(bench)
    bench.settle()
    assert bench.machine.spent == {b"a": (b"ada", verdict.index - 1), b"b": (b"ada", verdict.index)}


async def test_a_checkpoint_is_wanted_only_where_a_receipt_is_and_for_nothing_refused() -> None:
    bench = leading()
    [verdict] = await decided(bench, b"ada:vote")
    assert bench.wanted == []
    await decided(bench, b"ada:vote", b"bo:vote", b"bo:other", receipt=True)
    assert bench.wanted == [verdict.index, verdict.index + 1]


async def test_commands_are_decided_in_the_order_they_came() -> None:
    bench = leading()
    commands = [f"voter:{number}".encode() for number in range(MAX_BATCH + 5)]
    verdicts = await decided(bench, *commands)
    assert [command for command, _ in bench.machine.decided] == commands
    assert [verdict.index for verdict in verdicts] == list(range(verdicts[0].index, verdicts[0].index + len(commands)))
    assert list(map(len, bench.machine.batches)) == [MAX_BATCH, 5]


async def test_of_what_is_decided_in_parts_the_rest_is_sent_to_the_next_leader() -> None:
    bench = leading()
    assert bench.core.leadership is not None
    pace = bench.core.leadership.pace
    pace.waits_for = 2
    async with bench.deciding():
        waiting = asyncio.ensure_future(
            bench.queue.decide_all([Request(b"ada:vote", False), Request(b"bo:other", False)])
        )
        await asyncio.sleep(0)
        pace.stored(2, 2)
        await until(lambda: bool(bench.machine.in_flight))
        await asyncio.sleep(5 * queue.PACE_S)
        assert not waiting.done()
        bench.queue.abandon()
        accepted, sent_on = await waiting
    assert accepted == Verdict(*last(bench))
    assert isinstance(sent_on, NotLeader)


async def test_nobody_waits_for_a_command_given_up_before_it_was_decided() -> None:
    bench = leading()
    async with bench.deciding():
        lost = asyncio.ensure_future(bench.queue.decide_all([Request(b"ada:vote", False)]))
        await asyncio.sleep(0)
        lost.cancel()
        [outcome] = await bench.submit(b"bo:vote")
        assert isinstance(outcome, Verdict) and outcome.refusal == ""


# -- who may decide


async def test_a_follower_decides_nothing() -> None:
    bench = Bench(nodes=3)
    [error] = await decided(bench, b"ada:vote")
    assert isinstance(error, NotLeader)
    assert error.hint == 0
    assert bench.machine.decided == []


async def test_a_leader_decides_only_after_its_own_no_op_is_applied() -> None:
    bench = Bench()
    bench.elect()
    assert isinstance((await decided(bench, b"ada:vote"))[0], NotLeader)
    bench.persist()
    assert bench.core.commit == 2
    assert isinstance((await decided(bench, b"ada:vote"))[0], NotLeader)
    bench.apply()
    assert (await decided(bench, b"ada:vote"))[0].index == 3


async def test_a_leader_whose_clock_no_quorum_agreed_to_decides_nothing() -> None:
    bench = leading()
    bench.clock = bench.queue._clock = Clock(3, source=lambda: bench.now_us)
    assert isinstance((await decided(bench, b"ada:vote"))[0], NotLeader)
    assert bench.machine.decided == []


async def test_a_leader_deposed_while_facts_were_loaded_decides_nothing() -> None:
    bench = leading()
    before = last(bench)
    prepare = bench.machine.prepare

    async def lose_leadership(commands: Sequence[bytes]) -> None:
        await prepare(commands)
        bench.core.step_down()

    bench.machine.prepare = lose_leadership  # type: ignore[method-assign]
    verdicts = await decided(bench, b"ada:vote", b"bo:other")
    assert [type(verdict) for verdict in verdicts] == [NotLeader, NotLeader]
    assert last(bench) == before
    assert bench.machine.in_flight == {}


async def test_whoever_waits_for_a_hanging_database_is_sent_to_the_next_leader() -> None:
    bench = leading()

    async def never(commands: Sequence[bytes]) -> None:
        await asyncio.Event().wait()

    bench.machine.prepare = never  # type: ignore[method-assign]
    async with bench.deciding():
        first = asyncio.ensure_future(bench.submit(b"ada:vote", b"bo:other"))
        await until(lambda: bench.queue.waits_s > 0)
        late = asyncio.ensure_future(bench.submit(b"cy:more"))
        await until(lambda: len(bench.queue._waiting) == 1 and bench.queue.waits_s >= 0.02)
        bench.queue.abandon()
        assert [type(outcome) for outcome in [*await first, *await late]] == [NotLeader] * 3


async def test_too_much_in_flight_refuses_and_loses_nothing() -> None:
    bench = leading(max_uncommitted_bytes=300)
    first, second, third = await decided(bench, b"ada:vote", b"bo:other", b"cy:more")
    assert (first.refusal, second.refusal) == ("", "")
    assert isinstance(third, Overloaded)
    bench.settle()
    [again] = await decided(bench, b"cy:more")
    assert (again.index, again.new) == (second.index + 1, True)


async def test_commands_wait_while_the_leader_slows_down_for_a_follower() -> None:
    bench = leading()
    assert bench.core.leadership is not None
    pace = bench.core.leadership.pace
    pace.waits_for = 2
    async with bench.deciding():
        orders = [asyncio.ensure_future(bench.submit(b"%d:right%d" % (n, n))) for n in range(3)]

        def answered() -> int:
            return sum(order.done() for order in orders)

        pace.stored(2, 0)
        await asyncio.sleep(5 * queue.PACE_S)
        before = answered()
        pace.stored(2, 4)
        await until(lambda: answered() >= 2)
        await asyncio.sleep(5 * queue.PACE_S)
        after = answered()
        pace.waits_for = 0
        await asyncio.gather(*orders)
        assert (before, after) == (0, 2)


async def test_more_commands_than_may_wait_are_refused_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queue, "MAX_WAITING", 2)
    verdicts = await decided(leading(), *(b"%d:right%d" % (n, n) for n in range(3)))
    assert [isinstance(verdict, Overloaded) for verdict in verdicts] == [False, False, True]


async def test_a_command_that_cannot_be_decided_is_refused_and_stops_nobody() -> None:
    """Otherwise it would end one leader after the other."""
    bench = leading()
    decide = bench.machine.decide

    def stumble(command: bytes, now_us: int) -> Decision:
        if command == b"poison":
            raise KeyError("a row that was not loaded")
        return decide(command, now_us)

    bench.machine.decide = stumble  # type: ignore[method-assign]
    poison, fine = await decided(bench, b"poison", b"ada:vote")
    assert (poison.refusal, fine.refusal) == ("InternalError", "")


async def test_an_entry_that_the_own_log_does_not_take_is_refused_and_stops_nobody() -> None:
    bench = leading()

    def admit(entry: Record) -> None:
        if cast(Entry, entry).fields["right"] == b"seat":
            raise Lie("no operator ordered this change")

    bench.core.log.admit = admit
    change, fine = await decided(bench, b"ada:seat", b"ada:vote")
    assert (change.refusal, fine.refusal) == ("MembersRefused", "")


async def test_an_entry_too_large_to_be_replicated_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ballot.ledger.commands.queue.MAX_PAYLOAD_BYTES", 100)
    bench = leading()
    before = last(bench)
    large, fine = await decided(bench, b"ada:" + bytes(100), b"ada:vote")
    assert (large.refusal, large.new) == ("TooLarge", False)
    assert (fine.refusal, fine.index) == ("", before[1] + 1)


# -- time


async def test_an_entry_carries_the_time_it_was_decided_at_though_the_clock_went_on() -> None:
    """Otherwise what was decided just before the close would be stamped after it (rule R8)."""
    bench = leading()
    decide = bench.machine.decide

    def slowly(command: bytes, now_us: int) -> Decision:
        bench.now_us += 1_000_000
        return decide(command, now_us)

    bench.machine.decide = slowly  # type: ignore[method-assign]
    await decided(bench, b"ada:vote")
    assert cast(Entry, bench.core.log.last).time_us == bench.machine.decided[0][1]


async def test_a_command_is_decided_at_the_time_its_entry_will_carry() -> None:
    """Otherwise a leader whose clock is a little behind takes a ballot stamped after the close (rule R8)."""
    bench = leading()
    ahead = cast(Entry, bench.core.log.last).time_us
    bench.now_us = ahead - 5_000
    await decided(bench, b"ada:vote")
    assert bench.machine.decided == [(b"ada:vote", ahead + 1)]
    assert cast(Entry, bench.core.log.last).time_us == ahead + 1


@pytest.mark.parametrize("later_us", [1, 10_000_000])
async def test_a_clock_that_is_ahead_of_the_log_gives_the_time(later_us: int) -> None:
    bench = leading()
    bench.now_us = cast(Entry, bench.core.log.last).time_us + later_us
    await decided(bench, b"ada:vote")
    assert bench.machine.decided == [(b"ada:vote", bench.now_us)]
