"""/api/elections/{id}/mail: the mail to the roll, and what became of it."""

import secrets
from typing import Annotated, Literal

from falcon.asgi import Request, Response
from msgspec import UNSET, Meta, UnsetType

from ...projections.mail.mail_views import result_mail_choice
from ...voting.election.corrections import MOST_LETTERS
from ...voting.election.mail import ScheduleResultMail
from ..actions.mailing import is_mailed_result_outdated, mail_voter, order_mail, retry_failed_mail
from ..actions.texts import tidy_text
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input, Nothing, PageSize, b64_pattern, doc, matching
from ..services import Routes
from ..views.mail import Kind, MailList, State, mail_list, mail_totals

# The last mail on the previous page: its voter and its kind.
Cursor = Annotated[str, matching(b64_pattern(), "what `next` said on the page before")]


class MailBody(Input, frozen=True):
    kind: Annotated[
        Literal["invitation", "reminder", "result", "dates", "cancellation", "conclusion", "meeting"],
        doc(
            "`invitation` goes to voters who have none yet, `reminder` to those who have not begun to vote, and "
            "`result` to everybody after the count. `dates` tells everybody when voting opens and closes now, and "
            "`cancellation` tells those who were not told yet. `conclusion` tells everybody the result of an "
            "election that was concluded without a vote, as it stands now. `meeting` invites everybody to a meeting "
            "again, with its newest sitting, and after an adjournment with only its open business."
        ),
    ]
    reason: Annotated[
        str,
        Meta(max_length=MOST_LETTERS),
        doc("It goes into a cancellation, and into the invitation to a corrected election."),
    ] = ""


class VoterMail(Input, frozen=True):
    kind: Literal["invitation", "reminder"] = "invitation"


class ResultMail(Input, frozen=True):
    automatic: Annotated[bool, doc("Every voter is mailed the result as soon as it is final.")]


class ResultMailView(ResultMail, frozen=True):
    chosen: Annotated[bool, doc("It was turned on or off at some time, so that `automatic` is not merely the default.")]
    outdated: Annotated[
        bool,
        doc(
            "A ruling or a further round has changed the result since it was mailed. Ordering `result` then mails "
            "everybody a `decision`. A round that has mailed its own result does not count, unless it had fewer "
            "voters."
        ),
    ] = False


class Mailing(Routes):
    @route(f"GET {ELECTION}/result-mail", "organiser")
    async def result_mail(self, user: bytes, election: bytes) -> ResultMailView:
        """Whether the result will be mailed by itself."""
        is_outdated = await is_mailed_result_outdated(self._services, user, election, skip_mailed_rounds=True)
        choice = await self._ask(result_mail_choice, election)
        return ResultMailView(bool(choice), choice is not None, is_outdated)

    @route(
        f"PUT {ELECTION}/result-mail",
        "organiser",
        "TooLate InAMeeting",
        example={"automatic": True},
        by_limited_key=True,
    )
    async def schedule_result_mail(self, user: bytes, election: bytes, body: ResultMail) -> ResultMail:
        """Have the result mailed after the count, or announce it yourself.

        Inviting the voters turns it on, unless you have turned it off, or the count waits for you in an election
        without papers.
        """
        await self._record(ScheduleResultMail(secrets.token_bytes(16), election, user, body.automatic))
        return body

    @route(
        f"POST {ELECTION}/mail",
        "organiser",
        "NotOpen ElectionPaused RollEmpty MailInProgress TooSoon BadDefinition",
        status=202,
        appends=True,
        limited=True,
        example={"kind": "invitation"},
        by_limited_key=True,
    )
    async def order_mail(self, req: Request, resp: Response, user: bytes, election: bytes, body: MailBody) -> MailList:
        """Mail an invitation, a reminder or the result to the roll."""
        await order_mail(self._services, req, resp, user, election, body.kind, tidy_text(body.reason, "the reason"))
        return await self._ask(mail_totals, election)

    @route(f"GET {ELECTION}/mail", "organiser", etag=True)
    async def mail(
        self,
        user: bytes,
        election: bytes,
        kind: Annotated[Kind | UnsetType, doc("Lists only mail of this kind.")] = UNSET,
        state: Annotated[State | UnsetType, doc("Lists only mail in this state.")] = UNSET,
        limit: PageSize = 200,
        cursor: Annotated[Cursor | UnsetType, doc("The `next` of the page before.")] = UNSET,
    ) -> MailList:
        """What became of the mail to the roll."""
        return await mail_list(self._services, user, election, kind or None, state or None, limit, cursor or None)

    @route(
        f"POST {ELECTION}/roll/{{voter:b64(16)}}/mail",
        "organiser",
        "UnknownVoter NoAddress NotOnRoll NotOpen UnknownMail MailInProgress AlreadyIssued",
        status=202,
        appends=True,
        limited=True,
        by_limited_key=True,
    )
    async def mail_voter(
        self, req: Request, resp: Response, user: bytes, election: bytes, voter: bytes, body: VoterMail
    ) -> None:
        """Mail one voter again."""
        await mail_voter(self._services, req, resp, user, election, voter, body.kind)

    @route(
        f"POST {ELECTION}/mail/again",
        "organiser",
        "NotOpen UnknownMail",
        status=202,
        appends=True,
        limited=True,
        by_limited_key=True,
    )
    async def mail_again(self, req: Request, resp: Response, user: bytes, election: bytes, body: Nothing) -> MailList:
        """Send again to all whose mail came back or is in doubt.

        Those in doubt may get it twice. Mail whose time is over, such as an invitation after the close, is left out.
        """
        await retry_failed_mail(self._services, req, resp, user, election)
        return await self._ask(mail_totals, election)
