"""The drills `lock`, `failover` and `clock-skew`: something breaks while ballots are cast."""

import asyncio
import itertools
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import pairwise

from redis.asyncio.lock import Lock

from ..client.api import Reply
from ..client.vote import TrustedElection
from ..client.voter import Voter
from ..client.waiting import same_entry, until
from ..ledger.errors import Unavailable
from ..ledger.format.base64url import b64
from ..schemes.blind.voting.ballot import parse_ballot
from .cluster import PATIENCE_S, QUESTION, TITLE, DrillCluster
from .record import Failed, Recorder, expect

HELD_S, LONG_HELD_S, PAUSE_MS = 0.7, 4.0, 2500
AT_ONCE, BEFORE_S, AFTER_S = 4, 1.0, 1.5
LONGEST_GAP_S = 10.0
BACK_S = 90.0
SKEW_US, BOUND_US = 3_000_000, 1_000_000


# -- lock


async def lock(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("three voters with credentials and sealed ballots"):
        voters, believed = await cluster.opened(3)
        bodies = [voter.fill_in(believed, [[0]]) for voter in voters]
    with record.step(f"cast while another holds the ballot's lock for {HELD_S} s: it is retried") as step:
        held = await _hold(cluster, bodies[0], HELD_S * 10)
        asyncio.get_running_loop().call_later(HELD_S, lambda: asyncio.ensure_future(held.release()))
        step.saw, took = await _timed_cast(cluster, bodies[0])
        record.measured["waited_for_the_lock_s"] = took
        expect(step.saw == "recorded" and took >= HELD_S * 0.9, f"{step.saw} after {took} s")
    with record.step(f"cast while the lock is held for {LONG_HELD_S:g} s and never released: refused by name") as step:
        await _hold(cluster, bodies[1], LONG_HELD_S)
        step.saw, took = await _timed_cast(cluster, bodies[1])
        record.measured["gave_up_on_the_lock_after_s"] = took
        expect("VoteInProgress" in step.saw, f"answered {step.saw}")
    with record.step("cast again once the lock has run out") as step:
        step.saw = await until(partial(_recorded, cluster, bodies[1]), LONG_HELD_S * 2, "it is still refused")
    with record.step(f"cast while Redis answers nobody for {PAUSE_MS} ms: the vote goes on without the lock") as step:
        await cluster.redis.client_pause(PAUSE_MS, all=True)
        step.saw, took = await _timed_cast(cluster, bodies[2])
        record.measured["cast_without_redis_s"] = took
        expect(step.saw == "recorded" and took < PAUSE_MS / 1000, f"{step.saw} after {took} s")
        await asyncio.sleep(PAUSE_MS / 1000)
    await cluster.finish(record, believed, valid=3)


async def _hold(cluster: DrillCluster, body: bytes, seconds: float) -> Lock:
    """Takes the lock that is needed to cast this ballot."""
    ballot = parse_ballot(body)
    held = Lock(cluster.redis, f"lock:cast:{b64(ballot.eid)}:{b64(ballot.bid)}", timeout=seconds, thread_local=False)
    expect(await held.acquire(blocking=False), "the lock was held already")
    return held


async def _timed_cast(cluster: DrillCluster, body: bytes) -> tuple[str, float]:
    begun = time.monotonic()
    outcome, _ = await cluster.outcome(body, 0)
    return outcome, round(time.monotonic() - begun, 2)


async def _recorded(cluster: DrillCluster, body: bytes) -> str | None:
    outcome, _ = await cluster.outcome(body, 0)
    return outcome if outcome == "recorded" else None


# -- failover


async def failover(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("four voters with credentials and sealed ballots"):
        voters, believed = await cluster.opened(4)
    with record.step("who leads") as step:
        victim = await _victim(cluster)
        step.saw = f"node {victim}, in term {(await cluster.ledger.status()).term}"
    load = Load(cluster, believed, voters)
    action, how = ("hand-over", "made to hand over") if cluster.parts.gently else ("end", "ended as by a crash")
    with record.step(f"ballots are cast at all nodes without a pause, and the leader is {how}") as step:
        broken_at = await load.run_around(lambda: cluster.ledger.drill(victim, action))
        successor = await cluster.leader(victim)
        gap = load.gap_s(broken_at)
        record.measured |= {"without_an_answer_s": gap, "answers": len(load.answers), "no_answer": load.missed}
        step.saw = f"node {successor} leads; {gap:.3f} s without an answer"
        expect(gap < LONGEST_GAP_S, step.saw)
    with record.step("every acknowledged ballot is recorded once, with the receipt that was given") as step:
        for voter in voters:
            await load.check(voter)
        count = await cluster.cast_count(believed)
        step.saw = f"{count} of {len(voters)} recorded"
        expect(count == len(voters), step.saw)
    with record.step(f"node {victim} comes back and catches up") as step:
        record.measured["back_after_s"] = await _is_back(cluster, victim, broken_at)
        digests = set((await same_entry(cluster.connections, timeout_s=PATIENCE_S))[1])
        step.saw = f"public state {', '.join(digests)}"[:40]
        expect(len(digests) == 1, f"the nodes' public states differ: {digests}")
    await cluster.finish(record, believed, valid=len(voters))


async def _victim(cluster: DrillCluster) -> int:
    """The leader. If it is this node, another one must lead first: the drill would end with it."""
    expect(len((await cluster.ledger.status()).voters) >= 3, "with fewer than three voters there is no failover")
    leader = await cluster.leader()
    if leader == cluster.parts.node and not cluster.parts.gently:
        await cluster.ledger.drill(leader, "hand-over")
        leader = await cluster.leader(leader)
    return leader


async def _is_back(cluster: DrillCluster, node: int, since: float) -> float:
    async def look() -> float | None:
        with suppress(Unavailable):
            await cluster.ledger.status_of(node)
            return round(time.monotonic() - since, 2)
        return None

    return await until(look, BACK_S, f"node {node} is not back: does anything start it again?")


class Load:
    """Casts ballots at all nodes without a pause, new ones and again those that are recorded."""

    def __init__(self, cluster: DrillCluster, election: TrustedElection, voters: Sequence[Voter]) -> None:
        self._cluster, self._election, self._voters = cluster, election, voters
        self._turns = itertools.count()
        self._stop = False
        self._receipts: dict[bytes, tuple[object, ...]] = {}
        self.answers: list[float] = []
        self.missed = 0

    async def run_around(self, breaking: Callable[[], Awaitable[object]]) -> float:
        """Casts before, during and after `breaking`. Returns its time (monotonic). Raises Failed."""
        try:
            async with asyncio.TaskGroup() as group:
                for _ in range(AT_ONCE):
                    group.create_task(self._cast_on())
                await asyncio.sleep(BEFORE_S)
                broken_at = time.monotonic()
                await breaking()
                while not self.answers or self.answers[-1] < broken_at + 0.5:
                    expect(time.monotonic() < broken_at + PATIENCE_S, "no ballot is answered any more")
                    await asyncio.sleep(0.05)
                await asyncio.sleep(AFTER_S)
                self._stop = True
            return broken_at
        except ExceptionGroup as errors:
            raise Failed(str(errors.exceptions[0])) from errors

    async def _cast_on(self) -> None:
        while not self._stop:
            turn = next(self._turns)
            # The last two ballots wait until something is broken: new ballots must be recorded then too.
            fresh = len(self._voters) if len(self.answers) > 50 else len(self._voters) - 2
            await self._cast(self._voters[turn % fresh], turn)
            await asyncio.sleep(0.005)

    async def _cast(self, voter: Voter, turn: int) -> None:
        outcome, reply = await self._cluster.outcome(voter.fill_in(self._election, [[0]]), turn)
        if reply is None:
            # No answer, or the same ballot is being recorded at this moment.
            expect(outcome.startswith("no answer"), f"answered {outcome}")
            self.missed += 1
            return
        self.answers.append(time.monotonic())
        self._compare(voter, reply)

    def _compare(self, voter: Voter, reply: Reply) -> None:
        """The same ballot must get the same receipt each time."""
        answer = reply.json()
        receipt = (answer["index"], answer["header"], answer["salt"])
        expect(self._receipts.setdefault(voter.account.id, receipt) == receipt, "the same ballot got another receipt")

    def gap_s(self, since: float) -> float:
        """The longest time between two answers after `since`."""
        return round(max((late - early for early, late in pairwise(self.answers) if late > since), default=0.0), 3)

    async def check(self, voter: Voter) -> None:
        reply = await self._cluster.connections.persist(lambda node: voter.cast(self._election, node))
        await voter.accept(self._election, reply.json())
        self._compare(voter, reply)


# -- clock-skew


async def clock_skew(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("the nodes' clocks, as measured on heartbeats") as step:
        expect(len((await cluster.ledger.status()).voters) >= 3, "with fewer than three voters nobody can be right")
        corrections = await _corrections(cluster)
        record.measured |= {f"node_{node}_correction_us": us for node, us in corrections.items()}
        step.saw = ", ".join(f"node {node}: {us} us" for node, us in corrections.items())
        expect(max(map(abs, corrections.values())) <= BOUND_US, f"a clock is out of bound: {step.saw}")
    first = (await cluster.ledger.status()).last + 1
    with record.step("entries are recorded") as step:
        step.saw = f"{await _record_entries(cluster)} entries"
    leader = await cluster.leader()
    with record.step(f"node {leader}, which leads, gets a clock that is {SKEW_US // 1_000_000} s ahead") as step:
        begun = time.monotonic()
        await cluster.ledger.drill(leader, "skew", SKEW_US)
        try:
            successor = await cluster.leader(leader)
            record.measured["handed_over_after_s"] = round(time.monotonic() - begun, 2)
            step.saw = f"it hands over to node {successor}"
            await _record_entries(cluster)
        finally:
            await cluster.ledger.drill(leader, "skew", 0)
    with record.step("every entry is later than the one before it, and no wrong time got into the log") as step:
        await _record_entries(cluster)
        await cluster.ledger.read_index()
        times = [entry.time_us for entry in await cluster.parts.entries_from(first)]
        expect(all(early < late for early, late in pairwise(times)), "times do not rise")
        ahead = max(times) - time.time_ns() // 1000
        step.saw = f"{len(times)} entries, the last {-ahead / 1e6:.3f} s ago"
        expect(ahead <= BOUND_US, f"an entry is stamped {ahead} us ahead")


async def _corrections(cluster: DrillCluster) -> dict[int, int]:
    found = {}
    for node in cluster.numbers:
        clock = (await cluster.ledger.status_of(node)).clock
        expect(clock.synchronised, f"node {node} has not agreed on a time with a majority")
        found[node] = clock.correction_us
    return found


async def _record_entries(cluster: DrillCluster, count: int = 5) -> int:
    organiser = await cluster.organiser()
    for number in range(count):
        await organiser.draft(f"{TITLE}clock {number}", [QUESTION])
    return count
