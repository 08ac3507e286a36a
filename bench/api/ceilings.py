"""What the same server does with the same body when there is less to do: three ceilings, one app each.

`echo` reads the body and answers; `checked` also verifies both signatures; `stored` also makes one durable insert into
one PostgreSQL that nobody replicates.
"""

import json
import os
from typing import Any

from falcon.asgi import App, Request, Response
from psycopg_pool import AsyncConnectionPool

from ballot.schemes.blind.voting.ballot import parse_ballot, verify_credential, verify_signature

# As long as a receipt.
ANSWER = json.dumps({"index": 1, "header": "h" * 300, "salt": "s" * 43, "receipt": "r" * 2600}).encode()


class Ceiling:
    def __init__(self, which: str, registrar: bytes, dsn: str) -> None:
        self._checks, self._stores, self._registrar = which != "echo", which == "stored", registrar
        self._pool: AsyncConnectionPool[Any] = AsyncConnectionPool(
            dsn, max_size=16, open=False, kwargs={"autocommit": True}
        )

    async def on_post(self, req: Request, resp: Response) -> None:
        body = await req.stream.read()
        if self._checks:
            ballot = parse_ballot(body)
            verify_credential(self._registrar, ballot.eid, ballot.bpk, ballot.prefix, ballot.credential)
            verify_signature(ballot)
        if self._stores:
            if self._pool.closed:
                await self._pool.open()
            async with self._pool.connection() as connection:
                await connection.execute("insert into ceiling (body) values (%b)", (body,))
        resp.status, resp.data, resp.content_type = 201, ANSWER, "application/json"


def application() -> object:
    """The app that the environment names."""
    registrar = bytes.fromhex(os.environ["CEILING_REGISTRAR"])
    app = App()
    app.add_route("/api/votes", Ceiling(os.environ["CEILING"], registrar, os.environ["CEILING_DSN"]))
    return app
