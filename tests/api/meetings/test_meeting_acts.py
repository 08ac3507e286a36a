"""A show of hands, and items that need no vote, through the routes."""

import json
import secrets
import time

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting.definitions.definition import election_id
from tests.support import node
from tests.support.coded import Coded
from tests.support.drafting import WEIGHTS, Vote, contest, refused
from tests.support.meetings import MOTION, count_hands
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

AUDITORS = contest("Auditors", "Ada", "Bo", unopposed=True, rules={"seats": 2})


async def officers(vote):
    return [name for position in (await vote.get("/results"))["unopposed"] for name in position["names"]]


async def decline(vote, name):
    await vote.post("/rulings", kind="declined", candidates=[name], reason="By letter.")


@pytest.mark.parametrize("scheme", ["open", "blind"])
async def test_a_show_of_hands_leaves_no_moment_for_a_phone(committee, scheme):
    meeting = await committee.meeting(scheme=scheme)
    vote = await committee.add_vote(meeting, questions=[MOTION])
    ada, _, _ = await vote.voter_ids()
    await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{ada}", {"reason": "It is her contract."})
    for _ in range(2):
        shown = await vote.post("/open", by_hand=True)
        assert (shown["awaits_paper"], shown["on_paper"], shown["roll_size"]) == (True, 2, 2)
    results = await count_hands(vote, {WEIGHTS[1]: [[1]], WEIGHTS[2]: [[0]]})
    assert results["decision"][0]["verdict"] == "carried"


async def test_a_stale_show_of_hands_does_not_close_a_vote_on_the_phones(committee):
    vote = await committee.add_vote(await committee.meeting(), questions=[MOTION])
    await vote.open()
    assert (await refused(vote.post("/open", by_hand=True))).refusal == "AlreadyOpened"
    assert (await vote.get())["status"] == "open"


async def test_an_election_over_days_has_no_show_of_hands(committee):
    vote = await committee.draft(questions=[MOTION])
    assert (await refused(vote.post("/open", by_hand=True))).refusal == "UnknownMeeting"


async def test_with_codes_each_step_of_a_show_of_hands_has_its_order(town, committee):
    seed = secrets.token_bytes(32)
    key = codes.organiser_key(seed)
    fields = {"title": "Meeting", "way": "code", "organiser_key": key.public.hex()}
    meeting = (await committee.ask("POST", "/meetings", fields))["id"]
    members = Coded(town, unb64(meeting), seed)
    await members.ask("POST", "/roll", {"voters": list(map(members.line, members.voters))})
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    present = sorted(members.voters[:2])
    for voter in present:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{b64(voter)}", {"present": True})
    vote = await committee.add_vote(meeting, questions=[MOTION])
    eid = election_id(unb64((await vote.post("/opening"))["definition"]))
    newest = await Coded(town, unb64(vote.id), seed).newest()
    signed = []
    for act in (orders.opening(eid), orders.ticking(present), orders.CLOSING):
        signed.append(orders.sign_order(key, unb64(vote.id), act, after=newest, now_us=time.time_ns() // 1000))
        newest = orders.as_newest(signed[-1])
    opening, ticks, closing = map(b64, signed)

    def open_with(*later):
        return vote.post(f"/open?order={opening}", eid=b64(eid), by_hand=True, hand_orders=later)

    assert (await refused(open_with(ticks))).refusal == "OrderMissing"
    assert (await refused(open_with(closing, ticks))).refusal == "BadOrder"
    assert (await vote.get())["status"] == "draft"
    for _ in range(2):
        shown = await open_with(ticks, closing)
        assert (shown["awaits_paper"], shown["on_paper"], shown["orders"]["number"]) == (True, 2, 3)


@pytest.mark.parametrize("then", ["nothing", "declare", "end"])
async def test_a_ruling_is_recorded_only_for_the_draft_that_was_read(committee, then):
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, contests=[contest("Chair", "Ada", unopposed=True)])
    stale = (await vote.get())["version"]
    await vote.patch(contests=[contest("Auditor", "Ada", unopposed=True)])
    if then == "declare":
        await vote.post("/declare")
    elif then == "end":
        await committee.ask("POST", f"/meetings/{meeting}/end", {})
    version = (await vote.get())["version"]
    ruling = {"kind": "accepted", "candidates": ["Ada"], "reason": "In the hall."}
    for wrong in (stale, version + 1):
        assert (await refused(vote.post("/rulings", version=wrong, **ruling))).refusal == "DraftChanged"
    results = await vote.post("/rulings", version=version, **ruling)
    assert [recorded["kind"] for recorded in results["rulings"]] == ["accepted"]


async def test_a_declaration_fixes_the_names_that_were_read_and_shows_them(committee):
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, contests=[contest("Chair", "Ida", unopposed=True)])
    stale = (await vote.get())["version"]
    version = (await vote.patch(contests=[contest("Chair", "Ada", unopposed=True)]))["version"]
    assert (await refused(vote.post("/declare", version=stale))).refusal == "DraftChanged"
    for _ in range(2):
        assert (await vote.post("/declare", version=version))["declared_at"]
    assert (await committee.ask("GET", f"/meetings/{meeting}"))["agenda"]["debated"] == vote.id
    assert (await refused(vote.patch(contests=[contest("Chair", "Bo", unopposed=True)]))).cause == "result_declared"
    await committee.ask("PATCH", f"/elections/{meeting}", {"contact": "chair@example.org"})
    await vote.post("/rulings", kind="accepted", candidates=["Ada"], reason="In the hall.")
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert await officers(vote) == ["Ada"]


async def test_only_an_item_without_rivals_is_declared_and_nobody_twice(committee):
    meeting = await committee.meeting(one_office=True)
    contested = await committee.add_vote(meeting, contests=[contest("Chair", "Ada", "Cy")])
    assert (await refused(contested.post("/declare"))).refusal == "NotCounted"
    auditors = await committee.add_vote(meeting, contests=[contest("Auditor", "Bo", unopposed=True)])
    await contested.open()
    assert (await refused(auditors.post("/declare"))).refusal == "VoteRunning"
    await contested.count({"Ada": 7})
    treasurer = await committee.add_vote(meeting, contests=[contest("Treasurer", "Ada", unopposed=True)])
    assert (await refused(treasurer.post("/declare"))).refusal == "NotCounted"


async def test_a_cancelled_meeting_elects_nobody_whom_it_had_not_declared(committee):
    meeting = await committee.meeting()
    ruled = await committee.add_vote(meeting, contests=[AUDITORS])
    untouched = await committee.add_vote(meeting, contests=[contest("Clerk", "Cy", unopposed=True)])
    declared = await committee.add_vote(meeting, contests=[contest("Chair", "Di", unopposed=True)])
    await decline(ruled, "Bo")
    await declared.post("/declare")
    await Vote(committee, meeting).post("/cancel")
    assert [await officers(vote) for vote in (ruled, untouched, declared)] == [[], [], ["Di"]]
    assert "Ada" not in json.dumps(await committee.ask("GET", f"/meetings/{meeting}/minutes"))


@pytest.mark.parametrize("is_declared", [False, True])
async def test_an_item_can_be_dropped_after_a_ruling_or_a_declaration(committee, is_declared):
    meeting = await committee.meeting(one_office=True)
    vote = await committee.add_vote(meeting, contests=[AUDITORS])
    await (vote.post("/declare") if is_declared else decline(vote, "Bo"))
    await vote.post("/cancel")
    assert await officers(vote) == []
    assert (await refused(decline(vote, "Ada"))).refusal == "NotCounted"
    treasurer = await committee.add_vote(meeting, contests=[contest("Treasurer", "Ada", unopposed=True)])
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert (await officers(vote), await officers(treasurer)) == ([], ["Ada"])


async def test_both_audits_accept_a_show_of_hands_and_a_declaration(town, committee, tmp_path):
    meeting = await committee.meeting(scheme="blind")
    vote = await committee.add_vote(meeting, questions=[MOTION])
    await vote.post("/open", by_hand=True)
    await count_hands(vote, {weight: [[0]] for weight in WEIGHTS})
    auditors = await committee.add_vote(meeting, contests=[AUDITORS])
    await auditors.post("/declare")
    await auditors.post("/cancel")
    assert (await town.audit()).passed
    (tmp_path / "export").write_bytes(await town.export())
    [report] = node.audits([tmp_path / "export"])
    assert report["findings"] == []


async def test_the_invitation_names_unopposed_candidates(town, committee):
    meeting = await committee.plan_meeting()
    await committee.add_vote(meeting, contests=[AUDITORS])
    await town.organiser.mail(unb64(meeting), "invitation")
    await until(lambda: any("Ada, Bo" in str(letter) for letter in town.letters(to=committee.voters[0].email)))
