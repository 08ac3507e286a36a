"""/api/elections/{id}/roll/reasons: why voters were taken off the roll."""

import secrets
from typing import Annotated

import msgspec

from ...voting import commands as c
from ...voting.election.corrections import MOST_LETTERS
from ..actions.texts import tidy_text
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input, doc
from ..services import Routes
from ..views.removal_reasons import RemovalReasonList, removal_reason_list


class RemovalReasonBody(Input, frozen=True):
    reason: Annotated[str, msgspec.Meta(max_length=MOST_LETTERS), doc("An empty text takes the reason back.")]


class RemovalReasons(Routes):
    @route(f"GET {ELECTION}/roll/reasons", "organiser", etag=True)
    async def removal_reasons(self, user: bytes, election: bytes) -> RemovalReasonList:
        """The voters who were taken off the roll with a reason."""
        return await removal_reason_list(self._services, user, election)

    @route(
        f"PUT {ELECTION}/roll/{{voter:b64(16)}}/reason",
        "organiser",
        "UnknownVoter StillOnRoll TooLate BadDefinition",
        private_body=True,
        example={"reason": "She has moved away."},
    )
    async def explain_removal(self, user: bytes, election: bytes, voter: bytes, body: RemovalReasonBody) -> None:
        """Say why a voter was taken off the roll.

        Only the committee can read the reason, also in its minutes. An erasure redacts it like an exclusion's.
        """
        reason = tidy_text(body.reason, "the reason")
        await self._services.record(c.ExplainRemoval(secrets.token_bytes(16), election, user, voter, reason))
