"""Every drill runs over the API against real nodes with a closed log, and only where it may."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import psycopg
import pytest

from ballot.client.account import Account
from ballot.drills.runner import DRILLS
from ballot.node.exporting import save_export
from ballot.replay.audit.run import audit
from ballot.replay.export.source import open_source
from tests.support.town import FAILOVER, Town, running_town
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.core]

# Shorter first, and the one that ends a leader last.
IN_TURN = sorted(DRILLS, key=lambda name: name == "failover")


@asynccontextmanager
async def restarted(town: Town) -> AsyncIterator[None]:
    """What an orchestrator does meanwhile: starts again whatever ended."""

    async def revive() -> None:
        while True:
            await asyncio.sleep(0.5)
            await asyncio.to_thread(town.cluster.revive)

    reviving = asyncio.create_task(revive())
    try:
        yield
    finally:
        reviving.cancel()
        await asyncio.to_thread(town.cluster.wait_ready)


@pytest.fixture(scope="module")
def town() -> Iterator[Town]:
    yield from running_town(**FAILOVER, BALLOT_DRILLS="1", BALLOT_MEMBERS_ONLY="1")


@pytest.fixture(scope="module")
def admin(town: Town) -> Account:
    return town.run(town.admin())


async def run_drill(town: Town, account: Account, name: str, **options: bool) -> dict[str, Any]:
    """One try at the first node: a drill takes longer than a client of the library waits."""
    return dict((await town.ask("POST", f"/api/_diag/drills/{name}", account, options)).json)


async def test_drills_are_for_admins_and_not_while_an_election_is_open(town: Town, admin: Account) -> None:
    election = await town.opened([await town.voter()])
    for account, name, refusal in (
        (town.organiser_account, "login", "RoleMissing"),
        (admin, "login", "ElectionRunning"),
        (admin, "sabotage", "UnknownDrill"),
    ):
        assert (await run_drill(town, account, name))["refusal"] == refusal
    await town.organiser.close(election.id)
    listed = (await admin.api.ask("GET", "/api/_diag/drills")).json()
    assert listed == {"enabled": True, "drills": list(DRILLS)}


def open_elections(town: Town) -> set[bytes]:
    """From the table, because the API lists a drill's election to nobody but the drill's own organiser."""
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        return {election for (election,) in connection.execute("select election from elections where status = 'open'")}


@pytest.mark.parametrize("name", IN_TURN)
async def test_the_drill_passes_and_leaves_no_election_open(town: Town, admin: Account, name: str) -> None:
    await town.caught_up()
    before = open_elections(town)
    async with restarted(town):
        report = await run_drill(town, admin, name, force=True)
    seen = "; ".join(f"{step['what']}: {step['saw']}" for step in report["steps"])
    assert report["passed"], seen
    assert all(step["ok"] for step in report["steps"])
    assert len(report["steps"]) >= 4, seen
    await until(lambda: open_elections(town) <= before)
    assert b"@drill.invalid" not in (await admin.api.ask("GET", "/api/roles?consistency=linearizable")).body


async def test_what_the_drills_wrote_passes_the_audit(town: Town, tmp_path: Path) -> None:
    await town.all_applied()
    await town.log().checkpoint(town.organiser_account.api.index)
    await asyncio.to_thread(save_export, town.cluster.nodes[0].settings, tmp_path / "export")
    report = await asyncio.to_thread(audit, open_source(tmp_path / "export"), workers=1)
    assert report.passed, report.findings
