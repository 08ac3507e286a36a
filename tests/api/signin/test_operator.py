"""Roles that the operator gives and takes on the machine, with `ballot operator` and `ballot up --organiser`."""

import subprocess
import sys

import pytest

from ballot.client.organiser import Organiser
from ballot.http.actions.trial_cluster import LocalState
from tests.support.town import FRUIT

# The shared town has the admins of other tests.
pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]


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
