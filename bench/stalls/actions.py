"""Sends the API's operations by their ids, as its OpenAPI document describes them, and notes which are left."""

import re
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager, suppress
from typing import Any, NamedTuple
from urllib.parse import urlencode

from ballot.client.account import Account
from ballot.client.api import Api, Refused
from tests.support.town import Town

PATIENCE_S = 300.0
JSON = "application/json"
OTHERS_PATHS = re.compile(r"^/api/(auth|_diag|local|votes)\b|/(mixnet|trustee-key|credential|keepsake|witness)\b")
OTHERS_OPERATIONS = {"enrolTrustee", "castNamedBallot", "castSignedIn", "unrecordedCredential"}
"""Signing in, voting, counting as a trustee and operating a server are not measured here."""


class Action(NamedTuple):
    """An operation at one stage of a scenario."""

    operation: str
    stage: str
    writes: bool


Meter = Callable[[Action], AbstractAsyncContextManager[None]]


class Actions:
    """`values` fills in the required parameters that a call does not name, such as `election` and `voter`."""

    def __init__(self, town: Town, document: dict[str, Any], meter: Meter) -> None:
        self.town, self._meter = town, meter
        self._operations = {
            operation["operationId"]: operation | {"method": method.upper(), "path": path}
            for path, methods in document["paths"].items()
            for method, operation in methods.items()
            if not OTHERS_PATHS.search(path) and operation["operationId"] not in OTHERS_OPERATIONS
        }
        self.left = {name for name, operation in self._operations.items() if operation["x-who"] != "admin"}
        self.stage = ""
        self.values: dict[str, Any] = {}
        self._index = 0

    async def __call__(self, name: str, body: Any = None, /, by: Account | None = None, **parameters: Any) -> Any:
        """Measures a request, by default the organiser's. Without a `body`, it sends the document's example."""
        operation, api = self._operations[name], (by or self.town.organiser_account).api
        api.index = max(api.index, self._index)
        async with self.measure(name, writes=operation["method"] != "GET"):
            answer = await _send(api, operation, self._address(operation, parameters), body)
        self._index = api.index
        self.left.discard(name)
        return answer

    def measure(self, name: str, *, writes: bool = True) -> AbstractAsyncContextManager[None]:
        return self._meter(Action(name, self.stage, writes))

    async def each(self, names: str, by: Account | None = None) -> None:
        for name in names.split():
            await self(name, by=by)

    async def read(self, paths: str, by: Account | None = None) -> None:
        """Measures every GET whose path matches, unless it lacks a parameter or is refused at this stage."""
        for name, operation in self._operations.items():
            is_wanted = operation["method"] == "GET" and re.match(paths, operation["path"])
            if is_wanted and _required(operation) <= self.values.keys():
                with suppress(Refused):
                    await self(name, by=by)

    def _address(self, operation: dict[str, Any], parameters: dict[str, Any]) -> str:
        given = {name: self.values[name] for name in _required(operation) - parameters.keys()} | parameters
        query = urlencode({name: value for name, value in given.items() if f"{{{name}}}" not in operation["path"]})
        return f"{operation['path'].format(**given)}?{query}"


def _required(operation: dict[str, Any]) -> set[str]:
    return {parameter["name"] for parameter in operation["parameters"] if parameter.get("required")}


async def _send(api: Api, operation: dict[str, Any], address: str, body: Any) -> Any:
    answers = {media for response in operation["responses"].values() for media in response.get("content", ())}
    if "text/event-stream" in answers:
        async with api.stream(address, 0, PATIENCE_S) as events:
            return await anext(events)
    takes = operation.get("requestBody", {}).get("content", {})
    if isinstance(body, bytes):
        reply = await api.ask(operation["method"], address, body=body, media=next(iter(takes)), long_s=PATIENCE_S)
    else:
        fields = takes[JSON].get("example", {}) if takes and body is None else body
        reply = await api.ask(operation["method"], address, fields, long_s=PATIENCE_S)
    return reply.json() if JSON in answers and reply.body else reply.body
