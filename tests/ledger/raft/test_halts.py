"""What no scenario may show: a core that stops, and input that it must refuse whole."""

import random
from contextlib import suppress
from dataclasses import replace

import pytest

from ballot.ledger.raft.belief import MAX_TERM_STEP, Lie
from ballot.ledger.raft.messages import (
    Append,
    Conf,
    Halt,
    HardState,
    Heartbeat,
    HeartbeatReply,
    NotLeader,
    Overloaded,
    VoteReply,
)
from tests.support.raft import BrokenChain, Cluster, Item, make_item, seal


def cluster(size: int = 3, **settings: int) -> Cluster:
    """Node 1 leads term 1, and everyone has applied its no-op at 2."""
    made = Cluster(lambda node: random.Random(node), settings=settings)
    made.found(Conf(tuple(range(1, size + 1))))
    made.time_out_now(1)
    made.stabilize()
    for _ in range(2):
        made.tick(1)
    made.stabilize()
    return made


def append(term: int, prev: Item, *entries: Item) -> Append:
    return Append(3, 2, term, prev.index, prev.term, 0, entries)


def test_a_commit_index_beyond_the_log_halts_at_the_start() -> None:
    made = cluster()
    made.crash(2)
    made.disks[2].hard = HardState(1, 1, 9)
    with pytest.raises(Halt, match="beyond the last entry"):
        made.nodes[2].start()


def test_a_leader_that_contradicts_what_was_committed_is_refused() -> None:
    made = cluster()
    genesis = made.disks[2].item(1)
    with pytest.raises(Lie, match="at or below commit"):
        made.deliver(append(2, genesis, seal(genesis, 2, "other")))


def test_a_second_leader_in_the_same_term_is_refused() -> None:
    made = cluster()
    with pytest.raises(Lie, match="two leaders in term 1"):
        made.deliver(Heartbeat(2, 1, 1, 0, 0))


def test_of_an_append_whose_chain_is_broken_nothing_is_kept() -> None:
    made = cluster()
    made.cut = {(1, 2)}
    made.propose(1, ["x"])
    last = made.disks[2].item(2)
    good = seal(last, 2, "good")
    bad = replace(make_item("another log", 4, 2, "bad"), term=2)
    with pytest.raises(BrokenChain):
        made.deliver(append(2, last, good, bad))
    assert made.nodes[2].core.log.last_index == 2


def test_an_overloaded_leader_refuses_and_recovers() -> None:
    made = cluster(max_uncommitted_bytes=20)
    made.propose(1, ["x" * 30])
    with pytest.raises(Overloaded):
        made.propose(1, ["y"])
    made.stabilize()
    made.propose(1, ["y"])
    made.stabilize()
    assert [item.command for item in made.acknowledged] == ["x" * 30, "y"]


def test_a_follower_names_the_leader_it_knows() -> None:
    made = cluster()
    with pytest.raises(NotLeader) as refusal:
        made.propose(2, ["x"])
    assert refusal.value.hint == 1


def test_a_leader_whose_entries_were_refused_is_followed_no_more() -> None:
    made = cluster()
    last = made.disks[2].item(2)
    with pytest.raises(BrokenChain):
        made.deliver(append(2, last, replace(make_item("another log", 3, 2, "bad"), term=2)))
    made.deliver(Heartbeat(3, 2, 2, 0, 0))
    assert made.nodes[2].core.leader == 0
    made.deliver(Heartbeat(1, 2, 3, 0, 0))
    assert made.nodes[2].core.leader == 1


def test_who_was_left_as_a_leader_does_not_disturb_the_next_one() -> None:
    made = cluster()
    for node in (2, 3):
        made.nodes[node].core.belief.refuse(1, 1)
        made.deliver(Heartbeat(1, node, 1, 0, 0))
    made.time_out_now(2)
    made.stabilize()
    assert made.nodes[2].core.role == "leader"
    made.deliver(Heartbeat(1, 2, 1, 0, 0))
    assert made.nodes[2].core.leader == 2


def test_entries_of_a_later_term_than_their_sender_s_are_refused() -> None:
    made = cluster()
    last = made.disks[2].item(2)
    with pytest.raises(Lie, match="later term"):
        made.deliver(append(2, last, seal(last, 3, "from the future")))


def test_one_member_cannot_use_up_the_terms() -> None:
    made = cluster()
    with pytest.raises(Lie, match="far beyond"):
        made.deliver(HeartbeatReply(3, 1, 2**63 - 1, 0))
    assert (made.nodes[1].core.term, made.nodes[1].core.role) == (1, "leader")


def test_a_node_that_has_a_leader_follows_no_jump_of_terms() -> None:
    with pytest.raises(Lie, match="far beyond"):
        cluster().deliver(Heartbeat(3, 2, 3 * MAX_TERM_STEP, 0, 0))


def test_two_nodes_whose_terms_a_third_drove_apart_elect_a_leader_without_it() -> None:
    made = cluster()
    for step in (1, 2, 3):
        made.deliver(VoteReply(3, 1, step * MAX_TERM_STEP, False))
    made.crash(3)
    for node in (1, 2) * 100:
        made.tick(node)
        with suppress(Lie):
            made.stabilize()
    assert sorted(made.nodes[node].core.role for node in (1, 2)) == ["follower", "leader"]


def test_no_number_of_steps_leads_beyond_the_highest_term_of_the_moment() -> None:
    made = cluster()
    made.nodes[1].core.belief.highest_term = lambda: 100
    made.deliver(VoteReply(3, 1, 100, False))
    with pytest.raises(Lie, match="far beyond"):
        made.deliver(VoteReply(3, 1, 101, False))
