"""The downloaded board: every ballot under its own name, in order, once."""

import asyncio
import json
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Any

import pytest

from ballot.client.api import Api, Connections, Reply
from ballot.client.trust import Untrusted
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import encode_map
from ballot.schemes.blind.client import board

ELECTION = b"e" * 16
BALLOTS = sorted((b"first", b"second", b"third"), key=lambda ballot: sha256(ballot).digest())
NAMES = [sha256(ballot).digest() for ballot in BALLOTS]


def api_of(answers: Mapping[str, bytes]) -> Api:
    class Answers(Connections):
        async def send(self, node: int, method: str, path: str, **_: Any) -> Reply:
            return Reply(200, 1, answers[path])

    return Api(Answers(["memory:"]))


def download(chunks: Sequence[bytes]) -> list[bytes]:
    """Chunks are entries 7, 8 and so on."""
    listed = [{"index": index, "ballots": 1} for index, _ in enumerate(chunks, 7)]
    answers = {f"/api/ledger/entry?index={index}": chunk for index, chunk in enumerate(chunks, 7)}
    answers[f"/api/elections/{b64(ELECTION)}/board"] = json.dumps({"published": 1, "chunks": listed}).encode()
    return asyncio.run(board.download(api_of(answers), ELECTION))


def chunk(*ballots: bytes, **fields: Any) -> bytes:
    whole = {"election": bytes(16), "eid": bytes(32), "chunk": 0, "last": True, "ballots": list(ballots)}
    return encode_map(whole | fields)


def test_the_ballots_come_in_the_order_of_the_board_each_epoch_in_its_own() -> None:
    first, second, third = BALLOTS
    assert download([]) == []
    assert download([chunk(first, second), chunk(third)]) == BALLOTS
    assert download([chunk(third), chunk(first, second, epoch=1)]) == [third, first, second]


@pytest.mark.parametrize(
    "chunks",
    [
        [chunk(*reversed(BALLOTS))],
        [chunk(BALLOTS[0]), chunk(BALLOTS[0])],
        [chunk(BALLOTS[0]), chunk(BALLOTS[0], epoch=1)],
        [chunk(BALLOTS[1], epoch=1), chunk(BALLOTS[0], epoch=1)],
        [chunk(BALLOTS[0], epoch=1), chunk(BALLOTS[1])],
        [b"no map"],
        [encode_map({"ballot": b""})],
    ],
)
def test_a_board_that_is_not_what_it_should_be_is_refused(chunks: list[bytes]) -> None:
    with pytest.raises(Untrusted):
        download(chunks)


def names_in(body: bytes) -> set[bytes]:
    return asyncio.run(board.names(api_of({f"/api/elections/{b64(ELECTION)}/board/names": body}), ELECTION))


def test_a_voter_looks_for_the_own_ballot_among_the_names_of_all() -> None:
    assert names_in(b"".join(NAMES)) == set(NAMES)
    assert names_in(b"") == set()


@pytest.mark.parametrize("body", [NAMES[0] * 2, NAMES[0] + b"half"])
def test_names_that_are_there_twice_or_not_whole_are_refused(body: bytes) -> None:
    with pytest.raises(Untrusted):
        names_in(body)
