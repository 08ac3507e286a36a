"""Previews and tests a letter, and says how long a mailing will take and how the mail provider is doing."""

import dataclasses
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Annotated, Literal

import msgspec
from falcon.asgi import Response
from msgspec.structs import replace

from ...ledger.clock import system_time_us
from ...ledger.format.base64url import b64
from ...mail.letter import Addressee, Kind, Letter
from ...mail.message import read_sender
from ...mail.notices import Occasion
from ...mail.provider import InboxStatus, Trouble
from ...mail.transport import Cause, State
from ...projections.accounts.branding import current_branding
from ...projections.elections import corrections
from ...projections.elections.contacts import current_contact
from ...projections.elections.corrections import CorrectionRow
from ...projections.elections.reissues import allowed_proxies
from ...projections.mail import mail_views
from ...projections.mail.call_mail import CALL_KINDS, with_call
from ...projections.mail.correction_notes import with_corrections
from ...projections.mail.mail_budget import expected_invitations
from ...projections.mail.meeting_notice import read_notice
from ...projections.results.results import with_result
from ...voting.candidates import UnknownCandidate, find_candidate
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.editing import draft_of
from ...voting.drafts.requests import DraftBody, DraftChange, Time
from ...voting.election.corrections import MOST_LETTERS
from ...voting.life_cycle import DRAFT, OPEN
from ..plumbing.fields import CandidateQuestion
from ..plumbing.limits import Limit
from ..plumbing.parse import Input, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from .accounts import Accounts
from .amending import encoded
from .mailing import is_mailed_result_outdated
from .originals import read_for_repeat
from .reissuing import corrected_draft
from .texts import tidy_text
from .times import given_time

TESTS = Limit(10, 3600)
TEST_PATIENCE_S = 3.0

Shown = Literal[
    "invitation",
    "reminder",
    "issued",
    "result",
    "dates",
    "notice",
    "cancellation",
    "nominations",
    "nomination_deadline",
    "conclusion",
    "meeting",
]
Words = Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]


class PlannedWithdrawal(Input, frozen=True):
    """As for `POST …/withdraw`."""

    name: Words
    question: CandidateQuestion = None
    undo: Annotated[bool, doc("The candidate stands again.")] = False


class TrialBody(Input, frozen=True):
    """The fields beside `kind` describe a correction that is not recorded yet, so that its letter can be read first."""

    kind: Shown = "invitation"
    start: Annotated[bool, doc("Voting begins now.")] = False
    closes_at: Time | None = None
    notice: Annotated[Words | None, doc("The notice for the ballot.")] = None
    withdrawal: PlannedWithdrawal | None = None
    reason: Annotated[Words, doc("Why the vote is cancelled or corrected.")] = ""
    reissue: Annotated[
        DraftChange | None, doc("The changes, as for `POST …/reissue`. The invitation is then to the corrected vote.")
    ] = None


class MailPreview(msgspec.Struct, frozen=True):
    """A letter as voters get it."""

    name: Annotated[str, doc("Whom it is from, beside the address in `sender`.")]
    sender: str
    reply_to: Annotated[str | None, doc("Null if the election's contact has no email address.")]
    subject: str
    text: str
    html: str


class TrialMail(msgspec.Struct, frozen=True):
    to: str
    state: State
    reason: Annotated[str, doc("The mail server's words, if it did not take the mail.")]


class MailForecast(msgspec.Struct, frozen=True):
    mails: Annotated[int, doc("Those that are queued, or else one for each voter with an address.")]
    seconds: Annotated[int, doc("About how long it takes to send them.")]
    per_day: Annotated[int | None, doc("The quota, if one is set.")]
    paused: Annotated[Cause | None, doc("Why the provider takes no mail now. It then takes longer.")]
    blocked: Annotated[bool, doc("The provider takes mail and returns it, so mailings are held.")] = False


class TroubleView(msgspec.Struct, frozen=True):
    cause: Cause
    words: Annotated[str, doc("The mail server's.")]
    since: datetime
    until: Annotated[datetime, doc("When the next try is.")]


class InboxView(msgspec.Struct, frozen=True):
    read_at: Annotated[datetime | None, doc("When the returned mail was last read to its end.")]
    problem: Annotated[str | None, doc("Why the last reading failed.")]


class MailHealth(msgspec.Struct, frozen=True):
    trouble: TroubleView | None
    sent_today: Annotated[int, doc("In the last 24 hours, by all nodes.")]
    per_day: Annotated[int | None, doc("The quota, if one is set.")]
    block: Annotated[
        TroubleView | None,
        doc("The provider takes mail and returns it. This is also the `trouble`, unless there is another."),
    ] = None
    inbox: Annotated[InboxView | None, doc("Null if none is read.")] = None


def _inbox_view(status: InboxStatus) -> InboxView:
    read_at = datetime.fromtimestamp(int(status.read_at), UTC) if status.read_at else None
    return InboxView(read_at, status.problem or None)


def _view(trouble: Trouble) -> TroubleView:
    since, until = (datetime.fromtimestamp(int(at), UTC) for at in (trouble.since, trouble.until))
    return TroubleView(trouble.cause, trouble.words, since, until)


def _planned_corrections(election: bytes, draft: ElectionDraft, body: TrialBody) -> Iterator[CorrectionRow]:
    blank = CorrectionRow(election, 0, "notice", 0, b"", None, None, None)
    if body.notice is not None:
        yield dataclasses.replace(blank, text=tidy_text(body.notice, "the notice"))
    if body.withdrawal:
        try:
            question, option, name = find_candidate(draft.questions, body.withdrawal.name, body.withdrawal.question)
        except UnknownCandidate as error:
            raise Refused("UnknownCandidate", str(error)) from error
        kind = "reinstated" if body.withdrawal.undo else "withdrawn"
        yield dataclasses.replace(blank, kind=kind, text=name, question=question, option=option)


async def _letter(services: Services, election: bytes, user: bytes, body: TrialBody) -> Letter:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        draft = row.with_dates(await services.draft(connection, row))
        draft = replace(draft, contact=await current_contact(connection, services.private, row, draft.contact))
        branding = await current_branding(connection)
        corrected = (await corrections.of(connection, [election]))[election]
        ends_proxies = await allowed_proxies(connection, election if body.reissue else row.replaces)
    if body.reissue:
        draft, corrected = await corrected_draft(services, await read_for_repeat(services, row), body.reissue), []
        await encoded(draft, unfinished=True)
    kind: Kind = body.kind
    if kind == "result" and await is_mailed_result_outdated(services, user, election):
        kind = "decision"
    elif kind == "invitation" and (row.replaces or body.reissue):
        is_repeat = row.after_restore in (("cancelled", "paused") if body.reissue else ("repeat",))
        kind = "repeat" if is_repeat else "corrected"
    if body.closes_at:
        draft = replace(draft, closes_us=given_time(body.closes_at, "closes_at"))
    # Invitations go out when the election opens, which it does at once unless it has a time.
    status = DRAFT if body.reissue else row.status
    status = OPEN if body.start or (status == DRAFT and not draft.opens_us) else status
    occasion = Occasion(services.settings.site, b64(election), draft, is_open=status == OPEN)
    if not body.reissue:
        occasion = await services.ask(with_result, services.private, row, occasion)
    occasion = with_corrections(occasion, [*corrected, *_planned_corrections(election, draft, body)])
    occasion = occasion._replace(
        why=tidy_text(body.reason, "the reason"),
        ends_proxies=ends_proxies,
        is_public=row.is_public,
        is_cancelled_by_restore=kind == "cancellation" and row.after_restore in ("cancelled", "paused"),
    )
    if kind in CALL_KINDS:
        occasion = await services.ask(with_call, services.private, row, occasion)
    elif row.is_meeting:
        occasion = occasion._replace(meeting=await services.ask(read_notice, services.private, election, draft))
    elif kind == "meeting":
        raise Refused("UnknownMail", "this mail is only for a meeting")
    is_meeting = row.is_meeting and kind not in CALL_KINDS
    return _to_anybody(services, occasion._replace(is_meeting=is_meeting, branding=branding), kind)


def _to_anybody(services: Services, occasion: Occasion, kind: Kind) -> Letter:
    is_personal = services.settings.allows_personal_links and occasion.has_personal_link(kind)
    return occasion.letter(kind, None, Addressee(link_secret="" if is_personal else None))


def _preview_of(services: Services, letter: Letter) -> MailPreview:
    name, sender = read_sender(services.settings.mail_sender)
    return MailPreview(letter.name or name, sender, letter.reply_to or None, letter.subject, letter.text, letter.html)


async def preview_mail(services: Services, user: bytes, election: bytes, body: TrialBody) -> MailPreview:
    return _preview_of(services, await _letter(services, election, user, body))


async def preview_invitation(services: Services, body: DraftBody) -> MailPreview:
    """Raises DefinitionError."""
    await encoded(draft := draft_of(body), unfinished=True)
    branding = await services.ask(current_branding)
    occasion = Occasion(services.settings.site, "…", draft, is_open=not draft.opens_us, branding=branding)
    return _preview_of(services, _to_anybody(services, occasion, "invitation"))


async def send_test_mail(
    services: Services, resp: Response, user: bytes, election: bytes, body: TrialBody
) -> TrialMail:
    letter = await _letter(services, election, user, body)
    await services.limits.take(resp, TESTS, "test mail", b64(user))
    address = (await Accounts(services).user(user)).email
    outcome = await services.outbox.send(address, letter, TEST_PATIENCE_S)
    return TrialMail(address, outcome.state, outcome.reason)


async def forecast_mail(services: Services, user: bytes, election: bytes) -> MailForecast:
    async with services.reading() as connection:
        await own_election(connection, election, user)
        queued = [total for total in await mail_views.counts(connection, election) if total.state == "queued"]
        mails = sum(total.count for total in queued) or await mail_views.addressed(connection, election)
        elsewhere = await mail_views.queued_elsewhere(connection, election)
        if services.provider.limits.per_day and any(total.kind in mail_views.RESULTS for total in queued):
            elsewhere += await expected_invitations(connection, system_time_us())
    provider = services.provider
    trouble = await provider.grave_trouble()
    seconds = await provider.duration_s(mails + elsewhere)
    per_day = provider.limits.per_day - provider.limits.kept if provider.limits.per_day else None
    return MailForecast(mails, seconds, per_day, trouble.cause if trouble else None, await provider.block() is not None)


async def mail_health(services: Services) -> MailHealth:
    provider = services.provider
    trouble = await provider.grave_trouble()
    block = await provider.block()
    inbox = await provider.inbox_status()
    return MailHealth(
        trouble=_view(trouble) if trouble else None,
        sent_today=(await provider.usage()).total,
        per_day=provider.limits.per_day or None,
        block=_view(block) if block else None,
        inbox=_inbox_view(inbox) if inbox else None,
    )
