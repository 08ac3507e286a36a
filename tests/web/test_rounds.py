"""The console leads through rulings and further rounds, and the check shows what became of them."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.replay.audit.show import show_report
from ballot.voting.seating.decision import Ruling
from tests.support.auditing import audited
from tests.support.exporting import as_bytes
from tests.support.pages.chair import look
from tests.support.pages.phones import sign_in
from tests.support.pages.rounds import counted, prepare_round, record
from tests.web.result import open_rulings
from tests.world.election import Voter
from tests.world.rounds import Rounds, office

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

QUORUM = "Announced: Quorum: at least 5 of the voters must take part. On the ballot: no special rule."


async def test_a_ruling_gives_the_last_place_in_the_runoff_and_then_waits_for_it(town, console):
    question = office("Chair?", "Ada Bo Cy", needs=">1/2", ties="decide")
    first, _ = await counted(town, [question], [(3, [[0]]), (2, [[1]]), (2, [[2]])])
    async with console.at(f"{b64(first)}/results") as sue:
        await open_rulings(sue.page)
        await sue.page.get_by_role("group", name="Who goes on to the runoff?").get_by_label("Cy").check()
        await expect(sue.page.get_by_role("button", name="Prepare a second round")).to_have_count(0)
        await record(sue.page, "In the next round: Ada, Cy.", "runoff-place")
        second = await prepare_round(town, sue.page, first)
    assert (await town.organiser.open(unb64(second["id"])))["questions"][0]["options"] == ["Ada", "Cy"]
    async with console.at(f"{b64(first)}/results") as sue:
        await expect(sue.page.locator("main")).to_contain_text("A further round is under way.")


@pytest.mark.parametrize("base", ["counted", "took_part", "roll"])
async def test_a_majority_that_is_chosen_for_a_further_round_is_of_the_same_votes_as_before(town, console, base):
    first, _ = await counted(town, [office("Chair?", "Ada Bo", needs=">=2/3", of=base)], [(3, [[0]]), (2, [[1]])])
    async with console.at(f"{b64(first)}/results") as sue:
        await sue.page.click("#round-change")
        await sue.page.get_by_label("How many votes does a winner need?").select_option(">1/2")
        [asked] = (await prepare_round(town, sue.page, first))["questions"]
    assert asked["rules"] == {"needs": ">1/2", "of": base}


async def test_a_vacancy_skips_an_officer_and_a_new_candidate_joins_the_reserved_list(town, console):
    students = {"name": "Students", "candidates": ["Lea", "Max"], "at_least": 1}
    questions = [
        office("Board?", "Lea Max Kim", "approval", seats=2, limits=[students]),
        office("Treasurer?", "Max Noe"),
    ]
    first, _ = await counted(town, questions, [(3, [[0, 2], [0]]), (2, [[1], [1]])], one_office=True)
    async with console.at(f"{b64(first)}/results") as sue:
        page = sue.page
        await open_rulings(page)
        await page.get_by_label("What happened?").select_option("resigned")
        await page.get_by_label("Who?").select_option("Lea")
        await record(page, "The vacancy skips Max, who holds “Treasurer?”.", "vacancy-skips")
        await page.get_by_label("New candidates").fill("Di")
        await page.get_by_role("button", name="Prepare a second round").click()
        await expect(page.get_by_role("alert")).to_contain_text("The open seats are reserved for")
        await page.get_by_role("checkbox", name="Students").check()
        await look(page, "new-candidate")
        [asked] = (await prepare_round(town, page, first))["questions"]
    assert asked["rules"]["limits"] == [students | {"candidates": ["Di"]}]


async def test_the_check_shows_a_changed_round_and_what_the_corrected_rules_would_decide(console, tmp_path, capsys):
    log = Rounds(is_upgraded=False)
    offices = [office("President?", "Lea Kim"), office("Treasurer?", "Lea Max Noe", "irv")]
    log.hold(offices, {"Lea, Lea Max": 4, "Lea, Noe": 5, "Lea, Max Noe": 3}, one_office=True)
    log.is_upgraded = True
    first = log.hold([office("Chair?", "Ada Bo Cy", needs=">1/2", quorum=5)], {"Ada": 8, "Bo": 7, "Cy": 5})
    log.count(log.next_round(first, voters=[Voter(99)], options=["Zed", "Yan"], rules={}), ["Zed"])
    (export := tmp_path / "rounds.ballots").write_bytes(as_bytes(log.records()))
    async with console.pages.at("/check/") as page:
        await page.locator("input[type=file]").first.set_input_files(export)
        for sentence in ("They have since been corrected", "Round 2: 1 of 1 voted.", "Voters removed: 20."):
            await expect(page.locator("main")).to_contain_text(sentence)
        await expect(page.locator("main .notice").first).to_contain_text("The organiser changed round 2")
        await expect(page.locator("main")).not_to_contain_text("Everything is right")
        await expect(page.locator("main")).to_contain_text(QUORUM)
        await look(page, "check-rounds")
    show_report(audited(export.read_bytes()), pinned=True)
    printed = capsys.readouterr().out
    assert QUORUM in printed and printed.count("(tallied); but the organiser CHANGED") == 2
    assert printed.splitlines()[-1].startswith("audit: PASS; but the organiser CHANGED")


async def test_organiser_and_voters_see_before_the_count_that_a_ruling_has_outdated_a_round(town, console):
    question, organiser = office("Chair?", "Ada Bo Cy", needs=">1/2", ties="decide"), town.organiser
    first, voters = await counted(town, [question], [(3, [[0]]), (2, [[1]]), (2, [[2]])])
    await organiser.make_ruling(first, Ruling(0, "tie", ["Bo", "Cy"], ["Cy"]), "By lot.")
    second = (await organiser.second_round(first))["id"]
    await organiser.take_ruling_back(first, 1, "A mistake.")
    await organiser.make_ruling(first, Ruling(0, "tie", ["Bo", "Cy"], ["Bo"]), "By lot.")

    async def warns(page, picture):
        await expect(page.locator(".notice", has_text="This round differs")).to_contain_text("Left off the ballot")
        await look(page, picture)

    async with console.at(f"{second}/review") as sue:
        await warns(sue.page, "outdated-draft")
    await organiser.open(unb64(second))
    async with console.pages.at(f"/vote/#{second}") as page:
        await sign_in(town, page, voters[0].account.email)
        await expect(link := page.get_by_role("link", name="This round differs")).to_be_visible()
        await look(page, "changed-ballot")
        await link.click()
        await warns(page, "changed-round")


async def test_a_meeting_is_given_one_office_each_in_its_settings(town, console):
    async with console.at() as sue:
        await sue.page.fill("#title", "Assembly")
        for is_ticked in (True, False):
            await sue.page.get_by_label("One office each").set_checked(is_ticked)
            await sue.page.click("main button.main")
            await sue.page.wait_for_url("**/summary")
            meeting = sue.page.url.split("#")[1].split("/")[0]
            assert (await town.organiser.election(unb64(meeting)))["one_office"] is is_ticked
            await sue.show(f"{meeting}/meeting")
        await look(sue.page, "meeting-one-office")
