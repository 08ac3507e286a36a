"""Which ballots of a named vote the leader publishes and erases."""

import pytest

from ballot.projections.db.rows import column, select
from ballot.schemes.open.projections import jobs
from tests.support.views import connect, project
from tests.world.named import NamedLife
from tests.world.paper import PaperLife

pytestmark = pytest.mark.cluster


class NamedPaperLife(PaperLife, NamedLife):
    pass


async def test_a_tick_leaves_no_ballot_to_publish_even_if_it_was_taken_back(dsn):
    life = NamedPaperLife()
    ticks = life.tick("voter 1", "voter 2"), life.tick("voter 2", undo=True)
    log = life.until("open", *ticks, life.cast("voter 0"))
    cast_at = log.entries[-1].index
    async with await connect(dsn) as connection:
        await project(connection, log.entries)
        assert await select(connection, jobs._UNPUBLISHED, (life.eid, b"", 9)) == [(life.listed("voter 0"), cast_at)]
        assert await column(connection, jobs._CASTS, (life.eid,)) == [cast_at]
