"""People who ask for codes, read, and send a ballot again while things go wrong, which needs every server."""

import asyncio
import time
from contextlib import suppress

import aiohttp

from ballot.client.api import Connections
from ballot.demo.crowd import Crowd
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S

from .casters import Casters

EVERY_S = 0.5
TRY_AGAIN = (429, 503)
LONGEST_WAIT_S = 60.0
"""The gateway gives up after this time."""


class Visitors:
    """Unlike the casters, they wait for their answers. A node may say that it is unavailable, but not fail or hang."""

    def __init__(self, town: Town, casters: Casters) -> None:
        self._town = town
        self._casters = casters
        self.violations: list[str] = []
        self.longest_wait_s = 0.0

    async def run(self, seconds: float) -> None:
        async with asyncio.TaskGroup() as group:
            for number in range(int(seconds / EVERY_S)):
                node = number % len(self._town.cluster.nodes)
                group.create_task(self._ask(node, "POST", "/api/auth/code", {"email": f"guest{number}@example.org"}))
                for papers in self._casters.counted[:1]:
                    group.create_task(self._ask(node, "POST", "/api/votes", papers.bodies[papers.counted]))
                group.create_task(self._ask(node, "GET", "/api/pages"))
                await asyncio.sleep(EVERY_S)

    async def _ask(self, node: int, method: str, path: str, body: object = None) -> None:
        begun = time.monotonic()
        try:
            with suppress(aiohttp.ClientError):  # The HTTP server was killed.
                async with asyncio.timeout(LONGEST_WAIT_S):
                    answer = await self._town.ask(method, path, body=body, node=node)
                if answer.status >= 300 and answer.status not in TRY_AGAIN:
                    self.violations.append(f"node {node + 1} answered {path} with {answer.status}: {answer.json}")
        except TimeoutError:
            self.violations.append(f"node {node + 1} did not answer {path} within {LONGEST_WAIT_S:g} s")
        self.longest_wait_s = max(self.longest_wait_s, time.monotonic() - begun)

    async def sign_in_everywhere(self) -> None:
        """At each node, without turning to another. Raises NoAnswer, NoMail, Refused."""
        cluster = self._town.cluster
        for node in cluster.nodes:
            async with Connections([node.url], patience_s=PATIENCE_S) as line:
                await Crowd(line, cluster.genesis, self._town.postbox).account(f"last{node.number}@example.org")
