"""Finds the elections that are tidied away together: rounds and corrections, or a meeting and its votes."""

from ...ledger.format.entry import parse
from ...voting import tables as t
from ...voting.leader.voters_erasure import Related
from ..db.rows import Connection, column, select
from .rounds import bare_election, drafted_rounds

_LINKED = """
select election from elections where meeting = %(election)b
union select election from rounds where first_round = %(election)b
union select first_round from rounds where election = %(election)b"""


async def related_to(connection: Connection, election: bytes) -> Related:
    """Drafts and cancelled ones are among them, because they have copies of the roll."""
    found: dict[bytes, t.Election] = {}
    waiting = [election]
    for other in waiting:
        if not other or other in found or (row := await bare_election(connection, other)) is None:
            continue
        found[other] = row
        if row.meeting not in (b"", other):
            continue
        waiting += [row.replaces, row.replaced_by, *await column(connection, _LINKED, {"election": other})]
        if row.tally_at:
            waiting += (await drafted_rounds(connection, other))[0]
    latest = max((row.tally_at for row in found.values()), default=0)
    counts = await select(connection, "select header, public from ledger_entry where index = %b", (latest,))
    elections = sorted(found.values(), key=lambda row: row.drafted_at)
    times = await conclusion_times(connection, [*found])
    return Related(elections, max([*times, *(parse(*count).time_us for count in counts)], default=0))


async def conclusion_times(connection: Connection, elections: list[bytes]) -> list[int]:
    """Returns when those of these elections ended that needed no vote."""
    return await column(connection, "select time_us from conclusions where election = any(%b::bytea[])", (elections,))
