"""Follows the ledger, and keeps each election's turnout in the SQLite file turnout.db.

    SERVER_URL=http://127.0.0.1:PORT BALLOT_API_KEY=... python examples/projection.py

A row is written together with the index of its event. So the program can be stopped at any moment, and resumes without
missing an event or counting one twice. It takes the events on the server's word, and sees only the
elections that the key's owner reads.
"""

import asyncio
import os
import sqlite3
from contextlib import closing, suppress
from typing import Any

from ballot.client.api import Api, Connections
from ballot.client.events import events

BALLOT_KINDS = ["BallotCast", "MixBallotCast", "NamedBallotCast"]
KINDS = ["ElectionOpened", *BALLOT_KINDS, "TallyPublished"]

CREATE_TABLE = """
    create table if not exists elections (
        id text primary key,
        ballots integer not null,  -- Those cast online.
        counted boolean not null,
        position integer not null  -- The index of the election's latest event.
    )
"""
UPDATE_ROW = """
    insert into elections values (:id, :ballots, :counted, :position)
    on conflict (id) do update
    set ballots = ballots + :ballots, counted = counted or :counted, position = :position
"""


def apply(database: sqlite3.Connection, event: dict[str, Any]) -> None:
    """Adds the event to its election's row, in one transaction."""
    change = {
        "id": event["fields"]["election"],
        "ballots": 1 if event["kind"] in BALLOT_KINDS else 0,
        "counted": event["kind"] == "TallyPublished",
        "position": event["index"],
    }
    with database:
        database.execute(UPDATE_ROW, change)


async def follow(database: sqlite3.Connection, urls: list[str], api_key: str) -> None:
    """Applies the events that the database has not seen, and then each new one as it happens."""
    [position] = database.execute("select coalesce(max(position), 0) from elections").fetchone()
    async with Connections(urls) as connections:
        api = Api(connections)
        api.bearer = api_key
        async for event in events(api, first=position + 1, kinds=KINDS):
            if event["void"]:  # It broke a rule, and changed nothing.
                continue
            apply(database, event)
            print(event["index"], event["kind"], event["fields"]["election"], flush=True)


def main() -> None:
    urls = os.environ["SERVER_URL"].split(",")
    api_key = os.environ["BALLOT_API_KEY"]
    with closing(sqlite3.connect("turnout.db")) as database, suppress(KeyboardInterrupt):
        database.execute(CREATE_TABLE)
        asyncio.run(follow(database, urls, api_key))


if __name__ == "__main__":
    main()
