"""Epochs: the parts in which ballots are published while an election is open."""

import msgspec

LEAST_EPOCH_US = 600_000_000
LEAST_EPOCH_BALLOTS = 20


class Epochs(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Ballots are published while the election is open: at most every `interval_us`, at least `ballots` at a time."""

    interval_us: int
    ballots: int
