"""/api/elections/{id}/copy, /file, /second-round and /reissue: a new election that is made from another."""

from falcon.asgi import Request, Response
from msgspec import UNSET

from ...voting.drafts.requests import DraftBody, DraftChange
from ..actions.copying import CopyBody, copy_election, election_file
from ..actions.publishing import follow_requested_audience
from ..actions.reissuing import CorrectionDraft, ReissueBody, correction_draft, reissue_election
from ..actions.rounds import SecondRoundBody, draft_second_round
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..services import Routes
from ..views.drafts import draft_view
from ..views.elections import ElectionView


class Copies(Routes):
    @route(
        f"POST {ELECTION}/copy",
        "organiser",
        "RoleMissing BadDefinition NotADraft NoNames",
        status=201,
        appends=True,
        long_body=True,
        example={"title": "Board of trustees 2028"},
    )
    async def copy_election(self, req: Request, user: bytes, election: bytes, body: CopyBody) -> ElectionView:
        """Make a new draft like this election.

        Possible in every state. Dates that have passed and candidates who withdrew are left out. The trustees are
        invited again, because a key serves one election. The copy is not published.

        It keeps every contest with its seats and rules, but not the nominees, those who were elected without a vote, or
        a party list that has nobody left. The call for nominations is copied without its dates.
        """
        copy = await copy_election(self._services, req, user, election, body)
        return await self._finish(req, user, copy, body)

    @route(f"GET {ELECTION}/file", "organiser", "BadDefinition")
    async def election_file(self, user: bytes, election: bytes) -> DraftBody:
        """The election as a file, for the next time.

        Drafting an election from it gives the same contests, rules and settings as a copy. It has no voters, trustees,
        attachments or code file, and only a draft keeps its dates.
        """
        return await election_file(self._services, user, election)

    @route(
        f"POST {ELECTION}/second-round",
        "organiser",
        "RoleMissing NoSecondRound SecondRoundExists MeetingEnded AgendaFull BadAgenda BadDefinition NotADraft",
        status=201,
        appends=True,
        long_body=True,
        example={"best": 2},
    )
    async def draft_second_round(
        self, req: Request, user: bytes, election: bytes, body: SecondRoundBody
    ) -> ElectionView:
        """Draft a further round, with the voters of its questions and the same committee.

        It continues the questions that the results list as `next_round`. In a meeting it comes at the end of the
        agenda. The same request returns the same draft. Of several drafts for one question, only one can open.

        The round does not open if it contradicts a rule that it inherits. The `cause` of that `BadDefinition` says how.
        `round_seats`: it is not for the seats that are open, perhaps because another has fallen vacant since.
        `round_terms`: it gives those seats other terms or names. `round_kind`: it chooses things instead of people, or
        the reverse. `round_about_terms`: it only orders winners who are tied for a term, but has other candidates, or
        limits. `round_limit`: it changes a limit's rules, takes a candidate off its list, or renames one of them
        without stating the limit. `nominee_not_named`: a Yes/No vote has no word of the nominee's name, although the
        first round had one. `round_other_nominee`, `round_nominee_respelled`: it changes that nominee, or the spelling
        of her name. `round_adds_one_office`, `round_drops_one_office`: it differs from the first round in `one_office`.
        In a meeting, restore that setting until the round has opened. `round_order`: under `one_office`, it changes the
        order of two offices for which one person stands. `round_joins_people`: under `one_office`, it makes one person
        of two whom the first round told apart.
        """
        second = await draft_second_round(self._services, req, user, election, body)
        return await self._finish(req, user, second, body)

    @route(f"GET {ELECTION}/reissue", "organiser", "CannotReissue InAMeeting TooLate BadDefinition")
    async def correction_draft(self, user: bytes, election: bytes) -> CorrectionDraft:
        """Begin a correction.

        Change its `contests`, and send them with its `basis`. Until then nothing is recorded, and the election runs on.
        """
        return await correction_draft(self._services, user, election)

    @route(
        f"POST {ELECTION}/reissue",
        "organiser",
        "RoleMissing CannotReissue InAMeeting TooLate RollChanged BadDefinition NotADraft NoNames "
        "RollEmpty KeysNotReady NodeKeysMissing AlreadyOpened TrusteeMissing CodesMissing OriginalChanged "
        "NoSecondRound NotSecret",
        status=201,
        appends=True,
        limited=True,
        long_body=True,
        example={"title": "Board of trustees 2028", "reason": "The year was wrong."},
    )
    async def reissue_election(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        body: ReissueBody,
        order: OrderParameter = UNSET,
    ) -> ElectionView:
        """Correct an election and send it again.

        It is cancelled, and a corrected copy opens for the same voters. Their links lead to the copy, and their mail
        tells those who had voted to vote again. With trustees or voting codes, the copy stays a draft until you open
        it, and voters are told of the cancellation. `order` is that for a cancellation.

        The copy keeps every contest with its seats and rules. It leaves out the candidates who withdrew or left by a
        ruling, and any party list that has nobody left. Nominees become listed candidates, with their details and the
        call's rule for the unopposed. A further round has those whom the decision calls for, unless the request lists
        its own and none of them has left. A meeting's `annul` and `repeat` choose the candidates in the same way.
        """
        replacement = await reissue_election(self._services, req, resp, user, election, body, order_in(order))
        return await self._finish(req, user, replacement, body)

    async def _finish(self, req: Request, user: bytes, draft: bytes, body: DraftChange) -> ElectionView:
        """Applies the audience that the request names, and returns the new election."""
        await follow_requested_audience(self._services, req, user, draft, body.audience)
        return await draft_view(self._services, draft, user, body)
