"""Finds out what is damaged in a node's database, which decides the remedy.

An index is recreated, and a table that is derived from the log is rebuilt. Only the log's own tables need another copy.
"""

import re
from typing import Any

from psycopg import AsyncConnection, sql

from .damage import CORRUPTION, IndexDamaged, LogDamaged, StorageDamaged, damaged_database

LOG_TABLES = frozenset(
    {
        "ledger_entry",
        "ledger_private",
        "ledger_absent",
        "ledger_state",
        "ledger_checkpoint",
        "ledger_signed",
        "ledger_fork",
        "ledger_stranded",
        "schema_migration",
    }
)
"""The tables whose rows no rebuild can bring back."""

# PostgreSQL names a relation only in the text of its message, which may be translated.
_FILE = re.compile(r"\b(?:base|pg_tblspc/\d+/[^/]+)/\d+/(\d+)")
_NAME = re.compile(r'["«»]\s*(\w+)\s*["«»]|\b(pg_toast_\d+)')
_BY_FILE = "select oid::regclass::text from pg_class where pg_relation_filenode(oid) = %s::oid"
_BY_NAME = """
select oid::regclass::text from pg_class
where relname = %s and (pg_table_is_visible(oid) or relnamespace = 'pg_toast'::regnamespace)"""
# Long values are kept in a TOAST table, which counts as a part of the table that owns it.
_RELATION = """
select relation.relkind = 'i', coalesce(owner.relname, relation.relname),
       coalesce(owner.relnamespace, relation.relnamespace) = 'pg_catalog'::regnamespace
from pg_class as relation left join pg_class as owner on owner.reltoastrelid = relation.oid
where relation.oid::regclass::text = %s"""


async def damage_in(connection: AsyncConnection[Any], relation: str, reason: str) -> StorageDamaged:
    """Returns the kind of damage that a fault in this table or index is. `reason` must not quote a row."""
    [(is_index, name, is_catalog)] = await (await connection.execute(_RELATION, (relation,))).fetchall()
    if is_catalog:
        return LogDamaged(f"PostgreSQL's catalog is damaged at {name} ({reason})")
    if is_index:
        return IndexDamaged(relation, reason)
    if name in LOG_TABLES:
        return LogDamaged(f"this node's log is damaged in the table {name} ({reason})")
    return StorageDamaged(f"the table {name} is damaged ({reason})")


async def diagnose(connection: AsyncConnection[Any], error: BaseException | str) -> StorageDamaged:
    """Returns the kind of damage behind an error of `CORRUPTION`. No transaction may be in a failed state."""
    reason = reason_of(error)
    if relation := await relation_named(connection, reason):
        return await damage_in(connection, relation, reason)
    try:
        for table in sorted(LOG_TABLES):
            await read_whole(connection, table)
    except CORRUPTION as log_error:
        if relation := await relation_named(connection, reason_of(log_error)):
            return await damage_in(connection, relation, reason_of(log_error))
        return damaged_database(log_error)
    return StorageDamaged(f"its database is damaged outside the log ({reason})")


async def is_outdated(connection: AsyncConnection[Any], reason: str) -> bool:
    """Tells whether PostgreSQL's message names a file that has been replaced since."""
    return bool(_FILE.search(reason)) and not await relation_named(connection, reason)


async def read_whole(connection: AsyncConnection[Any], table: str) -> None:
    """Reads every value of the table. Raises one of `CORRUPTION`."""
    await connection.execute(sql.SQL("select count(record_send(whole)) from {} as whole").format(sql.Identifier(table)))


def reason_of(error: BaseException | str) -> str:
    """Returns the first line of PostgreSQL's message. Further lines may quote a row."""
    return str(error).partition("\n")[0]


async def relation_named(connection: AsyncConnection[Any], message: str) -> str | None:
    """Returns the table or index that an error's message names, if any."""
    searches = [(_BY_FILE, number) for number in _FILE.findall(message)]
    searches += [(_BY_NAME, quoted or toast) for quoted, toast in _NAME.findall(message)]
    for query, value in searches:
        if row := await (await connection.execute(query, (value,))).fetchone():
            return str(row[0])
    return None
