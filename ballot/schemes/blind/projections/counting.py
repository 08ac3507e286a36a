"""Opens the ballots of a board in separate processes.

The leader opens and counts the ballots with the released keys, and publishes their seeds. With a seed anybody opens a
ballot ten times as fast, with the same result. So the other nodes count with the seeds.
"""

from collections.abc import AsyncGenerator, AsyncIterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from ....ledger.format import rsa
from ....projections.jobs.counting import CountPool, count_part
from ....voting.definitions.definition import decode_definition, election_id
from ..voting.opener import BadSeed, Opener, seeds_of

OPEN_AT_ONCE = 100

Primes = dict[int, tuple[bytes, bytes]]
"""The released (p, q) by the trustee's number, which `usable` has tested."""
Part = tuple[list[bytes], Sequence[bytes]]
"""Ballots in their order, and a seed for each, empty for an invalid ballot."""


class OpenedPart(NamedTuple):
    """The true seeds of some ballots, and their count for `BoardCounter.document`."""

    seeds: list[bytes]
    counted: bytes


class BoardCounter(CountPool):
    def open(self, definition: bytes, keys: Primes, board: AsyncIterator[Part]) -> AsyncGenerator[OpenedPart]:
        """Opens and counts each part. If a seed does not open its ballot, the keys do.

        Raises BrokenExecutor if a process was ended: begin again.
        """
        return self.each(open_part, ((definition, keys, *part) async for part in board))


def open_part(definition: bytes, keys: Primes, ballots: Sequence[bytes], seeds: Sequence[bytes]) -> OpenedPart:
    opener, votes = _opener(definition, tuple(keys.items())), []
    for body, seed in zip(ballots, seeds, strict=True):
        try:
            votes.append(opener.open(body, seed))
        except BadSeed:
            votes.append(opener.open(body))
    return OpenedPart(seeds_of(votes), count_part(definition, votes))


@lru_cache(maxsize=8)
def _opener(definition: bytes, keys: tuple[tuple[int, tuple[bytes, bytes]], ...]) -> Opener:
    loaded = {n: rsa.private_from_primes(*map(int.from_bytes, primes), tested=True) for n, primes in keys}
    return Opener(decode_definition(definition), election_id(definition), loaded)
