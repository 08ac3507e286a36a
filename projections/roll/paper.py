"""Who is ticked off as having voted on paper or by hand, and the ballots that the committee entered for them."""

from contextlib import suppress
from dataclasses import dataclass

from ...ledger.format.base64url import unb64
from ...ledger.format.entry import parse
from ...ledger.store.damage import PartLost
from ...ledger.turns import in_turns
from ...voting.election.paper import PaperBallotsSealed
from ...voting.paper import Answer, EnteredPaper, decode_paper, voters_by_batch
from ..db.private import PrivateReader
from ..db.rows import Connection, column, fetch, first, select
from .proxies import is_present

SLIP = (
    """exists (select from paper_slips where eid = {own}.eid and voter = {own}.voter and issued_at > {own}.voted_at)"""
)
"""A condition on the row `own` of `participation`: the member of a meeting voted on a slip, and not by hand."""

_TICKED = f"""
select roll.voter, roll.weight, coalesce(roll.decimals, 0) as decimals, coalesce(roll.group, '') as group,
       (select address_at from roll_tags where election = roll.election and voter = roll.voter) as address_at,
       {SLIP.format(own="participation")} as slip
from participation cross join lateral (
    select * from roll where election = %b and voter = participation.voter offset 0) as roll
where eid = %b and not online and voted_at > %b order by roll.voter"""

_ENTITLED = """
select voter, weight, coalesce(decimals, 0) as decimals, coalesce(roll.group, '') as group,
       (select address_at from roll_tags where election = roll.election and voter = roll.voter) as address_at,
       false as slip
from roll where election = %b and weight is not null order by voter"""

_ENTERED = """
select coalesce(document, '') as document, commitment, entered_by, entered_at, entered_us, confirmed_by,
       entered_at = paper_changed_at as is_current, paper_final is true as is_final
from paper_ballots join elections using (election) where election = %b"""

_ENTRIES = """
select index from event_index where election = %b and kind in ('PaperBallotsEntered', 'PaperBallotsConfirmed')
  and not exists (select from skipped_entries where index = event_index.index)"""


@dataclass(frozen=True, slots=True)
class TickedRow:
    voter: bytes
    weight: int
    decimals: int
    group: str
    address_at: int | None
    slip: bool = False


@dataclass(frozen=True, slots=True)
class EnteredRow:
    """`document` is empty while the ballots are sealed. They are current if no tick has changed since their entry."""

    document: bytes
    commitment: bytes | None
    entered_by: bytes
    entered_at: int
    entered_us: int
    confirmed_by: bytes | None
    is_current: bool
    is_final: bool


async def ticked(connection: Connection, election: bytes, eid: bytes, since: int = 0) -> list[TickedRow]:
    """Those who were ticked off after the entry `since`, and still are."""
    return await fetch(connection, TickedRow, _TICKED, (election, eid, since))


@dataclass(frozen=True, slots=True)
class Tick:
    """The account `by` ticked these voters off."""

    voters: list[bytes]
    by: bytes
    time_us: int


async def ticks(connection: Connection, election: bytes) -> list[Tick]:
    """Those that were not taken back, oldest first."""
    query = """select voters, header, public from ledger_entry join (
                   select voted_at as index, array_agg(voter) as voters from participation
                   where eid = (select eid from elections where election = %b) and not online group by voted_at
               ) as ticked using (index) order by index"""

    def read(row: tuple[list[bytes], bytes, bytes]) -> Tick:
        entry = parse(*row[1:])
        return Tick(row[0], entry.fields["by"], entry.time_us)

    return await in_turns(read, await select(connection, query, (election,)))


async def count_slips(connection: Connection, eid: bytes) -> int:
    query = f"select count(*) from participation where eid = %b and not online and {SLIP.format(own='participation')}"
    return int((await column(connection, query, (eid,)))[0])


async def entitled(connection: Connection, election: bytes) -> list[TickedRow]:
    """Everybody on the roll, whether ticked off or not."""
    return await fetch(connection, TickedRow, _ENTITLED, (election,))


async def entered(connection: Connection, election: bytes) -> EnteredRow | None:
    return await first(connection, EnteredRow, _ENTERED, (election,))


async def sealed_ballots(
    connection: Connection, private: PrivateReader, entry: EnteredRow
) -> PaperBallotsSealed.Private | None:
    """Reads the private part of sealed ballots, unless it is erased or lost. Lost ones are simply entered again."""
    with suppress(PartLost):
        return await private.read(connection, entry.entered_at, PaperBallotsSealed.Private)
    return None


async def reentries(connection: Connection, election: bytes) -> list[list[list[str]]]:
    """Returns the voters of each batch in every published document, the oldest first, if one may have been replaced.

    Only a document from before format 11 can be both public and replaced.
    """
    indexes = await column(connection, _ENTRIES, (election,))
    if len(indexes) < 2:
        return []
    query = "select header, public from ledger_entry where index = any(%b::bigint[]) order by index"
    rows = await select(connection, query, (indexes,))
    documents = await in_turns(lambda row: parse(*row).fields.get("document"), rows)
    return await in_turns(voters_by_batch, list(filter(None, documents)))


async def final_ballots(connection: Connection, election: bytes) -> EnteredPaper | None:
    """Those that count."""
    row = await entered(connection, election)
    return EnteredPaper(row.document, row.entered_us) if row and row.is_final else None


async def answers_by_voter(connection: Connection, election: bytes) -> dict[bytes, list[Answer]]:
    """The answers of those whose batch is unanimous, as all are in a named vote. A spoilt ballot is blank here."""
    paper = await final_ballots(connection, election)
    return {
        unb64(voter): choice
        for batch in (decode_paper(paper.document).batches if paper else ())
        if batch.is_unanimous
        for voter, choice in zip(batch.voters, batch.choices(), strict=True)
    }


async def voted_online_in(connection: Connection, meeting: bytes) -> list[bytes]:
    """The members who have voted online themselves, in any vote of a meeting."""
    query = """select distinct voter from elections join participation using (eid) where meeting = %b and online
               and not exists (select from proxies where election = elections.election
                               and voter = participation.voter and used_by is not null)"""
    return await column(connection, query, (meeting,))


async def holders_for_the_absent(connection: Connection, meeting: bytes) -> dict[bytes, bytes]:
    """Who holds the proxy of each member who is not there in person."""
    query = f"""select voter, holder from proxies
                where election = %b and holder is not null and not {is_present("proxies.election", "proxies.voter")}"""
    return dict(await select(connection, query, (meeting,)))
