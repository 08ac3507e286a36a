"""What an audit keeps in its temporary file: strings, tables, and the tree of the log."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ballot.ledger.format.merkle import Tree
from ballot.ledger.format.proof import ProofError, leaf_hash
from ballot.replay.audit import table as module
from ballot.replay.audit.logtree import LogTree
from ballot.replay.audit.scratch import PIECE_BYTES, Scratch, Spool
from ballot.replay.audit.table import HashTable

PARTS = [b"one", b"", b"three" * 1000, bytes(PIECE_BYTES), b"five", bytes(3 * PIECE_BYTES), b"seven"]
KEYS = st.integers(0, 3000).map(lambda number: number.to_bytes(8, "big"))
VALUES = st.integers(0, 2**64 - 1)


@given(st.lists(st.tuples(st.booleans(), st.sampled_from(PARTS), st.booleans()), max_size=60))
def test_spools_give_back_what_they_were_given_and_keep_out_of_each_others_way(
    steps: list[tuple[bool, bytes, bool]],
) -> None:
    scratch = Scratch()
    spools, kept = (Spool(scratch), Spool(scratch)), (list[tuple[int, bytes]](), list[tuple[int, bytes]]())
    for which, part, spilled in steps:
        kept[which].append((spools[which].append(part), part))
        if spilled:
            spools[which].spill()
    for spool, expected in zip(spools, kept, strict=True):
        assert list(spool) == [part for _, part in expected] and spool.count == len(expected)
        assert all(spool.read(place) == part for place, part in expected)
    scratch.close()


@given(st.lists(st.tuples(KEYS, VALUES), max_size=3000), st.lists(KEYS), st.integers(0, 4000))
def test_a_table_says_what_a_dictionary_says(puts: list[tuple[bytes, int]], asked: list[bytes], spilled: int) -> None:
    table, known = HashTable(Scratch()), dict[bytes, int]()
    for number, (key, value) in enumerate(puts):
        assert table.put(key, value) == known.get(key)
        known[key] = value
        if number == spilled:
            table.spill()
    assert len(table) == len(known)
    for key in [*asked, *known]:
        assert table.get(key) == known.get(key) and (key in table) == (key in known)


@pytest.mark.parametrize("block", [1, 16, 1024])
def test_a_table_leaves_memory_and_grows_there(monkeypatch: pytest.MonkeyPatch, block: int) -> None:
    monkeypatch.setattr(module, "MEMORY_KEYS", 100)
    monkeypatch.setattr(module, "BLOCK_SLOTS", block)
    table, keys = HashTable(Scratch()), [number.to_bytes(8, "big") for number in range(5_001)]
    for number, key in enumerate(keys[:-1]):
        assert table.put(key, number) is None
    assert len(table) == 5_000
    assert [table.get(key) for key in keys] == [*range(5_000), None]
    assert not table.add(keys[17]) and table.add(b"another one")


def test_keys_that_end_alike_are_told_apart_outside_of_memory_too() -> None:
    table = HashTable(Scratch())
    assert table.add(b"one" + bytes(8))
    table.spill()
    assert b"two" + bytes(8) not in table and b"one" + bytes(8) in table


def test_a_root_of_long_ago_is_found_though_the_tree_itself_forgets() -> None:
    kept, plain, roots = LogTree(Scratch()), Tree(), {}
    for number in range(1, 9001):  # More than the 8,192 leaves of which a tree keeps the tiles.
        kept.append(b"%d" % number)
        plain.append(leaf_hash(b"%d" % number))
        if number in (1, 255, 256, 257, 511, 700, 9000):
            roots[number] = plain.root()
    assert {size: kept.root(size) for size in roots} == roots
    with pytest.raises(ProofError):
        kept.root(9001)
