"""Ballots for benchmarks of the count, made in a third of a voter's time."""

from functools import cache

from ballot.schemes.mixnet.voting.ballots import encrypt_points
from ballot.schemes.mixnet.voting.definition import MixnetElection
from ballot.schemes.mixnet.voting.embedding import embed, pack_choice
from ballot.schemes.mixnet.voting.group import random_scalar

_embed_once = cache(embed)


def quick_ballot(opened: MixnetElection, voter: bytes, option: int) -> bytes:
    """For one question and one class. Equal votes share their point, which saves the count no work."""
    point = _embed_once(pack_choice(opened.definition.questions, [[option]]), random_scalar)
    return encrypt_points(opened.context, voter, 0, [point])
