"""Which members answer, and whether they are sound. The monitor, the doctor and the alarm all judge by this."""

from collections.abc import Mapping
from typing import Any, Literal

import msgspec

Fault = Literal["away", "damaged", "stalled", "rejoining"]
FAULT_WORDS: Mapping[Fault, str] = {
    "away": "does not answer",
    "damaged": "reports damaged data: its log names the remedy",
    "stalled": "has stopped catching up",
    "rejoining": "started with an empty disk, and has not caught up yet",
}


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


class NodeCondition(msgspec.Struct, frozen=True):
    """The part of a node's status that says whether the cluster can rely on it."""

    damage: str = ""
    alerts: dict[str, str] = {}


def fault_of(status: object) -> Fault | None:
    """Says what is wrong with the node that gave this status. A malformed status counts as no answer."""
    try:
        condition = msgspec.convert(status, NodeCondition)
    except msgspec.ValidationError:
        return "away"
    if condition.damage:
        return "damaged"
    if "rejoining" in condition.alerts:
        return "rejoining"
    if "stalled" in condition.alerts:
        return "stalled"
    return None
