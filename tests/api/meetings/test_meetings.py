"""Meetings on a real node: who is entitled, and what the hall is told."""

import asyncio

import pytest

from ballot.client.chair import Chair
from ballot.client.live import listen
from ballot.client.member import Attendee, OpenVote, VoteEnded
from ballot.client.organiser import Organiser
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.schemes.blind.client.meeting_trustee import MeetingTrustee
from tests.support.api.hall import NO, YES, KeysInMemory, called, hall_of, motion
from tests.support.town import Town, refusal
from tests.support.waiting import PATIENCE_S, beside, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_a_meeting_votes_with_those_who_are_present(town: Town) -> None:
    chair, members = await called(town, 4, quorum=">1/2")
    ann, bob, cy, di = members
    first, second, left = [await chair.add_vote(motion(text)) for text in ("First?", "Second?", "Never?")]
    assert await refusal(ann.arrive()) == await refusal(town.organiser.open(first)) == "MeetingNotBegun"
    await chair.begin()
    assert await refusal(town.organiser.open(first)) == "RollEmpty"
    assert await refusal(town.organiser.open(chair.meeting)) == "IsAMeeting"
    for member in (ann, bob, cy):
        await member.arrive()
    async with hall_of(members) as hall:
        opened = await asyncio.gather(town.organiser.open(first), town.organiser.open(first))
        assert opened[0]["eid"] == opened[1]["eid"] == (await town.organiser.open(first))["eid"]
        assert await refusal(town.organiser.open(second)) == await refusal(chair.end()) == "VoteRunning"
        vote: OpenVote = await hall.news()
        await di.arrive()
        await cy.leave()
        assert await refusal(di.vote(vote, NO)) == "NotOnRoll"
        await asyncio.gather(ann.vote(vote, YES), bob.vote(vote, YES), cy.vote(vote, NO))
        await town.organiser.close(first)
        verdict: VoteEnded = await hall.news()
        assert (verdict.title, verdict.outcome[0]["verdict"]) == ("First?", "carried")

        [bobs] = [one for one in (await chair.attendance())["attendance"] if one["email"] == bob.voter.account.email]
        await chair.mark(unb64(bobs["id"]), present=False)
        await town.organiser.open(second)
        vote = await hall.news()
        assert [await refusal(member.vote(vote, NO)) for member in members] == ["", "NotOnRoll", "NotOnRoll", ""]
        await town.organiser.close(second)
        assert (await hall.news()).outcome[0]["verdict"] == "not_carried"
        await chair.end()
        assert await hall.news() is None

    minutes = await chair.minutes()
    assert [one["status"] for one in minutes["meeting"]["votes"]] == ["tallied", "tallied", "cancelled"]
    presences = [(one["presence"]["present"], one["presence"]["has_quorum"]) for one in minutes["held"]]
    assert (presences, minutes["attended"]) == ([(3, True), (2, False)], 4)
    assert await refusal(town.organiser.open(left)) == "NotADraft"
    report = await town.audit()
    [audited] = [one for one in report.meetings if one.meeting == chair.meeting.hex()]
    assert report.passed and (audited.state, audited.members, audited.votes) == (
        "ended",
        4,
        [first.hex(), second.hex()],
    )
    await town.settled()
    assert len(town.letters(to=ann.voter.account.email)) == 1, "only the code to sign in"


async def test_of_two_votes_that_are_opened_at_once_one_opens(town: Town) -> None:
    chair, [ann] = await called(town, 1)
    votes = [await chair.add_vote(motion(text)) for text in ("This?", "That?")]
    await chair.begin()
    await town.caught_up()
    await ann.arrive()
    ends = await asyncio.gather(*(refusal(town.organiser.open(vote)) for vote in votes))
    assert sorted(ends) == ["", "VoteRunning"]
    await town.organiser.cancel(votes[ends.index("")])
    await chair.end()


async def test_an_opening_that_is_refused_or_abandoned_does_not_decide_who_votes(town: Town) -> None:
    chair, [ann, bob] = await called(town, 2)
    vote = await chair.add_vote(motion(quorum=3))
    await chair.begin()
    await town.caught_up()
    await ann.arrive()
    assert await refusal(town.organiser.open(vote)) == "BadDefinition"
    assert (await town.organiser.election(vote))["roll_size"] == 0
    await town.organiser.amend(vote, motion())
    await town.organiser.prepare_opening(vote)
    await ann.leave()
    await bob.arrive()
    await town.organiser.open(vote)
    assert [line["email"] async for line in town.organiser.voters(vote)] == [bob.voter.account.email]
    await town.organiser.cancel(vote)
    await chair.end()


async def test_the_agenda_is_shown_to_those_who_have_a_part(town: Town) -> None:
    chair, [ann] = await called(town, 1, organised_by="The club")
    votes = [await chair.add_vote(motion(text)) for text in ("A?", "B?", "C?")]
    await town.organiser.amend(votes[0], {"title": "A, amended"})
    await town.organiser.amend(chair.meeting, {"organised_by": "The union"})
    await town.organiser.cancel(votes[1])
    await chair.put_first([votes[2]])
    assert await refusal(chair.put_first([chair.meeting])) == "BadAgenda"
    assert await refusal(chair.set_quorum("5/4")) == "BadDefinition"
    await town.caught_up()
    path, stranger = f"/api/meetings/{b64(chair.meeting)}", await town.account()
    shown = (await town.ask("GET", path, ann.voter.account)).json["votes"]
    assert [(one["title"], one["status"]) for one in shown] == [
        ("C?", "draft"),
        ("A, amended", "draft"),
        ("B?", "cancelled"),
    ]
    assert shown[0]["organised_by"] == "The union"
    assert (await town.ask("GET", path, stranger)).status == 403
    assert [(await town.ask("GET", path + what)).status for what in ("", "/events", "/status")] == [401, 401, 401]
    for account, count in ((ann.voter.account, 1), (stranger, 0)):
        assert len((await town.ask("GET", "/api/meetings", account)).json["meetings"]) == count
    assert await refusal(Chair(ann.voter.account.api, chair.meeting).begin()) == "NotOrganiser"
    assert await refusal(anext(listen(stranger.api, votes[0]))) == "UnknownMeeting"
    await chair.begin()
    await town.organiser.change_audience(chair.meeting, "everyone")
    await town.caught_up()
    assert (await town.ask("GET", path, stranger)).json["votes"] == []


async def test_a_member_whose_name_is_corrected_stays_present(town: Town) -> None:
    chair, [ann] = await called(town, 1)
    await chair.begin()
    await town.caught_up()
    await ann.arrive()
    await town.caught_up(ann.voter.account)
    [before] = (await chair.attendance())["attendance"]
    path = f"/api/elections/{b64(chair.meeting)}/roll/{before['id']}"
    await town.organiser_account.api.ask("PATCH", path, {"name": "Ann Berg"})
    assert [(one["name"], one["present"]) for one in (await chair.attendance())["attendance"]] == [("Ann Berg", True)]


async def test_a_further_organiser_chairs_and_adds_a_second_round(town: Town) -> None:
    chair, (*members, concerned) = await called(town, 3)
    asked = {"text": "Who?", "method": "plurality", "options": ["Ada", "Bo", "Cy"], "max_choices": 1}
    first = await chair.add_vote({"questions": [asked | {"rules": {"needs": ">1/2"}}]})
    ids = {line["email"]: unb64(line["id"]) async for line in town.organiser.voters(chair.meeting)}
    await chair.exclude(first, ids[concerned.voter.account.email], "She is a candidate.")
    account = await town.account()
    await town.organiser.committee(chair.meeting).appoint(account.email, "organiser")
    await town.caught_up()
    deputy = Organiser(account.api)
    await deputy.chair(chair.meeting).begin()
    await town.caught_up(account)
    for member in (*members, concerned):
        await member.arrive()
    async with hall_of(members) as hall:
        await deputy.open(first)
        vote = await hall.news()
        await asyncio.gather(members[0].vote(vote, [[0]]), members[1].vote(vote, [[2]]))
        await deputy.close(first)
        assert (await hall.news()).outcome[0]["verdict"] == "no_majority"
        await deputy.wait_for(first, ["tallied"], PATIENCE_S)
        second = unb64((await deputy.second_round(first))["id"])
        assert (await deputy.open(second))["roll_size"] == 2, "the exclusion holds in the second round too"
        assert (await hall.news()).definition.questions[0].options == ["Ada", "Cy"]
        await deputy.cancel(second)
        assert (await hall.news()).outcome == []
    await chair.end()


async def test_a_trustee_is_invited_once_and_has_a_new_key_for_each_vote(town: Town) -> None:
    chair, [ann, bob] = await called(town, 2)
    first, account, keys = await chair.add_vote(motion()), await town.account(), KeysInMemory()
    await town.invite_blind_trustee(chair.meeting, account.email, "Tess")
    await chair.begin()
    await town.caught_up()
    await asyncio.gather(ann.arrive(), bob.arrive())
    assert await refusal(town.organiser.open(first)) == "TrusteeMissing"
    await bob.leave()
    trustee, steps = MeetingTrustee(account, town.log(), chair.meeting, keys, lambda board: True), []

    async def attend() -> None:
        async for step in trustee.attend():
            steps.append(step.done)

    async with beside(attend()) as attending, hall_of([ann]) as hall:
        for vote in (first, await chair.add_vote(motion("From the floor?"))):
            await until(lambda: steps.count("enrolled") == 2)
            await town.caught_up(account)
            assert (await town.organiser.open(vote))["roll_size"] == 1
            await ann.vote(await hall.news(), YES)
            await town.organiser.close(vote)
            assert (await hall.news()).outcome[0]["verdict"] == "carried"
        await chair.end()
        await asyncio.wait_for(attending, PATIENCE_S)
    assert steps == ["enrolled", "enrolled", "released", "released"]
    assert len(set(map(rsa.modulus, keys.made.values()))) == 2
    await until(lambda: len(town.letters(to=account.email)) > 1)
    assert len(town.letters(to=account.email)) == 2, "the code to sign in, and one invitation"


async def test_a_member_is_erased_after_the_meeting_from_all_its_rolls(town: Town) -> None:
    chair, [ann, bob] = await called(town, 2)
    vote, admin = await chair.add_vote(motion()), await town.admin()
    await chair.add_vote(motion("Never opened?"))
    await chair.begin()
    await town.caught_up()
    await asyncio.gather(ann.arrive(), bob.arrive())
    await town.organiser.open(vote)
    await town.counted(vote)
    path = f"/api/users/{b64(ann.voter.account.id)}/erase"
    assert await refusal(admin.api.ask("POST", path, {})) == "OnActiveRoll"
    await chair.end()
    await town.caught_up()
    await admin.api.ask("POST", path, {})
    await town.caught_up(admin)
    for election in (chair.meeting, vote):
        listed = (await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/roll")).json()["voters"]
        assert {one["email"] for one in listed} == {None, bob.voter.account.email}
    assert (await chair.minutes())["held"][0]["presence"]["present"] == 2


@pytest.mark.small_classes
async def test_a_latecomer_to_a_weighted_vote_is_told_that_she_is_not_on_its_roll(town: Town) -> None:
    chair = await town.organiser.call_meeting("Owners")
    members = [Attendee(await town.voter(), chair.meeting) for _ in range(3)]
    roll = [RollMember(email=member.voter.account.email, weight=weight) for weight, member in enumerate(members, 1)]
    await town.organiser.upload_roll(chair.meeting, roll)
    vote = await chair.add_vote(motion())
    await chair.begin()
    *punctual, latecomer = members
    for member in punctual:
        await member.arrive()
    await town.organiser.open(vote)
    await latecomer.arrive()
    async with hall_of([latecomer]) as hall:
        assert await refusal(latecomer.vote(await hall.news(), YES)) == "NotOnRoll"
