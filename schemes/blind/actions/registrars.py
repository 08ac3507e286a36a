"""What the weights and groups of a roll mean for the opening."""

from collections import Counter

import msgspec

from ....http.services import Services
from ....http.signin.permissions import own_election
from ....projections import franchises, meetings, queries
from ....projections.rows import Connection
from ....voting.election.preparing import unknown_groups
from ....voting.election.roll_call import drops_weights
from ....voting.franchise import Franchise, exposed, unweighted
from ..projections import registrar_keys


class GroupView(msgspec.Struct, frozen=True):
    """So many `voters` are in the group, and may answer so many `questions`. Those in none have an empty `name`."""

    name: str
    voters: int
    questions: int


class RegistrarsView(msgspec.Struct, frozen=True):
    """The opening takes a key for each weight in each group. Of the `keys_wanted`, this node has made `keys_ready`.

    `exposed`: so many voters have their weight and group in common with fewer than four others. `alone`: so many of
    them with nobody, so that their votes will be known. In a running meeting these two count those who are present or
    represented now, and not excluded. `unknown_groups`: named by a question, but nobody is in them. `classes`: how many
    combinations of weight and group there are.
    """

    keys_wanted: int
    keys_ready: int
    exposed: int
    alone: int
    groups: list[GroupView]
    unknown_groups: list[str]
    classes: int


async def _entitled(connection: Connection, row: queries.ElectionRow) -> Counter[Franchise]:
    """Who would be on the roll of a meeting's vote if it opened now."""
    if row.eid or not row.meeting:
        return Counter()
    entitled = await meetings.entitled(connection, row.meeting, await meetings.excluded(connection, row.election))
    return await franchises.among(connection, row.meeting, entitled)


async def registrars_view(services: Services, user: bytes, election: bytes) -> RegistrarsView:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        draft = await services.draft(connection, row)
        voters = await (franchises.on_roll if row.eid else franchises.to_come)(connection, election)
        entitled = await _entitled(connection, row) or voters
        if row.meeting and drops_weights(draft):
            voters, entitled = unweighted(voters), unweighted(entitled)
        wanted = 0 if draft.scheme else len(voters)  # Other schemes have no registrars.
        ready = wanted if row.eid else min(wanted, await registrar_keys.count(connection))
    questions, sizes = draft.questions, Counter[str]()
    for franchise, alike in voters.items():
        sizes[franchise.group] += alike
    groups = [GroupView(name, sizes[name], sum(one.is_for(name) for one in questions)) for name in sorted(sizes)]
    few = list(exposed(entitled).values())
    return RegistrarsView(wanted, ready, sum(few), few.count(1), groups, unknown_groups(questions, voters), len(voters))
