"""What connects a corrected election with the one that it replaces. A member has a new id in it, and the same tag."""

from collections.abc import Sequence

from ...voting.drafts.documents import decode_draft
from ..db.rows import Connection, column, select
from . import queries

# With `offset 0` PostgreSQL looks up each voter by the key, even if it has no statistics of the election yet.
_SAME_MEMBERS = """
select asked.voter, there.voter from unnest(%(voters)b::bytea[]) as asked (voter)
cross join lateral (select tag from roll_tags where election = %(source)b and voter = asked.voter offset 0) as here
cross join lateral (select voter from roll_tags where election = %(target)b and tag = here.tag offset 0) as there"""
_VOTED = """
select voter from participation
where eid = (select eid from elections where election = %b) and voter = any(%b::bytea[])"""


async def same_members(
    connection: Connection, source: bytes, target: bytes, voters: Sequence[bytes]
) -> dict[bytes, bytes]:
    """For each of these voters of `source` whom `target` has too, the id there."""
    return dict(await select(connection, _SAME_MEMBERS, {"source": source, "target": target, "voters": list(voters)}))


async def had_voted(connection: Connection, election: bytes, original: bytes, voters: Sequence[bytes]) -> set[bytes]:
    """Those of the election's voters who had voted in the `original`, or had begun to."""
    earlier = await same_members(connection, election, original, voters)
    voted = set(await column(connection, _VOTED, (original, list(earlier.values()))))
    return {voter for voter, before in earlier.items() if before in voted}


async def allowed_proxies(connection: Connection, original: bytes | None) -> bool:
    """Whether there is an `original`, in which members could give proxies. It was opened, so its draft is public."""
    row = await queries.election(connection, original) if original else None
    return bool(row and row.draft and decode_draft(row.draft).proxies)
