"""The keys with which nodes lock an election that has no trustees."""

import psycopg
import pytest

from ballot.schemes.blind.projections.node_keys import SPARE

pytestmark = pytest.mark.cluster


def test_a_key_from_before_a_recovery_is_not_used(dsn):
    """It may have been released in the part of the log that was lost."""
    with psycopg.connect(dsn) as connection:
        connection.execute("insert into offered_keys (key, offered_at, at) values ('a', 3, 3), ('b', 7, 7)")
        query = f"select offered_at from {SPARE} order by offered_at"
        assert connection.execute(query).fetchall() == [(3,), (7,)]
        connection.execute("insert into ledger_entry values (5, 2, 'ClusterRecovered', '', '')")
        assert connection.execute(query).fetchall() == [(7,)]
        connection.rollback()
