"""A subscriber gets every event once and in order, while its node and the leader are killed."""

import asyncio
import json

import pytest

from ballot.client.api import Api
from ballot.client.events import events
from tests.support import node
from tests.support.waiting import beside, until

pytestmark = [pytest.mark.cluster, pytest.mark.failover, pytest.mark.extended]

SUBSCRIBER = """
import { Ballot } from "./web/protocol/client.mjs";
for await (const event of new Ballot(JSON.parse(process.argv[1])).events()) console.log(event.hash);
"""


async def test_both_clients_lose_and_repeat_nothing(town):
    nodes = town.cluster.nodes
    leader = await town.leader() - 1
    # The subscribers begin at a follower, and turn to the leader when that dies.
    order = [nodes[(leader + step) % 3] for step in (-1, 0, 1)]
    in_python = []
    in_javascript = []

    async def follow_in_python():
        async for event in events(Api(town.line, order[0].number - 1)):
            in_python.append(event["hash"])

    async def follow_in_javascript():
        arguments = "--input-type=module", "--eval", SUBSCRIBER, json.dumps([server.url for server in order])
        process = await asyncio.create_subprocess_exec(
            node.PROGRAM, *arguments, cwd=node.ROOT, stdout=asyncio.subprocess.PIPE
        )
        try:
            while line := await process.stdout.readline():
                in_javascript.append(line.decode().strip())
        finally:
            process.kill()
            await process.wait()

    async def write():
        for _ in range(3):
            await town.draft([])

    async def have_everything():
        hashes = [entry.hash.hex() for entry in await town.entries()]
        await until(lambda: hashes[-1] in in_python and hashes[-1] in in_javascript)
        assert in_python[: len(hashes)] == in_javascript[: len(hashes)] == hashes

    async with beside(follow_in_python()), beside(follow_in_javascript()):
        await have_everything()
        for victim in order[:2]:
            await write()
            await asyncio.gather(write(), asyncio.to_thread(victim.kill))
            try:
                await write()
                await have_everything()
            finally:
                await asyncio.to_thread(victim.start)
                await asyncio.to_thread(town.cluster.wait_ready)
