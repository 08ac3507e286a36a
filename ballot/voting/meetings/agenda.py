"""A meeting's agenda: its votes and its other items in one order, with notes, place, chair and minute-taker."""

from collections.abc import Iterable, Sequence, Set

import msgspec
from msgspec.structs import replace

from ..election.messages import PrivatePart

MAX_ITEMS = 500
MAX_AGENDA_BYTES = 500_000
"""Every change records all of it."""


class AgendaItem(msgspec.Struct, frozen=True, omit_defaults=True):
    """A vote has its `title` and `text` in its own draft. `notes` are for the minutes.

    An item without a vote leaves no entry in the log. So its `sitting` is noted here once a later one is called.
    """

    id: bytes
    is_vote: bool = False
    title: str = ""
    text: str = ""
    notes: str = ""
    sitting: int = 0


class Substitution(msgspec.Struct, frozen=True):
    """The `substitute` took the place of the `member` on the meeting's list."""

    member: bytes
    substitute: bytes
    time_us: int


class Agenda(PrivatePart, frozen=True, omit_defaults=True):
    """`debated` is the item that the room is shown. That ends when another vote than `last_vote` opens.

    `printed_at`: the newest entry when letters with the agenda were printed. `tellers`: their accounts and names.
    `shown`: the items that the room was shown before the one under debate. `place` is that of the first sitting, and
    `places` has those that later sittings were given, by their numbers.
    """

    place: str = ""
    chair: str = ""
    minute_taker: str = ""
    items: tuple[AgendaItem, ...] = ()
    debated: bytes = b""
    last_vote: bytes = b""
    printed_at: int = 0
    tellers: tuple[tuple[bytes, str], ...] = ()
    substitutions: tuple[Substitution, ...] = ()
    shown: tuple[bytes, ...] = ()
    places: tuple[tuple[int, str], ...] = ()

    def place_of(self, sitting: int) -> str:
        """Returns where a sitting is held: where the one before it was, unless it has a place of its own."""
        return max(((number, place) for number, place in self.places if number <= sitting), default=(1, self.place))[1]

    def with_place(self, sitting: int, place: str) -> Agenda:
        places = dict(self.places) | {sitting: place}
        return replace(self, places=tuple((number, place) for number, place in sorted(places.items()) if place))

    def with_items_of(self, sitting: int, open_items: Set[bytes]) -> Agenda:
        """Notes that this sitting has dealt with the items without a vote that are no longer open."""
        items = (
            item if item.is_vote or item.sitting or item.id in open_items else replace(item, sitting=sitting)
            for item in self.items
        )
        return replace(self, items=tuple(items))

    def item(self, name: bytes) -> AgendaItem | None:
        return next((item for item in self.items if item.id == name), None)

    def debate_after(self, last_vote: bytes) -> AgendaItem | None:
        """The item under debate, if this is the vote that was opened last."""
        return self.item(self.debated) if last_vote == self.last_vote else None

    def with_votes(self, votes: Iterable[bytes]) -> Agenda:
        """Votes that were added since it was written come last."""
        known = {item.id for item in self.items}
        return replace(self, items=(*self.items, *(AgendaItem(vote, True) for vote in votes if vote not in known)))

    def with_item(self, new: AgendaItem) -> Agenda:
        """In place of the item with the same id, or at the end."""
        items = tuple(new if item.id == new.id else item for item in self.items)
        return replace(self, items=items if self.item(new.id) else (*items, new))

    def with_debate(self, item: bytes, last_vote: bytes) -> Agenda:
        """Shows this item to the room, or none if it is empty."""
        shown = tuple(dict.fromkeys([*self.shown, self.debated])) if self.debated not in (b"", item) else self.shown
        return replace(self, debated=item, last_vote=last_vote if item else b"", shown=shown)

    def reached(self, held: Set[bytes]) -> int:
        """Counts the items up to the last one that was `held` or shown."""
        passed = {*held, *self.shown, self.debated}
        return max((number for number, item in enumerate(self.items, 1) if item.id in passed), default=0)

    def passed(self, held: Set[bytes], procedural: Set[bytes]) -> set[bytes]:
        """Returns the items that it has `reached`. A `procedural` motion is taken out of turn, and passes none."""
        business = replace(self, items=tuple(item for item in self.items if item.id not in procedural))
        return {item.id for item in business.items[: business.reached(held)]}

    def with_next(self, named: Sequence[bytes], held: Set[bytes]) -> Agenda:
        """The `named` items come next: after the votes that were `held`, and the items that the meeting has passed.

        >>> agenda = Agenda(items=(AgendaItem(b"a"), AgendaItem(b"b", True), AgendaItem(b"c"), AgendaItem(b"d", True)))
        >>> [item.id for item in agenda.with_next([b"d"], {b"b"}).items]
        [b'a', b'b', b'd', b'c']
        """
        passed = {item.id for item in self.items[: self.reached(held)] if item.id in held or not item.is_vote}
        places = {name: place for place, name in enumerate(named)}

        def rank(item: AgendaItem) -> int:
            return places.get(item.id, -1 if item.id in passed else len(named))

        return replace(self, items=tuple(sorted(self.items, key=rank)))


NO_AGENDA = Agenda()
