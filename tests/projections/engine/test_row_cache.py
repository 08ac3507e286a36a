"""Deletions in the rows that a node keeps in memory."""

from unittest.mock import patch

from ballot.projections.engine.row_cache import Clears, RowCache
from ballot.voting import tables as t
from ballot.voting.state import clear, put

MEMBERS = [b"%d" % number for number in range(100)]


def cache_of_a_roll() -> RowCache:
    cache = RowCache(len(MEMBERS))
    cache.keep(t.Voter.table, [(b"e", member) for member in MEMBERS], [])
    cache.change(1, [put(t.Voter, b"e", member, weight=1) for member in MEMBERS])
    return cache


def listed(cache: RowCache) -> list[bytes]:
    return [member for member in MEMBERS if cache.get(t.Voter, b"e", member)]


def test_many_deletions_of_one_entry_look_at_each_row_once() -> None:
    cache = cache_of_a_roll()
    with patch.object(Clears, "hits", autospec=True, side_effect=Clears.hits) as hits:
        cache.change(2, [clear(row, voter=member) for member in MEMBERS[:50] for row in (t.Voter, t.VoterTag)])
    assert listed(cache) == MEMBERS[50:]
    assert hits.call_count == len(MEMBERS)


def test_a_row_that_is_written_after_a_deletion_stays() -> None:
    cache = cache_of_a_roll()
    cache.change(2, [clear(t.Voter, election=b"e"), put(t.Voter, b"e", b"7", weight=1), clear(t.Voter, voter=b"8")])
    assert listed(cache) == [b"7"]
