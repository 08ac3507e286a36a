"""The drill `unreadable-ballot`: the leader pretends that its copy of a ballot is damaged."""

from contextlib import suppress

from ..ledger.errors import Unavailable
from .cluster import DrillCluster
from .record import Recorder, expect


async def unreadable_ballot(cluster: DrillCluster, record: Recorder) -> None:
    ledger = cluster.ledger
    with record.step("two ballots are cast"):
        expect(len((await ledger.status()).voters) > 1, "a single node has no peer to fetch a ballot from")
        voters, election = await cluster.opened(2)
        indexes = [await voter.accept(election, (await voter.cast(election, 0)).json()) for voter in voters]
    with record.step("the leader pretends that it cannot read the first") as step:
        leader = await cluster.leader()
        fetched_before = (await ledger.status_of(leader)).fetched_parts
        await ledger.drill(leader, "unreadable", indexes[0])
        step.saw = f"entry {indexes[0]} on node {leader}"
    try:
        await cluster.finish(record, election, valid=len(voters))
    finally:
        with suppress(Unavailable):
            await ledger.drill(leader, "unreadable", 0)
    with record.step("it has fetched the ballot from another node, and still serves") as step:
        status = await ledger.status_of(leader)
        step.saw = status.damage or f"{status.fetched_parts - fetched_before} fetched"
        expect(status.fetched_parts > fetched_before and not status.damage, step.saw)
