"""Nothing is appended that a member would skip, and a node that is away holds back only what it does not know."""

from unittest.mock import AsyncMock, Mock

import pytest

from ballot.ledger import cluster_version
from ballot.ledger.cluster_version import OLDEST, ClusterVersion, VersionGate
from ballot.ledger.decision import Known, NewEvent, Refusal
from ballot.ledger.peers.codec import CodecError, decode_tell
from ballot.ledger.raft.messages import Conf, Heartbeat, PreVote, Vote

EVENTS = [NewEvent("Note", b"")]
VERSION = OLDEST + 1


@pytest.fixture(autouse=True)
def next_release(monkeypatch):
    monkeypatch.setattr(cluster_version, "VERSION", VERSION)


def cluster(connected=(2, 3), learners=(), stored=None):
    version = ClusterVersion(1, lambda: Conf((1, 2, 3), learners), lambda: connected, AsyncMock())
    version.restore(stored or {})
    return version


async def gate(version, decision=EVENTS):
    """A command is the version that it needs."""
    machine = Mock(prepare=AsyncMock(), version_needed=lambda command, events=(): command[0])
    machine.decide = machine.decide_forwarded = lambda command, now_us: decision
    made = VersionGate(machine, version)
    await made.prepare([])
    return made


async def test_a_new_feature_waits_for_the_last_node():
    version, new, old = cluster(), bytes([VERSION]), bytes([OLDEST])
    assert "nodes 2, 3" in (await gate(version)).decide(new, 0).detail
    await version.hear(2, [[2, VERSION]])
    mixed = await gate(version)
    for decide in (mixed.decide, mixed.decide_forwarded):
        assert decide(old, 0) == EVENTS
        assert (decide(new, 0).name, decide(new, 0).detail[-6:]) == ("UpgradeNeeded", "node 3")
    await version.hear(3, [[3, VERSION + 1]])
    assert (version.current, (await gate(version)).decide(new, 0)) == (VERSION, EVENTS)


async def test_what_is_recorded_already_is_not_refused():
    assert (await gate(cluster(), Known(7))).decide(bytes([VERSION]), 0) == Known(7)


async def test_a_version_is_stored_once_and_counts_while_its_node_is_away():
    version = cluster()
    for _ in range(2):
        await version.hear(2, [[2, VERSION]])
    version._store.assert_awaited_once_with(2, VERSION)
    assert cluster(connected=(), stored={2: VERSION, 3: VERSION}).current == VERSION


@pytest.mark.parametrize(("connected", "expected"), [((2,), VERSION), ((2, 3), OLDEST)])
async def test_a_peer_speaks_only_for_a_node_that_is_away(connected, expected):
    version = cluster(connected)
    await version.hear(2, [[2, VERSION], [3, VERSION]])
    assert version.current == expected


async def test_a_node_from_before_the_last_release_stops_all_commands_only_while_it_runs():
    connected, command = [2, 3], bytes([1])
    version = cluster(connected)
    await version.hear(3, [[3, OLDEST - 1]])
    refusal = (await gate(version)).decide(command, 0)
    assert refusal == Refusal(
        "UpgradeNeeded", "nothing can be recorded until the operator has upgraded or stopped node 3"
    )
    assert (await gate(version)).before_sending(3, command) == refusal
    connected.remove(3)
    assert (await gate(version)).decide(command, 0) == EVENTS


def test_a_version_that_was_stored_before_all_nodes_were_upgraded_is_forgotten():
    assert cluster(stored={2: OLDEST - 1, 3: OLDEST - 1}).current == OLDEST


async def test_a_node_from_before_the_last_release_gets_no_vote():
    version = cluster()
    await version.hear(3, [[3, OLDEST - 1]])

    def admitted(sender):
        return [version.admits(Mock(kind, sender=sender)) for kind in (PreVote, Vote, Heartbeat)]

    assert (admitted(2), admitted(3)) == ([True, True, True], [False, False, True])
    await version.hear(3, [[3, VERSION]])
    assert all(admitted(3))


def test_an_older_learner_does_not_become_a_voter():
    upgraded = {2: VERSION, 3: VERSION}
    assert cluster((2, 3), (4,), upgraded).current == VERSION
    assert cluster((2, 3, 4), (4,), upgraded).current == OLDEST
    assert "upgrade it" in cluster((2, 3, 4), (4,), upgraded).too_old_to_vote(4)
    assert not cluster((2, 3, 4), (4,), upgraded | {4: VERSION}).too_old_to_vote(4)
    assert not cluster((2, 3, 4), (4,), {2: VERSION}).too_old_to_vote(4)


async def test_an_older_leader_is_not_sent_what_it_would_misunderstand():
    mixed = await gate(cluster(stored={2: VERSION}))
    assert mixed.before_sending(3, bytes([VERSION])).name == "UpgradeNeeded"
    assert mixed.before_sending(3, bytes([OLDEST])) is None
    assert mixed.before_sending(2, bytes([VERSION])) is None
    unknown, wrong = Refusal("MalformedCommand", "not a command: x"), Refusal("MalformedCommand", "a part is wrong")
    assert mixed.explain(3, unknown).name == "UpgradeNeeded"
    assert (mixed.explain(2, unknown), mixed.explain(3, wrong)) == (unknown, wrong)


@pytest.mark.parametrize("body", [None, 5, [5], [[2]], [[2, "5"]], [[2, -1]], [[2, 2**63]], [[2, 5]] * 1001])
def test_a_malformed_announcement_is_refused(body):
    with pytest.raises(CodecError):
        decode_tell("versions", body)
