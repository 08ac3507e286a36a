"""The counts of an election's mail, read while the leader is sending it."""

import pytest

from ballot.projections.db.rows import select
from ballot.projections.mail import mail_views
from tests.support.views import connect, project
from tests.world.life import Life

pytestmark = pytest.mark.cluster


@pytest.mark.parametrize("queries_before", [1, 2])
async def test_mail_that_is_claimed_between_two_queries_is_still_counted(dsn, monkeypatch, queries_before):
    life = Life()
    made = life.until("open", life.order_mail())
    ordered, queries = len(made.entries), []
    made.record_all([life.claim_mail(*life.voters, last=True)])

    async def select_then_claim(connection, query, values):
        found = await select(connection, query, values)
        queries.append(query)
        if len(queries) == queries_before:
            await project(connection, made.entries[ordered:])
        return found

    async with await connect(dsn) as connection:
        await project(connection, made.entries[:ordered])
        monkeypatch.setattr(mail_views, "select", select_then_claim)
        counts = await mail_views.counts(connection, life.election)
    assert sum(total.count for total in counts if total.kind == "invitation") == len(life.voters)
