"""Lists, single events and streams name what happened, where an event is recorded under another's kind."""

import asyncio
from contextlib import aclosing

import pytest

from ballot.client.api import Api
from ballot.client.events import events
from ballot.ledger.format.base64url import unb64
from ballot.voting.leader import voters_erasure
from tests.support import node
from tests.support.auditing import run
from tests.support.coded import in_days
from tests.support.drafting import Committee, contest
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

EVENTS = "/api/ledger/events"
UNOPPOSED = [contest("Chair", "Ada", unopposed=True)]


@pytest.fixture(scope="module")
def committee(town):
    return town.run(Committee.of(town))


async def listed(town, query):
    await town.export()
    return (await town.ask("GET", f"{EVENTS}?{query}")).json["events"]


async def meanings(town, kinds, election):
    return [event.get("meaning") for event in await listed(town, f"kind={kinds}&election={election}")]


async def test_a_conclusion_and_the_archive_keep_their_meaning_through_an_erasure(town, committee, monkeypatch):
    vote = await committee.draft(contests=UNOPPOSED)
    await vote.post("/conclude")
    await committee.ask("PUT", f"/elections/{vote.id}/archive", {})
    await committee.ask("DELETE", f"/elections/{vote.id}/archive")
    monkeypatch.setattr(voters_erasure, "WAIT_DAYS", 0)
    await vote.post("/erasure")
    event_meanings = await meanings(town, "ElectionCancelled,RecordsKept,VotersErased", vote.id)
    assert event_meanings == ["ElectionConcluded", "ArchiveChanged", "ArchiveChanged", None]

    stream = events(Api(town.line), kinds=["ElectionCancelled"], election=unb64(vote.id))
    async with asyncio.timeout(PATIENCE_S), aclosing(stream):
        event = await anext(stream)
    whole = (await town.ask("GET", f"{EVENTS}/{event['index']}")).json
    assert event["meaning"] == whole["meaning"] == "ElectionConcluded"


async def test_a_branding_has_a_meaning_and_a_role_has_none(town):
    admin = await town.admin()
    await admin.api.ask("PUT", "/api/branding", {"name": "The Choir"})
    await town.export(admin.api.index)
    *grants, branding = await listed(town, "kind=RoleGranted")
    assert branding["meaning"] == "BrandingSet"
    assert grants and not any("meaning" in grant for grant in grants)


async def test_a_cancellation_a_deleted_draft_and_a_date_for_the_records_have_none(town, committee):
    cancelled = await committee.opened(contests=[contest("Chair", "Ada", "Bo")])
    await committee.ask("PUT", f"/elections/{cancelled.id}/retention", {"until": in_days(30).isoformat()})
    await town.organiser.cancel(unb64(cancelled.id))
    assert await meanings(town, "RecordsKept,ElectionCancelled", cancelled.id) == [None, None]
    deleted = await committee.draft(contests=UNOPPOSED)
    await committee.ask("DELETE", f"/elections/{deleted.id}")
    assert await meanings(town, "ElectionCancelled", deleted.id) == [None]


async def test_no_audit_calls_the_unopposed_vote_of_a_meeting_cancelled(town, committee, tmp_path):
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, contests=UNOPPOSED)
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    await until(lambda: meanings(town, "ElectionCancelled", vote.id))
    assert await meanings(town, "ElectionCancelled", vote.id) == [None]

    export = tmp_path / "export"
    export.write_bytes(await town.export())
    election = unb64(vote.id).hex()
    printed = await asyncio.to_thread(run, "audit", export, "--workers", 1)
    assert f"{election} (ended without being opened)" in printed.stdout
    [report] = await asyncio.to_thread(node.audits, [export])
    assert {audited["election"]: audited.get("ending") for audited in report["elections"]}[election] == "unopened"
