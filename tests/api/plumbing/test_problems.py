"""Refusals: every name has a status, every error becomes a problem document."""

import re
from pathlib import Path

import falcon
import psycopg
import pytest
from redis.exceptions import ConnectionError as RedisConnectionError

from ballot.http.plumbing.lock import LockHeld
from ballot.http.plumbing.problems import REFUSALS, Refused, problem_of, refusal_of
from ballot.ledger.errors import Unavailable
from ballot.projections.results.ballot_sources import LeaderCheck
from ballot.voting.events import KINDS
from ballot.voting.life_cycle import Status

ROOT = Path(__file__).parents[3]
# Made only by nodes, of what nodes submit: no request leads to these.
BY_DUTY = {
    *("OutOfOrder", "BoardIncomplete", "NotTallied", "AlreadyClaimed", "UnknownNode", "AttestationSignature"),
    *("EpochHeldBack", "EpochTooSmall", "EpochTooEarly", "NoEpochs", "NotInEpoch", "BoardUnsorted"),
    *("OfferSignature", "RejectedWrongly"),
}
NAMED = r'(?:(?:Refusal|Refused|Denied)\(\s*|refusal=)"(\w+)"'


def test_every_refusal_has_a_status() -> None:
    files = [*(ROOT / "ballot" / "voting" / "election").glob("*.py"), *(ROOT / "http").glob("*.py")]
    named = {name for path in files for name in re.findall(NAMED, path.read_text())}
    named |= {event.when.refusal_in(status) for event in KINDS.values() if event.when for status in Status} - {""}
    assert len(named) > 50
    assert named - BY_DUTY - REFUSALS.keys() == set()


def test_a_leader_that_is_behind_refuses_in_a_way_that_every_release_tries_again():
    assert LeaderCheck(None).refusal(None).name == "Unavailable"


def test_a_problem_document_says_what_happened() -> None:
    problem = problem_of(Refused("ElectionClosed", "the election is closed since noon"))
    assert (problem.type, problem.status, problem.refusal) == ("about:blank#ElectionClosed", 410, "ElectionClosed")
    assert problem.detail == "the election is closed since noon"
    assert problem_of(Refused("SomethingNew")).status == 409


@pytest.mark.parametrize(
    ("error", "refusal"),
    [
        (Unavailable("no majority"), "Unavailable"),
        (LockHeld("held"), "VoteInProgress"),
        (RedisConnectionError("down"), "Unavailable"),
        (psycopg.OperationalError("down"), "Unavailable"),
        (falcon.HTTPNotFound(), "NotFound"),
        (falcon.HTTPMethodNotAllowed(["GET"]), "MethodNotAllowed"),
        (falcon.HTTPBadRequest(), "MalformedRequest"),
        (KeyError("our bug"), "InternalError"),
    ],
)
def test_every_error_becomes_a_refusal(error: Exception, refusal: str) -> None:
    assert refusal_of(error).refusal == refusal


def test_an_unforeseen_error_tells_the_client_nothing() -> None:
    assert "secret" not in problem_of(refusal_of(RuntimeError("secret"))).detail
