"""What is corrected after the opening: start, deadline, notice and withdrawals; lost keys, and giving up."""

from typing import Annotated

import msgspec
from falcon.asgi import Request, Response
from msgspec import UNSET

from ...voting import commands as c
from ...voting.drafts.requests import Time
from ...voting.election.corrections import MOST_LETTERS
from ..actions.corrections import (
    CorrectionRequest,
    StatementBody,
    add_statement,
    drop_withdrawal,
    give_up,
    hold_withdrawal,
    move_deadline,
    report_lost_key,
    show_notice,
    start_early,
    withdraw_candidate,
)
from ..plumbing.describe import ELECTION, route
from ..plumbing.fields import CandidateQuestion, MailsVoters
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import B64, Input, Nothing, doc
from ..services import Routes, derive_id
from ..views.elections import ElectionView, election_view

Words = Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]


class StartBody(Input, frozen=True):
    mail: MailsVoters = False


class DeadlineBody(Input, frozen=True):
    closes_at: Time
    mail: MailsVoters = False


class NoticeBody(Input, frozen=True):
    text: Annotated[Words, doc("If empty, it takes the notice off the ballot.")]
    mail: MailsVoters = False


class WithdrawalBody(Input, frozen=True):
    name: Annotated[Words, doc("The candidate's.")]
    question: CandidateQuestion = None
    undo: Annotated[bool, doc("The candidate stands again.")] = False
    mail: MailsVoters = False
    hold: Annotated[
        bool,
        doc(
            "Keeps the withdrawal and its mail private until it exposes no ballot, and at the latest until the close. "
            "With `undo`, it takes a held withdrawal back."
        ),
    ] = False
    salt: Annotated[B64 | None, doc("With `hold` and an order: the 32 random bytes of the signed commitment.")] = None


class GiveUpBody(Input, frozen=True):
    reason: Annotated[Words, doc("It is public for good, and goes into the mail.")]
    mail: MailsVoters = True


class Corrections(Routes):
    @route(f"POST {ELECTION}/start", "organiser", "NotScheduled", appends=True, limited=True)
    async def start_election(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: StartBody, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Let voting begin now, before its time."""
        await start_early(CorrectionRequest(self._services, req, resp, user, election, order_in(order), body.mail))
        return await election_view(self._services, election, user)

    @route(f"POST {ELECTION}/back-to-draft", "organiser", "NotScheduled", appends=True)
    async def back_to_draft(
        self, req: Request, user: bytes, election: bytes, body: Nothing, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Make a scheduled election a draft again.

        Voters, trustees and their keys stay, and so do links. A moved deadline and a notice do not. The next opening
        has another eid.
        """
        await self._record(c.TakeOpeningBack(derive_id(req, user), election, user, order_in(order)))
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/deadline",
        "organiser",
        "NotOpen NotLater TooLate BadDefinition",
        appends=True,
        limited=True,
        example={"closes_at": "2031-06-19T18:00:00+02:00", "mail": True},
    )
    async def move_deadline(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: DeadlineBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Move the deadline later, before it has passed."""
        request = CorrectionRequest(self._services, req, resp, user, election, order_in(order), body.mail)
        await move_deadline(request, body.closes_at)
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/notice",
        "organiser",
        "NotOpen BadDefinition",
        appends=True,
        limited=True,
        example={"text": "The treasurer's report is now on our website."},
    )
    async def show_notice(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: NoticeBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Show a notice on the ballot, in place of the one before."""
        request = CorrectionRequest(self._services, req, resp, user, election, order_in(order), body.mail)
        await show_notice(request, body.text)
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/withdraw",
        "organiser",
        "NotOpen TooLate UnknownCandidate AlreadyWithdrawn NotWithdrawn WouldExposeBallots BadDefinition",
        appends=True,
        limited=True,
        example={"name": "Grace", "mail": True},
    )
    async def withdraw_candidate(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: WithdrawalBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Record that a candidate withdraws, or take that back, until the close.

        Either is refused if fewer than five of the ballots that were cast could be told from the rest afterwards.
        """
        request = CorrectionRequest(self._services, req, resp, user, election, order_in(order), body.mail)
        if not body.hold:
            await withdraw_candidate(request, body.name, body.question, undo=body.undo)
        elif body.undo:
            await drop_withdrawal(request, body.name, body.question)
        else:
            await hold_withdrawal(request, body.name, body.question, body.salt)
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/statement",
        "organiser",
        "NotOpen TooLate UnknownCandidate BadDefinition",
        appends=True,
        long_body=True,
        example={"name": "Grace", "text": "I have kept the accounts since 2024."},
    )
    async def add_statement(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: StatementBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Add a candidate's statement to the ballot, as a public correction."""
        await add_statement(CorrectionRequest(self._services, req, resp, user, election, order_in(order)), body)
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/give-up",
        "organiser",
        "NotClosed TooLate Countable BadDefinition",
        appends=True,
        example={"reason": "Two of the three keys are lost."},
    )
    async def give_up(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: GiveUpBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Give up a closed election that cannot be counted.

        Possible from its `give_up_from` on. It is cancelled then, and its people can be erased.
        """
        request = CorrectionRequest(self._services, req, resp, user, election, order_in(order), body.mail)
        await give_up(request, body.reason)
        return await election_view(self._services, election, user)

    @route(f"POST {ELECTION}/trustee-key/lost", "user", "NotInvited NotADraft TooLate WrongElection", appends=True)
    async def lose_trustee_key(self, req: Request, user: bytes, election: bytes, body: Nothing) -> ElectionView:
        """Say as a trustee that your key is lost.

        In a draft you can enrol another then. Later it is said in public, and is void if you release the key after all.
        The organisers are then mailed.
        """
        await report_lost_key(self._services, req, user, election)
        return await election_view(self._services, election, user)
