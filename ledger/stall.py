"""Notices that a node has stopped catching up with the cluster."""

STALL_S = 60.0


class StallWatch:
    """A node has stalled if a majority has signed entries that it lacks, and it has applied none for `STALL_S`."""

    def __init__(self, node: int) -> None:
        self._node = node
        self._applied = -1
        self._moved_at = 0.0
        self.alert = ""

    def observe(self, applied: int, signed: int, now: float) -> None:
        """Takes the node's applied index, the size of the newest checkpoint, and a steady time in seconds."""
        if applied != self._applied or applied >= signed:
            self._applied = applied
            self._moved_at = now
            self.alert = ""
        elif now > self._moved_at + STALL_S:
            self.alert = f"node {self._node} has stopped catching up, at entry {applied}: see its log, and restart it"
