"""/api/elections/{id}/codes: gives voters the keys of voting codes. The codes never come here."""

from typing import Annotated

import msgspec
from falcon.asgi import Request
from msgspec import UNSET

from ...voting.orders import MOST_ORDERED
from ..actions.voting_codes import CodesAnswer, give_codes
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import B64, VOTER_BYTES, Input, b64_pattern, doc
from ..services import Routes


class GivenCode(Input, frozen=True):
    voter: Annotated[
        B64, msgspec.Meta(extra_json_schema={"pattern": b64_pattern(VOTER_BYTES)}), doc("The member's id on the roll.")
    ]
    key: Annotated[B64, doc("The public key of the voter's new code.")]

    def __post_init__(self) -> None:
        if len(self.voter) != VOTER_BYTES:
            raise ValueError(f"a voter's id has {VOTER_BYTES} bytes")


class CodesBody(Input, frozen=True):
    codes: Annotated[list[GivenCode], msgspec.Meta(min_length=1, max_length=MOST_ORDERED)]


class VotingCodes(Routes):
    @route(
        f"POST {ELECTION}/codes",
        "organiser",
        "NotOnRoll AlreadyIssued BadKey KeyReused TooLate WrongElection ProxyGiven",
        appends=True,
        long_body=True,
        private_body=True,
    )
    async def give_codes(
        self, req: Request, user: bytes, election: bytes, body: CodesBody, order: OrderParameter = UNSET
    ) -> CodesAnswer:
        """Give voters on the roll a voting code, or replace theirs.

        An earlier code ends. After the opening this needs an order, and works until the voter begins to vote. On the
        list of a meeting it needs an order once the meeting has begun.
        """
        keys = [(bytes(code.voter), bytes(code.key)) for code in body.codes]
        return await give_codes(self._services, req, user, election, keys, order_in(order))
