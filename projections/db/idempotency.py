"""Compares a request with the one that its `Idempotency-Key` is bound to: see `voting/leader/idempotency.py`."""

from ...voting import commands as c
from ...voting.election.idempotency import WithIdempotencyKey
from ...voting.leader.idempotency import fingerprints
from .private import PrivateReader
from .rows import Connection, select

_BINDING = "select fingerprint, at from idempotency_keys where tag = %b"
_IDS = """
select asked.tag, hidden.voter from unnest(%(tags)b::bytea[]) as asked (tag)
cross join lateral (select voter from roll_tags where election = %(election)b and tag = asked.tag offset 0) as hidden
where (select added_at from roll where election = %(election)b and voter = hidden.voter) <= %(index)b"""


async def is_same_request(
    connection: Connection,
    private: PrivateReader,
    wrapper: WithIdempotencyKey,
    edit: c.AddVoters | c.EditRoll | None = None,
) -> bool | None:
    """Returns None if these tables do not have the key. The voters of an `edit` count by the ids that they had then."""
    rows = await select(connection, _BINDING, (wrapper.key,))
    if not rows:
        return None
    [(first, index)] = rows
    if edit is None:
        entry = (await private.entries(connection, [index])).get(index)
        return first in fingerprints(wrapper, entry.salt if entry else b"")
    tags = [new.tag for new in edit.voters]
    ids: dict[bytes, bytes] = dict(
        await select(connection, _IDS, {"election": edit.election, "tags": tags, "index": index})
    )
    return first in fingerprints(wrapper, b"", [ids.get(tag, b"") for tag in tags])
