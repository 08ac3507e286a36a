"""The business of a meeting: its items, their numbers, and how its votes relate. Only recorded links count."""

from ...ledger.format.base64url import b64, unb64
from ...reports.numbering import number_items
from ..plumbing.parse import B64
from ..views.agenda import ItemView
from .record import MeetingRecord, MinutesRecord


class Business:
    """Everything is keyed by id. `replaced_by` gives the vote that took the place and number of a failed attempt."""

    def __init__(self, record: MinutesRecord, meeting: MeetingRecord) -> None:
        self.held = {vote.id: vote for vote in record.votes}
        self.items = self._items_of(meeting)
        lineage = meeting.lineage
        self.repeats = {b64(vote): b64(earlier) for vote, earlier in lineage.repeats.items()}
        unopposed = [b64(vote.id) for vote in meeting.view.votes if vote.unopposed or vote.vacancies]
        self.replaced_by = {
            b64(attempt): name for name in self.held for attempt in lineage.earlier_attempts(unb64(name))
        }
        # An item that needed no vote gives its place to its repeat, even if that is not held.
        self.replaced_by |= {
            b64(attempt): name
            for name in self.repeats
            if not lineage.later_attempts(unb64(name))
            for attempt in lineage.earlier_attempts(unb64(name))
            if self.held.keys().isdisjoint(map(b64, lineage.ancestry(unb64(name))))
        }
        # A repeat of the motion takes its place in the minutes only once it is held.
        motions = {name: b64(motion) for name in self.items if (motion := lineage.original_motion_of(unb64(name)))}
        self.amends = self._resolved(motions)
        rounds = {name: b64(previous) for name in self.held if (previous := lineage.previous_rounds.get(unb64(name)))}
        parents = self._resolved(dict(meeting.debated)) | self.amends | self._resolved(self.repeats | rounds)
        parents |= {self.current(vote): self.current(item) for vote, item in record.remarks.belongs_to.items()}
        invited = list(dict.fromkeys(self.current(b64(item.id)) for item in meeting.invited))
        actual = self._in_order({*invited, *unopposed, *meeting.notes, *self.amends.values()})
        further = {vote for vote, earlier in rounds.items() if parents.get(vote) == self.current(earlier)}
        self.agenda = number_items(
            invited, actual, {name for name in actual if self.items[name].is_vote}, parents, further
        )
        self.numbers = {name: number for item in self.agenda for name, number in item.parts}
        self.numbers |= {
            attempt: self.numbers[name] for attempt, name in self.replaced_by.items() if attempt in self.held
        }

    def current(self, name: str) -> str:
        return self.replaced_by.get(name, name)

    def attempts(self, name: str) -> list[str]:
        """The failed attempts at an item, and then the item itself."""
        return [*(attempt for attempt in self.items if self.replaced_by.get(attempt) == name), name]

    def _resolved(self, links: dict[str, str]) -> dict[str, str]:
        pairs = ((self.current(vote), self.current(item)) for vote, item in links.items())
        return {vote: item for vote, item in pairs if vote != item}

    def _items_of(self, meeting: MeetingRecord) -> dict[str, ItemView]:
        """In the order of the meeting; then those that were dropped."""
        view = meeting.view
        items = {b64(item.id): item for item in view.agenda.items} if view.agenda else {}
        for vote in view.votes:
            items.setdefault(b64(vote.id), ItemView(vote.id, vote.title, vote.description, True))
        for item in meeting.invited:
            items.setdefault(b64(item.id), ItemView(B64(item.id), item.title, item.text, False))
        return items

    def _in_order(self, wanted: set[str]) -> list[str]:
        """A vote that was not held is left out unless it is `wanted`."""
        kept = [name for name, item in self.items.items() if name in wanted or name in self.held or not item.is_vote]
        # The chair can open a vote out of turn, so those that were held stand in the order of their opening.
        in_turn = iter(self.held)
        order = [next(in_turn) if name in self.held else name for name in kept]
        return [name for name in order if name not in self.replaced_by]
