"""Members hear of a proposal that misspelt them, and of a result that needed no vote."""

import json

import pytest

from tests.support.mail import text_of
from tests.support.nominating import NAMES, Society
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADA, BO, CY, DI = NAMES


async def test_the_member_whom_a_proposal_meant_is_asked_to_consent(town):
    society = await Society().begin(town, {"title": "Chair"})
    proposer = await society.account(ADA)
    await society.nominations("POST", "/proposals", {"nominee": "Diana P."}, proposer)
    await town.caught_up(proposer)
    path = f"/entries/{(await society.entry('Diana P.'))['id']}/member"
    assert await refusal(society.nominations("POST", path, {"member": ""})) == "UnknownVoter"
    [entry] = (await society.nominations("POST", path, {"member": DI}))["nominations"]
    assert [entry["state"], entry["member"]["name"], entry["supporters"][0]["name"]] == ["proposed", DI, ADA]
    assert await refusal(society.nominations("POST", path, {"member": CY})) == "NominationChanged"
    await until(lambda: town.letters(to=society.emails[DI], kind="proposed"))
    await society.nominations("PUT", "/own", {"name": DI}, await society.account(DI))
    assert (await society.nominations("GET", "/own", None, proposer))["nominations"] == []


async def test_the_minutes_count_a_withdrawal_but_no_proposal_that_was_passed_on_or_erased(town):
    society = await Society().begin(town, {"title": "Chair"})
    member = await society.account(BO)
    [own] = (await society.nominations("PUT", "/own", {"name": BO}, member))["nominations"]
    await society.nominations("POST", f"/own/{own['id']}/withdrawal", {}, member)
    for name in ("Diana P.", "Nobody"):
        await society.nominations("POST", "/proposals", {"nominee": name}, member)
    await town.caught_up(member)
    await society.nominations("POST", f"/entries/{(await society.entry('Diana P.'))['id']}/member", {"member": DI})
    await society.nominations("DELETE", f"/entries/{(await society.entry('Nobody'))['id']}")
    await society.nominate(ADA)
    await society.confirm()
    assert f'"{ADA}", "0", "1"' in await society.minutes()


async def test_a_concluded_result_is_mailed_in_full_and_again_after_a_change(town):
    society = await Society().begin(town, {"title": "Chair"})
    order = {"kind": "conclusion"}

    def mails():
        return [*map(text_of, town.letters(to=society.emails[BO], kind="conclusion"))]

    await society.nominate(ADA)
    await society.confirm()
    assert await refusal(society.election("POST", "/mail", order)) == "NotOpen"
    assert not json.loads(await society.minutes()).get("date")
    await society.election("POST", "/conclude", {})
    assert json.loads(await society.minutes())["date"]
    await society.election("POST", "/mail", order)
    await until(mails)
    assert f"without a vote: {ADA}" in mails()[0] and "http" not in mails()[0]
    await society.election(
        "POST", "/rulings", {"question": 0, "kind": "resigned", "candidates": [ADA], "reason": "Moved."}
    )
    await society.election("POST", "/mail", order)
    await until(lambda: len(mails()) == 2)
    assert f"{ADA} resigned." in mails()[1]
    [statements] = (await society.election("GET", "/results"))["statements"]
    text = " ".join(statement["text"] for statement in statements)
    assert (text.count("resigned"), text.count("Moved.")) == (1, 1)


async def test_a_cancelled_draft_has_no_conclusion_to_mail(town):
    society = await Society().begin(town, {"title": "Chair"})
    await society.election("POST", "/cancel", {})
    assert await refusal(society.election("POST", "/mail", {"kind": "conclusion"})) == "NotOpen"
