"""Exports from PostgreSQL, and tables folded from exports: the digests of both ways must agree."""

import asyncio
from contextlib import nullcontext
from itertools import pairwise
from pathlib import Path

import psycopg
import pytest
from psycopg import AsyncConnection
from psycopg.conninfo import make_conninfo

from ballot.ledger.format.newer import NEWER
from ballot.ledger.store.migrate import migrate
from ballot.local.embedded import EmbeddedPostgres
from ballot.projections.digest import public_digest
from ballot.replay.export.records import CheckpointRecord, EntryRecord
from ballot.replay.export.stream import NoCheckpoint, stream_export
from ballot.replay.rebuild.database import NotFresh, rebuild
from tests.support.auditing import rebuilt, run
from tests.support.exporting import Exporting, as_bytes, serving
from tests.support.views import project
from tests.world.election import ElectionLog
from tests.world.log import Draft, seal_drafts

pytestmark = pytest.mark.cluster


def schema(server: EmbeddedPostgres, name: str) -> str:
    """A DSN that sees an empty schema of its own."""
    with psycopg.connect(server.dsn, autocommit=True) as connection:
        connection.execute(f"create schema {name}".encode())
    return make_conninfo(server.dsn, options=f"-c search_path={name}")


@pytest.fixture(scope="module")
def node(postgres: EmbeddedPostgres, log: ElectionLog) -> str:
    """The database of a node that has applied the log, private parts and all, with its checkpoints."""
    dsn = schema(postgres, "node")
    migrate(dsn)
    asyncio.run(fill(dsn, log))
    return dsn


async def fill(dsn: str, log: ElectionLog) -> None:
    records = log.records()
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        for entry in log.entries:
            row = (entry.index, entry.term, entry.kind, entry.header, entry.public)
            await connection.execute("insert into ledger_entry values (%s, %s, %s, %s, %s)", row)
        size = 0
        for record in records:
            size += isinstance(record, EntryRecord)
            if isinstance(record, CheckpointRecord):
                await connection.execute("insert into ledger_checkpoint values (%s, %s)", (size, record.note))
        for start, end in pairwise((0, 3, 14, 15, len(log.entries))):
            await project(connection, log.entries[start:end])
        await connection.execute("update ledger_applied set index = %s", (len(log.entries),))


async def exported(dsn: str, last: int) -> bytes:
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        return b"".join([piece async for piece in stream_export(lambda: nullcontext(connection), last)])


async def digest(dsn: str) -> tuple[int, str]:
    async with await AsyncConnection.connect(dsn) as connection:
        return await public_digest(connection)


async def test_a_node_exports_what_the_log_says_up_to_its_newest_checkpoint(node: str, log: ElectionLog) -> None:
    assert await exported(node, len(log.entries)) == as_bytes(log.records())
    assert await exported(node, 10) == as_bytes(log.records(8))
    with pytest.raises(NoCheckpoint):
        await exported(node, 3)


async def test_a_rebuild_in_memory_or_in_a_database_gives_the_digest_of_the_node(
    node: str, postgres: EmbeddedPostgres, log: ElectionLog
) -> None:
    fresh = schema(postgres, "fresh")
    assert await digest(node) == rebuilt(log.records())
    assert await rebuild(log.records(), fresh) == await digest(node)
    with pytest.raises(NotFresh):
        await rebuild(log.records(), fresh)


@pytest.mark.parametrize(("kind", "status", "verdict"), [("Later", 3, NEWER), ("ElectionClosed", 1, "DIFFERENT")])
def test_in_a_database_an_unknown_kind_excuses_another_digest_and_a_void_entry_does_not(
    postgres: EmbeddedPostgres, log: ElectionLog, tmp_path: Path, kind: str, status: int, verdict: str
) -> None:
    drafts = [*log.drafts[:5], Draft(kind, {})]
    (tmp_path / "log").write_bytes(as_bytes(seal_drafts(drafts)))
    exporting = Exporting([])
    exporting.digest = len(drafts), "00" * 32
    with serving(exporting) as node:
        told = run("rebuild", tmp_path / "log", "--dsn", schema(postgres, f"with_{kind.lower()}"), "--node", node)
    assert told.exit_code == status and told.stdout.endswith(f": {verdict}\n"), told.output
