"""How the leader recognises a member who is on the roll already."""

import pytest
from psycopg import AsyncConnection

from ballot.http.actions.new_voters import new_voter
from ballot.lists.members import RollMember
from ballot.projections.engine.machine import BY_KEY
from ballot.projections.roll.member_index import _NAMESAKES, MemberIndex
from ballot.voting import commands as c
from tests.support.plans import rows_touched
from tests.support.stores import VAULT
from tests.support.views import apply, connect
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


async def test_the_search_for_namesakes_reads_the_roll_once_however_many_voters_come_late(dsn):
    roll = """insert into roll_tags (election, tag, voter, at, address_at, likeness_tags)
              select 'e', int4send(n), int4send(n), 1, 1, substring(sha256(int4send(n)) for 24)
              from generate_series(1, 2000) as n"""
    async with await AsyncConnection.connect(dsn, options=BY_KEY) as connection:
        await connection.execute(roll)

        async def work(tags):
            asked = {"election": b"e", "names": [b"name"], "likenesses": [tag.to_bytes(6) for tag in range(tags)]}
            asked["lacks_number"] = True  # Then everybody on the roll is compared.
            [[explained]] = await (
                await connection.execute(f"explain (analyze, format json) {_NAMESAKES}", asked)
            ).fetchone()
            return rows_touched(explained["Plan"])

        assert await work(200) < 2 * await work(1)
        await connection.rollback()
