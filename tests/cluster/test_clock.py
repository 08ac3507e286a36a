"""A lone node whose clock was a month ahead."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from tests.support.both_audits import both
from tests.support.ledgers import ballot_at
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

MONTH_US = 30 * 86_400_000_000


@pytest.fixture(scope="module")
def alone():
    yield from running_town(nodes=1, BALLOT_CLOCK_OFFSET_US=str(MONTH_US))


async def restart_with_the_right_time(node):
    node.kill_ledger()
    node.environment["BALLOT_CLOCK_OFFSET_US"] = "0"
    node.start_ledger()
    await until(lambda: asyncio.to_thread(node.is_ready))


def test_a_log_that_is_a_month_ahead_holds_an_election_that_closes_next_week(alone, tmp_path):
    alone.run(set_back(alone, alone.cluster.nodes[0]))
    [report] = both({"set back": alone.run(alone.export())}, tmp_path, alone.cluster.genesis.hash)
    assert report["passed"] and not report["findings"]


async def set_back(town, node):
    voter = await town.voter()
    await restart_with_the_right_time(node)
    status, told = await ballot_at(node, "operator", "clock")
    assert status == 1 and "the log is dated 30 days ahead" in told and "--accept" in told
    assert "sets the log back" in (await ballot_at(node, "operator", "clock", "--accept"))[1]
    await restart_with_the_right_time(node)
    assert await ballot_at(node, "operator", "clock") == (0, "the node's time is in order\n")
    next_week = (datetime.now(UTC) + timedelta(days=7)).isoformat(timespec="seconds")
    election = await town.open_for([voter.account.email], closes_at=next_week)
    await town.vote(voter, await voter.fetch_election(election))
    await town.counted(election)
    entries = await town.entries()
    assert [entry.kind for entry in entries].count("ClockSetBack") == 1
    assert entries[-1].time_us <= datetime.now(UTC).timestamp() * 1e6
