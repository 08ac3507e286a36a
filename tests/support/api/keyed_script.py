"""A script that sends all its requests with the same Idempotency-Key."""

import secrets
from contextlib import contextmanager
from unittest.mock import patch

from ballot.http.app import OPERATIONS
from ballot.http.reference.openapi import document
from ballot.ledger.format.base64url import b64, unb64

REUSED = (422, "IdempotencyKeyReused")
AFTER_A_RESTORE = {"resumeElection", "voteAgain", "castSignedIn"}
"""These are tried with the other tests of pauses, on a single server."""


def address():
    return f"{secrets.token_hex(6)}@keys.example"


def voters(*addresses):
    return {"voters": [{"email": email} for email in addresses]}


def refusal_of(answer):
    return answer.status, answer.json.get("refusal")


class Script:
    """Sends the operations of the OpenAPI document, always with the same key. `ids` fill their paths."""

    def __init__(self, town):
        self.town = town
        self.key = secrets.token_hex(8)
        self.ids = {}
        self.tried = set()
        self.routes = {
            operation["operationId"]: (method.upper(), path)
            for path, item in document(OPERATIONS)["paths"].items()
            for method, operation in item.items()
            if {"$ref": "#/components/parameters/IdempotencyKey"} in operation["parameters"]
        }

    async def send(self, name, content, account=None):
        """`content` is a body, or a query."""
        method, path = self.routes[name]
        query, body = (content, None) if isinstance(content, str) else ("", content)
        account = account or self.town.organiser_account
        return await self.town.ask(method, path.format(**self.ids) + query, account, body, Idempotency_Key=self.key)

    async def done(self, name, content, account=None):
        answer = await self.send(name, content, account)
        assert answer.status < 300, (name, answer.json)
        return answer.json

    async def refuses(self, name, first, change, account=None, refusal=REUSED):
        """The first request works and can be repeated, and the changed one is refused."""
        self.tried.add(name)
        await self.done(name, first, account)
        second = first | change if isinstance(change, dict) else change
        assert refusal_of(await self.send(name, second, account)) == refusal, name
        return await self.done(name, first, account) if refusal == REUSED else None

    async def does_both(self, name, first, change, account=None):
        self.tried.add(name)
        return [await self.done(name, content, account) for content in (first, first | change)]

    async def repeats(self, name, account=None):
        """Sends a request twice that has nothing to differ in. Returns the second answer."""
        self.tried.add(name)
        content = "" if self.routes[name][0] == "DELETE" else {}
        await self.done(name, content, account)
        return await self.done(name, content, account)

    @contextmanager
    def altering(self, account, name, field):
        """Lets a client make this request, and checks that it is then refused with another bit in `field`."""
        ask = account.api.ask
        method, path = self.routes[name]

        async def ask_twice(*request, **options):
            if request[:2] != (method, path.format(**self.ids)):
                return await ask(*request, **options)
            reply = await ask(*request, **options | {"idempotency_key": self.key})
            body = request[2]
            value = bytearray(unb64(body[field]))
            value[len(value) // 2] ^= 1
            answer = await self.send(name, body | {field: b64(value)}, account)
            assert answer.status in (409, 422), name
            self.tried.add(name)
            return reply

        with patch.object(account.api, "ask", ask_twice):
            yield
