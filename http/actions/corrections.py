"""Corrects an election after its opening, and tells the voters."""

import secrets
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Annotated

from falcon.asgi import Request, Response
from msgspec import Meta

from ...ledger.format.entry import decode_map
from ...projections.elections.held_withdrawals import holds_of
from ...projections.elections.trustees import TrusteeRow
from ...projections.elections.trustees import of as trustees_of
from ...voting import commands as c
from ...voting.candidates import Candidate, UnknownCandidate, find_candidate
from ...voting.contests.names import same_key
from ...voting.definitions.document import MAX_INTEGER
from ...voting.definitions.moment import from_time, to_time
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.held_withdrawals import DropWithdrawal, Hold, HoldWithdrawal
from ...voting.election.mail import CANCELLATION, DATES, NOTICE
from ...voting.election.statements import MAX_STATEMENT, AddStatement
from ...voting.orders import SALT_BYTES
from ..plumbing.fields import CandidateQuestion
from ..plumbing.parse import Input, doc
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election, seen_election
from .mailing import allow_news, notify_voters
from .scheme import actions_of
from .texts import tidy_text
from .trustees import mail_lost_key


class StatementBody(Input, frozen=True):
    name: Annotated[str, doc("The candidate's.")]
    text: Annotated[str, Meta(max_length=MAX_STATEMENT), doc("If empty, it takes a late statement off.")]
    question: CandidateQuestion = None


@dataclass(frozen=True)
class CorrectionRequest:
    """An organiser's request to correct an election. With `mail`, the voters are told."""

    services: Services
    req: Request
    resp: Response
    user: bytes
    election: bytes
    order: bytes | None
    mail: bool = False

    @property
    def ids(self) -> tuple[bytes, bytes, bytes]:
        """The first fields of every correction's command: its own id, the election and the organiser."""
        return derive_id(self.req, self.user), self.election, self.user

    async def candidate(self, name: str, question: int | None) -> Candidate:
        row = await self.services.ask(own_election, self.election, self.user)
        draft = await self.services.ask(self.services.draft, row)
        try:
            return find_candidate(draft.questions, name, question)
        except UnknownCandidate as error:
            _refuse_yes_no_candidate(draft, name, question)
            raise Refused("UnknownCandidate", str(error)) from error

    async def require_allowed(self) -> None:
        """Refuses before anything is changed."""
        await self.services.ask(own_election, self.election, self.user)
        if self.mail:
            await allow_news(self.services, self.resp, self.election)

    async def record(self, command: c.Command, **wanted: object) -> None:
        recorded = decode_map((await self.services.record(command)).public)
        if any(recorded.get(name) != value for name, value in wanted.items()):
            raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another correction")

    async def notify(self, kind: str) -> None:
        if self.mail:
            await notify_voters(self.services, self.req, self.user, self.election, kind)


def _refuse_yes_no_candidate(draft: ElectionDraft, name: str, question: int | None) -> None:
    for number, nominee in enumerate(draft.nominees or ()):
        if nominee and same_key(nominee) == same_key(name) and question in (None, number):
            detail = (
                f"the Yes/No vote on {nominee!r} cannot change while it runs: correct or repeat the vote, "
                "or record after the count that the office is declined"
            )
            raise Refused("UnknownCandidate", detail)


async def start_early(request: CorrectionRequest) -> None:
    await request.require_allowed()
    await request.record(c.StartEarly(*request.ids, request.order))
    await request.notify(DATES)


async def move_deadline(request: CorrectionRequest, closes_at: datetime) -> None:
    closes_us = max(0, from_time(closes_at))
    if closes_us > MAX_INTEGER:
        raise Refused("BadDefinition", f"an election closes before {to_time(MAX_INTEGER)}")
    await request.require_allowed()
    await request.record(c.MoveDeadline(*request.ids, closes_us, request.order), closes_us=closes_us)
    await request.notify(DATES)


async def show_notice(request: CorrectionRequest, text: str) -> None:
    text = tidy_text(text, "the notice")
    await request.require_allowed()
    await request.record(c.ShowNotice(*request.ids, text, request.order), text=text)
    if text:
        await request.notify(NOTICE)


async def withdraw_candidate(request: CorrectionRequest, name: str, question: int | None, *, undo: bool) -> None:
    candidate = await request.candidate(name, question)
    await request.require_allowed()
    await request.record(c.WithdrawCandidate(*request.ids, *candidate, undo, request.order), **candidate._asdict())
    await request.notify(NOTICE)


async def hold_withdrawal(request: CorrectionRequest, name: str, question: int | None, salt: bytes | None) -> None:
    if salt is not None and len(salt) != SALT_BYTES:
        raise Refused("BadDefinition", f"a salt has {SALT_BYTES} bytes")
    candidate = await request.candidate(name, question)
    await request.require_allowed()
    hold = Hold(*candidate, bytes(salt or secrets.token_bytes(SALT_BYTES)), request.mail)
    await request.record(HoldWithdrawal(*request.ids, hold, request.order))


async def drop_withdrawal(request: CorrectionRequest, name: str, question: int | None) -> None:
    """Takes a held withdrawal back. The leader hears of an ended one too, because this may be a retry."""
    services = request.services
    candidate = await request.candidate(name, question)
    holds = await services.ask(partial(holds_of, with_ended=True), services.private, request.election)
    commitments = [hold.commitment for hold in holds if (hold.question, hold.option, hold.name) == candidate]
    if not commitments:
        raise Refused("NotWithdrawn", f"no withdrawal of {candidate.name} is held")
    await request.record(DropWithdrawal(*request.ids, commitments[-1], request.order))


async def add_statement(request: CorrectionRequest, body: StatementBody) -> None:
    candidate = await request.candidate(body.name, body.question)
    text = tidy_text(body.text, "the statement")
    await request.record(AddStatement(*request.ids, *candidate, text, request.order), text=text, **candidate._asdict())


async def give_up(request: CorrectionRequest, reason: str) -> None:
    services, election = request.services, request.election
    row = await services.ask(own_election, election, request.user)
    if not (reason := tidy_text(reason, "the reason")):
        raise Refused("BadDefinition", "the reason is empty: say why the election cannot be counted")
    trustees = (await services.ask(trustees_of, [election]))[election]
    missing = [(one.number, one.n) for one in trustees if one.number and one.n and _is_missing(one)]
    await request.record(c.GiveUp(*request.ids, row.eid or b"", missing, reason, request.order), reason=reason)
    await request.notify(CANCELLATION)


def _is_missing(trustee: TrusteeRow) -> bool:
    return not trustee.released_at and actions_of(trustee.key_scheme).names_missing_keys


async def report_lost_key(services: Services, req: Request, user: bytes, election: bytes) -> None:
    trustee = (await services.ask(seen_election, election, user)).trustee
    found = (await services.ask(trustees_of, [election]))[election]
    own = next((one for one in found if trustee and one.user == trustee), None)
    if trustee is None or own is None:
        raise Refused("NotInvited", "this account is not invited as a trustee of this election")
    if await actions_of(own.key_scheme).report_lost_key(services, derive_id(req, user), user, own):
        await mail_lost_key(services, election, user, own.name)
