"""After an erasure, the committee takes further mentions out by hand. The replaced text must not stay behind."""

from contextlib import suppress

from ...projections.erasure.redacting import ElectionTexts, deletions, notes_of, superseded_drafts
from ...projections.roll.erased import erased_since, has_erasures
from ...voting.election.redaction import Redact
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
    await _record(services, commands)


async def erase_earlier_drafts(services: Services, election: bytes) -> None:
    """The erased name is no longer known, so any version may have it."""
    async with services.reading() as connection:
        if not await erased_since(connection, services.private, election):
            return
        parts = await superseded_drafts(connection, services.private, await known_election(connection, election))
    await _record(services, deletions(election, parts))


async def _record(services: Services, commands: list[Redact]) -> None:
    with suppress(Refused):  # The election may keep its records.
        for command in commands:
            await services.record(command)
