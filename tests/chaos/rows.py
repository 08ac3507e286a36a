"""Damages real rows, one node at a time, while an election of each ballot scheme runs and after its count.

Each fault must heal by itself, or by the command that its alarm names. No vote may be lost, and no result false.
"""

import asyncio
import random
import re
from contextlib import closing, contextmanager, suppress
from typing import NamedTuple

import psycopg

from ballot.ledger.errors import Unavailable
from ballot.ledger.format.base64url import b64
from ballot.projections.engine.rebuild import FOLDED, SUMS
from ballot.voting.commands import RegisterUser, encode_command
from tests.support.api.stored import private_parts, query
from tests.support.ledgers import ballot_at, logs_agree, submitted
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.tampering import tamper
from tests.support.town import FAILOVER, running_town
from tests.support.waiting import until

SCHEMES = ("blind", "open", "mixnet")
ANSWERS = (1, 1, 0, 1)
LOG_TABLES = ("ledger_private", "ledger_entry", "ledger_checkpoint", "ledger_tile")
# These only say how far the node's own work has come.
BOOKKEEPING = ("ledger_applied", "untagged_entries", "history_backfill")
SERVED_TABLES = tuple(table for table in (*FOLDED, *SUMS) if table not in (*BOOKKEEPING, *LOG_TABLES))
TILE_ENTRIES = 256
TABLES_AT_ONCE = 3
"""How many tables are damaged before each rebuild. The scrub must name each of them."""

COLUMNS = """
select quote_ident(attname), format_type(atttypid, null) from pg_attribute
where attrelid = %s::regclass and attnum > 0 and not attisdropped and attgenerated = '' order by attnum"""
CHANGES = {
    "bytea": "case when length({0}) > 0 then set_byte({0}, 0, get_byte({0}, 0) # 1) else 'rot' end",
    "text": "concat({0}, 'rot')",
    "boolean": "{0} is not true",
}
FORGED_VALUES = {"bytea": "'sixteen bytes...'", "text": "'rot'", "boolean": "true"}


class RowFault(NamedTuple):
    table: str
    rows: str = "true"
    """The condition for the rows among which one is damaged."""
    column: str = ""
    """The column to change. By default any is changed, or the row is deleted."""


def damage_row(node, fault, rng):
    """Changes or deletes one row, or forges one in an empty table. Returns what it did."""
    table = fault.table
    columns = dict(query(node, COLUMNS, table))
    [(count,)] = query(node, f"select count(*) from {table} where {fault.rows}")
    if not count:
        assert fault.rows == "true", f"no row to damage: {fault}"
        tamper(
            node, f"insert into {table} values ({', '.join(FORGED_VALUES.get(kind, '1') for kind in columns.values())})"
        )
        return "a row forged"
    row = f"ctid = (select ctid from {table} where {fault.rows} offset {rng.randrange(count)} limit 1)"
    if table == "ledger_checkpoint":  # No node needs every checkpoint, so a deleted one is no damage.
        assert tamper(node, f"update {table} set note = 'rot' where {row}")
        return "note changed"
    column = fault.column or rng.choice([name for name in columns if name != "index"])
    if fault.column or rng.random() < 2 / 3:
        change = CHANGES.get(columns[column], "coalesce({0}, 0) + 1").format(column)
        with suppress(psycopg.IntegrityError):
            assert tamper(node, f"update {table} set {column} = {change} where {row}")
            return f"{column} changed"
    assert tamper(node, f"delete from {table} where {row}")
    return "a row deleted"


async def alarm_of(node):
    """Runs a scrub, and returns what the node then reports, or its last words if it has ended."""
    alarms = []

    async def has_answered():
        if not node.ledger_pid:
            alarms.append(node.log.read_text().rpartition("}\n")[2])
            return True
        with closing(node.client()) as client, suppress(Unavailable):
            alarms.extend((await client.scrub(node.number))["findings"])
            alarms.append((await client.status()).damage)
        return bool(alarms)

    await until(has_answered)
    return "\n".join(filter(None, alarms))


class RowChaos:
    def __init__(self, town, seed, say):
        self.town = town
        self.rng = random.Random(seed)
        self.say = say
        self.tallies = {}

    async def run(self, tables):
        if "ledger_tile" in tables:
            await self.fill_a_tile()
        faults = [RowFault(table) for table in self.rng.sample(tables, len(tables)) if table not in LOG_TABLES]
        strikes = [faults[start : start + TABLES_AT_ONCE] for start in range(0, len(faults), TABLES_AT_ONCE)]
        strikes += [[RowFault(table)] for table in tables if table in LOG_TABLES]
        self.rng.shuffle(strikes)
        for place, scheme in enumerate(SCHEMES):
            await self.hold_election(scheme, strikes[place :: len(SCHEMES)])
        assert (await self.town.audit()).passed

    async def fill_a_tile(self):
        node = self.town.cluster.nodes[0]
        vault = node.settings.vault()
        for number in range(TILE_ENTRIES):
            user = b"%016d" % number
            address = f"filler{number}@example.org"
            await submitted(
                node, encode_command(RegisterUser(user, user, vault.address_tag(address), address, b"hash"))
            )

    async def hold_election(self, scheme, strikes):
        town = self.town
        self.say(f"an election with the scheme {scheme}")
        voters = [await town.voter() for _ in ANSWERS]
        emails = [voter.account.email for voter in voters]
        if scheme == "mixnet":
            election, trustees = await open_mixnet(town, emails)
        else:
            election = await town.open_for(emails, scheme=scheme)
        casts = [
            await town.vote(voter, await voter.fetch_election(election), (answer,))
            for voter, answer in zip(voters, ANSWERS, strict=True)
        ]
        # The newest private part is a ballot, or in a mix-net the servers' key.
        kinds = "'BallotCast', 'NamedBallotCast', 'ElectionOpened'"
        await self.strike(
            RowFault("ledger_private", f"index = (select max(index) from ledger_entry where kind in ({kinds}))")
        )
        await self.strike(RowFault("ledger_entry", f"index = {self.rng.choice(casts)}"))
        for faults in strikes[::2]:
            await self.strike(*faults)
        if scheme == "mixnet":
            for trustee in trustees:
                await trustee.account.refresh()
            await count_mixnet(town, election, trustees)
        else:
            await town.counted(election)
        tally = (await town.attested(election))["tally"]
        assert tally["ballots"]["valid"] == len(voters), tally
        assert tally["questions"][0]["winners"] == [1], tally
        self.tallies[election] = tally
        await self.strike(RowFault("elections", f"election = '\\x{election.hex()}'", "tally"))
        for faults in strikes[1::2]:
            await self.strike(*faults)

    async def strike(self, *faults):
        town = self.town
        await town.organiser_account.refresh()
        await town.settled()
        node = self.rng.choice(town.cluster.nodes)
        damages = {fault.table: damage_row(node, fault, self.rng) for fault in faults}
        story = f"node {node.number}: " + ", ".join(f"{table} ({damage})" for table, damage in damages.items())
        if alarm := await alarm_of(node):
            remedy = re.search(r"`ballot node (\w+)`", alarm)
            assert remedy, f"{story}, and the alarm names no remedy: {alarm}"
            unnoticed = {*damages} - {*LOG_TABLES, *re.findall(r"\w+", alarm)}
            assert not (unnoticed and node.ledger_pid), f"{story}, and the alarm leaves out {unnoticed}: {alarm}"
            self.say(f"{story}; {remedy[1]}")
            status, output = await ballot_at(node, "node", remedy[1])
            assert status == 0, output
            if not node.ledger_pid:
                node.start_ledger()
        else:
            assert [*damages] == ["ledger_private"], f"{story}, and nothing noticed it"
            self.say(f"{story}; healed by itself")
        await self.check_repair(node)

    async def check_repair(self, node):
        town = self.town

        async def monitor_passes():
            return (await town.ask("GET", "/api/_diag/monitor", node=node.number - 1)).status == 200

        async def have_same_parts():
            parts = [await asyncio.to_thread(private_parts, member) for member in town.cluster.nodes]
            return parts[0] == parts[1] == parts[2]

        async def serves_results():
            paths = [f"/api/elections/{b64(election)}/results" for election in self.tallies]
            answers = [await town.ask("GET", path, town.organiser_account, node=node.number - 1) for path in paths]
            if any(answer.status == 503 for answer in answers):
                return False
            assert [answer.json["tally"] for answer in answers] == [*self.tallies.values()]
            return True

        for condition in (monitor_passes, have_same_parts, serves_results):
            await until(condition)
        assert not await alarm_of(node)
        await logs_agree(town.cluster.nodes)
        assert await town.agrees()


def run_row_chaos(seed, tables=(*SERVED_TABLES, *LOG_TABLES), say=print):
    """Damages each of the tables once, and for each scheme a ballot, its entry and the count. Raises AssertionError."""
    with contextmanager(running_town)(**FAILOVER) as town:
        town.run(RowChaos(town, seed, say).run(tables))
