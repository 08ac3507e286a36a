"""The organiser's console and the trustee's page, against a real cluster: each task by keyboard alone."""

import csv
import itertools
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from playwright.async_api import Route, expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import SEND
from tests.support.lists import CASES, A, B, workbook
from tests.support.pages.club import Club, hold_a_key, numbers, open_key
from tests.support.pages.club import club as club
from tests.support.waiting import PATIENCE_S, until
from tests.web.console import Console, Hands
from tests.web.list_table import NEXT_STEP, answer, row_in, use_column
from tests.web.result import result_action
from tests.web.shots import SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

DRAFT = ["about", "questions", "voters", "trustees", "dates", "documents", "summary", "review"]


async def test_a_new_election_is_written_down(club: Club, console: Console) -> None:
    async with console.at("new") as sue:
        await sue.write("#title", "Board of the rowing club")
        await sue.press("main button.main")
        await sue.page.wait_for_selector("#text-0")
        await sue.write("#text-0", "Who shall sit on the board?")
        await sue.press("#seats-0", "ArrowDown")
        for place, name in enumerate(["Ada", "Grace", "Katherine"]):
            await sue.write(f"#option-0-{place}", name)
        await sue.press("main .actions button.main")
        await sue.page.wait_for_selector(".contest")
        await sue.press("main .actions button.main")
        await sue.page.wait_for_selector(".summary :text('Say who may vote.')")
        name = sue.page.url.partition("#")[2].partition("/")[0]
    fields = await club.town.organiser.election(unb64(name))
    (question,) = fields["questions"]
    assert (fields["title"], question["method"]) == ("Board of the rowing club", "approval")
    assert (question["options"], question["rules"]) == (["Ada", "Grace", "Katherine"], {"seats": 2, "ties": "decide"})


async def test_voters_are_read_before_they_are_sent_and_can_be_mended(club: Club, console: Console) -> None:
    name = await club.draft()
    async with console.at(f"{name}/voters") as sue:
        await sue.write("#roll", "Ada <ada@example.org>\nnobody\ngrace@example.org\n-dot@example.org")
        assert "2 will get a vote" in await sue.page.inner_text("main")
        for row in ("nobody", "-dot@example.org"):
            await expect(row_in(sue.page, "badAddress", row)).to_contain_text("Left out")
        assert (await club.town.organiser.election(unb64(name)))["roll_size"] == 0
        await sue.press(NEXT_STEP)
        await sue.page.wait_for_selector(".roll .people")
        assert "2 voters were added" in await sue.page.inner_text(".notice.good")
        assert "2 rows are left out" in await sue.page.inner_text(".notice.good"), "what was left out is still said"
        assert (await club.town.organiser.election(unb64(name)))["roll_size"] == 2
        await sue.press("[aria-label='Change: Ada']")
        await sue.press(".people form .actions button:last-child")
        await sue.press("dialog[open] button.main")
        await sue.page.wait_for_selector("text=ada@example.org is off the roll")
        assert (await club.town.organiser.election(unb64(name)))["roll_size"] == 1


async def test_a_workbook_is_read_in_the_browser_and_its_columns_are_chosen_and_corrected(
    club: Club, console: Console
) -> None:
    name = await club.draft()
    rows = [["Name", "E-mail", "Shares"], ["Ada", A, 12], ["Bo", B, 3]]
    files = {"old.xlsx": CASES["a damaged workbook"].data}
    files["members.xlsx"] = workbook(Members=rows, Notes=[[f"note {number}"] for number in range(12_000)])
    async with console.at(f"{name}/voters") as sue:
        for file, said in zip(files, ("cannot be read", "Does “Shares” say how many votes"), strict=True):
            await sue.page.set_input_files("input[type=file]", {"name": file, "mimeType": "", "buffer": files[file]})
            await sue.page.wait_for_selector(f"text={said}")
            await sue.press(NEXT_STEP)
            await expect(sue.page.locator(NEXT_STEP)).to_have_text("Continue")
            if file == "old.xlsx":
                await sue.press(".action-bar .actions button:first-child")
        await answer(sue.page, "doubt-0", "No")
        await expect(sue.page.locator(NEXT_STEP)).to_have_text("Put 2 voters on the roll")
        await use_column(sue.page, "Shares", "weight")
        await sue.page.wait_for_selector("text=Each has from 3 to 12 votes, 15 in all.")
        assert await flaws(sue.page) == []
        await sue.press(NEXT_STEP)
        await sue.press("[aria-label='Change: Bo']")
        await sue.page.fill("#person-weight", "4")
        await sue.press(".people [type=submit]")
        await sue.page.wait_for_selector(f"text=Corrected: Bo {B}")
    listed = (await club.town.organiser_account.api.ask("GET", f"/api/elections/{name}/roll")).json()["voters"]
    assert {voter["email"]: voter["weight"] for voter in listed} == {A: 12, B: 4}


async def test_a_draft_survives_a_reload_and_goes_on_on_another_computer(club: Club, console: Console) -> None:
    async with club.hands("/manage/#new") as tuesday:
        await tuesday.write("#title", "Begun on Tuesday")
        await tuesday.page.reload()
        assert await tuesday.page.input_value("#title") == "Begun on Tuesday"
        await tuesday.press("main button.main")
        await tuesday.write("#text-0", "Half a question")
        name = tuesday.page.url.partition("#")[2].partition("/")[0]
        await tuesday.page.wait_for_selector("text=are not saved yet")
        async with console.at(f"{name}/about") as wednesday:
            assert await wednesday.page.input_value("#title") == "Begun on Tuesday"
            await wednesday.page.fill("#title", "Finished on Wednesday")
            await wednesday.press("main button.main")
            await wednesday.page.wait_for_selector("#text-0")
        await tuesday.page.clock.install()
        await tuesday.write("#option-0-0", "Ada")
        await tuesday.write("#option-0-1", "Grace")
        await tuesday.page.clock.fast_forward(10_000)  # A pause saves it.
        await tuesday.page.wait_for_selector("text=are not saved yet", state="detached")
        assert await tuesday.page.inner_text("a.back") == "Finished on Wednesday"
    fields = await club.town.organiser.election(unb64(name))
    assert (fields["title"], fields["questions"][0]["options"]) == ("Finished on Wednesday", ["Ada", "Grace"])


async def test_a_far_closing_date_is_asked_about_and_any_address_leads_to_a_screen(
    club: Club, console: Console
) -> None:
    name = await club.draft("ada@example.org")
    await club.town.organiser.amend(unb64(name), {"closes_at": "2207-06-18T12:00:00Z"})
    await club.town.caught_up()
    async with console.at(f"{name}/constructor") as sue:
        await sue.page.wait_for_url("**/summary")
        await sue.show(f"{name}/review")
        await sue.press(SEND)
        await sue.page.wait_for_selector("text=Please confirm that")
        await sue.page.get_by_label("close in the year 2207").check()
        await sue.press("main .actions button.main")
        await sue.press(".sent a.main")
        await sue.page.wait_for_selector(".status-line .tag:text-is('Open')")


async def test_a_slow_screen_does_not_cover_the_one_that_was_asked_for_after_it(club: Club, console: Console) -> None:
    name = await club.draft("ada@example.org")
    async with console.at(f"{name}/about") as sue:
        held: list[Route] = []
        await sue.page.route("**/acts", lambda route: held.append(route), times=1)
        await sue.page.goto(f"{club.url}/manage/#{name}/committee")
        await until(lambda: bool(held))
        await sue.show(f"{name}/review")
        await sue.page.wait_for_selector(SEND)
        async with sue.page.expect_request_finished(lambda request: request.url.endswith("/acts")):
            await held[0].continue_()
        await sue.reach(SEND)


async def test_more_keys_than_there_are_trustees_are_named_and_can_be_lowered(club: Club) -> None:
    name = await club.draft("ada@example.org")
    await club.town.organiser.amend(unb64(name), {"k": 2})
    await club.town.organiser.invite_trustee(unb64(name), "only@example.org", "Only One")
    await club.town.caught_up()
    async with club.hands("/manage/#meeting") as sue:
        await sue.page.clock.install()
        await sue.show(f"{name}/trustees")
        await sue.page.wait_for_selector("text=2 keys are needed, and fewer trustees are invited")
        await sue.page.select_option("#k", "1")
        await sue.page.wait_for_selector("text=One lost key would end this election")
        await expect(sue.page.locator("[data-busy], .busy")).to_have_count(0)
        await sue.show("meeting")
        await sue.page.clock.run_for(10_000)  # If the screen went on polling, it would throw and fail the test.
    assert (await club.town.organiser.election(unb64(name)))["keys_needed"] == 1


async def test_a_roll_above_8_mib_goes_in_pieces_and_goes_on_after_a_lost_network(
    club: Club, console: Console, tmp_path: Path
) -> None:
    name, roll, pieces = await club.draft(), tmp_path / "roll.csv", itertools.count()
    roll.write_text("".join(f"member{number}@example.org;{'x' * 14_000}\n" for number in range(600)))

    async def only_the_first(route: Route) -> None:
        await (route.abort() if next(pieces) else route.continue_())

    async with console.at(f"{name}/voters") as sue:
        await sue.page.route("**/roll/changes", only_the_first)
        await sue.page.set_input_files("input[type=file]", roll)
        await sue.page.wait_for_selector("text=600 will get a vote")
        await sue.page.click(NEXT_STEP)
        await sue.page.wait_for_selector("text=The roll: 500 voters")
        await sue.page.wait_for_selector("text=No connection")
        await sue.page.unroute("**/roll/changes")
        await sue.page.click("text=Put 100 voters on the roll")
        await sue.page.wait_for_selector("text=The roll: 600 voters")


async def test_the_vote_opens_with_one_button_and_voters_can_be_reminded_at_once(club: Club, console: Console) -> None:
    name = await club.draft("late@example.org")
    async with console.at(f"{name}/review") as sue:
        await sue.page.wait_for_selector(".letter")
        await sue.press(SEND)
        await sue.press(".sent a.main")
        await sue.page.wait_for_selector(".status-line .tag:text-is('Open')")
        assert await flaws(sue.page) == []
        await sue.page.wait_for_selector("text=Send a reminder")
        await sue.press(".next button.main")
        await sue.page.wait_for_selector("dialog .letter:has-text('You can still vote')")
        assert await flaws(sue.page) == []
        await sue.press("dialog[open] button.main")
        await sue.page.wait_for_selector(".notice.good")


async def sign_in(club: Club, somebody: Hands, email: str) -> None:
    await somebody.write("#email", email)
    await somebody.page.keyboard.press("Enter")
    await somebody.page.wait_for_selector("#code")
    await somebody.page.keyboard.insert_text(await club.town.postbox.code(email))
    await somebody.page.keyboard.press("Enter")
    await somebody.page.wait_for_selector(".duties")


async def test_a_trustee_holds_the_key_and_the_result_is_told_and_taken_along(
    club: Club, console: Console, tmp_path: Path
) -> None:
    """Both leave their pages open, and each sees what the other has done."""
    voter, email = await club.town.voter(), f"tess{next(numbers)}@example.org"
    name = await club.draft(voter.account.email)
    organiser, election = club.town.organiser, unb64(name)
    await club.town.invite_blind_trustee(election, email, "Tess Teller")
    await club.town.caught_up()
    async with console.at(f"{name}/trustees") as sue, club.at(f"/trustee/#{name}") as page:
        tess = Hands(page)
        await sue.page.wait_for_selector("text=trustees only keep the votes locked until the close")
        await sign_in(club, tess, email)
        await hold_a_key(tess, tmp_path)
        await sue.show(f"{name}/review")
        await sue.page.click("form .notice.warn:has-text('One lost key would end this election') a")
        await organiser.open(election)
        await club.town.caught_up()
        await club.town.vote(voter, await voter.fetch_election(election))
        await organiser.close(election)
        await sue.page.wait_for_selector("text=Has a key")
        await tess.page.wait_for_selector("text=The vote is closed.")
        await open_key(tess, tmp_path)
        await tess.press("dialog[open] button.main")
        await tess.page.wait_for_selector("text=You are done")
    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    await club.town.caught_up()
    await tell(console, name, tmp_path)


async def tell(console: Console, name: str, folder: Path) -> None:
    async with console.at(f"{name}/results") as sue:
        assert "=Ada" in await sue.page.inner_text(".winner")
        assert await flaws(sue.page) == []
        await result_action(sue.page, "Download figures or pictures")
        async with sue.page.expect_download() as download:
            await sue.page.get_by_role("button", name="All figures for a spreadsheet").press("Enter")
        await sue.page.keyboard.press("Escape")
        await (await download.value).save_as(folder / "result.csv")
        rows = list(csv.reader((folder / "result.csv").read_text("utf-8-sig").splitlines()))
        assert "Points" in rows[0], "the ballot paper's instruction has a similar key"
        assert rows[1][2] == "'=Ada", "a spreadsheet would have run it"
        await sue.press("#next button.main")
        await sue.press("dialog[open] button.main")
        await sue.page.wait_for_selector(r"#announcement >> text=/\d+ emails? (was|were) sent/")


async def test_every_screen_of_a_draft_is_without_flaws_narrow_and_in_the_dark(club: Club, console: Console) -> None:
    name = await club.draft("ada@example.org")
    found: dict[str, Any] = {}
    async with console.at() as sue:
        await sue.page.set_viewport_size(SMALL["viewport"])
        await sue.page.emulate_media(color_scheme="dark")
        for screen in DRAFT:
            await sue.show(f"{name}/{screen}")
            await sue.page.wait_for_selector("a.back, .draft-summary, .review")
            assert sue.page.url.endswith(screen)
            found[screen] = await flaws(sue.page)
    assert found == {screen: [] for screen in DRAFT}


async def test_a_long_count_shows_how_far_it_is(club: Club, console: Console) -> None:
    name = await club.draft("ada@example.org")
    await club.town.organiser.open(unb64(name))
    await club.town.caught_up()

    async def counting(route: Route) -> None:
        shown = await (await route.fetch()).json()
        await route.fulfill(json=shown | {"status": "published", "published": 8000, "opened": 2000})

    async with console.at() as sue, club.at("about:blank") as public:
        for page, place in ((sue.page, f"/manage/#{name}/results"), (public, f"/e/#{name}")):
            await page.route(f"**/api/elections/{name}", counting)
            await page.goto(club.url + place)
            await page.wait_for_selector("progress[value='0.25']")
            assert await flaws(page) == []
            await page.unroute_all(behavior="ignoreErrors")
    await club.town.organiser.cancel(unb64(name))


async def test_the_organiser_sees_how_long_the_mail_takes_what_it_says_and_gets_a_test_mail(
    club: Club, console: Console
) -> None:
    name = await club.draft("ada@example.org")

    async def three_days(route: Route) -> None:
        await route.fulfill(json={"mails": 5000, "seconds": 259_600, "per_day": 1500, "paused": None})

    async with console.at(f"{name}/dates") as sue:
        assert "Sending 1 invitation takes about 1 minute." in await sue.page.inner_text("main")
        await sue.page.route("**/mail/forecast", three_days)
        await sue.show(f"{name}/dates")
        await sue.page.check("[name=closes_at][value=time]")
        await sue.page.fill("#closes_at", f"{datetime.now(UTC) + timedelta(days=4):%Y-%m-%dT%H:%M}")
        await sue.page.wait_for_selector(".notice.warn:has-text('5,000 invitations takes about 3 days')")
        await sue.page.press("#change-zone", "Enter")
        await sue.page.select_option("#time_zone", "Asia/Tokyo")
        assert await flaws(sue.page) == []
        await sue.press("main .actions button.main")
        await sue.press(".draft-summary button.main")
        await sue.page.wait_for_selector(".letter:has-text('(Japan Standard Time)')")
        await sue.page.press("button:has-text('as a test')", "Enter")
        await sue.page.wait_for_selector("text=It is on its way")
        assert await flaws(sue.page) == []
    title = (await club.town.organiser.election(unb64(name)))["title"]
    assert [letter["To"] for letter in club.town.letters(title)] == [club.town.organiser_account.email]


async def test_the_console_says_how_many_mails_did_not_arrive_though_it_lists_only_some(
    club: Club, console: Console
) -> None:
    name = await club.draft("ada@example.org")
    await club.town.organiser.open(unb64(name))
    await club.town.caught_up()

    async def many_lost(route: Route) -> None:
        lost = [{"email": f"gone{n}@example.org", "state": "bounced", "reason": "550 no such user"} for n in range(50)]
        counts = [{"kind": "invitation", "state": "bounced", "count": 200}]
        counts.append({"kind": "invitation", "state": "sent", "count": 40})
        await route.fulfill(json={"counts": counts, "mail": lost if "bounced" in route.request.url else []})

    async with console.at() as sue:
        await sue.page.route("**/mail?*", many_lost)
        await sue.show(f"{name}/live")
        await sue.page.wait_for_selector("text=200 mails did not arrive")
        assert "The first 50 of 200" in await sue.page.inner_text("main")
        assert "took the mail, not that it arrived" in await sue.page.inner_text("main")
        await sue.page.press("button:has-text('Send again to all')", "Enter")
        await sue.page.wait_for_selector("text=Emails that are being sent again")
