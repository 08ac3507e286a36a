"""Tells a committee what a restore did to its election, and a voter of a resumed one what became of her vote."""

from collections.abc import Iterator, Sequence

from ...ledger.format.base64url import b64
from ...mail.letter import word
from ...mail.notices import Occasion, moment
from ...voting.definitions.moment import from_time, zone_of
from ...voting.drafts.draft import ElectionDraft
from ...voting.vote_links import repeat_of
from ..db.rows import BytesArray, Connection, column, select
from ..elections import queries, trustees
from ..elections.outages import backup_until_us, losses_of
from ..elections.queries import ElectionRow

_VOTERS = """
select asked.voter,
       (select online and voted_at < %(resumed_at)b from participation where eid = %(eid)b and voter = asked.voter),
       exists (select from proxies where election = %(election)b and voter = asked.voter and used_by is not null),
       exists (select from proxies where election = %(election)b and voter = asked.voter and paused_at > 0
               and (paused_at > %(since)b or (holder is null and coalesce(held, 0) = 0)))
from unnest(%(voters)b::bytea[]) as asked (voter)"""
"""A proxy that an earlier restore ended is told again until there is a new one, because that mail may not have left."""
_PREVIOUS_RESUMPTION = """
select made_at from corrections where election = %b and kind = 'resumed' order by made_at desc offset 1 limit 1"""


async def with_next_steps(connection: Connection, row: ElectionRow, occasion: Occasion) -> Occasion:
    """Adds the steps to the letter about an interrupted election. Its link leads to where they are taken."""
    repeat = await queries.election(connection, row.replaced_by or repeat_of(row.election))
    has_repeat = bool(repeat and (repeat.replaces or repeat.meeting))
    key_holders = (await trustees.of(connection, [row.election]))[row.election]
    has_trustees = any(holder.node is None for holder in key_holders)
    keys = _step_keys(row, occasion.draft, has_repeat=has_repeat, has_trustees=has_trustees)
    until = _written(await backup_until_us(connection, row.election), occasion.draft)
    steps = [word(key, occasion.draft.language, time=until) for key in keys]
    return occasion._replace(id=b64(row.meeting or row.replaced_by or row.election), steps=steps)


def _written(time_us: int, draft: ElectionDraft) -> str:
    return moment(time_us, zone_of(draft.time_zone or "UTC"), draft.language)


def _step_keys(row: ElectionRow, draft: ElectionDraft, *, has_repeat: bool, has_trustees: bool) -> Iterator[str]:
    if row.after_restore == "paused":
        yield from ("restore_paused", "restore_redo_paused")
        if draft.proxies:
            yield "restore_proxies"
        yield "restore_choice"
        return
    if row.after_restore != "cancelled":
        yield from ("restore_redrafted", "restore_redo")
        return
    yield from ("restore_cancelled", "restore_repeat" if has_repeat else "restore_no_repeat", "restore_redo")
    if draft.proxies and not row.meeting:
        yield "proxies_ended"
    if draft.organiser_key:
        yield "restore_codes"
    if has_trustees:
        yield "restore_trustees"


async def resumption_values(
    connection: Connection, election: bytes, occasion: Occasion, voters: Sequence[bytes]
) -> dict[bytes, dict[str, str]]:
    """Returns what each voter's letter says about her own vote and her proxies.

    If some voters have only a credential, nobody knows which. So all who voted online before the backup are told that
    they began. After several restores the time is that of the first backup, because she may not have returned since.
    """
    row = await queries.election(connection, election)
    assert row is not None, "elections stay for good"
    language = occasion.draft.language
    first_loss = (await losses_of(connection, [election])).periods[0]
    until = _written(from_time(first_loss.since), occasion.draft)
    # Nothing here knows who gave a proxy after the backup.
    proxy_warning = word("proxy_lost", language) if occasion.draft.proxies else ""
    since = max(await column(connection, _PREVIOUS_RESUMPTION, (election,)), default=0)
    values = {
        "election": election,
        "eid": row.eid,
        "since": since,
        "resumed_at": row.resumed_at,
        "voters": BytesArray(voters),
    }
    return {
        voter: {
            "time": until,
            "vote": word(_vote_key(row, may_be_unfinished=may_be_unfinished, by_proxy=by_proxy), language),
            "proxy": word("proxy_paused", language) if has_lost_proxy else proxy_warning,
        }
        for voter, may_be_unfinished, by_proxy, has_lost_proxy in await select(connection, _VOTERS, values)
    }


def _vote_key(row: ElectionRow, *, may_be_unfinished: bool | None, by_proxy: bool) -> str:
    """Chooses the sentence about a member's vote. `may_be_unfinished` is None if she has not voted."""
    if may_be_unfinished is None:
        return "vote_missing"
    if may_be_unfinished and row.issued > row.cast_count:
        return "proxy_begun" if by_proxy else "vote_begun"
    return "vote_kept"
