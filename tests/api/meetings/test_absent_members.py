"""Generated meetings keep faith with absent members, excluded members and those who were elected.

The chair follows the open business, and the holder the pages' own modules. What must happen is worked out from the
words that each member read, without hashes or ids.
"""

import asyncio
import json
import os
import re
import secrets
from collections import Counter
from dataclasses import dataclass, field
from random import Random
from typing import NamedTuple

import pytest

from ballot.ledger.format.base64url import b64
from ballot.schemes.open.voting.ballot import SALT_BYTES, make_ballot
from tests.api.meetings.chair import Chair, warning_in
from tests.support import node
from tests.support.directions import answer_to, asking, direct, marking
from tests.support.drafting import Vote, contest, names_in
from tests.support.meetings import motion, open_business

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MEETINGS = int(os.environ.get("GENERATED_MEETINGS", "9"))
IN_CI = 2
ABSENT_WEIGHTS = (1, 2, 3)


class Answer(NamedTuple):
    """The `names` that a member marked on the `ballot` that she read."""

    ballot: tuple
    names: set


def topic_of(text):
    return re.search(r"Office \d+|That we spend|Replace", text)[0]


def ballot_of(question):
    seats = question.get("rules", {}).get("seats", 1)
    return question["text"], set(question["options"]), question.get("max_choices", 1), seats


@dataclass
class ChairWithProxies(Chair):
    """`answers` are by absent member and topic, `seats` by office, and `ballots` by vote and voter."""

    answers: dict = field(default_factory=dict)
    seats: dict = field(default_factory=dict)
    ballots: dict = field(default_factory=dict)
    excluded: set = field(default_factory=set)
    motion: str = ""
    holder: str = ""
    nominees: int = 0

    def _call_meeting(self):
        return self.committee.meeting(one_office=self.has_one_office, proxies=len(ABSENT_WEIGHTS))

    def _lacks_quorum(self):
        return False

    async def _move_amendment(self, main):
        self.motion = main.id
        questions = [motion("Replace 100 by 80")]
        await self.committee.add_vote(self.meeting, questions=questions, amends=main.id, inherits=True)

    def _office(self):
        office = super()._office()
        self.seats[office["text"]] = office.get("rules", {}).get("seats", 1)
        return office

    async def prepare(self):
        await super().prepare()
        member_list = Vote(self.committee, self.meeting)
        present = await member_list.voter_ids()
        self.holder = present[-1]
        absent = [{"email": f"absent{weight}@example.org", "weight": weight} for weight in ABSENT_WEIGHTS]
        await member_list.post("/roll", voters=absent)
        agenda = await self._ask("GET", "/motions")
        for voter in await self._roll(member_list):
            if voter["id"] not in present:
                await member_list.post("/proxies", member=voter["id"], holder=self.holder)
                await self._fill_in_form(voter["id"], agenda)

    async def _roll(self, vote):
        """Sorts the voters, because their ids differ from run to run."""
        return sorted((await vote.get("/roll"))["voters"], key=lambda voter: (voter["weight"], voter["email"]))

    async def _fill_in_form(self, member, agenda):
        self.answers[member] = {}
        motions = []
        contests = []
        for item in [*agenda["motions"], *agenda["contests"]]:
            question = item.get("ballot", item)
            if not question or self.rng.random() < 0.15:
                continue
            if question is item:
                names = [self.rng.choice(["Yes", "No"])]
                motions.append(answer_to(item, names[0].lower()))
            else:
                names = self.rng.sample(
                    question["options"], min(self.rng.choice([0, 1, 1, 2]), question["max_choices"])
                )
                contests.append(marking(item, *names))
            self.answers[member][topic_of(question["text"])] = Answer(ballot_of(question), set(names))
        await direct(self.committee.ask, self.meeting, member, motions, on_paper=True, contest_answers=contests)

    def _respondents(self, texts):
        topics = set(map(topic_of, texts))
        return {member for member, answers in self.answers.items() if answers.keys() & topics}

    def _nominee(self):
        self.nominees += 1
        return f"Volunteer {self.nominees}"

    # -- before a vote

    async def _vote(self, entry, vote):
        topic = topic_of((await vote.get())["questions"][0]["text"])
        if topic == "Replace":
            await self._put_amendment(entry, vote)
        elif topic in self.seats and entry["item"] == vote.id and self._happens(0.4):
            await self._change_candidates(vote)
        else:
            await super()._vote(entry, vote)

    async def _change_candidates(self, vote):
        """A rival is nominated from the floor, somebody withdraws, or a lone candidate is to need no vote."""
        contests = await vote.contests()
        office = self.rng.choice(contests)
        if self.rng.random() < 0.5:
            office["candidates"].append({"name": self._nominee()})
        elif len(names_in(office)) > self.seats[office["text"]]:
            office["candidates"].pop(0)
            office["if_unopposed"] = self.rng.choice(["elected", "yes_no"])
        else:
            office["if_unopposed"] = "elected"
        await vote.patch(contests=contests)

    async def _put_amendment(self, entry, vote):
        """Changes who is excluded from the motion just before, and sometimes annuls the vote to repeat it."""
        assert not warning_in(entry, "exclusions_differ")
        lightest, _, holder = await vote.voter_ids()
        member = self.rng.choice([lightest, holder, *self.answers])
        path = f"/elections/{self.motion}/exclusions/{member}"
        if member in self.excluded:
            await self.committee.ask("DELETE", path)
        else:
            await self.committee.ask("PUT", path, {"reason": "It is her contract."})
        self.excluded ^= {member}
        await vote.open()
        entitled = {voter["id"] for voter in await self._roll(vote)}
        assert entitled.isdisjoint(self.excluded)
        assert entitled & self.answers.keys() == (
            set() if holder in self.excluded else self.answers.keys() - self.excluded
        )
        if self.rng.random() < 0.4:
            await vote.post("/annul", reason="It was misread.")

    async def _declare(self, entry, vote):
        respondents = self._respondents(office["text"] for office in await vote.contests())
        assert warning_in(entry, "members_answered").get("members", 0) == len(respondents)
        await super()._declare(entry, vote)

    # -- voting

    async def _close(self, entry, vote):
        """The holder casts her members' ballots on her phone, or raises her hand for them like everybody else."""
        shown = await vote.get()
        voters = [voter["id"] for voter in await self._roll(vote)]
        absent = [voter for voter in voters if voter in self.answers]
        respondents = self._respondents(question["text"] for question in shown["questions"])
        assert warning_in(entry, "directed_uncast").get("members", 0) == len(respondents.intersection(absent))
        way = self.rng.choice(["phone", "hand"])
        await vote.post("/paper/voters", voters=[voter for voter in voters if way == "hand" or voter not in absent])
        questions = list(zip(shown["questions"], shown["withdrawn"], strict=True))
        ballots = {voter: [self._answer(*question) for question in questions] for voter in voters}
        screen = await self._holders_screen(vote, way) if absent else {}
        for member in absent:
            for number, line in enumerate(screen[member]):
                self._check_line(member, shown, number, line["shown"], line[way])
                if line[way] is not None:
                    ballots[member][number] = line[way]
            if way == "phone":
                await self._cast(vote, member, ballots[member])
        self.ballots[vote.id] = ballots
        await vote.post("/close")

    async def _holders_screen(self, vote, way):
        ask = asking(self.committee.voters[-1].api)
        shown = await ask("GET", f"/elections/{vote.id}")
        hands = (await ask("GET", f"/elections/{vote.id}/proxy/hands"))["members"]
        routes = await ask("GET", f"/meetings/{self.meeting}/motions") | await ask(
            "GET", f"/elections/{self.meeting}/proxy"
        )
        members = hands if way == "hand" else [voter for voter in shown["voters"] if voter["as_proxy"]]
        data = json.dumps(routes | {"vote": shown, "members": members})
        [screen] = await asyncio.to_thread(node.run, "tests/api/meetings/holders_screen.mjs", data=data)
        return screen

    def _check_line(self, member, vote, number, is_shown, marks):
        """`marks` go onto the ballot without the holder being asked. They are None if she is asked."""
        question = vote["questions"][number]
        answer = self.answers[member].get(topic_of(question["text"]))
        assert is_shown == bool(answer), "the holder sees every answer"
        if not answer:
            assert marks is None
            return
        options = question["options"]
        standing = {name for option, name in enumerate(options) if option not in vote["withdrawn"][number]}
        text, earlier_options, *_ = answer.ballot
        is_runoff = (
            bool(vote["first_round"])
            and question["text"] == text
            and set(options) <= {*earlier_options, "None of these"}
        )
        fits = answer.ballot == ballot_of(question) or (is_runoff and len(answer.names) == 1)
        names = None if marks is None else {options[mark] for mark in marks}
        assert names == (answer.names if fits and answer.names <= standing else None), (answer, question)

    async def _cast(self, vote, member, answers):
        holder = self.committee.voters[-1]
        ballot = b64(make_ballot(secrets.token_bytes(SALT_BYTES), answers))
        fields = {"voter": member, "ballot": ballot, "refresh_token": holder.refresh_token}
        await holder.api.ask("POST", f"/api/elections/{vote.id}/named-votes", fields)

    async def _count(self, entry, vote):
        ballots = self.ballots[vote.id]
        batches = [
            {
                "voters": [voter["id"]],
                "weight": voter["weight"],
                "group": "",
                "questions": [
                    {"answers": [{"answer": marks, "ballots": 1}], "spoilt": 0} for marks in ballots[voter["id"]]
                ],
            }
            for voter in (await vote.get("/paper"))["voters"]
        ]
        await vote.post("/paper/ballots", batches=batches)
        roll = await self._roll(vote)
        for number, count in enumerate((await vote.results())["tally"]["questions"]):
            totals = Counter()
            for voter in roll:
                totals.update({str(mark): voter["weight"] for mark in ballots[voter["id"]][number]})
            assert Counter(count["rounds"][0]["votes"]) == totals

    async def _further_round(self, entry, vote):
        await vote.post("/second-round", yes_no_if_alone=True, decide_ties=True)

    # -- after the agenda

    async def fill_vacancies(self):
        """Somebody declines, and then a volunteer comes forward for each open seat."""
        await self._decline()
        await self.preside()
        for _ in self.seats:
            for vacancy in (await open_business(self.committee, self.meeting))["vacancies"][:1]:
                await self._nominate_for(Vote(self.committee, vacancy["vote"], self.meeting), vacancy["question"])
                await self.preside()

    async def _nominate_for(self, vote, number):
        """Takes the way that the desk offers: a further round, the same item again, or else a by-election."""
        shown = await vote.get()
        results = await vote.get("/results")
        name = self._nominee()
        nominated = [{"question": number, "name": name}]
        has_officers = shown["declared_at"] and any(seats["names"] for seats in results["unopposed"])
        if number in (results["next_round"] or ()):
            await vote.post("/second-round", nominated=nominated, yes_no_if_alone=True)
        elif not (shown["questions"] or has_officers):
            await vote.post("/repeat", nominated=nominated)
        else:
            title = office_in(results, number)
            office = contest(title, name, if_unopposed=self.rng.choice(["elected", "yes_no"]))
            await self.committee.add_vote(self.meeting, contests=[office], fills={"vote": vote.id, "question": number})
            for answers in self.answers.values():
                answers.pop(title, None)  # They were about the election that is over.

    async def officers(self):
        """Counts the holders of each office."""
        officers = Counter()
        for (vote, number), decision in (await self.decisions()).items():
            officers[office_in(await Vote(self.committee, vote).get("/results"), number)] += len(decision["seats"])
        return officers


def office_in(results, number):
    texts = [question["text"] for question in results["questions"]]
    texts += [seats["position"] for seats in results["unopposed"]]
    return topic_of(texts[number])


def open_seats_in(minutes):
    """Adds up, by office, the seats that the list of decisions calls open."""
    summary = next(block for block in minutes["body"] if block["type"] == "table")
    seats = Counter()
    for _, subject, verdict in summary["rows"]:
        for count in re.findall(r"(\d+|This|The) seats? [^.]*?stay\w* open", verdict):
            seats[re.findall(r"Office \d+", subject)[-1]] += int(count) if count.isdigit() else 1
    return seats


@pytest.mark.parametrize(
    "seed", [seed if seed < IN_CI else pytest.param(seed, marks=pytest.mark.extended) for seed in range(MEETINGS)]
)
async def test_answers_exclusions_and_seats_survive_a_generated_meeting(committee, seed):
    chair = ChairWithProxies(committee, Random(seed))
    await chair.prepare()
    await chair.preside()
    await chair.fill_vacancies()
    officers = await chair.officers()
    await committee.ask("POST", f"/meetings/{chair.meeting}/end", {})
    minutes = await Vote(committee, chair.meeting).get("/minutes")
    open_seats = open_seats_in(minutes)
    for office, seats in chair.seats.items():
        assert officers[office] + open_seats[office] <= seats, office
    if all(officers[office] == seats for office, seats in chair.seats.items()):
        assert not re.search(r"stays? open", json.dumps(minutes))
