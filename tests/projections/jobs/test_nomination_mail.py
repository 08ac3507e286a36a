"""News of nominations goes through the one mail queue, survives a crash, and shows nothing in the public log."""

from contextlib import asynccontextmanager

import pytest

from ballot.mail.transport import Delivery
from ballot.projections.elections import nominations
from ballot.projections.jobs import mail_due, mailing
from ballot.voting import commands as c
from tests.support.mailing import LIFE, Duty
from tests.support.views import connect, store
from tests.world.log import START_US
from tests.world.nominations import Nominating

pytestmark = pytest.mark.cluster

ADA, BO = "ada@example.org", "bo@example.org"
HOUR_US = 3_600_000_000


class Called(Duty):
    async def take(self, *step, **more):
        await self.node.record(self.nominating.step(*step, **more))
        await store(self.connection, self.node.ledger.entries)

    async def wait_hours(self, hours):
        for _ in range(hours):
            self.node.now_us += HOUR_US
            await self.work()


@pytest.fixture
@asynccontextmanager
async def called(dsn, redis):
    duty = Called(dsn, redis)
    duty.node.now_us = START_US  # Entries have the times of the chain, which begins there.
    duty.nominating = Nominating(LIFE, supporters=2)
    await duty.node.record(LIFE.register("organiser"), LIFE.draft(), LIFE.add("ada", "bo"), duty.nominating.call())
    async with await connect(dsn) as duty.connection:
        await duty.take("bo", "propose", "ada")
        yield duty


async def test_what_a_process_had_claimed_before_it_died_is_sent(called):
    called.node.lost = 1
    await called.work()
    assert "NominationMailUpdated" in called.node.kinds and not called.box.got
    called.restart()
    await called.wait_hours(5)
    assert called.box.got == {ADA: 1}
    assert sum((await mail_due.sent_since(called.connection, 0)).values()) == 1
    assert await called.counts() == {}


async def test_a_node_that_is_stopped_reports_first(called):
    await called.work()
    await called.mailing.stop()
    called.restart()
    await called.wait_hours(3)
    assert called.box.got == {ADA: 1}


async def test_the_public_log_is_the_same_for_a_member_and_a_stranger(called):
    async def public_entries():
        before, called.node.now_us = len(called.node.kinds), START_US
        await called.work(2)
        assert "MailReported" not in called.node.kinds[before:]
        await called.wait_hours(1)
        return [
            (entry.kind, entry.fields | {"command": 0, "claim": 0}) for entry in called.node.ledger.entries[before:]
        ]

    for_a_member = await public_entries()
    await called.take("bo", "propose", "stranger")
    assert await public_entries() == for_a_member and for_a_member[-1][0] == "MailReported"
    assert called.box.got == {ADA: 1}


async def test_recipients_beyond_a_batch_follow_later(called, monkeypatch):
    monkeypatch.setattr(mailing, "BATCH", 1)
    await called.take("ada", "consent", "ada", is_listed=True)
    await called.work(2)
    assert called.box.got == {ADA: 2}
    await called.wait_hours(3)
    assert called.box.got == {ADA: 2, BO: 1}


async def test_a_proposer_hears_of_an_unlisted_nomination_only_once_it_is_accepted(called):
    await called.take("ada", "consent", "ada")
    await called.wait_hours(3)
    assert called.box.got == {ADA: 2}
    await called.node.record(LIFE.add("cy"))
    await called.take("cy", "support", "ada")
    [row] = await nominations.of(called.connection, LIFE.election)
    await called.take("committee", "accept", "ada", version=row.profile_at)
    await called.wait_hours(3)
    assert called.box.got[BO] == 1


@pytest.mark.parametrize("ending", ["cancelled", "erased"])
async def test_deferred_news_ends_with_its_call(called, ending):
    called.box.outcomes[ADA] = Delivery("deferred", "try later")
    await called.work()
    called.box.outcomes.clear()
    await called.node.record(
        called.nominating.erase(1) if ending == "erased" else c.CancelElection(LIFE.election, LIFE.organiser)
    )
    await called.wait_hours(4)
    assert not called.box.got and await mail_due.news(called.connection, 1 << 62) == []
