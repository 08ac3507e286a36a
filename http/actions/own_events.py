"""The part of a meeting's stream that differs for each login: what has happened to its own members.

A worker reads the changes once for the whole hall, and wakes only the listeners whom they concern.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable
from typing import Annotated

import msgspec

from ...ledger.turns import in_turns
from ...projections.db.rows import Connection
from ...projections.meetings import member_changes
from ...projections.meetings.meetings import MeetingRow
from ...projections.meetings.member_changes import Mark, MemberChange
from ...projections.roll import proxies
from ...projections.roll.electors import own_electors
from ..plumbing.parse import B64, doc
from ..services import Services
from .proxy_offers import Offer, Offers


class OwnMember(msgspec.Struct, frozen=True):
    id: B64
    present: Annotated[bool | None, doc("Null for a member who never came.")]
    marked_at: Annotated[int, doc("The entry that says so, or 0.")]
    by_committee: Annotated[bool, doc("The committee marked the member as gone, since the last adjournment ended.")]


class OwnEvent(msgspec.Struct, frozen=True):
    """What happens to the login's own members."""

    members: list[OwnMember]
    changed_at: Annotated[
        int,
        doc(
            "The newest entry that changed their lines on the list, their proxies, or the attendance of a member whom "
            "they represent. Read the meeting and its vote again if yours are older."
        ),
    ]
    offers: Annotated[list[B64], doc("The ids of proxies offered by or to them.")]
    voted: Annotated[
        list[B64], doc("Who of them, and of those whom they represent, has voted or begun to in the newest vote.")
    ]


class MemberStates:
    """The state of all members of one meeting, kept up to date by `read`."""

    def __init__(self, services: Services, meeting: bytes) -> None:
        deps = services.deps
        self.meeting = meeting
        self.changed_at: defaultdict[bytes, int] = defaultdict(int)
        self.marks: dict[bytes, Mark] = {}
        self.givers: defaultdict[bytes, set[bytes]] = defaultdict(set)
        self.offers: set[Offer] = set()
        self.online: set[bytes] = set()
        self.by_hand: set[bytes] = set()
        self.wakers: defaultdict[bytes, set[asyncio.Event]] = defaultdict(set)
        self._holders: dict[bytes, bytes] = {}
        self._stored_offers = Offers(deps.logins or deps.redis, deps.vault, meeting)
        self._vote: bytes | None = None
        self._changes_at = self._marks_at = self._votes_at = 0

    @property
    def read_at(self) -> int:
        """No `changed_at` is later."""
        return max(self._changes_at, self._marks_at)

    async def read(self, connection: Connection, meeting: MeetingRow) -> None:
        await in_turns(self._change, await member_changes.changes(connection, self.meeting, self._changes_at))
        await in_turns(self._mark, await member_changes.marks(connection, self.meeting, self._marks_at))
        if meeting.vote != self._vote:
            self._wake(self.online | self.by_hand)
            self._vote, self.online, self.by_hand, self._votes_at = meeting.vote, set(), set(), 0
        if meeting.vote:
            found = await member_changes.voters(connection, meeting.vote, self._votes_at)
            online = {voter for voter, _, is_online in found if is_online}
            by_hand = {voter for voter, _, is_online in found if not is_online}
            self._wake(online | (by_hand ^ self.by_hand))
            self.online |= online
            self.by_hand, self._votes_at = by_hand, max([self._votes_at, *(at for _, at, _ in found)])

    async def read_offers(self) -> None:
        offers = set(await self._stored_offers.all())
        self._wake_for(offers ^ self.offers)
        self.offers = offers

    def _change(self, change: MemberChange) -> None:
        self._changes_at = max(self._changes_at, change.at)
        if earlier := self._holders.pop(change.voter, None):
            self.givers[earlier].discard(change.voter)
        if change.holder:
            self._holders[change.voter] = change.holder
            self.givers[change.holder].add(change.voter)
        self._touch(change.at, change.voter, change.holder, *self.givers.get(change.voter, ()))
        self._wake_for(offer for offer in self.offers if change.voter in (offer.voter, offer.holder))

    def _wake_for(self, offers: Iterable[Offer]) -> None:
        self._wake(member for offer in offers for member in (offer.voter, offer.holder))

    def _mark(self, mark: Mark) -> None:
        self._marks_at, self.marks[mark.voter] = max(self._marks_at, mark.at), mark
        self._wake([mark.voter])
        if holder := self._holders.get(mark.voter):
            self._touch(mark.at, mark.voter, holder)  # The ballot moves between the two.

    def _touch(self, at: int, *members: bytes | None) -> None:
        for member in filter(None, members):
            self.changed_at[member] = max(self.changed_at[member], at)
            self._wake([member])

    def _wake(self, members: Iterable[bytes]) -> None:
        """Their holders too."""
        for member in members:
            for concerned in (member, self._holders.get(member, b"")):
                for waker in self.wakers.get(concerned, ()):
                    waker.set()


class OwnListener:
    """One login's view of the `MemberStates`. `waker` is set whenever its event may have changed."""

    def __init__(self, services: Services, states: MemberStates, user: bytes, waker: asyncio.Event) -> None:
        self._services, self._states, self._user, self._waker = services, states, user, waker
        self._members: list[bytes] = []
        self._listed_at = -1
        self._by_committee: dict[Mark, bool] = {}

    async def event(self) -> OwnEvent:
        states = self._states
        while self._listed_at < max((states.changed_at[own] for own in self._members), default=0):
            self._listed_at = states.read_at
            self._listen_for([own.voter for own in await self._services.ask(own_electors, states.meeting, self._user)])
        own = set(self._members)
        concerned = own.union(*(states.givers.get(member, ()) for member in own))
        return OwnEvent(
            [await self._member(member) for member in sorted(own)],
            max((states.changed_at[member] for member in own), default=0),
            await self._waiting([offer for offer in states.offers if offer.voter in own or offer.holder in own]),
            sorted(B64(member) for member in concerned if member in states.online or member in states.by_hand),
        )

    async def _waiting(self, offers: list[Offer]) -> list[B64]:
        """An offer lapses without being removed."""
        pairs = [(offer.voter, offer.holder) for offer in offers]
        turns = await self._services.ask(proxies.open_turns, self._states.meeting, pairs) if pairs else {}
        return sorted(B64(offer.id) for offer in offers if turns.get(offer.voter) == offer.turn)

    async def _member(self, member: bytes) -> OwnMember:
        mark = self._states.marks.get(member, Mark(member, 0, None))
        if mark.present is False and mark not in self._by_committee:
            self._by_committee[mark] = await self._services.ask(
                member_changes.is_by_committee, self._states.meeting, mark
            )
        return OwnMember(B64(member), mark.present, mark.at, self._by_committee.get(mark, False))

    def _listen_for(self, members: list[bytes]) -> None:
        self.close()
        self._members = members
        for member in members:
            self._states.wakers[member].add(self._waker)

    def close(self) -> None:
        for member in self._members:
            self._states.wakers[member].discard(self._waker)
