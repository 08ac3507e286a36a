"""A restore ends the mix-net elections that it may have lost a part of, and all API keys."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from ballot.ledger.format.base64url import b64
from ballot.node.recover import recover
from ballot.node.settling import finish_recovery
from tests.support.mix_town import open_mixnet
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture
def lone_town():
    yield from running_town(nodes=1)


def test_a_restore_cancels_and_repeats_an_election_that_waits_for_its_trustees(lone_town):
    town, [node] = lone_town, lone_town.cluster.nodes

    async def scene():
        voter = await town.voter()
        election, _ = await open_mixnet(town, [voter.account.email], n=1, title="Board")
        await town.vote(voter, await voter.fetch_election(election))
        await town.organiser.close(election)
        wanted = {"name": "Nightly", "scope": "manage", "expires_at": (datetime.now(UTC) + timedelta(1)).isoformat()}
        key = (await town.organiser_account.api.ask("POST", "/api/api-keys", wanted)).json()
        script = {"Authorization": f"Bearer {key['key']}"}
        assert (await town.ask("GET", "/api/elections", **script)).status == 200
        node.kill_ledger()
        node.settings.node_settings().state_file.unlink()
        await recover(node.settings, force=True, confirm=lambda forecast: True, restored=True)
        report = "\n".join(await finish_recovery(node.settings))
        assert '"Board" is cancelled, because it may have been counted after the backup' in report
        node.start_ledger()
        await asyncio.to_thread(town.cluster.wait_ready)
        assert "All API keys have ended (1)" in report
        assert (await town.ask("GET", "/api/elections", **script)).json["refusal"] == "ApiKeyEnded"

        async def is_erased():
            return "PrivateErased" in {entry.kind for entry in await town.entries()}

        await until(is_erased)
        copy, first = (await town.organiser_account.api.ask("GET", "/api/elections")).json()["elections"]
        assert (first["id"], first["status"]) == (b64(election), "cancelled")
        assert (copy["status"], copy["scheme"], copy["trustees"][0]["status"]) == ("draft", "mixnet", "invited")
        assert (first["after_restore"], copy["after_restore"]) == ("cancelled", "repeat")
        assert (await town.audit()).passed

    town.run(scene())
