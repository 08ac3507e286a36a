"""Runs a script of the pages in Node.js, against a cluster in memory."""

import asyncio
import json
from pathlib import Path
from typing import Any

from aiohttp import web

from tests.support import node
from tests.web.serve import listening
from tests.world.cluster import MemoryCluster, MemoryLine


def run_page(script: str, folder: Path, cluster: MemoryCluster, told: dict[str, Any]) -> list[Any]:
    file = folder / "told.json"
    file.write_text(json.dumps(told))
    line = MemoryLine(cluster)

    behind = [{"entries": [], "last": 0, "next": None}]

    async def answer(request: web.BaseRequest) -> web.Response:
        if request.path.endswith("/members") and behind:  # At first the tables are a moment behind the checkpoint.
            return web.json_response(behind.pop())
        return web.Response(body=(await line.send(0, "GET", request.path_qs)).body)

    async def run() -> list[Any]:
        async with listening(answer) as url:
            return await asyncio.to_thread(node.run, f"tests/web/{script}.mjs", url, file)

    return asyncio.run(run())
