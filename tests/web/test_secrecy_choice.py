"""The console asks how to go on with a vote that its weights would give away, and exposed members are told."""

import pytest
from playwright.async_api import expect

from tests.stories.people import confirm, look, press, says
from tests.support.drafting import Committee, Vote
from tests.support.meetings import MOTION
from tests.support.pages.club import club as club

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FLATS = [41.5, 52, 63.2, 68, 74.9, 80, 97.1, 120]
QUESTION = "This vote would not be secret"
EXCEPTION = "Secret, except for"


@pytest.fixture(scope="module")
def committee(town):
    return town.run(Committee.of(town))


async def with_members(committee, path, weights, **fields):
    vote = Vote(
        committee, (await committee.ask("POST", path, {"title": "Roof", "organised_by": "Owners"} | fields))["id"]
    )
    numbers = committee.town.numbers
    await vote.post(
        "/roll", voters=[{"email": f"owner{next(numbers)}@example.org", "weight": weight} for weight in weights]
    )
    return vote


async def choose(page, label):
    form = page.locator(".secrecy-choice")
    await expect(form.locator("input:checked")).to_have_count(0)
    await form.get_by_label(label).check()
    await form.get_by_role("button", name="Go on").click()
    await expect(form).to_have_count(0)


@pytest.mark.parametrize(
    ("label", "scheme", "rules"), [("Vote by name", "open", {}), ("Count by heads", "blind", {"count_by": "heads"})]
)
async def test_eight_flats_are_offered_no_exception(console, committee, label, scheme, rules):
    vote = await with_members(committee, "/elections", FLATS, questions=[MOTION])
    async with console.at(f"{vote.id}/review") as sue:
        await says(sue.page, QUESTION, "Change the list of voters")
        await expect(sue.page.get_by_text(EXCEPTION)).to_have_count(0)
        await look(sue.page, "secrecy-choice")
        await choose(sue.page, label)
    election = await vote.open()
    assert (election["scheme"], election["questions"][0]["rules"]) == (scheme, rules)


async def test_a_meeting_asks_when_it_is_prepared_and_at_the_desk_if_fewer_have_come(console, committee):
    meeting = await with_members(committee, "/meetings", [3] + [2] * 5 + [1] * 12)
    await committee.add_vote(meeting.id, questions=[MOTION])
    async with console.at(f"{meeting.id}/summary") as sue:
        page = sue.page
        await says(page, QUESTION)
        await look(page, "secrecy-choice-meeting")
        await choose(page, f"{EXCEPTION} this one voter")
        await says(page, "Not every vote is secret")
        await committee.ask("POST", f"/meetings/{meeting.id}/begin", {})
        members = (await meeting.get("/roll"))["voters"]
        members.remove(next(member for member in members if member["weight"] == 2))
        for member in members:
            await committee.ask("PUT", f"/meetings/{meeting.id}/attendance/{member['id']}", {"present": True})
        await sue.show(f"{meeting.id}/room")
        await says(page, QUESTION)
        await expect(page.get_by_role("button", name="Open the vote")).to_have_count(0)
        await look(page, "secrecy-choice-desk")
        await press(page, "Choose how to go on")
        await look(page, "secrecy-choice-dialog")
        await choose(page, f"{EXCEPTION} these 5 voters")
        await expect(page.locator(".now-facts")).to_contain_text("Not every vote is secret")
        await press(page, "Open the vote for 17 members")
        await says(page, "Voted: 0 of 17")


async def test_a_stale_tab_adds_no_second_choice(console, committee):
    meeting = await with_members(committee, "/meetings", FLATS)
    vote = await committee.add_vote(meeting.id, questions=[MOTION])
    async with console.at(f"{meeting.id}/summary") as sue:
        await sue.page.get_by_label("Vote by name").check()
        await vote.patch(questions=[MOTION | {"rules": {"count_by": "heads"}}])
        await press(sue.page, "Go on")
        await says(sue.page, "was changed while this page was open", "Ballots carry no names")
        await expect(sue.page.get_by_text("Not every vote is secret")).to_have_count(0)
    assert not (await vote.get())["named"]


@pytest.mark.extended
async def test_a_correction_asks_before_it_replaces_the_vote(console, committee):
    vote = await with_members(committee, "/elections", [2] * 5 + [1] * 6, questions=[MOTION], late_voters=True)
    await vote.open()
    heavy = next(member for member in (await vote.get("/roll"))["voters"] if member["weight"] == 2)
    await committee.ask("DELETE", f"/elections/{vote.id}/roll/{heavy['id']}")
    async with console.at(f"{vote.id}/reissue") as sue:
        page = sue.page
        await page.fill("#text-0", "That the accounts be adopted")
        await press(page, "Review")
        await press(page, "Send the corrected vote")
        await page.get_by_label(f"{EXCEPTION} these 4 voters").check()
        assert (await vote.get())["status"] == "open"
        await look(page, "secrecy-choice-correction")
        await press(page, "Send the corrected vote")
        await page.wait_for_url("**/sent")
    assert (await Vote(committee, (await vote.get())["replaced_by"]).get())["exposed_voters"] == 4


@pytest.mark.extended
async def test_the_first_invitation_asks_if_trustees_cannot_shuffle(console, committee):
    vote = await with_members(committee, "/elections", [1], questions=[MOTION], epochs={"minutes": 10, "ballots": 20})
    async with console.at(f"{vote.id}/trustees") as sue:
        await sue.page.fill("#name", "Tess")
        await sue.page.fill("#email", "tess@epochs.example")
        await press(sue.page, "Invite")
        await says(sue.page, "These ballots cannot be shuffled")
        await look(sue.page, "cannot-shuffle")
        await confirm(sue.page, "Invite")
        await says(sue.page, "tess@epochs.example", "only keep the votes locked")
    assert (await vote.get())["scheme"] == "blind"
