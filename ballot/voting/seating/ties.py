"""Tiers of tied candidates, and what all the ways to break their ties have in common."""

from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

Tier = tuple[str, ...]


class TieRuling(NamedTuple):
    chosen: frozenset[str]
    others: frozenset[str]


@dataclass(frozen=True)
class Draw:
    """One way in which a tie in this `round` can fall: it singles out those `picked`.

    It can also stand for all the draws of a count. Its `courses` then say which of them lead to which pick.
    """

    round: int
    tied: Tier
    picked: Hashable
    courses: Sequence[tuple[Sequence[Draw], Hashable]] = ()


def split(tiers: Iterable[Tier], rulings: Iterable[TieRuling]) -> list[Tier]:
    """
    >>> split([("A", "B", "C")], [TieRuling(frozenset("B"), frozenset("C"))])
    [('B',), ('A', 'C')]
    """
    for chosen, others in rulings:
        parts: list[Tier] = []
        for tier in tiers:
            first, rest = (tuple(name for name in tier if (name in chosen) == side) for side in (True, False))
            parts += [first, rest] if first and others.intersection(rest) else [tier]
        tiers = parts
    return list(tiers)


def members(tiers: Iterable[Tier]) -> list[str]:
    return [name for tier in tiers for name in tier]


def among(tiers: Iterable[Tier], names: Collection[str]) -> list[Tier]:
    return [kept for tier in tiers if (kept := tuple(name for name in tier if name in names))]


def leading(tiers: Iterable[Tier], places: int) -> list[Tier]:
    """The tiers that begin within the first places."""
    found = []
    for tier in tiers:
        if places > 0:
            found.append(tier)
        places -= len(tier)
    return found


def common_tiers(orders: Sequence[Sequence[Tier]]) -> list[Tier]:
    """Those who are in every order. They are tied unless all orders agree on who comes first.

    >>> common_tiers([[("A",), ("B",), ("C",), ("D",)], [("B",), ("A",), ("C",)]])
    [('A', 'B'), ('C',)]
    """
    ranks = [{name: rank for rank, tier in enumerate(order) for name in tier} for order in orders]
    names = [name for name in ranks[0] if all(name in rank for rank in ranks)]
    rows = {tuple(rank[name] for name in names) for rank in ranks}
    cuts = [at for at in range(1, len(names)) if all(max(row[:at]) < min(row[at:]) for row in rows)]
    return [tuple(names[start:end]) for start, end in zip([0, *cuts], [*cuts, len(names)], strict=True) if names]


def decisive_draw(ways: Sequence[tuple[Sequence[Draw], Hashable]]) -> Draw:
    """The first draw that changes which ends can be reached. Each way has draws and an end, and some ends differ."""
    depth = 0
    while True:
        ends: dict[Hashable, set[Hashable]] = {}
        for draws, end in ways:
            ends.setdefault(draws[depth].picked, set()).add(end)
        first = ways[0][0][depth]
        if any(reachable != ends[first.picked] for reachable in ends.values()):
            courses = [(draws, frozenset(ends[picked])) for draws, picked in first.courses]
            return decisive_draw(courses) if courses else first
        ways = [way for way in ways if way[0][depth].picked == first.picked]
        depth += 1
