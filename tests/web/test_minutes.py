"""Minutes on paper, as text and as a Word file: all three say the same."""

import re
import zipfile
from datetime import UTC, datetime, timedelta
from html import unescape

import pytest
from msgspec import to_builtins
from playwright.async_api import expect

from ballot.client.proxies import Proxies
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.stories.console import download, printed
from tests.support.api.hall import motion
from tests.support.minutes import minutes_text
from tests.support.pages.club import club as club
from tests.support.pages.record import change, folder_for, in_order, missing, roll_of, shot, vote
from tests.support.town import refusal
from tests.web.result import close_dialog, open_remarks, result_action
from tests.web.shots import SIZES, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SEVEN = ["Anna Müller", "Ben Okafor", "Clara Rossi", "Dev Patel", "Eva Novak", "Finn Berg", "Gül Demir"]
ANSWERS = ["Yes", "No", "Abstain"]
WORDING = "§ 4 reads:\nThe board has five members. " + "It is elected for two years by the annual meeting. " * 5
QUESTIONS = [
    Question("Who shall chair?", "plurality", SEVEN[:3], 1),
    Question("Who shall sit on the board?", "meek", SEVEN, 7, {"seats": 2, "terms": ["2 years", "1 year"]}),
    Question(
        "Change the statutes?", "motion", ANSWERS, 1, {"needs": ">=2/3", "quorum": "1/4"}, full_text=WORDING.strip()
    ),
    Question("Raise the fee to £54?", "motion", ANSWERS, 1),
]
BALLOTS = [[[0], [0, 1, 2], [0], [0]], [[1], [0, 5, 1], [0], [0]], [[0], [4, 0], [2], [0]]]
REMARKS = 'Ian left <b>in May</b> & "CURRENT" stays text.'
WEIGHTS = {"Spain": 6}
NOTICE = "It should say £45."


def words_in(path):
    xml = zipfile.ZipFile(path).read("word/document.xml").decode()
    return unescape(" ".join(re.findall(r"<w:t[ >][^<]*?(?<=>)([^<]*)</w:t>", xml)))


async def in_other_languages(town, election, wanted):
    for language, words in wanted.items():
        assert missing(words, await minutes_text(town.organiser, election, language)) == []


@pytest.mark.extended
async def test_an_election_has_its_decisions_first_and_named_signatories_in_every_form(club, console, tmp_path):
    town, closes, folder = club.town, datetime.now(UTC) + timedelta(days=7), folder_for(tmp_path)
    voters, leaver = [await town.voter() for _ in BALLOTS], await town.voter()
    roll = [*(voter.account.email for voter in (*voters, leaver)), "absent@minutes.example"]
    about = {"organised_by": "Rowing club", "time_zone": "Asia/Tokyo", "closes_at": closes.isoformat()}
    election = await town.open_for(roll, QUESTIONS, "Annual vote", audience="everyone", **about)
    for voter, choice in zip(voters, BALLOTS, strict=True):
        await vote(town, voter, election, choice)
    await leaver.ask_credential(await leaver.fetch_election(election))
    await town.organiser.move_deadline(election, closes + timedelta(days=1))
    await town.organiser.show_notice(election, NOTICE)
    await town.organiser.close(election)
    results = await town.attested(election)
    assert results["accounting"]["silent_could_change"] == [True, True, False, False]
    office, path = town.organiser_account.api, f"/api/elections/{b64(election)}"
    await office.ask("POST", f"{path}/rulings", {"kind": "declined", "candidates": [SEVEN[0]], "reason": "She moves."})

    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(page.locator(".verdicts")).to_contain_text("Ben Okafor takes the place of Anna Müller.")
        await open_remarks(page)
        await page.get_by_label("Remarks", exact=True).fill(REMARKS)
        await page.get_by_label("The notice").select_option(label=QUESTIONS[3].text)
        await page.click("text=Add a signatory")
        await page.get_by_label("Signatory 1: name").fill("Sue Price")
        await shot(page, "result-console")
        assert await flaws(page) == []
        await close_dialog(page)
        sheets = await printed(page, "Print the minutes", folder / "election-en.pdf")
        await expect(page.locator(".minutes .closing:has(.signatures) .annex")).to_have_count(1)
        word = words_in(await download(page, "Save the minutes for Word", folder / "election-en.docx"))
        await result_action(page, "Download figures or pictures")
        async with page.expect_download() as saved:
            await page.get_by_role("button", name="BLT").first.click()
        assert (await (await saved.value).path()).read_text().startswith('3 1\n2 1 0\n1 2 0\n0\n"Anna Müller"')

    closed = datetime.fromisoformat(results["ended"]).astimezone(UTC) + timedelta(hours=9)
    for form in (" ".join(sheets), word, await minutes_text(town.organiser, election)):
        in_order(
            form,
            f"""
            Minutes: Annual vote | {closed:%Y, %H:%M} JST | 3 of 5 (60%). 1 more voter began
            3 ballots may not have been secret | Decisions | Ben Okafor is elected. | (2 years)
            1. Who shall chair? | She moves. | Meek
            3. Change the statutes? | five members | At least 2/3 was needed. | Total 3 | 4. Raise the fee
            {NOTICE} | 100% voted in favour. | deadline was moved | {REMARKS} | Sue Price | How to check the count
            """,
        )
        assert form.count(NOTICE) == 2 and form.count("Ben Okafor is elected.") == 1 and "Declined" in form
    assert all(f"Page {number} / {len(sheets)}" in sheet for number, sheet in enumerate(sheets, 1))
    assert all("Rowing club · Minutes: Annual vote" in sheet for sheet in sheets)
    in_order(sheets[-1], f"{REMARKS} | Sue Price | How to check the count")
    await in_other_languages(town, election, {"de": ["Ben Okafor rückt für"], "fr": ["Relevé des décisions"]})

    stale = {"remarks": {"text": "Nothing."}, "version": 0}
    assert await refusal(office.ask("PUT", f"{path}/remarks", stale)) == "DraftChanged"
    assert await refusal(voters[0].account.api.ask("GET", f"{path}/remarks")) == "NotOrganiser"
    assert "Sue Price" not in str((await voters[0].account.api.ask("GET", f"{path}/minutes")).json())
    mail = (await office.ask("GET", f"{path}/mail/preview?kind=result")).json()["text"]
    in_order(
        mail,
        f"""
        Ben Okafor is elected. | Anna Müller declined. | not finished (1) | £54? | {NOTICE} | Yes: 3 · No: 0
        """,
    )
    async with club.at(f"/e/#{b64(election)}", "phone") as page:
        await expect(page.locator(".winner").first).to_have_text("Ben Okafor is elected.")
        await expect(page.locator(".result").last).to_contain_text(NOTICE)
        for device in ("phone", "desktop"):
            await page.set_viewport_size(SIZES[device]["viewport"])
            await shot(page, f"decisions-{device}")
    remarks = (await town.organiser.remarks(election))["remarks"]
    admin = await town.admin()
    await admin.api.ask("POST", f"/api/users/{(await roll_of(town, election))[roll[-1]]}/erase", {})
    assert (await office.ask("GET", f"{path}/remarks?consistency=linearizable")).json()["remarks"] == remarks


async def test_a_meeting_follows_its_invitation_with_the_weights_of_the_time(club, console, tmp_path):
    town, organiser, folder = club.town, club.town.organiser, folder_for(tmp_path)
    details = {"place": "The hall", "chair": "Ute Kern", "minute_taker": "Max Roth", "scheme": "open"}
    chair = await organiser.call_meeting("Congress", organised_by="Allotments", **details)
    members = {name: await town.voter() for name in ("Zoe", "Émile", "Spain")}
    listed = [
        RollMember(name=name, email=it.account.email, weight=WEIGHTS.get(name, 1)) for name, it in members.items()
    ]
    office, path = town.organiser_account.api, f"/api/elections/{b64(chair.meeting)}"
    await organiser.upload_roll(chair.meeting, listed)
    await chair.add_item("Welcome")
    fees, roof = await chair.add_vote(motion("Raise the fee?")), await chair.add_vote(motion("Mend the roof?"))
    await chair.begin()
    ids = await roll_of(town, chair.meeting)
    for voter in ids.values():
        await chair.mark(unb64(voter), present=True)

    async def hold(held, answers):
        await chair.put_first([held])
        await organiser.open(held)
        await town.caught_up()
        for member, answer in zip(members.values(), answers, strict=True):
            await vote(town, member, held, [[answer]])
        await organiser.close(held)
        await town.attested(held)

    await hold(await chair.add_vote(motion("Amendment: by half as much") | {"amends": b64(fees)}), (0, 0, 1))
    await change(town, chair.meeting, ids[members["Spain"].account.email], weight=4)
    await hold(fees, (1, 0, 0))
    await chair.write_notes(fees, "The treasurer explained.")
    await chair.end()
    remarks = {"duly_convened": True, "after": {b64(fees): "Zoe objected."}}
    await office.ask("PUT", f"{path}/remarks", {"remarks": remarks, "version": 0})
    unknown = {"remarks": {"after": {"nonsense": "?"}}, "version": 0}
    assert await refusal(office.ask("PUT", f"{path}/remarks", unknown)) == "BadDefinition"

    async with console.at(f"{b64(chair.meeting)}/minutes") as sue:
        await open_remarks(sue.page)
        await shot(sue.page, "meeting-console")
        assert await flaws(sue.page) == []
        await close_dialog(sue.page)
        sheets = await printed(sue.page, "Print the minutes", folder / "meeting-en.pdf")
        word = words_in(await download(sue.page, "Save the minutes for Word", folder / "meeting-en.docx"))
    for form in (" ".join(sheets), word, await minutes_text(organiser, chair.meeting)):
        in_order(
            form,
            """
            Decisions | 2.1 Amendment | Not carried. | 2 Raise the fee? | Carried. | The hall | due notice
            1. Welcome | 2. Raise the fee? | The treasurer explained. | 2.1 Amendment | Total 8 | The vote was by name.
            Vote on item 2 | Zoe objected. | 3. Mend the roof? | No vote was held | Ute Kern | Annex: who voted how
            No. 2.1 No. 2 | Émile Yes | Spain No \N{EN DASH} 6 Spain \N{EN DASH} Yes 4 Zoe Yes No 1
            Annex: who was present | for 2.1: 6 | for 2: 4
            """,
        )
    assert b64(roof) in (await office.ask("GET", f"{path}/remarks")).json()["invited"]
    await in_other_languages(town, chair.meeting, {"de": ["Max Roth, Protokollführung"], "fr": ["Vote sur le point 2"]})


async def test_hands_a_casting_vote_and_a_second_round_end_in_one_list_of_decisions(club, tmp_path):
    town, organiser = club.town, club.town.organiser
    details = {"organised_by": "Kleingartenverein Sonnenhang e. V.", "chair": "Ute Kern", "time_zone": "Europe/Berlin"}
    chair = await organiser.call_meeting("Mitgliederversammlung", place="Vereinsheim", **details)
    await organiser.upload_roll(chair.meeting, [f"{number}@garten.example" for number in range(16)])
    answers, office = ["Ja", "Nein", "Enthaltung"], town.organiser_account.api
    await chair.add_item("TOP 1 Begrüßung")
    questions = [
        Question("TOP 2 Satzungsänderung", "motion", answers, 1, {"needs": ">=3/4", "of": "roll"}),
        Question("TOP 3 Neuer Zaun", "motion", answers, 1, {"ties": "decide"}),
        Question("TOP 4 Wahl des Vorsitzes", "plurality", SEVEN[:3], 1, {"needs": ">1/2"}),
    ]
    statutes, fence, election = [await chair.add_vote({"questions": [to_builtins(asked)]}) for asked in questions]
    await chair.begin()
    ids = list((await roll_of(town, chair.meeting)).values())
    for voter in ids:
        await chair.mark(unb64(voter), present=True)

    async def by_hands(held, *hands):
        await organiser.open(held)
        await organiser.tick_paper_voters(held, list(map(unb64, ids[: sum(hands)])))
        await organiser.close(held)
        counts = QuestionCount([AnswerCount([option], raised) for option, raised in enumerate(hands)], 0)
        await organiser.enter_paper_ballots(held, [PaperBatch(ids[: sum(hands)], 1, "", [counts])])
        await town.attested(held)

    await by_hands(statutes, 11, 3)
    await by_hands(fence, 7, 7, 2)
    casting = {"kind": "tie", "candidates": answers[:2], "chosen": ["Ja"], "reason": "Stichentscheid der Vorsitzenden"}
    await office.ask("POST", f"/api/elections/{b64(fence)}/rulings", casting)
    for step in ("adjourn", "resume"):
        await office.ask("POST", f"/api/meetings/{b64(chair.meeting)}/{step}", {})
    for voter in ids:
        await chair.mark(unb64(voter), present=True)
    await by_hands(election, 7, 5, 4)
    await by_hands(unb64((await organiser.second_round(election))["id"]), 7, 9)
    await chair.end()
    async with club.hands(f"/manage/#{b64(chair.meeting)}/minutes", locale="de") as ute:
        sheets = await printed(ute.page, "Protokoll drucken", folder_for(tmp_path) / "meeting-de.pdf")
    in_order(
        " ".join(sheets),
        """
        Nicht angenommen. | TOP 3 Neuer Zaun Angenommen. Es gab einen Gleichstand. | Ben Okafor ist gewählt.
        Die Versammlung | Unterbrochen | Fortgesetzt | TOP 1 Begrüßung TOP 2
        11 von 16 anwesenden Stimmen | nötig waren 12 | Stichentscheid | TOP 4 | ein weiterer Wahlgang. | TOP 4
        Ben Okafor ist gewählt. | Versammlungsleitung | TOP 2 | Davon 14 per Handzeichen.
        """,
    )
    assert "Server" not in " ".join(sheets[:-1]) and "ankommen" not in " ".join(sheets)


async def test_paper_slips_are_a_secret_ballot_and_the_tellers_are_named(town):
    organiser, teller = town.organiser, await town.account()
    chair = await organiser.call_meeting("Assembly")
    others = [RollMember(name=f"Member {number}", email=f"{number}@example.org") for number in range(6)]
    await organiser.upload_roll(chair.meeting, [RollMember(name="Tilda Thiel", email=teller.email), *others])
    votes = [await chair.add_vote(motion(f"Motion {letter}?")) for letter in "ABC"]
    await chair.appoint_teller(teller.email)
    await chair.begin()
    ids = list((await roll_of(town, chair.meeting)).values())
    for voter in ids:
        await chair.mark(unb64(voter), present=True)
    for held, slips in zip(votes, (7, 5, 1), strict=True):
        await organiser.open(held)
        piles = {is_slip: pile for is_slip, pile in ((True, ids[:slips]), (False, ids[slips:])) if pile}
        for is_slip, pile in piles.items():
            await organiser.tick_paper_voters(held, list(map(unb64, pile)), slips=is_slip)
        await organiser.close(held)
        await organiser.enter_paper_ballots(held, [PaperBatch(ids, 1, "", [QuestionCount([AnswerCount([0], 7)], 0)])])
        assert (await town.attested(held))["paper"]["slips"] == slips
    await chair.end()
    in_order(
        await minutes_text(organiser, chair.meeting),
        """
        Tellers | Tilda Thiel | Votes were by secret ballot, unless these minutes say otherwise. | 1. Motion A?
        2. Motion B? | The vote was not secret for everybody: 2 votes were by show of hands.
        3. Motion C? | 6 votes were by show of hands and 1 ballot can be traced to its voter.
        Motion A? | Of these, 7 voted on paper slips. | Motion B? | 5 voted on paper slips and 2 by show of hands.
        """,
    )
    await in_other_languages(town, chair.meeting, {"de": ["Davon 7 mit Stimmzettel."], "fr": ["Scrutateurs"]})


async def test_they_follow_proxies_blanks_an_annulled_amendment_and_a_runoff_without_a_quorum(town):
    organiser, members = town.organiser, {name: await town.voter() for name in ("Ada", "Bo", "Cy", "Di")}
    chair = await organiser.call_meeting("Assembly", scheme="open", proxies=2, needs_quorum=False)
    await organiser.upload_roll(chair.meeting, [RollMember(name=n, email=v.account.email) for n, v in members.items()])
    question = Question("Chair?", "plurality", SEVEN[:2], 1, {"ties": "open"})
    fees, office = await chair.add_vote(motion("Fees?")), await chair.add_vote({"questions": [to_builtins(question)]})
    await chair.set_quorum(4)
    await chair.begin()
    by_address, proxies = await roll_of(town, chair.meeting), Proxies(town.organiser_account.api, chair.meeting)
    ids = {name: by_address[member.account.email] for name, member in members.items()}
    for name in ("Ada", "Bo", "Cy"):
        await chair.mark(unb64(ids[name]), present=True)
    await chair.mark(unb64(ids["Cy"]), present=False)
    for name in ("Cy", "Di"):
        await proxies.record(ids[name], ids["Ada"])

    async def hold(held, **answers):
        await chair.put_first([held])
        await organiser.open(held)
        await town.caught_up()
        for name, answer in answers.items():
            await vote(town, members[name], held, [answer])
        await organiser.close(held)
        await town.attested(held)
        return held

    amendment = await hold(await chair.add_vote(motion("Half as much?") | {"amends": b64(fees)}), Bo=[0])
    await chair.annul(amendment, "Out of order.")
    await hold(fees, Ada=[0], Bo=[])
    await hold(office, Ada=[0], Bo=[1])
    await chair.mark(unb64(ids["Ada"]), present=False)
    await hold(unb64((await organiser.second_round(office))["id"]), Bo=[1])
    await chair.end()
    in_order(
        await minutes_text(organiser, chair.meeting),
        """
        Decisions | Fees? Carried. | Ben Okafor is elected. | did not make up a quorum.
        Members who attended: 3 | Others represented by proxy: 1 | Vote on item 1 | Carried.
        Annex: who voted how | Ada \N{EN DASH} Yes | Bo Yes Abstain | 1. Fees? | Of these, 2 by proxy.
        """,
    )
