"""A change of members counts only if half of the nodes' operators ordered it, whoever appends it."""

from dataclasses import replace
from typing import Any, cast

import pytest

from ballot.ledger.decision import NewEvent, Refusal
from ballot.ledger.format.entry import Entry, encode_map
from ballot.ledger.format.members import ANNOUNCED, Membership
from ballot.ledger.format.succession import handover_fields
from ballot.ledger.members.orders import add_learner, promote, remove, rotate
from ballot.ledger.raft.belief import Lie
from tests.support.membership import MEMBERS, NEW, ROTATED, Bench, refused
from tests.world.log import chain, follow, notes


@pytest.fixture
def bench() -> Bench:
    return Bench()


def appended(bench: Bench, kind: str, members: Membership, **more: Any) -> None:
    """What a follower makes of a leader's entry. Raises Lie."""
    draft = NewEvent(kind, encode_map(members.to_fields() | more))
    bench.members.admit(follow(cast(Entry, bench.log.last), draft), bench.log)


def test_one_operator_alone_changes_no_members(bench: Bench) -> None:
    for order in (add_learner(NEW), remove(3)):
        for _ in range(2):
            said = refused(bench.decide(order, 2))
            assert said == "MembersNotAgreed: nodes that agree: 2. Run the same command on 1 more"
    assert "agree: 2." in refused(bench.decide(remove(3), 9)), "node 9 is no member"


def test_an_order_is_for_the_members_of_its_time(bench: Bench) -> None:
    old = bench.signed_by(1, remove(3))
    bench.change(add_learner(NEW))
    bench.queue.decide(old, 0)
    assert "agree: 2" in refused(bench.decide(remove(3), 2))


def test_a_node_has_one_order_standing(bench: Bench) -> None:
    bench.decide(remove(3), 1)
    bench.decide(add_learner(NEW), 1)
    assert "agree: 2" in refused(bench.decide(remove(3), 2))


def test_new_keys_are_taken_from_their_own_node_alone(bench: Bench) -> None:
    assert refused(bench.decide(rotate(ROTATED), 1, 3)).startswith("MembersNotAgreed")
    assert bench.carry_out(rotate(ROTATED)).kind == ANNOUNCED


@pytest.mark.parametrize("kind", ["NodeRemoved", "ClusterRecovered", "NodeAdded", "NodeKeyRotated", ANNOUNCED])
def test_no_follower_takes_a_change_that_its_leader_made_up(bench: Bench, kind: str) -> None:
    with pytest.raises(Lie, match="no operator ordered"):
        appended(bench, kind, MEMBERS.without(3))


def test_nor_another_one_than_was_ordered(bench: Bench) -> None:
    true = bench.carry_out(remove(3)).fields
    ordered = {name: true[name] for name in ("order", "agreed")}
    appended(bench, ANNOUNCED, MEMBERS.without(3), **ordered)
    for kind, members in (("NodeRemoved", MEMBERS.without(2)), ("ClusterRecovered", MEMBERS.without(3))):
        with pytest.raises(Lie, match="another change was ordered"):
            appended(bench, kind, members, **ordered)
    first, _ = true["agreed"]
    for fewer in ([], [first], [first, first], [first] * 4, [first, [3, first[1]]], [first, [9, first[1]]]):
        with pytest.raises(Lie, match=r"more nodes must agree|more signatures"):
            appended(bench, "NodeRemoved", MEMBERS.without(3), **ordered | {"agreed": fewer})
    bench.change(add_learner(NEW))
    with pytest.raises(Lie, match="more nodes must agree"):
        appended(bench, "NodeRemoved", bench.members.current.without(3), **ordered)


def test_an_order_that_does_not_parse_is_none(bench: Bench) -> None:
    for order, agreed in ((remove(3), ["x"]), (1, []), (b"", [])):
        with pytest.raises(Lie):
            appended(bench, "NodeRemoved", MEMBERS.without(3), order=order, agreed=agreed)


def test_nor_an_address_that_no_node_could_follow(bench: Bench) -> None:
    nowhere = replace(NEW, address="nowhere")
    with pytest.raises(Lie, match="an address is host:port"):
        appended(bench, "NodeAdded", MEMBERS.with_learner(nowhere), order=add_learner(nowhere), agreed=[])


def test_whoever_was_added_votes_without_another_order(bench: Bench) -> None:
    bench.change(add_learner(NEW))
    appended(bench, ANNOUNCED, bench.members.current.with_voter(4), order=promote(4), agreed=[])


def test_nobody_changes_the_members_into_what_they_are(bench: Bench) -> None:
    """Each such change makes the orders worthless that operators have signed so far."""
    with pytest.raises(Lie, match="changes nothing"):
        appended(bench, ANNOUNCED, MEMBERS.with_voter(2), order=promote(2), agreed=[])


def test_no_follower_takes_a_change_that_no_program_could_follow(bench: Bench) -> None:
    """To let a node vote again takes no new order: without this, one leader alone could spoil the log for ever."""
    bench.change(add_learner(NEW))
    after, ordered = bench.members.current.with_voter(4), {"order": promote(4), "agreed": []}
    with pytest.raises(Lie, match="nobody signed"):
        appended(bench, "NodeAdded", after, **ordered)
    bench.carry_out(remove(3))
    place, note = bench.log.last_index, bench.covering(0)
    with pytest.raises(Lie, match="other members"):
        appended(bench, "NodeAdded", after, **ordered, **handover_fields(3, place, note))
    bench.carry_out(promote(4))
    announced = bench.log.last_index
    with pytest.raises(Lie, match="do not cover"):
        appended(bench, "NodeAdded", after, **ordered, **handover_fields(3, announced, note))
    bench.log.append(chain(notes(["something else"]), after=cast(Entry, bench.log.last)))
    right = handover_fields(3, announced, bench.covering(0))
    appended(bench, "NodeAdded", after, **ordered, **right)
    with pytest.raises(Lie, match="announces no members"):
        appended(bench, "NodeAdded", after, **ordered, **right | {"announced": announced + 1})


def test_a_node_that_was_started_again_still_knows_what_was_announced(bench: Bench) -> None:
    announcement = bench.carry_out(remove(3))
    started = Bench()
    started.log = bench.log
    started.members.restore([announcement])
    started.carry_out(remove(3))


def test_an_old_order_that_is_sent_again_takes_the_place_of_none(bench: Bench) -> None:
    old = bench.signed_by(1, remove(2))
    bench.change(add_learner(NEW))
    bench.decide(remove(3), 1)
    bench.queue.decide(old, 0)
    assert not isinstance(bench.decide(remove(3), 2), Refusal)


def test_who_is_no_member_yet_takes_the_log_as_it_is(bench: Bench) -> None:
    bench.members._node = 4
    appended(bench, "NodeAdded", MEMBERS.with_learner(NEW))
