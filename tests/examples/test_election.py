"""examples/election.py prints what its README says. Its server keeps the log closed, as by default."""

import re

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.examples import (
    EXAMPLES,
    check_election_example,
    check_readme_program,
    new_organiser,
    running,
    vote_by_example,
)
from tests.support.in_process import InProcessCluster
from tests.support.manual import Manual
from tests.support.town import running_town

pytestmark = pytest.mark.cluster

PROGRAM = EXAMPLES / "election.py"


@pytest.fixture(scope="module")
def town(tmp_path_factory):
    local = str(tmp_path_factory.mktemp("local"))
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_LOCAL=local)


async def test_it_ends_with_the_audited_result(town):
    await check_election_example(town, Manual())


async def test_it_waits_for_a_guest_who_votes_with_the_other_example(town):
    async with running(town, PROGRAM, await new_organiser(town), "di@example.org") as process:
        printed = await process.stdout.readuntil(b"Press Enter")
        election = unb64(re.search(r"id is (\S+)", printed.decode())[1])
        await vote_by_example(town, "di@example.org", election, "Pear")
        output, _ = await process.communicate(b"\n")
    assert "Ballots: 4.\nWhich fruit? Pear\n" in output.decode()


async def test_the_program_in_the_readme_prints_what_its_comment_says(town, tmp_path):
    await check_readme_program(town, Manual(), tmp_path)
