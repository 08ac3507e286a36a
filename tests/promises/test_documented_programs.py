"""The programs of the last release's manual work with today's server, unless the changelog names their file."""

import os
import sqlite3
import subprocess
from contextlib import closing, suppress

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.promises.documented.release import excuse_if_announced
from tests.support.api.accounts import create
from tests.support.drafting import winners
from tests.support.examples import check_election_example, check_readme_program, running, vote_by_example
from tests.support.manual import ROOT, Manual, code_blocks
from tests.support.readme import environment, folder, up  # noqa: F401
from tests.support.releases import RELEASE
from tests.support.source_tree import needs_git
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.extended, pytest.mark.in_process, pytest.mark.own_town, needs_git]

FRUIT = Question("Which fruit?", "plurality", ["Apple", "Pear"], 1)


@pytest.fixture(scope="module")
def manual(tmp_path_factory):
    return Manual.of_release(RELEASE, tmp_path_factory.mktemp("manual"))


async def test_the_program_of_the_readme(town, manual, tmp_path, request):
    excuse_if_announced(request, "README.md")
    await check_readme_program(town, manual, tmp_path)


async def test_the_whole_election(town, manual, request):
    excuse_if_announced(request, "examples/election.py")
    await check_election_example(town, manual)


async def test_the_vote_without_the_client(town, manual, request):
    excuse_if_announced(request, "examples/vote.py")
    election = await town.open_for(["di@example.org"], [FRUIT])
    status, output = await vote_by_example(town, "di@example.org", election, "Pear", manual.root / "examples/vote.py")
    assert status == 0, output
    await town.counted(election)
    assert winners(await town.organiser.results(election)) == [["Pear"]]


async def test_the_projection(town, manual, tmp_path, monkeypatch, request):
    excuse_if_announced(request, "examples/projection.py")
    monkeypatch.setenv("BALLOT_API_KEY", (await create(town.organiser_account, "read"))["key"])
    voter = await town.voter()
    election = await town.opened([voter])
    await town.vote(voter, election)

    def has_ballot():
        assert process.returncode is None
        with closing(sqlite3.connect(tmp_path / "turnout.db")) as database, suppress(sqlite3.OperationalError):
            return (b64(election.id), 1) in database.execute("select id, ballots from elections")

    async with running(town, manual.root / "examples/projection.py", folder=tmp_path) as process:
        await until(has_ballot)


async def test_the_organiser_with_asyncio(town, manual, monkeypatch, request):
    excuse_if_announced(request, "docs/reference/api-elections.md")
    monkeypatch.setenv("BALLOT_API_KEY", (await create(town.organiser_account, "manage"))["key"])
    [source] = code_blocks(manual.page("docs/reference/api-elections.md"), "python")
    async with running(town, "-c", source) as process:
        output, _ = await process.communicate()
    assert process.returncode == 0 and b"seats" in output, output.decode()


def test_the_tour_with_curl(manual, folder, tmp_path, request):  # noqa: F811
    excuse_if_announced(request, "docs/reference/api-tour.md")
    script = "".join(code_blocks(manual.page("docs/reference/api-tour.md"), "sh"))
    expected = [line.removeprefix("# ") for line in script.splitlines() if line.startswith("# ")]
    variables = environment(tmp_path) | {"DATA": str(folder), "PATH": f"{ROOT / '.venv/bin'}:{os.environ['PATH']}"}
    with up(folder, "--drills", "--public"):  # The upgrade step for programs that read the log without a login.
        tour = subprocess.run(
            ["bash", "-ec", script], cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=5 * PATIENCE_S
        )
    printed = iter(tour.stdout.splitlines())
    assert expected and all(line in printed for line in expected), tour.stdout + tour.stderr
