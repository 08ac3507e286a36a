"""Whether a member is sound, by its status. The monitor, the doctor and the alarm all judge by this."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Annotated, Literal

import msgspec

from ..status import NodeStatus, RaftRole

Fault = Literal["away", "stranded", "damaged", "stalled", "rejoining", "forked"]
FAULT_WORDS: Mapping[Fault, str] = {
    "away": "does not answer",
    "stranded": "holds entries that the others have lost: `ballot status` names the remedy",
    "damaged": "reports damaged data: `ballot status` names the remedy",
    "stalled": "has stopped catching up",
    "rejoining": "started with an empty disk, and has not caught up yet",
    "forked": "reports a fork of the log: see `ballot status`, and then run `ballot operator acknowledge-fork`",
}
_FAULT_OF_ALERT: Mapping[str, Fault] = {
    "stranded": "stranded",
    "tables": "damaged",
    "log": "damaged",
    "private": "damaged",
    "scrub": "damaged",
    "rollback": "damaged",
    "rejoining": "rejoining",
    "stalled": "stalled",
    "fork": "forked",
}
"""The alerts that are faults, the gravest first."""
_REMEDIES: Mapping[Fault, str] = {
    "away": "Start it, or check its network. If it refuses to start, its log names the remedy",
    "rejoining": "Keep all other nodes running until it has caught up",
    "stalled": "Read its log, check its disk and its network, and restart it",
}
"""The alerts of the other faults name their own remedies."""
_LATEST_TIME_S = 2**36


class MemberSummary(msgspec.Struct, frozen=True):
    """What a node says of itself. The role and the positions are null if it does not answer."""

    node: Annotated[int, msgspec.Meta(description="The node's number.")]
    voter: Annotated[bool, msgspec.Meta(description="It counts towards a majority.")]
    role: RaftRole | None
    applied: Annotated[int | None, msgspec.Meta(description="The newest entry that its tables reflect.")]
    commit: Annotated[int | None, msgspec.Meta(description="The newest entry that it knows to be committed.")]
    scrubbed_at: Annotated[datetime | None, msgspec.Meta(description="The time of its last clean scrub.")]
    fault: Fault | None
    advice: Annotated[str, msgspec.Meta(description="The `fault` and its remedy, in English.")]


def summary_of(node: int, status: NodeStatus | None, *, voter: bool) -> MemberSummary:
    """Summarises a node's status, which is None if it gave none."""
    fault, alert = _gravest_alert(status)
    advice = f"{alert}. {_REMEDIES[fault]}" if fault and fault in _REMEDIES else alert
    if status is None:
        return MemberSummary(node, voter, None, None, None, None, fault, advice)
    scrubbed_at = _scrubbed_at(status)
    return MemberSummary(node, voter, status.role, status.applied, status.commit, scrubbed_at, fault, advice)


def _scrubbed_at(status: NodeStatus) -> datetime | None:
    """Returns the time of the last clean scrub, or None if there was none or the node names an impossible time."""
    clean_at = status.scrub.clean_at
    return datetime.fromtimestamp(clean_at, UTC) if clean_at and 0 < clean_at < _LATEST_TIME_S else None


def _gravest_alert(status: NodeStatus | None) -> tuple[Fault | None, str]:
    if status is None:
        return "away", "it does not answer"
    alerts = status.alerts | {"tables": status.damage}
    return next(((fault, alerts[name]) for name, fault in _FAULT_OF_ALERT.items() if alerts.get(name)), (None, ""))
