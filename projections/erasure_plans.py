"""What erasing a person, or the voters of an election, does to the texts that name them.

A preview shows the plan, and an erasure carries it out before the names themselves go. So an erasure that was cut off
can be asked for again.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, field

from ..ledger.errors import Unavailable
from ..ledger.format.base64url import b64
from ..mail.letter import word
from ..voting.agenda import Agenda
from ..voting.election.addresses import ListedAddress
from ..voting.election.erasing import Part
from ..voting.election.messages import read_private
from ..voting.election.redaction import Redact
from ..voting.mentions import Mentions
from ..voting.redactor import Redactor
from ..voting.voters_erasure import Related
from . import queries
from .private import PrivateReader, address_in, named_in
from .redacting import ElectionTexts, nomination_ids, read_parts, stored_draft, texts_by_election
from .rows import Connection, column, select

_LISTED = """
select election, organiser, voter, address_at,
       exists (select from roll_tags as other where other.mailbox = own.mailbox and other.tag <> all(%(tags)b::bytea[]))
from elections, unnest(%(tags)b::bytea[]) as asked (tag),
     lateral (select voter, address_at, mailbox from roll_tags
              where election = elections.election and tag = asked.tag offset 0) as own"""
_OFFICES = """
select null, tag, user_id, address_at from accounts where tag = any(%(tags)b::bytea[])
union all select election, tag, user_id, invited_at from trustee_tags join invited_trustees using (election, user_id)
where tag = any(%(tags)b::bytea[])"""
_SEATS = """
select public from ledger_entry
where kind in ('ElectionDrafted', 'CommitteeChanged', 'ElectionHandedOver', 'ElectionPassedOn', 'TellersChanged')
  and position(%b in public) > 0"""
_ROLL_ENTRIES = "select distinct address_at from roll_tags where election = %b and address_at is not null"
MOST_PASSES = 5


@dataclass
class PersonalData:
    """What the server knows of somebody. `names` are by the organiser whose rolls have them.

    The `shared` addresses are also another member's, and stay. The person has or had a part in the `elections`.
    """

    ids: set[bytes] = field(default_factory=set)
    names: dict[bytes, set[str]] = field(default_factory=dict)
    addresses: set[str] = field(default_factory=set)
    shared: set[str] = field(default_factory=set)
    elections: set[bytes] = field(default_factory=set)
    has_account: bool = False

    @property
    def all_names(self) -> set[str]:
        return {name for names in self.names.values() for name in names}

    def names_in(self, host: queries.ElectionRow) -> set[str]:
        """One organiser's roll must not strike words from the minutes of another, who may mean somebody else."""
        return self.names.get(host.organiser) or (self.all_names if host.election in self.elections else set())


@dataclass
class Effect:
    """On one election or meeting. `doubts` are words that may still mean the person, and `public` ones that do."""

    changes_notes: bool = False
    doubts: set[str] = field(default_factory=set)
    public: set[str] = field(default_factory=set)


@dataclass
class Plan:
    commands: list[Redact] = field(default_factory=list)
    effects: dict[bytes, Effect] = field(default_factory=dict)


async def person_with(connection: Connection, private: PrivateReader, tags: Sequence[bytes]) -> PersonalData:
    person = PersonalData()
    rows = await select(connection, _LISTED, {"tags": list(tags)})
    members = await private.members(connection, {(address_at, voter) for _, _, voter, address_at, _ in rows})
    for election, organiser, voter, _, is_shared in rows:
        person.ids.add(voter)
        person.elections.add(election)
        if (member := members.get(voter)) and member.name:
            person.names.setdefault(organiser, set()).add(member.name)
        if member and member.address:
            (person.shared if is_shared else person.addresses).add(member.address)
    for election, tag, user, address_at in await select(connection, _OFFICES, {"tags": list(tags)}):
        person.ids.add(user)
        person.has_account |= election is None
        seats = [] if election else await column(connection, _SEATS, (user,))
        person.elections.update(filter(None, [election, *(named_in(public, "election") for public in seats)]))
        if address := address_in((await private.entries(connection, [address_at or 0])).get(address_at), tag):
            person.addresses.add(address)
    return person


async def members_of(connection: Connection, private: PrivateReader, election: bytes) -> list[ListedAddress]:
    """Everybody who is or was on this roll."""
    entries = await column(connection, _ROLL_ENTRIES, (election,))
    return [member async for _, members in private.rolls(connection, entries) for member in members]


async def plan_for_person(connection: Connection, private: PrivateReader, person: PersonalData, now_us: int) -> Plan:
    plan = Plan()
    texts = await texts_by_election(connection)
    own_texts = [part for election in person.elections for part in texts.get(election, ())]
    candidate_ids = {*map(b64, person.ids), *await nomination_ids(connection, private, own_texts, person.ids)}
    for election in dict.fromkeys([*texts, *person.elections]):
        row = await queries.election(connection, election)
        host = await queries.election(connection, row.meeting) if row and row.meeting else row
        if row and host:
            is_kept = max(row.kept_until_us, host.kept_until_us) > now_us
            own = ElectionTexts(connection, private, row, texts.get(election, ()), is_kept)
            await _add_to_plan(plan, own, host, person, candidate_ids)
    return plan


async def _add_to_plan(
    plan: Plan, texts: ElectionTexts, host: queries.ElectionRow, person: PersonalData, candidate_ids: set[str]
) -> None:
    """`host` is the election itself, or its meeting. Its roll is read only if a text may name the person."""
    has_part = host.election in person.elections
    names = person.names_in(host) | await _teller_names(texts, person.ids)
    mark = await _mark(texts.connection, texts.private, host)

    async def search(others: Sequence[str]) -> tuple[list[Redact], Effect]:
        certain = await asyncio.to_thread(Mentions, names, person.addresses, others, mark)
        found = await texts.redaction(Redactor(certain, person.ids, candidate_ids), prunes=has_part)
        possible = await asyncio.to_thread(Mentions, names | person.all_names, person.addresses, others, mark)
        doubts = await asyncio.to_thread(possible.doubts, found.remaining, whole_only=not has_part)
        public = await asyncio.to_thread(possible.doubts, found.published, whole_only=True)
        return found.commands, Effect(found.changes_notes, set(doubts), set(public))

    commands, effect = await search(())
    if names and (commands or effect.doubts):
        members = await members_of(texts.connection, texts.private, host.election)
        commands, effect = await search([member.name for member in members if member.voter not in person.ids])
    plan.commands += commands
    if has_part or effect != Effect():
        whole = plan.effects.setdefault(host.election, Effect())
        whole.changes_notes |= effect.changes_notes
        whole.doubts |= effect.doubts
        whole.public |= effect.public


async def public_mentions(connection: Connection, private: PrivateReader, person: PersonalData) -> dict[bytes, Effect]:
    """Only what the person's elections have published. It reads no notes."""
    mentions = Mentions(person.all_names, person.addresses)
    effects = {}
    for election in person.elections:
        if row := await queries.election(connection, election):
            published = await ElectionTexts(connection, private, row, ()).published()
            effects[election] = Effect(public={*await asyncio.to_thread(mentions.doubts, published, whole_only=True)})
    return effects


async def _teller_names(texts: ElectionTexts, ids: Collection[bytes]) -> set[str]:
    newest: list[Part] = [part for part in texts.parts if part.kind == "AgendaWritten"][-1:]
    agendas = [read_private(entry, Agenda) async for entry in read_parts(texts.connection, texts.private, newest)]
    tellers = [teller for agenda in agendas if agenda for teller in agenda.tellers]
    return {name for teller, name in tellers if teller in ids and not name.startswith("[")}


async def _mark(connection: Connection, private: PrivateReader, row: queries.ElectionRow) -> str:
    return word("erased_mark", (await stored_draft(connection, private, row)).language)


async def plan_for_voters(connection: Connection, private: PrivateReader, related: Related) -> Plan:
    rows = [row for election in related.ids if (row := await queries.election(connection, election))]
    rolls = [row.election for row in rows if row.is_meeting or not row.meeting]
    members = [member for election in rolls for member in await members_of(connection, private, election)]
    names = {member.name for member in members}
    addresses = {member.address for member in members}
    ids = {member.voter for member in members}
    mentions = await asyncio.to_thread(Mentions, names, addresses, mark=await _mark(connection, private, rows[0]))
    texts = await texts_by_election(connection, rows[0].drafted_at - 1)
    own_texts = [part for row in rows for part in texts.get(row.election, ())]
    redactor = Redactor(mentions, ids, {*map(b64, ids), *await nomination_ids(connection, private, own_texts, ids)})
    plan = Plan()
    for row in rows:
        own = ElectionTexts(connection, private, row, texts.get(row.election, ()))
        plan.commands += (await own.redaction(redactor, prunes=True)).commands
    return plan


async def carry_out(make_plan: Callable[[], Awaitable[Plan]], record: Callable[[Redact], Awaitable[object]]) -> Plan:
    """Redacts until nothing is left to redact, and returns the first plan. Raises Unavailable, and as `record`."""
    first = await make_plan()
    commands = first.commands
    for _ in range(MOST_PASSES):
        if not commands:
            return first
        for command in commands:
            await record(command)
        commands = (await make_plan()).commands
    raise Unavailable("the texts keep changing")
