"""The page /log/ shows events as they arrive, verifies them, and reveals no voter."""

import base64
import json

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.entry import encode_map, seal
from ballot.replay.rebuild.memory import entries_of
from tests.support import golden, node
from tests.support.coded import in_days
from tests.support.drafting import Committee, contest
from tests.support.pages.chair import look
from tests.web.console import signed_in
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_a_vote_appears_verified_on_its_elections_timeline(pages):
    town = pages.town
    voters = [await town.voter() for _ in range(2)]
    election = await town.open_for([voter.account.email for voter in voters], title="Dues", audience="everyone")
    async with pages.at(f"/e/#{b64(election)}", "phone") as page:
        await page.get_by_role("link", name="Timeline").click()
        await expect(page.get_by_text("Server 1 leads in term")).to_be_visible()
        await expect(page.locator("h1")).to_have_text("Dues")
        await town.vote(voters[0], await voters[0].fetch_election(election))
        await page.locator(".run > .row", has_text="1 ballot").get_by_text("✓ Verified").click()
        await page.locator(".run").get_by_text("CredentialIssued").last.click()
        await expect(page.locator("dt:text-is('voter') + dd")).to_have_text("not shown here")
        await expect(page.locator(".proof")).to_contain_text("node1")
        assert await flaws(page) == []

        await town.vote(voters[1], await voters[1].fetch_election(election))
        await page.get_by_role("button", name="new event").click()
        await expect(page.locator(".run")).to_contain_text("2 ballots")
        await page.get_by_role("combobox", name="Kind of event").select_option("milestones")
        await expect(page.locator(".chain > li").first).to_contain_text("ElectionOpened")


@pytest.fixture(scope="module")
def concluded(town):
    """The id of an election that was won unopposed, and is archived."""

    async def conclude():
        committee = await Committee.of(town)
        vote = await committee.draft(title="Chair", contests=[contest("Chair", "Ada", unopposed=True)])
        await vote.post("/conclude")
        await committee.ask("PUT", f"/elections/{vote.id}/archive", {})
        await town.export()
        return vote.id

    return town.run(conclude())


async def test_the_timeline_of_an_unopposed_election_reads_truly_and_keeps_its_filter(pages, concluded):
    async with pages.at(f"/e/#{concluded}", "phone", script=signed_in(pages.town.organiser_account)) as page:
        await expect(page.get_by_text("Elected unopposed")).to_be_visible()
        await expect(page.get_by_role("heading", name="Turnout")).to_have_count(0)
        await page.get_by_role("link", name="Timeline").click()
        captions = page.locator(".title strong")
        conclusion = "The election needed no vote, and was concluded"
        await expect(captions).to_have_text(
            [
                "Moved to the archive, or brought back from it",
                conclusion,
                "A new version of the draft was saved",
                "Voters were added to the roll",
                "An organiser began a draft",
            ]
        )
        groups = page.get_by_role("combobox", name="Kind of event")
        await groups.select_option(label="Voting")  # This group has the real cancellations.
        await expect(page.get_by_text("There is no such event yet")).to_be_visible()
        await groups.select_option(label="Count and result")
        await page.reload()
        await expect(groups).to_have_value("result")
        await expect(captions).to_have_text([conclusion])

        await captions.click()
        await expect(page.locator(".proof")).to_contain_text("It is recorded as ElectionCancelled")
        assert await flaws(page) == []
        await page.get_by_role("link", name="ElectionConcluded").click()
        await expect(groups).to_have_value("ElectionConcluded")
        await expect(captions).to_have_text([conclusion])


async def test_an_event_is_not_verified_if_the_server_leaves_out_its_meaning(pages, concluded):
    answer = (await pages.town.ask("GET", f"/api/ledger/events?kind=ElectionCancelled&election={concluded}")).json
    del answer["events"][0]["meaning"]
    async with pages.at("") as page:
        await page.route("**/api/ledger/events?before=*", lambda route: route.fulfill(json=answer | {"next": None}))
        await page.goto(f"{pages.url}/log/#{concluded}/no-such-group")
        await expect(page.locator(".event")).to_contain_text("Rejected")


@pytest.fixture(scope="module")
def cancelled(town):
    """The id of an election that was opened with a deadline, and then cancelled."""

    async def cancel():
        committee = await Committee.of(town)
        vote = await committee.opened(contests=[contest("Chair", "Ada", "Bo")], closes_at=in_days(7).isoformat())
        await town.organiser.cancel(unb64(vote.id))
        await town.export()
        return vote.id

    return town.run(cancel())


@pytest.mark.usefixtures("cancelled")
@pytest.mark.extended
async def test_the_check_page_claims_no_count_for_an_election_without_a_vote(pages, concluded):
    async with pages.at(f"/check/#{concluded}") as page:
        for label in ("Check everything", "Check all that I may read"):
            await page.get_by_role("button", name=label).click()
            await expect(page.get_by_role("button", name=label)).to_have_count(0)
            await page.get_by_text("For comparing with others").wait_for()
            await expect(page.locator(".notice").first).to_contain_text("This election ended without a vote")
            for claim in ("The count is right", "What your browser counted", "had to trust"):
                await expect(page.get_by_text(claim)).to_have_count(0)


async def test_the_check_page_claims_no_count_for_a_cancelled_election(pages, cancelled):
    async with pages.at(f"/check/#{cancelled}") as page:
        await page.get_by_role("button", name="Check everything").click()
        await expect(page.locator(".notice")).to_contain_text("This election was cancelled")
        await expect(page.get_by_text("The count is right")).to_have_count(0)


async def test_the_check_page_claims_no_count_for_a_meeting_without_a_vote(pages):
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting()
    await committee.add_vote(meeting, contests=[contest("Chair", "Ada", unopposed=True)])
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    await pages.town.export()
    async with pages.at(f"/check/#{meeting}") as page:
        await page.get_by_role("button", name="Check everything").click()
        await expect(page.get_by_text("Votes opened in this meeting: 0")).to_be_visible()
        await expect(page.locator(".notice").first).to_contain_text("The record is intact")
        for claim in ("your own count", "The count is right", "had to trust"):
            await expect(page.get_by_text(claim)).to_have_count(0)


async def test_a_cancelled_election_announces_no_close(pages, cancelled):
    async with pages.at(f"/e/#{cancelled}", script=signed_in(pages.town.organiser_account)) as page:
        await expect(page.locator(".lead")).to_contain_text("cancelled")
        await expect(page.locator(".sides dt")).to_have_text(["Opened"])


async def test_a_run_of_new_accounts_is_called_that(pages):
    for _ in range(2):
        await pages.town.account()
    async with pages.at("/log/#/UserRegistered") as page:
        await expect(page.locator(".run .title").first).to_contain_text("accounts were created")


async def test_the_page_rejects_an_altered_entry(pages):
    entry = (await pages.town.entries())[1]
    honest = (await pages.town.ask("GET", "/api/ledger/events/2")).json
    place = {name: getattr(entry, name) for name in ("prev_hash", "index", "term", "time_us", "kind")}
    forged = seal(**place, public=encode_map({"node": 7}))
    origin, size, _, signatures = honest["checkpoint"].split("\n", 3)
    alterations = {
        "does not match its header": {"public": b64(forged.public)},
        "not in the signed log": {
            "public": b64(forged.public),
            "header": b64(forged.header),
            "hash": forged.hash.hex(),
        },
        "listed kind": {"kind": "ElectionClosed"},
        "listed meaning": {"meaning": "BrandingSet"},
        "listed time": {"time": "2020-01-01T00:00:00.000000Z"},
        "does not verify": {"checkpoint": "\n".join([origin, size, "A" * 43 + "=", signatures])},
    }
    shown = dict(honest)
    listed = {"events": [shown], "next": None, "last": honest["size"]}
    async with pages.at("") as page:
        await page.route("**/api/ledger/events?before=*", lambda route: route.fulfill(json=listed))
        await page.route("**/api/ledger/events/2", lambda route: route.fulfill(json=shown))
        await page.goto(f"{pages.url}/log/")
        await expect(page.locator(".event").last).to_contain_text("Verified")
        for reason, alteration in alterations.items():
            shown.clear()
            shown.update(honest | alteration)
            await page.get_by_role("combobox", name="Kind of event").select_option("all")  # It loads anew.
            await page.locator(".row[aria-expanded=false] .tag.bad").click()
            await expect(page.locator(".inside")).to_contain_text(reason)
            await expect(page.locator(".fields")).to_have_count(0)


async def test_a_name_that_a_server_adds_to_a_checkpoint_is_shown_as_unchecked(pages):
    async def add_witness(route):
        response = await route.fetch()
        line = f"— notary.example {base64.b64encode(bytes(76)).decode()}\n"
        await route.fulfill(response=response, body=await response.text() + line)

    await pages.town.export()
    async with pages.at("") as page:
        await page.route("**/api/ledger/checkpoint*", add_witness)
        await page.goto(f"{pages.url}/log/")
        comparison = page.locator(".comparison")
        await expect(comparison).to_contain_text("notary.example")
        await expect(comparison).to_contain_text("These signatures are not checked")
        await look(page, "unchecked-witness")


async def test_a_timeline_rejects_a_genuine_entry_of_another_election(pages):
    own, other = [b64(await pages.town.open_for(["member@example.org"])) for _ in range(2)]
    await pages.town.export()
    listed = (await pages.town.ask("GET", f"/api/ledger/events?kind=ElectionOpened&election={other}")).json
    async with pages.at("") as page:
        await page.route("**/api/ledger/events?before=*", lambda route: route.fulfill(json=listed | {"next": None}))
        await page.goto(f"{pages.url}/log/#{own}")
        await page.locator("[data-kind=ElectionOpened] .state .tag").click()
        assert "belongs to another election" in await page.locator(".inside").inner_text()


def test_no_field_of_any_scheme_shows_a_voter_or_a_ballot(tmp_path):
    entries = [entry for name in ("weights", "named", "mixnet") for entry in entries_of(golden.read(name))]
    file = tmp_path / "entries.json"
    file.write_text(json.dumps([[entry.kind, entry.public.hex()] for entry in entries]))
    events = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ unhex }} from "./web/lib/format/bytes.mjs";
        import {{ shownFields }} from "./web/log/fields.mjs";
        for (const [kind, bytes] of JSON.parse(readFileSync("{file}"))) {{
          console.log(JSON.stringify(shownFields({{ kind, publicPart: unhex(bytes) }})));
        }}
    """)
    assert len(events) == len(entries)
    secret = {"voter", "voters", "leaves", "user", "by", "ballot", "ballots", "seeds", "weight_class"}
    types = {field["type"] for fields in events for field in fields if field["name"] in secret}
    assert types == {"hidden", "list", "bytes"}
