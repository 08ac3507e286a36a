"""Puts the lines of a list into a secret order, because the public log shows voters in the order of their arrival.

Where two lines may be one person, the first one wins. Such related lines therefore keep their order, and stay in one
part. `web/lists/mixing.mjs` does the same for the console. Voters who have ids already are simply sorted by them.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from hashlib import blake2b

from ..voting.identity import IdentityIndex
from .likeness import Lookalikes, name_key, unpadded
from .members import RollMember, identity_of


def mixed_parts(count: int, related: Iterable[tuple[int, int]], size: int, key: bytes) -> list[list[int]]:
    """Divides the places below `count` into parts of at most `size`. The same secret `key` gives the same parts."""

    def rank(purpose: bytes, place: int) -> bytes:
        return blake2b(place.to_bytes(8), key=key, person=purpose, digest_size=16).digest()

    first_of = _first_relatives(related)
    families = defaultdict[int, list[int]](list)
    for place in sorted(first_of):
        families[first_of[place]].append(place)
    shared_ranks: dict[int, bytes] = {}
    for family in families.values():
        shared_ranks.update(zip(family, sorted(rank(b"place", place) for place in family), strict=True))
    firsts = [place for place in range(count) if first_of.get(place, place) == place]
    firsts.sort(key=lambda place: rank(b"part", place))
    parts = packed((families.get(place, [place]) for place in firsts), size)
    return [sorted(part, key=lambda place: shared_ranks.get(place) or rank(b"place", place)) for part in parts]


def packed[T](groups: Iterable[Sequence[T]], size: int) -> list[list[T]]:
    """Joins groups into parts of at most `size`. Only a larger group is divided.

    >>> packed([[1], [2, 3], [4, 5, 6], [7]], 2)
    [[1], [2, 3], [4, 5], [6, 7]]
    """
    parts: list[list[T]] = []
    for group in groups:
        if parts and len(parts[-1]) + len(group) <= size:
            parts[-1] += group
        else:
            parts += (list(group[start : start + size]) for start in range(0, len(group), size))
    return parts


def related_members(members: Sequence[RollMember]) -> Iterator[tuple[int, int]]:
    """Pairs of places whose members are, or may be, the same person."""
    uses = Counter(detail for member in members for detail in _details(member))
    same = IdentityIndex[int]()
    similar = Lookalikes[int]()
    first_use: dict[bytes, int] = {}
    for place, member in enumerate(members):
        if all(uses[detail] == 1 for detail in _details(member)):
            continue
        identity = identity_of(member)
        earlier = [next(same.matches(identity), place), *similar.alike(member)]
        earlier += (first_use.setdefault(value, place) for value in (member.id, member.key) if value)
        yield from ((other, place) for other in earlier if other != place)
        same.add(identity, place)
        similar.add(member, place)


def _details(member: RollMember) -> Iterator[str | bytes]:
    """Members who share none of these are unrelated, which spares nearly all comparisons."""
    contact = member.email.lower() or name_key(member.name)
    details: list[str | bytes] = [contact, unpadded(member.number), member.id, member.key]
    return filter(None, details)


def _first_relatives(related: Iterable[tuple[int, int]]) -> dict[int, int]:
    """For each related place, the lowest one with which it is connected (union-find)."""
    parents: dict[int, int] = {}

    def root(place: int) -> int:
        while (parent := parents.setdefault(place, place)) != place:
            parents[place] = parents[parent]
            place = parent
        return place

    for pair in related:
        first, second = sorted(map(root, pair))
        parents[second] = first
    return {place: root(place) for place in parents}
