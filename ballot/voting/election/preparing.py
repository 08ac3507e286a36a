"""What an opening is made of: the leaves of the roll, and the definition. `opening.py` has the rules for them."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

import msgpack
import msgspec

from ...ledger.format.entry import Entry
from ...ledger.format.frame import frame_hash
from ..counting.conditions import check_quorum, electorates, groups_named
from ..definitions.definition import CommonDefinition, Roll
from ..definitions.meeting import InMeeting
from ..definitions.question import DefinitionError, Question, checking
from ..drafts.documents import common_definition
from ..drafts.draft import ElectionDraft
from ..franchise import Franchise, decimals_of
from ..roll_leaf import roll_leaf
from ..weight import Weight, joined, split

PART = 5000
"""So many leaves go into one entry. It has half a megabyte, which does not delay votes."""
CHECKED_PART = 1000
"""The same for a roll that is checked: every node looks each of these voters up."""


class Leaves:
    """Collects voters in any order. `franchises` has how many there are of each, and `keyed` how many have a code."""

    def __init__(self) -> None:
        self.franchises: Counter[Franchise] = Counter()
        self.keyed = 0
        # By the kind of leaf and the first byte of the voter's id, which is random, so that only small shelves must be
        # sorted.
        self._shelves = [bytearray() for _ in range(2 * 256)]

    def add(self, voter: bytes, weight: Weight, salt: bytes, address: str, group: str = "", key: bytes = b"") -> None:
        self.franchises[Franchise(weight, group)] += 1
        self.keyed += bool(key)
        (digits, decimals), digest = split(weight), frame_hash("email", salt, address.encode())
        shelf = self._shelves[256 * bool(decimals or group or key) + voter[0]]
        shelf += msgspec.msgpack.encode((voter, digits, decimals, digest, group, key))

    def parts(self, size: int = PART) -> Iterator[list[bytes]]:
        """All leaves, sorted, `size` at a time."""
        waiting: list[bytes] = []
        for shelf in filter(None, self._shelves):
            records = msgpack.Unpacker()
            records.feed(shelf)
            waiting += sorted(roll_leaf(one, joined(weight, places), *rest) for one, weight, places, *rest in records)
            while len(waiting) >= size:
                yield waiting[:size]
                waiting = waiting[size:]
        if waiting:
            yield waiting


def unknown_groups(questions: Sequence[Question], franchises: Iterable[Franchise]) -> list[str]:
    """The groups that a question names, though nobody is in them."""
    return sorted(
        {group for question in questions for group in groups_named(question)}
        - {franchise.group for franchise in franchises}
    )


def check_voters(questions: Sequence[Question], voters: Mapping[Franchise, int]) -> None:
    """Raises DefinitionError if a question cannot be decided by so many `voters` of each franchise."""
    if unknown := unknown_groups(questions, voters):
        names = " or ".join(f'"{group}"' for group in unknown)
        raise DefinitionError(
            f"a question is for a group that nobody on the roll is in: {names}",
            cause="unknown_groups",
            values={"names": unknown},
            field="/questions",
        )
    decimals = decimals_of(voters)
    roll = electorates(voters, decimals)
    for number, question in enumerate(questions, 1):
        with checking(f"/questions/{number - 1}", f"question {number}"):
            check_quorum(question, roll, decimals)


def common_part(
    draft: ElectionDraft,
    roll: Roll,
    genesis: Entry,
    pages: str = "",
    *,
    decimals: int = 0,
    meeting: InMeeting | None = None,
) -> CommonDefinition:
    """The definition without what its ballot scheme adds. Raises DefinitionError."""
    common = common_definition(draft, roll, str(genesis.fields["origin"]), genesis.hash.hex(), decimals)
    return msgspec.structs.replace(common, pages=pages or msgspec.UNSET, meeting=meeting or msgspec.UNSET)
