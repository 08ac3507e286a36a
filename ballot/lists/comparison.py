"""Compares a list with the roll that it is to replace: who is new, who has changed, and who is gone.

`web/lists/comparison.mjs` does the same in a browser. It happens there and in the command, because a server may not
know the names. What follows from it is only a proposal: a person accepts it, and the leader judges it.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Sequence, Set
from dataclasses import dataclass, field
from itertools import chain

import msgspec

from ..voting.identity import Identity, IdentityIndex, are_different, folded
from ..voting.weight import Weight
from .faulty_lines import FaultyLines
from .likeness import Lookalikes, first_name, is_recognised, may_be_same, name_key, unpadded
from .members import Named, RollMember, identity_of

DETAILS = ("number", "name", "email")


class RollEntry(msgspec.Struct, kw_only=True, eq=False):
    """A voter on the roll. `former`: the details before any changes. `began`: the voter has begun to vote.

    `corrected`: the values, by detail, that somebody has replaced by hand. If that is not known, all former ones count.
    """

    id: str = ""
    number: str = ""
    name: str = ""
    email: str = ""
    weight: Weight = 1
    group: str = ""
    former: tuple[Identity, ...] = ()
    began: bool = False
    corrected: Set[tuple[str, str]] | None = None

    def __str__(self) -> str:
        return " ".join(filter(None, (self.number, self.name, self.email))) or self.id


@dataclass(frozen=True)
class ChangedMember:
    """`fields` have their values from the list. `is_guess`: only a likeness says that the two are one person."""

    entry: RollEntry
    member: RollMember
    fields: dict[str, str | Weight]
    is_guess: bool


@dataclass
class Comparison:
    """`outdated`: the lines that have what was corrected by hand. The correction stays. `unread`: those who are not
    `gone`, because they may be on a line that could not be read.

    `doubts`: those of the `new` who share a number, an address or a name with somebody who is gone or has voted, or who
    resemble somebody who stays. Each is given as the change that it would be if the two were one person.
    """

    new: list[RollMember] = field(default_factory=list)
    changed: list[ChangedMember] = field(default_factory=list)
    gone: list[RollEntry] = field(default_factory=list)
    outdated: list[tuple[RollEntry, RollMember]] = field(default_factory=list)
    unchanged: int = 0
    doubts: list[ChangedMember] = field(default_factory=list)
    unread: list[RollEntry] = field(default_factory=list)


Likeness = Callable[[Named], Hashable]
_RENUMBERED: tuple[tuple[Likeness, bool], ...] = (
    (lambda who: who.number and who.name and who.email and (folded(who.name), who.email.lower()), False),
    (lambda who: who.number and (who.name or who.email) and (folded(who.name), who.email.lower()), True),
)
"""The same name and address count for more than a number. Either alone does so only where a number is contested."""
_LIKENESSES: tuple[tuple[Likeness, bool], ...] = (
    (lambda who: who.name and who.email and (folded(who.name), who.email.lower()), False),  # Another number.
    (lambda who: who.name and who.email and (name_key(who.name), who.email.lower()), True),  # Another spelling.
    (lambda who: who.number and (unpadded(who.number), name_key(who.name)), True),  # Zeros were dropped.
    (lambda who: folded(who.name), True),  # Another address.
    (lambda who: name_key(who.name), True),
    (
        lambda who: who.email and (first := first_name(who.name)) and (first, who.email.lower()),
        True,
    ),  # Another last name.
)
"""What two records of one person may still have in common, and whether their numbers must agree or be contested."""


class _Pairing:
    """Gives each line at most one entry, and each entry at most one line. Both are named by their places."""

    def __init__(self, roll: Sequence[RollEntry], members: Sequence[RollMember]) -> None:
        self._roll, self._members = roll, members
        self.entries, self.lines = list(map(identity_of, roll)), list(map(identity_of, members))
        self.pairs: dict[int, int] = {}
        self.taken: set[int] = set()
        self.repeated: dict[int, int] = {}
        self._contested: set[str] = set()
        self._by_likeness(identity_of, same_numbers=True)
        identical = set(self.pairs)
        self._contested = self._contested_numbers()
        for likeness, same_numbers in _RENUMBERED:
            self._by_likeness(likeness, same_numbers=same_numbers)
        renumbered = self.pairs.keys() - identical
        self._by_rule(roll)
        certain = self.pairs.keys() - renumbered
        for likeness, same_numbers in _LIKENESSES:
            self._by_likeness(likeness, same_numbers=same_numbers)
        self._by_parts_of_names()
        if not renumbered:
            self._by_numbers()
        self.guessed = self.pairs.keys() - certain

    def _pair(self, line: int, entry: int) -> None:
        self.pairs[line] = entry
        self.taken.add(entry)

    def _open_lines(self) -> list[int]:
        return [line for line in range(len(self.lines)) if line not in self.pairs and line not in self.repeated]

    def _contested_numbers(self) -> set[str]:
        """Those that the roll and the list may give to different people. They tell nobody apart."""
        holders = {unpadded(who.number): who for place, who in enumerate(self._roll) if place not in self.taken}
        contested = set()
        for member in (self._members[line] for line in self._open_lines()):
            holder = holders.get(unpadded(member.number)) if member.number else None
            if holder and (
                are_different(folded(holder.name), folded(member.name)) or not is_recognised(holder, member)
            ):
                contested.add(unpadded(member.number))
        return contested

    def _by_rule(self, roll: Sequence[RollEntry]) -> None:
        current, former = IdentityIndex[int](), IdentityIndex[tuple[int, Identity]]()
        for place, entry in enumerate(roll):
            if place not in self.taken:
                current.add(self.entries[place], place)
            for earlier in entry.former:
                former.add(earlier, (place, earlier))
        for line in sorted(self._open_lines(), key=lambda line: (not self.lines[line].number, line)):
            free = (place for place in current.matches(self.lines[line]) if place not in self.taken)
            recognised = (place for place in free if is_recognised(roll[place], self._members[line]))
            if (found := next(recognised, None)) is not None:
                self._pair(line, found)
        for line in self._open_lines():
            alike = (place for place, earlier in former.matches(self.lines[line]) if self._had(place, earlier, line))
            if (found := next(alike, None)) in self.taken:
                self.repeated[line] = found
            elif found is not None:
                self._pair(line, found)

    def _had(self, place: int, earlier: Identity, line: int) -> bool:
        """Whether the line has the `earlier` details of this entry. A list may have changed one person into another."""
        entry, member, who = self._roll[place], self._members[line], self.lines[line]
        if not (earlier.name and who.name):
            return not are_different(earlier.email, who.email)
        stays = place in self.taken or _was(entry, "name", member.name)
        return earlier.name == who.name and (stays or may_be_same(entry, member))

    def _by_likeness(self, likeness: Likeness, *, same_numbers: bool) -> None:
        """Only where one line and one entry are left that are alike."""
        lines, entries = defaultdict(list), defaultdict(list)
        for line in self._open_lines():
            lines[likeness(self._members[line])].append(line)
        for place, who in enumerate(self._roll):
            if place not in self.taken:
                entries[likeness(who)].append(place)
        for key, (line, *more) in lines.items():
            if not key or more or len(entries[key]) != 1:
                continue
            numbers = unpadded(self._members[line].number), unpadded(self._roll[entries[key][0]].number)
            if not (same_numbers and are_different(*numbers) and self._contested.isdisjoint(numbers)):
                self._pair(line, entries[key][0])

    def _by_parts_of_names(self) -> None:
        """Such as an initial, or a further title. Again only where there is no choice."""
        entries, lines = Lookalikes[int](), defaultdict(list)
        for place, entry in enumerate(self._roll):
            if place not in self.taken:
                entries.add(entry, place)
        for line in self._open_lines():
            alike = set(entries.alike(self._members[line]))
            for place in alike:
                lines[place].append(line if len(alike) == 1 else None)
        for place, (only, *more) in lines.items():
            if only is not None and not more:
                self._pair(only, place)

    def _by_numbers(self) -> None:
        """Such as after a marriage. Not for somebody who has voted, because a newcomer would then get no vote."""
        places = {who.number: place for place, who in enumerate(self.entries) if who.number and place not in self.taken}
        for line in self._open_lines():
            place = places.pop(self.lines[line].number, None)
            if place is None or self._roll[place].began:
                continue
            if may_be_same(self._roll[place], self._members[line]):
                self._pair(line, place)


def compare(
    roll: Sequence[RollEntry], members: Sequence[RollMember], *, has_weights: bool = False, faulty: Sequence[str] = ()
) -> Comparison:
    """What the list does not have stays as it is: a member's number or name, and addresses, groups or weights if no
    line has any. `has_weights`: it has a column of weights, even if all are 1. `faulty`: its unreadable lines.
    """
    pairing, found = _Pairing(roll, members), Comparison()
    columns = {name for name in ("email", "group") if any(getattr(member, name) for member in members)}
    if has_weights or any(member.weight != 1 for member in members):
        columns.add("weight")
    for line, member in enumerate(members):
        if line in pairing.repeated:
            found.outdated.append((roll[pairing.repeated[line]], member))
            continue
        if line not in pairing.pairs:
            found.new.append(member)
            continue
        entry = roll[pairing.pairs[line]]
        fields = _differing(entry, member, columns)
        corrected = [name for name in DETAILS if name in fields and _was(entry, name, getattr(member, name))]
        if corrected:
            found.outdated.append((entry, member))
        if fields := {name: value for name, value in fields.items() if name not in corrected}:
            found.changed.append(ChangedMember(entry, member, fields, line in pairing.guessed))
        elif not corrected:
            found.unchanged += 1
    unread = FaultyLines(faulty)
    for place, entry in enumerate(roll):
        if place not in pairing.taken:
            (found.unread if unread.may_name(entry) else found.gone).append(entry)
    for member, entry in _doubts(roll, found) if found.new else ():
        found.doubts.append(ChangedMember(entry, member, _differing(entry, member, columns), is_guess=True))
    return found


def _differing(entry: RollEntry, member: RollMember, columns: Set[str]) -> dict[str, str | Weight]:
    fields: dict[str, str | Weight] = {}
    for name in (*DETAILS, "group"):
        value = getattr(member, name)
        if (value or name in columns) and folded(value) != folded(getattr(entry, name)):
            fields[name] = value
    if "weight" in columns and member.weight != entry.weight:
        fields["weight"] = member.weight
    return fields


def _doubts(roll: Sequence[RollEntry], found: Comparison) -> Iterator[tuple[RollMember, RollEntry]]:
    """Somebody who has voted comes first, because then the answer decides about a second vote. If the list lacks them,
    they may be on it under any number.
    """
    everybody, voted, gone = Lookalikes[RollEntry](), Lookalikes[RollEntry](), Lookalikes[RollEntry]()
    holders = defaultdict[Hashable, list[tuple[RollEntry, Identity]]](list)
    for entry in roll:
        everybody.add(entry, entry)
        if entry.began:
            voted.add(entry, entry)
        for details in (identity_of(entry), *entry.former):
            if details.number:
                holders[details.number].append((entry, details))
    for entry in found.gone:
        gone.add(entry, entry)
        if entry.began:
            voted.add(RollMember(name=entry.name, email=entry.email), entry)
    for member in found.new:
        # Without two names to compare, the leader takes the line for whoever has had its number.
        nameless = (entry for entry, details in holders[folded(member.number)] if not (details.name and member.name))
        if other := next(chain(voted.sharing(member), everybody.alike(member), gone.sharing(member), nameless), None):
            yield member, other


def _was(entry: RollEntry, name: str, value: str) -> bool:
    if entry.corrected is None:
        return any(getattr(earlier, name) == folded(value) for earlier in entry.former)
    return (name, folded(value)) in entry.corrected
