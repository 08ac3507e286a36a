"""A rolled-back node is elected again in the same term, and a node with signed entries that it lacks returns."""

import random

import pytest

from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.messages import TimeoutNow
from tests.sim.profile import calm, draw
from tests.sim.rollback import RollbackWorld, applied
from tests.support.guards import fails_without, without

MOST_STEPS = 20_000


def run_until(world, condition):
    for _ in range(MOST_STEPS):
        if condition():
            return
        world.run(1)
    pytest.fail("the simulation did not get there")


def restart(world, nodes):
    """Leaves only these nodes running, and has the first of them campaign at once."""
    for node in world.nodes.values():
        world.restore(node, world.snapshot(node))  # Unlike a crash, this loses nothing.
    for node in nodes:
        world.start(node)
    core = nodes[0].core
    core.step(TimeoutNow(nodes[1].id, core.node, core.term))
    world.turn(nodes[0])


def roll_back_a_leader(seed):
    """Returns a world, a node that campaigns for a term that it has led before, and the stopped witnesses of that."""
    rng = random.Random(seed)
    profile = draw(rng)
    calm(profile)
    world = RollbackWorld(rng, profile)
    leader, *peers = world.nodes.values()
    witnesses = peers[: len(peers) // 2]
    lagging = peers[len(peers) // 2 :]
    snapshot = world.snapshot(leader)
    restart(world, [leader, *witnesses])
    run_until(world, lambda: all(len(world.provable(node)) > len(world.opening.entries) + 2 for node in witnesses))
    world.is_quiet = True
    world.restore(leader, snapshot)
    restart(world, [leader, *lagging])
    return world, leader, witnesses


def check_that_nothing_is_lost(world, witnesses):
    signed = world.provable(witnesses[0])
    world.is_quiet = False
    run_until(world, lambda: world.is_settled(len(signed)))
    for node in world.nodes.values():
        assert applied(node)[: len(signed)] == signed


def bring_back(world, witnesses):
    for node in witnesses:
        world.start(node)
        world.announce(node)


@fails_without(RaftCore.hear_checkpoint, without("step_down"))
@pytest.mark.parametrize("seed", range(8))
def test_a_leader_whose_log_is_a_prefix_raises_the_alarm_and_gives_way(seed):
    world, leader, witnesses = roll_back_a_leader(seed)
    run_until(world, lambda: leader.tables.applied > len(world.opening.entries))
    assert applied(leader) == world.provable(witnesses[0])[: leader.core.log.last_index]
    bring_back(world, witnesses)
    assert [node for node in world.nodes.values() if node.core.branches.has_led_short] == [leader]
    check_that_nothing_is_lost(world, witnesses)
    world.announce(witnesses[0])
    assert not leader.core.branches.has_led_short


@fails_without(RaftCore.hear_checkpoint, without("step_down"))
@pytest.mark.parametrize("seed", range(8))
def test_a_candidate_that_has_its_votes_already_gives_way_too(seed):
    world, candidate, witnesses = roll_back_a_leader(seed)
    run_until(world, lambda: all(node.core.vote == candidate.id for node in world.nodes.values() if node.up))
    bring_back(world, witnesses)
    check_that_nothing_is_lost(world, witnesses)
