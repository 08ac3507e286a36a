"""One dishonest node: each cheat of the table alone, judged by the rules, the decisions and the core."""

import random
from contextlib import suppress
from functools import cache

import pytest

from ballot.client.trust import Untrusted
from ballot.ledger.decision import Refusal
from ballot.ledger.format.entry import EntryError
from ballot.ledger.peers.codec import CodecError, decode, encode
from ballot.ledger.raft.belief import Lie
from ballot.ledger.raft.core import LEADER
from ballot.ledger.raft.messages import Append, Heartbeat, Message, PreVote, PreVoteReply, Vote, VoteReply
from ballot.replay.rebuild.memory import PublicState
from ballot.schemes.blind.voting.primitives import public_operation
from ballot.schemes.blind.voting.signatures import BlindError
from ballot.voting import commands as c
from ballot.voting.election.book import happens
from ballot.voting.rules import check
from tests.byzantine.cheats import ANSWERS, COMMANDS, ENTRIES, FRAMES, Target
from tests.sim.node import Node, SimMachine
from tests.sim.opening import flat, opening
from tests.world.cluster import Scene
from tests.world.courses import until_judged
from tests.world.election import ELECTION
from tests.world.keys import key, long_key
from tests.world.life import VOTING_US, Ledger, Life, refused
from tests.world.log import chain

BAD = 2


@cache
def ledger() -> tuple[Ledger, Target]:
    """An election that was counted, and one that is open."""
    counted, going_on, made = Life("counted", attested=True), Life("going on"), Ledger()
    until_judged(counted, made)
    made.record_all([*going_on.people(), *going_on.drafting(), *going_on.opening(), *going_on.voting()])
    cast = going_on.body(going_on.voters[0])
    scene = Target(made.entries, going_on.election, counted.election, cast, BAD, key(f"node{BAD}"), long_key(2))
    return made, scene


@cache
def public_state() -> PublicState:
    seen = PublicState()
    for entry in ledger()[0].entries:
        seen.apply(entry)
    return seen


@pytest.mark.parametrize("name", COMMANDS)
def test_what_a_node_forwards_is_refused(name: str) -> None:
    made, scene = ledger()
    refusal, make = COMMANDS[name]
    command = make(scene)
    encoded = command if isinstance(command, bytes) else c.encode_command(command)
    decision = SimMachine(flat(made.state)).decide_forwarded(encoded, VOTING_US)
    assert isinstance(decision, Refusal) and decision.name == refusal, decision


def test_a_forwarded_credential_needs_the_signature_of_the_registrar() -> None:
    life, signature = Life(), b"s" * 384
    machine = SimMachine(flat(life.until("open").state))
    signed = public_operation(life.registrar, int.from_bytes(signature, "big"))
    for blinded, is_refused in ((signed, False), (signature, True), (b"", True)):
        command = c.encode_command(life.issue(life.voters[0], blinded=blinded, blind_sig=signature))
        assert isinstance(machine.decide_forwarded(command, VOTING_US), Refusal) == is_refused


def test_a_leader_opens_no_election_whose_definition_names_another_roll() -> None:
    refused(Life().until("draft"), Life().open(root=bytes(32)), "BadDefinition")


@pytest.mark.parametrize("name", ENTRIES)
def test_what_a_node_appends_as_leader_is_void(name: str) -> None:
    made, scene = ledger()
    rule, make = ENTRIES[name]
    [entry] = chain(happens(make(scene)), after=made.entries[-1])
    assert check(made.state, entry) == rule
    seen = public_state()
    before = seen.digest()
    seen.apply(entry)
    assert seen.digest() == before


def leader() -> Node:
    """Node 1 of three, which the others voted for."""
    node = Node(1, opening(3), lambda: 0.0, random.Random(1))
    node.start({"election_ticks": 10, "heartbeat_ticks": 2})
    node.clock.follow(1, (1, 2, 3))
    core = node.core
    while core.leadership is None:
        core.tick()
        ready = core.ready()
        if ready.write is not None:
            node.disk.carry_out(ready.write)
            core.appended(ready.write.token)
            ready.send += core.ready().send
        for asked in ready.send:
            if isinstance(asked, PreVote | Vote):
                reply = PreVoteReply if isinstance(asked, PreVote) else VoteReply
                core.step(reply(asked.to, 1, asked.term, True))
    return node


@pytest.mark.parametrize("name", FRAMES)
def test_what_a_node_says_to_its_peers_is_refused_and_stops_nobody(name: str) -> None:
    said, make = FRAMES[name]
    core = leader().core
    term, message = core.term, make(BAD, 1, core.term)
    with pytest.raises((CodecError, EntryError, Lie), match=said):
        core.step(decode(encode(message) if isinstance(message, Message) else message, BAD, 1))
    assert (core.term, core.role) == (term, LEADER)


def test_a_leader_that_hears_a_false_claim_again_and_again_stays_the_leader_in_its_own_eyes() -> None:
    """Else it would forget what is in flight, and record a ballot twice."""
    core = leader().core
    core.ready()
    for _ in range(3):
        with suppress(Lie):
            core.step(Heartbeat(BAD, 1, core.term, 0, 0))
    assert (core.role, core.leader, core.ready().soft) == (LEADER, 1, None)


def test_a_barred_node_neither_leads_nor_ends_the_term_of_another() -> None:
    core = leader().core
    core.belief.barred, later = BAD, core.term + 1
    for message in (
        Heartbeat(BAD, 1, later, 0, 0),
        Vote(BAD, 1, later, 1 << 20, later, True),
        VoteReply(BAD, 1, later, False),
        PreVoteReply(BAD, 1, later, False),
    ):
        core.step(message)
    assert (core.role, core.term) == (LEADER, later - 1)
    assert core.leadership and core.leadership.furthest() == 3, "and nobody hands over to it"


def test_a_follower_takes_entries_from_nobody_but_the_leader_it_knows() -> None:
    """Else it would hold, under one index and term, another entry than the leader and everybody else."""
    node = Node(3, opening(3), lambda: 0.0, random.Random(1))
    node.start({"election_ticks": 10, "heartbeat_ticks": 2})
    core = node.core
    core.step(Heartbeat(1, 3, 1, 0, 0))
    last = core.log.last_index
    with pytest.raises(Lie, match="two leaders"):
        core.step(Append(BAD, 3, 1, last, core.log.last_term, 0, [node._seal(core.log.last, 1, None)]))
    assert (core.leader, core.log.last_index) == (1, last)


def test_whoever_claims_to_lead_first_does_not_keep_a_follower_from_whom_it_voted_for() -> None:
    node = Node(3, opening(3), lambda: 0.0, random.Random(1))
    node.start({"election_ticks": 10, "heartbeat_ticks": 2})
    core = node.core
    core.step(Vote(1, 3, 1, core.log.last_index, core.log.last_term))
    core.step(Heartbeat(BAD, 3, 1, 0, 0))
    for sender in (1, BAD):
        core.step(Heartbeat(sender, 3, 1, 0, 0))
    core.step(Heartbeat(1, 3, 1, 0, 0))
    assert core.leader == 1


@pytest.mark.parametrize("name", ANSWERS)
async def test_what_a_node_answers_to_a_voter_is_not_believed(name: str) -> None:
    step, says, untrue = ANSWERS[name]
    asking = Scene()
    asking.cluster.open()
    with pytest.raises((Untrusted, BlindError), match=says):
        if step == "election":
            asking.line.spoil = untrue
        election = await asking.voter.fetch_election(ELECTION)
        if step == "credential":
            asking.line.spoil = untrue
        await asking.ready()
        asking.voter.fill_in(election, [[0]])
        await asking.voter.accept(election, await asking.cast(election) | untrue)
