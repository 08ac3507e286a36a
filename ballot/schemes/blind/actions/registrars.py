"""What the weights and groups of a roll mean for the opening."""

from collections import Counter, defaultdict
from typing import Annotated

import msgspec

from ....http.plumbing.parse import doc
from ....http.services import Services
from ....http.signin.permissions import own_election
from ....http.views.secrecy import ClassExposureView, SecrecyWarning, class_exposure_view, planned_moves, warning_views
from ....projections.results.anonymity import sets_of
from ....projections.roll import franchises
from ....voting.anonymity import exposure
from ....voting.election.preparing import unknown_groups
from ....voting.election.roll_call import drops_weights
from ....voting.franchise import decimals_of, unweighted
from ....voting.merging import merged
from ....voting.weight import Weight, as_number
from ..projections import registrar_keys


class GroupView(msgspec.Struct, frozen=True):
    name: Annotated[str, doc("Empty for those in no group.")]
    voters: Annotated[int, doc("How many it has.")]
    questions: Annotated[int, doc("How many its voters may answer.")]
    weight: Annotated[int | float, doc("The sum of their weights.")]


class RegistrarsView(msgspec.Struct, frozen=True):
    keys_wanted: Annotated[int, doc("The opening takes one for each weight in each group.")]
    keys_ready: Annotated[int, doc("How many of them this node has made.")]
    exposed: Annotated[int, doc("As in `GET …/secrecy`.")]
    alone: Annotated[int, doc("As in `GET …/secrecy`.")]
    groups: list[GroupView]
    unknown_groups: Annotated[list[str], doc("A question names them, but nobody is in them.")]
    classes: Annotated[int, doc("How many combinations of weight and group the ballots have.")]
    warnings: Annotated[list[SecrecyWarning], doc("As in `GET …/secrecy`.")]
    weight: Annotated[int | float, doc("The sum of the roll's weights, as they were listed.")]
    decimals: Annotated[int, doc("The most decimal places that a weight has.")] = 0
    class_exposure: Annotated[ClassExposureView | None, doc("As in `GET …/secrecy`.")] = None


async def registrars_view(services: Services, user: bytes, election: bytes) -> RegistrarsView:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        draft = await services.draft(connection, row)
        listed = await franchises.listed(connection, election if row.eid else row.meeting or election)
        moves = await planned_moves(services, connection, row, draft)
        voters = await franchises.on_roll(connection, election) if row.eid else merged(listed, moves)
        sets = await sets_of(connection, row, draft, moves=moves, private=services.private)
        small_classes = await class_exposure_view(services, connection, row, draft, moves)
        if row.meeting and drops_weights(draft):
            voters = unweighted(voters)
        wanted = 0 if draft.scheme else len(voters)  # Other schemes have no registrars.
        ready = wanted if row.eid else min(wanted, await registrar_keys.count(connection))
    questions, sizes = draft.questions, Counter[str]()
    weights = defaultdict[str, Weight](int)
    for franchise, alike in listed.items():
        sizes[franchise.group] += alike
        weights[franchise.group] += franchise.weight * alike
    groups = [
        GroupView(name, sizes[name], sum(question.is_for(name) for question in questions), as_number(weights[name]))
        for name in sorted(sizes)
    ]
    unknown, total = unknown_groups(questions, listed), as_number(sum(weights.values()))
    return RegistrarsView(
        wanted,
        ready,
        *exposure(sets),
        groups,
        unknown,
        len(voters),
        warning_views(sets),
        total,
        decimals_of(listed),
        small_classes,
    )
