"""Corrects an election after its opening, and tells the voters."""

from datetime import datetime
from typing import Annotated

from falcon.asgi import Request, Response
from msgspec import Meta

from ...ledger.format.entry import decode_map
from ...projections.trustees import TrusteeRow
from ...projections.trustees import of as trustees_of
from ...voting import commands as c
from ...voting.candidates import UnknownCandidate, find_candidate
from ...voting.definitions.document import MAX_INTEGER
from ...voting.definitions.moment import from_time, to_time
from ...voting.election.mail import CANCELLATION, DATES, NOTICE
from ...voting.election.statements import MAX_STATEMENT, AddStatement
from ..plumbing.parse import Input
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election, seen_election
from .mailing import allow_news, notify_voters
from .scheme import actions_of
from .texts import tidy_text


class StatementBody(Input, frozen=True):
    """`question`, from 0, is needed if the `name` stands in several. An empty `text` takes a late statement off."""

    name: str
    text: Annotated[str, Meta(max_length=MAX_STATEMENT)]
    question: int | None = None


async def start_early(
    services: Services, req: Request, resp: Response, user: bytes, election: bytes, order: bytes | None, *, mail: bool
) -> None:
    await _allow(services, resp, user, election, mail=mail)
    await services.record(c.StartEarly(derive_id(req, user), election, user, order))
    if mail:
        await notify_voters(services, req, user, election, DATES)


async def move_deadline(
    services: Services,
    req: Request,
    resp: Response,
    user: bytes,
    election: bytes,
    closes_at: datetime,
    order: bytes | None,
    *,
    mail: bool,
) -> None:
    closes_us = max(0, from_time(closes_at))
    if closes_us > MAX_INTEGER:
        raise Refused("BadDefinition", f"an election closes before {to_time(MAX_INTEGER)}")
    await _allow(services, resp, user, election, mail=mail)
    await _correct(
        services, c.MoveDeadline(derive_id(req, user), election, user, closes_us, order), closes_us=closes_us
    )
    if mail:
        await notify_voters(services, req, user, election, DATES)


async def show_notice(
    services: Services,
    req: Request,
    resp: Response,
    user: bytes,
    election: bytes,
    text: str,
    order: bytes | None,
    *,
    mail: bool,
) -> None:
    text = tidy_text(text, "the notice")
    await _allow(services, resp, user, election, mail=mail)
    await _correct(services, c.ShowNotice(derive_id(req, user), election, user, text, order), text=text)
    if mail and text:
        await notify_voters(services, req, user, election, NOTICE)


async def withdraw_candidate(
    services: Services,
    req: Request,
    resp: Response,
    user: bytes,
    election: bytes,
    name: str,
    question: int | None,
    order: bytes | None,
    *,
    undo: bool,
    mail: bool,
) -> None:
    draft = await services.ask(services.draft, await services.ask(own_election, election, user))
    try:
        candidate = find_candidate(draft.questions, name, question)
    except UnknownCandidate as error:
        raise Refused("UnknownCandidate", str(error)) from error
    await _allow(services, resp, user, election, mail=mail)
    command = c.WithdrawCandidate(derive_id(req, user), election, user, *candidate, undo, order)
    await _correct(services, command, **candidate._asdict())
    if mail:
        await notify_voters(services, req, user, election, NOTICE)


async def add_statement(
    services: Services, req: Request, user: bytes, election: bytes, body: StatementBody, order: bytes | None
) -> None:
    draft = await services.ask(services.draft, await services.ask(own_election, election, user))
    try:
        candidate = find_candidate(draft.questions, body.name, body.question)
    except UnknownCandidate as error:
        raise Refused("UnknownCandidate", str(error)) from error
    text = tidy_text(body.text, "the statement")
    command = AddStatement(derive_id(req, user), election, user, *candidate, text, order)
    await _correct(services, command, text=text, **candidate._asdict())


async def give_up(
    services: Services, req: Request, user: bytes, election: bytes, reason: str, order: bytes | None, *, mail: bool
) -> None:
    row = await services.ask(own_election, election, user)
    if not (reason := tidy_text(reason, "the reason")):
        raise Refused("BadDefinition", "the reason is empty: say why the election cannot be counted")
    trustees = (await services.ask(trustees_of, [election]))[election]
    missing = [(one.number, one.n) for one in trustees if one.number and one.n and _is_missing(one)]
    command = c.GiveUp(derive_id(req, user), election, user, row.eid or b"", missing, reason, order)
    await _correct(services, command, reason=reason)
    if mail:
        await notify_voters(services, req, user, election, CANCELLATION)


def _is_missing(trustee: TrusteeRow) -> bool:
    return not trustee.released_at and actions_of(trustee.key_scheme).names_missing_keys


async def report_lost_key(services: Services, req: Request, user: bytes, election: bytes) -> None:
    trustee = (await services.ask(seen_election, election, user)).trustee
    found = (await services.ask(trustees_of, [election]))[election]
    own = next((one for one in found if trustee and one.user == trustee), None)
    if trustee is None or own is None:
        raise Refused("NotInvited", "this account is not invited as a trustee of this election")
    await actions_of(own.key_scheme).report_lost_key(services, derive_id(req, user), user, own)


async def _allow(services: Services, resp: Response, user: bytes, election: bytes, *, mail: bool) -> None:
    """Refuses before anything is changed."""
    await services.ask(own_election, election, user)
    if mail:
        await allow_news(services, resp, election)


async def _correct(services: Services, command: c.Command, **wanted: object) -> None:
    said = decode_map((await services.record(command)).public)
    if any(said.get(name) != value for name, value in wanted.items()):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another correction")
