"""Holds votes, and reads what results and minutes record of them."""

import os
import re
from pathlib import Path

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.world.paper import batch

MEMBERS = ["Ann", "Ben", "Cleo", "Dev", "Eva", "Finn"]


def missing(wanted, text):
    return [said for said in wanted if said not in " ".join(text.split())]


async def shot(page, name):
    if folder := os.environ.get("SHOTS"):
        await page.screenshot(path=Path(folder) / f"{name}.png", full_page=True)


async def roll_of(town, election):
    answer = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/roll")
    return {one["email"]: one["id"] for one in answer.json()["voters"]}


async def change(town, election, voter, **fields):
    await town.organiser_account.api.ask("PATCH", f"/api/elections/{b64(election)}/roll/{voter}", fields)


async def vote(town, voter, election, choice):
    opened = await voter.fetch_election(election)
    await voter.ask_credential(opened)
    voter.fill_in(opened, choice)
    await town.cast(voter, opened)


class Hall:
    """A meeting that votes by hand. Ann holds the proxy of Finn, who stays away."""

    def __init__(self, town):
        self.town, self.organiser, self.api = town, town.organiser, town.organiser_account.api

    async def call(self, **details):
        self.chair = await self.organiser.call_meeting("General meeting", proxies=1, chair="Ute Kern", **details)
        self.id, domain = self.chair.meeting, f"hall{next(self.town.numbers)}.example"
        self.path = f"/api/meetings/{b64(self.id)}"
        await self.organiser.upload_roll(self.id, [RollMember(name=it, email=f"{it}@{domain}") for it in MEMBERS])
        self.ids = {email.split("@")[0].title(): voter for email, voter in (await roll_of(self.town, self.id)).items()}
        await self.organiser.proxies(self.id).record(self.ids["Finn"], self.ids["Ann"])
        return self.chair

    async def begin(self):
        await self.chair.begin()
        for name in MEMBERS[:-1]:
            await self.chair.mark(unb64(self.ids[name]), present=True)

    async def waiting(self):
        return next(
            unb64(it["id"]) for it in (await self.api.ask("GET", self.path)).json()["votes"] if it["status"] == "draft"
        )

    async def amend(self, vote, **changes):
        [question] = (await self.organiser.election(vote))["questions"]
        await self.api.ask("PATCH", f"/api/elections/{b64(vote)}", {"questions": [question | changes]})

    async def hold(self, vote, *hands, teller=None):
        await self.organiser.open(vote)
        voters = list((await roll_of(self.town, vote)).values())
        await (teller or self.organiser).tick_paper_voters(vote, list(map(unb64, voters)))
        await self.organiser.close(vote)
        answers = [option for option, raised in enumerate(hands) for _ in range(raised)]
        counts = [QuestionCount([AnswerCount([answer], 1)], 0) for answer in answers]
        batches = [PaperBatch([voter], 1, "", [count]) for voter, count in zip(voters, counts, strict=True)]
        await self.organiser.enter_paper_ballots(vote, batches)
        await self.town.attested(vote)


def in_order(text, parts):
    """Each part comes after the one before. Bars and line ends separate them."""
    rest = " ".join(text.split())
    for part in map(str.strip, re.split(r"[|\n]", parts.strip())):
        assert part in rest, (part, rest)
        rest = rest.partition(part)[2]


def folder_for(tmp_path):
    return Path(os.environ.get("SHOTS", tmp_path))


async def count_papers(town, election, answers):
    voters = list(map(unb64, (await roll_of(town, election)).values()))[: len(answers)]
    await town.organiser.tick_paper_voters(election, voters)
    await town.organiser.close(election)
    await town.organiser.start_count(election)
    await town.organiser.enter_paper_ballots(
        election, [batch([voter], [answer]) for voter, answer in zip(voters, answers, strict=True)]
    )
    await town.attested(election)


async def result_mail(town, election):
    return (
        await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/mail/preview?kind=result")
    ).json()["text"]
