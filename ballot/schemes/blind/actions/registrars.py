"""What the weights and groups of a roll mean for the opening."""

from collections import Counter, defaultdict

import msgspec

from ....http.services import Services
from ....http.signin.permissions import own_election
from ....http.views.secrecy import SecrecyWarning, planned_moves, warning_views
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
    """A group's `voters`, how many `questions` they may answer, and the sum of their weights.

    Those in no group have an empty `name`.
    """

    name: str
    voters: int
    questions: int
    weight: int | float


class RegistrarsView(msgspec.Struct, frozen=True):
    """The opening takes a key for each weight in each group. Of the `keys_wanted`, this node has made `keys_ready`.

    `exposed`, `alone` and `warnings` are as in `GET …/secrecy`. `unknown_groups`: named by a question, but nobody is in
    them. `classes`: how many combinations of weight and group the ballots have. `weight`: the sum of the roll's
    weights, as they were listed. `decimals`: the most decimal places that one of them has.
    """

    keys_wanted: int
    keys_ready: int
    exposed: int
    alone: int
    groups: list[GroupView]
    unknown_groups: list[str]
    classes: int
    warnings: list[SecrecyWarning]
    weight: int | float
    decimals: int = 0


async def registrars_view(services: Services, user: bytes, election: bytes) -> RegistrarsView:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        draft = await services.draft(connection, row)
        listed = await franchises.listed(connection, election if row.eid else row.meeting or election)
        moves = await planned_moves(services, connection, row, draft)
        voters = await franchises.on_roll(connection, election) if row.eid else merged(listed, moves)
        sets = await sets_of(connection, row, draft, moves=moves, private=services.private)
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
        wanted, ready, *exposure(sets), groups, unknown, len(voters), warning_views(sets), total, decimals_of(listed)
    )
