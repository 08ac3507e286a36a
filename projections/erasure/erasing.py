"""Which private parts an erasure deletes. Each node checks this by itself, and keeps a part that was named wrongly."""

import logging
from collections.abc import Collection, Sequence
from typing import cast

from msgspec import UNSET
from msgspec.structs import astuple

from ...ledger.format.entry import Entry, parse
from ...ledger.machine import Erased
from ...ledger.store.vault import Vault
from ...ledger.turns import take_turn
from ...voting.commands import EraseUser
from ...voting.election.mail import REPEATED
from ...voting.election.nominations import TEXT_KIND
from ...voting.election.redaction import REASONS, REDACTION, CopiedPart, may_redact
from ...voting.election.second_step import SECOND_STEP_KINDS
from ...voting.events import EventError, ListedAddress, PrivateErased, person_erased, read_event, read_private
from ...voting.life_cycle import Status
from ..db.private import PrivateReader, addresses_in, named_in
from ..db.rows import Connection, column, select
from ..elections.attachments import is_in_use
from ..elections.nominations import copies, is_text_in_use
from ..scheme import node_scheme_of
from .retention import kept_until_us

log = logging.getLogger("ballot.rules")

OWN = ("UserRegistered", "PasswordChanged", "TrusteeInvited", *SECOND_STEP_KINDS)
ROLLS = ("VotersAdded", "VotersKept", "AddressesKept")
DRAFTS = ("ElectionDrafted", "ElectionAmended", "AttachmentStored", "NominationsCalled")
MAIL = ("MailClaimed", "MailReported", "MailBounced")
ABOUT_A_MEMBER = (*REASONS, "HolderInstructed", "ProxyDirected", "ContestsDirected", "HolderAgreed")
ABOUT_A_MEMBER_SQL = ", ".join(f"'{kind}'" for kind in ABOUT_A_MEMBER)

_NAMED = "select index, kind, public from ledger_entry where index = any(%b::bigint[]) order by index"
_ORGANISED = "select election from elections where organiser = any(%b::bytea[])"
_PART_IN = """
select election from roll where voter = any(%b::bytea[])
union select election from invited_trustees where user_id = any(%b::bytea[])"""
_HOLDERS = """
select tag from accounts where user_id = any(%b::bytea[]) union select tag from roll_tags where voter = any(%b::bytea[])
union select tag from trustee_tags where user_id = any(%b::bytea[])"""
_NEEDED = """
select election from elections where organiser = any(%b::bytea[]) and status <> all('{tallied,cancelled}')
union all select election from roll join elections using (election)
    where voter = any(%b::bytea[]) and status <> all('{tallied,cancelled}')
      and (weight is not null or status <> 'draft')
union all select election from invited_trustees as invited join elections using (election)
    where user_id = any(%b::bytea[]) and invited_at is not null and status <> all('{tallied,cancelled}')"""
_MAILED = """
select election from roll where voter = any(%b::bytea[])
    and (select status = 'draft' from elections where election = roll.election)
    and (select true from mail where election = roll.election and kind = any(%s) and voter = roll.voter limit 1)"""
_ACCOUNT = "select user_id from accounts where tag = %b"
_IDS = """
select user_id from accounts where tag = %b union select voter from roll_tags where tag = %b
union select user_id from trustee_tags where tag = %b"""
# The entries right before an erasure have the addresses that must be kept.
_KEPT = """
select index, header, public from ledger_entry as kept
where index < %b and index > (select index from ledger_entry where index < %b
                              and kind not in ('VotersKept', 'AddressesKept') order by index desc limit 1)"""
_COPIES = "select stored_at from redacted_copies where source = any(%b::bigint[]) and stored_at < %b"
_STATUS_UNLESS_KEPT = """
select status, coalesce(draft_at, 0) from elections as own where election = %b and not exists (
    select from elections where election in (own.election, own.meeting) and kept_until_us > %b)"""
_ADDRESS_ENTRIES = """
select index, kind from ledger_entry where index = any(array(
    select distinct address_at from roll_tags where election = %(election)b and address_at is not null))"""
# Each group of kinds has an index. The election stands before all long fields.
_ABOUT_VOTERS = " union all ".join(
    f"""select index, kind, public from ledger_entry
        where kind in ({kinds}) and position(%(election)b in substring(public for 500)) > 0
          and index between (select drafted_at from elections where election = %(election)b) and {last}"""
    for kinds, last in (
        ("'VotersAdded', 'VotersKept'", "(select max(at) from roll where election = %(election)b)"),
        (ABOUT_A_MEMBER_SQL, "%(before)b"),
        ("'NominationTextStored'", "%(before)b"),
        ("'PaperBallotsSealed'", "%(before)b"),
    )
)

Part = tuple[int, str]
"""An entry with a private part, and its kind."""
Listed = tuple[bytes | None, ListedAddress]
"""An address, and before it the election on whose roll it is."""
Kept = Collection[Listed] | None
"""The others, who are kept. None if some were erased since; a node that was away sees that."""


async def needed_by(connection: Connection, tag: bytes) -> list[bytes]:
    """The elections that are not over, and need the person with this tag."""
    ids = await column(connection, _IDS, [tag] * 3)
    return await column(connection, _NEEDED, [ids] * 3) + await column(connection, _MAILED, (ids, [*REPEATED]))


class Erasures:
    """Finds out what an erasure may delete, before it is applied. It is always the first of its batch."""

    def __init__(self, vault: Vault) -> None:
        self._private = PrivateReader(vault, skips_lost=True)  # The log must be applied even so.
        self._found: dict[int, list[Erased]] = {}
        self._refused: set[int] = set()

    def is_refused(self, entry: Entry) -> bool:
        """Whether the entry erases several people at once, or somebody whom an election still needs."""
        return entry.index in self._refused

    def of(self, entry: Entry) -> list[Erased]:
        return self._found[entry.index]

    async def look(self, connection: Connection, entries: Sequence[Entry]) -> None:
        self._found, self._refused = {}, set()
        for entry in entries:
            if entry.kind == "PrivateErased":
                self._found[entry.index] = await self._erased(connection, entry)
            elif entry.kind == "VotersErased":
                parts = await _about_voters(connection, named_in(entry.public, "election"), entry.index)
                self._found[entry.index] = await self._with_copies(connection, parts, entry.index)

    async def _erased(self, connection: Connection, entry: Entry) -> list[Erased]:
        try:
            event = cast(PrivateErased, read_event(entry))
        except EventError:
            return []  # The entry is void, and deletes nothing.
        if event.election is not UNSET:
            return await (await node_scheme_of(connection, event.election)).erased(connection, event.election, event)
        gone = person_erased(event, entry)
        if gone is None:
            return []
        if event.reason == REDACTION and not (gone.ids or gone.elections):
            # The entry before it may have the new copy.
            return await self._with_copies(
                connection, await _redactable(connection, gone.parts, entry), entry.index - 1
            )
        tags = await column(connection, _HOLDERS, [gone.ids] * 3)
        is_kept = bool(tags) and await kept_until_us(connection, tags[0]) > entry.time_us
        others_mail = set(gone.elections) - set(await column(connection, _PART_IN, [gone.ids] * 2))
        if len(tags) > 1 or is_kept or others_mail or await self._is_needed(connection, gone.ids):
            log.error("an erasure is not of one person whom nobody needs", extra={"index": entry.index})
            self._refused.add(entry.index)
            return []
        named = set(gone.parts)
        found = await self._theirs(connection, gone.ids, named, await self._kept(connection, entry.index))
        if stays := sorted(index for index, _ in named - found):
            log.error("an erasure named others' private parts", extra={"index": entry.index, "named": stays})
        return await self._with_copies(connection, found, entry.index)

    async def _with_copies(self, connection: Connection, parts: set[Part], before: int) -> list[Erased]:
        """A part takes its redacted copies along, as far as they were made `before` this entry."""
        indexes = await column(connection, _COPIES, ([index for index, _ in parts], before))
        entries = (await self._private.entries(connection, indexes)).values()
        copied = {(entry.index, "AddressesKept") for entry in entries if read_private(entry, CopiedPart)}
        return [Erased(index, index, kind) for index, kind in sorted(parts | copied)]

    async def takes_others(self, connection: Connection, command: EraseUser) -> bool:
        """Whether the command names a private part that others need, without keeping what it says about them; or does
        not say that the person organises an election.
        """
        if await self._is_needed(connection, await column(connection, _ACCOUNT, [command.tag])):
            return True
        ids = await column(connection, _IDS, [command.tag] * 3)
        named = {(part.index, part.kind) for part in command.parts}
        kept = {(roll.election, ListedAddress(*astuple(one))) for roll in command.rolls for one in roll.others}
        return bool(named - await self._theirs(connection, ids, named, kept))

    async def _is_needed(self, connection: Connection, ids: Sequence[bytes]) -> bool:
        return bool(await select(connection, _NEEDED, [ids] * 3))

    async def _theirs(self, connection: Connection, ids: list[bytes], named: Collection[Part], kept: Kept) -> set[Part]:
        """The named parts that nobody else needs, if `kept` is stored."""
        organised = await column(connection, _ORGANISED, (ids,))
        part_in = await column(connection, _PART_IN, (ids, ids))
        # Who or what the public part of such an entry must name.
        about = dict.fromkeys(OWN, ("user", ids)) | dict.fromkeys(DRAFTS, ("election", organised))
        about |= dict.fromkeys(MAIL, ("election", part_in))
        about |= dict.fromkeys(ABOUT_A_MEMBER, ("voter", ids))
        about |= dict.fromkeys(("AgendaWritten", "RemarksWritten", TEXT_KIND), ("election", part_in + organised))
        found = set()
        for index, kind, public in await select(connection, _NAMED, ([index for index, _ in named],)):
            if (index, kind) not in named:
                continue
            if kind in about:
                field, theirs = about[kind]
                is_theirs = named_in(public, field) in theirs or await self._is_removed(connection, index, kind, public)
            else:
                is_theirs = kind in ROLLS and await self._are_kept(connection, index, ids, kept)
            if is_theirs:
                found.add((index, kind))
        return found

    async def _is_removed(self, connection: Connection, index: int, kind: str, public: bytes) -> bool:
        """Whether it is a file, a nomination's text or a copy of nominees that nothing refers to any more."""
        if kind == "ElectionAmended":
            return index in await copies(connection, self._private, named_in(public, "election") or b"")
        if kind == TEXT_KIND:
            return not await is_text_in_use(connection, named_in(public, "election") or b"", index)
        if kind != "AttachmentStored":
            return False
        election, file = named_in(public, "election") or b"", named_in(public, "file") or b""
        return not await is_in_use(connection, self._private, election, file)

    async def _kept(self, connection: Connection, at: int) -> Kept:
        """The addresses that were written again right before the erasure in entry `at`."""
        places = {index: parse(header, public) for index, header, public in await select(connection, _KEPT, (at, at))}
        held = await self._private.entries(connection, places)
        if any(entry.private_digest and index not in held for index, entry in places.items()):
            return None
        return {one for entry in held.values() for one in _listed(entry)}

    async def _are_kept(self, connection: Connection, index: int, ids: Collection[bytes], kept: Kept) -> bool:
        """Whether this private part has the person's address, and all others in it are kept, exactly."""
        entry = (await self._private.entries(connection, [index])).get(index)
        if entry is None or kept is None:
            return True
        listed = _listed(entry)
        others = [one for one in listed if one[1].voter not in ids]
        return len(others) < len(listed) and all(one in kept for one in others)


async def _redactable(connection: Connection, named: Collection[Part], erasure: Entry) -> set[Part]:
    """Those of the parts that are texts, and that their elections neither need nor keep."""
    by_election: dict[bytes | None, list[Part]] = {}
    for index, kind, public in await select(connection, _NAMED, ([index for index, _ in named],)):
        if index < erasure.index:
            by_election.setdefault(named_in(public, "election"), []).append((index, kind))
    found = set()
    for election, parts in by_election.items():
        for status, draft_at in await select(connection, _STATUS_UNLESS_KEPT, (election, erasure.time_us)):
            found |= {(index, kind) for index, kind in parts if may_redact(index, kind, Status(status), draft_at)}
    return found & set(named)


async def _about_voters(connection: Connection, election: bytes | None, before: int) -> set[Part]:
    """Finds the roll, instructions, nominations and sealed paper ballots. The `REASONS` were redacted, and stay."""
    values = {"election": election, "before": before}
    found: set[Part] = set(await select(connection, _ADDRESS_ENTRIES, values))
    for index, kind, public in await select(connection, _ABOUT_VOTERS, values):
        await take_turn()
        if named_in(public, "election") == election and kind not in REASONS:
            found.add((index, kind))
    return found


def _listed(entry: Entry) -> list[Listed]:
    """The addresses in an entry, each with the election on whose roll it is."""
    election = named_in(entry.private or b"" if entry.kind == "AddressesKept" else entry.public, "election")
    return [(election, one) for one in addresses_in(entry)]
