"""After an erasure, the committee takes further mentions out by hand. The replaced text must not stay behind."""

from contextlib import suppress

from ...projections.erased import has_erasures
from ...projections.redacting import ElectionTexts, notes_of
from ...voting.life_cycle import FINISHED
from ...voting.mentions import Mentions
from ...voting.redactor import Redactor
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election


async def erase_earlier_notes(services: Services, election: bytes) -> None:
    async with services.reading() as connection:
        row = await known_election(connection, election)
        if row.status not in FINISHED or not await has_erasures(connection, services.private, [election]):
            return
        texts = ElectionTexts(connection, services.private, row, await notes_of(connection, election))
        commands = (await texts.redaction(Redactor(Mentions((), ())), prunes=True)).commands
    with suppress(Refused):  # The election may keep its records.
        for command in commands:
            await services.record(command)
