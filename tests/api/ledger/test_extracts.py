"""What each caller gets of the log on a server with default settings, and that an honest one raises no false alarm."""

import asyncio
import io
from contextlib import aclosing
from types import SimpleNamespace

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.replay.export.records import EntryRecord, WithheldRecord, read_export, read_record
from ballot.replay.rebuild.memory import entries_of
from ballot.voting.extracts import SHARED_KINDS
from tests.support import node, scripting
from tests.support.api.streams import stream
from tests.support.auditing import audited
from tests.support.both_audits import told
from tests.support.coded import Coded, in_days, signed_in
from tests.support.drafting import Committee, contest
from tests.support.extracts import download_extract
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.restoring import back_up_town, restore_town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

CHAIR = contest("Chair", "Ada", "Bo")
TIED_CHAIR = contest("Chair", "Ada", "Bo", rules={"ties": "open"})


@pytest.fixture(scope="module")
def server():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


@pytest.fixture(scope="module")
def admin(server):
    return server.run(server.admin())


@pytest.fixture
def committee(server):
    return server.run(Committee.of(server))


async def audited_elections(server, account, election=""):
    """Audits the account's extract in both languages, and returns its elections by their ids."""
    data = await download_extract(server, account, election)
    report = await asyncio.to_thread(audited, data)
    assert report.passed, report.findings
    with node.running_verifier() as verify:
        assert told(await asyncio.to_thread(verify, data, None, ())) == told(report.to_json())
    return {b64(bytes.fromhex(vote.election)): vote for vote in report.elections}


async def test_the_readers_of_interleaved_elections_each_audit_their_own_as_an_admin_does(server, committee, admin):
    board = await Committee.of(server)
    voter = await server.voter()
    mixed, trustees = await open_mixnet(server, [voter.account.email], n=1)
    first, dismissal = await committee.opened(contests=[TIED_CHAIR]), await board.opened(contests=[CHAIR])
    meeting = await board.meeting()
    motion = await board.add_vote(meeting, contests=[CHAIR])
    blind = await server.open_for([voter.account.email])
    await motion.open()
    for election in (mixed, blind):
        await server.vote(voter, await voter.fetch_election(election))
    await first.count({"Ada": 3, "Bo": 3})
    corrected = await dismissal.make("/reissue", title="Corrected")
    second = await first.make("/second-round", closes_at=in_days(3).isoformat())
    await second.open()
    for vote in (motion, corrected, second):
        await vote.count({"Ada": 5, "Bo": 2})
    await asyncio.gather(count_mixnet(server, mixed, trustees), server.counted(blind))
    await server.settled()

    whole = await audited_elections(server, admin)
    families = [
        (voter.account, "", {b64(mixed), b64(blind)}),
        (trustees[0].account, "", {b64(mixed)}),
        (committee.voters[0], first.id, {first.id, second.id}),
        (board.voters[0], "", {dismissal.id, corrected.id, motion.id}),
        (board.voters[0], corrected.id, {dismissal.id, corrected.id}),
        (admin, motion.id, {motion.id}),
    ]
    for account, election, family in families:
        extract = await audited_elections(server, account, election)
        assert extract.keys() == family
        assert {name: vote.outcomes for name, vote in extract.items()} == {
            name: whole[name].outcomes for name in family
        }
        data = await download_extract(server, account, election)
        assert not [name for name in whole.keys() - family if unb64(name) in data]

    entries = list(entries_of(read_export(io.BytesIO(await download_extract(server, admin)))))
    assert [entry for entry in entries if bool(entry.labels) == (entry.kind in SHARED_KINDS)] == []


async def test_a_round_whose_opening_was_taken_back_raises_no_false_alarm(server, committee):
    first = await committee.opened(contests=[TIED_CHAIR])
    await first.count({"Ada": 3, "Bo": 3})
    second = await first.make("/second-round", opens_at=in_days(1).isoformat(), closes_at=in_days(3).isoformat())
    await second.open()
    await server.organiser.back_to_draft(unb64(second.id))
    for election in (first.id, second.id):
        assert (await audited_elections(server, server.organiser_account, election)).keys() == {first.id, second.id}


async def test_a_download_continues_at_any_entry_and_tells_when_the_family_has_grown(server, committee):
    meeting, reader = await committee.meeting(), committee.voters[0]
    await committee.opened(contests=[CHAIR])
    data = await download_extract(server, reader, meeting)
    entries = [record for record in read_export(io.BytesIO(data)) if isinstance(record, EntryRecord | WithheldRecord)]
    path = f"/api/ledger/export?election={meeting}"
    name = (await server.ask("GET", path, reader)).headers["Ledger-Extract"]
    for index in (2, len(entries) - 1):
        rest = await server.ask("GET", f"{path}&from={index}", reader)
        assert read_record(io.BytesIO(rest.body), 1) == entries[index - 1] and rest.headers["Ledger-Extract"] == name
    size = (await server.ask("GET", f"/api/ledger/export/size?election={meeting}", reader)).json
    assert 0.5 < size["bytes"] / len(data) < 2

    await committee.add_vote(meeting, contests=[CHAIR])
    await server.caught_up()
    assert (await server.ask("GET", path, reader)).headers["Ledger-Extract"] != name


async def test_pages_and_lists_withhold_the_same_entries_as_the_export(server, committee, admin):
    vote, other = await committee.opened(contests=[CHAIR]), await (await Committee.of(server)).opened(contests=[CHAIR])
    reader, first = committee.voters[0], (await vote.get())["opened_at"]
    records = read_export(io.BytesIO(await download_extract(server, reader)))
    records = [record for record in records if isinstance(record, EntryRecord | WithheldRecord)]
    shown = [index for index, record in enumerate(records, 1) if isinstance(record, EntryRecord) and index >= first]

    page = await server.ask("GET", f"/api/ledger/entries?from={first}&to={len(records)}", reader)
    assert [entry["index"] for entry in page.json["entries"] if "public" in entry] == shown
    assert unb64(page.json["entries"][-1]["leaf"]) == records[-1].leaf and page.json["extract"]
    assert "private" in page.headers["Cache-Control"]
    events = (await server.ask("GET", f"/api/ledger/events?from={first}", reader)).json["events"]
    assert [event["index"] for event in events if event["index"] <= len(records)] == shown
    newest = (await server.ask("GET", "/api/ledger/events?kind=ElectionOpened&before=999999&limit=1", reader)).json
    assert ([event["index"] for event in newest["events"]], newest["next"]) == ([first], None)

    foreign = (await other.get())["opened_at"]
    paths = [f"entry?index={foreign}", f"events/{foreign}"]
    paths += [f"{route}?election={other.id}" for route in ("entries", "events", "export", "export/size")]
    for path in paths:
        answers = [await server.ask("GET", f"/api/ledger/{path}", account) for account in (None, reader, admin)]
        assert [answer.status for answer in answers] == [401, 403, 200], path


async def test_a_published_election_is_audited_without_a_login_but_only_by_its_id(server, committee):
    vote = await committee.opened(contests=[CHAIR])
    await vote.count({"Ada": 5, "Bo": 2})
    await server.organiser.change_audience(unb64(vote.id), "everyone")
    try:
        assert (await audited_elections(server, None, vote.id)).keys() == {vote.id}
        for route in ("export", "entries", "events"):
            assert (await server.ask("GET", f"/api/ledger/{route}")).status == 401
    finally:
        await server.organiser.change_audience(unb64(vote.id), "signed-in")


async def test_a_change_of_dates_needs_no_login_but_the_eid(server, committee):
    vote = await committee.opened(contests=[CHAIR], closes_at=in_days(1).isoformat())
    await server.organiser.move_deadline(unb64(vote.id), in_days(2))
    await server.caught_up()
    sign_in, opened_at = await vote.get("/sign-in"), (await vote.get())["opened_at"]
    moved_at, eid = sign_in["date_changes"][0]["index"], f"&eid={sign_in['eid']}"
    requests = [(moved_at, eid), (moved_at, ""), (moved_at, f"&eid={b64(bytes(32))}"), (opened_at, eid)]
    answers = [await server.ask("GET", f"/api/ledger/entries?from={index}&to={index}{key}") for index, key in requests]
    assert [answer.status for answer in answers] == [200, 401, 401, 401]


async def test_a_voting_code_gets_only_its_own_election(server, committee):
    coded = await Coded.opened(server)
    await committee.opened(contests=[CHAIR])
    holder = SimpleNamespace(api=await signed_in(server, coded.voter_key(coded.voters[0])))
    assert (await audited_elections(server, holder)).keys() == {b64(coded.id)}


async def test_a_stream_begins_to_show_an_election_that_its_reader_joins(server, committee):
    reader = committee.voters[0]
    first = await committee.opened(contests=[CHAIR])
    events = stream(server, f"/api/ledger/events?kind=ElectionOpened&from={(await first.get())['opened_at']}", reader)
    async with asyncio.timeout(PATIENCE_S):
        waiting = asyncio.ensure_future(collect(events, 2))
        await (await Committee.of(server)).opened(contests=[CHAIR])
        later = await committee.opened(contests=[CHAIR])
        assert (await waiting)[-1]["fields"]["election"] == later.id


async def test_a_stream_stops_showing_other_elections_once_its_reader_is_no_admin(server, committee, admin):
    reader = committee.voters[0]
    await server.cluster.grant(reader.email, "admin")
    first = await committee.opened(contests=[CHAIR])
    events = stream(server, f"/api/ledger/events?kind=ElectionOpened&from={(await first.get())['opened_at']}", reader)
    async with asyncio.timeout(PATIENCE_S):
        await anext(events)
        await admin.api.ask("DELETE", f"/api/users/{(await reader.me())['id']}/roles/admin")
        await (await Committee.of(server)).opened(contests=[CHAIR])
        later = await committee.opened(contests=[CHAIR])
        assert [event["fields"]["election"] for event in await collect(events, 1)] == [later.id]


async def collect(events, count):
    async with aclosing(events):
        return [(await anext(events))[1] for _ in range(count)]


def test_a_script_audits_and_follows_its_own_elections(server, tmp_path):
    address = scripting.new_address(server)
    club = scripting.organiser(server)
    election = scripting.open_lunch(club, [address])
    scripting.open_lunch(club, [scripting.new_address(server)])
    member = scripting.member(server, address, tmp_path / "wallet")
    member.vote(election, ["Apple"])
    outcomes = scripting.audited_results(club, election).outcomes
    assert member.audit(election) == outcomes
    openings = member.events(kinds=["ElectionOpened"], follow=False)
    assert [event.fields["election"] for event in openings] == [election]
    assert "TallyPublished" in [event.kind for event in member.events(election=election, follow=False)]


async def test_an_erasure_and_a_restore_raise_no_false_alarm(server, committee):
    leaver = await server.account(password=True)
    vote = await committee.draft(contests=[CHAIR])
    await server.organiser.upload_roll(unb64(vote.id), [leaver.email])
    await vote.open()
    await vote.count({"Ada": 5, "Bo": 2})
    leaver.api.index = server.organiser_account.api.index
    assert await leaver.erase() is None
    backup = await back_up_town(server)
    await committee.opened(contests=[CHAIR])
    await restore_town(server, backup, pause=False)
    later = await committee.opened(contests=[CHAIR])
    assert (await audited_elections(server, committee.voters[0])).keys() == {vote.id, later.id}
