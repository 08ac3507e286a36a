"""Who counts as present at a meeting, and the list of who was."""

from contextlib import aclosing

import pytest

from ballot.client.live import subscribe
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from ballot.voting.cryptography.ed25519 import SigningKey
from tests.support.api.hall import called, coded_meeting, motion
from tests.support.coded import signed_in
from tests.support.town import Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_with_both_ways_neither_code_nor_mailbox_alone_makes_a_member_present(town: Town) -> None:
    mailbox = await town.account()
    chair, listed = await coded_meeting(town, "both", mailbox.email)
    member, path = listed.voters[0], f"/api/meetings/{b64(chair.meeting)}/attendance"
    key = listed.voter_key(member)

    def signed_by(signer: SigningKey) -> dict:
        message = codes.attendance_message(chair.meeting, member, present=True)
        return {"present": True, "signature": b64(signer.sign(message))}

    assert await refusal((await signed_in(town, key)).ask("POST", path, signed_by(key))) == "MailboxNeeded"
    assert await refusal(mailbox.api.ask("POST", path, {"present": True})) == "CodeNeeded"
    assert await refusal(mailbox.api.ask("POST", path, signed_by(listed.key))) == "BadSignature"
    assert (await chair.show())["presence"]["present"] == 0
    await mailbox.api.ask("POST", path, signed_by(key))
    await town.caught_up(mailbox)
    assert (await chair.show())["presence"]["present"] == 1
    await chair.end()


async def test_the_list_has_represented_members_and_a_cancelled_meeting_ends_its_vote(town: Town) -> None:
    chair, (ann, bob) = await called(town, 2, proxies=1)
    ids = await town.organiser.proxies(chair.meeting).record(bob.voter.account.email, ann.voter.account.email)
    vote = await chair.add_vote(motion())
    await chair.begin()
    for step in (ann.arrive, bob.arrive, bob.leave):
        await step()
    await town.caught_up(bob.voter.account)
    periods = (await chair.periods())["periods"]
    bobs, anns = ids["voter"], ids["holder"]
    assert [(one["id"], one["holder"]) for one in periods] == [(anns, None), (bobs, anns), (bobs, None), (bobs, anns)]
    assert [one["until"] for one in periods] == [None, periods[2]["since"], periods[3]["since"], None]

    await town.organiser.open(vote)
    await town.organiser.cancel(chair.meeting)
    assert (await town.organiser.election(vote))["status"] == "cancelled"


async def test_a_corrected_member_keeps_their_times_and_a_wrong_mark_is_taken_back(town: Town) -> None:
    chair, _ = await called(town, 2)
    ann, bob = [unb64(member["id"]) async for member in town.organiser.voters(chair.meeting)]
    await chair.begin()
    for member, present in ((ann, True), (ann, False), (bob, True), (bob, False)):
        await chair.mark(member, present=present)
    [before, _] = (await chair.periods())["periods"]
    await chair.retract(bob)
    path = f"/api/elections/{b64(chair.meeting)}/roll/{b64(ann)}"
    await town.organiser_account.api.ask("PATCH", path, {"name": "Ann Lee"})
    [came] = (await chair.attendance())["attendance"]
    assert (came["name"], came["present"], (await chair.minutes())["attended"]) == ("Ann Lee", False, 1)
    assert (await chair.periods())["periods"] == [before | {"id": came["id"]}]
    await chair.end()


async def test_nobody_is_represented_while_an_adjournment_clears_the_room(town: Town) -> None:
    chair, _ = await called(town, 2, proxies=1)
    ids = {voter["email"]: unb64(voter["id"]) async for voter in town.organiser.voters(chair.meeting)}
    giver, holder = sorted(ids, key=ids.__getitem__)  # The room is cleared in this order.
    await town.organiser.proxies(chair.meeting).record(giver, holder)
    await chair.begin()
    for address in (giver, holder):
        await chair.mark(ids[address], present=True)
    await chair.adjourn()
    assert [period["holder"] for period in (await chair.periods())["periods"]] == [None, None]
    await chair.end()


async def test_a_member_at_the_desk_has_no_phone_until_she_opens_the_members_page(town: Town) -> None:
    chair, _ = await called(town, 1)
    secretary = town.organiser_account
    teller = await town.account()
    await town.organiser.upload_roll(chair.meeting, [secretary.email, teller.email])
    await chair.appoint_teller(teller.email)
    await chair.begin()
    async for voter in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(voter["id"]), present=True)
    await town.caught_up(teller)
    path = f"/api/meetings/{b64(chair.meeting)}"

    async def without_phone(query: str) -> int:
        for account in (secretary, teller):
            await account.api.ask("GET", path)
            async with aclosing(subscribe(account.api, lambda: f"{path}/events{query}", None)) as events:
                await anext(events)
        return len((await secretary.api.ask("GET", f"{path}/without-phone")).json()["members"])

    assert await without_phone("") == 3
    assert await without_phone("?own=1") == 1
    await chair.end()


async def test_a_visit_before_the_beginning_is_no_phone_unless_the_page_stays_open(town: Town) -> None:
    chair, members = await called(town, 2)
    oskar, greta = (member.voter.account for member in members)
    path = f"/api/meetings/{b64(chair.meeting)}"
    ids = {voter["email"]: voter["id"] async for voter in town.organiser.voters(chair.meeting)}

    async def wait_for(events, event_name):
        async for name, _ in events:
            if name == event_name:
                return

    await oskar.api.ask("GET", path)
    async with aclosing(subscribe(oskar.api, lambda: f"{path}/events?own=1", None)) as events:
        await wait_for(events, "own")
    async with aclosing(subscribe(greta.api, lambda: f"{path}/events?own=1", None)) as events:
        await wait_for(events, "own")
        await chair.begin()
        await wait_for(events, "meeting")
    for voter in ids.values():
        await chair.mark(unb64(voter), present=True)
    answer = await town.organiser_account.api.ask("GET", f"{path}/without-phone")
    assert answer.json()["members"] == [ids[oskar.email]]
    await chair.end()


async def test_a_member_is_not_told_that_the_chair_marked_her_as_gone_by_adjourning(town: Town) -> None:
    chair, [member, _] = await called(town, 2)
    account = member.voter.account
    path = f"/api/meetings/{b64(chair.meeting)}"

    async def arrive() -> dict:
        return (await account.api.ask("POST", f"{path}/attendance", {"present": True})).json()

    async def mark_after(arrival: dict) -> tuple[bool, bool]:
        async with aclosing(subscribe(account.api, lambda: f"{path}/events?own=1", None)) as events:
            async for name, fields in events:
                if name == "own" and fields["members"][0]["marked_at"] > arrival["index"]:
                    return fields["members"][0]["present"], fields["members"][0]["by_committee"]
        raise AssertionError("the stream ended")

    await chair.begin()
    arrival = await arrive()
    await chair.adjourn()
    await chair.resume()
    assert await mark_after(arrival) == (False, False)
    arrival = await arrive()
    await chair.mark(unb64(arrival["voter"]), present=False)
    assert await mark_after(arrival) == (False, True)
    await chair.adjourn()
    await chair.resume()
    assert await mark_after(arrival) == (False, False)
