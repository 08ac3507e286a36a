"""Damages a node's database."""

from pathlib import Path

import psycopg
from psycopg.conninfo import make_conninfo

PAGE_BYTES = 8192


def tamper(node, statement):
    """Runs the statement past all triggers, and returns how many rows it touched."""
    with psycopg.connect(make_conninfo(node.settings.dsn, user="postgres")) as connection:
        connection.execute("set session_replication_role = replica")
        return connection.execute(statement).rowcount


def file_of(dsn, relation):
    """Returns the path of a table's or an index's file, after writing its pages out."""
    with psycopg.connect(make_conninfo(dsn, user="postgres"), autocommit=True) as connection:
        connection.execute("checkpoint")
        query = "select current_setting('data_directory'), pg_relation_filepath(%s)"
        return Path(*connection.execute(query, (relation,)).fetchone())


def damage_files(postgres, harm, *relations):
    """Calls `harm` with the file of each table or index, while PostgreSQL is stopped."""
    files = [file_of(postgres.dsn, relation) for relation in relations]
    postgres.stop()
    for file in files:
        harm(file)
    postgres.start()


def flip_bits(file):
    """Flips one bit in each page. PostgreSQL must be stopped, or it may not read the file again."""
    content = bytearray(file.read_bytes())
    assert content
    for offset in range(PAGE_BYTES // 2, len(content), PAGE_BYTES):
        content[offset] ^= 1
    file.write_bytes(content)


def zero(file):
    file.write_bytes(bytes(file.stat().st_size))
