"""What a leader sends, and when it answers a read."""

import random

from ballot.ledger.raft.messages import Conf, HeartbeatReply
from tests.support.raft import Cluster


def led_cluster(**settings: int) -> Cluster:
    """Makes three nodes at rest, of which node 1 leads term 1."""
    cluster = Cluster(random.Random, settings=settings)
    cluster.found(Conf((1, 2, 3)))
    cluster.time_out_now(1)
    cluster.stabilize()
    return cluster


def test_a_read_waits_for_answers_to_a_heartbeat_that_was_sent_after_it() -> None:
    cluster = led_cluster()
    cluster.read(1)
    earlier_heartbeat = cluster.pool[0]
    leader = cluster.nodes[1].core
    leader.step(HeartbeatReply(2, 1, 1, earlier_heartbeat.round))
    assert len(leader.ready().reads) == 1

    read = leader.read_index()
    ready = leader.ready()
    leader.step(HeartbeatReply(3, 1, 1, earlier_heartbeat.round))
    assert ready.reads == leader.ready().reads == []
    leader.step(HeartbeatReply(3, 1, 1, ready.send[0].round))
    assert leader.ready().reads == [(read, leader.commit)]
