"""Changing members: what the leader agrees to, and what in a node follows the list in force."""

from dataclasses import replace
from types import SimpleNamespace
from typing import cast

import pytest

from ballot.ledger.clock import Clock
from ballot.ledger.decision import Known, NewEvent, Refusal
from ballot.ledger.format.entry import Entry, encode_map
from ballot.ledger.format.members import ANNOUNCED, NodeRecord
from ballot.ledger.members.changes import Members
from ballot.ledger.members.orders import add_learner, promote, remove, rotate
from ballot.ledger.peers.transport import Transport
from tests.support.membership import MEMBERS, NEW, ROTATED, TOLD, Bench, refused
from tests.world.log import follow, genesis


@pytest.fixture
def bench() -> Bench:
    return Bench()


async def test_other_commands_are_the_machines(bench: Bench) -> None:
    await bench.queue.prepare([b"one", bench.signed_by(1, promote(4)), b"two"])
    assert bench.machine.prepared == [b"one", b"two"]
    assert refused(bench.queue.decide(b"one", 0)) == "Asked: one"


def test_a_node_is_added_learns_votes_and_is_removed(bench: Bench) -> None:
    assert bench.change(add_learner(NEW)).conf.learners == (4,)
    assert bench.peers == TOLD | {4: ("db4.example", 7100)}
    assert bench.change(promote(4)).conf.voters == (1, 2, 3, 4)
    assert bench.change(remove(2)).conf.voters == (1, 3, 4)
    assert bench.peers == {3: ("c", 3), 4: ("db4.example", 7100)}


def test_the_same_change_again_is_known_by_its_entry(bench: Bench) -> None:
    bench.change(add_learner(NEW))
    assert bench.decide(add_learner(NEW)) == Known(3)
    bench.change(promote(4))
    assert bench.decide(promote(4)) == Known(5)
    bench.change(remove(4))
    assert bench.decide(remove(4)) == Known(7)


def test_a_change_is_announced_and_made_once_the_members_in_force_signed_for_that(bench: Bench) -> None:
    bench.signed = 1
    announcement = bench.carry_out(add_learner(NEW))
    agreed = {"order": add_learner(NEW), "agreed": announcement.fields["agreed"]}
    assert announcement.fields == MEMBERS.with_learner(NEW).to_fields() | {"before": 1} | agreed
    assert bench.members.current == MEMBERS
    assert bench.decide(add_learner(NEW)) == Known(2), "nobody signed yet"
    bench.signed = 2
    note = bench.covering(2)
    entry = bench.carry_out(add_learner(NEW))
    assert entry.kind == "NodeAdded"
    agreed["agreed"] = entry.fields["agreed"]
    assert entry.fields == announcement.fields | agreed | {"announced": 2, "note": note}


def test_an_announcement_is_worth_nothing_once_members_changed_otherwise(bench: Bench) -> None:
    bench.carry_out(add_learner(NEW))
    bench.change(remove(3))
    assert bench.carry_out(add_learner(NEW)).fields["before"] == 4, "it is announced anew, for other members"
    rotated = NewEvent("NodeKeyRotated", encode_map(bench.members.current.to_fields()))
    bench.log.append([follow(cast(Entry, bench.log.last), rotated)])
    assert bench.carry_out(add_learner(NEW)).kind == ANNOUNCED, "also where another leader put the same in force"


def test_two_changes_announced_side_by_side_do_not_disturb_each_other(bench: Bench) -> None:
    bench.carry_out(add_learner(NEW))
    bench.carry_out(remove(3))
    assert bench.carry_out(add_learner(NEW)).kind == "NodeAdded"
    assert bench.carry_out(remove(3)).kind == ANNOUNCED
    assert bench.carry_out(remove(3)).kind == "NodeRemoved"


def test_an_announcement_that_was_overwritten_is_made_again(bench: Bench) -> None:
    bench.carry_out(add_learner(NEW))
    bench.log.truncate(2, 1)
    bench.log.append([follow(genesis(), NewEvent("Note", encode_map({})), 2)])
    assert bench.carry_out(add_learner(NEW)).kind == ANNOUNCED


def test_what_another_leader_announced_is_announced_again(bench: Bench) -> None:
    bench.log.append([follow(genesis(), NewEvent(ANNOUNCED, encode_map(MEMBERS.with_learner(NEW).to_fields())))])
    assert bench.carry_out(add_learner(NEW)).kind == ANNOUNCED


def test_a_member_gets_new_keys_and_keeps_everything_else(bench: Bench) -> None:
    before = bench.members.current
    after = bench.change(rotate(ROTATED))
    assert after.node(2) == replace(before.node(2), ed25519=ROTATED.ed25519, rsa=ROTATED.rsa)
    assert (after.node(1), after.node(3), after.conf) == (before.node(1), before.node(3), before.conf)
    assert cast(Entry, bench.log.last).kind == "NodeKeyRotated"
    assert bench.decide(rotate(ROTATED)) == Known(3)
    assert bench.peers == TOLD


def test_keys_are_not_given_to_a_stranger_nor_under_another_name_nor_anothers(bench: Bench) -> None:
    assert "node 4 is not a member" in refused(bench.decide(rotate(NEW)))
    assert "is called" in refused(bench.decide(rotate(replace(ROTATED, name="somebody"))))
    assert "twice" in refused(bench.decide(rotate(replace(ROTATED, ed25519=MEMBERS.node(3).ed25519))))


def test_an_id_does_not_come_back(bench: Bench) -> None:
    bench.change(add_learner(NEW))
    bench.change(remove(4))
    assert "id 4 was used before" in refused(bench.decide(add_learner(NEW)))
    assert "id 1 was used before" in refused(bench.decide(add_learner(replace(NEW, id=1))))


def test_a_learner_votes_only_once_it_has_caught_up(bench: Bench) -> None:
    bench.change(add_learner(NEW))
    bench.commit = 5000
    bench.match[4] = 10
    assert refused(bench.decide(promote(4))) == "NotCaughtUp: node 4 still lacks 4990 of 5000 entries"
    bench.match[4] = 4800
    bench.connected = [2, 3]
    assert refused(bench.decide(promote(4))).startswith("NotCaughtUp"), "it is not there"
    bench.connected = [2, 3, 4]
    bench.commit, bench.match[4] = 10, 0
    assert refused(bench.decide(promote(4))).startswith("NotCaughtUp"), "it has not said a word yet"
    bench.match[4] = 1
    assert bench.change(promote(4)).conf.voters == (1, 2, 3, 4)


def test_nor_before_its_tree_is_the_one_that_a_majority_signed(bench: Bench) -> None:
    bench.change(add_learner(NEW))
    bench.match[4] = bench.commit = 2
    bench.agreeing = set()
    assert refused(bench.decide(promote(4), 1)).startswith("NotCaughtUp: node 4 has not signed")
    assert bench.asked == [4]
    bench.agreeing = {4}
    assert bench.change(promote(4)).conf.voters == (1, 2, 3, 4)


def test_a_change_that_would_leave_no_majority_is_refused(bench: Bench) -> None:
    bench.connected = [2]
    bench.change(add_learner(NEW))
    assert "while 3 cannot be reached" in refused(bench.decide(remove(2)))
    assert bench.change(remove(3)).conf.voters == (1, 2), "the one that is away may go"


def test_a_sound_voter_stays_while_another_may_be_rejoining(bench: Bench) -> None:
    bench.behind = {3}
    assert refused(bench.decide(remove(2))) == "VotersBehind: node 3 must catch up first"
    assert bench.change(remove(3)).conf.voters == (1, 2), "the one that is behind may go"


@pytest.mark.parametrize(
    "command",
    [
        add_learner(NEW)[:-1],
        promote(4) + b"x",
        promote(4).replace(b"promote", b"demoted"),
        add_learner(replace(NEW, address="nowhere")),
        add_learner(replace(NEW, rsa=b"short")),
        rotate(replace(ROTATED, rsa=bytes(384))),
        add_learner(cast(NodeRecord, SimpleNamespace(id=4, to_fields=dict))),
        remove(9),
        promote(9),
    ],
)
def test_nonsense_is_refused(bench: Bench, command: bytes) -> None:
    assert isinstance(bench.decide(command), Refusal)


def test_who_is_being_removed_is_heard_until_that_is_applied(bench: Bench) -> None:
    bench.change(remove(3), apply=False)
    assert bench.members.current.conf.voters == (1, 2)
    assert set(bench.peers) == {2, 3}
    bench.members.follow(bench.log, bench.log.last_index)
    assert set(bench.peers) == {2}


def test_who_was_removed_is_known_once_that_is_applied_and_who_is_still_to_come_is_not_among_them(bench: Bench) -> None:
    bench.change(remove(3), apply=False)
    assert not any(map(bench.was_removed, (1, 2, 3, 4)))
    bench.members.follow(bench.log, bench.log.last_index)
    assert [node for node in (1, 2, 3, 4) if bench.was_removed(node)] == [3]


def test_a_node_is_no_member_once_its_own_removal_is_applied(bench: Bench) -> None:
    bench.change(remove(1), apply=False)
    assert bench.members.is_member(bench.log, bench.log.last_index - 1, leader=0)
    assert not bench.members.is_member(bench.log, bench.log.last_index, leader=0)
    assert not bench.members.is_member(bench.log, bench.log.last_index, leader=2)


def test_a_node_believes_a_peer_that_it_was_removed_while_no_leader_speaks_to_it(bench: Bench) -> None:
    assert bench.members.is_member(bench.log, 1, leader=0)
    bench.members.told_removed(2)
    assert not bench.members.is_member(bench.log, 1, leader=0)
    assert bench.members.is_member(bench.log, 1, leader=3)


def test_a_newcomer_is_a_member_from_the_entry_on_that_adds_it() -> None:
    bench = Bench()
    newcomer = Members(4, TOLD, cast(Transport, SimpleNamespace(follow=bench._follow)), Clock(0))
    bench.change(add_learner(NEW))
    newcomer.restore([cast(Entry, bench.log.entry(index)) for index in (1, 3)])
    assert [newcomer.is_member(bench.log, applied, leader=1) for applied in (1, 2, 3)] == [False, False, True]


def test_a_change_that_is_overwritten_is_taken_back(bench: Bench) -> None:
    bench.change(add_learner(NEW), apply=False)
    assert set(bench.peers) == {2, 3, 4}
    bench.log.truncate(3, 2)
    other = replace(NEW, id=5, address="db5.example:7100")
    draft = NewEvent("NodeAdded", encode_map(MEMBERS.with_learner(other).to_fields()))
    bench.log.append([follow(cast(Entry, bench.log.last), draft, 2)])
    bench.members.follow(bench.log, 2)
    assert set(bench.peers) == {2, 3, 5}
    bench.log.truncate(3, 2)
    bench.members.follow(bench.log, 2)
    assert bench.members.current == MEMBERS


def test_several_changes_that_arrive_at_once_are_all_kept(bench: Bench) -> None:
    lists = [MEMBERS.with_learner(NEW)]
    lists.append(lists[0].with_voter(4))
    for one in lists:
        bench.log.append([follow(cast(Entry, bench.log.last), NewEvent("NodeAdded", encode_map(one.to_fields())))])
    bench.members.follow(bench.log, 1)
    assert [bench.members.at(bench.log, index) for index in (1, 2, 3)] == [MEMBERS, *lists]


def test_a_newcomer_listens_to_nodes_that_came_after_the_genesis() -> None:
    bench = Bench(told={**TOLD, 7: ("g", 7)})
    assert set(bench.peers) == {2, 3, 7}
