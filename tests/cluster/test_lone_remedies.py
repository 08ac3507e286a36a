"""A single server whose log is whole is never told to restore a backup, and each printed remedy works."""

import asyncio
from contextlib import suppress
from pathlib import Path

import psycopg
import pytest
from psycopg.conninfo import make_conninfo

from ballot.client.api import Refused
from ballot.ledger.errors import Unavailable
from ballot.ledger.format.base64url import b64
from ballot.ledger.store.diagnosis import LOG_TABLES
from tests.support.api.second_step import set_up_app
from tests.support.api.stored import query
from tests.support.ledgers import answers, ballot_at, refused, scrub, status
from tests.support.remedies import carry_out, last_words
from tests.support.tampering import damage_files, flip_bits, tamper, zero
from tests.support.town import refusal, running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def server():
    yield from running_town(nodes=1)


@pytest.fixture
def node(server):
    return server.cluster.nodes[0]


class Election:
    """An open election in which one of two voters has voted."""

    @classmethod
    async def begin(cls, server):
        self = cls()
        self.server = server
        self.voters = [await server.voter() for _ in range(2)]
        self.election = await server.opened(self.voters)
        self.path = f"/api/elections/{b64(self.election.id)}"
        await server.vote(self.voters[0], self.election)
        await server.settled()
        return self

    async def check_goes_on(self):
        await asyncio.to_thread(self.server.cluster.wait_ready)
        await self.server.vote(self.voters[1], self.election)
        await self.server.counted(self.election.id)
        assert await self.server.cast_count(self.election.id) == 2


async def harm_offline(node, harm, *relations):
    node.kill_ledger()
    await asyncio.to_thread(damage_files, node.postgres, harm, *relations)


async def alert_of(node, topic, words=""):
    """Waits for the alert, also through restarts of the ledger process."""
    alerts = {}

    async def is_raised():
        assert node.ledger_pid, node.log.read_text()[-2000:]
        with suppress(Unavailable):
            alerts.update((await status(node)).alerts)
        return topic in alerts and words in alerts[topic]

    await until(is_raised)
    return alerts[topic]


async def test_a_damaged_index_is_recreated_and_the_election_goes_on(server, node):
    election = await Election.begin(server)
    await harm_offline(node, flip_bits, "casts_name")
    node.start_ledger()
    process = node.ledger_pid
    await election.check_goes_on()
    assert "Check the disk" in await alert_of(node, "index", "casts_name")
    assert node.ledger_pid == process
    assert (await server.ask("GET", "/api/_diag/monitor")).status == 200


@pytest.mark.extended
async def test_the_indexes_of_the_log_are_recreated_too(server, node):
    election = await Election.begin(server)
    indexes = ["ledger_state_pkey", "ledger_entry_pkey", "ledger_private_pkey", "ledger_checkpoint_pkey"]
    await harm_offline(node, Path.unlink, *indexes)
    node.start_ledger()
    await election.check_goes_on()
    assert (await scrub(node))["findings"] == []


@pytest.mark.extended
async def test_an_index_that_a_page_meets_is_recreated_while_the_node_runs(server, node):
    election = await Election.begin(server)
    await harm_offline(node, flip_bits, "derived_pkey")
    node.start_ledger()
    await answers(node)
    run = (await status(node)).run_id
    await election.check_goes_on()

    async def has_results():
        answer = await server.ask("GET", f"{election.path}/results", server.organiser_account)
        assert b"backup" not in answer.body and b"reached" not in answer.body
        return answer.status == 200

    await until(has_results)
    await alert_of(node, "index", "derived_pkey")
    assert (await status(node)).run_id == run


async def test_the_missing_file_of_a_table_names_the_rebuild(server, node):
    election = await Election.begin(server)
    await harm_offline(node, Path.unlink, "roll")
    node.start_ledger()
    alarm = await alert_of(node, "tables", "the table roll is damaged")
    assert "backup" not in alarm

    async def api_names_it():
        answer = await server.ask("GET", f"{election.path}/roll", server.organiser_account)
        return answer.json["detail"] == alarm

    await until(api_names_it)
    await carry_out(node, alarm)
    await election.check_goes_on()


@pytest.mark.extended
async def test_a_rebuild_replaces_every_table_outside_the_log(server, node):
    await (await Election.begin(server)).check_goes_on()
    election = await Election.begin(server)
    tables = {name for (name,) in query(node, "select tablename from pg_tables where schemaname = 'public'")}
    await harm_offline(node, Path.unlink, *tables - LOG_TABLES)
    alarm = await last_words(node)
    assert "backup" not in alarm
    assert "may lack rows" not in await carry_out(node, alarm)
    node.start_ledger()
    await election.check_goes_on()
    assert (await scrub(node))["findings"] == []


@pytest.mark.extended
async def test_a_lost_record_of_an_erasure_names_the_rebuild(server, node):
    await (await Election.begin(server)).check_goes_on()
    await server.settled()
    assert tamper(node, "delete from ledger_erased")
    [alarm] = (await scrub(node))["findings"]
    await carry_out(node, alarm)
    assert (await status(node)).alerts.keys() <= {"index"}
    await asyncio.to_thread(server.cluster.wait_ready)


async def test_a_damaged_state_file_is_replaced_if_the_log_is_whole_and_no_copy(server, node):
    election = await Election.begin(server)
    assert "is not damaged" in await refused(node, "rebuild", "--state-file")
    node.kill_ledger()
    zero(node.settings.state_file)
    alarm = await last_words(node)
    assert "backup" not in alarm
    flip = "update ledger_entry set public = set_byte(public, 0, get_byte(public, 0) # 1) where index = 3"
    tamper(node, flip)
    assert "damaged at entry 3" in await refused(node, "rebuild", "--state-file", typed="y\n")
    tamper(node, flip)
    assert "nothing was changed" in await refused(node, "rebuild", "--state-file", typed="n\n")
    assert not any(node.settings.state_file.read_bytes())
    await carry_out(node, alarm, typed="y\n")
    node.start_ledger()
    await election.check_goes_on()


@pytest.mark.extended
async def test_an_empty_state_file_gives_a_warning(server, node):
    warning = "the state file is missing or empty"
    node.kill_ledger()
    assert warning not in node.log.read_text()
    node.settings.state_file.write_bytes(b"")
    node.start_ledger()
    await asyncio.to_thread(server.cluster.wait_ready)
    assert warning in node.log.read_text()


@pytest.mark.extended
async def test_postgres_ends_no_session_of_a_node_for_being_idle(server, node):
    superuser = make_conninfo(node.postgres.dsn, user="postgres")
    with psycopg.connect(superuser, autocommit=True) as connection:
        connection.execute("alter role ballot set idle_session_timeout = '20ms'")
        try:
            node.kill_ledger()
            node.start_ledger()
            await asyncio.to_thread(server.cluster.wait_ready)
            run = (await status(node)).run_id
            await (await Election.begin(server)).check_goes_on()
            assert (await status(node)).run_id == run
            assert query(node, "show idle_session_timeout") == [("0",)]
        finally:
            connection.execute("alter role ballot reset idle_session_timeout")


@pytest.mark.extended
async def test_an_account_whose_second_step_is_lost_stays_closed_until_the_operator_turns_that_off(server, node):
    owner = await server.account()
    await server.cluster.grant(owner.email, "admin")
    app = await set_up_app(owner)
    await server.settled()
    [(index,)] = query(node, "select second_step_at from accounts where user_id = %s", owner.id)
    flip = f"update ledger_private set sealed = set_byte(sealed, 0, get_byte(sealed, 0) # 1) where index = {index}"
    node.kill_ledger()
    tamper(node, flip)
    exit_status, output = await ballot_at(node, "node", "rebuild")
    node.start_ledger()
    await answers(node)
    assert await refusal(owner.sign_in()) == "SecondStepNeeded"
    assert not exit_status and owner.email in output and "`ballot operator disable-second-step" in output

    for code in (app.code(), app.recovery_codes[0]):
        owner.api.ask_second_step = lambda _, code=code: asyncio.sleep(0, code)
        with pytest.raises(Refused, match="ballot operator disable-second-step"):
            await owner.sign_in()
    exit_status, output = await ballot_at(node, "operator", "disable-second-step", owner.email)
    assert not exit_status, output
    await server.settled()
    await owner.sign_in()
    assert owner.roles == ["admin"]
    tamper(node, flip)
    assert (await scrub(node))["findings"] == []
