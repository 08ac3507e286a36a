"""How the API shows an election's contests to its committee."""

from typing import Annotated

import msgspec

from ...projections.elections.queries import ElectionRow
from ...projections.results.ballot_sources import read_sources
from ...voting.contests.entering import as_listed
from ...voting.contests.model import DraftContest
from ..plumbing.parse import doc
from ..services import Services
from ..signin.permissions import own_election


class ContestList(msgspec.Struct, frozen=True):
    """It can be changed and sent as an amendment of the draft."""

    contests: Annotated[list[DraftContest], doc("Their candidates include the accepted nominees.")]
    version: Annotated[int, doc("It counts the draft's changes. An amendment or an opening can name it.")]


async def contest_list(services: Services, user: bytes, election: bytes) -> ContestList:
    row = await services.ask(own_election, election, user)
    return ContestList(await contests_with_nominees(services, row), row.draft_changes)


async def contests_with_nominees(services: Services, row: ElectionRow) -> list[DraftContest]:
    """Raises DefinitionError."""
    sources = await services.ask(read_sources, services.private, row)
    return as_listed(sources.contests(row.election), sources.nominations(row.election))
