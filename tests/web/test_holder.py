"""The phone of a holder whose members have told her how to vote. `test_directed_counts.py` checks the counts."""

import asyncio
import re
from itertools import permutations

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.people import press, says
from tests.support.contest_ballots import ballot
from tests.support.drafting import contest
from tests.support.holders import Assembly, Owner
from tests.support.pages.holder import direct_contest, directed_board, look, phone_of, review
from tests.web.polls import fail_once, only_posts
from tests.web.shots import SMALL

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NAMES = ["Abel", "Berg", "Cruz", "Dahl", "Egan", "Falk", "Gray", "Holm"]
ROOF = {
    "text": "Shall the roof be mended?",
    "full_text": "That £30,000 be spent on the roof.",
    "method": "motion",
    "options": ["Yes", "No"],
    "max_choices": 1,
}
CHAIR = {"text": "Who is to chair?", "method": "plurality", "options": ["Ida", "Jo"], "max_choices": 1}
CASTS = {"blind": "**/api/votes", "open": "**/named-votes", "mixnet": "**/mixnet/ballot"}
COUNT_KEYS = """
globalThis.keys = 0;
const generateKey = SubtleCrypto.prototype.generateKey;
SubtleCrypto.prototype.generateKey = function (...given) {
  globalThis.keys++;
  return generateKey.apply(this, given);
};
"""


async def directed(town, answers, scheme="open", *, questions=(ROOF,), weights=(), has_codes=False):
    """Returns a meeting, its vote, and a member for each of these answers to its first question."""
    members = [Owner(name) for name in NAMES[: len(answers)]]
    for member, weight in zip(members, weights, strict=False):
        member.weight = weight
    assembly = await Assembly.begun(town, Owner("Ada"), members, scheme, has_codes=has_codes)
    vote = await assembly.chair.add_vote({"title": "The roof", "questions": list(questions)})
    motion = (await assembly.motions(vote))[0]
    for member, answer in zip(members, answers, strict=True):
        if answer:
            await assembly.direct(member, [(motion, answer)])
    return assembly, vote, members


async def totals(assembly, vote):
    return [list(count["rounds"][0]["votes"].values()) for count in await assembly.count(vote)]


async def test_the_same_for_all_leaves_out_members_who_gave_instructions(pages):
    assembly, vote, (abel, berg, cruz, _) = await directed(pages.town, [None] * 4)
    other = await assembly.chair.add_vote({"questions": [ROOF | {"text": "And the fence?"}]})
    for member in (abel, berg):
        await assembly.ask("PUT", f"/elections/{assembly.id}/proxies/{member.id}/instructions", {"text": "Vote No."})
    await assembly.direct(cruz, [((await assembly.motions(other))[0], "no")])
    async with phone_of(pages, assembly, viewport={"width": 390, "height": 664}) as phone:
        await assembly.open(vote)
        await review(phone, "Yes")
        await says(phone, "leaves out the ballots whose members gave you an answer or instructions (2)")
        await look(phone, "holder-same")
        await press(phone, "Cast the same on all my ballots (3)")
        for name in ("Abel", "Berg"):
            await expect(phone.locator(".whose")).to_contain_text(f"As proxy for {name}")
            await expect(phone.get_by_text("Vote No.").first).to_be_in_viewport(ratio=1)
            await review(phone, "No")
            await expect(phone.get_by_text("Cast the same")).to_have_count(0)
            await expect(phone.get_by_role("button", name="Cast my vote")).to_be_in_viewport(ratio=1)
            await look(phone, "holder-review")
            await press(phone, "Cast my vote")
        await expect(phone.locator(".notice.good")).to_have_count(5)
    assert await totals(assembly, vote) == [[3, 2]]


@pytest.mark.parametrize("status", [None, 503], ids=["no connection", "busy server"])
@pytest.mark.extended
async def test_the_ballots_appear_although_a_request_for_the_holders_messages_fails(pages, status):
    assembly, vote, _ = await directed(pages.town, ["yes", "no"])
    async with phone_of(pages, assembly) as phone:
        requests = await fail_once(phone.context, "/messages/en/holder.json", status)
        await assembly.open(vote)
        await expect(phone.locator(".answer-totals strong")).to_have_text(["1", "1"])
    assert len(requests) == 2


@pytest.mark.parametrize(("scheme", "has_codes"), [("blind", True), ("open", False), ("mixnet", False)])
@pytest.mark.extended
async def test_one_step_casts_each_ballot_once_through_a_lost_connection_and_a_reload(pages, scheme, has_codes):
    answers = ["yes", "yes", "yes", "no", "no", "abstain"]
    assembly, vote, _ = await directed(pages.town, answers, scheme, has_codes=has_codes)
    casts = []
    is_cut_off = asyncio.Event()

    async def lose_answers(route):
        """The second cast does not arrive, and the answer to the fourth never comes."""
        casts.append(route)
        if len(casts) == 2:
            await route.abort()
        elif len(casts) == 4:
            await route.fetch()
            is_cut_off.set()
        else:
            await route.continue_()

    async with phone_of(pages, assembly, **SMALL) as phone:
        await phone.route(CASTS[scheme], only_posts(lose_answers))
        await assembly.open(vote)
        await expect(phone.locator(".answer-totals strong")).to_have_text(["3", "2", "1"])
        await expect(phone.locator("button.main")).to_be_in_viewport(ratio=1)
        await look(phone, f"holder-small-{scheme}")
        await press(phone, "Cast these ballots (6)")
        await is_cut_off.wait()
        await says(phone, "Recorded: 5 of 6")
        await look(phone, "holder-progress")
        await phone.reload()
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
        await expect(phone.get_by_text("✓ As proxy for")).to_contain_text("(+3)")
        await review(phone, "No")
        await press(phone, "Cast my vote")
        await says(phone, "Your vote is recorded")
        await look(phone, f"holder-done-{scheme}")
    assert await totals(assembly, vote) == [[3, 3]]
    assert await pages.town.cast_count(vote) == 7


@pytest.mark.extended
async def test_the_phone_follows_members_warns_of_rare_weights_and_asks_before_a_departure(pages):
    assembly, vote, members = await directed(pages.town, ["no"] * 8, "mixnet", weights=[10, 20])
    abel, _, cruz, dahl, egan, *_ = members
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await says(phone, "Cast these ballots (8)")
        await expect(phone.locator(".notice.warn")).to_have_text(
            [re.compile("tell how these members voted.*Abel, Berg", re.DOTALL)]
        )
        await assembly.arrive(cruz)
        await assembly.organiser.proxies(assembly.chair.meeting).remove(dahl.id)
        await assembly.direct(egan, [((await assembly.motions(vote))[0], "yes")], "Only with a guarantee.")
        await says(phone, "Cast these ballots (6)", "Only with a guarantee.")
        await expect(phone.locator(".answer-totals strong")).to_have_text(["1", "5"])
        await phone.tap("text=mark a ballot separately")
        await look(phone, "holder-members")
        await press(phone, abel.name)
        await expect(phone.get_by_role("radio", name="No")).to_be_checked()
        await review(phone, "Yes")
        await press(phone, "Cast my vote")
        await expect(phone.get_by_role("dialog")).to_contain_text("Depart from what Abel answered?")
        await look(phone, "holder-departing")
        assert await pages.town.cast_count(vote) == 0
        await press(phone, "Cast it anyway")
        await says(phone, "Cast these ballots (5)")
        await assembly.organiser.show_notice(vote, "The quote is on the table.")
        await says(phone, "The quote is on the table.")
        await press(phone, "Cast these ballots (5)")
        await says(phone, "Your own vote")
    assert await totals(assembly, vote) == [[10 + 1, 20 + 3]]


@pytest.mark.extended
async def test_after_a_rewording_the_holder_decides_once_for_each_group(pages):
    answers = ["yes", "yes", "no", "no", "no", "yes"]
    assembly, vote, members = await directed(pages.town, answers, questions=[ROOF, CHAIR])
    amended = ROOF | {"full_text": "That £18,000 be spent on the roof."}
    await assembly.organiser.amend(vote, {"questions": [amended, CHAIR]})
    await assembly.direct(members[-1], [((await assembly.motions(vote))[0], "no")])
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await says(phone, "£18,000", "only advice", "Named vote")
        await expect(phone.locator(".directed input:checked")).to_have_count(0)
        await phone.get_by_role("group", name="Answered “Yes” to an earlier wording").get_by_label("Yes").check()
        await phone.get_by_label("Jo").check()
        await press(phone, "Cast these ballots (6)")
        undecided = phone.get_by_role("group", name="Answered “No” to an earlier wording")
        await expect(undecided).to_be_focused()
        await look(phone, "holder-advice")
        await phone.reload()
        await undecided.get_by_label("Abstain").check()
        await press(phone, "Cast these ballots (6)")
        await says(phone, "Your own vote")
    assert await totals(assembly, vote) == [[2, 1], [0, 6]]


@pytest.mark.extended
async def test_at_an_amendment_the_holder_decides_by_the_answers_to_its_motion(pages):
    assembly, roof, _ = await directed(pages.town, ["no", "yes", "no", None])
    cheaper = ROOF | {"text": "Shall the sum be lowered?", "full_text": "For £30,000 read £18,000."}
    amendment = await assembly.chair.add_vote({"questions": [cheaper], "amends": b64(roof)})
    async with phone_of(pages, assembly) as phone:
        await assembly.open(amendment)
        await says(phone, "answered the motion, not this amendment", "Cast these ballots (3)")
        await expect(phone.locator(".directed input:checked")).to_have_count(0)
        await look(phone, "holder-amendment")
        await press(phone, "Your own vote")
        await review(phone, "No")
        await says(phone, "gave you an answer or instructions (3)")
        await press(phone, "Cast the same on all my ballots (2)")
        for given, decision in (("No", "Yes"), ("Yes", "No")):
            group = phone.get_by_role("group", name=f"Answered “{given}” to “Shall the roof be mended?”")
            await group.get_by_label(decision).check()
        await press(phone, "Cast these ballots (3)")
        await expect(phone.locator(".notice.good")).to_have_count(5)
    assert await totals(assembly, amendment) == [[2, 3]]


@pytest.mark.extended
async def test_keys_are_made_before_the_tap_and_a_few_ballots_travel_together_without_the_login(pages):
    assembly, vote, _ = await directed(pages.town, ["yes"] * 6, "blind")
    casts = []
    status_requests = []
    are_together = asyncio.Event()

    async def hold_back(route):
        casts.append(await route.request.all_headers())
        if len(casts) == 4:
            are_together.set()
        await are_together.wait()
        await route.continue_()

    async with phone_of(pages, assembly, script=COUNT_KEYS) as phone:
        await phone.route(CASTS["blind"], only_posts(hold_back))
        phone.on("request", lambda request: request.url.endswith("/status") and status_requests.append(request))
        await assembly.open(vote)
        await phone.wait_for_function("() => globalThis.keys >= 7")
        await press(phone, "Cast these ballots (6)")
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
    assert not status_requests
    assert not any({"authorization", "cookie"} & headers.keys() for headers in casts)
    assert await totals(assembly, vote) == [[6, 0]]


@pytest.mark.parametrize(("scheme", "details"), [("mixnet", "weight 2 2 1 0"), ("open", "Yes Abel, Berg, Dahl")])
@pytest.mark.extended
async def test_at_a_show_of_hands_the_phone_gives_the_totals_to_announce(pages, scheme, details):
    answers = ["yes", "yes", "no", "yes", "abstain", None]
    assembly, vote, members = await directed(pages.town, answers, scheme, weights=[2, 2, 2])
    async with phone_of(pages, assembly) as phone:
        await assembly.open_by_hand(vote, [assembly.holder, *members])
        await expect(phone.locator(".answer-totals strong")).to_have_text(["3", "1", "1"])
        for words in ("Left to you (1) Falk", "Your own vote is not included", details):
            await expect(phone.locator(".hand-totals")).to_contain_text(words, use_inner_text=True)
        await look(phone, f"holder-hands-{scheme}")
    await assembly.annul(vote)


@pytest.mark.extended
async def test_a_holder_gives_several_votes_to_one_person_on_her_directed_ballots(pages):
    rules = {"lists": [{"name": "Harbour", "candidates": ["Jo", "Ida"]}], "formula": "dhondt", "exhausted": "vacant"}
    council = CHAIR | {"method": "open_list", "max_choices": 3, "rules": rules}
    assembly, vote, _ = await directed(pages.town, ["yes", "no"], questions=(ROOF, council))
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await phone.get_by_role("spinbutton", name="Jo").fill("2")
        await phone.get_by_role("button", name="One more vote for Ida").tap()
        await look(phone, "holder-lists")
        await press(phone, "Cast these ballots (2)")
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
    assert await totals(assembly, vote) == [[1, 1], [2, 4]]


@pytest.mark.extended
async def test_answers_on_a_lone_candidate_stay_in_sight_when_she_gains_a_rival(pages):
    members = [Owner(name) for name in NAMES[:4]]
    assembly = await Assembly.begun(pages.town, Owner("Ada"), members)
    vote = await assembly.chair.add_vote({"contests": [contest("Treasurer", "Yan", if_unopposed="yes_no")]})
    for member, answer in zip(members, ["yes", "yes", "no"], strict=False):
        await assembly.direct(member, [((await assembly.motions(vote))[0], answer)])
    [office] = (await assembly.organiser.election(vote))["contests"]
    await assembly.organiser.amend(
        vote, {"contests": [office | {"candidates": [*office["candidates"], {"name": "Bo"}]}]}
    )
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await says(phone, "only advice", "Cast these ballots (3)")
        await look(phone, "holder-rival")
        await press(phone, "Your own vote")
        await review(phone, "Bo")
        await press(phone, "Cast the same on all my ballots (2)")
        await phone.get_by_label("Follow the answers as far as this ballot allows (2)").check()
        await phone.get_by_role("group", name=re.compile("Answered “No” to .*Yan")).get_by_label("Bo").check()
        await press(phone, "Cast these ballots (3)")
        await expect(phone.locator(".notice.good")).to_have_count(5)
    assert await totals(assembly, vote) == [[2, 3]]


@pytest.mark.extended
async def test_answers_on_a_lone_candidate_name_him_when_somebody_else_takes_his_place(pages):
    members = [Owner(name) for name in NAMES[:2]]
    assembly = await Assembly.begun(pages.town, Owner("Ada"), members)
    vote = await assembly.chair.add_vote({"contests": [contest("Secretary", "Sam", if_unopposed="yes_no")]})
    for member, successor in zip(members, ["Vera", "Wim"], strict=True):
        await assembly.direct(member, [((await assembly.motions(vote))[0], "no")])
        [office] = (await assembly.organiser.election(vote))["contests"]
        candidate = office["candidates"][0] | {"name": successor}
        await assembly.organiser.amend(vote, {"contests": [office | {"candidates": [candidate]}]})
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        for name in ("Sam", "Vera"):
            await expect(phone.get_by_role("group", name=re.compile(f"Answered “No” to .*{name}"))).to_be_visible()
        await look(phone, "holder-replaced")
    await assembly.annul(vote)


@pytest.mark.extended
async def test_thirty_ballots_for_a_board_are_cast_in_one_step_even_after_a_withdrawal(pages):
    assembly, vote, _ = await directed_board(pages.town, "approval", [[0], [1], [0, 1], [2, 0], [1, 2], []] * 5)
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await expect(phone.locator(".answer-totals strong")).to_have_text(["15", "15", "10", "5"])
        await look(phone, "holder-board")
        await assembly.organiser.withdraw_candidate(vote, 0, "Kim")
        await phone.get_by_label("Follow the answers as far as this ballot allows (10)").check()
        await look(phone, "holder-withdrawal")
        await press(phone, "Cast these ballots (30)")
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
    assert await totals(assembly, vote) == [[20, 20]]


@pytest.mark.extended
async def test_many_different_rankings_that_became_advice_take_one_decision(pages):
    assembly, vote, _ = await directed_board(pages.town, "irv", list(permutations(range(3))))
    await assembly.organiser.amend(vote, {"questions": [ballot("approval")]})
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await phone.get_by_text("See the different answers (6)").click()
        await phone.get_by_role("group", name="One decision for these members (6)").get_by_label("Jo").check()
        await look(phone, "holder-together")
        await press(phone, "Cast these ballots (6)")
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
    assert await totals(assembly, vote) == [[0, 9, 0]]


@pytest.mark.extended
async def test_single_marks_fill_a_runoff_and_give_its_hands(pages):
    assembly, vote, members = await directed_board(pages.town, "plurality", [[]] * 5, "blind")
    await assembly.organiser.amend(vote, {"questions": [ballot("plurality") | {"rules": {"needs": ">1/2"}}]})
    for member, option in zip(members, [0, 1, 1, 2, 2], strict=True):
        await direct_contest(assembly, member, [option])
    async with phone_of(pages, assembly) as phone:
        await assembly.open(vote)
        await press(phone, "Cast these ballots (5)")
        await expect(phone.locator(".whose")).to_contain_text("Your own vote")
        assert await totals(assembly, vote) == [[1, 3, 3]]
        runoff = unb64((await assembly.ask("POST", f"/elections/{b64(vote)}/second-round", {}))["id"])
        await assembly.open_by_hand(runoff, [assembly.holder, *members])
        await expect(phone.locator(".answer-totals dt")).to_have_text(["Jo", "Kim"])
        await expect(phone.locator(".answer-totals strong")).to_have_text(["2", "2"])
        await expect(phone.locator(".hand-totals")).to_contain_text("Answered “Ida” on an earlier ballot")
        await look(phone, "holder-runoff-hands")
    await assembly.annul(runoff)


@pytest.mark.extended
async def test_a_holder_of_many_proxies_is_told_of_answers_that_are_not_put_to_a_vote(pages):
    assembly, vote, _ = await directed_board(pages.town, "plurality", [[1]] * 5)
    [office] = (await assembly.organiser.election(vote))["contests"]
    async with phone_of(pages, assembly) as phone:
        unopposed = office | {"candidates": office["candidates"][:1], "if_unopposed": "elected"}
        await assembly.organiser.amend(vote, {"contests": [unopposed]})
        await says(phone, "Members have answered this, but it is not put to a vote (5)")
        await look(phone, "holder-gone")
