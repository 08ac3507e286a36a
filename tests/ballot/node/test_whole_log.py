"""On a closed server, an admin reads the whole log with `ballot replay --admin`, and the operator exports it."""

import asyncio
import errno
import io
import json
import os
import stat
import subprocess
import sys
from unittest.mock import AsyncMock

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.replay.export.records import EndRecord, WithheldRecord, read_export
from tests.support.api.second_step import set_up_app
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import ballot_at
from tests.support.town import PASSWORD, running_town

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


@pytest.fixture
def node(town):
    return town.cluster.nodes[0]


@pytest.fixture
def replay(town, monkeypatch):
    async def run(*words, typed=""):
        loop = asyncio.get_running_loop()
        monkeypatch.setattr(
            "ballot.replay.reading.ask_code",
            lambda email: asyncio.run_coroutine_threadsafe(town.postbox.code(email), loop).result(),
        )
        arguments = ["replay", *map(str, words)]
        return await asyncio.to_thread(CliRunner().invoke, main, arguments, typed, catch_exceptions=False)

    return run


def is_whole(export):
    records = list(read_export(io.BytesIO(export)))
    return isinstance(records[-1], EndRecord) and not any(isinstance(record, WithheldRecord) for record in records)


async def test_an_admin_exports_audits_and_rebuilds_the_whole_log(town, node, replay, tmp_path):
    await town.open_for(["somebody@example.org"])
    login, file = ("--email", (await town.admin()).email, "--admin"), tmp_path / "whole.ballots"
    assert (await replay("export", node.url, file, *login)).exit_code == 0
    assert is_whole(file.read_bytes())
    audited = await replay("audit", node.url, "--workers", "1", "--json", *login)
    assert audited.exit_code == 0 and "withheld" not in json.loads(audited.stdout)
    await town.account()  # The node is now ahead of the file, by an entry that only admins read.
    for source in (file, node.url):
        rebuilt = await replay("rebuild", source, "--node", node.url, *login)
        assert rebuilt.exit_code == 0 and rebuilt.stdout.endswith("same\n"), rebuilt.output
    assert "UserRegistered" in (await replay("log", node.url, *login)).stdout


async def test_it_asks_for_password_and_second_step_and_again_after_a_wrong_code(town, node, replay, tmp_path):
    admin, file = await town.account(password=True), tmp_path / "whole.ballots"
    await town.cluster.grant(admin.email, "admin")
    app = await set_up_app(admin)
    words = ("export", node.url, file, "--email", admin.email, "--admin")
    refused = await replay(*words, typed="not the password\n")
    assert refused.exit_code == 3 and "signing in was refused" in refused.output and not file.exists()
    done = await replay(*words, typed=f"{PASSWORD}\nwröng\n{app.recovery_codes[0]}\n")
    assert done.exit_code == 0 and "neither the app's present code" in done.stderr, done.output
    assert PASSWORD not in done.output and is_whole(file.read_bytes())


async def test_without_the_flag_an_admin_gets_an_extract_and_a_rebuild_names_the_remedy(town, node, replay, tmp_path):
    admin, file = await town.account(password=True), tmp_path / "extract.ballots"
    await town.cluster.grant(admin.email, "admin")
    await town.open_for([admin.email])
    output = (await replay("export", node.url, file, "--email", admin.email)).stdout
    assert "(an extract)" in output and "every election that you may read" in output
    refused = await replay("rebuild", file)
    assert refused.exit_code == 3 and "--admin" in refused.output and "ballot operator export" in refused.output


async def test_somebody_who_is_no_admin_is_told_so_and_gets_no_extract(town, node, replay, tmp_path):
    member = await town.account()
    await town.open_for([member.email])
    refused = await replay("export", node.url, tmp_path / "file", "--email", member.email, "--admin")
    assert refused.exit_code == 3 and f"{member.email} is not an admin" in refused.output
    assert not list(tmp_path.iterdir())


async def test_the_flag_needs_an_address_and_stands_beside_every_email_option(node, replay):
    refused = await replay("audit", node.url, "--admin")
    assert refused.exit_code == 2 and "--email ADDRESS" in refused.output
    for command in ("audit", "export", "log", "rebuild", "receipt", "show", "test"):
        assert "--admin " in (await replay(command, "--help")).stdout


async def test_the_operator_exports_a_private_file_that_rebuilds_the_tables(town, node, replay, tmp_path):
    await town.open_for(["somebody@example.org"])
    file = tmp_path / "whole.ballots"
    file.write_bytes(b"an earlier export")
    file.chmod(0o644)
    status, output = await ballot_at(node, "operator", "export", str(file))
    assert status == 0 and output.startswith(f"{file}: {file.stat().st_size} bytes")
    assert is_whole(file.read_bytes())
    assert stat.S_IMODE(file.stat().st_mode) == 0o600 and list(tmp_path.iterdir()) == [file]
    assert (await replay("audit", file, "--workers", "1")).exit_code == 0
    assert (await replay("rebuild", file)).exit_code == 0


def test_the_operator_exports_to_standard_output(node):
    command = [sys.executable, "-m", "ballot", "operator", "export", "-"]
    assert is_whole(subprocess.run(command, env=node.environment, capture_output=True, check=True).stdout)


async def test_an_export_that_fails_leaves_the_earlier_file(node, tmp_path, monkeypatch):
    async def fills_the_disk(connect, last):
        yield b"a beginning"
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("ballot.node.exporting.stream_export", fills_the_disk)
    file = tmp_path / "whole.ballots"
    file.write_bytes(b"an earlier export")
    status, output = await ballot_at(node, "operator", "export", str(file))
    assert status == 1 and "No space left" in output
    assert file.read_bytes() == b"an earlier export" and list(tmp_path.iterdir()) == [file]


async def test_an_export_refuses_a_missing_folder_and_a_pipe(node, tmp_path):
    os.mkfifo(tmp_path / "pipe")
    for name, reason in (("missing/file", "is not a folder"), ("pipe", "is not a regular file")):
        status, output = await ballot_at(node, "operator", "export", str(tmp_path / name))
        assert status == 1 and reason in output


async def test_an_export_refuses_a_log_that_lacks_entries(node, tmp_path, monkeypatch):
    monkeypatch.setattr("ballot.node.exporting.exportable", AsyncMock(return_value=1_000_000))
    status, output = await ballot_at(node, "operator", "export", str(tmp_path / "file"))
    assert status == 1 and "entries are missing" in output and not list(tmp_path.iterdir())
