"""The console's own modules, in Node.js: a detour changes no seat, and writing a draft back changes nothing."""

import asyncio
import json
import random
from asyncio.subprocess import PIPE
from dataclasses import dataclass

import pytest

from ballot.voting.contests.names import same_key
from tests.support import node
from tests.support.drafting import STUDENT, Committee, contest, names_in, refused, winners
from tests.support.drafts.detours import EMPLOYERS, PEOPLE, Course, random_plan, with_mistakes
from tests.support.drafts.properties import BALLOT, part, seeded

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


@pytest.fixture
def committee(town):
    return town.run(Committee.of(town))


@pytest.fixture
def desk(town):
    arguments = (node.ROOT / "tests/web/desk.mjs", town.cluster.nodes[0].url, town.organiser_account.api.bearer)
    process = town.run(asyncio.create_subprocess_exec(node.PROGRAM, *arguments, stdin=PIPE, stdout=PIPE, limit=2**22))

    async def do(*task):
        process.stdin.write(json.dumps(task).encode() + b"\n")
        return json.loads(await process.stdout.readline())

    yield do
    town.run(process.communicate(b""))


@dataclass
class ConsoleCourse(Course):
    """Every mistake is mended by typing over it."""

    desk: object = None

    async def _type(self, *, is_correction):
        contests = await self.desk("open", self.vote.id, is_correction)
        assert await self.desk("fault") is None, "the editor objects to what the nodes have supplied"
        if not self.mistakes or contests[self.mistakes[-1].office]["nominations"] is not None:
            return
        mistake = self.mistakes.pop()
        right = mistake.right and self.plan.candidate(self.plan.offices[mistake.office], mistake.right)
        is_same = PEOPLE.get(mistake.wrong) == PEOPLE.get(mistake.right)
        await self.desk("mend", {"office": mistake.office, "wrong": mistake.wrong, "right": right, "isSame": is_same})
        for office, typed in zip(self.plan.offices, await self.desk("contests"), strict=False):
            office.names = names_in(typed)
        if is_same:  # One answer corrects the same typo in every office.
            self.mistakes = [
                other
                for other in self.mistakes
                if other.wrong != mistake.wrong or other.wrong in self.plan.offices[other.office].names
            ]

    async def edit(self):
        if not self.is_open:
            await self._type(is_correction=False)
            await self.desk("save")

    async def correct(self):
        await self.open()
        await self._type(is_correction=True)
        self.vote = await self.vote.make("/reissue", **await self.desk("correction"), mail=False)


@seeded(4)
async def test_a_detour_through_the_console_changes_nothing(committee, desk, seed):
    rng = random.Random(f"console {seed}")
    plan = random_plan(rng)
    direct = await Course(committee, plan.with_all(nominated=False)).begin()
    detour = await ConsoleCourse(committee, *with_mistakes(plan, rng), desk=desk).begin(in_meeting=seed % 4 == 3)
    if seed % 2 == 0:
        await detour.correct()
    await detour.wander(rng)
    assert await detour.seats() == await direct.seats()


@seeded(3)
async def test_what_the_console_writes_back_changes_nothing(committee, desk, seed):
    rng = random.Random(f"console {seed}")
    course = await Course(committee, *with_mistakes(random_plan(rng), rng)).begin()
    if seed % 3 == 2:
        await course.withdraw_and_redraft()
    before = await course.vote.get()
    review = await course.vote.post("/review")
    body = await desk("writtenBack", before)
    after = await course.vote.patch(**body)
    assert part(after, *BALLOT, "one_office") == part(before, *BALLOT, "one_office")
    assert await course.vote.post("/review") == review
    assert await desk("writtenBack", after) == body


async def test_a_replacement_stands_and_a_reserved_seat_stays_open_after_a_withdrawal(committee, desk):
    anna = {"name": "Anna Berg", "details": {"Student": "yes"}}
    vote = await committee.opened(contests=[contest("Board", anna, "Bo", "Cy", rules={"seats": 2}, details=[STUDENT])])
    await desk("open", vote.id, True)
    await desk("mend", {"office": 0, "wrong": "Anna Berg", "right": {"name": "Jonas Berg"}, "isSame": False})
    await vote.post("/withdraw", question=0, name="Anna Berg")
    await refused(vote.post("/reissue", **await desk("correction")))
    has_conflicts = await desk("reload")
    assert not has_conflicts
    corrected = await vote.make("/reissue", **await desk("correction"), mail=False)
    results = await corrected.count({"Jonas Berg": 7, "Bo": 5, "Cy": 1})
    assert (winners(results), results["decision"][0]["open_seats"]) == ([["Jonas Berg"]], 1)


async def test_the_editor_compares_texts_as_the_nodes_do(town, desk):
    blocks = (range(0x20, 0x180), range(0x2B9, 0x2BE), range(0x386, 0x460), range(0x2000, 0x2034))
    texts = [*PEOPLE, *EMPLOYERS, *(f"a{chr(code) * 2}b" for block in blocks for code in block)]
    assert await desk("sameKeys", texts) == [same_key(text) for text in texts]


async def test_the_console_keeps_at_least_half_and_a_cap_without_members(committee, desk):
    roof = contest("Roof", "Yes", "No", method="motion", rules={"conditions": [{"needs": "50%", "of": "roll"}]})
    cap = {"name": "Staff", "candidates": [], "at_most": 1}
    vote = await committee.draft(contests=[roof, contest("Board", "A", "B", "C", rules={"seats": 2, "limits": [cap]})])
    after = await vote.patch(**await desk("writtenBack", await vote.get()))
    assert after["questions"][0]["rules"]["half_suffices"]
    assert after["contests"][1]["rules"]["limits"] == [cap]


@pytest.mark.parametrize("way", ["further round", "correction", "copy"])
async def test_a_yes_no_vote_cannot_be_reworded_to_ask_about_somebody_else(committee, desk, way):
    rules = {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]}
    vote = await committee.draft(["Lea"], contests=[contest("Treasurer", rules=rules, nominations={})])
    await vote.nominate([["Lea"]], "yes_no")
    if way != "further round":
        await vote.nominations("DELETE")
    await vote.open()
    if way != "correction":
        await vote.count(4)
        vote = await vote.make("/copy" if way == "copy" else "/second-round")
    await desk("open", vote.id, way == "correction")
    await desk("reword", "Shall Lea be our treasurer?")
    assert await desk("fault") is None
    for other in ("Max", "Leander"):
        await desk("reword", f"Shall {other} be our treasurer?")
        assert (await desk("fault"))["field"] == "text-0"
