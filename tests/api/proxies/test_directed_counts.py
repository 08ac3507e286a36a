"""If a holder follows her phone, each count equals the one in which her members had voted as they directed.

The phone is the pages' own module, fed with the routes' answers. The expected counts come from the words that each
member read, and use neither hashes nor the ids of motions.
"""

import os
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from random import Random

import msgspec
import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.paper import PaperBatch
from tests.support.directions import asking
from tests.support.drafting import refused
from tests.support.holders import Assembly, Owner
from tests.support.meetings import MOTION

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

MEETINGS = int(os.environ.get("GENERATED_MEETINGS", "6"))
SCHEMES = ("open", "blind", "mixnet")
ANSWERS = ("yes", "no", "abstain")
GROUPS = ("North", "South")
MEMBERS = 7


@dataclass(eq=False)
class Item:
    """A vote on the agenda. After an annulment, `vote` is its repeat."""

    title: str
    questions: list
    vote: bytes = b""
    excluded: set = field(default_factory=set)

    def words(self, number):
        question = self.questions[number]
        return question["text"], question["full_text"]

    def asks(self, number, owner):
        return owner.group in self.questions[number].get("groups", [owner.group])

    def on_ballot(self, number, answer):
        """Without a third option, an abstention is a blank answer."""
        option = ANSWERS.index(answer)
        return [option] if option < len(self.questions[number]["options"]) else []


@dataclass
class Line:
    """A line of a member's form: her answer, the words that she read, and the motion as the route gave it."""

    answer: str
    words: tuple
    motion: dict


class Evening:
    def __init__(self, assembly, members, rng, scheme):
        self.assembly = assembly
        self.holder = assembly.holder
        self.rng = rng
        self.scheme = scheme
        self.represented = list(members)
        self.present = [self.holder]
        self.items = []
        self.forms = defaultdict(dict)
        """By member, and then by item and question."""
        self.texts = {}
        self.habits = []
        """By question: what the holder decides after each advice, and after none."""

    async def prepare(self):
        for place in range(3):
            questions = [self.question(f"{place}.{number}", number) for number in range(self.rng.randint(1, 3))]
            item = Item(f"Item {place}", questions)
            item.vote = await self.assembly.chair.add_vote({"title": item.title, "questions": questions})
            self.items.append(item)
        for member in self.represented[1:]:
            await self._fill_in_form(member, self.items)

    def question(self, name, number):
        options = ["Yes", "No", "Abstain"][: self.rng.choice([2, 3])]
        question = {"text": f"Motion {name}", "full_text": "Spend 100.", "method": "motion", "options": options}
        groups = {"groups": [self.holder.group]} if number and self.rng.random() < 0.5 else {}
        return question | {"max_choices": 1} | groups

    async def _fill_in_form(self, member, items):
        """Answers these items anew, and keeps her other answers whose wording still stands."""
        form = {key: line for key, line in self.forms[member].items() if line.words == Item.words(*key)}
        self.forms[member] = form
        for item in items:
            for number, motion in (await self.assembly.motions(item.vote)).items():
                form.pop((item, number), None)
                if item.asks(number, member) and self.rng.random() < 0.8:
                    form[item, number] = Line(self.rng.choice(ANSWERS), item.words(number), motion)
        self.texts[member] = self.rng.choice(["", "", "Ask about the gutters."])
        await self.assembly.direct(member, [(line.motion, line.answer) for line in form.values()], self.texts[member])

    async def hold(self, item, *, by_hand, is_repeated):
        if self.rng.random() < 0.6:
            await self._reword(item)
            await self._fill_in_form(self.rng.choice(self.represented), [item])
        await self._rearrange(item)
        if item is self.items[1]:
            await self.assembly.organiser.attach(self.assembly.chair.meeting, "Auditors.pdf", b"%PDF-1.7 %%EOF")
        if self.rng.random() < 0.4:
            member = self.rng.choice(self.represented)
            await self.assembly.chair.exclude(item.vote, unb64(member.id), "It concerns her.")
            item.excluded.add(member)
        await self.count(item, by_hand=by_hand)
        if is_repeated:
            item.vote = await self.assembly.annul(item.vote)
            if self.rng.random() < 0.4:
                await self._reword(item)
            await self.count(item, by_hand=self.rng.random() < 0.5)

    async def _reword(self, item):
        question = self.rng.choice(item.questions)
        part = self.rng.choice(["text", "full_text", "full_text", "title"])
        if part == "title":
            item.title += " as amended"
        else:
            question[part] += " At most."
        await self.assembly.organiser.amend(item.vote, {"title": item.title, "questions": item.questions})

    async def _rearrange(self, item):
        """Sends the questions in the opposite order, without ids. Each member's answers move with their words."""
        item.questions.reverse()
        last = len(item.questions) - 1
        for member, form in self.forms.items():
            self.forms[member] = {
                (own, last - number if own is item else number): line for (own, number), line in form.items()
            }
        await self.assembly.organiser.amend(item.vote, {"questions": item.questions})

    async def count(self, item, *, by_hand):
        self.habits = [{advice: self.rng.choice(ANSWERS) for advice in (*ANSWERS, "none")} for _ in item.questions]
        wishes, tally = await (self._show_hands(item) if by_hand else self._vote_by_phone(item))
        for number, count in enumerate(tally):
            expected = Counter()
            for owner, answers in wishes.items():
                expected[answers[number]] += owner.weight
            votes = count["rounds"][0]["votes"]
            abstentions = votes.get("2", 0) + count["blank"]
            assert [votes["0"], votes["1"], abstentions] == [expected[answer] for answer in ANSWERS], (item, number)

    def _entitled(self, item, owners):
        return [owner for owner in owners if owner not in item.excluded]

    def _directed(self, item, number, member):
        """Returns the member's answer if she has read the present words."""
        line = self.forms[member].get((item, number))
        return line.answer if line and line.words == item.words(number) else None

    def _wish(self, item, owner):
        """Returns what must be counted for an owner: an answer to each question, or None where she is not asked."""

        def answer(number):
            if owner in self.present:
                return self.rng.choice(ANSWERS)
            line = self.forms[owner].get((item, number))
            return self._directed(item, number, owner) or self.habits[number][line.answer if line else "none"]

        return [answer(number) if item.asks(number, owner) else None for number in range(len(item.questions))]

    async def _phone(self, item):
        """Returns what the holder's phone shows, after checking that it fills in nothing but answers to these words."""
        phone = await self.assembly.phone(item.vote, self.habits)
        for member in self._entitled(item, self.represented):
            assert phone["texts"][member.id] == self.texts.get(member, "")
            for number, filled in enumerate(phone["filled"][member.id]):
                answer = self._directed(item, number, member)
                assert filled == (answer and item.on_ballot(number, answer) if item.asks(number, member) else [])
        return phone

    async def _vote_by_phone(self, item):
        """The holder casts one ballot. Then another member changes her mind, and the holder casts the rest."""
        await self.assembly.open(item.vote)
        first, restless = self.rng.sample(self._entitled(item, self.represented), 2)
        wishes = {first: self._wish(item, first)}
        await self.assembly.cast(self.holder, item.vote, first.id, (await self._phone(item))["decided"][first.id])
        await self.rng.choice([self._come, self._revoke, self._change])(restless, item)
        for member, answers in (await self._phone(item))["decided"].items():
            if member != first.id:
                await self.assembly.cast(self.holder, item.vote, member, answers)
        for owner in self._entitled(item, [*self.represented, *self.present]):
            wishes.setdefault(owner, self._wish(item, owner))
        for owner in self._entitled(item, self.present):
            answers = [item.on_ballot(number, answer) if answer else [] for number, answer in enumerate(wishes[owner])]
            await self.assembly.cast(owner, item.vote, owner.id, answers)
        return wishes, await self.assembly.count(item.vote)

    async def _come(self, member, item):
        await self.assembly.arrive(member)
        self.represented.remove(member)
        self.present.append(member)

    async def _revoke(self, member, item):
        await self.assembly.organiser.proxies(self.assembly.chair.meeting).remove(member.id)
        self.represented.remove(member)

    async def _change(self, member, item):
        await self._fill_in_form(member, [item])

    async def _show_hands(self, item):
        """The desk adds what the holder announces to the hands in the room."""
        owners = self._entitled(item, [*self.represented, *self.present])
        await self.assembly.open_by_hand(item.vote, owners)
        wishes = {owner: self._wish(item, owner) for owner in owners}
        phone = await self._phone(item)
        desk = {line["id"]: self._pile(line) for line in (await self.assembly.organiser.paper(item.vote))["voters"]}
        hands = defaultdict(Counter)
        for number, piles in enumerate(phone["hands"]):
            for pile in piles:
                hands[self._pile(pile | {"id": pile["members"][0]["id"]}), number].update(pile["hands"])
        for group in phone["left"]:
            for member in group["members"]:
                hands[self._pile(member), group["question"]][group["decision"]] += 1
        for owner in self._entitled(item, self.present):
            for number, answer in enumerate(wishes[owner]):
                hands[desk[owner.id], number].update([answer] if answer else [])
        await self._enter(item, desk, hands)
        return wishes, await self.assembly.counted(item.vote)

    def _pile(self, member):
        return member["weight"], member["group"], member["id"] if self.scheme == "open" else ""

    async def _enter(self, item, desk, hands):
        """`desk` has the pile in which the desk counts each member."""

        def count(pile, number):
            totals = (+hands[pile, number]).items()
            answers = [{"answer": item.on_ballot(number, answer), "ballots": total} for answer, total in totals]
            return {"answers": answers, "spoilt": 0}

        batches = [
            {
                "voters": [member for member in desk if desk[member] == pile],
                "weight": pile[0],
                "group": pile[1],
                "questions": [count(pile, number) for number in range(len(item.questions))],
            }
            for pile in set(desk.values())
        ]
        await self.assembly.organiser.enter_paper_ballots(item.vote, msgspec.convert(batches, list[PaperBatch]))


@pytest.mark.parametrize("seed", range(MEETINGS))
@pytest.mark.small_classes
async def test_a_holder_who_follows_her_phone_gets_the_count_that_her_members_directed(town, seed):
    rng = Random(seed)
    scheme = SCHEMES[seed % len(SCHEMES)]
    # Each further class costs a blind signature's key for every vote.
    classes = [(1, GROUPS[0]), (3, GROUPS[1]), *([] if scheme == "blind" else [(2, GROUPS[0])])]
    holder, *members = [Owner(f"Owner {number}", *rng.choice(classes)) for number in range(1 + MEMBERS)]
    assembly = await Assembly.begun(town, holder, members, scheme, has_codes=bool(seed % 2))
    evening = Evening(assembly, members, rng, scheme)
    await evening.prepare()
    by_hand = rng.choice(evening.items)
    repeated = rng.choice(evening.items)
    for item in evening.items:
        await evening.hold(item, by_hand=item is by_hand, is_repeated=item is repeated)
    await assembly.chair.end()


async def test_an_answer_holds_in_a_further_round_whatever_its_title(town):
    holder, member = [Owner(name, 1, "North") for name in "AB"]
    assembly = await Assembly.begun(town, holder, [member])
    evening = Evening(assembly, [member], Random(0), "open")
    question = evening.question("1", 0) | {"rules": {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]}}
    item = Item("Roof", [question])
    item.vote = await assembly.chair.add_vote({"title": item.title, "questions": item.questions})
    [motion] = (await assembly.motions(item.vote)).values()
    evening.forms[member][item, 0] = Line("no", item.words(0), motion)
    await assembly.direct(member, [(motion, "no")])
    await evening.count(item, by_hand=True)
    item.vote = unb64((await assembly.organiser.second_round(item.vote))["id"])
    await evening.count(item, by_hand=True)
    await assembly.chair.end()


async def test_only_the_holder_is_told_whose_hands_she_raises_and_a_slip_is_no_hand(town):
    holder, by_hand, on_slip, arriving, leaving, online = owners = [Owner(name, 2, "North") for name in "ABCDEF"]
    assembly = await Assembly.begun(town, holder, owners[1:], "blind")
    vote = await assembly.chair.add_vote({"questions": [MOTION]})

    async def hands(owner):
        ask = asking((await assembly.login(owner)).api)
        return (await ask("GET", f"/elections/{b64(vote)}/proxy/hands"))["members"]

    assert await hands(holder) == []
    await assembly.arrive(leaving)
    await assembly.open(vote)
    await assembly.cast(holder, vote, online.id, [[0]])
    raising = (holder, by_hand, arriving, leaving)
    await assembly.organiser.tick_paper_voters(vote, [unb64(owner.id) for owner in raising])
    await assembly.organiser.tick_paper_voters(vote, [unb64(on_slip.id)], slips=True)
    await assembly.arrive(arriving)
    await assembly.chair.mark(unb64(leaving.id), present=False)
    details = {"number": None, "email": None, "weight": 2, "group": "North"}
    expected = [{"id": owner.id, "name": owner.name} | details for owner in (by_hand, arriving)]
    assert await hands(holder) == expected, "it is whom she represented when the hands were raised"
    assert await hands(by_hand) == await hands(arriving) == []
    await assembly.organiser.cancel(vote)


async def test_a_hand_that_a_holder_raised_does_not_prove_that_her_member_came(town):
    holder, member = [Owner(name, 1, "North") for name in "AB"]
    assembly = await Assembly.begun(town, holder, [member])
    vote = await assembly.chair.add_vote({"questions": [MOTION]})
    await assembly.open_by_hand(vote, [holder, member])
    await assembly.arrive(member)
    await assembly.chair.retract(unb64(member.id))
    assert (await refused(assembly.chair.retract(unb64(holder.id)))).refusal == "TookPart"
    await assembly.annul(vote)
    await assembly.chair.end()
