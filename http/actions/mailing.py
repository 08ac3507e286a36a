"""Orders mail to the roll, and has it sent again."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from falcon.asgi import Request, Response

from ...ledger.clock import system_time_us
from ...ledger.format.base64url import b64
from ...ledger.format.entry import decode_map
from ...projections.db.rows import Connection
from ...projections.elections import corrections
from ...projections.elections.rounds import family_of
from ...projections.event_index import newest_by_kind
from ...projections.mail import mail_views
from ...projections.results.decisions import rulings_of
from ...projections.roll import roll_views
from ...voting import commands as c
from ...voting.definitions.document import MAX_INTEGER
from ...voting.definitions.moment import from_time
from ...voting.election.closing import ElectionCancelled
from ...voting.election.mail import (
    CONCLUSION,
    DATES,
    DECISION,
    INVITATION,
    MEETING_NOTICE,
    REPEATED,
    RESULT,
    ScheduleResultMail,
)
from ...voting.leader.rounds import OpenedRound
from ..plumbing.limits import Limit
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from ..views.results import time_of_entry


async def notify_voters(
    services: Services, req: Request, user: bytes, election: bytes, kind: str, text: str = ""
) -> bool:
    """Mails the voters what has just happened. It stands even if there is nobody to mail."""
    with suppress(Refused):
        await services.record(c.OrderMail(derive_id(req, user, "mail"), election, user, kind, text))
        return True
    return False


AGAIN = Limit(3, 3600)
"""How often one voter is mailed again, and how often all whose mail failed."""
NEWS = Limit(6, 3600)
"""How often all voters are mailed new dates or a notice."""
AT_ONCE = 200


async def allow_news(services: Services, resp: Response, election: bytes) -> None:
    """Raises Refused if the voters have had too many mails about corrections."""
    await services.limits.take(resp, NEWS, "mailed corrections", b64(election))


async def is_mailed_result_outdated(
    services: Services, user: bytes, election: bytes, *, skip_mailed_rounds: bool = False
) -> bool:
    """Whether the vote was annulled since the result was mailed, a further round was counted or dropped with an effect,
    or a ruling other than an acceptance came into force or was taken back.

    With `skip_mailed_rounds`, a round is no news if it mailed its own result to a roll that is at least as long.
    """
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        if not (row.tally and (ordered_us := await mail_views.result_ordered_us(connection, election))):
            return False
        opened = await family_of(connection, election)
        family = [own.row for own in opened if own.row.tally_at]
        rounds = [own for own in family if own.election == election or not own.annulled_at]
        counted_us = {it.election: from_time(await time_of_entry(connection, it.tally_at)) for it in rounds}
        if skip_mailed_rounds:
            for other in rounds:
                has_whole_roll = other.election != election and other.roll_size >= row.roll_size
                if has_whole_roll and await mail_views.result_ordered_us(connection, other.election):
                    del counted_us[other.election]
        own = next(own for own in family if own.election == election)
        annulled_us = from_time(await time_of_entry(connection, own.annulled_at))
        rulings = [ruling for counted in rounds for ruling in await rulings_of(connection, counted.election)]
        told_us = max(ordered_us, counted_us[election])  # It can be ordered ahead.
        for dropped in opened:
            if dropped.is_dropped and dropped.link.first_round and await _is_news(connection, dropped, told_us):
                return True
    changed = (ruling for ruling in rulings if (ruling.made_us > told_us) != (ruling.taken_back_us > told_us))
    return max(annulled_us, *counted_us.values()) > told_us or any(ruling.kind != "accepted" for ruling in changed)


async def _is_news(connection: Connection, dropped: OpenedRound, told_us: int) -> bool:
    """Whether a further round was dropped after that time, and either its count had stood or its withdrawals last."""
    row = dropped.row
    cancelled_at = (await newest_by_kind(connection, row.election)).get(ElectionCancelled.__name__)
    if from_time(await time_of_entry(connection, row.annulled_at or cancelled_at)) <= told_us:
        return False
    had_stood = 0 < from_time(await time_of_entry(connection, row.tally_at)) <= told_us
    return had_stood or (dropped.keeps_withdrawals and bool(await corrections.withdrawn(connection, row.election)))


async def order_mail(
    services: Services, req: Request, resp: Response, user: bytes, election: bytes, kind: str, text: str = ""
) -> None:
    if kind == RESULT and await is_mailed_result_outdated(services, user, election):
        kind = DECISION
    if kind in (DATES, DECISION, CONCLUSION, MEETING_NOTICE):
        await services.ask(own_election, election, user)
        await allow_news(services, resp, election)
    try:
        recorded = await services.record(c.OrderMail(derive_id(req, user), election, user, kind, text))
    except Refused as refused:
        if kind == RESULT and refused.refusal == "MailInProgress":
            return  # It was scheduled with the invitations, and is on its way.
        raise
    if decode_map(recorded.public)["kind"] not in ((RESULT, DECISION) if kind in (RESULT, DECISION) else (kind,)):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used to order another kind of mail")
    if kind == INVITATION:
        await _schedule_result_mail(services, req, user, election)


async def _schedule_result_mail(services: Services, req: Request, user: bytes, election: bytes) -> None:
    """Has the invited voters mailed the result too, unless the organiser has chosen, or announces it herself."""
    row = await services.ask(own_election, election, user)
    draft = await services.ask(services.draft, row)
    is_announced = draft.counts_us == 0 and not draft.paper
    if row.meeting or is_announced or await services.ask(mail_views.result_mail_choice, election) is not None:
        return
    with suppress(Refused):  # The invitations stand, even if the election has just ended.
        await services.record(ScheduleResultMail(derive_id(req, user, "result"), election, user, wanted=True))


async def mail_voter(
    services: Services, req: Request, resp: Response, user: bytes, election: bytes, voter: bytes, kind: str
) -> None:
    await services.ask(own_election, election, user)
    line = await services.ask(roll_views.line, election, voter)
    if line is None:
        raise Refused("UnknownVoter", "there is no such voter on the roll")
    if not line.has_address:
        raise Refused("NoAddress", "this member has no address")
    if kind == "reminder" and line.began:
        raise Refused("AlreadyIssued", "the voter has begun to vote")
    await services.limits.take(resp, AGAIN, "mail again", b64(election + voter))
    await services.record(c.MailAgain(derive_id(req, user), election, user, kind, voter))


async def retry_failed_mail(services: Services, req: Request, resp: Response, user: bytes, election: bytes) -> None:
    row = await services.ask(own_election, election, user)
    await services.limits.take(resp, AGAIN, "mail all again", b64(election))
    for kind in (kind for kind, statuses in REPEATED.items() if row.status in statuses):
        voters = await services.ask(mail_views.failed, election, kind)
        for start in range(0, len(voters), AT_ONCE):
            some = voters[start : start + AT_ONCE]
            command = derive_id(req, user, f"{kind} {some[0].hex()}")
            await services.record(c.MailFailedAgain(command, election, user, kind, some))


async def plan_reminders(
    services: Services, req: Request, user: bytes, election: bytes, times: Sequence[datetime]
) -> None:
    row = await services.ask(own_election, election, user)
    draft = row.with_dates(await services.ask(services.draft, row))
    if times and draft.way == "code":
        raise Refused("BadReminder", "with the way code no server has an address: remind by letter")
    for at in times:
        if from_time(at) <= max(system_time_us(), draft.opens_us):
            raise Refused("BadReminder", f"{at.isoformat()} is in the past, or before voting begins")
        if from_time(at) >= (draft.closes_us or MAX_INTEGER):
            raise Refused("BadReminder", f"{at.isoformat()} is after the deadline")
    await services.record(c.PlanReminders(derive_id(req, user), election, user, [*map(from_time, times)]))
