"""The app without anything behind it: what it refuses, and what it says when all else is down."""

import asyncio
import json
import logging
from typing import Any
from unittest.mock import Mock

import pytest
from falcon.testing import ASGIConductor

from ballot.http.app import create_app
from ballot.http.plumbing import metrics
from ballot.http.plumbing.position import FRESH_S
from ballot.ledger.format.base64url import b64
from tests.support.services import BODY, JSON, OCTETS, TEXT, StubLedger, access_tokens, ask, make_deps, refusal

LENGTHS = {"election": 32, "bpk": 256, "prefix": 32, "credential": 384, "signature": 256}
ADA = b'{"email":"a@example.org","password":"12345678"}'
HEALTH, LOGIN, VOTES, CLAIMS = "/api/_diag/health", "/api/auth/login", "/api/votes", "/api/votes/unused"
ELECTION = f"/api/elections/{b64(bytes(16))}"


def token() -> str:
    return f"Bearer {access_tokens().issue(bytes(16))}"


def sent(body: bytes, headers: dict[str, str] = JSON, **settings: Any) -> dict[str, Any]:
    return {"body": body, "headers": headers, **settings}


def claim(**changes: bytes) -> bytes:
    fields = {name: bytes([7]) * length for name, length in LENGTHS.items()} | changes
    return json.dumps({name: b64(value) for name, value in fields.items()}).encode()


REFUSED: list[tuple[str, str, str, dict[str, Any]]] = [
    ("404 NotFound", "GET", "/api/nothing/here", {}),
    ("404 NotFound", "GET", "/api/elections/tooshort", {}),
    ("404 NoCheckpoint", "GET", "/api/ledger/checkpoint", {}),
    ("422 MalformedBallot", "POST", VOTES, sent(b"", OCTETS)),
    ("422 MalformedBallot", "POST", VOTES, sent(BODY[:-1], OCTETS)),
    ("422 MalformedBallot", "POST", VOTES, sent(BODY + b"x", OCTETS)),
    ("413 BodyTooLarge", "POST", VOTES, sent(bytes(2001), OCTETS, max_ballot=2000)),
    ("415 WrongContentType", "POST", VOTES, sent(BODY, TEXT)),
    ("400 MalformedBody", "POST", VOTES, sent(b'{"ballot":"x"}')),
    ("503 Overloaded", "POST", CLAIMS, sent(claim(), at_once=0)),
    *(("422 BadRequest", "POST", CLAIMS, sent(claim(**{name: bytes(31)}))) for name in LENGTHS),
    ("413 BodyTooLarge", "POST", LOGIN, sent(ADA, max_body=len(ADA) - 1)),
    ("400 MalformedBody", "POST", LOGIN, {}),
    ("400 MalformedBody", "POST", LOGIN, sent(b"{")),
    ("400 MalformedBody", "POST", LOGIN, sent(b'{"email":"a@b","password":"x","more":1}')),
    ("422 BadAddress", "POST", LOGIN, sent(b'{"email":"nobody","password":"12345678"}')),
    ("415 WrongContentType", "POST", LOGIN, sent(ADA, TEXT)),
    ("400 BadParameter", "GET", f"{HEALTH}?consistency=eventual", {}),
    ("422 BadRange", "GET", HEALTH, {"headers": {"Ledger-Index": str(2**63 - 1)}}),
    *(
        ("400 BadParameter", "GET", HEALTH, {"headers": {"Ledger-Index": index.encode().decode("latin-1")}})
        for index in ("-1", "x", "1.0", "99999999999999999999", "٣")
    ),
    *(
        ("400 BadParameter", "POST", "/api/elections", {"headers": {**JSON, "Idempotency-Key": key}})
        for key in ("", "x" * 129, "\xe9", "a\tb", "\x7f")
    ),
    *(
        ("406 NotAcceptable", "GET", HEALTH, {"headers": {"Accept": accept}})
        for accept in ("text/html", "image/*", "application/json;q=0", "rubbish")
    ),
]


@pytest.mark.parametrize(("expected", "method", "path", "options"), REFUSED, ids=lambda value: str(value)[:70])
def test_a_malformed_request_is_refused_by_name(expected: str, method: str, path: str, options: dict[str, Any]) -> None:
    ledger = StubLedger()
    assert refusal(ask(method, path, ledger=ledger, **options)) == expected
    assert "submit" not in ledger.asked


@pytest.mark.parametrize("name", ["Authorization", "Cookie", "Ledger-Index", "Idempotency-Key"])
@pytest.mark.parametrize("path", [VOTES, CLAIMS])
def test_a_cast_that_could_be_linked_is_refused_before_anything_is_asked(name: str, path: str) -> None:
    ledger = StubLedger()
    answer = ask("POST", path, ledger=ledger, headers={**OCTETS, name: "999"}, body=BODY)
    assert refusal(answer) == "400 LinkableRequest"
    assert set(ledger.asked) <= {"status"}


async def test_casts_are_limited_together(monkeypatch) -> None:
    monkeypatch.setattr("ballot.http.plumbing.limits.monotonic", lambda: 0.0)
    async with ASGIConductor(create_app(make_deps(StubLedger(), votes_per_second=3))) as conductor:
        answers = [await conductor.simulate_post(VOTES, headers=OCTETS, body=b"x") for _ in range(5)]
    assert answers[-1].headers["retry-after"] == "1"
    assert [answer.status_code for answer in answers] == [422, 422, 422, 429, 429]


def test_without_redis_nobody_logs_in() -> None:
    bodies = {"login": ADA, "register": ADA, "refresh": b'{"refresh_token":"' + b"A" * 64 + b'"}'}
    for path, body in bodies.items():
        answer = ask("POST", f"/api/auth/{path}", headers=JSON, body=body)
        assert refusal(answer) == "503 Unavailable"
        assert int(answer.headers["retry-after"]) > 0


@pytest.mark.parametrize(
    ("method", "path"),
    [
        *(("GET", path) for path in ("/api/auth/me", "/api/auth/sessions", f"{ELECTION}/trustees")),
        *(
            ("POST", f"{ELECTION}/{path}")
            for path in ("trustees", "trustees/invite", "trustees/withdraw", "trustee-key")
        ),
    ],
)
def test_an_access_token_is_asked_for(method: str, path: str) -> None:
    for headers in ({}, {"Authorization": "Basic eDp5"}, {"Authorization": "Bearer"}):
        answer = ask(method, path, headers=headers)
        assert refusal(answer) == "401 NotAuthenticated"
        assert answer.headers["www-authenticate"] == "Bearer"
    assert refusal(ask(method, path, headers={"Authorization": "Bearer x.y.z"})) == "401 InvalidToken"


# -- what is not there


async def test_without_a_database_what_needs_one_is_unavailable() -> None:
    deps = make_deps(StubLedger())
    async with ASGIConductor(create_app(deps)) as conductor:
        await deps.db.close()
        answer = await conductor.simulate_get("/api/auth/me", headers={"Authorization": token()})
        assert refusal(answer) == "503 Unavailable"


def test_without_its_ledger_process_a_node_is_not_healthy() -> None:
    health = {"status": "ok", "node": 1, "role": "leader", "leader": 1, "term": 1, "commit": 7, "applied": 7}
    assert ask("GET", HEALTH).json == health | {"member": True}
    for path in (HEALTH, "/api/_diag/ready", "/api/ledger/checkpoint"):
        assert refusal(ask("GET", path, ledger=StubLedger(None))) == "503 Unavailable"


def test_a_client_that_has_seen_more_is_not_answered_from_less() -> None:
    assert ask("GET", HEALTH, headers={"Ledger-Index": "7"}).status_code == 200
    assert refusal(ask("GET", HEALTH, ledger=StubLedger(None), headers={"Ledger-Index": "8"})) == "503 Unavailable"
    ledger = StubLedger()
    assert ask("GET", f"{HEALTH}?consistency=linearizable", ledger=ledger).status_code == 200
    assert "read_index" in ledger.asked


def test_what_became_of_a_ballot_is_told_only_once_a_majority_was_asked() -> None:
    """A node that is behind would tell which published ballots were cast before it fell behind."""
    ledger = StubLedger()
    ask("GET", f"/api/votes/{b64(bytes(32))}", ledger=ledger)
    assert "read_index" in ledger.asked
    assert ask("GET", f"/api/votes/{b64(bytes(32))}", ledger=StubLedger(member=False)).status_code == 503


# -- a node that was removed


@pytest.mark.parametrize(
    ("method", "path"),
    [
        *(("GET", path) for path in ("/api/elections", "/api/auth/me", "/api/_diag/ready")),
        *(("GET", path) for path in ("/api/ledger/checkpoint", "/api/ledger/digest")),
        *(("POST", path) for path in (LOGIN, VOTES, "/api/_diag/drills/vote")),
    ],
)
def test_a_node_that_is_no_member_refuses_what_is_right_only_as_of_now(method: str, path: str) -> None:
    headers = {"Authorization": token(), **JSON}
    answer = ask(method, path, ledger=StubLedger(member=False), headers=headers, body=b"{}")
    assert refusal(answer) == "503 NotAMember"
    assert answer.headers["retry-after"] == "1"
    assert "up to 7" in answer.json["detail"]


def test_a_node_that_is_no_member_says_so_and_goes_on_showing_its_log() -> None:
    """Its database is not there in this test: 503 with another name is as far as the rest gets."""
    outsider = StubLedger(member=False)
    health = ask("GET", HEALTH, ledger=outsider)
    assert (health.status_code, health.json["member"]) == (200, False)
    assert ask("GET", "/api/openapi.json", ledger=outsider).status_code == 200
    for path in ("/api/ledger/entries", "/api/ledger/export"):
        assert refusal(ask("GET", path, ledger=outsider)) == "503 Unavailable"
    newer = ask("GET", "/api/ledger/entries", ledger=outsider, headers={"Ledger-Index": "8"})
    newest = ask("GET", "/api/ledger/entries?consistency=linearizable", ledger=outsider)
    assert refusal(newer) == refusal(newest) == "503 NotAMember"


async def test_a_node_that_becomes_a_member_is_asked_again() -> None:
    ledger = StubLedger(member=False)
    async with ASGIConductor(create_app(make_deps(ledger))) as conductor:
        assert refusal(await conductor.simulate_get("/api/_diag/ready")) == "503 NotAMember"
        ledger.member = True
        await asyncio.sleep(1.5 * FRESH_S)
        assert refusal(await conductor.simulate_get("/api/_diag/ready")) == "503 Unavailable"


def test_a_request_is_answered_although_its_metrics_cannot_be_written(monkeypatch):
    monkeypatch.setattr(metrics.CASTS, "labels", Mock(side_effect=FileNotFoundError("the folder is gone")))
    assert refusal(ask("POST", VOTES, **sent(b"", OCTETS))) == "422 MalformedBallot"


# -- the log of requests


def test_the_log_of_a_login_holds_neither_address_nor_password(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    ask("POST", LOGIN, headers=JSON, body=b'{"email":"who@example.org","password":"open sesame"}')
    everything = repr([vars(record) for record in caplog.records if record.name.startswith("ballot")])
    assert "ballot.request" in everything
    assert "who@" not in everything and "sesame" not in everything


@pytest.mark.parametrize(
    ("path", "headers", "body", "refused"),
    [(VOTES, OCTETS, BODY[:-1], "MalformedBallot"), (CLAIMS, JSON, claim(prefix=bytes(31)), "BadRequest")],
)
def test_the_log_of_a_cast_or_a_claim_names_neither_who_nor_what(
    path: str, headers: dict[str, str], body: bytes, refused: str, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.DEBUG)
    ask("POST", path, headers=headers, body=body)
    [fields] = [vars(record) for record in caplog.records if record.name == "ballot.request"]
    assert (fields["route"], fields["status"], fields["refusal"]) == (path, 422, refused)
    assert not {"request", "ms", "user", "remote", "client"} & fields.keys()


def test_the_usual_log_has_the_console_and_nothing_of_a_vote(caplog):
    caplog.set_level(logging.INFO, "ballot")
    ask("POST", VOTES, headers=OCTETS, body=BODY[:-1])
    ask("POST", f"{ELECTION}/credential", headers=JSON, body=b"{}")
    ask("POST", "/api/elections", headers=JSON, body=b"{}")
    assert [line.route for line in caplog.records if line.name.startswith("ballot")] == ["/api/elections"]


def test_the_log_names_who_was_refused_and_nobody_else(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "ballot.request")
    ask("GET", "/api/auth/me", headers={"Authorization": "Bearer x"})
    ask("GET", "/api/auth/jwks", headers={"Authorization": token()})
    lines = [vars(record) for record in caplog.records if record.name == "ballot.request"]
    assert [(line.get("user"), line.get("refusal")) for line in lines] == [(None, "InvalidToken"), (None, None)]
