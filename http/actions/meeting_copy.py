"""Makes a planned meeting from another one, with its settings, its members and its agenda."""

import asyncio
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from falcon.asgi import Request
from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from ...ledger.format.base64url import b64, unb64
from ...mail.letter import word
from ...projections.elections import nominations, queries
from ...projections.elections.held_withdrawals import withdrawn_or_held
from ...projections.meetings.agenda import agenda_at
from ...projections.meetings.lineage import read_lineage
from ...projections.meetings.wording import Wording, wording_at_beginning
from ...projections.results.ballot_sources import read_sources
from ...projections.roll.erased import roll_erased_us
from ...voting import commands as c
from ...voting.counting.withdrawal import Withdrawn
from ...voting.definitions.question import DefinitionError
from ...voting.drafts.draft import ERASED, ElectionDraft
from ...voting.drafts.requests import PlannedCall
from ...voting.meetings.agenda import Agenda
from ...voting.redrafting.copies import Original
from ...voting.redrafting.next_meeting import copied_ids, copied_settings, copied_vote, with_new_members, with_wording
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import meeting_row, own_meeting
from ..views.meetings import LeftBehind
from .agenda import change_agenda
from .amending import encoded, record_new_draft
from .attachments import copy_attachments
from .calls import prepare_call
from .copying import call_of, invite_trustees_again, require_organiser_role, settle_scheme_of_copy
from .meeting_sync import in_meeting, pass_on
from .meetings import add_to_agenda
from .originals import source_draft
from .roll_copy import copy_roll

_ID_BYTES = 16


class MeetingCopy(NamedTuple):
    id: bytes
    left_behind: list[LeftBehind]


class _Votes(NamedTuple):
    """The drafts by their new ids, and the call for those that take nominations."""

    drafts: dict[bytes, ElectionDraft]
    call: PlannedCall | UnsetType


async def copy_meeting(services: Services, req: Request, user: bytes, source: bytes, title: str | None) -> MeetingCopy:
    """Checks all drafts before it records any. Sent again with its Idempotency-Key, it adds only what is missing.

    Raises Refused, DefinitionError.
    """
    row = await services.ask(own_meeting, source, user)
    require_organiser_role(req)
    meeting = await services.ask(meeting_row, source)
    wording = await services.ask(wording_at_beginning, services.private, meeting)
    original = await source_draft(services, row)
    if not original.title or ERASED in wording.drafts.values():
        raise Refused("BadDefinition", "this meeting's wording was erased: call a new one", cause="meeting_erased")
    copy = derive_id(req, user)
    settings = copied_settings(original, title)
    document = await encoded(replace(settings, attachments=UNSET, private_attachments=UNSET), unfinished=True)
    lineage = await services.ask(read_lineage, row.election)
    ids = copied_ids({item.id: derive_id(req, user, item.id.hex()) for item in wording.items}, wording.motions, lineage)
    votes = await _copied_votes(services, row, wording, copy, ids)
    for draft in votes.drafts.values():
        await _require_acceptable(in_meeting(settings, draft))

    await record_new_draft(services, copy, user, document)
    await services.record(c.CallMeeting(derive_id(req, user, "quorum"), copy, user, meeting.quorum, meeting.quorum_by))
    agenda = await services.ask(agenda_at, services.private, meeting.written_at)
    items = tuple(replace(item, id=ids[item.id], notes="") for item in wording.items)
    await _write_first_agenda(services, user, copy, Agenda(place=agenda.place, items=items))
    await copy_attachments(services, user, row, copy, settings)
    added = await services.ask(queries.vote_ids, copy)
    for vote, draft in votes.drafts.items():
        if vote not in added:
            await add_to_agenda(services, req, user, copy, draft, vote)
    await prepare_call(services, req, user, copy, votes.drafts, votes.call)
    left_behind: list[LeftBehind] = ["codes"] if original.organiser_key else []
    erased_us = await services.ask(roll_erased_us, source)
    if settings.way == "code" or erased_us:
        left_behind.append("members")
    else:
        await copy_roll(services, source, copy, user, with_keys=False)
    if agenda.substitutions:
        left_behind.append("replaced_members")
    settings = await settle_scheme_of_copy(services, user, row, copy, settings)
    await invite_trustees_again(services, partial(derive_id, req, user), user, row, copy, settings)
    await pass_on(services, copy, user)
    return MeetingCopy(copy, left_behind)


async def _copied_votes(
    services: Services, row: queries.ElectionRow, wording: Wording, copy: bytes, ids: dict[bytes, bytes]
) -> _Votes:
    latest = await services.ask(read_sources, services.private, row)
    members = await services.ask(nominations.on_roll, row.election, _stated_ids(wording.drafts.values()))
    new_members = {b64(member): b64(services.deps.vault.copied_id(copy, member)) for member in members}
    announced = with_wording(
        latest, {vote: with_new_members(draft, new_members) for vote, draft in wording.drafts.items()}
    )

    def copied(vote: bytes, withdrawn: Withdrawn) -> tuple[ElectionDraft, PlannedCall | UnsetType]:
        original = Original(vote, announced.current(vote), announced)
        mark = word("erased_mark", original.held.language)
        return copied_vote(original, Original(vote, latest.current(vote), latest, withdrawn), mark), call_of(original)

    drafts = {}
    call: PlannedCall | UnsetType = UNSET
    for vote in (item.id for item in wording.items if item.is_vote):
        withdrawn = await services.ask(withdrawn_or_held, services.private, vote)
        draft, own_call = await asyncio.to_thread(copied, vote, withdrawn)
        drafts[ids[vote]] = draft
        call = call or own_call
    return _Votes(drafts, call)


def _stated_ids(drafts: Iterable[ElectionDraft]) -> set[bytes]:
    """Collects each `person` of a candidate that has the form of a member's id."""
    ids = set()
    for contest in (contest for draft in drafts for contest in draft.contests or ()):
        for candidate in contest.candidates:
            with suppress(ValueError):
                ids.add(unb64(candidate.person, _ID_BYTES))
    return ids


async def _require_acceptable(draft: ElectionDraft) -> None:
    try:
        await encoded(draft)
    except DefinitionError as error:
        detail = f"{draft.title!r} cannot be copied: {error}"
        raise Refused("BadDefinition", detail, cause="vote_not_copied", values={"title": draft.title}) from error


async def _write_first_agenda(services: Services, user: bytes, copy: bytes, first: Agenda) -> None:
    await change_agenda(services, user, copy, lambda agenda, meeting: agenda if meeting.written_at else first, "items")
