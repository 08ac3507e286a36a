"""A professional society elects its board, in secret even from its own server.

All 400 members are on the roll, and a dozen vote. Each needs their mailbox and the code from a letter.
"""

import asyncio
import base64
import csv
from contextlib import AsyncExitStack

import pytest
from playwright.async_api import Page, Route, expect

from ballot.client.voter import Voter
from ballot.ledger.format.base64url import b64
from ballot.schemes.mixnet.client.key_file import read_trustee_file
from tests.stories import console, crowd, golden
from tests.stories.people import Person, confirm, press, review, says, vote
from tests.stories.server_operator import Operator
from tests.stories.stage import Stage
from tests.stories.trustees import Trustee, agree_to_count, fingerprint_on
from tests.support.pages.ballot_tests import fingerprint
from tests.support.pages.chair import look
from tests.support.pages.codes import open_letters
from tests.support.pages.editor import picture
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE, SIZE = "Board of the Society of Surveyors", 400
CANDIDATES = ["Amara", "Bruno", "Chen", "Dagny", "Emeka"]
STATEMENT = "\n\n".join(6 * ["I have measured land for twenty years, and want our standards to be taught everywhere."])
BALLOTS = [*5 * [["Amara", "Chen"]], *4 * [["Bruno", "Dagny"]], *2 * [["Chen", "Amara"]], ["Emeka", "Chen"]]


def address(member: int) -> str:
    return f"member{member}@society.example"


class Society:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.console = stage, f"{stage.url}/manage/"
        self.secretary = Person(stage, "secretary@society.example")
        self.trustees = [Trustee(stage, f"{name.lower()}@society.example", name) for name in ("Tess", "Theo", "Tina")]
        self.operator = Operator(stage.town)
        self.code_file = console.CodeFile(stage.folder)
        self.id, self.letters = "", {}
        self.sent_by_trustees: list[bytes] = []

    async def the_secretary_prepares_it_and_opens_it_during_one_call_with_the_trustees(self) -> None:
        await self.stage.make_organiser(self.secretary.email)
        async with self.secretary.sitting("office", self.console) as page:
            await console.begin(page, TITLE, "Society of Surveyors", self.secretary.email)
            await self._present_the_candidates(page)
            await self._give_everybody_a_code(page)
            await console.change(page, "dates")
            await page.select_option("#publish", label="When I announce it")
            await console.set_dates(page, "closes")
            await console.change(page, "trustees")
            await console.invite(page, self.trustees)
            await says(page, "2 of 3 trustees", "one visit to their page if all come at the same time")
            await self._hold_the_call(page)
            await self._sign_the_opening(page)

    async def _present_the_candidates(self, page: Page) -> None:
        board = await console.ask(page, 0, "Who shall sit on the board?", CANDIDATES, seats=3)
        await console.count_by(board, "stv")
        photo = {"name": "portrait.png", "mimeType": "image/png", "buffer": picture()}
        async with console.changing(board, "Candidates"):
            for place, name in enumerate(CANDIDATES, 1):
                await press(page, f"Statement, link and photo: {name}")
                await page.fill("#statement-0", STATEMENT)
                await page.set_input_files("#photo-0", photo)
                await expect(page.locator(".example .photo")).to_have_count(place)
        await console.save(page)
        await console.change(page, "voters")

    async def _give_everybody_a_code(self, page: Page) -> None:
        members = self.stage.folder / "members.csv"
        members.write_text("\n".join(["Name,E-mail", *(f"Member {at},{address(at)}" for at in range(SIZE))]))
        await page.click("#change-way")
        await page.get_by_label("With both").click()
        await expect(page.locator("#way strong")).to_contain_text("With both")
        await page.get_by_label("Open a file").set_input_files(members)
        await press(page, f"Put {SIZE} voters on the roll")
        await self.code_file.make(page)
        await says(page, f"The roll: {SIZE} voters")

    async def _hold_the_call(self, page: Page) -> None:
        async with AsyncExitStack() as stack:
            pages = [await stack.enter_async_context(trustee.at_their_page()) for trustee in self.trustees]
            await says(pages[0], "Make your key")
            await look(pages[0], "trustee-make")
            for trustee, own in zip(self.trustees, pages, strict=True):
                self._overhear(own)
                if trustee.name == "Tina":
                    await says(page, "Waiting for a key from: Tina")
                    await says(pages[0], "Waiting for: Tina.")
                    await look(page, "console-waiting")
                    await look(pages[0], "trustee-waiting")
                await trustee.makes_a_key(own)
            assert len({await fingerprint_on(one) for one in (page, *pages)}) == 1
            await look(pages[0], "trustee-compare")
        await until(
            lambda: self.stage.town.letters(f"{TITLE} \N{EN DASH} The trustees are ready", self.secretary.email)
        )

    def _overhear(self, page: Page) -> None:
        page.on("request", lambda request: self.sent_by_trustees.append(request.post_data_buffer or b""))

    async def _sign_the_opening(self, page: Page) -> None:
        await console.review(page)
        await page.get_by_label("Send the invitations").uncheck()
        await console.open_vote(page)
        await says(page, "Please compare the fingerprint with the trustees first.")
        await console.confirm_the_fingerprint(page)
        await look(page, "console-open")
        await console.open_vote(page)
        await says(page, f"All {SIZE} voters on the roll")
        await confirm(page, "Sign and open")
        await says(page, "The vote is open")
        self.id = console.election_on(page)
        await open_letters(page)
        merge = await console.download(page, "Save a file for mail merge", self.stage.folder / "letters.csv")
        self.letters = {row["email"]: row["link"] for row in csv.DictReader(merge.read_text("utf-8-sig").splitlines())}

    async def one_voters_phone_dies_at_cast_and_she_votes_on_another(self) -> None:
        voter, died = Person(self.stage, address(0)), asyncio.Event()

        async def die(route: Route) -> None:
            await route.abort()
            died.set()

        async with voter.sitting("phone", self.letters[voter.email]) as page:
            await expect(page.locator(".photo")).to_have_count(len(CANDIDATES))
            await page.route("**/mixnet/ballot", die)
            await review(page, ["Emeka"])
            await press(page, "Cast my vote")
            await until(died.is_set)
        voter.loses("phone")
        async with voter.sitting("phone", self.letters[voter.email]) as page:
            await vote(page, BALLOTS[0])

    async def a_sceptic_tests_her_ballot_and_finds_it_on_her_phone(self) -> None:
        voter, letter = Person(self.stage, address(1)), self.letters[address(1)]
        async with voter.sitting("laptop", letter) as laptop, voter.sitting("phone", letter) as phone:
            await review(laptop, BALLOTS[1])
            noted = await fingerprint(laptop)
            await press(laptop, "Test this ballot (note the fingerprint first)")
            await says(laptop, "This test is not your vote", "open your invitation and choose “Check a ballot test”")
            await phone.get_by_role("link", name="Check a ballot test").click()
            await phone.get_by_label("Or paste the text of the test").fill(await laptop.inner_text("code"))
            await press(phone, "Check the test")
            await says(phone, *BALLOTS[1], noted)
            await press(phone, "Yes, both are right")
            await press(laptop, "Back to my ballot")
            noted = await fingerprint(laptop)
            await press(laptop, "Cast my vote")
            await says(laptop, "Your vote is recorded")
            await press(phone, "Show my recorded fingerprint")
            await says(phone, "Fingerprint of your recorded ballot", noted)

    async def others_vote(self) -> None:
        async def signed_in(member: int) -> Voter:
            voter = crowd.stranger(self.stage, address(member), self.letters[address(member)])
            await voter.account.sign_in(voting=True)
            return voter

        others = [signed_in(member) for member in range(2, len(BALLOTS))]
        await crowd.votes(self.stage, self.id, others, [[ballot] for ballot in BALLOTS[2:]])

    async def the_count_waits_for_the_annual_dinner(self) -> None:
        async with self.secretary.sitting("office", f"{self.console}#{self.id}/live") as page:
            await console.close(page, self.code_file, "stay sealed until they are counted later")
            async with self.trustees[0].at_their_page() as early:
                await says(early, "The vote is closed, and the count has not started yet.")
            await self.operator.takes_a_backup()
            assert not self._called_to_count()
            await press(page, "Start the count")
            await confirm(page, "Start the count")
            await says(page, "Waiting for any 2 of: Tess, Theo, Tina")
            await look(page, "console-count")
            await until(lambda: len(self._called_to_count()) == 3)
            await self._two_trustees_count_one_after_the_other(page)
            await console.go(page, "Result")
            await expect(page.locator(".winner")).to_contain_text("Amara, Bruno and Chen are elected")
            await golden.compare_page("society", page)

    def _called_to_count(self) -> list:
        return self.stage.town.letters(f"{TITLE} \N{EN DASH} You are needed for the count")

    async def _two_trustees_count_one_after_the_other(self, secretary: Page) -> None:
        tess, theo, _ = self.trustees
        async with tess.at_their_page() as page:
            self._overhear(page)
            await says(page, "You are needed for the count.", "This browser has your key.")
            await look(page, "trustee-called")
            await tess.opens_the_key(page)
            await says(page, f"Ballots cast online: 12. Entitled to vote: {SIZE}.", "Voting was closed early")
            await look(page, "trustee-review")
            await agree_to_count(page)
            await says(page, "Waiting for any 1 of: Theo, Tina.")
            await look(page, "trustee-counting")
        async with theo.at_their_page("phone") as page:
            self._overhear(page)
            await page.get_by_label("Your key file").set_input_files(theo.file)
            await theo.opens_the_key(page)
            await agree_to_count(page)
            await says(secretary, "Waiting for any 1 of: Tess, Tina", "The ballots are shuffled.")
        async with tess.at_their_page() as page:
            self._overhear(page)
            await tess.opens_the_key(page)
            await says(page, "The votes are counted.", "Delete your key file")
            await look(page, "trustee-destroy")
        await until(lambda: len(self.stage.town.letters(f"{TITLE} \N{EN DASH} Please destroy your key")) == 3)

    async def the_operator_and_one_trustee_cannot_open_a_ballot(self) -> None:
        operator = self.operator
        await operator.takes_a_backup()
        tess, theo = (read_trustee_file(one.file, one.passphrase).seed for one in self.trustees[:2])
        for others in ([], [2], [3]):
            assert operator.opens([tess], others) == len(BALLOTS) * [None]
        # The shares in the log are for other ciphertexts, and no page has sent a secret.
        steps = b"".join(part["data"] for part in operator.recorded("MixPartSent"))
        assert steps and not any(cast["ballot"][:32] in steps for cast in operator.recorded("MixBallotCast"))
        sent, share = b"".join(self.sent_by_trustees), operator.election.keys.trustee(theo).share
        secrets = [form for secret in (theo, share) for form in (b64(secret).encode(), base64.b64encode(secret))]
        assert b"enrolment" in sent and not any(secret[:40] in sent for secret in secrets)
        # It is not for lack of skill: a second trustee's key opens them all.
        opened = [[CANDIDATES[option] for option in choice[0]] for choice in operator.opens([tess, theo])]
        assert sorted(opened) == sorted(BALLOTS)


async def test_the_election_of_the_board(stage: Stage) -> None:
    society = Society(stage)
    await society.the_secretary_prepares_it_and_opens_it_during_one_call_with_the_trustees()
    await society.one_voters_phone_dies_at_cast_and_she_votes_on_another()
    await society.a_sceptic_tests_her_ballot_and_finds_it_on_her_phone()
    await society.others_vote()
    await society.the_count_waits_for_the_annual_dinner()
    await society.the_operator_and_one_trustee_cannot_open_a_ballot()
    await stage.audited()
