"""The log's Merkle tree for an auditor: it knows all old roots, and its memory does not grow with the log."""

from ...ledger.format.merkle import TILE_WIDTH, TileId, Tree, leaf_hash
from .scratch import Extent, Scratch


class LogTree:
    """A `Tree` that writes its complete tiles into a temporary file."""

    def __init__(self, scratch: Scratch) -> None:
        self._tree = Tree()
        self._tiles = scratch
        self._places: dict[TileId, Extent] = {}

    @property
    def size(self) -> int:
        return self._tree.size

    def append(self, leaf: bytes) -> None:
        self._tree.append(leaf_hash(leaf))
        if self._tree.size % TILE_WIDTH:
            return
        for level, number, hashes in self._tree.completed_tiles():
            self._places[level, number] = self._tiles.append(hashes)

    def root(self, size: int | None = None) -> bytes:
        """The root of the first `size` entries, by default of all. Raises ProofError when there are fewer."""
        if size is not None:
            for level, number in self._tree.consistency_tiles(size, self._tree.size):
                self._tree.put_tile(level, number, self._tiles.read(self._places[level, number]))
        return self._tree.root(size)
