"""A three-node etcd on the same disk, written to through its HTTP gateway, and with h2load where that is installed."""

import asyncio
import base64
import json
import os
import re
import shutil
import struct
import subprocess
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import aiohttp

from ballot.local.ports import free_port
from tests.support.waiting import until

VALUE = os.urandom(1024)


class Etcd:
    def __init__(self, folder: Path, urls: list[str], session: aiohttp.ClientSession) -> None:
        self._folder, self._urls, self._session = folder, urls, session

    async def append(self, client: int) -> None:
        key = base64.b64encode(os.urandom(8)).decode()
        body = json.dumps({"key": key, "value": base64.b64encode(VALUE).decode()})
        url = f"{self._urls[client % len(self._urls)]}/v3/kv/put"
        async with self._session.post(url, data=body) as answer:
            await answer.read()
            answer.raise_for_status()

    async def is_up(self) -> bool:
        with suppress(aiohttp.ClientError):
            for client in range(len(self._urls)):
                await self.append(client)
            return True
        return False

    def h2load(self, clients: int, seconds: float) -> float | None:
        """Puts a second under a load generator written in C, over gRPC at the first node; None without h2load."""
        if shutil.which("h2load") is None:
            return None
        message = b"\x0a\x08" + os.urandom(8) + b"\x12\x80\x08" + VALUE
        body = self._folder / "put"
        body.write_bytes(struct.pack(">BI", 0, len(message)) + message)
        command = ["h2load", f"-D{max(1, int(seconds))}", f"-c{clients}", "-m1", f"-d{body}"]
        command += ["-Hcontent-type: application/grpc", "-Hte: trailers"]
        url = f"{self._urls[0]}/etcdserverpb.KV/Put"
        done = subprocess.run([*command, url], capture_output=True, text=True, check=True)
        found = re.search(r"finished in .*?, ([\d.]+) req/s", done.stdout)
        failed = re.search(r"(\d+) failed", done.stdout)
        return float(found[1]) if found and failed and failed[1] == "0" else None


@asynccontextmanager
async def running_etcd(nodes: int = 3) -> AsyncIterator[Etcd | None]:
    """With default settings, as Debian's package has them: fsync on. None where it is not installed."""
    if shutil.which("etcd") is None:
        yield None
        return
    folder, processes = Path(tempfile.mkdtemp(prefix="bench-etcd-")), []
    clients, peers = ([f"http://127.0.0.1:{free_port()}" for _ in range(nodes)] for _ in range(2))
    members = ",".join(f"n{i}={peer}" for i, peer in enumerate(peers))
    for i, (client, peer) in enumerate(zip(clients, peers, strict=True)):
        command = ["etcd", f"--name=n{i}", f"--data-dir={folder}/n{i}", f"--initial-cluster={members}"]
        command += [f"--listen-client-urls={client}", f"--advertise-client-urls={client}"]
        command += [f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", "--log-level=error"]
        processes.append(await asyncio.create_subprocess_exec(*command, stderr=subprocess.DEVNULL))
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=0)) as session:
        try:
            etcd = Etcd(folder, clients, session)
            await until(etcd.is_up)
            yield etcd
        finally:
            for process in processes:
                process.terminate()
                await process.wait()
            shutil.rmtree(folder, ignore_errors=True)
