"""The record tells what happened: in the API, on the result and check pages, and in the minutes."""

import os
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.people.results import result_text
from ballot.voting.definitions.question import Question
from tests.support.api.hall import motion
from tests.support.api.mail import mailed
from tests.support.attacks.codes import cancelled_after_recovery
from tests.support.attacks.shares import shares_log
from tests.support.exporting import as_bytes
from tests.support.minutes import minutes_text
from tests.support.pages.club import club as club
from tests.support.pages.record import change, missing, roll_of, shot, vote
from tests.support.paper import poppler
from tests.web.shots import SIZES, flaws
from tests.world.corrected import changed_list_log, shrunk_log
from tests.world.meeting import MEETING

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

QUESTIONS = [
    Question("Sell the boathouse?", "motion", ["Yes", "No"], 1, {"quorum": "1/2", "quorum_by": "weight"}),
    Question("Who shall sit on the board?", "stv", ["Ada", "Bo", "Cy"], 3, {"seats": 2}),
]
OTHERWISE = "as it was at the opening (entitled: 10), the result would read: “Not decided: there was no quorum.”"
CORRECTED = ["Voters taken off the list: 6.", "Entries on the list of voters that were", "Voting was closed early."]


async def printed(page, folder, name):
    path = Path(os.environ.get("SHOTS", folder)) / f"{name}.pdf"
    await page.pdf(path=path, format="A4", prefer_css_page_size=True)
    return " ".join(poppler("pdftotext", "-layout", path, "-").split())


async def test_a_quorum_that_was_reached_by_removing_voters_says_so_everywhere(club, console, tmp_path):
    town, organiser = club.town, club.town.organiser
    voters, absent = [await town.voter() for _ in range(3)], [f"absent{n}@example.org" for n in range(7)]
    closes = (datetime.now(UTC) + timedelta(days=7)).isoformat()
    election = await organiser.draft("Boathouse", QUESTIONS, closes_at=closes, late_voters=True, audience="everyone")
    await organiser.upload_roll(
        election, {one.account.email: 1 for one in voters} | dict.fromkeys(absent, 1) | {absent[0]: 90}
    )
    ids = await roll_of(town, election)
    await change(town, election, ids[absent[0]], weight=1)
    await organiser.open(election)
    await town.caught_up()
    for voter in voters:
        await vote(town, voter, election, [[0], [0, 1]])
    await change(town, election, ids[absent[6]], email="corrected@example.org")
    for email in absent[:6]:
        await organiser.remove_voter(election, unb64(ids[email]))
    await organiser.close(election)
    results, shown = await town.attested(election), await organiser.election(election)

    kinds = [("voters_replaced", 1), ("voters_removed", 6), ("closed_early", None)]
    assert [(one["kind"], one["count"]) for one in shown["corrections"]] == kinds
    assert [bool(one["last_at"]) for one in shown["corrections"]] == [False, True, False]
    assert {one["by"] for one in shown["corrections"]} == {shown["organiser"]}
    assert results["outcome"][0]["verdict"] == "carried"
    assert results["at_opening"] == [{"verdict": "no_quorum", "of": "roll", "voters": 10}, None]
    stated = [OTHERWISE, *CORRECTED, "2 seats, by single transferable vote (STV), Scottish rules. Quota: 2."]
    assert missing(stated, await minutes_text(organiser, election)) == []
    assert "(entitled: 10), the result would read: “Not decided: there was no quorum.”" in result_text(results)

    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await page.wait_for_selector(".corrections")
        for device in ("phone", "desktop"):
            await page.set_viewport_size(SIZES[device]["viewport"])
            await shot(page, f"result-{device}")
            assert missing([OTHERWISE, *CORRECTED], await page.inner_text("main")) == [] == await flaws(page)
    async with console.at(f"{b64(election)}/results") as sue:
        await sue.page.click("text=Tell the voters")
        await sue.page.click("dialog[open] button.main")
        await sue.page.wait_for_selector("#announcement >> text=Result by email")
        await shot(sue.page, "console")
        paper = await printed(sue.page, tmp_path, "election")
    assert missing(stated, paper) == []
    assert paper.index("Secretary") < paper.index("/check/#") < paper.index("This vote trusts")
    preview = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/mail/preview?kind=result")
    to_organiser = await mailed(town, ": Boathouse", "The count is finished")
    to_voters = await mailed(town, ": Boathouse", "The result is in", 4)
    for text in (preview.json()["text"], to_organiser, to_voters):
        assert "opening (entitled: 10), the result would read: “Not decided: there was no quorum.”" in text


async def test_a_meetings_minutes_have_shares_secrecy_cancellations_and_changes_of_its_list(club, console, tmp_path):
    town, organiser = club.town, club.town.organiser
    chair, members = await organiser.call_meeting("Owners' meeting"), [await town.voter() for _ in range(3)]
    weights = {one.account.email: weight for one, weight in zip(members, (1, 1, 2.5), strict=True)}
    await organiser.upload_roll(chair.meeting, weights | {f"away{n}@example.org": 1 for n in range(5)})
    first = await chair.add_vote(motion("Mend the roof?", needs=">1/2", of="members"))
    second = await chair.add_vote(motion("Paint the stairs?"))
    await chair.begin()
    ids = await roll_of(town, chair.meeting)
    for email in weights:
        await chair.mark(unb64(ids[email]), present=True)
    for number in range(2):
        await organiser.remove_voter(chair.meeting, unb64(ids[f"away{number}@example.org"]))
    await organiser.open(first)
    await town.caught_up()
    for member in members:
        await vote(town, member, first, [[0]])
    await organiser.close(first)
    await town.attested(first)
    await organiser.open(second)
    await organiser.cancel(second, mail=False)
    await organiser.cancel(chair.meeting, mail=False)

    async with console.at(f"{b64(chair.meeting)}/minutes") as sue:
        await sue.page.wait_for_selector(".minutes >> text=Mend the roof?", state="attached")
        paper = await printed(sue.page, tmp_path, "meeting")
    listed = ["Voters taken off the list: 2.", "began (entitled: 8), the result would read: “Not carried.”"]
    stated = [*listed, "Shares present: 4.5 of 7.5 (60", "The meeting was cancelled.", "This vote was cancelled"]
    for form in (paper, await minutes_text(organiser, chair.meeting)):
        assert missing([*stated, "ballot can be traced to its voter"], form) == []
    assert paper.count(listed[0]) == 1


async def check(page, name, records, wanted):
    """The check page says all that is wanted of this log."""
    await page.set_input_files("input[type=file]", {"name": name, "mimeType": "", "buffer": as_bytes(records)})
    await expect(page.locator("main")).to_contain_text(name)  # The details name the file.
    await shot(page, f"check-{name}")
    for link in await page.get_by_text("What this means").all():
        await link.click()
    assert missing(wanted, await page.inner_text("main")) == [] == await flaws(page)


async def test_the_check_page_says_the_same_from_the_log_alone(pages):
    async with pages.at("/check/", "phone") as page:
        shrunk = [OTHERWISE, CORRECTED[0], CORRECTED[2], "The majority needed was not reached."]
        await check(page, "shrunk-roll", shrunk_log().records(), shrunk)
        recovered = ["restored after a loss", "cancelled without the signature"]
        await check(page, "lost-cluster", cancelled_after_recovery(0), recovered)
        shares = ["Only for North: 1 of 4 took part.", "Smallest margin, in votes: 0.001."]
        await check(page, "groups-and-shares", shares_log().records(), shares)


async def test_the_check_page_lists_the_changes_of_a_meetings_list(pages):
    listed = ["Voting codes replaced: 1.", "since the meeting began: 1.", "when the meeting began (entitled: 8)"]
    async with pages.at(f"/check/#{b64(MEETING)}") as page:
        await check(page, "changed-list", changed_list_log().records(), listed)
