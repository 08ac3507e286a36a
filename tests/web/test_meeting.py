"""A meeting in browsers: members' phones, the projector and a trustee, on a real cluster."""

import re
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.async_api import Page, Route, expect

from ballot.client.chair import Chair
from ballot.ledger.format.base64url import b64
from ballot.voting import codes, orders
from tests.support.api.hall import called as called_with_members
from tests.support.api.hall import coded_meeting
from tests.support.coded import Coded
from tests.support.pages.chair import cast
from tests.support.pages.keys import prepared_keys
from tests.support.pages.letters import link_of, typed
from tests.support.pages.phones import RECORDED, WALL, arrive, called, look, motion, sign_in, vote, watch_for_the_ballot
from tests.support.pages.public import made
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S
from tests.web.polls import CASTS, only_posts
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

COUNT_TAPS = "globalThis.taps = 0; addEventListener('touchend', () => taps++)"
ANN, BO_AND_CY = "ann@hall.example", "family@hall.example"
NAMES = [f"Candidate number {number}" for number in range(24)]


@dataclass
class Hall:
    """Ann has a `phone` of her own. Bo and Cy have one mailbox, and a `shared` one."""

    town: Town
    chair: Chair
    phone: Page
    shared: Page
    wall: Page

    async def ann_waits_until_it_begins(self) -> None:
        await self.phone.wait_for_selector("text=has not begun yet")
        await sign_in(self.town, self.phone, ANN)
        await self.phone.wait_for_selector("#code", state="detached")
        await self.chair.begin()
        await self.phone.wait_for_selector("text=to take part in the votes")
        await look(self.phone, "arriving")
        await arrive(self.phone)
        await sign_in(self.town, self.wall, ANN)
        await self.wall.wait_for_selector("text=Present: 1 of 3")
        await look(self.wall, "wall-lobby")
        assert "accounts" not in await self.wall.content()

    async def ann_votes_and_asks_for_nothing_that_the_stream_brought(self, election: bytes) -> None:
        asked: set[str] = set()
        self.phone.on("request", lambda request: asked.add(request.url.partition("/api/")[2]))
        await watch_for_the_ballot(self.phone)
        opened_at = (await self.town.organiser.open(election))["opened_at"]
        await self.phone.wait_for_selector("#question-0")
        assert "There are fewer than five voters" in await self.phone.evaluate("firstBallot")
        await look(self.phone, "ballot")
        await vote(self.phone, "Yes")
        await self.phone.wait_for_selector(RECORDED)
        assert await self.phone.evaluate("taps") == 2 + 1
        own = {f"elections/{b64(election)}", f"elections/{b64(election)}/credential", "votes"}
        own.add(f"elections/{b64(election)}/status")  # A stalled stream would hide a correction.
        assert {path for path in asked if path and not re.search("^ledger/|/events", path)} == own
        brought = re.compile(rf"ledger/(checkpoint|openings/|(entries\?from|proof/inclusion\?index)={opened_at}&)")
        assert list(filter(brought.match, asked)) == []
        await self.wall.wait_for_selector("text=Voted: 1 of 1")

    async def bo_and_cy_come_late(self) -> None:
        await sign_in(self.town, self.shared, BO_AND_CY)
        for present in (1, 2):
            await self.shared.click("button:has-text('I am here')")
            await expect(self.shared.locator(".tag.good")).to_have_count(present)
        await self.shared.wait_for_selector("text=You can take part in the next one")

    async def all_read_the_verdict(self, election: bytes) -> None:
        await self.town.organiser.close(election)
        await self.wall.reload()
        await sign_in(self.town, self.wall, ANN)  # No login is left on the hall's computer.
        for page in (self.phone, self.wall):
            await page.wait_for_selector(".winner:has-text('Carried')")
        await look(self.phone, "verdict")

    async def it_opens_while_ann_is_offline(self, election: bytes) -> None:
        await self.phone.context.set_offline(True)
        await self.town.organiser.open(election)
        await self.phone.context.set_offline(False)

    async def bo_and_cy_vote_in_turn(self) -> None:
        await self.shared.wait_for_selector(".whose:has-text('Voting as Bo')")
        await vote(self.shared, NAMES[23])
        await self.shared.wait_for_selector(".whose:has-text('Voting as Cy')")
        await look(self.shared, "shared")
        await vote(self.shared, NAMES[23])
        await expect(self.shared.locator(RECORDED)).to_have_count(2)

    async def ann_loses_the_answer_and_reloads(self, election: bytes) -> None:
        sent: list[bytes | None] = []

        async def lose_the_answer(route: Route) -> None:
            sent.append(route.request.post_data_buffer)
            await route.fetch()
            await route.abort()

        await self.phone.route(CASTS, only_posts(lose_the_answer))
        await vote(self.phone, NAMES[22])
        await self.phone.wait_for_selector("text=No answer from the server")
        await self.phone.unroute_all(behavior="ignoreErrors")
        await self.phone.reload()
        await self.phone.wait_for_selector(RECORDED)
        assert len(set(sent)) == 1 and await self.town.cast_count(election) == 3

    async def the_wall_shows_a_withdrawal(self, election: bytes) -> None:
        await self.town.organiser.withdraw_candidate(election, 0, NAMES[5])
        await self.wall.wait_for_selector(f"text=Withdrawn, and cannot be elected: {NAMES[5]}")
        await look(self.wall, "wall-open")

    async def many_names_fit_a_small_wall(self, election: bytes) -> None:
        await self.town.organiser.close(election)
        await self.wall.set_viewport_size({"width": 1024, "height": 768})
        await self.wall.wait_for_selector(f".winner:has-text('{NAMES[23]} wins')")
        await look(self.wall, "wall-many")
        assert await self.wall.evaluate("stage.scrollHeight <= stage.clientHeight")

    async def ann_looks_back_and_leaves(self) -> None:
        await self.phone.click("summary:has-text('accounts')")
        await self.phone.wait_for_selector("details .winner:has-text('Carried')")
        await self.phone.click("text=I am leaving")
        await self.wall.wait_for_selector("text=Present: 2 of 3")
        await self.phone.select_option(".language", "ar")
        await self.phone.wait_for_selector("html[dir=rtl]")
        await look(self.phone, "arabic")


@pytest.mark.extended
async def test_a_hall_votes_on_phones_and_reads_the_verdict_on_the_wall(pages: Pages, tmp_path: Path) -> None:
    town = pages.town
    chair, meeting = await called(town, f"{ANN},Ann;{BO_AND_CY},Bo;{BO_AND_CY},Cy", quorum=2, needs_quorum=False)
    first = await chair.add_vote(
        motion("Are the accounts approved?", full_text=" ".join(["The meeting resolves."] * 40))
    )
    second = await chair.add_vote(
        {"questions": [{"text": "Who shall chair?", "method": "plurality", "options": NAMES, "max_choices": 1}]}
    )
    _, file = made(tmp_path, "meeting", *(node.url for node in town.cluster.nodes))
    async with (
        pages.at(f"/vote/#{meeting}", "phone", script=COUNT_TAPS) as phone,
        pages.at(f"{file.as_uri()}#{meeting}", "phone") as shared,
        pages.at(f"/meeting/screen/#{meeting}", **WALL) as wall,
    ):
        hall = Hall(town, chair, phone, shared, wall)
        await hall.ann_waits_until_it_begins()
        await hall.ann_votes_and_asks_for_nothing_that_the_stream_brought(first)
        await hall.bo_and_cy_come_late()
        await hall.all_read_the_verdict(first)
        await hall.it_opens_while_ann_is_offline(second)
        await hall.bo_and_cy_vote_in_turn()
        await hall.ann_loses_the_answer_and_reloads(second)
        await hall.the_wall_shows_a_withdrawal(second)
        await hall.many_names_fit_a_small_wall(second)
        await hall.ann_looks_back_and_leaves()
        await chair.end()
        await shared.wait_for_selector("text=The meeting has ended")


async def test_a_trustee_has_one_file_and_a_tap_for_each_key(pages: Pages) -> None:
    town, tess, passphrase = pages.town, "tess@hall.example", "four words of mine"
    chair, [member] = await called_with_members(town, 1)
    await town.invite_blind_trustee(chair.meeting, tess, "Tess")
    await chair.begin()
    await member.arrive()

    async def open_the_keys() -> None:
        await page.fill("#passphrase", passphrase)
        await page.click("text=Open my keys")

    async def open_a_vote(text: str) -> tuple[bytes, str]:
        """Returns it and the fingerprint of its key."""
        election = await chair.add_vote(motion(text))
        await page.click("button:has-text('Give each vote a key')")
        await page.wait_for_selector("text=Keep this page open")
        return election, (await town.organiser.open(election))["trustees"][0]["fingerprint"]

    async with pages.at(f"/trustee/#{b64(chair.meeting)}", "phone", script=prepared_keys(8)) as page:
        await sign_in(town, page, tess)
        await page.fill("#passphrase", passphrase)
        await page.fill("#again", passphrase)
        async with page.expect_download() as saved:
            await page.click("button.main")
        await page.set_input_files("#file", await (await saved.value).path())
        await open_the_keys()
        first, first_key = await open_a_vote("First?")
        await cast(member, 1)
        await town.organiser.close(first)
        await page.reload()
        await open_the_keys()
        await page.wait_for_selector("text=1 vote is published")
        await look(page, "trustee")
        await page.click("text=Release my key")
        await town.organiser.wait_for(first, ["tallied"], PATIENCE_S)
        second, second_key = await open_a_vote("From the floor?")
    assert second_key != first_key
    assert (await town.organiser.results(first))["outcome"][0]["verdict"] == "not_carried"
    await town.organiser.cancel(second)
    await chair.end()


async def test_one_letter_serves_the_meeting_scanned_or_typed(pages: Pages) -> None:
    chair, listed = await coded_meeting(pages.town, "code")
    made_by = codes.fingerprint(listed.key.public, "code")
    letters = {voter: codes.make_code(listed.seed, chair.meeting, voter, 1, made_by) for voter in listed.voters[1:]}
    lines = [{"id": b64(voter), "key": b64(codes.voter_key(code).public)} for voter, code in letters.items()]
    await listed.ask("POST", "/roll", {"voters": lines})
    election = Coded(pages.town, await chair.add_vote(motion("Are the accounts approved?")), listed.seed)
    await pages.town.caught_up()
    async with pages.at(link_of(listed, 1), "phone") as scanning, pages.at("/vote/", "phone") as typing:
        await typed(typing, letters[listed.voters[2]])
        await scanning.wait_for_selector("text=Not present")
        assert (await chair.show())["presence"]["present"] == 0, "a link alone is nobody"
        for page in (scanning, typing):
            await arrive(page)
            assert page.url == f"{pages.url}/meeting/#{b64(chair.meeting)}"
        await election.open()
        await scanning.reload()
        await typing.wait_for_selector("#question-0")
        await vote(scanning, "Yes")
        await scanning.wait_for_selector(RECORDED)
    await election.act(orders.CANCELLING, "/cancel", {})
    await chair.end()
