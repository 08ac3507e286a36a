"""What a chair decides about one vote of a meeting: who may not take part, and that it is annulled or repeated."""

import dataclasses
import secrets
from functools import partial

from falcon.asgi import Request
from msgspec import UNSET
from msgspec.structs import replace

from ...projections.elections import corrections, queries
from ...projections.meetings import agenda
from ...projections.results import decisions
from ...projections.results.results import load_result
from ...projections.roll import replacements
from ...voting import commands as c
from ...voting.contests.across_votes import with_renamings_noted
from ...voting.contests.copies import new_draft
from ...voting.contests.lone_candidates import with_yes_no_if_alone
from ...voting.definitions.calling import VoteBody
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.draft import DraftChange, ElectionDraft
from ...voting.election.annulment import repeat_of
from ...voting.life_cycle import DRAFT, OPEN, Status
from ...voting.seating.decision_types import DEPARTURES
from ...voting.vote_links import linked_id
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from .agenda import put_next
from .amending import encoded
from .meeting_sync import follow, in_meeting
from .meetings import add_to_agenda
from .originals import in_readable_form, read_original
from .reissuing import corrected_draft
from .texts import tidy_text


async def _own_vote(services: Services, user: bytes, election: bytes) -> tuple[queries.ElectionRow, bytes]:
    """The vote, and the id of its meeting."""
    vote = await services.ask(own_election, election, user)
    if vote.meeting is None or vote.is_meeting:
        raise Refused("UnknownMeeting", "this is no vote of a meeting")
    return vote, vote.meeting


def _reason(text: str) -> str:
    if not (reason := tidy_text(text, "the reason")):
        raise Refused("BadDefinition", "the reason is empty: the minutes need one")
    return reason


async def change_exclusion(services: Services, user: bytes, election: bytes, voter: bytes, reason: str | None) -> None:
    """Without a `reason`, the exclusion is lifted."""
    _, meeting = await _own_vote(services, user, election)
    text = "" if reason is None else _reason(reason)
    await services.record(c.ChangeExclusion(secrets.token_bytes(16), election, user, meeting, voter, text))


async def annul_and_repeat(
    services: Services,
    user: bytes,
    election: bytes,
    reason: str,
    wording: VoteBody | None,
    order: bytes | None,
    *,
    reinstate: bool | None = None,
    yes_no_if_alone: bool = False,
) -> bytes:
    """Returns the id of the repeat, which is the next vote. Sent again, it goes on where it stopped."""
    vote, meeting = await _own_vote(services, user, election)
    if vote.eid is None:
        raise Refused("NotClosed", "this vote was not held: amend it or drop it")
    reason, listed = _reason(reason), await services.ask(own_election, meeting, user)
    definition = decode_definition(vote.definition or b"")
    withdrawn = await services.ask(corrections.withdrawn, election)
    is_round_with_withdrawals = bool(definition.first_round) and any(withdrawn.values())
    if reinstate is None:
        reinstate = is_round_with_withdrawals and await services.ask(decisions.is_settled_by_withdrawals, election)
    words = await _words_of_repeat(services, vote, wording, reinstate=reinstate)
    if yes_no_if_alone:
        words = with_yes_no_if_alone(words)
    draft = in_meeting(await services.ask(services.draft, listed), words)
    await encoded(draft)
    if vote.status is OPEN:
        if words.way is not UNSET and order:
            raise Refused("NotClosed", "with voting codes an open vote is cancelled first, by an order of its own")
        await services.record(c.CancelElection(election, user))
    await services.record(c.AnnulVote(election, user, meeting, reason, order, reinstate and is_round_with_withdrawals))
    repeat = repeat_of(election)

    async def record(readable: ElectionDraft) -> None:
        await services.record(c.DraftElection(repeat, listed.organiser, await encoded(readable)))

    await in_readable_form(draft, record)
    await _copy_to_agenda(services, user, listed, election, repeat)
    await _drop_further_rounds(services, user, meeting)
    return repeat


async def repeat_cancelled(
    services: Services, req: Request, user: bytes, election: bytes, *, yes_no_if_alone: bool = False
) -> bytes:
    """Returns the id of the repeat, which is the next vote. Raises Refused, DefinitionError."""
    vote, meeting = await _own_vote(services, user, election)
    if vote.status is not Status.CANCELLED:
        raise Refused("BadAgenda", "this vote was not cancelled: annul it to repeat it")
    repeat = linked_id(derive_id(req, user), "repeats", election)
    words = await _words_of_repeat(services, vote, None)
    if yes_no_if_alone:
        words = with_yes_no_if_alone(words)
    await in_readable_form(words, partial(add_to_agenda, services, req, user, meeting, vote=repeat))
    await copy_exclusions(services, user, meeting, election, repeat)
    await put_next(services, user, meeting, [repeat], None)
    return repeat


async def _words_of_repeat(
    services: Services, vote: queries.ElectionRow, wording: VoteBody | None, *, reinstate: bool = False
) -> ElectionDraft:
    """Candidates who withdrew or left by a ruling are left out, also of a new wording, unless they are reinstated."""
    original = await read_original(services, vote)
    if reinstate:
        original = dataclasses.replace(original, withdrawn={})
    else:
        result, _ = await services.ask(load_result, vote, original.held)
        departures = (own for own in result.rulings if own.kind in DEPARTURES and not own.taken_back)
        original = dataclasses.replace(original, departed=[(own.question, own.candidates[0]) for own in departures])
    held = replace(original.held, closes_us=0)
    change = DraftChange()
    if wording:
        new = wording.draft
        change = DraftChange(new.title, description=new.description, one_office=wording.one_office)
        if wording.contests:
            change = replace(change, contests=wording.contests)
        else:
            change = replace(change, questions=wording.questions)
        if new.own_scheme is not UNSET:
            held = replace(held, scheme=new.scheme, own_scheme=new.own_scheme)
    words = await corrected_draft(services, dataclasses.replace(original, held=held), change)
    if not (words.questions or words.unopposed):
        raise Refused("BadDefinition", "no candidate is left: let them stand again, or add a new vote instead")
    if not wording:
        return words
    return with_renamings_noted(original.sources, vote.election, new_draft(original, "correction"), words, change)


async def _drop_further_rounds(services: Services, user: bytes, meeting: bytes) -> None:
    """A further round of an annulled vote could never be opened."""
    waiting = [vote for vote in await services.ask(queries.votes_of, meeting) if vote.status is DRAFT]
    for vote in waiting:
        follows = (await services.ask(services.draft, vote)).first_round
        if follows and await services.ask(corrections.annulment, bytes.fromhex(follows)) is not None:
            await services.record(c.CancelElection(vote.election, user))


async def _copy_to_agenda(
    services: Services, user: bytes, listed: queries.ElectionRow, annulled: bytes, repeat: bytes
) -> None:
    """Each step has a key that follows from the repeat, so none is taken twice."""
    meeting = listed.election
    await services.record(c.AddVote(repeat + b"agenda", meeting, user, repeat))
    await follow(services, listed, await services.ask(own_election, repeat, listed.organiser))
    await copy_exclusions(services, user, meeting, annulled, repeat)
    await put_next(services, user, meeting, [repeat], None)


async def copy_exclusions(services: Services, user: bytes, meeting: bytes, source: bytes, target: bytes) -> None:
    """Whoever may not take part in one vote may not in its repeat or its second round. No step is taken twice."""
    for vote, voter, reason in await services.ask(agenda.exclusions, services.private, meeting):
        if vote == source:
            await _exclude_again(services, c.ChangeExclusion(target + voter, target, user, meeting, voter, reason))


async def _exclude_again(services: Services, exclusion: c.ChangeExclusion) -> None:
    """A correction gives a member a new id. Somebody who was taken off the list needs no exclusion."""
    try:
        await services.record(exclusion)
    except Refused as refused:
        if refused.refusal != "NotOnRoll":
            raise
        await services.position.ask_majority()
        newest = (await services.ask(replacements.newest_ids, exclusion.meeting)).get(exclusion.voter, exclusion.voter)
        if newest != exclusion.voter:
            await _exclude_again(services, replace(exclusion, voter=newest))
