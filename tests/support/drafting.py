"""An organiser's requests about drafts, and three voters who can give each candidate any total from 0 to 7."""

import json
import secrets
from dataclasses import dataclass, replace

from ballot.client.api import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.open.voting.ballot import SALT_BYTES, make_ballot
from ballot.voting.write_in import normal_form
from tests.support.coded import in_days
from tests.support.waiting import until

WEIGHTS = (1, 2, 4)
EMPLOYER = {"label": "Employer", "at_most": 1}
STUDENT = {"label": "Student", "at_least": 1}


def contest(text, *candidates, **fields):
    """Each candidate is a name, or all the fields."""
    listed = [{"name": candidate} if isinstance(candidate, str) else candidate for candidate in candidates]
    return {"id": text.lower(), "text": text, "method": "approval", "candidates": listed} | fields


def question(text, *names, **rules):
    return {"text": text, "method": "approval", "options": list(names), "max_choices": len(names), "rules": rules}


def employee(name, employer):
    return {"name": name, "details": {"Employer": employer}}


def names_in(contest):
    return [candidate["name"] for candidate in contest.get("candidates", [])]


def winners(results):
    return [[seat["name"] for seat in decision["seats"]] for decision in results["decision"]]


async def refused(request):
    try:
        await request
    except Refused as refusal:
        return refusal
    raise AssertionError("the request was accepted")


@dataclass
class Committee:
    town: object
    voters: list
    weights: tuple = WEIGHTS

    @classmethod
    async def of(cls, town, weights=WEIGHTS):
        """With other `weights`, the votes must be given as rankings."""
        return cls(town, [await town.account() for _ in WEIGHTS], weights)

    async def ask(self, method, path, body=None):
        return json.loads(
            (await self.town.organiser_account.api.ask(method, f"/api{path}", body, only_at=0)).body or b"{}"
        )

    async def draft(self, members=(), **fields):
        """`members` are on the roll, so that they can be nominated. They do not vote."""
        shown = await self.ask("POST", "/elections?unfinished=1", {"title": "Vote", "scheme": "open"} | fields)
        await self._enrol(shown["id"], members)
        return Vote(self, shown["id"])

    async def opened(self, **fields):
        vote = await self.draft(**fields)
        await vote.open()
        return vote

    async def meeting(self, members=(), **fields):
        """Returns the id of a meeting that has begun, with all three voters present."""
        meeting = await self.plan_meeting(members, **fields)
        await self.begin(meeting)
        return meeting

    async def plan_meeting(self, members=(), **fields):
        meeting = (await self.ask("POST", "/meetings", {"title": "Meeting", "scheme": "open"} | fields))["id"]
        await self._enrol(meeting, members)
        return meeting

    async def begin(self, meeting):
        await self.ask("POST", f"/meetings/{meeting}/begin", {})
        for voter in await Vote(self, meeting).voter_ids():
            await self.ask("PUT", f"/meetings/{meeting}/attendance/{voter}", {"present": True})

    async def add_vote(self, meeting, **fields):
        return Vote(self, (await self.ask("POST", f"/meetings/{meeting}/votes", fields))["id"], meeting)

    async def _enrol(self, election, members):
        weighted = zip(self.voters, self.weights, strict=True)
        lines = [{"email": voter.email, "weight": weight} for voter, weight in weighted]
        lines += [{"name": name, "email": f"member{number}@example.org"} for number, name in enumerate(members)]
        await self.ask("POST", f"/elections/{election}/roll", {"voters": lines})


@dataclass
class Vote:
    """An election, or a vote of a meeting."""

    committee: Committee
    id: str
    meeting: str = ""

    async def get(self, path=""):
        return await self.committee.ask("GET", f"/elections/{self.id}{path}")

    async def post(self, path, **body):
        return await self.committee.ask("POST", f"/elections/{self.id}{path}", body)

    async def patch(self, **body):
        return await self.committee.ask("PATCH", f"/elections/{self.id}", body)

    async def make(self, path, **body):
        """The election that this request makes of this one."""
        return replace(self, id=(await self.post(path, **body))["id"])

    async def contests(self):
        return (await self.get("/contests"))["contests"]

    async def open(self):
        return await self.post("/open")

    async def nominations(self, method, path="", body=None):
        return await self.committee.ask(method, f"/nominations/{self.meeting or self.id}{path}", body)

    async def nominate(self, positions, unopposed="elected", **call):
        """Enters and accepts the nominees of each position, and confirms the ballot."""
        for days in (1, -1):
            await self.nominations("PUT", "", {"unopposed": unopposed, "closes_at": in_days(days).isoformat()} | call)
        for position, nominees in enumerate(positions):
            for nominee in nominees:
                fields = {"name": nominee} if isinstance(nominee, str) else nominee
                await self.nominations("POST", "/entries", {"position": position, "member": fields["name"]} | fields)
        for entry in (await self.nominations("GET"))["nominations"]:
            verdict = {"accept": True, "version": entry["version"]}
            await self.nominations("POST", f"/entries/{entry['id']}/decision", verdict)
        await self.nominations("POST", "/ballot", {})

    async def voter_ids(self):
        roll = await self.committee.ask("GET", f"/elections/{self.meeting or self.id}/roll")
        ids = {line["email"]: line["id"] for line in roll["voters"]}
        return [ids[voter.email] for voter in self.committee.voters]

    async def count(self, *totals):
        """Votes and returns the results.

        Each question has totals by name or a list of the voters' rankings, and a motion has its Yes votes. A name in
        a ranking that is not on the ballot is written in.
        """
        await self.vote_and_close(*totals)
        return await self.results()

    async def vote_and_close(self, *totals):
        questions = (await self.get())["questions"]
        for account, voter, weight in zip(self.committee.voters, await self.voter_ids(), WEIGHTS, strict=True):
            answers = [_answer(asked, total, weight) for asked, total in zip(questions, totals, strict=True)]
            ballot = b64(make_ballot(secrets.token_bytes(SALT_BYTES), answers))
            fields = {"voter": voter, "ballot": ballot, "refresh_token": account.refresh_token}
            await account.api.ask("POST", f"/api/elections/{self.id}/named-votes", fields)
        await self.committee.town.organiser.close(unb64(self.id))

    async def results(self):
        await until(self._is_counted)
        return await self.get("/results")

    async def _is_counted(self):
        return (await self.get("/status"))["status"] == "tallied"


def _answer(question, totals, weight):
    if question["method"] == "motion":
        return [0 if totals & weight else 1]
    if isinstance(totals, list):
        ranking = totals[WEIGHTS.index(weight)]
        options = {name: option for option, name in enumerate(question["options"])}
        return [options.get(name, normal_form(name)) for name in ranking[: question["max_choices"]]]
    return [option for option, name in enumerate(question["options"]) if totals.get(name, 0) & weight]
