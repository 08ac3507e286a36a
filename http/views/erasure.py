"""What an erasure would do, and what it must wait for."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated

import msgspec

from ...ledger.clock import system_time_us
from ...projections.db.rows import Connection
from ...projections.elections import queries, readers
from ...projections.elections.related import related_to
from ...projections.erasure.deleted_drafts import deleted_with_lists, has_list
from ...projections.erasure.erasing import needed_by
from ...projections.erasure.erasure_plans import (
    Effect,
    PersonalData,
    person_with,
    plan_for_person,
    public_mentions,
)
from ...projections.erasure.personal import is_waiting, people_at, tags_to_erase
from ...projections.erasure.redacting import stored_draft
from ...projections.erasure.retention import kept_until_us
from ...projections.mail import mail_views
from ...projections.results import decisions
from ...projections.roll.erased import roll_erased_us
from ...voting.definitions.moment import to_time
from ...voting.election.book import Denied
from ...voting.election.erasing_voters import VotersErased
from ...voting.election.mail import CANCELLATION
from ...voting.leader.voters_erasure import Related, erasures_of
from ...voting.life_cycle import DRAFT
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election, own_election


class FoundPerson(msgspec.Struct, frozen=True):
    """What is erased with this `id`."""

    id: B64
    names: list[str]
    emails: list[str]
    shared_emails: Annotated[list[str], doc("Another member or an account uses them too, and keeps them.")]
    account: Annotated[bool, doc("The person's account is erased too.")]


class FoundPeople(msgspec.Struct, frozen=True):
    people: list[FoundPerson]


class AffectedElection(msgspec.Struct, frozen=True):
    """An election or a meeting. A member is not told the `title` of a draft."""

    id: B64
    title: str
    blocks: Annotated[bool, doc("It is not over, and needs the person.")]
    changes_notes: Annotated[bool, doc("A mark will replace the person in its notes or remarks.")]
    doubts: Annotated[list[str], doc("Words in them that may also mean the person. Its committee will be asked.")]
    public: Annotated[list[str], doc("A name or an address that it has published, and that stays.")]


class ErasurePreview(msgspec.Struct, frozen=True):
    person: FoundPerson
    elections: list[AffectedElection]
    kept_until: Annotated[datetime | None, doc("A request waits until then, because an election keeps its records.")]
    requested: Annotated[bool, doc("A request is waiting already.")]


class RelatedElection(msgspec.Struct, frozen=True):
    id: B64
    title: str


class VotersErasurePreview(msgspec.Struct, frozen=True):
    """The voters of all these `elections` are erased together."""

    elections: list[RelatedElection]
    erased_at: datetime | None
    refusal: Annotated[str | None, doc("The problem with which this user's request would be refused now.")]
    possible_from: Annotated[datetime | None, doc("When the records and the count no longer hold it back.")]
    mail_waits: Annotated[bool, doc("The mail about a cancellation has not left yet. An erasure would stop it.")]
    offered_with_deletion: Annotated[
        bool, doc("It is a draft with a list. Once it is deleted, this user can erase that list, and no other with it.")
    ]


class DeletedDrafts(msgspec.Struct, frozen=True):
    drafts: list[RelatedElection]


async def known_tags(services: Services, person: bytes) -> list[bytes]:
    """Raises Refused(UnknownUser)."""
    tags = await services.ask(tags_to_erase, services.private, person)
    if not tags:
        raise Refused("UnknownUser", "there is no such user")
    return tags


async def _found(services: Services, person: bytes, tags: Sequence[bytes]) -> FoundPerson:
    known = await services.ask(person_with, services.private, tags)
    names = sorted(known.all_names)
    return FoundPerson(B64(person), names, sorted(known.addresses), sorted(known.shared), known.has_account)


async def _found_by_herself(services: Services, person: bytes, tags: Sequence[bytes]) -> FoundPerson:
    """She is shown only the address of her login, because one that was corrected may be somebody else's."""
    found = await _found(services, person, tags)
    mailbox = await services.ask(queries.tag_of, person)

    def own(addresses: list[str]) -> list[str]:
        return [address for address in addresses if services.deps.vault.address_tag(address) == mailbox]

    return msgspec.structs.replace(found, emails=own(found.emails), shared_emails=own(found.shared_emails))


async def found_people(services: Services, address: str) -> FoundPeople:
    found: dict[frozenset[bytes], FoundPerson] = {}
    for person in await services.ask(people_at, services.deps.vault.address_tag(address)):
        tags = await known_tags(services, person)
        if frozenset(tags) not in found:
            found[frozenset(tags)] = await _found(services, person, tags)
    return FoundPeople(list(found.values()))


async def erasure_preview(services: Services, person: bytes, *, for_admin: bool) -> ErasurePreview:
    """Notes and drafts are the committee's, so only an admin's preview searches them.

    The person herself learns only of elections that she reads, and the id of one that still needs her.
    """
    tags = await known_tags(services, person)
    now_us = system_time_us()
    async with services.reading() as connection:
        known = await person_with(connection, services.private, tags)
        effects = (await plan_for_person(connection, services.private, known, now_us)).effects if for_admin else {}
        public = await _public_by_host(services, connection, known, for_admin=for_admin)
        blocking = {election for tag in tags for election in await needed_by(connection, tag)}
        concerned = {*known.elections, *effects, *public, *blocking}
        rows = [await known_election(connection, election) for election in concerned]
        blocking |= {row.meeting for row in rows if row.meeting and row.election in blocking}
        elections = []
        for row in sorted(rows, key=lambda row: -row.drafted_at):
            is_announced = bool(row.eid or row.is_meeting or row.election in public)
            is_readable = is_announced and await readers.user_reads(connection, row.election, person)
            is_shown = bool(for_admin or row.seat_of(person) or is_readable)
            blocks = row.election in blocking
            if (row.is_meeting or not row.meeting) and (is_shown or blocks):
                title = (await stored_draft(connection, services.private, row)).title if is_shown else ""
                effect = effects.get(row.election, Effect())
                words = sorted(effect.doubts), sorted(public.get(row.election, ()) if is_shown else ())
                elections.append(AffectedElection(B64(row.election), title, blocks, effect.changes_notes, *words))
        until_us = max([await kept_until_us(connection, tag) for tag in tags])
        requested = await is_waiting(connection, known.ids)
    kept_until = to_time(until_us) if until_us > now_us else None
    found = await (_found if for_admin else _found_by_herself)(services, person, tags)
    return ErasurePreview(found, elections, kept_until, requested)


async def _public_by_host(
    services: Services, connection: Connection, person: PersonalData, *, for_admin: bool
) -> dict[bytes, set[str]]:
    """A meeting answers for its votes. Only its own people may know of those that were not opened."""
    public: dict[bytes, set[str]] = {}
    for election, words in (await public_mentions(connection, services.private, person)).items():
        row = await known_election(connection, election)
        host = row.meeting or election
        if for_admin or host in person.elections or row.eid or row.concluded:
            public.setdefault(host, set()).update(words)
    return public


async def voters_refusal(connection: Connection, user: bytes, election: bytes, related: Related) -> Refused | None:
    """What the leader would answer now."""
    family = await decisions.decided(connection, related.first_counted or election)
    try:
        erasures_of(related, VotersErased(election=election, by=user), related, family.all_questions, system_time_us())
    except Denied as denied:
        return Refused(denied.refusal.name, denied.refusal.detail)
    return None


async def voters_erasure_preview(services: Services, user: bytes, election: bytes) -> VotersErasurePreview:
    async with services.reading() as connection:
        await own_election(connection, election, user)
        related = await related_to(connection, election)
        refused = await voters_refusal(connection, user, election, related)
        elections = []
        for other in related.ids:
            row = await known_election(connection, other)
            if row.seat_of(user):
                draft = await stored_draft(connection, services.private, row)
                elections.append(RelatedElection(B64(other), draft.title))
        return VotersErasurePreview(
            elections=elections,
            erased_at=to_time(await roll_erased_us(connection, election)),
            refusal=refused.refusal if refused else None,
            possible_from=to_time(related.erasable_from_us),
            mail_waits=await _mail_waits(connection, election),
            offered_with_deletion=_is_own_draft(related, election, user) and await has_list(connection, election),
        )


async def _mail_waits(connection: Connection, election: bytes) -> bool:
    totals = await mail_views.counts(connection, election)
    return any(total.kind == CANCELLATION and total.state in ("queued", "sending", "deferred") for total in totals)


def _is_own_draft(related: Related, election: bytes, user: bytes) -> bool:
    """Tells whether it is the user's draft, keeps no records, and shares its voters only with its own votes."""
    is_draft = any(row.election == election and row.status is DRAFT for row in related.elections)
    is_alone = all(election in (row.election, row.meeting) and row.organiser == user for row in related.elections)
    return is_draft and is_alone and related.erasable_from_us <= system_time_us()


async def deleted_drafts(services: Services, user: bytes) -> DeletedDrafts:
    drafts = []
    async with services.reading() as connection:
        for election in await deleted_with_lists(connection, user):
            draft = await stored_draft(connection, services.private, await known_election(connection, election))
            drafts.append(RelatedElection(B64(election), draft.title))
    return DeletedDrafts(drafts)
