"""Every operation of the API runs on a real node, whose queries are judged by the rows that they touch."""

import pytest

from ballot.local.programs import system_postgres
from bench.stalls.rows import MISSING, explaining_node
from bench.stalls.scenarios import FEWEST_MEMBERS, run_all

pytestmark = [pytest.mark.cluster, pytest.mark.skipif(not system_postgres(), reason=MISSING)]

ROWS_PER_MEMBER = {True: 25, False: 100}
"""By whether ballots wait for the query. Comparing a batch of new members with the roll takes 100, and comparing all
members with each other 300.
"""


@pytest.mark.extended
def test_no_query_compares_every_member_with_many_others():
    # PostgreSQL is right to scan tables as small as these. Make it choose among the indexes, as it does for large ones.
    with explaining_node("enable_seqscan = off", "jit = off") as meter:
        meter.town.run(run_all(meter.town, FEWEST_MEMBERS, meter))
    assert any("likeness_tags from place" in query.text for query in meter.worst(blocks_log=True))
    for blocks_log, limit in ROWS_PER_MEMBER.items():
        assert [query for query in meter.worst(blocks_log=blocks_log) if query.rows > limit * FEWEST_MEMBERS] == []
