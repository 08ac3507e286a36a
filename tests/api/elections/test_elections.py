"""Elections: how they are listed, the roll that one is opened with, and what the results say beside the count."""

from dataclasses import fields
from hashlib import sha256
from typing import Any

import pytest

from ballot.http.actions.opening import refuse_early
from ballot.http.views.elections import readable
from ballot.ledger.format.frame import frame_hash
from ballot.projections.elections.queries import ElectionRow, UserElection
from ballot.reports.unverified import most_votes
from ballot.schemes.blind.projections.boards import bucket_bits
from ballot.schemes.blind.views import names_with
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.election.preparing import PART, Leaves
from ballot.voting.franchise import Franchise
from ballot.voting.roll_leaf import roll_leaf
from tests.support.services import refuses

GOOD = encode_draft(ElectionDraft("Board", [Question("Who?", "plurality", ["A", "B"], 1)], 0, 0))


def row(status: str = "draft", eid: bytes | None = None, **given: Any) -> ElectionRow:
    nothing: dict[str, Any] = dict.fromkeys((one.name for one in fields(ElectionRow)), 0)
    return ElectionRow(**nothing | {"status": status, "eid": eid, "definition": None, **given})


@pytest.mark.parametrize("draft", [b"{", b"{}", b'{"title":"from the future"}'])
def test_an_election_that_cannot_be_read_hides_no_other(draft: bytes, caplog: pytest.LogCaptureFixture) -> None:
    documents = {b"1" * 16: (GOOD, b""), b"2" * 16: (draft, b""), b"3" * 16: (GOOD, b"")}
    page = [UserElection(row(election=name, organiser=bytes(16)), None, False, None) for name in documents]
    nothing = {name: [] for name in documents}
    shown = list(readable(page, nothing, documents, nothing))
    assert [one.id for one in shown] == [b"1" * 16, b"3" * 16]
    assert "an election cannot be shown" in caplog.text


# -- opening


def test_leaves_come_in_order_and_hide_the_address() -> None:
    leaves = Leaves()
    for number in (3, 1, 2):
        leaves.add(bytes([number]) * 16, number, bytes([number]) * 32, f"voter{number}@example.org")
    [part] = leaves.parts()
    assert part[0] == roll_leaf(bytes([1]) * 16, 1, frame_hash("email", bytes([1]) * 32, b"voter1@example.org"))
    assert part == sorted(part) and len(part) == 3
    assert not any(b"example.org" in leaf for leaf in part)
    assert leaves.franchises == {Franchise(1): 1, Franchise(2): 1, Franchise(3): 1}


@pytest.mark.parametrize("count", [PART, PART + 1, 2 * PART + 7])
def test_a_large_roll_comes_in_parts_in_order(count: int) -> None:
    leaves = Leaves()
    for number in range(count):
        leaves.add(sha256(b"%d" % number).digest()[:16], 1 + number % 3, bytes(32), f"voter{number}@example.org")
    parts = list(leaves.parts())
    assert all(0 < len(part) <= PART for part in parts) and len(parts) == -(-count // PART)
    whole = [leaf for part in parts for leaf in part]
    assert whole == sorted(whole) and len(set(whole)) == count


@pytest.mark.parametrize(
    ("status", "eid", "refusal"),
    [("draft", None, "RollEmpty"), ("cancelled", None, "NotADraft"), ("open", b"e" * 32, "AlreadyOpened")],
)
def test_what_cannot_be_opened_is_refused_by_its_name_before_a_key_is_made(
    status: str, eid: bytes | None, refusal: str
) -> None:
    with refuses(refusal):
        refuse_early(row(status, eid))


# -- results


@pytest.mark.parametrize(
    ("silent", "counted", "worth"),
    [
        (0, {"1": 4, "3": 2}, 0),
        (1, {"1": 3, "3": 2}, 1),  # everybody of weight 3 was counted
        (1, {"1": 4, "3": 1}, 3),
        (2, {"1": 3, "3": 1}, 4),
        (1, {"1": 3, "3": 1}, 3),  # one of the two cast an invalid ballot, nobody sees which
        (3, None, 7),  # before the count
    ],
)
def test_the_silent_are_worth_the_heaviest_credentials_whose_ballots_did_not_count(
    silent: int, counted: dict[str, int] | None, worth: int
) -> None:
    assert most_votes(silent, {Franchise(w): n - (counted or {}).get(str(w), 0) for w, n in ((1, 4), (3, 2))}) == worth


def test_a_voter_hides_the_own_ballot_among_some_hundred() -> None:
    assert [bucket_bits(published) for published in (0, 511, 512, 1023, 1024, 100_000)] == [0, 0, 1, 1, 2, 8]
    assert names_with("") == (bytes(32), b"\xff" * 32)
    assert names_with("0110") == (b"\x60" + bytes(31), b"\x6f" + b"\xff" * 31)
