"""Settles the elections that may have gone on after a backup, so that nobody gets two votes.

A credential is a blind signature, so one that was issued after the backup stays valid, and nothing here knows of it.
Its voter could get a second one. So such an election is paused. If it cannot go on safely, or the operator asks for it,
it is cancelled, and repeated by the code that an organiser's request runs. The repeat stays a draft, and gets new keys
when it opens. For a surviving node, its own log is the backup.

Nothing here sends mail or needs Redis, because a rehearsal runs it too. The node mails everybody when it starts.
"""

import secrets
from contextlib import suppress
from functools import partial
from hashlib import sha256
from itertools import takewhile

from ..http.actions.copying import IdSource
from ..http.actions.motions import repeat_cancelled
from ..http.actions.reissuing import needs_no_repeat, reissue_as_draft
from ..http.plumbing.problems import Refused
from ..http.services import Services
from ..http.signin.permissions import known_election
from ..ledger.clock import system_time_us
from ..ledger.format.entry import Entry
from ..projections.db.rows import Connection, column, fetch, select
from ..projections.elections import corrections
from ..projections.elections.queries import ElectionRow
from ..projections.mail import mail_views
from ..projections.scheme import node_scheme
from ..voting import commands as c
from ..voting import tables as t
from ..voting.election.mail import CANCELLATION
from ..voting.election.pausing import obstacle_to_pause
from ..voting.life_cycle import CANCELLED, DRAFT, OPEN, SCHEDULED, UNCOUNTED, Status
from ..voting.scheme import DEFAULT_SCHEME

ID_BYTES = 16
_ELECTIONS = "select election, scheme, status from elections order by drafted_at"
_UNUSED_PROXIES = "select voter from proxies where election = %b and holder is not null and used_by is null"


async def foresee_elections(services: Services, now_us: int, *, pause: bool) -> list[str]:
    """Says what `settle_elections` would do to each election. It only reads the tables."""
    forecast = []
    for election in await services.ask(_endangered):
        row = await services.ask(known_election, election)
        title = (await services.ask(services.draft, row)).title
        forecast.append(f'"{title}" {await _foreseen_fate(services, row, now_us, pause=pause)}')
    if await services.ask(_has_unapplied_changes):
        forecast.append(
            "This node's last entries open or close an election, and are not in its tables yet. That election may be "
            "missing here, or be CANCELLED although it is listed otherwise."
        )
    return forecast or ["No election has to be paused or cancelled."]


async def _foreseen_fate(services: Services, row: ElectionRow, now_us: int, *, pause: bool) -> str:
    command = await _stopping_command(services, row)
    if command is None:
        return "will stay paused." if row.is_paused else "will go on: nobody can have voted in it after the backup."
    if isinstance(command, c.TakeOpeningBack):
        return "will be a draft again, because it has not begun."
    if row.status is not OPEN:
        return f"will be CANCELLED, because {_danger(row)}."
    if not pause:
        return f"will be CANCELLED, with its ballots ({row.cast_count})."
    if obstacle := await services.ask(_obstacle_to_pause, row.election, now_us):
        return f"will be CANCELLED, with its ballots ({row.cast_count}). It cannot be paused: {obstacle}."
    return f"will be paused, and keep its ballots ({row.cast_count})."


async def _obstacle_to_pause(connection: Connection, election: bytes, now_us: int) -> str:
    query = """
        select election, coalesce(nullif(scheme, ''), %s) as scheme, definition, coalesce(meeting, '') as meeting,
               coalesce(closes_us, 0) as closes_us
        from elections where election = %b"""
    [row] = await fetch(connection, t.Election, query, (DEFAULT_SCHEME, election))
    return obstacle_to_pause(row, now_us)


async def _has_unapplied_changes(connection: Connection) -> bool:
    query = """
        select index from ledger_entry
        where index > (select index from ledger_applied) and kind in ('ElectionOpened', 'ElectionClosed')"""
    return bool(await column(connection, query))


async def settle_elections(services: Services, recovery: Entry, *, pause: bool) -> list[str]:
    """Returns what became of each, for the operator. Called again, it goes on where it stopped.

    The ledger must run without its duties. Raises Refused or Unavailable if an election cannot be stopped.
    """
    query = "select election from interruptions where made_at > %s order by made_at"
    obstacles = dict.fromkeys(await services.ask(column, query, (recovery.index,)), "")
    for election in await services.ask(_endangered):
        if election not in obstacles:
            obstacles[election] = await _stop(services, election, pause=pause)
    report = [await _follow_up(services, recovery, election, obstacle) for election, obstacle in obstacles.items()]
    return report + await _warn_of_lost_paper(services)


async def _endangered(connection: Connection) -> list[bytes]:
    return [
        election
        for election, scheme, status in await select(connection, _ELECTIONS)
        if Status(status) in node_scheme(scheme or DEFAULT_SCHEME).endangered_by_restore
    ]


async def _stop(services: Services, election: bytes, *, pause: bool) -> str:
    """Pauses the election, cancels it or makes it a draft, unless it may go on. Returns why a pause was refused."""
    row = await services.ask(known_election, election)
    command = await _stopping_command(services, row)
    obstacle = ""
    if pause and row.status is OPEN and (command or row.is_paused):
        try:
            await services.record(c.PauseElection(election, await services.ask(column, _UNUSED_PROXIES, (election,))))
        except Refused as refused:
            obstacle = f" It could not be paused: {refused.detail}."
        else:
            return ""
    if command:
        await services.record(command)
    return obstacle


async def _stopping_command(services: Services, row: ElectionRow) -> c.Command | None:
    """Returns the command that makes it a draft or cancels it, or None if it may go on."""
    election = row.election
    draft = row.with_dates(await services.ask(services.draft, row))
    is_ahead = row.status is SCHEDULED and system_time_us() < draft.opens_us
    if is_ahead and not draft.way and not await _needs_repeat(services, election):
        # It may have been started early after the backup, and its registrar's keys may have signed credentials. With
        # codes, this would need the code file.
        return c.TakeOpeningBack(secrets.token_bytes(ID_BYTES), election, row.organiser, restored=True)
    return await services.ask(node_scheme(draft.scheme or DEFAULT_SCHEME).cancellation_after_restore, row, draft)


async def _needs_repeat(services: Services, election: bytes) -> bool:
    """Tells whether it has corrections that a repeat keeps, and that going back to its draft would discard."""
    rows = (await services.ask(corrections.of, [election]))[election]
    since_opening = takewhile(lambda row: row.kind != "back_to_draft", reversed(rows))
    return any(row.kind in ("withdrawn", "statement", "deadline_moved") for row in since_opening)


async def _follow_up(services: Services, recovery: Entry, election: bytes, obstacle: str) -> str:
    """Repeats it and orders the voters' mail, if it was cancelled. Says how it stands."""
    row = await services.ask(known_election, election)
    title = (await services.ask(services.draft, row)).title
    if row.status is DRAFT:
        return f'"{title}" had not begun, and is a draft again: ITS ORGANISER MUST OPEN IT AGAIN.'
    if row.status is OPEN and row.is_paused:
        return (
            f'"{title}" is paused, and keeps the ballots in the backup ({row.cast_count}). ITS ORGANISER MUST DECIDE '
            "in the console whether it goes on. Its committee is mailed when the server starts."
        )
    if row.status is not CANCELLED:
        advice = "TELL ITS COMMITTEE to redo any later withdrawal or other correction."
        return f'"{title}" goes on: nobody can have voted in it after the backup. {advice}'
    id_for = partial(_derived_id, recovery, election)
    about_mail = await _order_mail(services, id_for, row)
    about_repeat = await _repeat(services, id_for, row)
    return f'"{title}" is cancelled, because {_danger(row)}.{obstacle} {about_repeat} {about_mail}'


def _danger(row: ElectionRow) -> str:
    return "it may have been counted after the backup" if row.closed_at else "people may have voted after the backup"


def _derived_id(recovery: Entry, election: bytes, step: str) -> bytes:
    """Returns the same id in every attempt, so that the leader records each step once."""
    return sha256(recovery.hash + election + step.encode()).digest()[:ID_BYTES]


async def _warn_of_lost_paper(services: Services) -> list[str]:
    """Names the closed elections whose committees may have entered paper votes after the backup."""
    warnings = []
    for election, _, status in await services.ask(select, _ELECTIONS):
        if Status(status) not in UNCOUNTED:
            continue
        row = await services.ask(known_election, election)
        draft = await services.ask(services.draft, row)
        if draft.paper or row.awaits_paper:
            warnings.append(
                f'"{draft.title}" had closed, and keeps its online votes. TELL ITS COMMITTEE to redo any later paper '
                "ticks and paper ballots before the count. The server does not mail this."
            )
    return warnings


async def _order_mail(services: Services, id_for: IdSource, row: ElectionRow) -> str:
    if await services.ask(mail_views.is_known_to_voters, row.election):
        with suppress(Refused):  # Its roll may be empty.
            await services.record(c.OrderMail(id_for("cancellation"), row.election, row.organiser, CANCELLATION))
            return "Its committee, and voters with an address, are mailed when the server starts."
    return "Its committee is mailed when the server starts, and MUST TELL THE VOTERS."


async def _repeat(services: Services, id_for: IdSource, row: ElectionRow) -> str:
    try:
        if row.meeting:
            await repeat_cancelled(services, row.organiser, row.election)
        else:
            await reissue_as_draft(services, id_for, row)
    except Exception as error:  # The election is safe, and no fault in its repeat may keep the whole server down.
        if needs_no_repeat(error):
            return (
                "IT NEEDS NO REPEAT, as after a withdrawal: its organiser must read the earlier round's result again."
            )
        return f"IT COULD NOT BE REPEATED ({str(error) or type(error).__name__}): its organiser must see to that."
    return "Its organiser has the repeat as a draft, to review and to open: everybody votes again."
