"""Machines die; nothing acknowledged is lost, nothing counts twice."""

import asyncio
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from signal import SIGCONT, SIGSTOP

import psycopg
import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.local.cluster import ClusterNode
from ballot.local.ports import free_port
from ballot.node.serve import node_command, stop_all
from ballot.projections.jobs.mailing import BATCH
from tests.chaos.machines import send, with_descendants
from tests.support.api.hall import YES, called, hall_of, motion
from tests.support.api.mail import mail_counts
from tests.support.api.sealed_paper import papers, twelve_papers_are_in
from tests.support.api.votes import outcome
from tests.support.resending import final_answer
from tests.support.town import FRUIT, PASSWORD, Town, sealed
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.core, pytest.mark.failover]

MORE_THAN_A_BATCH = BATCH + 30


async def test_casts_race_on_all_nodes_for_one_credential_and_exactly_one_wins(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    await voter.ask_credential(election)
    ballots = [sealed(voter, election, option) for option in range(3) for _ in range(3)]
    outcomes = await asyncio.gather(*(outcome(town, body, turn % 3) for turn, body in enumerate(ballots)))
    assert sorted(outcomes)[:8] == ["AlreadyCast"] * 8
    assert sorted(outcomes)[8:] == ["recorded"]
    assert await town.cast_count(election.id) == 1


async def test_casts_that_arrive_at_once_get_one_entry_and_one_receipt(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    await town.ready_to_cast(voter, election)
    replies = await asyncio.gather(*(final_answer(voter.cast, election, node % 3) for node in range(9)))
    assert sorted(reply.status for reply in replies) == [200] * 8 + [201]
    answers = [reply.json() for reply in replies]
    assert len({(answer["index"], answer["header"], answer["salt"]) for answer in answers}) == 1
    for answer in answers:
        await voter.accept(election, answer)


async def test_a_leader_killed_between_commit_and_answer_leaves_the_retry_the_same_receipt(town: Town) -> None:
    """The leader's process dies once a follower has the cast committed; whatever it had to say never comes."""
    voter = await town.voter()
    election = await town.opened([voter])
    body = await town.ready_to_cast(voter, election)
    leader = await town.leader()
    node = town.cluster.nodes[leader - 1]
    follower = next(other for other in (1, 2, 3) if other != leader)
    before = (await town.status(leader)).last
    casting = asyncio.ensure_future(town.ask("POST", "/api/votes", body=body, node=leader - 1))
    # Not any entry will do: the nodes offer new keys meanwhile.
    query = "select from ledger_entry where kind = 'BallotCast' and index > %s and index <= %s"
    with psycopg.connect(town.cluster.nodes[follower - 1].settings.dsn, autocommit=True) as connection:
        async with asyncio.timeout(PATIENCE_S):
            while not connection.execute(query, (before, (await town.status(follower)).commit)).rowcount:
                pass
    node.kill_ledger()
    try:
        unheard = await casting
        reply = await town.cast(voter, election, follower - 1)
    finally:
        node.start_ledger()
    assert reply.status == 200, "it was recorded already"
    await voter.accept(election, reply.json())
    if unheard.status == 201:  # The dead leader's worker had just heard.
        assert (unheard.json["index"], unheard.json["salt"]) == (reply.json()["index"], reply.json()["salt"])
    await asyncio.to_thread(town.cluster.wait_ready)
    assert await town.cast_count(election.id) == 1
    assert await town.agrees()


@pytest.mark.extended
async def test_sealed_paper_ballots_are_confirmed_after_their_leader_has_died(town: Town) -> None:
    election, deputy, voters = await twelve_papers_are_in(town)
    entry = (await town.organiser.enter_paper_ballots(election, papers(voters[:12], 5, 7)))["entered"]
    await town.caught_up(deputy)
    node = town.cluster.nodes[await town.leader() - 1]
    node.kill_ledger()
    try:
        state = await Organiser(deputy.api).confirm_paper_ballots(election, unb64(entry["digest"]))
    finally:
        node.start_ledger()
    assert state["entered"]["final"] and state["entered"]["batches"] == entry["batches"]
    await asyncio.to_thread(town.cluster.wait_ready)
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    assert await town.agrees()


async def test_a_leader_whose_disk_stalls_hands_over_and_voting_goes_on(town: Town) -> None:
    """Its PostgreSQL hangs, it does not: it still answers heartbeats, so nobody else would depose it."""
    voters = [await town.voter() for _ in range(2)]
    election = await town.opened(voters)
    for voter in voters:
        await town.ready_to_cast(voter, election)
    victim = await town.leader()
    others = [place for place in range(3) if place != victim - 1]
    hung = with_descendants(town.cluster.nodes[victim - 1].postgres.pid)
    send(hung, SIGSTOP)
    try:
        for voter, node in zip(voters, others, strict=True):
            assert (await voter.cast(election, node)).status == 201
        assert (await town.leader()) != victim
    finally:
        send(hung, SIGCONT)
    await asyncio.to_thread(town.cluster.wait_ready)
    assert await town.cast_count(election.id) == 2
    assert await town.agrees()


async def test_a_stopped_process_is_replaced_and_ends_when_it_goes_on(town: Town) -> None:
    """Trap 22 with real processes: the leader's is stopped with its locks held, and a second one is started for it."""
    voter = await town.voter()
    election = await town.opened([voter])
    await town.ready_to_cast(voter, election)
    victim = await town.leader()
    node, epoch = town.cluster.nodes[victim - 1], writer_epoch(town, victim)
    stopped = [node.ledger_pid]
    send(stopped, SIGSTOP)
    with second_process(node) as second:
        try:
            await until(lambda: writer_epoch(town, victim) > epoch)
            assert (await town.cast(voter, election, victim)).status == 201
        finally:
            send(stopped, SIGCONT)
        await until(lambda: not node.ledger_pid)
        assert second.poll() is None, "the one that replaced it lives on"
    node.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)
    assert await town.cast_count(election.id) == 1
    assert await town.agrees()


def writer_epoch(town: Town, number: int) -> int:
    with psycopg.connect(town.cluster.nodes[number - 1].settings.dsn) as connection:
        row = connection.execute("select epoch from ledger_state").fetchone()
    assert row is not None
    return int(row[0])


@contextmanager
def second_process(node: ClusterNode) -> Iterator[subprocess.Popen[bytes]]:
    """Another ledger process of the node, with its database and its state file. The first one has its port."""
    environment = {**node.environment, "BALLOT_LISTEN": f"127.0.0.1:{free_port()}"}
    with node.log.open("ab") as log:
        process = subprocess.Popen(node_command(), env=environment, stdout=log, stderr=log)
    try:
        yield process
    finally:
        stop_all(process)


async def test_a_node_without_a_majority_answers_503_and_loses_nothing(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    body = await town.ready_to_cast(voter, election)
    for node in town.cluster.nodes[1:]:
        node.kill_ledger()
    told = await town.ask("POST", "/api/votes", body=body)
    assert told.status == 503 and int(told.headers["Retry-After"]) >= 1
    for node in town.cluster.nodes[1:]:
        node.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)
    await voter.accept(election, (await town.cast(voter, election)).json())
    assert await town.cast_count(election.id) == 1


async def test_voting_goes_on_without_redis(town: Town) -> None:
    """Redis holds codes, sessions and locks; none of them is what keeps a ballot from counting twice."""
    voter = await town.voter(password=True)
    election = await town.opened([voter])
    await voter.ask_credential(election)
    town.cluster.redis.stop()
    try:
        ballots = [sealed(voter, election, option) for option in range(3)]
        outcomes = await asyncio.gather(*(outcome(town, body, node) for node, body in enumerate(ballots)))
        login = {"email": voter.account.email, "password": PASSWORD}
        assert (await town.ask("POST", "/api/auth/login", body=login)).status == 503
    finally:
        town.cluster.redis.start()
    assert sorted(outcomes) == ["AlreadyCast", "AlreadyCast", "recorded"]
    assert await town.cast_count(election.id) == 1


async def test_everybody_is_invited_once_though_the_leader_is_killed_on_the_way(town: Town) -> None:
    title = f"Election {next(town.numbers)}"
    election = await town.organiser.draft(title, [FRUIT], language="fr")
    people = [f"invited{n}@example.org" for n in range(MORE_THAN_A_BATCH)]
    await town.organiser.upload_roll(election, people)
    await town.organiser.mail(election, "invitation")
    await until(lambda: bool(town.letters(title)))
    victim = town.cluster.nodes[await town.leader() - 1]
    victim.kill_ledger()
    found = await mail_counts(town, election, MORE_THAN_A_BATCH - BATCH)
    victim.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)
    got = Counter(str(message["To"]) for message in town.letters(title))
    assert max(got.values()) == 1, "somebody got two"
    assert set(got) <= set(people)
    # At most the claim that died with the leader is in doubt, and every other voter has mail.
    in_doubt = found.get("sending", 0) + found.get("unknown", 0)
    assert in_doubt <= BATCH and found["sent"] + in_doubt == MORE_THAN_A_BATCH
    assert len(got) >= found["sent"]
    assert str(town.letters(title)[0]["Subject"]) == f"Invitation à voter : {title}"


async def test_with_the_leader_killed_during_a_vote_nothing_is_lost_and_the_meeting_goes_on(town: Town) -> None:
    chair, members = await called(town, 4)
    votes = [await chair.add_vote(motion(text)) for text in ("Before?", "After?")]
    await chair.begin()
    await town.caught_up()
    await asyncio.gather(*(member.arrive() for member in members))
    node = town.cluster.nodes[await town.leader() - 1]
    try:
        async with hall_of(members) as hall:
            for vote in votes:
                await town.organiser.open(vote)
                ballot = await hall.news()
                casting = [asyncio.ensure_future(member.vote(ballot, YES)) for member in members]
                await asyncio.wait(casting, return_when=asyncio.FIRST_COMPLETED)
                node.kill_ledger()
                await asyncio.gather(*casting)
                await town.organiser.close(vote)
                assert (await hall.news()).outcome[0]["counted"] == len(members)
        await chair.end()
    finally:
        node.start()
    assert await town.agrees()
