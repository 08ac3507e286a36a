"""Which members answer. The monitor, the doctor and the alarm all judge by this."""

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
