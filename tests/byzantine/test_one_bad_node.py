"""One node of three is dishonest, in a real cluster: what it tries is refused, or changes nothing and is named."""

import asyncio
import hashlib
import os
import sys
from collections.abc import Iterable, Iterator
from contextlib import closing, suppress
from functools import partial
from signal import SIGCONT, SIGSTOP

import pytest

from ballot.client.api import NoAnswer, Refused
from ballot.client.organiser import Organiser
from ballot.client.trust import Untrusted
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.ledger.client import Answer
from ballot.ledger.errors import Unavailable
from ballot.ledger.format import rsa
from ballot.ledger.format.entry import encode_map
from ballot.ledger.format.frame import frame, u32
from ballot.ledger.format.members import membership_of
from ballot.ledger.members.orders import remove
from ballot.ledger.peers.codec import encode
from ballot.ledger.peers.wire import pack
from ballot.ledger.raft.messages import Message
from ballot.local.cluster import Cluster, ClusterNode
from ballot.schemes.blind.client import board as boards
from ballot.voting import commands as c
from ballot.voting.definitions import document
from ballot.voting.events import PrivateErased
from tests.byzantine.cheats import COMMANDS, ENTRIES, FRAMES, Target
from tests.byzantine.dishonest import CLING, IGNORE, KEEP, SPOIL, STOP_KEEPING, append, append_raw
from tests.chaos.machines import send
from tests.support.api.streams import scrape
from tests.support.attacks.base import as_defined
from tests.support.held import logged
from tests.support.ledgers import submitted
from tests.support.town import PASSWORD, Town, running_town
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.cluster

BAD = 1
TRIES = 5


class OneBadNode(ClusterNode):
    def start_ledger(self) -> None:
        if self.number == BAD:
            self._ledger = self._spawn([sys.executable, "-m", "tests.byzantine.dishonest"])
        else:
            super().start_ledger()


class BadCluster(Cluster):
    node_type = OneBadNode
    needs_restart = False


@pytest.fixture(scope="module")
def bad_town() -> Iterator[Town]:
    yield from running_town(BadCluster, BALLOT_DRILLS="1")


@pytest.fixture
def town(bad_town: Town) -> Town:
    """After a new start no node knows who was barred, and the dishonest one has forgotten its plans."""
    cluster = bad_town.cluster
    if cluster.needs_restart:
        for node in cluster.nodes:
            node.kill_ledger()
        cluster.revive()
        cluster.wait_ready()
        cluster.needs_restart = False
    return bad_town


async def lead(town: Town, number: int) -> ClusterNode:
    """Hands leadership on until this node has it."""

    async def leads() -> bool:
        leader = await town.leader()
        if leader != number:
            client = town.cluster.nodes[leader - 1].client()
            try:
                with suppress(Unavailable):  # It leads no longer.
                    await client.drill(leader, "hand-over")
            finally:
                client.close()
        return leader == number

    await until(leads)
    return town.cluster.nodes[number - 1]


async def as_bad_leader(town: Town, command: bytes) -> Answer:
    """Has the dishonest node carry out one of its own commands.

    On a busy machine it can lose the lead at any moment. An honest leader refuses the command, so it is sent again.
    """
    async with asyncio.timeout(PATIENCE_S):
        while True:
            answer = await submitted(await lead(town, BAD), command)
            if answer.refusal != "MalformedCommand":
                return answer


@pytest.mark.extended
def test_a_leader_that_swaps_ballots_on_the_board_is_replaced_and_so_is_its_board(town: Town) -> None:
    """On a busy machine it may lose its office before it gets to the board: then there is another election."""
    town.cluster.needs_restart = True
    assert any(town.run(is_swapped_and_rejected(town)) for _ in range(TRIES))
    assert "no confidence" in town.cluster.nodes[1].log.read_text()


async def is_swapped_and_rejected(town: Town) -> bool:
    await town.all_applied()
    earlier = await town.audit()  # Other tests leave their cheats in the log.
    voters = [await town.voter() for _ in range(3)]
    election = await town.opened(voters)
    for voter in voters:
        await town.vote(voter, election, first=1)
    await lead(town, BAD)
    await town.counted(election.id)
    results = await town.organiser.results(election.id)
    assert results["tally"]["questions"][0]["rounds"][0]["votes"]["0"] == 3 and results["final"]
    names = await boards.names(voters[0].account.api, election.id)
    assert all(voter.is_published(election, names) for voter in voters)
    found = {finding.name for finding in (await town.audit()).findings if finding not in earlier.findings}
    assert found <= {"BoardDisputed", "CredentialsMinted"}
    return "BoardRejected" in [entry.kind for entry in await town.entries() if entry.index > earlier.entries]


async def test_every_cheat_ends_as_promised_while_the_elections_finish_rightly(town: Town) -> None:
    voters = [await town.voter() for _ in range(3)]
    counted, going_on = [await town.opened(voters) for _ in range(2)]
    for voter in voters[:2]:
        for election in (counted, going_on):
            await town.vote(voter, election, first=1)
    await lead(town, 2)
    await town.organiser.close(counted.id)
    await town.attested(counted.id)
    own, cast = town.cluster.nodes[BAD - 1].settings.node_settings().keys.rsa, voters[0].fill_in(going_on, [[0]])
    scene = Target(await town.entries(), going_on.id, counted.id, cast, BAD, own, own)
    await forwarded(town, scene)
    await told(town)
    void = await appended(town, scene)
    await lead(town, 2)
    await town.vote(voters[2], going_on, first=1)
    await town.organiser.close(going_on.id)
    for election, votes in ((counted, 2), (going_on, 3)):
        results = await town.attested(election.id)
        assert results["tally"]["ballots"] == {"published": votes, "valid": votes, "invalid": 0}
    await town.caught_up()
    for node in town.cluster.nodes[1:]:
        broken = {one["index"]: one["rule"] for one in logged([node.log], event="an entry breaks a rule")}
        assert void.items() <= broken.items()
    found = {(one.index, one.name): one.led_by for one in (await town.audit()).findings}
    assert {place: found.get(place) for place in void.items()} == dict.fromkeys(void.items(), BAD)


async def together(node: ClusterNode, commands: Iterable[bytes]) -> list[Answer]:
    """What becomes of commands that are all under way at once."""
    client = node.client()
    try:
        return await asyncio.gather(*map(client.submit, commands))
    finally:
        client.close()


async def forwarded(town: Town, scene: Target) -> None:
    """Each command of the table, through the dishonest node to an honest leader."""
    await lead(town, 2)
    made = [make(scene) for _, make in COMMANDS.values()]
    encoded = [command if isinstance(command, bytes) else c.encode_command(command) for command in made]
    ends = await together(town.cluster.nodes[BAD - 1], encoded)
    refusals = {name: end.refusal for name, end in zip(COMMANDS, ends, strict=True)}
    assert refusals == {name: refusal for name, (refusal, _) in COMMANDS.items()}


async def told(town: Town) -> None:
    """Each frame of the table, under the dishonest node's certificate, to the leader."""
    stolen, leading = town.cluster.nodes[BAD - 1].settings.node_settings().tls, town.cluster.nodes[1]
    context = stolen.context(server=False)
    term = (await town.status(2)).term

    async def is_refused(name: str, before: int) -> bool:
        """It is sent again and again: another connection may replace this one, and the leader may change."""
        said, make = FRAMES[name]
        await lead(town, 2)
        message = make(BAD, 2, (await town.status(2)).term)
        with suppress(OSError):
            _, writer = await asyncio.open_connection(*leading.settings.listen, ssl=context, server_hostname="node-2")
            writer.write(pack([0, encode(message) if isinstance(message, Message) else message, []]))
            await writer.drain()
            writer.close()
        return leading.log.read_text().count(said) > before

    for name, (said, _) in FRAMES.items():
        await until(partial(is_refused, name, leading.log.read_text().count(said)))
    assert (await town.status(2)).term < term + 100


async def appended(town: Town, scene: Target) -> dict[int, str]:
    """Each event of the table, by the dishonest node as leader: the rule that it breaks, by its entry."""
    ends = [await as_bad_leader(town, append(make(scene))) for _, make in ENTRIES.values()]
    assert not [end.refusal for end in ends if end.refusal]
    return {end.index: rule for end, (rule, _) in zip(ends, ENTRIES.values(), strict=True)}


async def test_no_honest_node_confirms_a_void_opening(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    real = [entry for entry in await town.entries() if entry.kind == "ElectionOpened"][-1]
    false = as_defined(document.decode(real.fields["definition"]) | {"k": 1})
    void = await as_bad_leader(town, append_raw(real.kind, encode_map(real.fields | false)))
    await town.caught_up()
    with closing(town.cluster.nodes[BAD - 1].client()) as client:
        for node in (2, 3):
            assert await client.call("at", [node, "opening", [election.id, real.index]])
            assert not await client.call("at", [node, "opening", [election.id, void.index]])
    with pytest.raises(Refused, match="UnknownElection"):
        await voter.log.confirm_opening(election.id, false["eid"])


async def election_with_spoilt_ballot(town: Town, voter: Voter) -> TrustedElection:
    """Returns an election in which the leader has spoilt her ballot, and she has rejected its receipt.

    If another node takes the lead first and records the ballot honestly, there is another election.
    """
    for _ in range(TRIES):
        election = await town.opened([voter])
        await town.ready_to_cast(voter, election)
        assert (await as_bad_leader(town, SPOIL)).refusal == "Spoiling"
        answer = (await town.cast(voter, election, first=1)).json()
        try:
            await voter.accept(election, answer)
        except Untrusted as error:
            assert "the receipt is for another ballot" in str(error)
            return election
        await town.organiser.close(election.id)
        results = await town.attested(election.id)
        assert results["tally"]["ballots"]["valid"] == 1, "she accepted the receipt of a spoilt ballot"
    pytest.fail("the dishonest node never led long enough to spoil a ballot")


async def test_a_leader_that_spoils_a_ballot_takes_nobodys_vote(town: Town) -> None:
    """The voter gets no good receipt, and casts the same ballot again once another node leads."""
    voter = await town.voter()
    election = await election_with_spoilt_ballot(town, voter)
    await lead(town, 2)
    await town.vote(voter, election, first=1)
    await town.organiser.close(election.id)
    results = await town.attested(election.id)
    assert results["tally"]["questions"][0]["rounds"][0]["votes"]["0"] == 1
    assert results["tally"]["ballots"] == {"published": 1, "valid": 1, "invalid": 0}
    assert "BoardCountDiffers" in {finding.name for finding in (await town.audit()).findings}


async def test_a_leader_that_keeps_a_ballot_to_itself_is_not_followed(town: Town) -> None:
    """It sends the entry without the ballot, as if that were erased. The vote is recorded by the next leader."""
    voter = await town.voter()
    election = await town.opened([voter])
    await town.ready_to_cast(voter, election)
    assert (await as_bad_leader(town, KEEP)).refusal == "Keeping"

    async def is_recorded() -> bool:
        try:
            return bool(await voter.accept(election, (await voter.cast(election, 1)).json()))
        except NoAnswer, Refused:
            return False

    await until(is_recorded)
    assert await town.leader() != BAD
    send([town.cluster.nodes[BAD - 1].ledger_pid], STOP_KEEPING)
    await town.organiser.close(election.id)
    results = await town.attested(election.id)
    assert results["tally"]["ballots"] == {"published": 1, "valid": 1, "invalid": 0}


@pytest.mark.parametrize("kind", ["NodeRemoved", "ClusterRecovered"])
async def test_no_node_makes_itself_the_majority(town: Town, kind: str) -> None:
    """It orders that another leaves, and appends it as leader: the others follow another leader and stay members."""
    before = membership_of(town.cluster.genesis.fields)
    client = town.cluster.nodes[BAD - 1].client()
    try:
        for other in (2, 3):
            assert (await client.order(remove(other))).refusal == "MembersNotAgreed"
        await lead(town, BAD)
        said = await client.submit(append_raw(kind, encode_map(before.without(3).to_fields())), timeout_s=PATIENCE_S)
        assert said.refusal == "MalformedCommand", "the next leader was asked, and is honest"
    finally:
        client.close()
    assert await town.leader() != BAD
    await town.account()
    await town.caught_up()
    for node in (1, 2, 3):
        assert (await town.status(node)).voters == [1, 2, 3]


async def test_whoever_leaves_takes_nobody_else_along(town: Town) -> None:
    """A node names the private parts of all accounts with those of one: the others still log in."""
    leaving, staying = [await town.account(password=True) for _ in range(2)]
    entries = await town.entries(staying.api.index)
    parts = [c.Part(one.index, one.kind) for one in entries if one.kind == "UserRegistered"]
    tag = town.cluster.nodes[0].settings.vault().address_tag(leaving.email)
    command = c.EraseUser(os.urandom(16), tag, [], [], parts)
    named = [(part.index, part.kind) for part in parts]
    erasure = PrivateErased(
        user=leaving.id, by=b"", kind="", reason="person", first=0, last=0, elections=[], parts=named
    )
    bad = town.cluster.nodes[BAD - 1]
    await lead(town, 2)
    assert (await submitted(bad, c.encode_command(command))).refusal == "MalformedCommand"
    assert not (await as_bad_leader(town, append(erasure))).refusal
    await town.all_applied()
    await staying.api.ask("POST", "/api/auth/login", {"email": staying.email, "password": PASSWORD})
    logs = [node.log for node in town.cluster.nodes]
    await until(lambda: all("an erasure named others' private parts" in log.read_text() for log in logs))


async def test_a_node_that_counts_otherwise_makes_the_election_disputed_and_nothing_stops(town: Town) -> None:
    """Its attestation of another count is signed with its own key, and comes before its own process can attest."""
    leader = await town.leader()
    number = 2 if leader == 3 else 3  # Not the first node, which is asked first.
    voter = await town.voter()
    election = await town.opened([voter])
    await town.vote(voter, election, first=leader - 1)
    node = town.cluster.nodes[number - 1]
    send([node.ledger_pid], SIGSTOP)
    try:
        await town.counted(election.id)
        digest = hashlib.sha256(b"another count").digest()
        own = node.settings.node_settings().keys.rsa
        signature = rsa.sign(own, frame("attest", election.eid, u32(number), digest))
        attest = c.encode_command(c.AttestCount(election.id, number, digest, signature))
        assert not (await submitted(town.cluster.nodes[leader - 1], attest)).refusal
    finally:
        send([node.ledger_pid], SIGCONT)
    await asyncio.to_thread(town.cluster.wait_ready)
    results = await town.attested(election.id)
    assert results["disputed"] and (await town.organiser.election(election.id))["disputed"]
    assert [one["node"] for one in results["attestations"] if not one["agrees"]] == [number]
    report = await town.audit()
    (finding,) = [one for one in report.findings if one.name == "TallyDisputed"]
    assert finding.detail.startswith(f"node {number} attests another count than the published one; ")
    assert finding.detail.endswith("the count made here is the published one")
    (found,) = [one for one in report.elections if one.eid == election.eid.hex()]
    assert found.disputed and found.dissenting == [number]
    await town.caught_up()
    for one in town.cluster.nodes:
        assert "ballot_elections_disputed 1.0" in await scrape(town, one.number)
    another = await town.opened([voter])
    assert await town.vote(voter, another), "the ledger goes on"


@pytest.fixture
def own_town() -> Iterator[Town]:
    """A node that has led terms without being elected may not catch up again, even after a restart."""
    yield from running_town(BadCluster, BALLOT_DRILLS="1")


@pytest.mark.extended
async def test_a_leader_that_does_not_close_on_time_loses_the_lead_and_cannot_take_it_back(own_town: Town) -> None:
    """It also stops speaking to one follower, so that only the other one knows who leads."""
    town = own_town
    voter = await town.voter(first=1)
    election = await town.draft([voter])
    assert (await as_bad_leader(town, CLING)).refusal == "Clinging"
    closes = town.deadline()
    await town.organiser.amend(election, {"closes_at": closes.isoformat()})
    await town.organiser.open(election)
    await town.caught_up()
    await town.vote(voter, await voter.fetch_election(election), first=1)
    assert (await submitted(town.cluster.nodes[BAD - 1], IGNORE)).refusal == "Ignoring"
    await town.advance_clock(closes)
    await until(lambda: "does not open or close an election on time" in town.cluster.nodes[1].log.read_text())
    watching = Organiser(voter.account.api)
    await watching.wait_for(election, ["tallied"], PATIENCE_S)
    assert (await watching.results(election))["tally"]["ballots"] == {"published": 1, "valid": 1, "invalid": 0}
    assert (await town.status(BAD)).term > (await town.status(2)).term, "it goes on trying"
    assert 'ballot_ledger_disputes_total{of="leader"} 1.0' in await scrape(town, 2)
