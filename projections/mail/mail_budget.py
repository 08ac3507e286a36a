"""How much of the daily mail quota a result leaves to invitations. Voters can wait for one, but not for the other."""

from collections.abc import AsyncIterator
from typing import LiteralString

from ...ledger.format.entry import parse
from ..db.rows import Connection, select
from ..elections import queries
from ..results.decisions import decided
from . import mail_views

DAY_US = 86_400_000_000
NEXT_ROUND_US = 7 * DAY_US
"""How long after a count a further round is expected. A seat that nobody fills must not hold results back for ever."""

_COUNTED = "select election, tally_at from elections where status = 'tallied' and meeting is null order by 2 desc"
_UNINVITED = """
select election, at from elections
where status in ('draft', 'frozen', 'scheduled') and coalesce(meeting, election) = election and roll_size > 0
  and not exists (select from mail_orders as orders where orders.election = elections.election and kind = 'invitation')
order by 2 desc"""


async def expected_invitations(connection: Connection, now_us: int) -> int:
    """Those of further rounds, and of the drafts that somebody has worked on within a day."""
    elections = [draft async for draft in _since(connection, _UNINVITED, now_us - DAY_US)]
    counted = _since(connection, _COUNTED, now_us - NEXT_ROUND_US)
    elections += [election async for election in counted if await _awaits_round(connection, election)]
    return sum([await mail_views.addressed(connection, election) for election in elections])


async def _since(connection: Connection, query: LiteralString, since_us: int) -> AsyncIterator[bytes]:
    """The query gives elections with the index of an entry, the newest first."""
    for election, index in await select(connection, query):
        entry = await queries.entry(connection, index)
        if entry is None or parse(entry.header, entry.public).time_us < since_us:
            return
        yield election


async def _awaits_round(connection: Connection, election: bytes) -> bool:
    """Whether this is the latest round, has left something open, and the next one's invitations have not left."""
    family = await decided(connection, election)
    latest = max(family.rounds, key=lambda own: own.row.tally_at).row.election
    if latest != election or not any(own.can_continue or own.decision.open_seats for own in family.questions(election)):
        return False
    invited = """select from mail_orders
                 where election = any(%b::bytea[]) and kind = 'invitation' and round = claimed_round"""
    return not await select(connection, invited, ([own.row.election for own in family.rounds if own.is_running],))
