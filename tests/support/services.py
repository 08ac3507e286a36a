"""Real servers for tests that need no more than one of them, and an app without any, to be asked."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from falcon.testing import Result, simulate_request
from msgspec import to_builtins

from ballot.http.app import create_app
from ballot.http.deps import Deps, HttpSettings, make_pool
from ballot.http.plumbing.problems import refusal_of
from ballot.http.signin.tokens import AccessTokens, TokenKey
from ballot.ledger.client import Answer, LedgerClient
from ballot.ledger.errors import Unavailable
from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame
from ballot.ledger.store.vault import Vault
from ballot.local.ports import free_port
from ballot.mail.message import MailMessage
from ballot.mail.transport import Delivery, MailSession
from ballot.redis_clients import make_redis
from ballot.schemes.blind.voting.ballot import cast_frame
from tests.support.node_status import node_status

OCTETS, JSON, TEXT = (
    {"Content-Type": media} for media in ("application/octet-stream", "application/json", "text/plain")
)
BODY = frame("ballot", cast_frame(bytes(32), bytes(256), bytes(32), bytes(384), b""), bytes(256))


class Outbound:
    """Keeps what would be mailed."""

    def __init__(self) -> None:
        self.messages: list[MailMessage] = []

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        yield self

    def send(self, message: MailMessage) -> Delivery:
        self.messages.append(message)
        return Delivery("sent")


class StubLedger(LedgerClient):
    """A ledger process that has applied so much and answers commands as told; None: it is not there."""

    def __init__(self, applied: int | None = 7, *, member: bool = True) -> None:
        super().__init__(Path("nowhere"))
        self.applied, self.member = applied, member
        self.answer: Answer | None = None
        self.asked: list[str] = []

    def _applied(self) -> int:
        if self.applied is None:
            raise Unavailable("this node's ledger process does not answer")
        return self.applied

    async def call(self, method: str, argument: Any = None) -> Any:
        self.asked.append(method)
        applied = self._applied()
        if method == "wait" and argument[0] > applied:
            raise Unavailable("TimeoutError")
        if method == "read_index" and not self.member:
            raise Unavailable("NotLeader")
        if method == "status":
            status = node_status(leader=int(self.member), member=self.member, commit=applied, applied=applied)
            return to_builtins(status)
        return b"" if method == "checkpoint" else applied

    async def submit(
        self, command: bytes, *, receipt: bool = False, tables: bool = True, timeout_s: float = 8.0
    ) -> Answer:
        self.asked.append("submit")
        self._applied()
        assert self.answer is not None
        return self.answer


@cache
def jwt_key() -> RSAPrivateKey:
    return rsa.generate(2048)


def access_tokens(*keys: TokenKey) -> AccessTokens:
    return AccessTokens(keys or [TokenKey(jwt_key())], issuer="ballot.test", audience="ballot", lifetime_s=60)


def make_deps(ledger: LedgerClient, **settings: Any) -> Deps:
    """Returns a public app's parts, with neither a database nor a Redis behind them."""
    no_database = make_pool("host=127.0.0.1 port=1 connect_timeout=1")
    no_database.timeout = 0.01
    return Deps(
        settings=HttpSettings(node=1, issuer="ballot.test", bcrypt_cost=4, **({"members_only": False} | settings)),
        ledger=ledger,
        db=no_database,
        redis=make_redis(f"redis://127.0.0.1:{free_port()}/0"),
        vault=Vault(bytes(32)),
        jwt_keys=[TokenKey(jwt_key())],
        otp_key=bytes(32),
        mailer=Outbound(),
    )


def ask(
    method: str,
    path: str,
    *,
    ledger: StubLedger | None = None,
    headers: Mapping[str, str] | None = None,
    body: bytes = b"",
    **settings: Any,
) -> Result:
    """What an app with these settings answers."""
    sent = dict(headers or {})
    host = sent.pop("Host", "vote.example")
    app = create_app(make_deps(ledger or StubLedger(), **settings))
    return simulate_request(app, method, path, host=host, headers=sent, body=body)


def refusal(answer: Result) -> str:
    """Status and name, for example "404 NotFound", of a problem document."""
    assert answer.headers["content-type"] == "application/problem+json"
    assert answer.json["status"] == answer.status_code
    assert answer.json.keys() - {"cause", "values", "field"} == {"type", "title", "status", "detail", "refusal"}
    return f"{answer.status_code} {answer.json['refusal']}"


@contextmanager
def refuses(name: str) -> Iterator[None]:
    """What the block raises becomes a refusal of this name."""
    with pytest.raises(Exception) as caught:
        yield
    assert refusal_of(caught.value).refusal == name, caught.value
