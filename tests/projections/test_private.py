"""Addresses are read from the private parts of the log."""

from collections.abc import Iterable
from typing import Any, cast

from ballot.ledger.format.entry import Entry
from ballot.projections.db.private import ROLLS_AT_ONCE, PrivateReader
from ballot.projections.db.rows import Connection
from ballot.voting.election.book import happens
from ballot.voting.events import ListedAddress, PrivateAddresses, VotersAdded
from tests.support.stores import VAULT
from tests.world.log import chain, genesis

ADA, BO = b"a" * 16, b"b" * 16


async def test_voters_from_all_over_a_large_roll_are_read_in_small_steps_and_nobody_else_is_kept() -> None:
    hidden = PrivateAddresses([(ADA, b"", "ada@example.org", b""), (BO, b"", "bo@example.org", b"")])
    [entry] = chain(happens(VotersAdded(election=bytes(16), voters=[(ADA, 1), (BO, 1)]), hidden), after=genesis())

    class Reader(PrivateReader):
        async def entries(self, connection: Connection, indexes: Iterable[int]) -> dict[int, Entry]:
            found = dict.fromkeys(indexes, entry)
            assert len(found) <= ROLLS_AT_ONCE
            return found

    wanted = {(index, ADA) for index in range(201)}
    assert await Reader(VAULT).members(cast(Any, None), wanted) == {
        ADA: ListedAddress(ADA, b"", "ada@example.org", b"")
    }
