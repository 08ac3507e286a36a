"""POST /api/elections/{id}/roll: adds voters, as JSON or from a file."""

from typing import Annotated, Literal

from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...lists.columns import Chosen
from ..actions.roll_import import RollAnswer, RollImporter
from ..actions.roll_parsing import RollBody
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import CSV, JSON, XLSX, Text, doc
from ..services import Routes, Services


class Roll(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._importer = RollImporter(services)

    @route(
        f"POST {ELECTION}/roll",
        "organiser",
        "NotADraft BadEncoding TooManyWeights NewWeight ElectionClosed AlreadyIssued NotOnRoll WrongElection "
        "RollTooLarge NoNames BadVoter BadKey KeyReused AlreadyOnRoll WasCorrected MayBeOnRoll RollChanged",
        media=(JSON, CSV, XLSX),
        example={
            "voters": [
                {"email": "ada@example.org", "weight": 2},
                {"number": "1002", "name": "Grace Hopper", "email": "grace@example.org", "weight": 2},
            ]
        },
        appends=True,
        body=RollBody,
        by_limited_key=True,
        private_body=True,
    )
    async def add_to_roll(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        check: Annotated[Literal["1"] | UnsetType, doc("Adds nothing, and answers with what would happen.")] = UNSET,
        *,
        email: Annotated[Text, doc("The column of addresses. `all` makes each address in the file a voter.")] = "",
        weight: Annotated[Text, doc("The column that says how many votes each member has.")] = "",
        number: Annotated[Text, doc("The column of membership numbers.")] = "",
        name: Annotated[Text, doc("The column of full names, or of surnames beside `first_name`.")] = "",
        first_name: Annotated[Text, doc("The column of first names, if the file has them apart.")] = "",
        group: Annotated[Text, doc("The column of groups. By default, one with a group that a question names.")] = "",
        decimal: Annotated[Literal["point", "comma"] | UnsetType, doc("The mark in the file's weights.")] = UNSET,
        sheet: Annotated[Text, doc("The name of the workbook's sheet that has the list.")] = "",
        keep: Annotated[Text, doc("The lines that are members, although they look like totals or notes.")] = "",
        apart: Annotated[Text, doc("The lines that are other persons, although they look like an earlier line.")] = "",
        distinct: Annotated[Text, doc("The `alike` lines that are other persons. In JSON, a voter can say so.")] = "",
        eligible: Annotated[Text, doc("The column that says who may vote. Lines with a no are `ineligible`.")] = "",
        eligible_values: Annotated[
            Text, doc("What gives a vote, if that column has no yes or no: like `paid,waived`, or `*` for any entry.")
        ] = "",
        ineligible: Annotated[
            Text, doc("The lines to add despite `eligible`. All others that lack a yes are then left out.")
        ] = "",
        per_group: Annotated[
            Text,
            doc(
                "The lines that put a member into a further group, and get a ballot for it. Each of that member's "
                "entries then has the group after its name and number."
            ),
        ] = "",
        order: OrderParameter = UNSET,
    ) -> RollAnswer:
        """Add voters, as JSON, comma-separated values or a workbook.

        After the opening this works only for elections with `late_voters`, and the log shows each new voter. With an
        `order` all of up to 1,000 voters are added, or none; each has an `id`.

        The log lists the voters in a secret order, unless they were signed. Mix a list before you split or sign it.

        Choose a file's column by its heading, by its number from 1, or as `none`. Name lines like `5,9`, as `all` that
        are in doubt, or as `none`.

        A line that may be somebody on the roll, such as "Lund, Eva" at the address of Eva Lund, is left out with the
        cause `alike`. So is one that shares a number, an address or a name with somebody who has voted, unless their
        numbers differ.
        """
        columns = {"email": email, "weight": weight, "number": number, "name": name, "first_name": first_name}
        answers = {"group": group, "decimal": decimal or "", "sheet": sheet, "keep": keep, "apart": apart}
        answers |= {"eligible": eligible, "eligible_values": eligible_values}
        answers |= {"ineligible": ineligible, "per_group": per_group}
        chosen, is_preview = Chosen(**columns, **answers, distinct=distinct, groups=frozenset()), check is not UNSET
        return await self._importer.add(req, user, election, chosen, order_in(order), is_preview=is_preview)
