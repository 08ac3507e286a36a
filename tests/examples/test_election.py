"""examples/election.py prints what its README says. It audits the whole log, so it has a town of its own."""

import re

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.examples import EXAMPLES, running, vote_by_example

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

PROGRAM = EXAMPLES / "election.py"


async def new_organiser(town):
    """Returns her address. She has no password, like the first organiser of `make up`."""
    account = await town.account()
    await town.cluster.grant(account.email, "organiser")
    return account.email


async def test_it_ends_with_the_audited_result(town):
    [ending] = re.findall(r"```text\n(.*?)```", (EXAMPLES / "README.md").read_text(), re.DOTALL)
    async with running(town, PROGRAM, await new_organiser(town)) as process:
        output, _ = await process.communicate()
    assert output.decode().endswith(ending), output.decode()
    assert process.returncode == 0


async def test_it_waits_for_a_guest_who_votes_with_the_other_example(town):
    async with running(town, PROGRAM, await new_organiser(town), "di@example.org") as process:
        printed = await process.stdout.readuntil(b"Press Enter")
        election = unb64(re.search(r"id is (\S+)", printed.decode())[1])
        await vote_by_example(town, "di@example.org", election, "Pear")
        output, _ = await process.communicate(b"\n")
    assert "Valid ballots: 4 of 4.\nWhich fruit? Pear wins with 3 votes" in output.decode()
