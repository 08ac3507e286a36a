"""Changes a meeting's agenda: its details, its items without a vote, their order, the notes, and the debate."""

import secrets
from collections.abc import Callable

from msgspec.structs import replace

from ...projections.db.rows import column
from ...projections.elections import queries
from ...projections.meetings import meetings
from ...projections.meetings.agenda import agenda_at
from ...projections.meetings.meetings import MeetingRow
from ...projections.roll.erased import notes_version
from ...voting import commands as c
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.election.agenda import AgendaPart
from ...voting.life_cycle import DRAFT
from ...voting.meetings.agenda import MAX_AGENDA_BYTES, MAX_ITEMS, Agenda, AgendaItem
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import meeting_row, own_meeting
from .amending import on_newest_draft
from .earlier_versions import erase_earlier_notes
from .texts import tidy_line, tidy_text


async def change_agenda(
    services: Services,
    user: bytes,
    election: bytes,
    change: Callable[[Agenda, MeetingRow], Agenda],
    part: AgendaPart = "record",
) -> Agenda:
    """Applies the change to the newest agenda, and again if somebody else was quicker. Raises Refused."""
    await services.ask(own_meeting, election, user)

    async def attempt() -> Agenda:
        async with services.reading() as connection:
            meeting, votes = await meeting_row(connection, election), await queries.votes_of(connection, election)
            version = await notes_version(connection, election, "AgendaWritten", meeting.written_at)
            written = await agenda_at(connection, services.private, meeting.written_at)
        before = written.with_votes(vote.election for vote in votes)
        if (after := change(before, meeting)) == before:
            return before
        encoded = after.encode()
        if len(encoded) > MAX_AGENDA_BYTES or sum(not item.is_vote for item in after.items) > MAX_ITEMS:
            raise Refused(
                "AgendaFull", f"an agenda has at most {MAX_ITEMS} items, and {MAX_AGENDA_BYTES} bytes of text"
            )
        await services.record(c.WriteAgenda(secrets.token_bytes(16), election, user, encoded, version, part))
        await erase_earlier_notes(services, election)
        return after

    return await on_newest_draft(services, attempt)


def tidy_details(**details: str) -> dict[str, str]:
    """Place, chair and minute-taker. Raises Refused, DefinitionError."""
    return {name: tidy_line(text, f"the {name.replace('_', '-')}") for name, text in details.items()}


async def set_details(services: Services, user: bytes, election: bytes, details: dict[str, str]) -> None:
    await change_agenda(services, user, election, lambda agenda, _: replace(agenda, **details))


async def save_item(
    services: Services, user: bytes, election: bytes, item: bytes, title: str, text: str, *, is_new: bool
) -> None:
    title, text = tidy_line(title, "the title"), tidy_text(text, "the text")
    if not title:
        raise Refused("BadDefinition", "the title is empty")

    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        before = (agenda.item(item) or AgendaItem(item)) if is_new else _item_without_vote(agenda, item)
        return agenda.with_item(replace(before, title=title, text=text))

    await change_agenda(services, user, election, change, "items")


async def drop_item(services: Services, user: bytes, election: bytes, item: bytes) -> None:
    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        dropped = agenda.item(item) and _item_without_vote(agenda, item)
        return replace(agenda, items=tuple(other for other in agenda.items if other is not dropped))

    await change_agenda(services, user, election, change, "items")


async def write_notes(
    services: Services, user: bytes, election: bytes, item: bytes, text: str, replaces: str | None
) -> None:
    """The minute-taker may finish them after the meeting."""
    text = tidy_text(text, "the note")

    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        before = _item(agenda, item)
        if replaces is not None and before.notes not in (replaces, text):
            raise Refused("NotesChanged", "somebody changed these notes meanwhile: read them again")
        return agenda.with_item(replace(before, notes=text))

    await change_agenda(services, user, election, change)


async def require_amendable(
    services: Services, user: bytes, election: bytes, motion: bytes, amendment: bytes
) -> Question:
    """Returns the motion. Raises Refused unless it waits on this agenda, or the request has been accepted before."""
    await services.ask(own_meeting, election, user)
    votes = {vote.election: vote for vote in await services.ask(queries.votes_of, election)}
    if motion not in votes or (votes[motion].status is not DRAFT and amendment not in votes):
        raise Refused("UnknownItem", "only a motion that waits on this meeting's agenda can be amended")
    questions = (await services.ask(services.draft, votes[motion])).questions
    if len(questions) != 1 or not traits_of(questions[0].method).is_motion:
        raise Refused("UnknownItem", "only a vote on a single motion can be amended by another vote")
    return questions[0]


async def note_printed_agenda(services: Services, user: bytes, election: bytes) -> None:
    [applied] = await services.ask(column, "select index from ledger_applied")

    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        return replace(agenda, printed_at=applied) if meeting.state == "planned" else agenda

    await change_agenda(services, user, election, change)


async def name_teller(services: Services, user: bytes, election: bytes, teller: bytes, name: str) -> None:
    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        return replace(agenda, tellers=tuple((dict(agenda.tellers) | {teller: name}).items()))

    await change_agenda(services, user, election, change)


async def show_for_debate(services: Services, user: bytes, election: bytes, item: bytes | None) -> None:
    """Without an `item`, the debate ends."""
    await services.ask(own_meeting, election, user)
    waiting = await services.ask(meetings.votes, election, DRAFT)

    def change(agenda: Agenda, meeting: MeetingRow) -> Agenda:
        if item and _item(agenda, item).is_vote and item not in waiting:
            raise Refused("UnknownItem", "this vote was held or dropped")
        return agenda.with_debate(item or b"", meeting.vote or b"")

    await change_agenda(services, user, election, change, "debate")


async def put_next(services: Services, user: bytes, election: bytes, named: list[bytes], version: int | None) -> None:
    """The `named` items and votes come next, and the others follow in the order that they had."""
    await services.ask(own_meeting, election, user)
    async with services.reading() as connection:
        meeting, votes = await meeting_row(connection, election), await queries.votes_of(connection, election)
        written = await agenda_at(connection, services.private, meeting.written_at)
    names = [vote.election for vote in votes]
    if len(set(named)) < len(named) or not all(name in names or written.item(name) for name in named):
        raise Refused("BadAgenda", "an item is named twice, or is not of this meeting")
    order = [name for name in named if name in names] + [name for name in names if name not in named]
    await services.record(c.OrderAgenda(secrets.token_bytes(16), election, user, order, version))
    if meeting.written_at:
        held = {vote.election for vote in votes if vote.eid or vote.declared_us}
        await change_agenda(services, user, election, lambda agenda, _: agenda.with_next(named, held))


def _item(agenda: Agenda, name: bytes) -> AgendaItem:
    if (item := agenda.item(name)) is None:
        raise Refused("UnknownItem", "the agenda has no such item")
    return item


def _item_without_vote(agenda: Agenda, name: bytes) -> AgendaItem:
    if (item := _item(agenda, name)).is_vote:
        raise Refused("UnknownItem", "this is a vote: amend or drop it as any draft")
    return item
