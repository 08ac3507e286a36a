"""Corrections, votes and hand-overs in any order, also at the same moment: one vote is open, and one person runs it."""

import asyncio
import os
import secrets

import pytest
from hypothesis import Phase, given, seed, settings
from hypothesis import strategies as st

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.support.links import link_login, mailed_link
from tests.support.mail import text_of
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SEED = int(os.environ.get("SEARCH_SEED", "1"))
SEARCH = settings(
    max_examples=int(os.environ.get("SEARCH_CLUBS", "2")), phases=[Phase.generate], database=None, deadline=None
)
CHAIR = Question("Chair?", "plurality", ["Ada", "Bo"], 1)
PROXIES = [(1, 0, 1), (1, 1, 0), (0, 0, 1)]
"""How many proxies a member may hold in each version."""


class Year:
    """A vote with all its corrected versions, and what should be true of it. Cy gives Ann a proxy wherever he can."""

    def __init__(self, town, proxies):
        self.town, self.name, self.proxies = town, secrets.token_hex(4), proxies
        self.members = [f"{name}-{self.name}@year.example" for name in ("ann", "ben", "cy", "di")]
        self.ann, _, self.cy, self.di = self.members
        self.versions = []
        self.voted = set()
        self.statement = None
        self.is_mailed = True

    async def begin(self):
        self.owner = await self.town.account()
        await self.town.cluster.grant(self.owner.email, "organiser")
        await self.town.all_applied()
        organiser = Organiser(self.owner.api)
        first = await organiser.draft(self.name, [CHAIR], personal_links=True, paper=True, proxies=self.proxies[0])
        self.versions.append(first)
        await organiser.upload_roll(first, [RollMember(email=email) for email in self.members])
        await organiser.open(first)
        await self.ask("POST", "/mail", {"kind": "invitation"})
        self.links = {email: await mailed_link(self.town, first, email) for email in self.members}
        await self.give_a_proxy()

    async def ask(self, method, path="", fields=None, version=-1):
        return (await self.owner.api.ask(method, f"/api/elections/{b64(self.versions[version])}{path}", fields)).json()

    async def id_of(self, email):
        return next(row["id"] for row in (await self.ask("GET", "/roll"))["voters"] if row["email"] == email)

    async def give_a_proxy(self):
        self.has_proxy = not await refusal(self.ask("POST", "/proxies", {"member": self.cy, "holder": self.ann}))

    async def vote_by_the_first_link(self):
        email = next(email for email in self.members if email not in self.voted)
        await self.vote(email, email)

    async def vote_by_proxy_if_there_is_one(self):
        await self.vote(self.ann if self.has_proxy else self.cy, self.cy)

    async def vote_on_paper(self, *, undo=False):
        voter = unb64(await self.id_of(self.di))
        await Organiser(self.owner.api).tick_paper_voters(self.versions[-1], [voter], undo=undo)
        self.voted ^= {self.di}

    async def vote(self, email, member):
        link = self.links[email].replace(b64(self.versions[0]), b64(self.versions[-1]))
        account = await link_login(self.town, link)
        account.api.index = self.owner.api.index
        voter = Voter(account, self.town.log(), MemoryStore(), quick_ballot_key, await self.id_of(member))
        await self.town.vote(voter, await voter.fetch_election(self.versions[-1]))
        self.voted.add(member)

    async def correct_twice_at_once(self):
        """The mail names what does not carry over, and nothing else. Its preview does the same."""
        change, had_proxy = {"proxies": self.proxies[len(self.versions)]}, self.has_proxy
        previews = [await self.ask("POST", "/mail/preview", {"reissue": change})]
        attempts = [self.ask("POST", "/reissue", change | {"title": f"{self.name} {number}"}) for number in range(2)]
        answers = await asyncio.gather(*attempts, return_exceptions=True)
        [refused] = [answer for answer in answers if isinstance(answer, Refused)]
        [corrected] = [answer for answer in answers if answer is not refused]
        assert refused.refusal == "CannotReissue"
        self.versions.append(unb64(corrected["id"]))
        assert not (await self.ask("GET", "/proxies"))["proxies"]
        await self.give_a_proxy()
        previews.append(await self.ask("POST", "/mail/preview", {"kind": "invitation"}))
        texts = [preview["text"] for preview in previews]
        for email in self.members:
            link = await mailed_link(self.town, self.versions[-1], email)
            text = await self.invitation_with(link, email)
            assert ("Please vote again." in text) == (email in self.voted)
            texts.append(text)
        for text in texts:
            assert ("Proxies do not carry over." in text) == had_proxy
            assert ("give it again" in text) == (had_proxy and self.has_proxy)
        self.voted.clear()

    async def invitation_with(self, link, email):
        """Waits for it, because a mail about a proxy has the same link and may come first."""

        def invitations():
            return [text for text in map(text_of, self.town.letters(to=email)) if f"Vote here: {link}" in text]

        async def has_come():
            return bool(invitations())

        await until(has_come)
        [text] = invitations()
        return text

    async def add_a_statement(self):
        self.statement = secrets.token_hex(4)
        await self.ask("POST", "/statement", {"name": "Bo", "text": self.statement})

    async def choose_who_announces(self):
        self.is_mailed = not self.is_mailed
        await self.ask("PUT", "/result-mail", {"automatic": self.is_mailed})

    async def hand_over(self):
        before, successor = self.owner, await self.town.account()
        await before.api.ask("POST", "/api/hand-over", {"email": successor.email})
        self.owner, successor.api.index = successor, before.api.index
        with pytest.raises(Refused):
            await before.api.ask("POST", f"/api/elections/{b64(self.versions[-1])}/close", {})

    async def check(self):
        shown = [await self.ask("GET", version=version) for version in range(len(self.versions))]
        *earlier, current = shown
        assert [election["replaced_by"] for election in shown] == [*map(b64, self.versions[1:]), None]
        assert {election["organiser"] for election in shown} == {b64(self.owner.id)}
        assert all(election["status"] == "cancelled" for election in earlier)
        assert (current["status"], current["cast"], current["roll_size"]) == ("open", len(self.voted - {self.di}), 4)
        assert current["on_paper"] == (self.di in self.voted)
        texts = [about["text"] for about in current["questions"][0].get("about", []) + current["statements"]]
        assert texts[-1:] == ([self.statement] if self.statement else [])
        assert (await self.ask("GET", "/result-mail"))["automatic"] == self.is_mailed

    async def end(self):
        if self.di in self.voted:  # The count would wait for her paper.
            await self.vote_on_paper(undo=True)
        await self.ask("POST", "/close", {})
        await self.ask("POST", "/count", {})
        await Organiser(self.owner.api).wait_for(self.versions[-1], ["tallied"], PATIENCE_S)
        if self.is_mailed:
            await until(lambda: any("are counted" in text_of(mail) for mail in self.town.letters(to=self.members[0])))
        else:
            assert "result" not in {count["kind"] for count in (await self.ask("GET", "/mail"))["counts"]}


STEPS = [Year.vote_by_proxy_if_there_is_one, Year.vote_on_paper]
STEPS += 2 * [Year.vote_by_the_first_link, Year.correct_twice_at_once]
STEPS += [Year.add_a_statement, Year.choose_who_announces, Year.hand_over]


def test_one_version_is_open_and_one_organiser_runs_them_all(town):
    async def play(steps, proxies):
        await (year := Year(town, proxies)).begin()
        for step in steps:
            await step(year)
            await town.caught_up(year.owner)
            await year.check()
        await year.end()

    @seed(SEED)
    @SEARCH
    @given(st.permutations(STEPS), st.booleans(), st.sampled_from(PROXIES))
    def search(steps, is_changed_back, proxies):
        town.run(play([*steps, *is_changed_back * [Year.choose_who_announces]], proxies))

    search()
