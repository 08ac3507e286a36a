"""What a real cluster answers to casts, and to anybody who reads: nothing in it ties a ballot to a cast or an issue."""

import asyncio
import io
import json

import pytest

from ballot.client.vote import TrustedElection
from ballot.ledger.format.base64url import b64, unb64
from ballot.replay.export.records import read_export
from ballot.replay.rebuild.memory import entries_of
from ballot.schemes.blind.voting.ballot import parse_ballot
from tests.support.resending import final_answer
from tests.support.seen_secrets import Seen
from tests.support.town import Told, Town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

VOTERS = 4
# What may differ from cast to cast, and says no more than when, and how long the log is by then.
VARYING = {"date", "ledger-index", "content-length"}
PARTS = ("name", "bid", "bpk", "prefix", "credential", "envelope", "signature")


async def test_nothing_that_is_answered_ties_a_ballot_to_its_cast_or_to_its_issue(town: Town) -> None:
    voters = [await town.voter() for _ in range(VOTERS)]
    election = await town.opened(voters)
    bodies = [await town.ready_to_cast(voter, election, (place % 3,)) for place, voter in enumerate(voters)]
    casts = [
        await final_answer(town.ask, "POST", "/api/votes", body=body, node=place % 3)
        for place, body in enumerate(bodies)
    ]
    await town.organiser.close(election.id)
    await town.organiser.wait_for(election.id, ["published", "tallied"], PATIENCE_S)
    again = [
        await final_answer(town.ask, "POST", "/api/votes", body=body, node=node) for node in range(3) for body in bodies
    ]
    assert json.loads(one_answer(again))["refusal"] == "AlreadyPublished"
    await town.organiser.wait_for(election.id, ["tallied"], PATIENCE_S)
    check_casts(casts)
    public, seen = await read_all(town, election), Seen()
    for number, body in enumerate(bodies):
        ballot = parse_ballot(body)
        seen.kept |= {f"{name} of ballot {number}": getattr(ballot, name) for name in PARTS}
        seen.kept[f"salt of cast {number}"] = unb64(casts[number].json["salt"])
    await asyncio.to_thread(check_public, public, bodies, seen)
    check_board(public["board"], bodies)
    states = [await town.ask("GET", f"/api/votes/{b64(parse_ballot(body).name)}") for body in bodies]
    assert json.loads(one_answer(states)) == {"status": "counted"}


def same_headers(answers: list[Told]) -> dict[str, str]:
    """Those that do not vary, which must be the same in all."""
    found = [{name.lower(): value for name, value in told.headers.items()} for told in answers]
    constant = [{name: value for name, value in headers.items() if name not in VARYING} for headers in found]
    assert all(one == constant[0] for one in constant)
    return constant[0]


def one_answer(answers: list[Told]) -> bytes:
    """What is said to everybody, whoever asks, and whichever node."""
    same_headers(answers)
    [(_, body)] = {(told.status, told.body) for told in answers}
    return body


def check_casts(casts: list[Told]) -> None:
    assert {told.status for told in casts} == {201}
    assert not {"set-cookie", "x-request-id", "etag"} & same_headers(casts).keys()
    # A frame of fixed lengths throughout, but for the private digest, which hangs on a fresh salt.
    assert len({len(unb64(told.json["header"])) for told in casts}) == 1
    assert len({told.json["salt"] for told in casts}) == len(casts)


async def read_all(town: Town, election: TrustedElection) -> dict[str, bytes]:
    """Everything that can be read about an election by anybody who may see its results."""
    path = f"/api/elections/{b64(election.id)}"
    asked = {
        "export": "/api/ledger/export",
        "digest": "/api/ledger/digest",
        "checkpoint": "/api/ledger/checkpoint",
        "metrics": "/api/_diag/metrics",
        "election": path,
        "results": f"{path}/results",
        "board": f"{path}/ballots",
    }
    api = town.organiser_account.api
    return {name: (await api.ask("GET", place)).body for name, place in asked.items()}


def check_public(public: dict[str, bytes], bodies: list[bytes], seen: Seen) -> None:
    entries = list(entries_of(read_export(io.BytesIO(public["export"]))))
    boards = [entry.fields["ballots"] for entry in entries if entry.kind == "BallotsPublished"]
    assert set(bodies) <= {body for board in boards for body in board}
    elsewhere = b"".join(entry.header + entry.public for entry in entries if entry.kind != "BallotsPublished")
    texts = {**public, "export": elsewhere, "board": b""}
    assert {name: seen.found_in(text) for name, text in texts.items()} == {name: set() for name in texts}


def check_board(board: bytes, bodies: list[bytes]) -> None:
    lines = [json.loads(line) for line in board.splitlines()]
    assert [line["name"] for line in lines] == [b64(name) for name in sorted(unb64(line["name"]) for line in lines)]
    assert {unb64(line["ballot"]) for line in lines} == set(bodies)
    assert lines[0].keys() == {"name", "ballot", "epoch"}
    assert len({len(line["ballot"]) for line in lines}) == 1
