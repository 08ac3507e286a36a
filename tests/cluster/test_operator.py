"""Roles that the operator gives and takes on the machine, with `ballot operator` and `ballot up --organiser`."""

import subprocess
import sys

import pytest

from ballot.client.organiser import Organiser
from ballot.http.actions.trial_cluster import LocalState
from tests.support.town import FRUIT, running_town

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def town(tmp_path_factory):
    """One of its own, because the shared one has the admins of other tests."""
    yield from running_town(nodes=1, BALLOT_LOCAL=str(tmp_path_factory.mktemp("local")))


async def test_withdrawing_the_last_admin_warns_and_still_succeeds(town):
    def withdraw(email):
        command = [sys.executable, "-m", "ballot", "operator", "withdraw", email, "admin"]
        environment = town.cluster.nodes[0].environment
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60, check=True).stderr

    first, last = await town.admin(), await town.admin()
    assert withdraw(first.email) == ""
    assert "no admin left" in withdraw(last.email)


async def test_the_expected_organiser_has_the_role_from_the_first_request(town):
    LocalState(town.cluster.nodes[0].settings.local).expect_organiser("Ada@example.org")
    ada, bob = await town.account("ada@example.org", password=True), await town.account()
    assert await Organiser(ada.api).draft("First", [FRUIT])
    assert (await bob.api.ask("GET", "/api/auth/me")).json()["roles"] == []
