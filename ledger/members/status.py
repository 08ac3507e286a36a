"""Which members answer, and whether they are sound. The monitor, the doctor and the alarm all judge by this."""

from collections.abc import Mapping
from typing import Any

import msgspec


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


def fault_of(status: object) -> str:
    """Says what is wrong with the node that gave this status, or nothing. It never repeats a peer's own words."""
    try:
        condition = msgspec.convert(status, NodeCondition)
    except msgspec.ValidationError:
        return "gives a malformed status"
    if condition.damage:
        return "reports damaged data: its log names the remedy"
    if "stalled" in condition.alerts:
        return "has stopped catching up"
    if "rejoining" in condition.alerts:
        return "started with an empty disk, and has not caught up yet"
    return ""
