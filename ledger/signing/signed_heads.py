"""Compares this node's tree with everything that was signed, by itself or by a majority (rule R6 in
docs/develop/architecture.md).
"""

from collections.abc import Awaitable, Callable, Sequence

from ..format.merkle import TileId, Tree
from ..raft.messages import Halt


class SignedHeads:
    """Signed roots, until this node's tree has as many entries. The largest of each signer covers the others."""

    def __init__(self) -> None:
        self.heads: dict[str, tuple[int, bytes]] = {}

    def add(self, signer: str, size: int, root: bytes) -> None:
        """`signer` is "this node" or "a majority". A size of 0 means that nothing was signed."""
        if size > self.heads.get(signer, (0, b""))[0]:
            self.heads[signer] = size, root

    def compare(self, tree: Tree) -> None:
        """Compares the tree with each signed root up to its size, once. Raises Halt, MissingTile (`fetch_tiles`)."""
        for signer, (size, root) in list(self.heads.items()):
            if size <= tree.size:
                del self.heads[signer]
                if tree.root(size) != root:
                    raise Halt(f"the tree of size {size} has another root than the one that {signer} signed")

    async def fetch_tiles(self, tree: Tree, fetch: Callable[[Sequence[TileId]], Awaitable[None]]) -> None:
        """Loads the old parts of the tree that are needed for the comparison."""
        for size, _ in self.heads.values():
            if size <= tree.size:
                await fetch(tree.consistency_tiles(size, tree.size))
