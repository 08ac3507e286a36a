"""What a node tells its admins and their uptime monitor."""

import shutil
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace

import msgspec
import pytest

from ballot.drills.runner import Drills
from ballot.http.app import OPERATIONS
from ballot.http.routes.diag import Diagnosis, DiagnosisIndex, Health, Locks
from ballot.http.services import Services
from ballot.http.views.host import HostProblem, HostView
from ballot.ledger.members.summary import summary_of
from tests.support.node_status import node_status
from tests.support.services import StubLedger, ask, make_deps, refuses

READY = Health("ready", 1, "leader", 1, 1, 1, 1, True)


async def test_without_redis_a_node_answers_and_says_that_it_is_failing():
    diagnosis = Diagnosis(Services(make_deps(StubLedger())))
    assert await diagnosis.locks() == Locks(enabled=True, failing=True, held=[], filled=0.0)


def test_anybody_can_list_the_checks():
    listed = ask("GET", "/api/_diag").json
    checks = {check["path"].removeprefix("/api/_diag/"): check["who"] for check in listed["checks"]}
    assert checks.items() >= {"monitor": "anyone", "cluster": "admin", "mail": "admin", "host": "admin"}.items()
    assert listed["drills"] == []


async def test_drills_are_listed_where_they_are_enabled():
    index = DiagnosisIndex(Services(replace(make_deps(StubLedger()), drills=Drills)), OPERATIONS)
    assert "/api/_diag/drills/failover" in [drill.path for drill in (await index.diagnostic_routes()).drills]


@pytest.mark.cluster
async def test_the_monitor_fails_when_nobody_can_sign_in_vote_or_be_alarmed(redis, no_redis, tmp_path, monkeypatch):
    alerts = {}

    class ReadyNode(Diagnosis):
        async def _readiness(self, status):
            return READY

        async def _status(self):
            return node_status()

        async def _members(self, status):
            return [summary_of(2, node_status(alerts=alerts), voter=True)]

    def monitor(problem="disk", redis=redis, logins=None):
        host = HostView(datetime.now(UTC), True, 1, 2, None, None, 0, "", [HostProblem(problem, "detail")])
        (file := tmp_path / "status.json").write_bytes(msgspec.json.encode(host))
        deps = replace(make_deps(StubLedger(), status_file=file), redis=redis, logins=logins)
        return ReadyNode(Services(deps)).monitor()

    assert await monitor() == READY  # The disk is only nearly full.
    for fault in ({"problem": "site"}, {"problem": "alarm"}, {"redis": no_redis}, {"logins": no_redis}):
        with refuses("Unavailable"):
            await monitor(**fault)
    alerts["stalled"] = "at entry 11"
    with refuses("Unavailable"):
        await monitor()
    alerts.clear()
    monkeypatch.setattr(shutil, "disk_usage", lambda path: SimpleNamespace(free=0))
    with refuses("Unavailable"):
        await monitor()
