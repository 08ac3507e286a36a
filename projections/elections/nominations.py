"""Reads nominations, and finds their texts."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from ...ledger.format.entry import Entry
from ...voting import nomination_tables as n
from ...voting.drafts.documents import decode_draft
from ...voting.election.messages import PrivatePart, read_private
from ...voting.election.nominations import NominationChanged
from ...voting.nominations import CallText
from ...voting.state import TABLES, TableRow
from ..db.private import IS_READABLE, PrivateReader, named_in
from ..db.rows import Connection, column, select
from ..roll import replacements

_CALL = """
select election, opens_us, closes_us, positions, supporters, written_at, changes, is_on_ballot, is_erased, at
from nomination_calls where election = %b"""
_NOMINATIONS = """
select election, position, nominee, nomination, state, supporters, profile_at, proposal_at, reason_at, saves, is_listed,
       on_paper, told, at
from nominations where election = %b order by position, nomination"""
_SUPPORT = "select position, nominee, member from nomination_support where election = %b and in_force order by at"
_SUPPORTERS_TOLD = """
select member, at from nomination_support
where election = %b and position = %b and nominee = %b and in_force and at <= %b order by at"""
_MAIL_DUE = """
select mail, election, position, nominee, news, news_at, recipient, is_organiser, attempts, retry_us, at
from nomination_mail where election = %b and retry_us <= %b order by mail limit %b"""
_PARTICIPANT = """
select member from nomination_participants where election = %b and member = any(%b::bytea[]) order by member limit 1"""
_STORED = f"""
select index, public from ledger_entry
where kind = 'NominationTextStored' and position(%b in public) > 0 and index <= (select index from ledger_applied)
  and {IS_READABLE}"""
# A proposal of somebody who is not on the roll may be about anybody.
_ABOUT = f"""
select stored_at from nomination_texts as texts join nominations using (election, nomination)
join ledger_entry on index = texts.stored_at and {IS_READABLE}
where election = %(election)b and (author = %(member)b or nominee = %(member)b or (
    %(unmatched)b and on_paper is not true and not exists (
        select from roll where election = texts.election and voter = nominee)))"""


def _read[R: TableRow](row: type[R], values: Iterable[tuple[Any, ...]]) -> list[R]:
    return [found for columns in values if isinstance(found := TABLES[row.table].read(columns), row)]


async def call(connection: Connection, election: bytes) -> n.NominationCall | None:
    return next(iter(_read(n.NominationCall, await select(connection, _CALL, (election,)))), None)


async def call_text(connection: Connection, private: PrivateReader, row: n.NominationCall) -> CallText:
    """It is empty if it was erased with its organiser."""
    return await private.read(connection, row.written_at, CallText) or CallText([], "elected")


async def of(connection: Connection, election: bytes) -> list[n.Nomination]:
    return _read(n.Nomination, await select(connection, _NOMINATIONS, (election,)))


class Texts(NamedTuple):
    entries: dict[int, Entry]

    def get[P: PrivatePart](self, index: int, shape: type[P]) -> P:
        """An empty one if there is none, or if it was erased."""
        return (read_private(self.entries[index], shape) if index in self.entries else None) or shape()


async def texts(connection: Connection, private: PrivateReader, rows: Iterable[n.Nomination]) -> Texts:
    indexes = [index for row in rows for index in (row.profile_at or row.proposal_at, row.reason_at) if index]
    return Texts(await private.entries(connection, indexes))


async def on_roll(connection: Connection, election: bytes, members: set[bytes]) -> dict[bytes, bool]:
    """For those of these participants who ever were on the roll, whether they still are."""
    newest = await replacements.newest_ids(connection, election)
    ids = {member: newest.get(member, member) for member in members}
    query = "select voter, weight is not null from roll where election = %b and voter = any(%b::bytea[])"
    found = {row[0]: row[1] for row in await select(connection, query, (election, list(ids.values())))}
    return {member: found[voter] for member, voter in ids.items() if voter in found}


async def supporters(connection: Connection, election: bytes) -> dict[tuple[int, bytes], list[bytes]]:
    """By position and nominee, the earliest first."""
    found: dict[tuple[int, bytes], list[bytes]] = {}
    for position, nominee, member in await select(connection, _SUPPORT, (election,)):
        found.setdefault((position, nominee), []).append(member)
    return found


async def mail_due(connection: Connection, election: bytes, now_us: int, limit: int) -> list[n.WaitingMail]:
    """The oldest first."""
    return _read(n.WaitingMail, await select(connection, _MAIL_DUE, (election, now_us, limit)))


async def _proposals(connection: Connection, private: PrivateReader, indexes: Iterable[int]) -> set[int]:
    """Those of the entries that are proposals. Anybody can propose a nominee, without having been shown anything."""
    entries = await private.entries(connection, indexes)
    steps = {index: read_private(entry, NominationChanged.Private) for index, entry in entries.items()}
    return {index for index, changed in steps.items() if changed is None or changed.step == "propose"}


async def shown_to(
    connection: Connection, private: PrivateReader, election: bytes, member: bytes
) -> set[tuple[int, bytes]]:
    """The positions and nominees that this member supports, other than by a proposal."""
    query = "select position, nominee, at from nomination_support where election = %b and member = %b and in_force"
    rows = await select(connection, query, (election, member))
    proposals = await _proposals(connection, private, [at for *_, at in rows])
    return {(position, nominee) for position, nominee, at in rows if at not in proposals}


async def supporters_told(connection: Connection, private: PrivateReader, mail: n.WaitingMail) -> list[bytes]:
    """Whoever came to support the nomination after this news knows it already. Unless the nominee lists it, a proposer
    hears only that she was accepted.
    """
    key = mail.election, mail.position, mail.nominee
    rows = await select(connection, _SUPPORTERS_TOLD, (*key, mail.news_at))
    query = "select 1 from nominations where election = %b and position = %b and nominee = %b and is_listed"
    is_open = mail.news == "accepted" or await column(connection, query, key)
    proposals = set() if is_open else await _proposals(connection, private, [at for _, at in rows])
    return [member for member, at in rows if at not in proposals]


async def participant(connection: Connection, election: bytes, voter: bytes) -> bytes:
    """The id under which this member takes part. A corrected address must not let anybody support twice."""
    ids = [voter for link in await replacements.links(connection, election, [voter]) for voter in link]
    return next(iter(await column(connection, _PARTICIPANT, (election, ids)) if ids else ()), voter)


async def all_texts(connection: Connection, election: bytes) -> list[int]:
    """The entries that still have a text of any nomination."""
    rows = await select(connection, _STORED, (election,))
    return [index for index, public in rows if named_in(public, "election") == election]


async def texts_of(connection: Connection, nomination: bytes) -> list[int]:
    return await column(connection, "select stored_at from nomination_texts where nomination = %b", (nomination,))


async def texts_about(connection: Connection, election: bytes, voter: bytes, *, unmatched: bool) -> list[int]:
    """What this member wrote, and what was written about them. `unmatched`: also what may be about them."""
    member = await participant(connection, election, voter)
    return await column(connection, _ABOUT, {"election": election, "member": member, "unmatched": unmatched})


async def is_text_in_use(connection: Connection, election: bytes, index: int) -> bool:
    query = "select 1 from nomination_texts where election = %b and stored_at = %b"
    return bool(await column(connection, query, (election, index)))


async def copies(connection: Connection, private: PrivateReader, election: bytes) -> list[int]:
    """The superseded drafts, since the call, that may have a copy of nominees: as questions, or as edits."""
    query = """
    select index from ledger_entry
    where kind = 'ElectionAmended' and position(%(election)b in public) > 0
      and index < (select draft_at from elections where election = %(election)b)
      and index > (select min(index) from ledger_entry
                   where kind = 'NominationsCalled' and position(%(election)b in public) > 0)"""
    entries = await private.entries(connection, await column(connection, query, {"election": election}))
    own = {at: entry.private or b"" for at, entry in entries.items() if named_in(entry.public, "election") == election}
    newest = await column(connection, "select draft_at from elections where election = %b", (election,)) if own else []
    kept = [decode_draft(it.private or b"").derived_from for it in (await private.entries(connection, newest)).values()]
    return [at for at, draft in own.items() if b'"contests":' not in draft or (b'"edits":' in draft and at not in kept)]
