"""Agenda, stream, minutes and open business agree on which motion a vote amends, and on what it repeats."""

from contextlib import aclosing
from itertools import product

import pytest

from ballot.client.live import listen
from ballot.ledger.format.base64url import unb64
from tests.support.meetings import motion, open_business
from tests.support.minutes import minutes_text
from tests.support.statements import checked

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]

THREE_ROUNDS = {"needs": ">=2/3", "further_rounds": [{"needs": ">=2/3"}, {"needs": ">1/2"}]}


async def annulment(vote):
    await vote.open()
    await vote.count(1)
    return await vote.make("/annul", reason="Guests voted.")


async def cancellation(vote):
    await vote.open()
    await vote.post("/cancel")
    return await vote.make("/repeat")


async def further_round(vote):
    await vote.open()
    await vote.count(4)
    return await vote.make("/second-round")


ANY_TWO = list(product([annulment, cancellation, further_round], repeat=2))


async def motion_and_amendment(committee):
    meeting = await committee.plan_meeting()
    dues = await committee.add_vote(meeting, title="Dues", questions=[motion("£60", **THREE_ROUNDS)])
    await committee.begin(meeting)
    return dues, await committee.add_vote(meeting, questions=[motion("Make it £50", **THREE_ROUNDS)], amends=dues.id)


async def agenda_item(vote):
    meeting = await vote.committee.ask("GET", f"/meetings/{vote.meeting}")
    return next(item for item in meeting["agenda"]["items"] if item["id"] == vote.id)


async def stream_event(vote, name):
    async with aclosing(listen(vote.committee.town.organiser_account.api, unb64(vote.meeting))) as events:
        async for event, fields in events:
            if event == name and fields["id"] == vote.id:
                return fields
    raise AssertionError("the stream ended")


async def check_views(amendment, *, amends, repeats, holds_up):
    """Holds the amendment, and checks what each view says of it. `holds_up` is its motion's next vote."""
    committee = amendment.committee
    await amendment.patch(title="Less")
    title = (await amends.get())["title"]

    entries = (await open_business(committee, amendment.meeting))["entries"]
    warnings = {entry["vote"]: entry["warnings"] for entry in entries}
    assert warnings == {amendment.id: [], holds_up.id: [{"code": "amendment_waiting", "vote": amendment.id}]}

    item = await agenda_item(amendment)
    assert (item["amends"], item["repeats"]) == (amends.id, repeats)

    await committee.ask("PUT", f"/meetings/{amendment.meeting}/debate", {"item": amendment.id})
    assert (await stream_event(amendment, "debate"))["motion"] == title
    await amendment.open()
    event = await stream_event(amendment, "vote")
    assert (event["motion"], event["repeats"]) == (title, repeats)

    await amendment.count(7)
    [entry] = (await open_business(committee, amendment.meeting))["entries"]
    assert (entry["kind"], entry["vote"]) == ("reword", holds_up.id)
    minutes = await minutes_text(committee.town.organiser, unb64(amendment.meeting))
    introduction = minutes.partition("\n1.1 Less\n")[2].partition("Make it £50")[0]
    assert "This is an amendment to item 1." in introduction
    assert ("(see the annex)" in introduction) is bool(repeats)


@pytest.mark.parametrize(("first", "second"), ANY_TWO)
async def test_an_amendment_keeps_its_motion(committee, first, second):
    dues, amendment = await motion_and_amendment(committee)
    previous = await first(amendment)
    latest = await second(previous)
    await check_views(latest, amends=dues, repeats=None if second is further_round else previous.id, holds_up=dues)


@pytest.mark.parametrize(("first", "second"), ANY_TWO)
async def test_an_amendment_follows_its_motion(committee, first, second):
    dues, amendment = await motion_and_amendment(committee)
    previous = await first(dues)
    latest = await second(previous)
    first_round = dues if first is further_round else previous if second is further_round else latest
    await check_views(amendment, amends=first_round, repeats=None, holds_up=latest)


async def test_a_motion_waits_for_an_amendment_that_needs_another_round(committee):
    dues, amendment = await motion_and_amendment(committee)
    await amendment.open()
    await amendment.count(4)
    [_, entry] = (await open_business(committee, dues.meeting))["entries"]
    assert (entry["vote"], entry["warnings"]) == (dues.id, [{"code": "amendment_waiting", "vote": amendment.id}])


async def carried_with_other_words(committee):
    """Rewords the motion for the amendment's first round, and then carries other words in its second."""
    dues, amendment = await motion_and_amendment(committee)
    second = await further_round(amendment)
    await dues.patch(questions=[motion("£50")])
    await second.patch(questions=[motion("Make it £45")])
    await second.open()
    await second.count(7)
    return dues, amendment


async def test_a_motion_needs_the_words_of_the_round_that_carried_its_amendment(committee):
    dues, amendment = await carried_with_other_words(committee)
    [entry] = (await open_business(committee, dues.meeting))["entries"]
    assert (entry["kind"], entry["amendments"]) == ("reword", [amendment.id])
    await dues.patch(questions=[motion("£45")])
    [entry] = (await open_business(committee, dues.meeting))["entries"]
    assert entry["kind"] == "vote"


async def test_the_table_of_decisions_has_the_words_that_were_carried(committee):
    dues, _ = await carried_with_other_words(committee)
    minutes = await minutes_text(committee.town.organiser, unb64(dues.meeting))
    assert "Make it £45" in minutes.partition("This is an amendment")[0]


@pytest.mark.parametrize("is_in_time", [True, False])
async def test_an_amendment_counts_only_if_its_deciding_round_came_before_the_motion(committee, is_in_time):
    dues, amendment = await motion_and_amendment(committee)
    second = await further_round(amendment)
    for vote in (second, dues) if is_in_time else (dues, second):
        await vote.open()
        await vote.count(7)

    town = committee.town
    results = await dues.results()
    [audited] = [election for election in (await town.audit()).elections if election.election == unb64(dues.id).hex()]
    sentences = checked(await town.export())[unb64(dues.id)]["texts"]["en"]
    answers = {
        "result": results["amended"],
        "audit": audited.result.amended,
        "check page": "An amendment to this motion had been carried." in " ".join(sentences),
    }
    assert answers == dict.fromkeys(answers, is_in_time)
    assert results["unapplied_amendment"], "the wording lacks a carried amendment, whenever that was put"
