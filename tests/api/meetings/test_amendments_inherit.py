"""An amendment inherits its motion's exclusions, counting by heads and casting vote."""

import secrets
from unittest.mock import patch

import pytest

from ballot.http.services import Services
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import commands as c
from tests.support.both_audits import both
from tests.support.drafting import contest, refused
from tests.support.holders import Assembly, Owner
from tests.support.meetings import motion, open_business

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

REASON = "It is his contract."


async def contract(committee, **rules):
    return await committee.add_vote(await committee.meeting(), questions=[motion("The contract", **rules)])


async def amend(vote, rules=None, **fields):
    questions = [motion("More pay", **rules or {})]
    return await vote.committee.add_vote(vote.meeting, questions=questions, amends=vote.id, **fields)


async def exclude(vote, voter):
    await vote.committee.ask("PUT", f"/elections/{vote.id}/exclusions/{voter}", {"reason": REASON})


async def lift(vote, voter):
    await vote.committee.ask("DELETE", f"/elections/{vote.id}/exclusions/{voter}")


async def excluded(vote):
    exclusions = (await vote.committee.ask("GET", f"/meetings/{vote.meeting}/exclusions"))["exclusions"]
    assert all(exclusion["reason"] == REASON for exclusion in exclusions)
    return {exclusion["member"]["id"] for exclusion in exclusions if exclusion["vote"] == vote.id}


async def voters(vote):
    return {voter["id"] for voter in (await vote.get("/roll"))["voters"]}


async def test_exclusions_follow_the_motion_until_the_amendment_opens(committee, tmp_path):
    main = await contract(committee)
    ada, bo, cy = await main.voter_ids()
    await exclude(main, ada)
    amendment = await amend(main)
    nested = await amend(amendment)
    await exclude(main, bo)
    await lift(main, ada)
    assert await excluded(amendment) == await excluded(nested) == {bo}
    assert (
        await excluded(await amend(main, inherits=False))
        == await excluded(await amend(amendment, inherits=False))
        == set()
    )
    assert (await refused(lift(amendment, bo))).refusal == "BadAgenda"

    await amendment.open()
    await exclude(main, cy)
    await lift(main, bo)
    assert (await excluded(amendment), await voters(amendment)) == ({bo}, {ada, cy})

    repeat = await amendment.make("/annul", reason="The wrong member was excluded.")
    assert await excluded(repeat) == await excluded(nested) == {cy}
    await repeat.post("/open", by_hand=True)
    assert await voters(repeat) == {ada, bo}
    [report] = both({"meeting": await committee.town.export()}, tmp_path)
    assert report["findings"] == []


async def test_a_further_round_inherits_from_the_repeat_of_its_motion(committee):
    main = await contract(committee)
    ada, bo, cy = await main.voter_ids()
    amendment = await amend(main, {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]})
    await amendment.open()
    await amendment.count(4)
    second = await amendment.make("/second-round")
    await main.post("/cancel")
    await exclude(await main.make("/repeat"), bo)
    await second.open()
    assert await voters(second) == {ada, cy}


@pytest.mark.parametrize("is_lifted", [False, True])
async def test_the_leader_refuses_an_opening_that_a_change_on_the_motion_overtook(committee, is_lifted):
    main = await contract(committee)
    ada, bo, cy = await main.voter_ids()
    amendment = await amend(main)
    if is_lifted:
        await exclude(main, bo)
    record = Services.record

    async def overtaken(services, command, *args, **options):
        if isinstance(command, c.OpenMeetingVote):
            reason = "" if is_lifted else REASON
            ids = unb64(main.id), command.organiser, unb64(main.meeting), unb64(bo)
            await record(services, c.ChangeExclusion(secrets.token_bytes(16), *ids, reason))
        return await record(services, command, *args, **options)

    with patch.object(Services, "record", overtaken):
        assert (await refused(amendment.open())).refusal == "RollChanged"
    await amendment.open()
    assert await voters(amendment) == ({ada, bo, cy} if is_lifted else {ada, cy})


async def test_heads_and_the_casting_vote_are_inherited_but_not_the_majority(committee):
    async def rules(vote):
        return (await vote.get())["questions"][0].get("rules", {})

    main = await contract(committee, count_by="heads", ties="decide")
    assert await rules(await amend(main, inherits=False)) == {}
    assert await rules(await amend(main)) == {"count_by": "heads", "ties": "decide"}
    own_rules = {"count_by": "weight", "needs": ">=2/3"}
    assert await rules(await amend(main, own_rules)) == own_rules
    await main.patch(questions=[motion("The contract", count_by="heads", needs=">=3/4")])
    contests = [contest("Less", "Yes", "No", method="motion")]
    amendment = await committee.add_vote(main.meeting, contests=contests, amends=main.id)
    assert await rules(amendment) == {"count_by": "heads"}


async def test_a_reworded_repeat_keeps_the_inherited_rules(committee):
    amendment = await amend(await contract(committee, count_by="heads", ties="decide"))
    await amendment.open()
    repeat = await amendment.make("/annul", reason="A typo.", repeat={"questions": [motion("Much more pay")]})
    assert (await repeat.get())["questions"][0]["rules"] == {"count_by": "heads", "ties": "decide"}


async def test_an_exclusion_from_the_motions_further_round_is_inherited(committee):
    main = await contract(committee, needs=">=2/3", further_rounds=[{"needs": ">1/2"}])
    ada, bo, cy = await main.voter_ids()
    amendment = await amend(main)
    await main.open()
    await main.count(4)
    await exclude(await main.make("/second-round"), bo)
    await amendment.open()
    assert await voters(amendment) == {ada, cy}


async def test_a_corrected_member_makes_no_difference_between_the_exclusions(committee):
    main = await contract(committee)
    member, *_ = await main.voter_ids()
    await exclude(main, member)
    await amend(main)
    await committee.ask("PATCH", f"/elections/{main.meeting}/roll/{member}", {"email": "new@example.org"})
    assert "exclusions_differ" not in str(await open_business(committee, main.meeting))


@pytest.mark.parametrize(
    ("scheme", "has_codes", "by_hand"),
    [("blind", True, False), ("mixnet", False, False), ("blind", False, True), ("blind", True, True)],
)
async def test_an_inherited_exclusion_reaches_a_proxy_in_secret_votes(town, scheme, has_codes, by_hand):
    holder, bo, cy = map(Owner, ("Ada", "Bo", "Cy"))
    assembly = await Assembly.begun(town, holder, [bo, cy], scheme, has_codes=has_codes)
    main = await assembly.chair.add_vote({"questions": [motion("The contract")]})
    amendment = await assembly.chair.add_vote({"questions": [motion("More pay")], "amends": b64(main)})
    await assembly.chair.exclude(main, unb64(bo.id), REASON)
    await (assembly.open_by_hand(amendment, [holder, cy]) if by_hand else assembly.open(amendment))
    assert {voter["id"] async for voter in assembly.organiser.voters(amendment)} == {holder.id, cy.id}
    if not by_hand:
        await assembly.organiser.cancel(amendment)
