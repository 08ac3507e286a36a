"""Page, projector, minutes and mail give each contest one verdict, with the count that decided it."""

import zipfile

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision import Ruling
from tests.stories.console import download, printed
from tests.support.api.hall import motion
from tests.support.minutes import minutes_text
from tests.support.pages.club import club as club
from tests.support.pages.record import Hall, count_papers, folder_for, in_order, result_mail, shot
from tests.support.waiting import until
from tests.web.shots import SIZES

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ARABIC_NAME = "سلمى حداد"
ARABIC_MOTION = "تدفع الجمعية إلى شركة Acme مبلغ 500 يورو."


async def hold_on_paper(town, question, answers):
    """Returns the election, and a voter's address."""
    roll = [f"paper{next(town.numbers)}@verdict.example" for _ in answers]
    election = await town.open_for(roll, [question], "Annual vote", audience="everyone", paper=True)
    await count_papers(town, election, answers)
    return election, roll[0]


async def test_the_voters_are_told_once_of_a_casting_vote_and_the_motion_fits_on_a_page(club, console, tmp_path):
    town, folder = club.town, folder_for(tmp_path)
    payment = Question("Pay Acme?", "motion", ["Yes", "No"], 1, {"ties": "decide"}, full_text=ARABIC_MOTION)
    election, voter = await hold_on_paper(town, payment, [[0], [1]])
    office, path = town.organiser_account.api, f"/api/elections/{b64(election)}"

    def mails():
        return sorted(letter.get_body(("plain",)).get_content() for letter in town.letters(to=voter))

    await town.organiser.mail(election, "result")
    await until(mails)
    casting = {"kind": "tie", "candidates": ["Yes", "No"], "chosen": ["Yes"], "reason": "Casting vote"}
    await office.ask("POST", f"{path}/rulings", casting)
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(warning := page.get_by_text("The result has changed since it was mailed")).to_be_visible()
        await shot(page, "result-outdated")
        await page.get_by_role("button", name="Tell the voters").click()
        await page.click("dialog[open] button.main")
        await expect(warning).to_be_hidden()
        [sheet] = await printed(page, "Print the minutes", folder / "motion.pdf")
        word = await download(page, "Save the minutes for Word", folder / "motion.docx")
    assert "How to check the count" in sheet
    assert zipfile.ZipFile(word).read("word/document.xml").decode().count("<w:bidi/>") == 1
    await until(lambda: len(mails()) == 2)
    in_order(" ".join(mails()), "The result has changed | Carried. | The votes are counted | Not decided yet")
    assert not (await office.ask("GET", f"{path}/result-mail")).json()["outdated"]
    await office.ask("POST", f"{path}/rulings/take-back", {"number": 1, "reason": "A mistake."})
    await town.organiser.mail(election, "result")
    await until(lambda: len(mails()) == 3)


async def test_a_casting_vote_in_a_runoff_is_awaited_and_then_neither_a_majority_nor_a_recount(club):
    town, question = club.town, Question("Treasurer", "irv", ["Greta", "Emil"], 2, {"ties": "decide"})
    election, _ = await hold_on_paper(town, question, [[0], [0], [1], [1]])
    waiting = "Not decided yet: the votes are tied."
    in_order(await result_mail(town, election), f"{waiting} | Tied: Emil and Greta.")
    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await expect(page.locator(".winner")).to_have_text(waiting)
    casting = {"kind": "tie", "candidates": ["Greta", "Emil"], "chosen": ["Emil"], "reason": "Casting vote"}
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/rulings", casting)
    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await expect(page.locator(".winner")).to_have_text("Emil is elected.")
        await page.click(".figures summary")
        await shot(page, "casting-vote-phone")
        shown = await page.locator(".result").inner_text()
    minutes = await minutes_text(town.organiser, election)
    for text in (shown, minutes, await result_mail(town, election)):
        in_order(text, "Emil is elected. | The tie between Emil and Greta was decided for Emil. | Casting vote")
        assert not any(words in text for words in ("has more than half", "recount", "An earlier count"))
    assert "The ballot was secret." not in minutes


async def test_the_chart_and_the_table_show_the_recount_that_decided(club, console, tmp_path):
    town, limit = club.town, {"name": "Acme", "candidates": [ARABIC_NAME, "Bo"], "at_most": 1}
    rules = {"seats": 2, "limits": [limit], "terms": ["3 years", "1 year"]}
    council = Question("Council", "stv", [ARABIC_NAME, "Bo", "Cy", "Di"], 4, rules)
    election, _ = await hold_on_paper(town, council, [[0]] * 5 + [[1, 3]] * 3 + [[2]] * 2 + [[3]])
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(page.locator(".verdict-bars .bars .elected")).to_contain_text([ARABIC_NAME, "Di"])
        await expect(page.locator(".verdict-bars .bars")).not_to_contain_text("Bo")
        await page.click("#figures summary")
        await expect(page.locator("#figures table").last).to_contain_text("An earlier count")
        for device in ("phone", "desktop"):
            await page.set_viewport_size(SIZES[device]["viewport"])
            await shot(page, f"recount-{device}")
        await expect(page.locator(".minutes td.sentences bdi")).to_have_css("direction", "ltr")
        await printed(page, "Print the minutes", folder_for(tmp_path) / "recount.pdf")
        await download(page, "Save the minutes for Word", folder_for(tmp_path) / "recount.docx")
    async with club.at(f"/check/#{b64(election)}", "desktop") as page:
        await page.get_by_role("button", name="Check everything").click()
        await expect(page.locator(".result .bar-name")).to_contain_text([ARABIC_NAME, "Di", "Cy"])
        assert "Bo" not in await page.locator(".result .bars").inner_text()
    minutes = await minutes_text(town.organiser, election)
    in_order(minutes, "1. Council | counted again without Bo. | Di (Elected) 4 | Annex: other counts | Bo 3 | Di 1")
    assert minutes.count("elected") == 1 and "Reserves" not in minutes
    in_order(await result_mail(town, election), f"Round 1 · Votes | {ARABIC_NAME}: 5 · Di: 4 · Cy: 2")


async def test_after_a_resignation_the_minutes_keep_the_count_that_seated_the_others(town):
    limits = [
        {"name": "North", "candidates": ["Dan", "Finn"], "at_most": 1},
        {"name": "Young", "candidates": ["Ines"], "at_least": 1},
    ]
    council = Question("Council", "stv", ["Dan", "Finn", "Hugo", "Ines"], 4, {"seats": 2, "limits": limits})
    election, _ = await hold_on_paper(town, council, [[0, 1]] * 4 + [[1, 2]] * 3 + [[2]] * 2)
    await town.organiser.make_ruling(election, Ruling(0, "resigned", ["Dan"]), "By letter.")
    in_order(
        await minutes_text(town.organiser, election),
        """
        Finn and Ines are elected. | 1. Council | The ballots were counted again without Dan. Those who
        already held a seat stay in office. Finn takes the place of Dan. | The count below gave the seats.
        Elected without reaching the quota, because no rival was left: Ines. | Dan resigned. The reason
        left out of this count 5 Total 9
        Annex: other counts | This was the first count. | counted again without Dan.
        Before the ruling on Dan, the seats had gone to Dan and Ines. Finn was passed over
        """,
    )


async def test_the_minutes_keep_the_reason_for_a_seat_after_somebody_declines(town):
    names = ["Lucía", "Marta", "Nuria", "Diego", "Eva"]
    limits = [{"name": "Spain", "candidates": names[:3], "at_most": 2}]
    board = Question("Board", "approval", names, 3, {"seats": 3, "limits": limits})
    election, _ = await hold_on_paper(town, board, [[0, 1, 2]] * 3 + [[0, 1, 3], [0, 3, 4]])
    await town.organiser.make_ruling(election, Ruling(0, "declined", ["Lucía"]), "By letter.")
    in_order(
        await minutes_text(town.organiser, election),
        """
        1. Board | 3 seats, won by the most votes. | Diego has a seat because “Spain” could have no more seats
        Lucía (Declined) 5 100% Marta (Elected) 4 80% Nuria (Took a vacant seat) 3 60% Diego (Elected) 2 40% Eva 1
        """,
    )
    assert "5 ballots counted." in await result_mail(town, election)


async def test_papers_and_a_lot_between_losers_are_each_stated_once(club):
    town, chair = club.town, Question("Chair", "irv", ["Ada", "Bo", "Cy", "Di"], 4)
    election, _ = await hold_on_paper(town, chair, [[0]] * 7 + [[1, 2]] * 3 + [[2, 3]] * 3 + [[3]] * 5)
    minutes = await minutes_text(town.organiser, election)
    assert f"the paper ballots, which were entered by {town.organiser_account.email}." in minutes
    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await page.wait_for_selector(".winner")
        shown = await page.inner_text("main")
    for text in (shown, minutes, await result_mail(town, election)):
        in_order(text, "Bo and Cy were tied. By lot | The computer drew the lot.")
        assert text.count("The figures include") == 1 and "by hand" not in text
    async with club.at(f"/check/#{b64(election)}", "desktop") as page:
        await page.get_by_role("button", name="Check everything").click()
        await expect(page.locator(".limits")).to_contain_text("That the 18 votes on paper were entered correctly.")


async def test_a_further_round_is_shown_with_its_own_wording_turnout_and_figures(club):
    town, organiser = club.town, club.town.organiser
    fee = Question("Raise the fee?", "motion", ["Yes", "No"], 1, {"ties": "decide"}, full_text="It is £10.")
    first, _ = await hold_on_paper(town, fee, [[0], [0], [1], [1]])
    draft = await organiser.second_round(first)
    await organiser.amend(
        second := unb64(draft["id"]), {"questions": [draft["questions"][0] | {"full_text": "It is £99."}]}
    )
    await organiser.open(second)
    await count_papers(town, second, [[0]] * 3)
    async with club.at(f"/e/#{b64(first)}", "phone") as page:
        await expect(page.locator(".winner")).to_have_text("Carried as amended.")
        await shot(page, "further-round-phone")
        shown = await page.locator(".result").inner_text()
    for text in (shown, await result_mail(town, first)):
        in_order(
            text, "Carried as amended. | Round 2: 3 of 4 voted. | It is £99. | Result of round 2 | 3 votes counted"
        )
    minutes = await minutes_text(organiser, first)
    in_order(
        minutes, "Carried as amended. | changed round 2 | £10. | Round 2 | 3 of 4 | £99. | Carried as amended. | Yes 3"
    )
    assert "Not decided" not in minutes


async def test_abstentions_and_spoilt_papers_are_not_called_blank(club):
    town, question = club.town, Question("Mend the roof?", "motion", ["Yes", "No"], 1)
    election, _ = await hold_on_paper(town, question, [[0], [0], [0], [1], [], [], None])
    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await expect(page.locator(".result")).to_contain_text("75% voted in favour, leaving out abstentions.")
        shown = await page.locator(".result").inner_text()
    for text in (shown, await result_mail(town, election)):
        assert "4 votes counted. Abstentions: 2. Spoilt papers: 1." in text and "blank" not in text
    in_order(await minutes_text(town.organiser, election), "Yes 3 | No 1 | Abstain 2 | Spoilt 1 | Total 7")


async def test_things_are_chosen_and_reserves_are_listed_on_request(town):
    trip = Question(
        "Where to?", "approval", ["Lisbon", "Prague", "Oslo"], 3, {"seats": 2, "things": True, "reserves": 1}
    )
    election, _ = await hold_on_paper(town, trip, [[0, 1, 2], [0, 1], [0]])
    for text in (await minutes_text(town.organiser, election), await result_mail(town, election)):
        in_order(text, "Chosen: Lisbon and Prague. | Reserves, in order: Oslo.")
        assert "elected" not in text and "seats" not in text


async def test_the_projector_says_how_a_tie_was_settled_and_gives_no_verdict_without_a_quorum(club):
    hall = Hall(club.town)
    chair = await hall.call(quorum=6, needs_quorum=True, audience="everyone")
    auditor = {"text": "Auditor", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}
    tied = await chair.add_vote({"questions": [auditor | {"rules": {"ties": "decide"}}]})
    await hall.begin()
    await hall.hold(tied, 3, 3)
    lot = {"kind": "tie", "candidates": ["Ada", "Bo"], "chosen": ["Bo"], "reason": "Drawn in the hall"}
    await hall.api.ask("POST", f"/api/elections/{b64(tied)}/rulings", lot)
    async with club.at(f"/meeting/screen/#{b64(hall.id)}", "desktop") as wall:
        result = wall.locator(".result")
        await expect(result).to_contain_text("The tie between Ada and Bo was decided for Bo. The reason: “Drawn in")
        await shot(wall, "projector-lot")
        shown = await result.inner_text()
        await chair.mark(unb64(hall.ids["Eva"]), present=False)
        await hall.hold(await chair.add_vote(motion("Buy a van?")), 5)
        await expect(result).to_contain_text("Not decided")
        shown += await result.inner_text()
    await chair.end()
    for text in (shown, await minutes_text(hall.organiser, hall.id)):
        assert "no lot" not in text and "Carried" not in text and "Nobody" not in text
