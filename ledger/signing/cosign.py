"""Makes checkpoints: the leader announces a size, each node signs when its tree has so many entries, and the signatures
of a majority are a checkpoint.

There is one round at a time. Entries that are committed meanwhile belong to the next one, so many entries share one
checkpoint. A node signs only what is committed, and never a smaller tree than before.
"""

import logging
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ..clock import system_time_us
from ..format.checkpoint import (
    Checkpoint,
    CheckpointError,
    Member,
    Signature,
    assemble,
    cosign,
    read_note,
    rsa_line,
    verify_line,
    verify_note,
)
from ..format.members import Membership
from ..format.merkle import MissingTile, Tree
from ..settings import NodeKeys

log = logging.getLogger("ballot.checkpoint")

ROUND_TIMEOUT_S = 0.3


@dataclass
class SigningRound:
    """One round for one size. `lines` has the signatures by node id. `early` has those that came before our own tree
    was so large.

    `rsa_line` takes longest, and is made while the others sign.
    """

    size: int
    started: float
    checkpoint: Checkpoint | None = None
    rsa_line: str = ""
    lines: dict[int, str] = field(default_factory=dict)
    early: dict[int, tuple[bytes, str]] = field(default_factory=dict)


class Cosigner:
    """`tell(topic, body, peer)` sends to one node, or to all if `peer` is 0."""

    def __init__(
        self,
        node: int,
        keys: NodeKeys,
        membership: Membership,
        tell: Callable[[str, Any, int], None],
        on_note: Callable[[Checkpoint, bytes], None],
    ) -> None:
        self.node, self._ring, self.membership = node, keys, membership
        self._tell, self._on_note = tell, on_note
        self.now_us: Callable[[], int] = system_time_us
        self._round: SigningRound | None = None
        self._asked: dict[int, int] = {}
        self._signed: dict[int, int] = {}
        self._wanted = 0
        self._note = b""
        self._parked: tuple[int, bytes] | None = None
        self.signed_size = 0
        self.noted_size = 0
        self._size = 0

    @property
    def _member(self) -> Member:
        return self.membership.node(self.node).member

    @property
    def keys(self) -> NodeKeys:
        """This node's keys that are valid at the applied entry."""
        return self._ring.in_force(self.membership.node(self.node).ed25519)

    def want(self, index: int) -> None:
        """Somebody needs a checkpoint that covers entry `index`. An existing one is sent again."""
        self._wanted = max(self._wanted, index)
        if index <= self.noted_size and self._note:
            self._tell("note", self._note, 0)

    def remind(self, commit: int) -> None:
        """On the leader, once a second: a node that was away needs the newest checkpoint, even if no new one can be
        signed without it.
        """
        self._wanted = max(self._wanted, commit)
        if self._note:
            self._tell("note", self._note, 0)

    def covering(self, index: int) -> bytes:
        """A checkpoint that covers entry `index`. If there is none yet, returns nothing and asks for one."""
        self.want(index)
        return self._note if index <= self.noted_size else b""

    # -- leader

    def advance(self, commit: int, tree: Tree) -> None:
        """On the leader, whenever something changed: starts a round if one is needed, and repeats one that takes too
        long.

        A repeated round keeps its size. Otherwise nodes that are slower than the log grows would never reach it.
        """
        now = time.monotonic()
        if self._round is None:
            if self._wanted <= self.noted_size or commit < self._wanted:
                return
            self._round = SigningRound(commit, now)
        elif now - self._round.started < ROUND_TIMEOUT_S:
            return
        self._round.started = now
        self._tell("sign", self._round.size, 0)
        self._sign_own(tree)

    def follow(self, membership: Membership) -> None:
        """The list of members changed: from now on these must sign."""
        self.membership, self._round = membership, None

    def abandon(self) -> None:
        """No longer the leader."""
        self._round = None
        self._signed.clear()

    def ask(self, peer: int) -> None:
        """Asks `peer` to sign the newest checkpoint when it has applied so much. `agrees` tells whether it did."""
        if self.noted_size:
            self._tell("sign", self.noted_size, peer)

    def agrees(self, peer: int) -> bool:
        """Whether `peer` has signed the same tree as the majority since it connected."""
        return 0 < self._signed.get(peer, 0) <= self.noted_size

    def forget(self, peer: int) -> None:
        """The connection to `peer` was lost. It may come back with another database."""
        self._signed.pop(peer, None)

    def _sign_own(self, tree: Tree) -> None:
        current = self._round
        if current is None or current.checkpoint is not None or tree.size < current.size:
            return
        line = self._sign(current.size, tree)
        if line is None:
            return
        checkpoint = current.checkpoint = Checkpoint(self.membership.origin, current.size, tree.root(current.size))
        current.rsa_line = rsa_line(self.keys.rsa, self._member.name, checkpoint)
        current.lines[self.node] = line
        for node, (root, early) in current.early.items():
            self._take_line(current, node, root, early)
        self._finish(current)

    def on_signed(self, peer: int, size: int, root: bytes, line: str, tree: Tree) -> None:
        """A signature of another node arrived, for this round or an old one."""
        current = self._round
        if current is None or size != current.size:
            self._take_late(peer, size, root, line, tree)
        elif current.checkpoint is None:
            current.early[peer] = (root, line)
        else:
            self._take_line(current, peer, root, line)
            self._finish(current)

    def _take_line(self, current: SigningRound, peer: int, root: bytes, line: str) -> None:
        """Keeps the signature of a voter. A learner's does not count for a majority."""
        assert current.checkpoint is not None
        if self._is_good(peer, current.checkpoint, root, line) and peer in self.membership.conf.voters:
            current.lines[peer] = line

    def _take_late(self, peer: int, size: int, root: bytes, line: str, tree: Tree) -> None:
        """A late signature. It only shows that a learner has the same tree."""
        try:
            if 0 < size <= tree.size and peer not in self.membership.conf.voters:
                self._is_good(peer, Checkpoint(self.membership.origin, size, tree.root(size)), root, line)
        except MissingTile:
            log.debug("a signature too late to be compared", extra={"peer": peer, "size": size})

    def _is_good(self, peer: int, ours: Checkpoint, root: bytes, line: str) -> bool:
        """Whether this is a member's valid signature of our tree."""
        if not self.membership.holds(peer):
            return False
        if root != ours.root:
            log.critical("a peer's tree differs from ours", extra={"peer": peer, "size": ours.size})
            return False
        try:
            good = verify_line(line, ours, self.membership.node(peer).member) is Signature.COSIGNATURE
        except CheckpointError as error:
            log.error("a peer's signature is not valid", extra={"peer": peer, "error": str(error)})
            return False
        if good:
            self._signed[peer] = max(ours.size, self._signed.get(peer, 0))
        return good

    def _finish(self, current: SigningRound) -> None:
        voters = self.membership.conf.voters
        if current.checkpoint is None or len(current.lines) < len(voters) // 2 + 1:
            return
        note = assemble(current.checkpoint, [current.rsa_line, *current.lines.values()])
        self._round = None
        self._tell("note", note, 0)
        self._accept(current.checkpoint, note)

    # -- every node

    def on_sign(self, leader: int, size: int, tree: Tree) -> None:
        """The leader asks for a signature of `size`. The node gives it when its tree has so many entries."""
        self._asked[leader] = size
        self.on_grown(tree)

    def on_grown(self, tree: Tree) -> None:
        """More committed entries are in this node's tree."""
        self._size = tree.size
        for leader, size in list(self._asked.items()):
            if size <= tree.size:
                del self._asked[leader]
                line = self._sign(size, tree)
                if line is not None:
                    self._tell("signed", [size, tree.root(size), line], leader)
        self._sign_own(tree)
        if self._parked is not None and self._parked[0] <= self._size:
            (_, note), self._parked = self._parked, None
            self.on_note(note)

    def _sign(self, size: int, tree: Tree) -> str | None:
        if not self.membership.holds(self.node):
            return None
        if size < self.signed_size:
            log.warning("does not sign", extra={"size": size, "signed": self.signed_size})
            return None
        try:
            checkpoint = Checkpoint(self.membership.origin, size, tree.root(size))
        except MissingTile:
            log.warning("does not sign so old a tree", extra={"size": size})
            return None
        self.signed_size = size
        return cosign(self.keys.ed25519, self._member.name, checkpoint, self.now_us() // 1_000_000)

    def on_note(self, note: bytes) -> None:
        """A checkpoint from the leader. It counts only if its signatures do."""
        if note == self._note:
            return
        try:
            checkpoint = verify_note(note, self.membership.origin, self.membership.members)
        except CheckpointError as error:
            if not self._park(note):
                log.error("a checkpoint from the leader is not valid", extra={"error": str(error)})
            return
        self._accept(checkpoint, note)

    def _park(self, note: bytes) -> bool:
        """Keeps the nearest checkpoint that is ahead of us for later. Perhaps we do not know its signers yet."""
        try:
            size = read_note(note).size
        except CheckpointError:
            return False
        if size <= self._size:
            return False
        if self._parked is None or size < self._parked[0]:
            self._parked = size, note
        return True

    def _accept(self, checkpoint: Checkpoint, note: bytes) -> None:
        if checkpoint.size > self.noted_size:
            self.noted_size, self._note = checkpoint.size, note
            log.debug("checkpoint signed by a majority", extra={"size": checkpoint.size})
            self._on_note(checkpoint, note)

    def restore(self, size: int, signed_size: int, noted_size: int, note: bytes) -> None:
        self._size, self.signed_size, self.noted_size, self._note = size, signed_size, noted_size, note
