"""Puts a meeting's business into the order of its invitation, with the invitation's numbers."""

from collections.abc import Mapping, Sequence, Set
from typing import NamedTuple


class NumberedItem(NamedTuple):
    """`parts`: the item and the votes that belong to it, each with its number, in the order in which they came up."""

    id: str
    number: str
    parts: list[tuple[str, str]]


def number_items(
    invited: Sequence[str],
    actual: Sequence[str],
    votes: Set[str],
    parents: Mapping[str, str],
    rounds: Set[str] = frozenset(),
) -> list[NumberedItem]:
    """`actual` is the order in the meeting. A vote that was added there belongs to the item that `parents` names.
    Whatever belongs to nothing, or to itself, gets a new number. Further `rounds` keep the number of their parents.

    >>> votes = ["amend", "party", "fees"]
    >>> [item.parts for item in number_items(["hello", "fees"], votes, set(votes), {"amend": "fees"})]
    [[('hello', '1')], [('amend', '2.1'), ('fees', '2')], [('party', '3')]]
    """
    order = list(dict.fromkeys([*actual, *invited]))

    def owner(item: str, seen: tuple[str, ...] = ()) -> str:
        if item in invited or item not in votes or item in seen:
            return item
        return owner(parents[item], (*seen, item)) if parents.get(item) in order else item

    owners = {item: owner(item) for item in order}
    numbered = []
    for number, top in enumerate(dict.fromkeys([*invited, *owners.values()]), 1):
        parts = [item for item in order if owners[item] == top]
        further = [
            item for at, item in enumerate(parts) if item in rounds and item != top and parents.get(item) in parts[:at]
        ]
        below = [item for item in parts if item != top and item not in further]
        labels = {top: str(number)} | {item: f"{number}.{at}" for at, item in enumerate(below, 1)}
        for item in further:
            labels[item] = labels[parents[item]]
        numbered.append(NumberedItem(top, str(number), [(item, labels[item]) for item in parts]))
    return numbered
