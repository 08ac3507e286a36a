"""A list is mixed without losing a line, and without changing which of two similar lines comes first."""

import json

from hypothesis import given
from hypothesis import strategies as st

from ballot.client.roll_pieces import change_pieces
from ballot.lists.members import RollMember
from ballot.lists.mixing import mixed_parts, related_members
from tests.support import node
from tests.support.lists import is_mixed

EVAS = ["Eva Lund", "E. Lund", "Lund, Eva"]
OFFICE = [{"number": str(number), "name": f"Member {number}", "email": "office@example.org"} for number in range(400)]
CLUB = OFFICE + [{"number": "", "name": name, "email": "lund@example.org"} for name in EVAS]


@given(st.lists(st.tuples(st.integers(0, 29), st.integers(0, 29))), st.integers(1, 40), st.binary(max_size=32))
def test_every_line_comes_once_and_related_lines_keep_their_order(related, size, key):
    parts = mixed_parts(30, related, size, key)
    order = [place for part in parts for place in part]
    assert sorted(order) == list(range(30)) and max(map(len, parts)) <= size
    assert all(order.index(min(pair)) <= order.index(max(pair)) for pair in related)
    assert parts == mixed_parts(30, related, size, key)


def test_a_shared_mailbox_is_mixed_and_lookalikes_stay_in_one_part():
    related = list(related_members([RollMember(**member) for member in CLUB]))
    parts = mixed_parts(len(CLUB), related, 100, b"a key")
    assert is_mixed([place for part in parts for place in part])
    assert [400, 401, 402] in [[place for place in part if place >= 400] for part in parts]
    assert parts != mixed_parts(len(CLUB), related, 100, b"another key")


def test_the_client_mixes_additions_before_it_divides_them():
    pieces = change_pieces(["b", "a"], [], OFFICE, 10)
    assert pieces[0]["remove"] == ["a", "b"]
    assert is_mixed([int(member["number"]) for piece in pieces for member in piece["add"]])


def test_the_console_mixes_in_the_same_way():
    orders = node.evaluate(f"""
        import {{ mixed }} from "./web/lists/mixing.mjs";
        const club = {json.dumps(CLUB)};
        for (let run = 0; run < 5; run++) console.log(JSON.stringify(mixed(club).map((own) => club.indexOf(own))));""")
    assert len(orders) == 5
    for order in orders:
        assert sorted(order) == list(range(len(CLUB))) and is_mixed(order)
        assert [place for place in order if place >= 400] == [400, 401, 402]
