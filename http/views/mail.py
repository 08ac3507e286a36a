"""How the API shows what became of the mail to a roll."""

from typing import Annotated, Literal, cast, get_args

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...mail.returns import Blame, blame_of
from ...projections.db.rows import Connection
from ...projections.mail import mail_views
from ...voting.election.addresses import NOBODY, ListedAddress
from ..plumbing.fields import MemberNumber, NextCursor
from ..plumbing.parse import B64, VOTER_BYTES, doc
from ..services import Services
from ..signin.permissions import own_election

Kind = Literal[
    "invitation",
    "reminder",
    "result",
    "issued",
    "release",
    "dates",
    "notice",
    "cancellation",
    "nominations",
    "decision",
    "nomination_deadline",
    "conclusion",
    "resumption",
    "meeting",
]
KINDS = get_args(Kind)
State = Literal["queued", "sending", "sent", "deferred", "bounced", "unknown"]


class MailCount(msgspec.Struct, frozen=True):
    kind: Kind
    state: State
    count: Annotated[int, doc("How many mails of this kind are in this state.")]


class MailView(msgspec.Struct, frozen=True):
    """One voter's newest mail of a kind."""

    voter: Annotated[B64 | None, doc("The id on this roll. Null if it is that of the person's account too.")]
    number: MemberNumber
    name: str | None
    email: str | None
    kind: Kind
    state: Annotated[State, doc("With `unknown`, it may have been sent or not, and is not sent again unasked.")]
    reason: Annotated[str, doc("Why it was not delivered, if that is known.")]
    attempt: Annotated[int, doc("The number of the latest attempt to send it.")]
    blame: Annotated[Blame | None, doc("For a returned mail, what the status code in `reason` points at.")] = None


class MailList(msgspec.Struct, frozen=True):
    counts: Annotated[list[MailCount], doc("They cover all mail, not only this page.")]
    mail: list[MailView]
    next: NextCursor
    sent_earlier: Annotated[
        list[MailCount],
        doc(
            "The sent mails in `counts` that an earlier order of their kind sent, such as a first reminder to somebody "
            "who voted before the second."
        ),
    ] = []


async def mail_list(
    services: Services,
    user: bytes,
    election: bytes,
    kind: Kind | None,
    state: State | None,
    limit: int,
    cursor: str | None,
) -> MailList:
    place = unb64(cursor or "")
    after = place[:VOTER_BYTES], next((one for one in KINDS if one.encode() == place[VOTER_BYTES:]), "")
    async with services.reading() as connection:
        await own_election(connection, election, user)
        counts = await mail_views.counts(connection, election)
        earlier = await mail_views.sent_earlier(connection, election)
        page = await mail_views.page(connection, election, kind, state, after, limit + 1)
        places = {(mail.address_at, mail.voter) for mail in page[:limit]}
        members = await services.private.members(connection, places)
    more = page[limit - 1] if len(page) > limit else None
    return MailList(
        _counts(counts),
        [_view(mail, members.get(mail.voter, NOBODY)) for mail in page[:limit]],
        None if more is None else b64(more.voter + more.kind.encode()),
        _counts(earlier),
    )


async def mail_totals(connection: Connection, election: bytes) -> MailList:
    """Only the counts, without any single mail."""
    counts = await mail_views.counts(connection, election)
    return MailList(_counts(counts), [], None, _counts(await mail_views.sent_earlier(connection, election)))


def _counts(found: list[mail_views.MailTotal]) -> list[MailCount]:
    return msgspec.convert(found, list[MailCount], from_attributes=True)


def _view(mail: mail_views.MailRow, member: ListedAddress) -> MailView:
    voter = None if mail.is_shared else B64(mail.voter)
    who = member.number or None, member.name or None, member.address or None
    blame = blame_of(mail.reason) if mail.state == "bounced" else None
    return MailView(voter, *who, cast(Kind, mail.kind), cast(State, mail.state), mail.reason, mail.attempt, blame)
