"""The votes of a meeting follow its list: they have its settings, its committee and its trustees.

What an organiser changes on the list is passed on here, in the name of the meeting's own organiser.
"""

import asyncio
import secrets
from collections.abc import Iterator

from msgspec import UNSET
from msgspec.structs import replace

from ...projections.db.rows import Connection
from ...projections.elections import queries, trustees
from ...voting import commands as c
from ...voting.counting.traits import traits_of
from ...voting.drafts.documents import encode_draft
from ...voting.drafts.draft import BALLOT_FIELDS, ElectionDraft, without_half_rule
from ...voting.election.committee import Seat
from ...voting.events import PrivateAddress
from ...voting.life_cycle import DRAFT, FINISHED, FROZEN
from ...voting.scheme import is_named_vote, named_scheme
from ...voting.tables import ids_in
from ..services import Services
from ..signin.permissions import known_election
from .amending import on_newest_draft
from .dropping import drop_vote
from .earlier_versions import erase_earlier_drafts


def in_meeting(meeting: ElectionDraft, vote: ElectionDraft) -> ElectionDraft:
    """A vote has its own words, closing time and perhaps ballot scheme.

    All else is the meeting's, which alone has personal links. The quorum does not bind a procedural motion.
    """
    own = ("title", "description", "closes_us", "first_round", "contests", "derived_from", "procedural", *BALLOT_FIELDS)
    words = {name: getattr(vote, name) for name in own}
    if vote.procedural:
        words["needs_quorum"] = UNSET
    has_candidates = any(not traits_of(question.method).is_motion for question in vote.questions)
    if meeting.one_office and (has_candidates or vote.nominees or vote.unopposed or vote.contests):
        words |= {"one_office": vote.one_office or True, "across_meeting": True}
    elif vote.across_meeting and vote.one_office is True:  # The meeting has dropped the rule.
        words["one_office"] = UNSET
    if vote.own_scheme is UNSET:
        scheme = named_scheme() if meeting.named_votes else meeting.scheme
    else:
        scheme = vote.scheme if vote.own_scheme else meeting.secret_scheme
    words |= {"scheme": scheme, "own_scheme": vote.own_scheme, "named_votes": UNSET}
    return replace(meeting, **words, opens_us=0, late_voters=False, epochs=UNSET, personal_links=UNSET, counts_us=UNSET)


async def pass_on(services: Services, election: bytes, user: bytes) -> None:
    """Call it after `user` has changed an election. If that is a meeting's list, its votes follow. Raises Refused."""
    listed = await services.ask(queries.election, election)
    if listed is None or not listed.is_meeting:
        return
    for vote in await services.ask(queries.votes_of, election):
        if vote.organiser != listed.organiser:
            await services.record(c.HandOver(_command(), vote.election, user, listed.organiser, election))
        await follow(services, listed, vote)


async def follow_scheme(services: Services, election: bytes) -> None:
    """Call it after a draft's ballot scheme has changed. A meeting's vote gains or loses the meeting's trustees."""
    vote = await services.ask(known_election, election)
    if vote.meeting and not vote.is_meeting:
        await follow_people(services, await services.ask(known_election, vote.meeting), vote)


async def follow(services: Services, listed: queries.ElectionRow, vote: queries.ElectionRow) -> None:
    """Records what a vote lacks of its meeting's list. One that was not opened is dropped when the meeting ends."""
    await follow_people(services, listed, vote)
    if vote.status in (DRAFT, FROZEN) and listed.status in FINISHED:
        await drop_vote(services, vote, listed.organiser)
    elif vote.status is DRAFT:
        await on_newest_draft(services, lambda: _take_settings(services, listed, vote))


async def follow_people(services: Services, listed: queries.ElectionRow, vote: queries.ElectionRow) -> None:
    """Gives a vote the committee and tellers of its meeting, and the trustees if it can still be opened."""
    changes: list[c.Command] = [*_seats(listed, vote), *_tellers(listed, vote)]
    if vote.status is DRAFT and listed.status not in FINISHED:
        async with services.reading() as connection:
            changes += await _invitations(services, connection, listed, vote.election)
    for command in changes:
        await services.record(command)


async def _take_settings(services: Services, listed: queries.ElectionRow, vote: queries.ElectionRow) -> None:
    async with services.reading() as connection:
        vote = await queries.election(connection, vote.election) or vote
        listed = await queries.election(connection, listed.election) or listed
        meeting, draft = await services.draft(connection, listed), await services.draft(connection, vote)
    settled = in_meeting(meeting, draft)
    if settled != draft and vote.status is DRAFT and not vote.ruled_at:
        encoded = await asyncio.to_thread(encode_draft, without_half_rule(settled), unfinished=True)
        await services.record(c.AmendElection(_command(), vote.election, listed.organiser, encoded, vote.draft_changes))
        await erase_earlier_drafts(services, vote.election)


def _seats(listed: queries.ElectionRow, vote: queries.ElectionRow) -> Iterator[c.Appoint]:
    def seated(row: queries.ElectionRow) -> dict[bytes, Seat]:
        organisers: dict[bytes, Seat] = dict.fromkeys(ids_in(row.organisers or b""), "organiser")
        return organisers | dict.fromkeys(ids_in(row.observers or b""), "observer")

    wanted, held = seated(listed), seated(vote)
    for user in wanted | held:
        if user != listed.organiser and wanted.get(user) != held.get(user):
            yield c.Appoint(_command(), vote.election, listed.organiser, user, wanted.get(user))


def _tellers(listed: queries.ElectionRow, vote: queries.ElectionRow) -> Iterator[c.AppointTeller]:
    """A vote that is over needs none."""
    wanted = [] if vote.status in FINISHED else ids_in(listed.tellers or b"")
    held = ids_in(vote.tellers or b"")
    for user in dict.fromkeys([*held, *wanted]):
        if (user in wanted) != (user in held):
            yield c.AppointTeller(_command(), vote.election, listed.organiser, user, user in wanted)


async def _invitations(
    services: Services, connection: Connection, listed: queries.ElectionRow, vote: bytes
) -> list[c.Command]:
    """A trustee has the same id in all votes, and gets no mail for them. A named vote has none."""
    found = await trustees.of(connection, [listed.election, vote])
    wanted, held = ({(one.user or b"", one.name): one for one in found[name]} for name in (listed.election, vote))
    if wanted and await _is_named(services, connection, listed, vote):
        wanted = {}
    changes: list[c.Command] = [
        c.WithdrawTrustee(_command(), vote, listed.organiser, user) for user, name in held if (user, name) not in wanted
    ]
    for (user, name), one in wanted.items():
        if (user, name) not in held:
            hidden = await services.private.read(connection, one.invited_at or 0, PrivateAddress)
            assert hidden is not None, "nobody is erased whom a meeting needs"
            changes.append(c.InviteTrustee(_command(), vote, listed.organiser, user, hidden.tag, hidden.address, name))
    return changes


async def _is_named(services: Services, connection: Connection, listed: queries.ElectionRow, vote: bytes) -> bool:
    meeting, own = [await known_election(connection, name) for name in (listed.election, vote)]
    draft = in_meeting(await services.draft(connection, meeting), await services.draft(connection, own))
    return is_named_vote(draft.scheme)


def _command() -> bytes:
    return secrets.token_bytes(16)
