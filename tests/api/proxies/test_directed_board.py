"""The holder's phone fills in her members' ballots for a contested election, and asks her where that has changed."""

import asyncio
import json

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support import node
from tests.support.directions import asking, contests, direct, marking
from tests.support.drafting import contest
from tests.support.holders import Assembly, Owner
from tests.support.marked_ballots import BALLOTS

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NAMES = ("Ann", "Ben", "Cyd", "Dee")
SIGNING = """
import { formRequest } from "./web/lib/client/directions.mjs";
import { voterKey } from "./web/lib/format/codes.mjs";
const [meeting, proxy, form, code] = %s;
console.log(JSON.stringify(await formRequest(meeting, proxy, form, await voterKey(code))));
"""


async def begun(town, count, **options):
    members = [Owner(f"Member {number}", 1 + number % 3) for number in range(count)]
    return await Assembly.begun(town, Owner("Chair"), members, **options), members


async def enter(assembly, member, answer):
    await direct(assembly.ask, assembly.id, member.id, [], on_paper=True, contest_answers=[answer])


async def opened_on_phone(assembly, vote):
    await assembly.open(vote)
    return await assembly.phone(vote)


def advised(phone):
    return {member["id"] for group in phone["left"] if group["isAdvice"] for member in group["members"]}


async def test_thirty_ballots_for_a_contested_board_are_cast_without_a_decision(town):
    assembly, members = await begun(town, 30)
    vote = await assembly.chair.add_vote({"contests": [contest("Board", *NAMES, max_choices=2, rules={"seats": 2})]})
    [board] = await contests(assembly.ask, assembly.id)
    wishes = {member: NAMES[number % 7 :][:2] for number, member in enumerate(members)}
    await asyncio.gather(*(enter(assembly, member, marking(board, *names)) for member, names in wishes.items()))
    [stored] = (await assembly.ask("GET", f"/elections/{b64(vote)}/contests"))["contests"]
    await assembly.organiser.amend(vote, {"contests": [stored | {"candidates": stored["candidates"][::-1]}]})

    phone = await opened_on_phone(assembly, vote)
    assert (len(phone["filled"]), phone["left"]) == (30, [])
    for member, answers in phone["filled"].items():
        await assembly.cast(assembly.holder, vote, member, answers)
    [count] = await assembly.count(vote)
    totals = [sum(member.weight for member in members if name in wishes[member]) for name in reversed(NAMES)]
    assert list(count["rounds"][0]["votes"].values()) == totals
    assert count["blank"] == sum(member.weight for member in members if not wishes[member])


async def test_a_form_that_the_pages_sign_fills_in_the_ballot_of_every_method(town):
    assembly, [member] = await begun(town, 1, has_codes=True)
    vote = await assembly.chair.add_vote({"title": "Elections", "questions": [own.question for own in BALLOTS]})
    ask = asking((await assembly.login(member)).api)
    pairs = zip(await contests(ask, assembly.id), BALLOTS, strict=True)
    form = {"text": "", "answers": [], "contest_answers": [marking(own, **ballot.marks) for own, ballot in pairs]}
    [proxy] = (await ask("GET", f"/elections/{assembly.id}/proxy"))["proxies"]
    [request] = await asyncio.to_thread(node.evaluate, SIGNING % json.dumps([assembly.id, proxy, form, member.code]))
    await ask("PUT", f"/elections/{assembly.id}/proxy/given/{member.id}/{request['route']}", request["body"])
    phone = await opened_on_phone(assembly, vote)
    assert (phone["filled"], phone["texts"]) == ({member.id: [own.answer for own in BALLOTS]}, {member.id: ""})


async def test_in_a_runoff_only_the_marks_for_those_who_still_stand_apply(town):
    assembly, members = await begun(town, 3)
    chair = contest("Chair", *NAMES[:3], method="plurality", rules={"needs": ">=2/3"})
    vote = await assembly.chair.add_vote({"contests": [chair]})
    [first] = await contests(assembly.ask, assembly.id)
    for member, name in zip(members, NAMES, strict=False):
        await enter(assembly, member, marking(first, name))
    for member, answers in (await opened_on_phone(assembly, vote))["filled"].items():
        await assembly.cast(assembly.holder, vote, member, answers)
    await assembly.count(vote)
    runoff = await assembly.ask("POST", f"/elections/{b64(vote)}/second-round", {"field": "best"})
    phone = await opened_on_phone(assembly, unb64(runoff["id"]))
    option = runoff["questions"][0]["options"].index
    assert [phone["filled"][member.id] for member in members] == [[None], [[option("Ben")]], [[option("Cyd")]]]
    assert advised(phone) == {members[0].id}


@pytest.mark.parametrize(("before", "after"), [("Yan", "Yan Bo"), ("Yan", "Bo"), ("Yan Bo", "Bo")])
async def test_an_answer_becomes_advice_when_the_candidates_change(town, before, after):
    assembly, [member, _] = await begun(town, 2)
    vote = await assembly.chair.add_vote({"contests": [contest("Treasurer", *before.split(), if_unopposed="yes_no")]})
    [treasurer] = await contests(assembly.ask, assembly.id)
    if treasurer["ballot"]:
        await enter(assembly, member, marking(treasurer, "Yan"))
    else:
        await assembly.direct(member, [((await assembly.motions(vote))[0], "yes")])
    await assembly.organiser.amend(vote, {"contests": [contest("Treasurer", *after.split(), if_unopposed="yes_no")]})
    phone = await opened_on_phone(assembly, vote)
    assert (phone["filled"][member.id], advised(phone)) == ([None], {member.id})
