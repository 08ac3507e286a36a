"""When trustees are called by mail to make their key."""

import pytest
from psycopg import AsyncConnection

from ballot.schemes.mixnet.projections.calls import GRACE_US, TrusteeCalls
from tests.projections.jobs.leader import Leader
from tests.world.mixnet import MixVote

pytestmark = pytest.mark.cluster


async def test_only_a_trustee_who_has_not_dealt_is_called_and_only_after_an_open_page_had_its_time(dsn):
    leader, calls = Leader(dsn), TrusteeCalls()
    vote = MixVote(leader.ledger).draft().enrol()
    await leader.record(vote.deal(2), vote.deal(3))

    async def called(now_us):
        async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
            return [(mail.letter, trustees) for mail, trustees in await calls.due(connection, now_us)]

    assert await called(leader.now_us) == await called(leader.now_us + GRACE_US - 1) == []
    assert await called(leader.now_us + GRACE_US) == [("key_round", [vote.user(1)])]
