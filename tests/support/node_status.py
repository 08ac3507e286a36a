"""Makes up the status of a node."""

from msgspec.structs import replace

from ballot.ledger.format.newer import VERSION
from ballot.ledger.status import ClockStatus, NodeStatus, ScrubStatus

SOUND_CLOCK = ClockStatus(now_us=0, correction_us=0, synchronised=True, jump_us=0, ahead_us=0, offsets={})
SOUND_LEADER = NodeStatus(
    node=1,
    origin="ballot.test",
    member=True,
    damage="",
    alerts={},
    unacknowledged_forks=[],
    scrub=ScrubStatus(),
    run_id="",
    role="leader",
    abstains=False,
    leader=1,
    term=1,
    commit=1,
    last=1,
    durable=1,
    writes=1,
    appends=0,
    fetched_parts=0,
    applied=1,
    checkpoint=1,
    voters=[1],
    learners=[],
    members_since=1,
    highest_node=1,
    version=VERSION,
    cluster_version=VERSION,
    versions={},
    connected=[],
    match={},
    waits_for=0,
    clock=SOUND_CLOCK,
)


def node_status(**fields):
    """Returns the status of a sound node that leads alone, except for these fields."""
    return replace(SOUND_LEADER, **fields)


def clock_status(**fields):
    return replace(SOUND_CLOCK, **fields)
