"""How the API shows nominations: the call to anybody, all to the committee, and to a member what she may see."""

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Literal, cast

import msgspec

from ...ledger.clock import system_time_us
from ...ledger.format.entry import Entry
from ...projections import nominations, replacements
from ...projections.contacts import current_contact
from ...projections.electors import own_electors
from ...projections.queries import ElectionRow
from ...voting import nomination_tables as n
from ...voting.codes import fingerprint_in
from ...voting.definitions.draft import ElectionDraft
from ...voting.definitions.moment import to_time
from ...voting.definitions.unopposed import Unopposed
from ...voting.definitions.way import Way
from ...voting.election.messages import read_private
from ...voting.election.nominations import ACCEPTED, CONSENTED
from ...voting.life_cycle import DRAFT
from ...voting.nominations import CallText, OpenPosition, Profile, Reason, UnopposedRule
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election
from .elections import StatusWord
from .members import MemberView, member_views

State = Literal["proposed", "consented", "accepted", "rejected", "withdrawn"]


class CallView(msgspec.Struct, frozen=True):
    """The call for nominations. It names no nominee."""

    title: str
    organised_by: str
    contact: str
    status: Annotated[StatusWord, doc("That of the election.")]
    way: Way
    fingerprint: str | None
    period: Literal["scheduled", "open", "closed"]
    opens_at: datetime | None
    closes_at: datetime | None
    positions: list[OpenPosition]
    supporters: Annotated[int, doc("How many a nomination needs.")]
    unopposed: UnopposedRule
    instructions: str
    version: int
    replaced_by: Annotated[B64 | None, doc("The corrected election that took the place of this one.")] = None


class NominationView(msgspec.Struct, frozen=True):
    """Until the nominee consents, `name` is what a proposer typed, and only the committee sees it."""

    id: B64
    position: int
    state: State
    name: str
    statement: str
    photo: str
    details: dict[str, str]
    supporter_count: Annotated[int | None, doc("Only for the nominee and the committee.")]
    reason: Annotated[str, doc("Why it was rejected. Only for the nominee and the committee.")]
    listed: Annotated[bool, doc("The nominee shows it to all members before it is accepted.")]
    on_paper: bool
    version: Annotated[int, doc("It changes with the texts, and is 0 without any. A decision names it.")]
    own: bool = False
    supported: Annotated[bool, doc("By the member who asks.")] = False
    member: Annotated[MemberView | None, doc("For the committee: the nominee, if found on the roll.")] = None
    supporters: Annotated[list[MemberView] | None, doc("For the committee.")] = None


class NominationList(msgspec.Struct, frozen=True):
    call: CallView
    nominations: list[NominationView]
    on_ballot: Annotated[bool, doc("The draft has the accepted candidates as they are now.")]
    elected: Annotated[list[Unopposed], doc("Who is elected without a vote, once they are `on_ballot`.")]
    member: Annotated[MemberView | None, doc("The member who asks.")] = None


@dataclass(frozen=True)
class Call:
    """A call with its election, as every request reads it first. `contact` follows a hand-over."""

    election: ElectionRow
    draft: ElectionDraft
    row: n.NominationCall
    text: CallText
    contact: str

    @property
    def id(self) -> bytes:
        return self.election.election

    def position(self, number: int) -> OpenPosition:
        if number >= len(self.text.positions):
            raise Refused("BadNomination", f"there are {len(self.text.positions)} positions, numbered from 0")
        return self.text.positions[number]


async def read_call(services: Services, election: bytes) -> Call:
    """Raises Refused(NoNominations), also for an unknown election: drafts are secret."""
    async with services.reading() as connection:
        row = await nominations.call(connection, election)
        if row is None or row.is_erased:
            raise Refused("NoNominations", "no nominations were called for, or they were erased")
        found = await known_election(connection, election)
        text = await nominations.call_text(connection, services.private, row)
        draft = await services.draft(connection, found)
        return Call(found, draft, row, text, await current_contact(connection, services.private, found, draft.contact))


def call_view(call: Call) -> CallView:
    draft, row, now_us = call.draft, call.row, system_time_us()
    is_closed = now_us >= row.closes_us or call.election.status is not DRAFT
    return CallView(
        title=draft.title,
        organised_by=draft.organised_by,
        contact=call.contact,
        status=call.election.status.value,
        way=draft.way or "mail",
        fingerprint=fingerprint_in(draft).hex() or None,
        period="closed" if is_closed else "scheduled" if now_us < row.opens_us else "open",
        opens_at=to_time(row.opens_us),
        closes_at=to_time(row.closes_us),
        positions=call.text.positions,
        supporters=row.supporters,
        unopposed=call.text.unopposed,
        instructions=call.text.instructions,
        version=row.written_at,
        replaced_by=B64(call.election.replaced_by) if call.election.replaced_by else None,
    )


async def read_texts(services: Services, rows: list[n.Nomination]) -> dict[int, Entry]:
    indexes = [index for row in rows for index in (row.profile_at or row.proposal_at, row.reason_at) if index]
    return await services.ask(services.private.entries, indexes)


def profile_in(texts: dict[int, Entry], index: int) -> Profile:
    """An empty one if it was erased."""
    return (read_private(texts[index], Profile) if index in texts else None) or Profile()


def reason_in(texts: dict[int, Entry], index: int) -> str:
    reason = read_private(texts[index], Reason) if index in texts else None
    return reason.text if reason else ""


async def members_now(services: Services, election: bytes, members: set[bytes]) -> dict[bytes, MemberView]:
    """The participants as the roll has them now."""
    async with services.reading() as connection:
        newest = await replacements.newest_ids(connection, election)
        views = await member_views(services, connection, election, {newest.get(member, member) for member in members})
    return {member: views[newest.get(member, member)] for member in members}


def _view(row: n.Nomination, texts: dict[int, Entry], *, is_insider: bool) -> NominationView:
    profile = profile_in(texts, row.profile_at)
    return NominationView(
        id=B64(row.nomination),
        position=row.position,
        state=cast(State, row.state),
        name=profile.name,
        statement=profile.statement,
        photo=profile.photo,
        details=profile.details,
        supporter_count=row.supporters if is_insider else None,
        reason=reason_in(texts, row.reason_at) if is_insider else "",
        listed=row.is_listed,
        on_paper=row.on_paper,
        version=row.profile_at,
    )


def _listing(call: Call, views: list[NominationView], member: MemberView | None = None) -> NominationList:
    views.sort(key=lambda view: (view.position, view.name.casefold()))
    elected = (call.draft.unopposed or []) if call.row.is_on_ballot else []
    return NominationList(call_view(call), views, call.row.is_on_ballot, elected, member)


async def committee_list(services: Services, election: bytes) -> NominationList:
    call, rows = await read_call(services, election), await services.ask(nominations.of, election)
    rows = [row for row in rows if row.profile_at or row.proposal_at]
    texts, support = await read_texts(services, rows), await services.ask(nominations.supporters, election)
    people = {row.nominee for row in rows}.union(*support.values())
    members, views = await members_now(services, election, people), []
    for row in rows:
        nominee = members[row.nominee]
        shown = msgspec.structs.replace(
            _view(row, texts, is_insider=True),
            name=profile_in(texts, row.profile_at or row.proposal_at).name,
            member=nominee if nominee.name or nominee.number or nominee.email else None,
            supporters=[members[member] for member in support.get((row.position, row.nominee), ())],
        )
        views.append(shown)
    return _listing(call, views)


async def member_list(services: Services, election: bytes, member: bytes, shared: bytes | None) -> NominationList:
    """`shared`: the id of a nomination that its nominee passed on. A proposal stays hidden from its proposer."""
    call, support = await read_call(services, election), await services.ask(nominations.supporters, election)

    def is_supported(row: n.Nomination) -> bool:
        return member in support.get((row.position, row.nominee), ())

    def is_shown(row: n.Nomination) -> bool:
        seeks_support = row.state == CONSENTED and (row.is_listed or row.nomination == shared or is_supported(row))
        return row.nominee == member or (bool(row.profile_at) and (row.state == ACCEPTED or seeks_support))

    rows = [row for row in await services.ask(nominations.of, election) if is_shown(row)]
    texts = await read_texts(services, rows)
    views = [
        msgspec.structs.replace(
            _view(row, texts, is_insider=row.nominee == member), own=row.nominee == member, supported=is_supported(row)
        )
        for row in rows
    ]
    return _listing(call, views, (await members_now(services, election, {member}))[member])


class OwnMembers(msgspec.Struct, frozen=True):
    members: list[MemberView]


async def own_members(services: Services, user: bytes, election: bytes) -> OwnMembers:
    await read_call(services, election)
    async with services.reading() as connection:
        voters = {elector.voter for elector in await own_electors(connection, election, user)}
        views = await member_views(services, connection, election, voters)
    return OwnMembers([views[voter] for voter in sorted(voters)])
