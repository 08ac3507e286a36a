"""A phone in a meeting hears of corrections before it casts, even if its stream has stalled."""

import pytest
from playwright.async_api import expect

from tests.stories.people import press, says
from tests.support.directions import contests, direct, marking
from tests.support.holders import Assembly, Owner
from tests.support.pages.holder import directed_board, look, phone_of, review

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

DEAF = """
const decode = TextDecoder.prototype.decode;
TextDecoder.prototype.decode = function (...given) {
  const text = decode.apply(this, given);
  return globalThis.isDeaf && /^event:/m.test(text) ? "" : text;
};
"""
"""Drops the stream's events once `isDeaf` is set."""
CHAIR = {"text": "Chair?", "method": "plurality", "options": ["Pia", "Quin", "Rex"], "max_choices": 1}


async def ordered_assembly(town, names, *, is_holder_first):
    """Returns a meeting with the holder's own ballot first in a batch, or not. A batch goes by random ids."""
    for _ in range(20):
        members = [Owner(name) for name in names]
        assembly = await Assembly.begun(town, Owner("Ada"), members, "open")
        if all(assembly.holder.id < member.id for member in members) == is_holder_first:
            return assembly
    raise AssertionError("the ids never came in that order")


async def test_a_member_hears_that_a_candidate_stands_again(pages):
    assembly = await Assembly.begun(pages.town, Owner("Ada"), [], "open")
    vote = await assembly.chair.add_vote({"questions": [CHAIR]})
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        await assembly.organiser.withdraw_candidate(vote, 0, "Quin")
        await says(phone, "cannot be elected: Quin")
        await review(phone, "Pia")
        await phone.evaluate("globalThis.isDeaf = true")
        await assembly.organiser.withdraw_candidate(vote, 0, "Quin", undo=True)
        await press(phone, "Cast my vote")
        await says(phone, "Standing again: Quin")
        await look(phone, "standing-again-in-a-meeting")
        assert (await assembly.organiser.election(vote))["cast"] == 0


async def test_a_candidate_who_withdraws_a_second_time_no_longer_stands_again(pages):
    assembly = await Assembly.begun(pages.town, Owner("Ada"), [], "open")
    vote = await assembly.chair.add_vote({"questions": [CHAIR]})
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        for name in ("Quin", "Rex"):
            await assembly.organiser.withdraw_candidate(vote, 0, name)
        await says(phone, "cannot be elected: Quin, Rex")
        await review(phone, "Pia")
        await phone.evaluate("globalThis.isDeaf = true")
        for name in ("Quin", "Rex"):
            await assembly.organiser.withdraw_candidate(vote, 0, name, undo=True)
        await press(phone, "Cast my vote")
        await says(phone, "Standing again: Quin, Rex.")
        await phone.evaluate("globalThis.isDeaf = false")
        await assembly.organiser.withdraw_candidate(vote, 0, "Quin")
        await says(phone, "Standing again: Rex.")
        await assembly.organiser.withdraw_candidate(vote, 0, "Rex")
        await says(phone, "cannot be elected: Quin, Rex")
        await expect(phone.locator("main")).not_to_contain_text("Standing again")


@pytest.mark.parametrize("correction", ["notice", "withdrawal", "reinstatement"])
async def test_a_holder_sees_the_correction_that_stopped_another_of_her_ballots(pages, correction):
    assembly = await ordered_assembly(pages.town, ["Abel", "Berg", "Cruz"], is_holder_first=False)
    organiser = assembly.organiser
    vote = await assembly.chair.add_vote({"questions": [CHAIR]})
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        await organiser.withdraw_candidate(vote, 0, "Quin")
        await says(phone, "cannot be elected: Quin")
        await review(phone, "Pia")
        await phone.evaluate("globalThis.isDeaf = true")
        if correction == "notice":
            await organiser.show_notice(vote, "The term is two years.")
            message = "The term is two years."
        elif correction == "withdrawal":
            await organiser.withdraw_candidate(vote, 0, "Pia")
            message = "You had marked a candidate who has withdrawn"
        else:
            await organiser.withdraw_candidate(vote, 0, "Quin", undo=True)
            message = "Standing again: Quin"
        await press(phone, "Cast the same on all my ballots (4)")
        await expect(phone.locator("main")).to_contain_text(message, timeout=10_000)
        assert (await organiser.election(vote))["cast"] == 0
        if correction != "notice":
            await review(phone, "Rex")
        await press(phone, "Cast the same on all my ballots (4)")
        await expect(phone.locator(".notice.good")).to_have_count(4)
        assert (await organiser.election(vote))["cast"] == 4


async def test_directed_ballots_say_who_stands_again_and_are_then_cast_together(pages):
    assembly, vote, _ = await directed_board(pages.town, "plurality", [[0], [1], [1]])
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        await assembly.organiser.withdraw_candidate(vote, 0, "Kim")
        await says(phone, "cannot be elected: Kim")
        await phone.evaluate("globalThis.isDeaf = true")
        await assembly.organiser.withdraw_candidate(vote, 0, "Kim", undo=True)
        await press(phone, "Cast these ballots (3)")
        await expect(phone.locator("main")).to_contain_text("Standing again: Kim", timeout=10_000)
        await look(phone, "holder-standing-again")
        assert (await assembly.organiser.election(vote))["cast"] == 0
        await press(phone, "Cast these ballots (3)")
        await says(phone, "Your own vote")
        assert (await assembly.organiser.election(vote))["cast"] == 3


@pytest.mark.parametrize("is_directed", [False, True])
async def test_a_stopped_cast_scrolls_to_the_corrected_question(pages, is_directed):
    members = [Owner("Abel"), Owner("Berg")]
    assembly = await Assembly.begun(pages.town, Owner("Ada"), members, "open")
    questions = [CHAIR | {"text": text} for text in ("Chair?", "Treasurer?", "Secretary?", "Auditor?")]
    vote = await assembly.chair.add_vote({"questions": questions})
    if is_directed:
        offices = await contests(assembly.ask, assembly.id)
        answers = [marking(office, office["ballot"]["options"][0]) for office in offices]
        for member in members:
            await direct(assembly.ask, assembly.id, member.id, [], on_paper=True, contest_answers=answers)
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        await assembly.organiser.withdraw_candidate(vote, 3, "Quin")
        await says(phone, "cannot be elected: Quin")
        if not is_directed:
            for number in (3, 2, 1):
                await phone.tap(f"#question-{number} label:has-text('Pia')")
            await review(phone, "Pia")
        await phone.evaluate("globalThis.isDeaf = true")
        await assembly.organiser.withdraw_candidate(vote, 0, "Rex")  # Nobody has marked him.
        await assembly.organiser.withdraw_candidate(vote, 3, "Quin", undo=True)
        await press(phone, "Cast these ballots (2)" if is_directed else "Cast the same on all my ballots (3)")
        await expect(phone.get_by_text("Standing again: Quin")).to_be_in_viewport(ratio=1, timeout=10_000)
        await look(phone, f"corrected-question-{'directed' if is_directed else 'free'}")
        assert (await assembly.organiser.election(vote))["cast"] == 0


@pytest.mark.parametrize("is_holder_first", [False, True])
async def test_an_old_message_on_another_ballot_does_not_hide_what_stopped_the_cast(pages, is_holder_first):
    assembly = await ordered_assembly(pages.town, ["Abel"], is_holder_first=is_holder_first)
    organiser = assembly.organiser
    questions = [CHAIR | {"text": text} for text in ("Chair?", "Treasurer?", "Secretary?", "Auditor?")]
    vote = await assembly.chair.add_vote({"questions": questions})
    async with phone_of(pages, assembly, script=DEAF) as phone:
        await assembly.open(vote)
        await organiser.withdraw_candidate(vote, 0, "Quin")
        await says(phone, "cannot be elected: Quin")
        await organiser.withdraw_candidate(vote, 0, "Quin", undo=True)
        await says(phone, "Standing again: Quin")
        for number in (3, 2, 1):
            await phone.tap(f"#question-{number} label:has-text('Pia')")
        await review(phone, "Pia")
        await phone.evaluate("globalThis.isDeaf = true")
        await organiser.withdraw_candidate(vote, 0, "Rex")
        await organiser.withdraw_candidate(vote, 3, "Pia")
        await press(phone, "Cast the same on all my ballots (2)")
        message = phone.get_by_text("You had marked a candidate who has withdrawn")
        await expect(message).to_be_in_viewport(ratio=1, timeout=10_000)
        await look(phone, "corrected-question-after-an-old-message")
        assert (await organiser.election(vote))["cast"] == 0
