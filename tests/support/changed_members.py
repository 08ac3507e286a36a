"""Builds the logs that a client is shown after nodes were replaced, honestly or not."""

from ballot.ledger.format.members import Membership
from ballot.ledger.format.succession import handover_fields
from tests.world.cluster import MemoryCluster
from tests.world.log import ORIGIN, node_record

BODY = b"a ballot"


def replace_all(cluster: MemoryCluster) -> None:
    for old, new in ((1, 4), (2, 5), (3, 6)):
        cluster.replace(old, new)


def receipt(cluster: MemoryCluster) -> bytes:
    return cluster.receipt(cluster.append("BallotCast", {"election": bytes(16), "eid": bytes(32)}, BODY).index)


def deceive(cluster: MemoryCluster) -> MemoryCluster:
    """What a lying node shows: the same log, in which it then put its own nodes in force."""
    liar = MemoryCluster()
    for entry in cluster.entries[1:]:
        liar.append(entry.kind, entry.fields, entry.private)
    strangers = Membership(ORIGIN, tuple(map(node_record, (7, 8, 9))))
    announced = liar.announce(strangers).index
    liar.enforce("NodeAdded", strangers, handover_fields(1, announced, liar.note(signers=[3])))
    return liar
