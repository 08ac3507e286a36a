"""The log table in PostgreSQL, with faults that strike when they are told to.

Where a fault strikes one write of one process:

    before        the connection breaks before the write reaches the server
    disk-full     the server finds no room in the middle of the transaction
    commit-fails  the server finds no room at COMMIT, when all statements have succeeded
    after         the connection breaks when the server has committed, before it says so
    torn          the same, but the server's answer arrives without its end
    stop          the server stops in the middle of the transaction, holding its locks: until `resume`, or until it is
                  ended by an operator (`terminate`) or by a successor
"""

import os
import signal
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import psycopg
from psycopg.conninfo import make_conninfo

from ballot.ledger.format.entry import Entry
from ballot.ledger.raft.messages import HardState
from ballot.ledger.store.lane import Lane
from ballot.ledger.store.table import LogTable, install_genesis
from ballot.ledger.store.vault import Vault
from ballot.local.embedded import EmbeddedPostgres
from tests.support.hosting import wait_until
from tests.support.postgres import empty
from tests.support.relay import Relay

VAULT = Vault(bytes(32))


@dataclass(frozen=True, slots=True)
class Contents:
    """The table as an onlooker finds it."""

    epoch: int
    hard: HardState
    entries: Sequence[Entry]


LOG_TABLES = ("ledger_entry", "ledger_private", "ledger_state")
PAUSE = 0x7061757365

# Faults strike inside the transaction: in the middle of ledger_write, or in what COMMIT does first of all.
STRIKE = """
create schema script;
create table script.fault (process text, place text, fault text);
-- A sequence knows of no rollback: each fault strikes once.
create sequence script.struck;
grant usage on schema script to ballot;
grant select on script.fault to ballot;
grant usage on script.struck to ballot;
create function script.strike() returns trigger language plpgsql as $$
declare how text;
begin
    select fault into how from script.fault
        where process = current_setting('application_name') and place = tg_argv[0];
    if not found or nextval('script.struck') > 1 then
        return null;
    elsif how in ('disk-full', 'commit-fails') then
        raise exception 'could not extend file: No space left on device' using errcode = '53100';
    elsif how = 'stop' then
        perform pg_advisory_xact_lock({pause});
    end if;
    return null;
end $$;
create trigger script_batch after insert on ledger_entry
    for each statement execute function script.strike('batch');
create constraint trigger script_commit after update on ledger_state deferrable initially deferred
    for each row execute function script.strike('commit');
"""


async def forget_locks(lane: Lane) -> None:
    await lane.run([("select pg_advisory_unlock_all()", ())])


class PostgresStore:
    """On `server`, whose database must be as new, and is so again afterwards."""

    def __init__(self, server: EmbeddedPostgres, genesis: Entry) -> None:
        self._server, self.dsn = server, server.dsn
        self.superuser = make_conninfo(server.dsn, user="postgres")
        self._relays: dict[str, Relay] = {}
        self._tables: dict[str, LogTable] = {}
        self._holds: psycopg.Connection[Any] | None = None
        self._onlooker = self._connect()
        self.ask(STRIKE.format(pause=PAUSE))
        install_genesis(self.dsn, genesis)

    def _connect(self) -> psycopg.Connection[Any]:
        return psycopg.connect(self.superuser, autocommit=True, prepare_threshold=None)

    def ask(self, query: str, *values: Any) -> list[Any]:
        cursor = self._onlooker.execute(query.encode(), values or None)
        return cursor.fetchall() if cursor.description else []

    async def table(self, process: str) -> LogTable:
        """A new process's way to the table, not yet open."""
        self._relays[process] = relay = Relay(self.dsn, process)
        await relay.start()
        self._tables[process] = table = LogTable(relay.dsn, VAULT)
        return table

    def relay(self, process: str) -> Relay:
        return self._relays[process]

    async def end(self, process: str) -> None:
        """The process is gone, and with it its connections."""
        await self._relays[process].stop()

    def close(self) -> None:
        if self._holds is not None:
            self._holds.close()
        self.ask("drop schema script cascade")
        self._onlooker.close()
        empty(self.superuser)

    def contents(self) -> Contents:
        [(epoch, *hard)] = self.ask("select epoch, term, vote, commit from ledger_state")
        rows = self.ask(
            "select header, public, sealed from ledger_entry left join ledger_private using (index) order by index",
        )
        opener = LogTable("", VAULT)
        return Contents(epoch, HardState(*hard), list(map(opener._open, rows)))

    def fail(self, process: str, fault: str) -> None:
        relay = self._relays[process]
        if fault == "before":
            relay.break_after(0)
        elif fault in ("after", "torn"):
            relay.break_after(1, torn=fault == "torn")
        else:
            place = "commit" if fault == "commit-fails" else "batch"
            with psycopg.connect(self.superuser) as connection:
                connection.execute("truncate script.fault")
                connection.execute("alter sequence script.struck restart")
                connection.execute("insert into script.fault values (%s, %s, %s)", (process, place, fault))
        if fault == "stop":
            self._holds = psycopg.connect(self.superuser, autocommit=True)
            self._holds.execute("select pg_advisory_lock(%s)", (PAUSE,))

    def _stopped(self, process: str) -> list[Any]:
        query = "select pid from pg_stat_activity where application_name = %s and wait_event = 'advisory'"
        return self.ask(query, process)

    def is_stopped(self, process: str) -> bool:
        """Whether its write has stopped in the middle of the transaction."""
        return bool(self._stopped(process))

    def waits_for_a_lock(self, process: str) -> bool:
        query = "select pid from pg_stat_activity where application_name = %s and wait_event_type = 'Lock'"
        return bool(self.ask(query, process))

    def tamper(self, statement: str, *values: Any) -> None:
        """What only somebody with full power over the database can do, and a failing disk."""
        with psycopg.connect(self.superuser) as connection:
            connection.execute("set session_replication_role = replica")
            connection.execute(statement.encode(), values)

    def terminate(self, process: str) -> None:
        [(pid,)] = self._stopped(process)
        self.ask("select pg_terminate_backend(%s)", pid)
        self.resume(process)

    def resume(self, process: str) -> None:
        if self._holds is not None:
            self._holds.close()
            self._holds = None
            wait_until(lambda: not self.is_stopped(process))

    async def forget_lock(self, process: str) -> None:
        """Its session loses the writer's lock but lives on."""
        writer = self._tables[process]._writer
        assert writer is not None
        await forget_locks(writer)

    def lose_power(self) -> None:
        """The server ends without notice and starts again; what it had not synced may be gone."""
        os.kill(self._server.pid, signal.SIGKILL)
        self._onlooker.close()
        self._server.start()
        self._onlooker = self._connect()

    def erase(self, first: int, last: int, by: int) -> None:
        """Deletes private parts of Notes as the entry at `by` says."""
        with psycopg.connect(self.dsn) as connection:
            connection.execute("insert into ledger_erased values (%s, %s, 'Note', %s)", (first, last, by))
            connection.execute("delete from ledger_private where index between %s and %s", (first, last))

    def delete_private(self, index: int) -> None:
        self.ask("delete from ledger_private where index = %s", index)

    def backup(self, name: str) -> None:
        for table in LOG_TABLES:
            self.ask(f"create table script.{name}_{table} as table {table}")

    def restore(self, name: str) -> None:
        with psycopg.connect(self.superuser) as connection:
            connection.execute("set session_replication_role = replica")
            for table in LOG_TABLES:
                connection.execute(f"delete from {table}".encode())
                connection.execute(f"insert into {table} table script.{name}_{table}".encode())
