"""No two voters of a roll have one number, even for a moment. `web/lists/renumbering.mjs` does the same."""

from collections.abc import Sequence

from ..voting.election.roll_edits import MAX_EDITS
from .comparison import ChangedMember, RollEntry
from .members import folded


def plan_numbers(
    staying: Sequence[RollEntry], changed: Sequence[ChangedMember], *, on_server: bool
) -> tuple[list[ChangedMember], set[str]]:
    """Orders the changes so that each new number is free in time. Also returns the folded numbers that stay with their
    holders, which no line can have.

    Those who exchange their numbers in a ring must change in one step, and `on_server` its size is limited.
    """
    kept = {folded(entry.number) for entry in staying if entry.number}
    moves = {folded(change.member.number): change for change in changed if "number" in change.fields}
    ordered = [change for change in changed if "number" not in change.fields]
    for first in sorted(moves, key=kept.__contains__):
        chain: list[ChangedMember] = []
        number = first
        while number in moves:
            chain.append(moves.pop(number))
            number = folded(chain[-1].entry.number)
        is_possible_ring = number == first and not (on_server and len(chain) > MAX_EDITS)
        if first not in kept or is_possible_ring:
            kept.difference_update(folded(change.entry.number) for change in chain)
        ordered += chain
    return ordered, kept
