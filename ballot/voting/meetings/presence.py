"""How many members of a meeting are present, and whether that is its quorum."""

from decimal import Decimal
from typing import Annotated, NamedTuple

import msgspec

from ..counting.conditions import read_share
from ..definitions.definition import Definition
from ..definitions.percentages import as_fraction
from ..definitions.question import DefinitionError
from ..descriptions import doc
from ..drafts.calling import QuorumBy
from ..weight import Weight, as_number, joined


class Headcount(NamedTuple):
    """So many, with this weight together."""

    heads: int
    weight: Weight

    def plus(self, more: Headcount) -> Headcount:
        return Headcount(self.heads + more.heads, self.weight + more.weight)


class Presence(msgspec.Struct, frozen=True):
    members: Annotated[int, doc("How many the meeting's list has.")]
    members_weight: Annotated[float, doc("The sum of their weights.")]
    present: Annotated[int, doc("How many members are there, in person or through a holder.")]
    present_weight: Annotated[float, doc("The sum of the weights of those present.")]
    needed: Annotated[float | None, doc("The quorum, in heads or in weight as the meeting says. Null without one.")]
    has_quorum: Annotated[bool | None, doc("Whether those present reach it. Null without one.")]
    represented: Annotated[
        int | None, doc("How many of the `present` are there only through a holder. Null for a vote that is over.")
    ] = None


def all_members(definition: Definition) -> Headcount:
    """Those of a vote's meeting, when it was opened."""
    counted = definition.meeting.franchises if definition.meeting else {}
    return Headcount(sum(counted.values()), sum(voters * one.weight for one, voters in counted.items()))


def entitled_members(definition: Definition, roll: Headcount) -> Headcount:
    """Those on the `roll` of a meeting's vote, with their weights even if the vote goes by heads."""
    if not (definition.meeting and definition.meeting.entitled):
        return roll
    return Headcount(
        roll.heads, sum(line.voters * joined(line.weight, line.decimals) for line in definition.meeting.entitled)
    )


def written_quorum(quorum: int | str | None) -> str:
    """As the log has it. Raises DefinitionError unless it is none, a number from 1, or a share."""
    if quorum is None:
        return ""
    quorum = as_fraction(quorum)
    if not (isinstance(quorum, int) and 0 < quorum < 2**53):
        read_share("quorum", quorum)
    return str(quorum)


def read_quorum(written: str) -> int | str | None:
    """The opposite. None also for what only a dishonest leader records."""
    quorum = int(written) if written.isascii() and written.isdigit() else written
    try:
        return quorum if written_quorum(quorum) == str(quorum) else None
    except DefinitionError:
        return None


def presence(present: Headcount, members: Headcount, written: str, by: QuorumBy) -> Presence:
    """
    >>> presence(Headcount(14, 14), Headcount(60, 60), "1/4", "heads").needed
    15
    >>> presence(Headcount(2, Decimal("0.5")), Headcount(3, Decimal("1.0")), ">1/2", "weight").has_quorum
    False
    """
    reached, whole = (present.heads, members.heads) if by == "heads" else (present.weight, members.weight)
    needed = _needed(read_quorum(written), reached, whole)
    numbers = members.heads, as_number(members.weight), present.heads, as_number(present.weight)
    return (
        Presence(*numbers, None, None) if needed is None else Presence(*numbers, as_number(needed), reached >= needed)
    )


def lacks_quorum(definition: Definition, roll: Headcount, written: str, by: QuorumBy) -> bool:
    """Whether too few were present for a vote that needs its meeting's quorum."""
    return bool(definition.needs_quorum) and is_quorate(definition, roll, written, by) is False


def is_quorate(definition: Definition, roll: Headcount, written: str, by: QuorumBy) -> bool | None:
    """Whether those entitled to a vote made up its meeting's quorum, if that has one."""
    return presence(entitled_members(definition, roll), all_members(definition), written, by).has_quorum


def _needed(quorum: int | str | None, reached: Weight, whole: Weight) -> Weight | None:
    """A share is rounded up to the last decimal that these weights have."""
    if not isinstance(quorum, str):
        return quorum
    decimals = max(-min(0, int(Decimal(one).as_tuple().exponent)) for one in (reached, whole))
    return joined(read_share("quorum", quorum).of(int(whole * 10**decimals)), decimals)
