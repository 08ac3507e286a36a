"""What was corrected in elections after their opening, and which reminders are planned."""

from collections.abc import Sequence
from dataclasses import dataclass

from ...voting.counting.withdrawal import Withdrawn
from ..db.rows import Connection, column, fetch, select
from . import history
from .interruptions import STOPS


@dataclass(frozen=True, slots=True)
class CorrectionRow:
    """As `tables.Correction`. `count`, `on_list` and `last_us` are as in `voting.history.Correction`.

    `after_restore`: it reissues an election that a restore cancelled, so `count` may be too low.
    """

    election: bytes
    made_at: int
    kind: str
    time_us: int
    made_by: bytes
    text: str | None
    before_us: int | None
    closes_us: int | None
    count: int = 0
    on_list: bool = False
    last_us: int = 0
    question: int | None = None
    option: int | None = None
    after_restore: bool = False


_ALL = f"""
select election, made_at, kind, time_us, made_by, text, before_us, closes_us,
       coalesce(casts, 0) as count, false as on_list, 0::bigint as last_us, question, option,
       kind = 'reissued' and exists (
           select from elections join {STOPS} as stop on stop.election = elections.replaces
           where elections.election = corrections.election and stop.cancelled) as after_restore
from corrections where election = any(%b) order by made_at"""


async def of(connection: Connection, elections: Sequence[bytes]) -> dict[bytes, list[CorrectionRow]]:
    """The corrections of each of these elections, oldest first."""
    found: dict[bytes, list[CorrectionRow]] = {election: [] for election in elections}
    for row in await fetch(connection, CorrectionRow, _ALL, (list(elections),)):
        found[row.election].append(row)
    for election, derived in (await history.corrections(connection, elections)).items():
        for one in derived:
            made = election, one.index, one.kind, one.time_us, one.by
            found[election].append(CorrectionRow(*made, None, one.closes_us, None, one.count, one.on_list, one.last_us))
        found[election].sort(key=lambda row: row.made_at)
    return found


def in_force(corrections: Sequence[CorrectionRow], kind: str) -> str:
    """The text of the newest correction of this kind, unless the election went back to a draft since."""
    newest = next((row for row in reversed(corrections) if row.kind in (kind, "back_to_draft")), None)
    return (newest.text or "") if newest else ""


def candidacies(corrections: Sequence[CorrectionRow], kind: str) -> list[CorrectionRow]:
    """One row for each candidate who is now `withdrawn`, or `reinstated`."""
    newest: dict[tuple[int | None, int | None], CorrectionRow] = {}
    for row in corrections:
        if row.kind == "back_to_draft":
            newest.clear()
        elif row.kind in ("withdrawn", "reinstated"):
            newest[row.question, row.option] = row
    return [row for row in newest.values() if row.kind == kind]


async def withdrawn(connection: Connection, election: bytes) -> Withdrawn:
    query = "select question, array_agg(option) from withdrawals where election = %b and in_force group by question"
    return {question: set(options) for question, options in await select(connection, query, (election,))}


async def newest(connection: Connection, election: bytes) -> int:
    """The entry of the last correction that changed what the ballot shows, or 0."""
    query = """select max(made_at) from corrections
               where election = %b and kind in ('notice', 'withdrawn', 'reinstated', 'statement')"""
    return int((await column(connection, query, (election,)))[0] or 0)


async def planned_reminders(connection: Connection, election: bytes) -> list[int]:
    plans = await column(connection, "select times_us from reminder_plans where election = %b", (election,))
    return [int(time_us) for plan in plans for time_us in plan.split()]


async def annulled(connection: Connection, elections: Sequence[bytes]) -> set[bytes]:
    """Returns those of these votes that were annulled."""
    return set(await annulled_at(connection, elections))


async def annulled_at(connection: Connection, elections: Sequence[bytes]) -> dict[bytes, int]:
    """Returns the entry of the annulment, for those of these votes that were annulled."""
    query = "select election, made_at from corrections where election = any(%b::bytea[]) and kind = 'annulled'"
    return dict(await select(connection, query, (list(elections),)))


async def annulment(connection: Connection, vote: bytes) -> str | None:
    """The reason, if this vote of a meeting was annulled."""
    query = "select text from corrections where election = %b and kind = 'annulled'"
    return next(iter(await column(connection, query, (vote,))), None)
