"""A vote whose weights or groups would give its voters away does not open as a secret one."""

import secrets
import time

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting.definitions.definition import election_id
from tests.support.coded import Coded
from tests.support.drafting import Vote, refused
from tests.support.mail import text_of
from tests.support.meetings import MOTION, motion
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FLATS = [41.5, 52, 63.2, 68, 74.9, 80, 97.1, 120]
ONE_DELEGATE = [3, 1, 1, 1, 1, 1, 1]
WARNING = "Your vote is not secret"


async def add_members(committee, election, weights, groups=()):
    """Returns their lines on the roll, in this order."""
    lines = [{"email": f"owner{next(committee.town.numbers)}@example.org", "weight": weight} for weight in weights]
    for line, group in zip(lines, groups, strict=False):
        line["group"] = group
    await committee.ask("POST", f"/elections/{election}/roll", {"voters": lines})
    roll = {line["email"]: line for line in (await Vote(committee, election).get("/roll"))["voters"]}
    return [roll[line["email"]] for line in lines]


async def drafted(committee, weights, groups=(), **fields):
    shown = await committee.ask("POST", "/elections", {"title": "Roof", "questions": [MOTION]} | fields)
    return Vote(committee, shown["id"]), await add_members(committee, shown["id"], weights, groups)


async def why_not_secret(request):
    refusal = await refused(request)
    assert (refusal.status, refusal.refusal) == (409, "NotSecret")
    return refusal.cause, refusal.values["count"]


@pytest.mark.parametrize("choice", [{"named": True}, {"questions": [motion("Mend it?", count_by="heads")]}])
async def test_eight_flats_vote_by_name_or_by_heads(committee, choice):
    vote, _ = await drafted(committee, FLATS, exposed_voters=8)
    assert await why_not_secret(vote.open()) == ("majority_exposed", 8)
    await vote.patch(**choice)
    assert (await vote.open())["status"] == "open"


async def test_one_delegate_needs_an_exception_and_only_she_is_told(committee):
    town = committee.town
    vote, [delegate, *members] = await drafted(committee, ONE_DELEGATE)
    assert await why_not_secret(vote.open()) == ("minority_exposed", 1)
    secrecy = await vote.get("/secrecy")
    assert secrecy["class_exposure"] == {"voters": 1, "allows_exception": True, "is_accepted": False}
    assert secrecy["voters_to_tell"] == [delegate["id"]]
    await vote.patch(exposed_voters=1)
    await vote.open()
    await vote.post("/mail", kind="invitation")
    await until(lambda: all(town.letters(to=line["email"]) for line in (delegate, *members)))
    assert WARNING in text_of(town.letters(to=delegate["email"])[0])
    assert not any(WARNING in text_of(town.letters(to=member["email"])[0]) for member in members)
    assert (await (await vote.make("/copy")).get())["exposed_voters"] == 0
    corrected = await (await vote.make("/reissue", mail=False)).get()
    assert (corrected["status"], corrected["exposed_voters"]) == ("open", 1)


async def test_groups_count_only_if_a_question_needs_them(committee):
    groups = ["Youth"] * 2 + ["Adults"] * 6
    vote, _ = await drafted(committee, [1] * 8, groups)
    assert (await vote.open())["status"] == "open"
    youth = motion("Buy a kayak?") | {"groups": ["Youth"]}
    vote, _ = await drafted(committee, [1] * 8, groups, questions=[MOTION, youth], exposed_voters=2)
    assert await why_not_secret(vote.open()) == ("majority_exposed", 2)


async def test_a_removal_goes_through_and_a_correction_asks_before_it_cancels(committee):
    vote, [first, *others] = await drafted(committee, [2] * 5 + [1] * 6, late_voters=True)
    await vote.open()
    await committee.ask("DELETE", f"/elections/{vote.id}/roll/{first['id']}")
    assert (await vote.get("/secrecy"))["voters_to_tell"] == sorted((line["id"] for line in others[:4]), key=unb64)
    for send in (True, False):
        assert await why_not_secret(vote.post("/reissue", send=send)) == ("minority_exposed", 4)
    assert (await vote.get())["status"] == "open"
    assert (await vote.post("/reissue", mail=False, exposed_voters=4))["status"] == "open"


async def test_a_meeting_asks_once_and_again_if_fewer_have_come(committee):
    meeting = (await committee.ask("POST", "/meetings", {"title": "Meeting", "proxies": 1}))["id"]
    delegate = committee.voters[0]
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"email": delegate.email, "weight": 3}]})
    members = await add_members(committee, meeting, [2] * 5 + [1] * 12)
    first, second, hands = [await committee.add_vote(meeting, questions=[MOTION]) for _ in range(3)]

    async def obstacles():
        answer = await committee.ask("GET", f"/meetings/{meeting}/obstacles")
        return [obstacle["refusal"] for obstacle in answer["obstacles"]]

    async def attend(voter, present=True):
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{voter}", {"present": present})

    assert await obstacles() == ["NotSecret"] * 3
    [delegates_id] = (await Vote(committee, meeting).get("/secrecy"))["voters_to_tell"]
    await committee.town.caught_up()
    assert (await delegate.api.ask("GET", f"/api/elections/{meeting}/proxy")).json()["exposed"] == [delegates_id]
    await Vote(committee, meeting).patch(exposed_voters=1)
    assert await obstacles() == []
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    for voter in (delegates_id, *(line["id"] for line in members)):
        await attend(voter)
    await first.open()
    await first.post("/cancel")
    await attend(members[0]["id"], present=False)
    assert await why_not_secret(second.open()) == ("minority_exposed", 5)
    assert (await second.get("/registrars"))["class_exposure"]["voters"] == 5
    assert (await hands.post("/open", by_hand=True))["awaits_paper"]
    await Vote(committee, meeting).patch(exposed_voters=5)
    assert (await second.open())["status"] == "open"
    copy = await committee.ask("POST", f"/meetings/{meeting}/copy", {})
    assert copy["list"]["exposed_voters"] == 0


async def test_a_signed_opening_in_a_meeting_is_refused_unless_it_is_by_hand(town, committee):
    seed = secrets.token_bytes(32)
    key = codes.organiser_key(seed)
    fields = {"title": "Meeting", "way": "code", "organiser_key": key.public.hex()}
    meeting = (await committee.ask("POST", "/meetings", fields))["id"]
    members = Coded(town, unb64(meeting), seed)
    lines = [members.line(voter) | {"weight": weight} for weight, voter in enumerate(members.voters, 1)]
    await members.ask("POST", "/roll", {"voters": lines})
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    for voter in members.voters:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{b64(voter)}", {"present": True})
    vote = await committee.add_vote(meeting, questions=[MOTION])
    eid = election_id(unb64((await vote.post("/opening"))["definition"]))
    newest = await Coded(town, unb64(vote.id), seed).newest()
    signed = []
    for act in (orders.opening(eid), orders.ticking(sorted(members.voters)), orders.CLOSING):
        signed.append(orders.sign_order(key, unb64(vote.id), act, after=newest, now_us=time.time_ns() // 1000))
        newest = orders.as_newest(signed[-1])
    opening, *later = map(b64, signed)
    assert await why_not_secret(vote.post(f"/open?order={opening}", eid=b64(eid))) == ("majority_exposed", 3)
    assert (await vote.post(f"/open?order={opening}", eid=b64(eid), by_hand=True, hand_orders=later))["awaits_paper"]
