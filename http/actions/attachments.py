"""Attaches PDFs to drafts, removes them, and reads them."""

import asyncio
import hashlib
import secrets
from collections.abc import Callable, Mapping
from functools import partial

from msgspec import UNSET
from msgspec.structs import replace

from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.elections.attachments import is_on_record, part_entries, stored_parts, unerased_entries
from ...voting import commands as c
from ...voting.definitions.attachment import PART_BYTES, Attachment, attachment_of, with_attachment
from ...voting.definitions.looks import trimmed, without_controls
from ...voting.drafts.draft import ElectionDraft
from ...voting.life_cycle import Status
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import for_login, own_election, shown_election
from .amending import encoded, on_newest_draft
from .meeting_sync import pass_on

ListChange = Callable[[list[Attachment]], list[Attachment]]


async def attach(
    services: Services, user: bytes, election: bytes, name: str, content: bytes, private: bool | None = None
) -> None:
    """The file is stored before the draft names it, so no draft names half a file. Without `private`, a new file is
    private, and a known one stays as it is. Raises Refused, DefinitionError.
    """
    attachment = await asyncio.to_thread(attachment_of, trimmed(without_controls(name)), content)

    async def attempt() -> None:
        # What would be refused is not stored. And if the file is removed after this, the amendment is refused.
        privacy = {} if private is None else {attachment.sha256: private}
        amendment = await _amendment(services, user, election, partial(with_attachment, new=attachment), privacy)
        await _store(services, user, election, attachment, content)
        if amendment:
            await services.record(amendment)

    await on_newest_draft(services, attempt)
    await pass_on(services, election, user)


async def set_private(services: Services, user: bytes, election: bytes, sha256: str, *, private: bool) -> None:
    """Raises Refused."""

    def require_listed(attachments: list[Attachment]) -> list[Attachment]:
        if all(listed.sha256 != sha256 for listed in attachments):
            raise Refused("UnknownAttachment", "the election has no such attachment")
        return attachments

    async def attempt() -> None:
        if amendment := await _amendment(services, user, election, require_listed, {sha256: private}):
            await services.record(amendment)

    await on_newest_draft(services, attempt)
    await pass_on(services, election, user)


async def detach(services: Services, user: bytes, election: bytes, sha256: str) -> None:
    """The file is erased, unless a vote of this meeting was opened with it. Raises Refused."""

    def remove(attachments: list[Attachment]) -> list[Attachment]:
        return [kept for kept in attachments if kept.sha256 != sha256]

    async def attempt() -> None:
        if (amendment := await _amendment(services, user, election, remove)) is None:
            return
        if await services.ask(is_on_record, election, file := bytes.fromhex(sha256)):
            await services.record(amendment)
        else:
            parts = await services.ask(part_entries, election, file)
            await services.record(c.RemoveAttachment(secrets.token_bytes(16), election, user, amendment, parts))

    await on_newest_draft(services, attempt)
    await pass_on(services, election, user)


async def removal_of_all(services: Services, user: bytes, election: bytes) -> tuple[c.AmendElection | None, list[int]]:
    """For a draft that is deleted: the amendment that takes out its files, and the entries that hold them."""
    row, parts = await services.ask(own_election, election, user), await services.ask(unerased_entries, election)
    if row.status != Status.DRAFT or not parts:
        return None, []
    return await _amendment(services, user, election, lambda _: []), parts


async def download(services: Services, user: bytes, election: bytes, sha256: str) -> tuple[Attachment, bytes]:
    """For whoever may see the election, unless the file is private. Raises Refused."""
    row = (await services.ask(shown_election, election, user)).election
    draft = await services.ask(services.draft, row)
    attachment = next((listed for listed in draft.attachments or () if listed.sha256 == sha256), None)
    if attachment is None:
        raise Refused("UnknownAttachment", "the election has no such attachment")
    if sha256 in (draft.private_attachments or ()):
        await services.ask(_require_insider, row, user)
    if (content := await _read(services, row, attachment)) is None:
        raise Refused("UnknownAttachment", f"{attachment.name!r} is no longer stored")
    return attachment, content


async def _require_insider(connection: Connection, row: queries.ElectionRow, user: bytes) -> None:
    """A meeting's files are also for the members who miss one of its votes."""
    detail = "this file is only for those on the roll and for the committee"
    if not user:
        raise Refused("NotAuthenticated", detail)
    for election in {row.election, row.meeting or row.election}:
        seen = await queries.seen(connection, election, user)
        if seen and (seen.on_roll or for_login(seen, user).seat):
            return
    raise Refused("NotOnRoll", detail)


async def copy_attachments(
    services: Services, user: bytes, source: queries.ElectionRow, copy: bytes, draft: ElectionDraft
) -> None:
    """Erased files are left out: a dropped vote still names those that its meeting has removed since."""
    for attachment in draft.attachments or ():
        if (content := await _read(services, source, attachment)) is not None:
            is_private = attachment.sha256 in (draft.private_attachments or ())
            await attach(services, user, copy, attachment.name, content, is_private)


async def _store(services: Services, user: bytes, election: bytes, attachment: Attachment, content: bytes) -> None:
    stored = await services.ask(stored_parts, election, attachment.digest)
    for part in range(attachment.parts):
        at, is_kept = stored.get(part, (0, False))
        if not is_kept:
            piece = content[part * PART_BYTES : (part + 1) * PART_BYTES]
            await services.record(c.StoreAttachment(election, user, attachment.digest, part, piece, erased_at=at))


async def _read(services: Services, row: queries.ElectionRow, attachment: Attachment) -> bytes | None:
    """None if the file was erased. The votes of a meeting share its files."""
    pieces = []
    for index in await services.ask(part_entries, row.meeting or row.election, attachment.digest):
        entries = await services.ask(services.private.entries, [index])
        pieces += [entry.private or b"" for entry in entries.values()]
    content = await asyncio.to_thread(b"".join, pieces)
    return content if (await asyncio.to_thread(hashlib.sha256, content)).digest() == attachment.digest else None


async def _amendment(
    services: Services, user: bytes, election: bytes, change: ListChange, privacy: Mapping[str, bool] | None = None
) -> c.AmendElection | None:
    """`privacy` says by hash whether files are private from now on. A new one is by default. None if nothing changes.

    Raises Refused, DefinitionError.
    """
    row = await services.ask(own_election, election, user)
    if row.meeting and not row.is_meeting:
        raise Refused("NotADraft", "a vote has the attachments of its meeting: change them there")
    if row.status != Status.DRAFT:
        raise Refused("NotADraft", f"the election is {row.status}, so its attachments are fixed")
    before = await services.ask(services.draft, row)
    attachments = change(before.attachments or [])
    was_private = {file.sha256: file.sha256 in (before.private_attachments or ()) for file in before.attachments or ()}
    is_private = {**was_private, **(privacy or {})}
    private = [file.sha256 for file in attachments if is_private.get(file.sha256, True)]
    after = replace(before, attachments=attachments or UNSET, private_attachments=private or UNSET)
    if after == before:
        return None
    draft = await encoded(after, unfinished=not before.questions)
    return c.AmendElection(secrets.token_bytes(16), election, user, draft, row.draft_changes)
