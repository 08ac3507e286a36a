"""The members of the cluster: the nodes and their public keys, as the log has them.

Each of `Genesis`, `NodeAdded`, `NodeRemoved`, `NodeKeyRotated` and `ClusterRecovered` has the whole list. So you need
only the newest one.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from ..raft.messages import Conf
from .checkpoint import CheckpointError, Member

CONF_KINDS = frozenset({"Genesis", "NodeAdded", "NodeRemoved", "NodeKeyRotated", "ClusterRecovered"})
ANNOUNCED = "MembersAnnounced"


class MembershipError(ValueError):
    """The list of nodes in a membership entry is malformed."""


class ChangeRefused(ValueError):
    """A change of members is not possible. The message says why."""


@dataclass(frozen=True)
class NodeRecord:
    """One node. `id` is never used again. `name` is its key name in checkpoint signatures, and `rsa` is a modulus of
    384 bytes. Other nodes reach it at `address` (`host:port`). This is empty for the first nodes, whose addresses are
    in the settings.
    """

    id: int
    name: str
    ed25519: bytes
    rsa: bytes
    voter: bool = True
    address: str = ""

    @property
    def member(self) -> Member:
        return Member(self.name, self.ed25519, self.rsa)

    def to_fields(self) -> dict[str, Any]:
        fields = {"id": self.id, "name": self.name, "ed25519": self.ed25519, "rsa": self.rsa, "voter": self.voter}
        return fields | ({"address": self.address} if self.address else {})


@dataclass(frozen=True)
class Membership:
    """The members in one entry. `origin` names the log in checkpoints. `last_id`: no id up to it is given again."""

    origin: str
    nodes: tuple[NodeRecord, ...]
    last_id: int = 0

    @property
    def highest_id(self) -> int:
        return max(self.last_id, *(node.id for node in self.nodes))

    def holds(self, node_id: int) -> bool:
        return any(node.id == node_id for node in self.nodes)

    def was_removed(self, node_id: int) -> bool:
        """Whether there was a node with this id. Ids only rise, so the missing lower ones were removed."""
        return node_id <= self.highest_id and not self.holds(node_id)

    @property
    def conf(self) -> Conf:
        return Conf(
            tuple(node.id for node in self.nodes if node.voter), tuple(node.id for node in self.nodes if not node.voter)
        )

    @property
    def members(self) -> tuple[Member, ...]:
        """The voters: their signatures count for a checkpoint."""
        return tuple(node.member for node in self.nodes if node.voter)

    def node(self, node_id: int) -> NodeRecord:
        for node in self.nodes:
            if node.id == node_id:
                return node
        raise MembershipError(f"node {node_id} is not a member")

    def to_fields(self) -> dict[str, Any]:
        fields = {"origin": self.origin, "nodes": [node.to_fields() for node in self.nodes]}
        return fields | ({"last_id": self.last_id} if self.last_id else {})

    def with_learner(self, record: NodeRecord) -> Membership:
        """This list with a new node. It receives the log and does not vote yet. Raises ChangeRefused."""
        if record.id <= self.highest_id:
            raise ChangeRefused(f"id {record.id} was used before, and ids never come back: take {self.highest_id + 1}")
        return self._checked((*self.nodes, replace(record, voter=False)))

    def with_voter(self, node_id: int) -> Membership:
        """This list, in which the learner `node_id` votes. Raises ChangeRefused."""
        if not self.holds(node_id):
            raise ChangeRefused(f"node {node_id} is not a member")
        return self._checked(tuple(replace(node, voter=node.voter or node.id == node_id) for node in self.nodes))

    def with_keys(self, record: NodeRecord) -> Membership:
        """This list with new signing keys for a member. Raises ChangeRefused."""
        if not self.holds(record.id):
            raise ChangeRefused(f"node {record.id} is not a member")
        if (name := self.node(record.id).name) != record.name:
            raise ChangeRefused(f"node {record.id} is called {name}, not {record.name}")
        new = replace(self.node(record.id), ed25519=record.ed25519, rsa=record.rsa)
        return self._checked(tuple(new if node.id == record.id else node for node in self.nodes))

    def without(self, node_id: int) -> Membership:
        """This list without one node. Raises ChangeRefused."""
        if not self.holds(node_id):
            raise ChangeRefused(f"node {node_id} is not a member")
        return self._checked(tuple(node for node in self.nodes if node.id != node_id))

    def alone(self, node_id: int, *, restored: bool = False) -> Membership:
        """This list with only the voter `node_id`. Raises ChangeRefused, also if it is the only voter already and was
        not `restored` from a copy.
        """
        if node_id not in self.conf.voters:
            raise ChangeRefused(f"node {node_id} is not a voter")
        if len(self.conf.voters) == 1 and not restored:
            raise ChangeRefused(f"node {node_id} is the only voter, a majority by itself: start it as usual")
        return self._checked((self.node(node_id),))

    def _checked(self, nodes: tuple[NodeRecord, ...]) -> Membership:
        last_id = max([self.highest_id, *(node.id for node in nodes)])
        try:
            return membership_of(Membership(self.origin, nodes, last_id).to_fields())
        except MembershipError as error:
            raise ChangeRefused(str(error)) from error


def membership_of(fields: Mapping[str, Any]) -> Membership:
    """Reads the list in a membership entry's public payload. Raises MembershipError."""
    try:
        origin = typed(fields["origin"], str)
        nodes = tuple(map(record_of, fields["nodes"]))
        last_id = typed(fields.get("last_id", 0), int)
        for node in nodes:
            _ = node.member
    except (KeyError, TypeError, CheckpointError) as error:
        raise MembershipError(f"membership entry is malformed: {error!r}") from error
    if any(len({pick(node) for node in nodes}) != len(nodes) for pick in _UNIQUE):
        raise MembershipError("membership entry names a node or a key twice")
    if not any(node.voter for node in nodes):
        raise MembershipError("membership entry names no voter")
    if min(node.id for node in nodes) < 1:
        raise MembershipError("membership entry carries an id below 1")
    if last_id and last_id < max(node.id for node in nodes):
        raise MembershipError("membership entry carries an id above the last one given")
    return Membership(origin, nodes, last_id)


_UNIQUE: tuple[Callable[[NodeRecord], object], ...] = (
    lambda node: node.id,
    lambda node: node.name,
    lambda node: node.ed25519,
)


def record_of(fields: Mapping[str, Any]) -> NodeRecord:
    """Reads one node's fields. Raises KeyError, TypeError."""
    return NodeRecord(
        typed(fields["id"], int),
        typed(fields["name"], str),
        typed(fields["ed25519"], bytes),
        typed(fields["rsa"], bytes),
        typed(fields["voter"], bool),
        typed(fields.get("address", ""), str),
    )


def typed[T](value: Any, kind: type[T]) -> T:
    """Checks for exactly this type. `bytes(32)` would accept a number and make a key of zeros, and True is an int."""
    if type(value) is not kind:
        raise TypeError(f"{type(value).__name__} where {kind.__name__} was expected")
    return value
