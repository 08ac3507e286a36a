"""How the API shows nominations: the call to anybody, all to the committee, and to a member what she may see."""

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Literal, cast

import msgspec
from msgspec.structs import replace

from ...ledger.clock import system_time_us
from ...ledger.format.base64url import b64
from ...projections.elections import nominations, queries
from ...projections.elections.contacts import current_contact
from ...projections.elections.nominations import Texts
from ...projections.elections.queries import ElectionRow
from ...projections.results.ballot_sources import read_sources
from ...projections.results.decisions import unopposed_of
from ...projections.roll import replacements
from ...projections.roll.electors import own_electors
from ...voting import nomination_tables as n
from ...voting.candidacies.positions import announced
from ...voting.candidacies.sources import BallotSources
from ...voting.codes import fingerprint_in
from ...voting.contests.model import UnopposedRule
from ...voting.definitions.moment import to_time
from ...voting.definitions.unopposed import Unopposed
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.settings import Contact, OrganisedBy, SignInWay
from ...voting.election.nominations import ACCEPTED, CONSENTED
from ...voting.life_cycle import DRAFT
from ...voting.nominations import CallText, OpenPosition, Profile, Reason
from ..plumbing.fields import WayFingerprint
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
    organised_by: OrganisedBy
    contact: Contact
    status: Annotated[StatusWord, doc("That of the election.")]
    way: SignInWay
    fingerprint: WayFingerprint
    period: Literal["scheduled", "open", "closed"]
    opens_at: datetime | None
    closes_at: Annotated[datetime | None, doc("Null in a copy, until its period is set.")]
    time_zone: Annotated[str | None, doc("That of the election.")]
    positions: Annotated[list[OpenPosition], doc("By their numbers. One that was removed keeps its place.")]
    order: Annotated[list[int], doc("The numbers of the positions that are to be filled, in the order of the ballot.")]
    supporters: Annotated[int, doc("How many a nomination needs.")]
    unopposed: Annotated[UnopposedRule, doc("What happens if there are seats for all nominees.")]
    instructions: Annotated[str, doc("What members read before they nominate.")]
    version: Annotated[int, doc("A change of the call can name it.")]
    replaced_by: Annotated[B64 | None, doc("The corrected election that took the place of this one.")] = None
    concluded: Annotated[bool, doc("The election needed no vote, and has ended with its result.")] = False


class NominationView(msgspec.Struct, frozen=True):
    id: B64
    position: Annotated[int, doc("Its number in the call's `positions`, from 0.")]
    state: State
    name: Annotated[
        str, doc("Until the nominee consents, it is what a proposer typed, and only the committee sees it.")
    ]
    statement: Annotated[str, doc("What the nominee says to the voters.")]
    photo: Annotated[str, doc("A data URL, or empty.")]
    details: Annotated[dict[str, str], doc("The answers to the position's details.")]
    supporter_count: Annotated[int | None, doc("Only for the nominee and the committee.")]
    reason: Annotated[str, doc("Why it was rejected, or its support waived. For the nominee and the committee.")]
    listed: Annotated[bool, doc("The nominee shows it to all members before it is accepted.")]
    on_paper: Annotated[bool, doc("The committee entered it from a paper form.")]
    version: Annotated[int, doc("It changes with the texts, and is 0 without any. A decision names it.")]
    own: Annotated[bool, doc("The member who asks is the nominee.")] = False
    supported: Annotated[bool, doc("By the member who asks.")] = False
    member: Annotated[MemberView | None, doc("For the committee: the nominee, if found on the roll.")] = None
    supporters: Annotated[list[MemberView] | None, doc("For the committee.")] = None
    confirmed_details: Annotated[dict[str, str] | None, doc("Once accepted: those that count for the limits.")] = None
    support_waived: Annotated[bool, doc("For the nominee and the committee.")] = False
    left_roll: Annotated[bool, doc("For the committee: the nominee is no longer on the roll.")] = False
    supporters_left: Annotated[list[B64], doc("For the committee: the supporters who are no longer on it.")] = []
    elected: Annotated[bool, doc("Without a vote.")] = False
    left_office: Annotated[bool, doc("No longer `elected`, having declined, resigned or been ruled out.")] = False


class NominationList(msgspec.Struct, frozen=True):
    call: CallView
    nominations: list[NominationView]
    on_ballot: Annotated[bool, doc("The committee has confirmed the accepted candidates as they are now.")]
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
    positions: list[OpenPosition]
    sources: BallotSources

    @property
    def id(self) -> bytes:
        return self.election.election

    def position(self, number: int) -> OpenPosition:
        if number >= len(self.positions):
            raise Refused("BadNomination", f"there are {len(self.positions)} positions, numbered from 0")
        return self.positions[number]


async def read_call(services: Services, election: bytes) -> Call:
    """Raises Refused(NoNominations), also for an unknown election: drafts are secret."""
    async with services.reading() as connection:
        found = await queries.election(connection, election)
        sources = found and await read_sources(connection, services.private, found, with_nominees=False)
        if not (found and sources and sources.call and sources.host == election):
            raise Refused("NoNominations", "no nominations were called for, or they were erased")
        draft = sources.drafts[election].draft
        contact = await current_contact(connection, services.private, found, draft.contact)
        return Call(found, draft, sources.call, sources.text, contact, sources.positions(), sources)


def call_view(call: Call) -> CallView:
    draft, row, now_us = call.draft, call.row, system_time_us()
    is_closed = 0 < row.closes_us <= now_us or call.election.status is not DRAFT
    return CallView(
        title=draft.title,
        organised_by=draft.organised_by,
        contact=call.contact,
        status=call.election.status.value,
        way=draft.way or "mail",
        fingerprint=fingerprint_in(draft).hex() or None,
        period="closed" if is_closed else "scheduled" if now_us < row.opens_us or not row.closes_us else "open",
        opens_at=to_time(row.opens_us),
        closes_at=to_time(row.closes_us),
        time_zone=draft.time_zone or None,
        positions=call.positions,
        order=list(announced(call.sources).values()),
        supporters=row.supporters,
        unopposed=call.text.unopposed,
        instructions=call.text.instructions,
        version=row.written_at,
        replaced_by=B64(call.election.replaced_by) if call.election.replaced_by else None,
        concluded=call.election.concluded,
    )


async def members_now(services: Services, election: bytes, members: set[bytes]) -> dict[bytes, MemberView]:
    """The participants as the roll has them now."""
    async with services.reading() as connection:
        newest = await replacements.newest_ids(connection, election)
        views = await member_views(services, connection, election, {newest.get(member, member) for member in members})
    return {member: views[newest.get(member, member)] for member in members}


def _view(call: Call, row: n.Nomination, texts: Texts, *, is_insider: bool) -> NominationView:
    profile, reason = texts.get(row.profile_at, Profile), texts.get(row.reason_at, Reason)
    asked = call.positions[row.position].details if row.position < len(call.positions) else []

    def by_label(answers: dict[str, str]) -> dict[str, str]:
        return {detail.label: answers[detail.key] for detail in asked if detail.key in answers}

    return NominationView(
        id=B64(row.nomination),
        position=row.position,
        state=cast(State, row.state),
        name=profile.name,
        statement=profile.statement,
        photo=profile.photo,
        details=by_label(profile.details),
        confirmed_details=by_label(profile.details | reason.details) if row.state == ACCEPTED else None,
        support_waived=is_insider and row.state == ACCEPTED and bool(reason.text),
        supporter_count=row.supporters if is_insider else None,
        reason=reason.text if is_insider else "",
        listed=row.is_listed,
        on_paper=row.on_paper,
        version=row.profile_at,
    )


async def _listing(
    services: Services, call: Call, views: list[NominationView], member: MemberView | None = None
) -> NominationList:
    views.sort(key=lambda view: (view.position, view.name.casefold()))
    elected, holding, gone = list[Unopposed](), set[str](), set[str]()
    if call.row.is_on_ballot:
        sources = await services.ask(read_sources, services.private, call.election)
        for election in dict.fromkeys(link.election for link in sources.links):
            row = await services.ask(known_election, election)
            if not (sources.drafts[election].can_elect and (await services.ask(services.draft, row)).unopposed):
                continue
            ballot = sources.ballot(election)
            positions = await services.ask(unopposed_of, row) if row.eid else sources.unopposed(election)
            elected += [Unopposed(won.position, won.names) for won in positions if won.names]
            left = [(won.position, passed.name) for won in positions for passed in won.decision.passed_over]
            gone |= {own.candidate.id for position, name in left for own in ballot.candidacies_for(position, name)}
            holding |= set(ballot.elected) - gone
    views = [replace(view, elected=b64(view.id) in holding, left_office=b64(view.id) in gone) for view in views]
    return NominationList(call_view(call), views, call.row.is_on_ballot, elected, member)


async def committee_list(services: Services, election: bytes) -> NominationList:
    call, rows = await read_call(services, election), await services.ask(nominations.of, election)
    rows = [row for row in rows if row.profile_at or row.proposal_at]
    texts, support = (
        await services.ask(nominations.texts, services.private, rows),
        await services.ask(nominations.supporters, election),
    )
    people = {row.nominee for row in rows}.union(*support.values())
    members, views = await members_now(services, election, people), []
    on_roll = await services.ask(nominations.on_roll, election, people)
    for row in rows:
        nominee, supporters = members[row.nominee], support.get((row.position, row.nominee), ())
        shown = replace(
            _view(call, row, texts, is_insider=True),
            name=texts.get(row.profile_at or row.proposal_at, Profile).name,
            member=nominee if on_roll.get(row.nominee) or nominee.name or nominee.number or nominee.email else None,
            supporters=[members[member] for member in supporters],
            left_roll=on_roll.get(row.nominee) is False,
            supporters_left=[members[member].id for member in supporters if not on_roll.get(member)],
        )
        views.append(shown)
    return await _listing(services, call, views)


async def member_list(services: Services, election: bytes, member: bytes, shared: bytes | None) -> NominationList:
    """`shared`: the id of a nomination that its nominee passed on. Proposing somebody shows nothing of her."""
    call, support = await read_call(services, election), await services.ask(nominations.supporters, election)
    seen = await services.ask(nominations.shown_to, services.private, election, member)

    def is_supported(row: n.Nomination) -> bool:
        return member in support.get((row.position, row.nominee), ())

    def is_shown(row: n.Nomination) -> bool:
        seeks_support = row.state == CONSENTED and (
            row.is_listed or row.nomination == shared or (row.position, row.nominee) in seen
        )
        return row.nominee == member or (bool(row.profile_at) and (row.state == ACCEPTED or seeks_support))

    rows = [row for row in await services.ask(nominations.of, election) if is_shown(row)]
    texts = await services.ask(nominations.texts, services.private, rows)
    views = [
        replace(
            _view(call, row, texts, is_insider=row.nominee == member),
            own=row.nominee == member,
            supported=is_supported(row),
        )
        for row in rows
    ]
    return await _listing(services, call, views, (await members_now(services, election, {member}))[member])


class OwnMembers(msgspec.Struct, frozen=True):
    members: list[MemberView]


async def own_members(services: Services, user: bytes, election: bytes) -> OwnMembers:
    await read_call(services, election)
    async with services.reading() as connection:
        voters = {elector.voter for elector in await own_electors(connection, election, user)}
        views = await member_views(services, connection, election, voters)
    return OwnMembers([views[voter] for voter in sorted(voters)])
