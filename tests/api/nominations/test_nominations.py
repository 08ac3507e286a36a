"""Nominations through the API: who learns what, corrected addresses, erasure, and ballots that need no contest."""

import asyncio
from datetime import timedelta

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.nominations import Called
from tests.support.mail import text_of
from tests.support.nominating import NAMES, Society
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_a_proposal_shows_nobody_who_is_a_member_and_is_mailed_once(town):
    call = await Called().begin(town)
    ada, bo, cy = call.members
    named = [ada.email, ada.email, "stranger@example.org"]
    answers = [await call.ask(bo, "POST", "/proposals", {"nominee": nominee}) for nominee in named]
    pasted = f"Ada Berg <{ada.email}>"
    await call.ask(cy, "POST", "/proposals", {"nominee": pasted})
    assert answers[0] == answers[2] and (await call.ask(bo, "GET", "/own"))["nominations"] == []
    assert await refusal(call.ask(await town.account(), "POST", "/proposals", {"nominee": "x"})) == "NotOnRoll"
    assert await refusal(call.ask(bo, "GET")) == "NotOrganiser"
    listed = (await call.ask(call.organiser, "GET"))["nominations"]
    assert [(it["name"], it["supporter_count"], bool(it["member"])) for it in listed] == [
        (pasted, 2, True),
        ("stranger@example.org", 1, False),
    ]
    await call.stand(ada, listed=True)
    await until(
        lambda: town.letters("News of a nomination: AGM", bo.email) and town.letters("proposed: AGM", ada.email)
    )
    await town.settled()
    assert len(town.letters("proposed: AGM", ada.email)) == 1 and not town.letters(to="stranger@example.org")


async def test_a_supporter_counts_once_at_any_moment_and_under_a_corrected_address(town):
    call = await Called().begin(town, supporters=2)
    ada, bo, cy = call.members
    path = f"/own/{(await call.stand(ada))['id']}/support"
    assert (await call.ask(cy, "GET", "/own"))["nominations"] == []
    await asyncio.gather(*(call.ask(bo, "PUT", path, {}) for _ in range(5)))
    moved, voter = await town.account(), (await call.ask(bo, "GET", "/own"))["member"]["id"]
    await call.organiser.api.ask("PATCH", f"/api/elections/{call.id}/roll/{voter}", {"email": moved.email})
    await call.ask(moved, "PUT", path, {})
    [nomination] = (await call.ask(call.organiser, "GET"))["nominations"]
    assert [supporter["email"] for supporter in nomination["supporters"]] == [moved.email]


async def test_what_cannot_go_on_a_ballot_is_refused(town):
    call = await Called().begin(town)
    wrong = [{"statement": 10_001 * "ї"}, {"name": " "}, {"photo": "https://x.example/a"}, {"details": {"Age": "9"}}]
    for profile in [*wrong, {"position": 1}, {"statement": "\0"}]:
        assert await refusal(call.stand(call.members[0], **profile)) == "BadNomination"
    assert len((await call.stand(call.members[0], statement=10_000 * "😀"))["statement"]) == 10_000
    await call.close_in(timedelta(minutes=-1))
    assert await refusal(call.stand(call.members[1])) == "NominationsClosed"


async def test_texts_are_erased_by_the_nominee_with_a_member_and_all_at_once(town):
    call = await Called().begin(town)
    ada, bo, cy = call.members
    own, *_ = [await call.stand(member) for member in (ada, ada, bo, cy)]
    assert await refusal(call.ask(ada, "DELETE", f"/own/{own['id']}")) == "NominationsKept"
    await call.ask(ada, "POST", f"/own/{own['id']}/withdrawal", {})
    await call.ask(ada, "DELETE", f"/own/{own['id']}")
    await until(lambda: call.texts() == 2)
    await town.organiser.cancel(unb64(call.id), mail=False)
    await (await town.admin()).api.ask("POST", f"/api/users/{b64(bo.id)}/erase", {})
    await until(lambda: call.texts() == 1)
    await call.ask(call.organiser, "DELETE")
    await until(lambda: call.texts() == 0)
    assert await refusal(call.ask(cy, "GET", "/own")) == "NotAReader"
    assert await refusal(call.ask(call.organiser, "GET")) == "NoNominations"


async def test_without_a_contest_the_minutes_say_who_is_elected(town):
    call = await Called().begin(town)
    election = await call.elect(call.members[0])
    assert (election["questions"], election["unopposed"]) == ([], [{"position": "Treasurer", "names": ["Ada Berg"]}])
    minutes = await call.organiser.api.ask("GET", f"/api/elections/{call.id}/minutes?language=en")
    assert b"Elected unopposed, without a vote: Ada Berg." in minutes.body
    assert (await town.organiser.copy(unb64(call.id)))["unopposed"] == []
    await until(lambda: any("elected without a vote" in text_of(it) for it in town.letters(to=call.members[0].email)))


async def test_who_did_what_has_the_committees_steps_and_none_of_a_member(town):
    call = await Called().begin(town)
    await call.stand(call.members[0])
    listed = await call.ask(call.organiser, "POST", "/entries", {"name": "Zoe Lind"})
    for nomination, accept in zip(listed["nominations"], (True, False), strict=True):
        verdict = {"accept": accept, "version": nomination["version"], "reason": "It came late."}
        await call.ask(call.organiser, "POST", f"/entries/{nomination['id']}/decision", verdict)
    acts = (await call.organiser.api.ask("GET", f"/api/elections/{call.id}/acts")).json()["acts"]
    kinds = ["NominationsCalled", "NominationEntered", "NominationAccepted", "NominationRejected"]
    assert [(act["kind"], act["by"]["email"]) for act in acts[-4:]] == [(kind, call.organiser.email) for kind in kinds]


async def test_an_unopposed_candidate_faces_yes_and_no(town):
    call = await Called().begin(town, unopposed="yes_no")
    [question] = (await call.elect(call.members[0]))["questions"]
    assert question["text"] == "Treasurer: Ada Berg is unopposed. Do you elect this candidate?"
    assert (question["options"], question["about"][0]["text"]) == (["Yes", "No"], "I can add.")
    assert (await town.organiser.open(unb64(call.id)))["status"] == "open"


@pytest.mark.parametrize("unopposed", ["elected", "yes_no"])
async def test_with_one_office_each_nobody_is_unopposed_beside_another_nomination(town, unopposed):
    call = await Called().begin(town, unopposed=unopposed, positions=[{"title": "Treasurer"}, {"title": "Chair"}])
    for position in (0, 1):
        await call.stand(call.members[0], position=position)
    for own in (await call.ask(call.organiser, "GET"))["nominations"]:
        verdict = {"accept": True, "version": own["version"]}
        await call.ask(call.organiser, "POST", f"/entries/{own['id']}/decision", verdict)
    await call.close_in(timedelta(minutes=-1))
    await town.organiser.amend(unb64(call.id), {"one_office": True})
    assert (await call.ask(call.organiser, "POST", "/ballot", {}))["elected"] == []
    assert len((await town.organiser.election(unb64(call.id)))["questions"]) == 2
    await town.organiser.amend(unb64(call.id), {"one_office": False})
    if unopposed == "elected":  # The draft itself says so, and the leader checks that at the opening.
        await call.ask(call.organiser, "DELETE")
        assert await refusal(town.organiser.amend(unb64(call.id), {"one_office": True})) == "BadDefinition"


async def test_after_a_hand_over_members_and_the_committees_mail_reach_the_successor(town):
    call, before, successor = await Called().begin(town), await town.account(), await town.account()
    await town.cluster.grant(before.email, "organiser")
    await town.all_applied()
    fields = {"title": "Handed", "questions": [], "contact": before.email}
    call.id = (await before.api.ask("POST", "/api/elections?unfinished=1", fields)).json()["id"]
    call.organiser, [ada, *_] = before, call.members
    await before.api.ask("POST", f"/api/elections/{call.id}/roll", {"voters": [{"email": ada.email}]})
    await call.close_in(timedelta(days=1))
    await before.api.ask("POST", "/api/hand-over", {"email": successor.email})
    await call.stand(ada)
    await until(lambda: town.letters("nomination: Handed", successor.email) and town.letters("Handed", ada.email))
    assert successor.email in town.letters("Handed", ada.email)[0]["Reply-To"]
    shown = await call.ask(successor, "GET")
    assert (shown["call"]["contact"], len(shown["nominations"])) == (successor.email, 1)
    assert await refusal(call.ask(before, "GET")) == "NotOrganiser"


async def test_members_who_have_the_call_are_mailed_its_new_deadline(town):
    positions = [{"title": title} for title in ("Chair", "Editor", "Auditor")]
    society = await Society().begin(town, *positions, fields={"personal_links": True})
    address = society.emails[NAMES[0]]
    await society.set_contests(lambda contests: [contests[2], contests[0]])
    del society.call["positions"]

    async def mailed(kind, day, count):
        await society.nominations("PUT", "", society.call | {"closes_at": f"2099-03-{day}T18:00:00Z"})
        preview = await society.election("GET", f"/mail/preview?kind={kind}")
        await society.nominations("POST", "/mail", {"kind": kind})
        await until(lambda: len(town.letters(to=address)) == count)
        [mail] = [mail for mail in town.letters(to=address) if f"{day} March 2099" in text_of(mail)]
        assert mail["Subject"] == preview["subject"] and f"{day} March 2099" in preview["text"]
        assert all("Auditor\nChair\n" in text.replace("\r", "") for text in (text_of(mail), preview["text"]))
        assert f"/nominate/#{society.id}/link=" in text_of(mail)
        return mail["Subject"]

    assert "Call for nominations" in await mailed("nominations", 10, 1)
    assert "Deadline for nominations" in await mailed("nomination_deadline", 17, 2)
    await mailed("nomination_deadline", 24, 3)
    await society.close_in(-1)
    assert await refusal(society.nominations("POST", "/mail", {"kind": "nomination_deadline"})) == "NominationsClosed"
