"""Reads a roll with all that is known of its voters, so that it can be copied."""

from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable
from types import SimpleNamespace
from typing import Any

from msgspec import msgpack
from msgspec.structs import asdict

from ...ledger.store.vault import Vault
from ...ledger.turns import take_turn
from ...voting.election.addresses import ListedAddress
from ...voting.election.roll import NewVoter
from ...voting.weight import joined
from ..db.private import PrivateReader, addresses_in
from ..db.rows import Connection, fetch
from .rolls import READ_AT_ONCE

Place = tuple[int, bytes]
Page = tuple[list[NewVoter], Place | None]

START = (0, b"")

_PAGE = """
select roll.*, (select address_at from roll_tags where election = roll.election and voter = roll.voter) as address_at,
       left_out.weight as left_weight, left_out.decimals as left_decimals, left_out."group" as left_group
from roll left join lateral (select weight, decimals, "group" from left_out
                             where election = roll.election and voter = roll.voter and at = roll.at
                             offset 0) as left_out on true
where election = %b and coalesce(roll.weight, left_out.weight) is not null and guest is not true
  and (added_at, voter) > (%b, %b)
order by added_at, voter limit %b"""


async def voters_after(connection: Connection, private: PrivateReader, election: bytes, place: Place) -> Page:
    """The next voters on the roll, and the place to go on from, if any. Who has no private part has no `tag`.
    A meeting's guests are not among them, but those who had no question are.

    Each field of `NewVoter` is taken by its name, from the voter's row or from the private part. So a new one needs
    nothing here.
    """
    rows = await fetch(connection, SimpleNamespace, _PAGE, (election, *place, READ_AT_ONCE))
    entries = await private.entries(connection, (row.address_at for row in rows if row.address_at))
    hidden = {(index, listed.voter): listed for index, entry in entries.items() for listed in addresses_in(entry)}
    voters = []
    for row in rows:
        listed = hidden.get((row.address_at, row.voter)) or ListedAddress(row.voter, b"", "", b"")
        known: dict[str, Any] = vars(row) | asdict(listed) | {"weight": joined(row.weight, row.decimals)}
        if row.left_weight:
            known |= {"weight": joined(row.left_weight, row.left_decimals), "group": row.left_group}
        elif row.listed_weight:
            known |= {"weight": joined(row.listed_weight, row.listed_decimals), "group": row.listed_group}
        given = [name for name in NewVoter.__struct_fields__ if known.get(name) is not None]
        voters.append(NewVoter(**{name: known[name] for name in given}))
    return voters, (rows[-1].added_at, rows[-1].voter) if len(rows) == READ_AT_ONCE else None


async def mixed_voters(
    read_page: Callable[[Place], Awaitable[Page]], vault: Vault, copy: bytes
) -> AsyncIterator[list[NewVoter]]:
    """A whole roll, some voters at a time, in a secret order that is the same for each attempt at this `copy`.

    The voters wait encoded and in buckets, because sorting a million objects would hold the event loop.
    """
    buckets = defaultdict[int, dict[bytes, bytes]](dict)
    place: Place | None = START
    while place is not None:
        page, place = await read_page(place)
        for voter in page:
            await take_turn()
            rank = vault.copied_id(copy, voter.voter)
            buckets[rank[0]][rank] = msgpack.encode(voter)
    voters = []
    for number in sorted(buckets):
        for _, encoded in sorted(buckets.pop(number).items()):
            voters.append(msgpack.decode(encoded, type=NewVoter))
            if len(voters) == READ_AT_ONCE:
                yield voters
                voters = []
    if voters:
        yield voters
