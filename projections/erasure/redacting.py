"""Searches the private texts of an election for people who are being erased, and makes the commands that redact them.

This runs beside the leader's queue, which then gets one small command for each text.
"""

import asyncio
import secrets
from collections.abc import AsyncIterator, Collection, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass, field, replace

import msgspec

from ...ledger.format.base64url import b64
from ...ledger.format.entry import Entry, decode_map
from ...ledger.format.frame import frame_hash
from ...ledger.turns import take_turn
from ...voting.definitions import document
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.erasing import Part
from ...voting.election.exclusions import ExclusionChanged
from ...voting.election.mail import MailBounced, MailReported, Settled
from ...voting.election.messages import read_private
from ...voting.election.nominations import NominationChanged
from ...voting.election.redaction import COPIED, DRAFTS, MAIL_REPORTS, NOTES, TEXTS, MailStates, Redact, may_redact
from ...voting.election.removal_reasons import RemovalExplained
from ...voting.life_cycle import CANCELLED, FINISHED
from ...voting.meetings.agenda import Agenda
from ...voting.redactor import Redactor, outline, texts_in, without_ballot
from ...voting.remarks import Remarks
from ..db.private import IS_READABLE, PrivateReader, named_in
from ..db.rows import Connection, column, select
from ..elections import queries
from ..meetings import agenda, meetings

LISTED_AT_ONCE = 1000
OPENED_AT_ONCE = 5
ERASED_AT_ONCE = 200

_TEXTS = f"""
select index, kind, public from ledger_entry
where index > %b and index <= (select index from ledger_applied) and kind = any(%s) and {IS_READABLE}
order by index limit {LISTED_AT_ONCE}"""
_NOTES = f"""
select index, kind, public from ledger_entry
where (kind = 'AgendaWritten' or kind = 'RemarksWritten') and position(%b in public) > 0
  and index <= (select index from ledger_applied) and {IS_READABLE} order by index"""
_DRAFTS = f"""
select index, kind, public from ledger_entry
where kind in ('ElectionDrafted', 'ElectionAmended') and index between %b and %b
  and position(%b in substring(public for 500)) > 0 and {IS_READABLE} order by index"""
_NEWEST_NOTES = """
select written_at from meetings where election = %(election)b
union all select written_at from remarks where election = %(election)b"""
_MAILS = """
select asked.voter, state, coalesce(reason, ''), coalesce(retry_us, 0) from unnest(%b::bytea[]) as asked (voter)
cross join lateral (select * from mail where election = %b and kind = %b and voter = asked.voter offset 0) as mail"""


async def texts_by_election(connection: Connection, after: int = 0) -> dict[bytes, list[Part]]:
    """The private parts that may name people, with the steps of nominations, which say whose these are."""
    found: dict[bytes, list[Part]] = {}
    while rows := await select(connection, _TEXTS, (after, [*TEXTS, "NominationChanged"])):
        for index, kind, public in rows:
            await take_turn()
            if (election := named_in(public, "election")) and not (kind == "MailReported" and _is_all_sent(public)):
                found.setdefault(election, []).append(Part(index, kind))
        after = rows[-1][0]
    return found


async def notes_of(connection: Connection, election: bytes) -> list[Part]:
    """All versions of its agenda and its remarks that are left."""
    rows = await select(connection, _NOTES, (election,))
    return [Part(index, kind) for index, kind, public in rows if named_in(public, "election") == election]


async def drafts_of(connection: Connection, row: queries.ElectionRow) -> list[Part]:
    """All versions of its draft that are left."""
    rows = await select(connection, _DRAFTS, (row.drafted_at, row.draft_at or 0, row.election))
    return [Part(index, kind) for index, kind, public in rows if named_in(public, "election") == row.election]


async def superseded_drafts(connection: Connection, private: PrivateReader, row: queries.ElectionRow) -> list[Part]:
    """The versions of its draft that neither the ballot nor the minutes need."""
    parts = await drafts_of(connection, row)
    needed = {row.draft_at, (await stored_draft(connection, private, row)).derived_from}
    if parts and row.meeting and not row.is_meeting and (began := await meetings.began_at(connection, row.meeting)):
        needed.add(agenda.moved_version([part.index for part in parts], began))
    return [part for part in parts if part.index not in needed]


def deletions(election: bytes, parts: list[Part]) -> list[Redact]:
    starts = range(0, len(parts), ERASED_AT_ONCE)
    return [Redact(secrets.token_bytes(16), election, parts[start : start + ERASED_AT_ONCE]) for start in starts]


def replacement(election: bytes, entry: Entry, copy: bytes, mail: MailStates | None = None) -> Redact:
    """Its key follows from the version that was read. So of two redactions of that version, one is not recorded."""
    key = frame_hash("redaction", entry.salt)[:16]
    return Redact(key, election, [Part(entry.index, entry.kind)], copy, mail)


def _is_all_sent(report: bytes) -> bool:
    """Only the report of a mail that failed quotes a mail server."""
    counts = decode_map(report)
    return not any(counts.get(state) for state in ("bounced", "deferred", "unknown"))


async def read_parts(connection: Connection, private: PrivateReader, parts: Sequence[Part]) -> AsyncIterator[Entry]:
    for start in range(0, len(parts), OPENED_AT_ONCE):
        entries = await private.entries(connection, (part.index for part in parts[start : start + OPENED_AT_ONCE]))
        for index in sorted(entries):
            yield entries[index]


async def nomination_ids(
    connection: Connection, private: PrivateReader, parts: Collection[Part], nominees: Set[bytes]
) -> set[str]:
    """These members' nominations, as drafts name them. The steps still say so after all nominations were erased."""
    entries = read_parts(connection, private, [part for part in parts if part.kind == "NominationChanged"])
    steps = [read_private(entry, NominationChanged.Private) async for entry in entries]
    return {b64(step.row.nomination) for step in steps if step and step.row.nominee in nominees}


async def stored_draft(connection: Connection, private: PrivateReader, row: queries.ElectionRow) -> ElectionDraft:
    entries = {} if row.draft else await private.entries(connection, [row.draft_at or 0])
    return decode_draft(row.draft or b"".join(entry.private or b"" for entry in entries.values()))


@dataclass
class Redaction:
    """`remaining` is the text of the newest notes, remarks and unopened draft after the `commands`."""

    commands: list[Redact] = field(default_factory=list)
    changes_notes: bool = False
    remaining: str = ""


@dataclass(frozen=True)
class ElectionTexts:
    """The `parts` of one election. If it `is_kept`, they are only read."""

    connection: Connection
    private: PrivateReader
    row: queries.ElectionRow
    parts: Sequence[Part]
    is_kept: bool = False

    async def redaction(self, redactor: Redactor, *, prunes: bool) -> Redaction:
        """`prunes`: earlier versions of the notes go too, since nobody can check them for half-typed names."""
        found = Redaction()
        newest = await column(self.connection, _NEWEST_NOTES, {"election": self.row.election})
        superseded = await self._superseded(newest) if prunes and not self.is_kept else []
        found.commands += deletions(self.row.election, superseded)
        for_drafts = await self._for_drafts(redactor, await self.published())
        drops_ballot = await self._is_deleted_candidacy(redactor)
        # A correction is made from the contests behind the ballot, so they stay whole until the vote is over.
        in_use = None if self.row.status in FINISHED else await stored_draft(self.connection, self.private, self.row)
        texts = [part for part in {*self.parts} - {*superseded} if part.kind in TEXTS]
        async for entry in read_parts(self.connection, self.private, texts):
            content = entry.private or b""
            is_free = may_redact(entry.index, entry.kind, self.row.status, self.row.draft_at or 0)
            may_change = is_free and not self.is_kept and not (in_use and entry.index == in_use.derived_from)
            if may_change and entry.kind in MAIL_REPORTS:
                found.commands += await self._mail_redaction(entry, redactor)
            elif may_change:
                is_draft = entry.kind in DRAFTS
                shortens = drops_ballot if is_draft else prunes and entry.index not in newest
                content = await asyncio.to_thread(_redacted, entry, for_drafts if is_draft else redactor, shortens)
            if content != (entry.private or b""):
                found.commands.append(replacement(self.row.election, entry, content if entry.kind in COPIED else b""))
                found.changes_notes |= entry.index in newest
            if entry.index in newest:
                found.remaining += _text_of(msgspec.msgpack.decode(content))
        if not self.row.eid:
            found.remaining += _text_of(in_use)
        return found

    async def published(self) -> str:
        """What can never be erased: opened ballots, a meeting's title and contact, and those elected unopposed."""
        votes = await queries.votes_of(self.connection, self.row.election) if self.row.is_meeting else []
        published = [_text_of(document.decode(row.draft)) for row in (self.row, *votes) if row.draft]
        if (self.row.meeting or self.row.rulings or self.row.concluded) and not self.row.eid:
            draft = await stored_draft(self.connection, self.private, self.row)
            published.append(_text_of([draft.title, draft.contact] if self.row.is_meeting else draft.unopposed or []))
        return "".join(published)

    async def _for_drafts(self, redactor: Redactor, published: str) -> Redactor:
        """The minutes compare drafts with the ballot, so whoever stood on that stays in them."""
        mentions = await asyncio.to_thread(redactor.mentions.except_in, published)
        return replace(redactor, mentions=mentions, is_published=bool(published))

    async def _is_deleted_candidacy(self, redactor: Redactor) -> bool:
        """Whether it is a deleted draft in which they were nominated. Its ballot may show them under any name."""
        if self.row.status is not CANCELLED or self.row.eid or self.row.meeting or self.row.concluded:
            return False
        return bool(await nomination_ids(self.connection, self.private, self.parts, redactor.ids))

    async def _superseded(self, newest: Collection[int]) -> list[Part]:
        needed = set(newest)
        if self.row.is_meeting:
            needed |= await agenda.versions_in_minutes(self.connection, self.private, self.row.election)
        return [part for part in self.parts if part.kind in NOTES and part.index not in needed]

    async def _mail_redaction(self, entry: Entry, redactor: Redactor) -> list[Redact]:
        """The copy has the mails' present states, because a node that rebuilds its tables learns them from it."""
        reasons = _mail_reasons(entry)
        if all(redactor.mail_reason(voter, reason) == reason for voter, reason in reasons.items()):
            return []
        kind = str(entry.fields.get("kind"))
        rows = await select(self.connection, _MAILS, (list(reasons), self.row.election, kind))
        outcomes = [
            Settled(voter, state, redactor.mail_reason(voter, reason), retry_us)
            for voter, state, reason, retry_us in rows
        ]
        copy = MailReported.Private(outcomes).encode()
        return [replacement(self.row.election, entry, copy, MailStates(kind, outcomes))]


def _mail_reasons(entry: Entry) -> dict[bytes, str]:
    if bounce := read_private(entry, MailBounced.Private):
        return {bounce.voter: bounce.reason}
    report = read_private(entry, MailReported.Private)
    return {outcome.voter: outcome.reason for outcome in report.outcomes} if report else {}


def _text_of(value: object) -> str:
    return "".join(f"{text}\0" for text in texts_in(msgspec.to_builtins(value, builtin_types=(bytes,))))


def _redacted(entry: Entry, redactor: Redactor, shortens: bool) -> bytes:
    """`shortens`: a draft loses its ballot, and an agenda all but its outline. What cannot be read stays."""
    content = entry.private or b""
    if entry.kind == "AgendaWritten" and (written := read_private(entry, Agenda)):
        shown = redactor.agenda(outline(written) if shortens else written)
        return content if shown == written else shown.encode()
    if entry.kind == "RemarksWritten" and (remarks := read_private(entry, Remarks)):
        left = redactor.remarks(remarks)
        return content if left == remarks else left.encode()
    if entry.kind == "ExclusionChanged" and (exclusion := read_private(entry, ExclusionChanged.Private)):
        reason = redactor.exclusion_reason(named_in(entry.public, "voter"), exclusion.reason)
        return (
            content if reason == exclusion.reason else ExclusionChanged.Private(reason, exclusion.is_inherited).encode()
        )
    if entry.kind == "RemovalExplained" and (removal := read_private(entry, RemovalExplained.Private)):
        reason = redactor.exclusion_reason(named_in(entry.public, "voter"), removal.reason)
        return content if reason == removal.reason else RemovalExplained.Private(reason).encode()
    with suppress(ValueError, msgspec.MsgspecError):
        if entry.kind not in DRAFTS:
            return redactor.fields(content)
        draft = redactor.draft(without_ballot(content) if shortens else content)
        return draft if draft == content or _is_readable(draft) else without_ballot(draft)
    return content


def _is_readable(draft: bytes) -> bool:
    try:
        decode_draft(draft)
    except ValueError, msgspec.MsgspecError:
        return False
    return True
