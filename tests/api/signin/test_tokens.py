"""Access tokens are pinned to one key, algorithm and purpose; device tokens to one account."""

import json
from time import time
from typing import Any
from unittest.mock import AsyncMock, Mock

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from ballot.http.signin.tokens import LEEWAY_S, Bearer, Devices, PrivateKey, RefreshTokens, TokenKey
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from tests.support.services import access_tokens, jwt_key, refuses

USER = bytes(range(16))
# Right in whatever else is wrong, so that no token is refused for this.
KID = {"kid": access_tokens().jwks[0]["kid"]}


def claims(**changes: Any) -> dict[str, Any]:
    now = int(time())
    fields = {"iss": "ballot.test", "aud": "ballot", "sub": b64(USER), "iat": now, "exp": now + 60, "jti": "1"}
    return {name: value for name, value in {**fields, "typ": "access", **changes}.items() if value is not None}


def signed(algorithm: str = "RS256", key: Any = None, headers: dict[str, str] = KID, **changes: Any) -> str:
    return jwt.encode(claims(**changes), key or jwt_key(), algorithm=algorithm, headers=headers)


def unsigned(algorithm: str, signature: bytes = b"") -> str:
    parts = (json.dumps(part).encode() for part in ({"alg": algorithm, "typ": "JWT", **KID}, claims()))
    return ".".join(map(b64, (*parts, signature)))


@pytest.mark.parametrize(
    "changes",
    [
        *({"iss": "somebody.else"}, {"aud": "another"}, {"exp": int(time()) - 10}, {"iat": int(time()) + 3600}),
        *({"typ": "refresh"}, {"sub": b64(bytes(15))}, {"sub": "not base64url!"}),
        *({name: None} for name in ("iss", "aud", "sub", "iat", "exp", "jti", "typ")),
    ],
)
def test_a_token_with_another_claim_or_without_one_is_refused(changes: dict[str, Any]) -> None:
    with refuses("InvalidToken"):
        access_tokens().read(signed(**changes))


def test_a_token_of_a_node_whose_clock_is_a_little_ahead_is_good() -> None:
    assert access_tokens().read(signed(iat=int(time()) + 3)).user == USER


def test_a_token_that_was_accepted_before_still_expires(monkeypatch: pytest.MonkeyPatch) -> None:
    tokens, token = access_tokens(), signed()
    assert tokens.read(token).user == USER
    monkeypatch.setattr("ballot.http.signin.tokens.time", lambda: time() + 60 + LEEWAY_S)
    with refuses("InvalidToken"):
        tokens.read(token)


def test_a_token_expires_at_the_very_end_of_its_leeway(monkeypatch: pytest.MonkeyPatch) -> None:
    expiry = int(time()) + 3600
    token = signed(exp=expiry)
    monkeypatch.setattr("ballot.http.signin.tokens.time", iter([expiry + 4.9, expiry + 5]).__next__)
    assert access_tokens().read(token).user == USER
    with refuses("InvalidToken"):
        access_tokens().read(token)


def test_a_token_is_read_with_the_scope_and_the_second_step_that_it_was_issued_for() -> None:
    tokens = access_tokens(TokenKey(Ed25519PrivateKey.generate()))
    scopes = [{name: True} for name in ("voting", "by_code", "by_link", "by_trustee_link")]
    for fields in ({}, {"second_step_at": 7}, *scopes):
        user = 2 * USER if "by_link" in fields else USER
        bearer = tokens.read(tokens.issue(user, b"login", **fields))
        assert bearer == Bearer(user, b"login", **fields)
        assert bearer.has_account == fields.keys().isdisjoint({"by_code", "by_link"})


async def test_a_login_is_recent_until_the_seconds_are_over(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ballot.http.signin.tokens.time", lambda: 1000)
    beginnings = [b"1000000", b"700001", b"700000", b"1", None]
    tokens = RefreshTokens(Mock(hget=AsyncMock(side_effect=beginnings)), 60)
    assert [await tokens.began_within(b"login", 300) for _ in beginnings] == [True, True, False, False, False]


TOKENS = {
    "another key": signed(key=rsa.generate(2048)),
    "RS512": signed("RS512"),
    "PS256": signed("PS256"),
    "unsigned": unsigned("none"),
    "HS256": unsigned("HS256", bytes(32)),
    "no kid": signed(headers={}),
    "another kid": signed(headers={"kid": "x", "jku": "y"}),
    **{text: text for text in ("", "x", "a.b.c", "é.b.c")},
}


@pytest.mark.parametrize("name", TOKENS)
def test_a_token_of_another_key_or_algorithm_and_what_is_no_token_is_refused(name: str) -> None:
    assert access_tokens().read(signed()).user == USER
    with refuses("InvalidToken"):
        access_tokens().read(TOKENS[name])


@pytest.mark.parametrize("private", [jwt_key(), Ed25519PrivateKey.generate()], ids=["RSA", "Ed25519"])
def test_the_published_key_verifies_what_is_issued(private: PrivateKey) -> None:
    tokens = access_tokens(TokenKey(private))
    token = tokens.issue(USER)
    assert tokens.read(token).user == USER
    [published] = tokens.jwks
    assert jwt.get_unverified_header(token)["kid"] == published["kid"]
    key = jwt.PyJWK(published)
    assert jwt.decode(token, key, algorithms=[published["alg"]], audience="ballot")["sub"] == b64(USER)


def test_a_new_key_is_published_before_it_signs_and_the_old_one_stays_good() -> None:
    old, new, now = TokenKey(jwt_key()), rsa.generate(2048), time()
    before, after = access_tokens(old, TokenKey(new, now + 3600)), access_tokens(old, TokenKey(new, now - 1))
    first, second = before.issue(USER), after.issue(USER)
    assert [jwt.get_unverified_header(token)["kid"] for token in (first, second)] == [key["kid"] for key in before.jwks]
    for tokens in (before, after):
        assert tokens.read(first).user == tokens.read(second).user == USER
    with refuses("InvalidToken"):
        access_tokens(TokenKey(new)).read(first)


def test_a_device_token_belongs_to_one_account_and_one_device() -> None:
    devices, ada = Devices(b"k" * 32), b"a" * 32
    token = devices.issue(ada)
    assert devices.known(ada, token) == Devices(b"k" * 32).known(ada, token) != "", "on every node"
    assert len({devices.known(ada, devices.issue(ada)) for _ in range(20)}) == 20
    assert devices.known(b"b" * 32, token) == Devices(b"x" * 32).known(ada, token) == ""
    data = unb64(token)
    changed = [bytes([data[0] ^ 1]) + data[1:], data[:-1] + bytes([data[-1] ^ 1]), data[:-1], data + b"x", b""]
    for text in (*map(b64, changed), "x", "é", "=" * 64):
        assert devices.known(ada, text) == ""


def test_a_device_token_that_a_browser_has_stored_stays_good() -> None:
    stored = "AAAAAAAAAAAAAAAAAAAAAL47DypTNNZNvJzV0JKMT-Dpn-_IcL8-UN1Gc9FwEr8g"
    assert Devices(b"k" * 32).known(b"a" * 32, stored) == "00" * 16
