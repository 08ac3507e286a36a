"""Makes a new draft from an election, with its voters and its trustees: a copy, or a second round."""

import asyncio
from collections.abc import Sequence
from typing import Annotated

from falcon.asgi import Request
from msgspec import UNSET, Meta, Struct, UnsetType
from msgspec.structs import replace

from ...ledger.clock import system_time_us
from ...ledger.format.base64url import b64
from ...projections import code_keys, corrections, queries
from ...projections.contacts import current_contact
from ...projections.decisions import decisions_of
from ...projections.rounds import later_rounds
from ...projections.statements import late_statements, with_statements
from ...voting import commands as c
from ...voting.counting.seat_rules import Field, FurtherRound
from ...voting.counting.second_round import further_round, second_round, second_title
from ...voting.counting.withdrawal import still_standing
from ...voting.definitions import document
from ...voting.definitions.definition import MAX_OPTIONS
from ...voting.definitions.draft import DraftChange, ElectionDraft, amended, amended_vote
from ...voting.definitions.one_office import OneOffice, among
from ...voting.definitions.percentages import as_fraction
from ...voting.definitions.question import Question
from ...voting.life_cycle import Status
from ...voting.scheme import has_trustees
from ...voting.tables import ids_in
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from . import trustees
from .amending import encoded, refuse_other_draft
from .attachments import copy_attachments
from .meetings import add_to_agenda
from .motions import copy_exclusions
from .new_voters import refuse_names
from .opening import refuse_past
from .roll_copy import copy_roll
from .scheme import actions_of


class CopyBody(DraftChange, frozen=True, forbid_unknown_fields=True):
    """What the copy has otherwise. Without `voters` its roll is empty."""

    voters: bool = True


class Nomination(Struct, frozen=True, forbid_unknown_fields=True):
    """A new candidate for the question with this number, from 0."""

    name: str
    question: int = 0


class SecondRoundBody(DraftChange, frozen=True, forbid_unknown_fields=True):
    """What the second round has otherwise. `field`: who goes on. With "best", so many as `best` says; by default
    two for each open seat. `needs` and `of`: its majority; without them, the most votes win. If none of these is given,
    it follows the rule `further_rounds`. `nominated`: new candidates.
    """

    best: Annotated[int, Meta(ge=2, le=MAX_OPTIONS)] | None = None
    field: Field | None = None
    needs: str = ""
    of: str = ""
    nominated: list[Nomination] | None = None

    @property
    def plan(self) -> FurtherRound | None:
        if not (self.best or self.field or self.needs or self.of):
            return None
        return FurtherRound(
            self.field or "best", self.best or UNSET, as_fraction(self.needs) or UNSET, self.of or UNSET
        )


async def copy_election(services: Services, req: Request, user: bytes, election: bytes, body: CopyBody) -> bytes:
    """Returns the id of the copy. Raises Refused, DefinitionError."""
    row = await services.ask(own_election, election, user)
    source = await source_draft(services, row)
    withdrawn = await services.ask(corrections.withdrawn, election)
    questions = still_standing(source.questions, source.questions, withdrawn)
    source = replace(source, own_scheme=UNSET, named_votes=UNSET, first_round=UNSET, needs_quorum=UNSET)
    draft = amended(replace(source, questions=questions, unopposed=UNSET), body)
    if body.one_office is UNSET:
        draft = replace(draft, one_office=_one_office(draft, draft.questions))
    return await draft_copy(services, req, user, row, draft, voters=body.voters)


async def draft_second_round(
    services: Services, req: Request, user: bytes, election: bytes, body: SecondRoundBody
) -> bytes:
    """Returns the id of the second round. Raises Refused, DefinitionError."""
    row = await services.ask(own_election, election, user)
    first = replace(await source_draft(services, row), unopposed=UNSET)
    if row.status != Status.TALLIED or row.tally is None:
        raise Refused("NoSecondRound", f"there is no result yet: the election is {row.status}")
    tally, decided = await asyncio.to_thread(document.decode, row.tally), await services.ask(decisions_of, row) or []
    nominated: dict[int, list[str]] = {}
    for nomination in body.nominated or ():
        if not (0 <= nomination.question < len(decided) and decided[nomination.question].open_seats):
            raise Refused("NoSecondRound", f"{nomination.name!r} is nominated for a question without an open seat")
        nominated.setdefault(nomination.question, []).append(nomination.name)
    questions = further_round(first.questions, tally, decided, body.plan, nominated, first.one_office or False)
    second = await _second_round_id(services, row, has_vacancy=bool(questions and row.rulings))
    if not (questions or any(decision.by_ruling or decision.passed_over for decision in decided)):
        questions = second_round(first.questions, tally, body.best)
    if not questions:
        raise Refused(
            "NoSecondRound", "no seat stayed open that a candidate is left for: nominate one, or copy it instead"
        )
    title = second_title(first.title, first.language, 1 + max(len(decision.rounds) for decision in decided))
    draft = replace(
        first, title=title, questions=questions, first_round=election.hex(), one_office=_one_office(first, questions)
    )
    try:
        if row.meeting is None:
            return await draft_copy(services, req, user, row, amended(draft, body), voters=True, second=second)
        await add_to_agenda(services, req, user, row.meeting, amended_vote(draft, body), second)
    except Refused as refused:
        raise _exists(second) if refused.refusal == "IdempotencyKeyReused" else refused from None
    await copy_exclusions(services, user, row.meeting, election, second)
    return second


async def _second_round_id(services: Services, first: queries.ElectionRow, *, has_vacancy: bool) -> bytes:
    """If it is drafted already, the same request goes on where it stopped. After a counted round, only a seat that a
    ruling has freed gets another. Raises Refused.
    """
    rounds, next_id = await services.ask(later_rounds, first)
    for later in rounds:
        is_this_draft = later.election == next_id and later.status is Status.DRAFT
        if not (is_this_draft or (has_vacancy and later.status is Status.TALLIED)):
            raise _exists(later.election)
    return next_id


def _exists(second: bytes) -> Refused:
    return Refused("SecondRoundExists", f"it is {b64(second)}: go on with that one, or delete or cancel it first")


def _one_office(source: ElectionDraft, questions: Sequence[Question]) -> OneOffice | UnsetType:
    return among(source.one_office or False, questions) or UNSET


async def _carry_over(services: Services, req: Request, user: bytes, first: queries.ElectionRow, second: bytes) -> None:
    """Gives a second round the seats of the first one, and keeps its records as long."""
    seated = [user, *ids_in(first.organisers or b""), *ids_in(first.observers or b"")]
    for member in dict.fromkeys(one for one in seated if one != first.organiser):
        by = first.organiser if member == user else user
        await services.record(c.Appoint(derive_id(req, user, member.hex()), second, by, member, first.seat_of(member)))
    if first.kept_until_us > system_time_us():
        await services.record(c.KeepRecords(derive_id(req, user, "retention"), second, user, first.kept_until_us))


async def source_draft(services: Services, row: queries.ElectionRow) -> ElectionDraft:
    """Its draft, with those of the dates in force that have not passed. A later deadline passes the count's time."""
    draft, now_us = row.with_dates(await services.ask(services.draft, row)), system_time_us()
    opens_us, closes_us = (moment if moment > now_us else 0 for moment in (draft.opens_us, draft.closes_us))
    counts_us = draft.counts_us and (draft.counts_us if draft.counts_us >= max(now_us, closes_us) else 0)
    contact = await services.ask(current_contact, services.private, row, draft.contact)
    corrected = (await services.ask(corrections.of, [row.election]))[row.election]
    draft = replace(draft, questions=with_statements(draft.questions, await services.ask(late_statements, corrected)))
    return replace(draft, contact=contact, opens_us=opens_us, closes_us=closes_us, counts_us=counts_us)


async def draft_copy(
    services: Services,
    req: Request,
    user: bytes,
    row: queries.ElectionRow,
    draft: ElectionDraft,
    *,
    voters: bool,
    second: bytes = b"",
    mail: bool = True,
) -> bytes:
    """`second`: the id of the copy, if it is one. It then has the same committee. `mail`: the trustees are told."""
    if "organiser" not in req.context.roles:
        raise Refused("RoleMissing", "a new election needs the role organiser: ask this election's own organiser")
    refuse_past(draft)
    if voters and await services.ask(code_keys.has_names, row.election):
        refuse_names(draft, "copy it without its voters")
    bare = replace(draft, attachments=UNSET, private_attachments=UNSET)
    copy, made = second or derive_id(req, user), await encoded(bare, unfinished=True)
    owner = row.organiser if second else user
    refuse_other_draft(await services.record(c.DraftElection(copy, owner, made)), made)
    if second:
        await _carry_over(services, req, user, row, copy)
    await copy_attachments(services, user, row, copy, draft)
    if voters:
        way = (await services.ask(services.draft, row)).way or "mail"
        await copy_roll(services, row.election, copy, user, same_ids=bool(draft.organiser_key), way=way)
    if not has_trustees(draft.scheme):
        return copy
    keeps_key = await actions_of(draft.scheme).uses_earlier_key(services, copy, draft)
    invited = {trustee.email for trustee in (await trustees.invited(services, copy, draft)).invited} if second else ()
    for one in (await trustees.invited(services, row.election, draft)).invited:
        if one.email is not None and one.email not in invited:
            await trustees.invite(services, derive_id(req, user, one.email), user, copy, one.email, one.trustee.name)
            if mail and not keeps_key:
                trustees.mail_invitation(services, copy, draft, one.email, one.trustee.name)
    return copy
