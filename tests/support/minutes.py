"""The minutes as the command prints them."""

import msgspec

from ballot.reports.document import MinutesDocument
from ballot.reports.text import as_text


async def minutes_text(organiser, election, language="en"):
    return as_text(msgspec.convert(await organiser.minutes(election, language), MinutesDocument))
