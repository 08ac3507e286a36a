"""POST /api/elections/{id}/roll: adds voters, as JSON or from a file."""

from typing import Literal

from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...lists.columns import Chosen
from ..actions.roll_import import RollAnswer, RollImporter
from ..actions.roll_parsing import RollBody
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import CSV, JSON, XLSX, Text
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
                {"email": "ada@example.org"},
                {"number": "1002", "name": "Grace Hopper", "email": "grace@example.org", "weight": 2},
            ]
        },
        appends=True,
        body=RollBody,
        by_limited_key=True,
    )
    async def add_to_roll(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        check: Literal["1"] | UnsetType = UNSET,
        *,
        email: Text = "",
        weight: Text = "",
        number: Text = "",
        name: Text = "",
        first_name: Text = "",
        group: Text = "",
        decimal: Literal["point", "comma"] | UnsetType = UNSET,
        sheet: Text = "",
        keep: Text = "",
        apart: Text = "",
        distinct: Text = "",
        eligible: Text = "",
        eligible_values: Text = "",
        ineligible: Text = "",
        per_group: Text = "",
        order: OrderParameter = UNSET,
    ) -> RollAnswer:
        """Add voters, as JSON, comma-separated values or a workbook.

        With `check` nothing is added, and the answer says what would happen. After the opening this works only for
        elections with `late_voters`, and the log shows each new voter. With an `order` all of up to 1,000
        voters are added, or none; each has an `id`.

        The log lists the voters in a secret order, unless they were signed. Mix a list before you split or sign it.

        `email`, `weight`, `number`, `name`, `first_name` and `group` choose a file's columns: by heading, by number
        from 1, or `none`. `email=all` makes each address in the file a voter. `decimal` is the mark in its weights, and
        `sheet` a workbook's sheet. A column that has a group which a question names is taken for the groups.
        `keep` names the lines that are members although they look like totals or notes, and `apart` those that are
        other persons although they look like an earlier line: `all` that are in doubt, `none`, or like `5,9`.

        `eligible` chooses the column that says who may vote. Lines that it marks with a no are left out with the cause
        `ineligible`, unless `ineligible` names them; with an answer there, so are all others that lack a yes. A column
        without any yes or no needs `eligible_values`, which lists what gives a vote: like `paid,waived`, or `*` for any
        entry.
        `per_group` names the lines that put a member into a further group, and get a ballot for it. Each of that
        member's entries then has the group after its name and number.

        A line that may be somebody on the roll, such as "Lund, Eva" at the address of Eva Lund, is left out with the
        cause `alike`. So is one that shares a number, an address or a name with somebody who has voted, unless their
        numbers differ. `distinct` names those of these lines that are other persons, in the same way. In JSON a voter
        may say so itself.
        """
        columns = {"email": email, "weight": weight, "number": number, "name": name, "first_name": first_name}
        answers = {"group": group, "decimal": decimal or "", "sheet": sheet, "keep": keep, "apart": apart}
        answers |= {"eligible": eligible, "eligible_values": eligible_values}
        answers |= {"ineligible": ineligible, "per_group": per_group}
        chosen, is_preview = Chosen(**columns, **answers, distinct=distinct, groups=frozenset()), check is not UNSET
        return await self._importer.add(req, user, election, chosen, order_in(order), is_preview=is_preview)
