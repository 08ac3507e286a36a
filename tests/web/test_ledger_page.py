"""The page /log/ shows events as they arrive, verifies them, and reveals no voter."""

import json

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import encode_map, seal
from ballot.replay.rebuild.memory import entries_of
from tests.support import golden, node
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
            shown.update(honest | alteration)
            await page.get_by_role("combobox", name="Kind of event").select_option("TermOpened")  # It loads anew.
            await page.locator(".row[aria-expanded=false] .tag.bad").click()
            await expect(page.locator(".inside")).to_contain_text(reason)
            await expect(page.locator(".fields")).to_have_count(0)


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
