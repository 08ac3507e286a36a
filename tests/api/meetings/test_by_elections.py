"""A by-election takes over open seats, in the open business and in the minutes."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import contest, refused
from tests.support.meetings import open_business
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def by_election(item, name, rule):
    contests = [contest("Office", name, if_unopposed=rule)]
    return item.committee.add_vote(item.meeting, contests=contests, fills={"vote": item.id})


async def vacancies(item):
    business = await open_business(item.committee, item.meeting)
    return {vacancy["vote"]: vacancy["seats"] for vacancy in business["vacancies"]}


async def minutes(item):
    return " ".join((await minutes_text(item.committee.town.organiser, unb64(item.meeting))).split())


async def test_the_seat_of_a_rejected_candidate_is_open_until_a_by_election_is_held(committee):
    item = await committee.add_vote(
        await committee.meeting(), contests=[contest("Office", "Yan", if_unopposed="yes_no")]
    )
    await item.open()
    await item.count(1)
    dropped = await by_election(item, "Bo", "elected")
    assert (await refused(by_election(item, "Cy", "elected"))).cause == "not_vacant"
    await dropped.post("/cancel")
    assert await vacancies(item) == {item.id: 1}
    annulled = await by_election(item, "Di", "yes_no")
    await annulled.open()
    repeat = await annulled.make("/annul", reason="Guests voted.")
    assert "This seat stays open." in await minutes(item)
    await repeat.open()
    await repeat.count(7)
    text = await minutes(item)
    assert "For the by-election, see item" in text and "stays open" not in text
    assert await vacancies(item) == {}


async def test_a_by_election_for_one_of_two_seats_leaves_the_other_open(committee):
    office = contest("Office", "Ada", "Bo", if_unopposed="elected", rules={"seats": 3})
    item = await committee.add_vote(await committee.meeting(), contests=[office])
    assert "can still be amended" in str(await refused(by_election(item, "Di", "elected")))
    await item.post("/declare")
    await item.post("/rulings", kind="declined", candidates=["Bo"], reason="In the hall.")
    await (await by_election(item, "Di", "elected")).post("/declare")
    text = await minutes(item)
    assert "Bo declined." in text and "1 seat stays open." in text and "2 seats" not in text
    assert await vacancies(item) == {item.id: 1}


async def test_no_other_way_fills_a_seat_that_has_a_by_election(committee):
    meeting = await committee.meeting()
    unopposed = await committee.add_vote(meeting, contests=[contest("Office", "Ada", if_unopposed="elected")])
    counted = await committee.add_vote(
        meeting, contests=[contest("Board", "Ada", "Bo", rules={"seats": 2}, if_unopposed="ballot")]
    )
    await counted.open()
    await counted.count({"Ada": 7, "Bo": 7})
    for item, route in ((unopposed, "/repeat"), (counted, "/second-round")):
        [ruling] = (await item.post("/rulings", kind="declined", candidates=["Ada"], reason="In the hall."))["rulings"]
        later = await by_election(item, "Di", "elected")
        requests = [
            item.post(route, nominated=[{"name": "Ed"}]),
            item.post("/rulings/take-back", number=ruling["number"], reason="A mistake."),
            *([item.post("/annul", reason="Guests voted.")] if item is counted else []),
        ]
        for request in requests:
            assert (await refused(request)).cause == "has_by_election"
        await later.post("/cancel")
        offices = [contest(title, "Di", "Ed") for title in ("Office", "Auditor")]
        assert (
            await refused(committee.add_vote(meeting, title="Both", contests=offices, fills={"vote": item.id}))
        ).cause == "one_office_only"
        await item.post(route, nominated=[{"name": "Ed"}])


async def test_an_item_that_took_new_candidates_but_was_not_put_is_not_called_dropped(committee):
    meeting = await committee.plan_meeting()
    item = await committee.add_vote(meeting, contests=[contest("Office", "Yan", if_unopposed="elected")])
    await committee.begin(meeting)
    await item.post("/rulings", kind="declined", candidates=["Yan"], reason="In the hall.")
    await item.post("/repeat", nominated=[{"name": "Di"}, {"name": "Ed"}])
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    text = await minutes(item)
    assert "not put to the vote" in text and "taken off" not in text
