"""Which members answer, and whether they are sound. The monitor, the doctor and the alarm all judge by this."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Annotated, Any, Literal

import msgspec

RaftRole = Literal["follower", "precandidate", "candidate", "leader"]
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


class PeerStatus(msgspec.Struct, frozen=True):
    """The part of a node's status that is about the others. No number up to `highest_node` is given again."""

    node: int
    voters: frozenset[int]
    learners: frozenset[int]
    connected: frozenset[int]
    highest_node: int

    @classmethod
    def of(cls, status: Mapping[str, Any]) -> "PeerStatus":
        return msgspec.convert(status, cls)

    @property
    def members(self) -> frozenset[int]:
        return self.voters | self.learners

    @property
    def present(self) -> frozenset[int]:
        """The members that answer, this node included."""
        return self.members & (self.connected | {self.node})

    @property
    def missing(self) -> list[int]:
        """The voters that do not answer."""
        return sorted(self.voters - self.present)


class _LastScrub(msgspec.Struct, frozen=True):
    clean_at: Annotated[float, msgspec.Meta(ge=0, lt=2**36)] | None = None


class NodeCondition(msgspec.Struct, frozen=True):
    """The part of a node's status that says whether the cluster can rely on it."""

    damage: str = ""
    alerts: dict[str, str] = {}
    role: RaftRole | None = None
    applied: int | None = None
    commit: int | None = None
    scrub: _LastScrub = _LastScrub()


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


def fault_of(status: object) -> Fault | None:
    """Says what is wrong with the node that gave this status. A malformed status counts as no answer."""
    fault, _ = _gravest_alert(_condition_of(status))
    return fault


def summary_of(node: int, status: object, *, voter: bool) -> MemberSummary:
    """Summarises a node's status, which is None if it gave none."""
    condition = _condition_of(status)
    fault, alert = _gravest_alert(condition)
    advice = f"{alert}. {_REMEDIES[fault]}" if fault and fault in _REMEDIES else alert
    condition = condition or NodeCondition()
    clean_at = condition.scrub.clean_at
    scrubbed_at = datetime.fromtimestamp(int(clean_at), UTC) if clean_at else None
    return MemberSummary(node, voter, condition.role, condition.applied, condition.commit, scrubbed_at, fault, advice)


def _condition_of(status: object) -> NodeCondition | None:
    try:
        return msgspec.convert(status, NodeCondition)
    except msgspec.ValidationError:
        return None


def _gravest_alert(condition: NodeCondition | None) -> tuple[Fault | None, str]:
    if condition is None:
        return "away", "it does not answer"
    alerts = condition.alerts | {"tables": condition.damage}
    return next(((fault, alerts[name]) for name, fault in _FAULT_OF_ALERT.items() if alerts.get(name)), (None, ""))
