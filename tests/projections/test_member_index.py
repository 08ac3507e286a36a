"""The leader recognises a member on a roll that an earlier version wrote, which has no tags of names."""

import pytest

from ballot.http.actions.new_voters import new_voter
from ballot.lists.members import RollMember
from ballot.projections.member_index import MemberIndex
from ballot.voting import commands as c
from tests.byzantine.test_applying import apply
from tests.support.stores import VAULT
from tests.support.views import connect
from tests.world.life import Ledger, Life

pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("signatures_are_made_up")]


async def test_a_node_tags_the_names_of_an_earlier_version_when_it_starts(dsn: str) -> None:
    life = Life()
    petra, again = (new_voter(VAULT, RollMember(name=name)) for name in ("Petra Novak", "PETRA NOVAK"))
    made = Ledger(*life.people(), life.draft(), c.AddVoters(bytes(16), life.election, life.organiser, [petra]))
    await apply(dsn, made.entries)
    async with await connect(dsn) as connection:

        async def found() -> set[bytes]:
            return await MemberIndex(VAULT, life.election).load(connection, [again])

        assert await found() == {petra.voter}
        await connection.execute("update roll_tags set name_tag = null")
        await connection.execute("insert into untagged_entries select election, address_at from roll_tags")
        assert await found() == set()
        await apply(dsn, made.entries)
        assert await found() == {petra.voter}
