"""What the mails that call for nominations say in place of the election's own dates and description."""

from msgspec.structs import replace

from ...mail.notices import Occasion
from ...voting.candidacies.positions import announced
from ...voting.election.mail import NOMINATION_DEADLINE, NOMINATIONS
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections.queries import ElectionRow
from ..results.ballot_sources import read_sources

CALL_KINDS = (NOMINATIONS, NOMINATION_DEADLINE)


async def with_call(connection: Connection, private: PrivateReader, row: ElectionRow, occasion: Occasion) -> Occasion:
    sources = await read_sources(connection, private, row, with_nominees=False)
    if (call := sources.call) is None:
        return occasion
    positions, instructions = sources.positions(), sources.text.instructions
    draft = replace(occasion.draft, opens_us=call.opens_us, closes_us=call.closes_us, description=instructions)
    titles = [positions[number].title for number in announced(sources).values()]
    return occasion._replace(draft=draft, positions=titles, page="nominate")
