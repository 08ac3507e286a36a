"""One contest from its nominations to its result, through the API: no edit of a text changes who stands."""

import asyncio
import secrets

import pytest

from ballot.client.api import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import commands as c
from ballot.voting.definitions.question import About, Question
from ballot.voting.drafts.documents import encode_ballot, encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import draft_of
from ballot.voting.drafts.requests import DraftBody
from ballot.voting.election.nominations import CallForNominations
from ballot.voting.nominations import CallText, OpenPosition
from tests.support.api.stored import is_stored
from tests.support.coded import Coded, in_days, signed_in
from tests.support.mail import text_of
from tests.support.mix_town import invite_trustees, make_keys
from tests.support.nominating import BOARD, NAMES, Society
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADA, BO, CY, DI = NAMES
TREASURER = {"title": "Treasurer"}


async def with_rivals(town, *positions, **more):
    society = await Society().begin(town, TREASURER, *positions, **more)
    for name in (ADA, BO):
        await society.nominate(name)
    await society.confirm()
    return society


async def submit(town, command):
    """Straight to the leader, as a worker would. Returns the name of the refusal."""
    client = town.cluster.nodes[0].client()
    try:
        return (await client.submit(c.encode_command(command), tables=True)).refusal
    finally:
        client.close()


async def test_a_withdrawal_reaches_a_reworded_question_and_the_minutes(town):
    society = await with_rivals(town)
    assert (await society.edit(text="Who shall be treasurer?"))["questions"][0]["text"] == "Who shall be treasurer?"
    await society.withdraw(ADA)
    assert await refusal(society.open()) == "NominationsPending"
    shown = await society.confirm()
    assert (shown["questions"], shown["unopposed"]) == ([], [{"position": "Treasurer", "names": [BO]}])
    assert BO in await society.minutes()
    await society.withdraw(BO)
    assert await refusal(society.minutes()) == "NotOpen"


async def test_no_edit_of_the_draft_removes_a_nominee_or_elects_one(town):
    society = await with_rivals(town)
    assert await refusal(society.edit(options=[ADA], max_choices=1)) == "BadDefinition"
    for change in ({"questions": []}, {"contests": []}, {"unopposed": [{"position": "Treasurer", "names": [BO]}]}):
        assert await refusal(society.election("PATCH", "", change)) == "BadDefinition"
    listed = await society.election("GET", "/contests")
    listed["contests"][0]["candidates"].pop()
    await society.election("PATCH", "", listed)
    forged = encode_ballot(draft_of(DraftBody("AGM", [Question("Treasurer", "irv", [ADA], 1)])), 1)
    amendment = c.AmendElection(secrets.token_bytes(16), unb64(society.id), town.organiser_account.id, forged)
    assert await submit(town, amendment) == "DraftChanged"
    assert (await society.open())["questions"][0]["options"] == [ADA, BO]


def position(title):
    return {"id": title.lower(), "text": title, "nominations": {}}


async def with_positions(town, *titles, **more):
    return await Society().begin(town, fields={"contests": list(map(position, titles))}, **more)


async def test_the_call_follows_the_contests_and_every_nomination_keeps_its_position(town):
    society = await with_positions(town, "Chair", "Treasurer", "Auditor")
    for name, number in ((ADA, 0), (BO, 2), (CY, 2)):
        await society.nominate(name, number)
    await society.set_contests(lambda contests: [position("Editor"), contests[2], contests[0]])
    assert await society.offered() == ["Editor", "Auditor", "Chair"]
    assert await refusal(society.enter(DI, 1)) == "NominationsClosed"
    await society.nominate(DI, 3)

    society.call["positions"] = (await society.nominations())["call"]["positions"]  # As a program sends them back.
    shown = await society.confirm()
    assert [(question["text"], question["options"]) for question in shown["questions"]] == [("Auditor", [BO, CY])]
    assert [(seats["position"], seats["names"]) for seats in shown["unopposed"]] == [("Editor", [DI]), ("Chair", [ADA])]


@pytest.mark.parametrize("typed", [[], [{"id": "chair", "text": "Chair", "candidates": [{"name": BO}, {"name": CY}]}]])
async def test_a_position_stays_until_its_nominations_are_rejected(town, typed):
    society = await with_positions(town, "Chair")
    motion = {"text": "Fee?", "method": "motion", "candidates": [{"name": "Yes"}, {"name": "No"}]}
    await society.enter(ADA)
    for verdict in ({}, {"accept": False, "reason": "Nobody is elected this year."}):
        with pytest.raises(Refused) as refused:
            await society.set_contests(lambda _: [*typed, motion])
        assert (refused.value.cause, refused.value.values) == ("position_has_nominations", {"position": "Chair"})
        await society.decide(ADA, **verdict)
    assert (await society.set_contests(lambda _: [*typed, motion]))["nominations"] == "done"
    await society.close_in(3)
    assert await society.offered() == [] and await refusal(society.decide(ADA)) == "NominationsClosed"
    assert len((await society.open())["questions"]) == len(typed) + 1


async def test_a_position_that_is_added_after_the_confirmation_is_not_declared_vacant_unasked(town):
    society = await with_rivals(town)
    del society.call["positions"]
    for _ in range(2):  # The second time, the call has it already.
        shown = await society.set_contests(lambda contests: [*contests, position("Auditor")])
        assert (shown["nominations"], shown["vacancies"]) == ("pending", [])
        assert await refusal(society.open()) == "NominationsPending"
        assert [seats["position"] for seats in (await society.confirm())["vacancies"]] == ["Auditor"]
        assert (await society.set_contests(lambda contests: contests[:1]))["nominations"] == "done"
    assert (await society.open())["questions"][0]["options"] == [ADA, BO]


async def test_a_nomination_and_the_removal_of_its_position_never_both_succeed(town):
    society = await with_positions(town, "Chair", *(f"Office{number}" for number in range(1, 6)))
    for number in range(1, 6):
        contests = (await society.election("GET", "/contests"))["contests"]
        change = {"contests": [contest for contest in contests if contest["id"] != f"office{number}"]}
        racing = refusal(society.enter(ADA, number, member="")), refusal(society.election("PATCH", "", change))
        assert await asyncio.gather(*racing) in (["", "BadDefinition"], ["NominationsClosed", ""])


async def test_positions_that_a_program_reorders_are_reordered_on_the_ballot(town):
    society = await Society().begin(town, TREASURER, {"title": "Chair"})
    society.call["positions"].reverse()
    assert [seats["position"] for seats in (await society.confirm())["vacancies"]] == ["Chair", "Treasurer"]


async def test_a_yes_no_question_keeps_its_quorum_under_another_title_and_language(town):
    society = await Society().begin(town, {"title": "Tresurer"}, unopposed="yes_no")
    await society.nominate(ADA)
    await society.confirm()
    await society.edit(rules={"quorum": "50%"})
    await society.election("PATCH", "", {"language": "de"})
    society.call["positions"] = [TREASURER]
    await society.confirm()
    [question] = (await society.open())["questions"]
    assert question["text"].startswith(f"Treasurer: {ADA}")
    assert (question["options"], question["rules"]) == (["Ja", "Nein"], {"quorum": "1/2"})


async def test_a_member_stays_one_person_and_in_his_limit_however_he_is_spelled(town):
    society = await Society().begin(town, {"title": "Board", "seats": 2}, TREASURER, fields={"one_office": True})
    for name, position in ((ADA, 0), (BO, 0), (CY, 0), (BO, 1), (DI, 1)):
        await society.nominate(name, position)
    await society.confirm()
    await society.edit(rules={"seats": 2, "limits": [{"name": "Acme", "candidates": [ADA, BO], "at_most": 1}]})
    entry = await society.entry(BO)
    await society.nominations("PUT", f"/entries/{entry['id']}", {"name": "Bo Müller", "version": entry["version"]})
    await society.confirm()
    opened = await society.open()
    assert opened["questions"][0]["rules"]["limits"][0]["candidates"] == [ADA, "Bo Müller"]
    assert opened["one_office"] == [["Bo Müller", BO]]


async def test_the_committee_confirms_who_shares_a_limit(town):
    society = await Society().begin(town, BOARD)
    answers = ("Northfield University", "Univ. of Northfield", "Self-employed", "")
    for name, answer in zip(NAMES, answers, strict=True):
        await society.nominate(name, details={"Employer": answer})
    await society.decide(BO, details={"Employer": answers[0]})
    await society.decide(CY, details={"Employer": ""})
    society.call["positions"] = [BOARD | {"details": [{"label": "Institution", "at_most": 1}]}]
    [question] = (await society.confirm())["questions"]
    assert question["rules"]["limits"] == [
        {"name": f"Institution: {answers[0]}", "candidates": [ADA, BO], "at_most": 1}
    ]
    entry = await society.entry(CY)
    assert (entry["details"], entry["confirmed_details"]) == ({"Institution": answers[2]}, {"Institution": ""})


async def test_those_who_left_the_roll_are_flagged_and_support_can_be_waived(town):
    society = await Society().begin(town, TREASURER, supporters=2)
    await society.nominate(ADA, supporters=[BO, CY])
    await society.enter(DI)
    assert await refusal(society.decide(DI)) == "SupportMissing"
    assert await refusal(society.decide(DI, waive_support=True)) == "BadNomination"
    await society.decide(DI, waive_support=True, reason="Our own candidate.")
    entry = await society.entry(ADA)
    gone = [entry["member"]["id"], entry["supporters"][1]["id"]]
    for voter in gone:
        await society.election("DELETE", f"/roll/{voter}")
    ada, di = await society.entry(ADA), await society.entry(DI)
    assert (ada["left_roll"], ada["supporters_left"], ada["support_waived"]) == (True, gone[1:], False)
    assert (di["left_roll"], di["support_waived"], di["reason"]) == (False, True, "Our own candidate.")


async def test_a_proposal_reaches_the_only_member_with_a_similar_name(town):
    typed = {"Sean O'Neill": "Sean O\u2019Neill", "Dr. Ute Kranz": "Ute Kranz", "Eva Maria Lund": "Eva Lund"}
    typed["Anne-Marie Roy"] = "Anne Marie Roy"
    society = await Society().begin(town, TREASURER, names=[*typed, "Jo Ann Dahl", "Jo Lee Dahl", BO])
    proposer = await society.account(BO)
    for name in (*typed.values(), "Jo Dahl", "Kranz"):
        await society.nominations("POST", "/proposals", {"nominee": name}, proposer)
    listed = (await society.nominations())["nominations"]
    assert {entry["member"]["name"]: entry["name"] for entry in listed if entry["member"]} == typed


async def test_proposing_somebody_shows_nothing_of_her_unlisted_nomination(town):
    society = await Society().begin(town, TREASURER)
    ada, bo = await society.account(ADA), await society.account(BO)
    await society.nominations("PUT", "/own", {"name": ADA, "statement": "Private."}, ada)
    await society.nominations("POST", "/proposals", {"nominee": ADA}, bo)
    assert (await society.nominations("GET", "/own", None, bo))["nominations"] == []
    await society.decide(ADA, accept=False, reason="Too late.")
    await society.enter(CY)  # Its mail is sent last.
    await until(lambda: town.letters(society.title, society.emails[CY]))
    await until(lambda: any("Too late." in text_of(mail) for mail in town.letters(society.title, ada.email)))
    await town.settled()
    assert not town.letters(society.title, bo.email)


async def with_stored_copy(town, statement):
    """The call and the draft are as version 0.4 recorded them."""
    society, organiser = await Society().begin(town, TREASURER), town.organiser_account.id
    await society.nominations("DELETE")
    election, text = unb64(society.id), CallText([OpenPosition("Treasurer")], "elected").encode()
    draft = ElectionDraft("AGM", [Question("Treasurer", "irv", [ADA], 1, about=[About(statement)])], 0, 0)
    assert not await submit(town, c.AmendElection(secrets.token_bytes(16), election, organiser, encode_draft(draft)))
    assert not await submit(
        town, CallForNominations(secrets.token_bytes(16), election, organiser, 0, 2**52, 1, 0, text, 0)
    )
    return society


@pytest.mark.parametrize("has_copy", [False, True])
@pytest.mark.parametrize("is_deleted", [False, True])
async def test_an_erased_nomination_leaves_no_copy(town, has_copy, is_deleted):
    society = await (with_stored_copy(town, "I can add.") if has_copy else Society().begin(town, TREASURER))
    await society.nominate(ADA, statement="I can add.")
    await society.nominate(BO)
    if not has_copy:
        await society.confirm()
        await society.edit(text="Who keeps the books?", about=[{"text": "I can add. Really."}, {}])
    assert is_stored(society, "I can add.")
    await (society.election("DELETE") if is_deleted else society.withdraw(ADA, erase=True))
    await until(lambda: not is_stored(society, "I can add."))


async def test_every_position_is_in_the_result_and_in_next_years_copy(town):
    society = await with_rivals(town, BOARD | {"seats": 4}, {"title": "Auditor"}, instructions="Please stand.")
    await society.nominate(CY, 1)
    await society.confirm()
    await society.edit(text="Who keeps the books?", method="plurality", max_choices=1)
    await society.open()
    await town.counted(unb64(society.id))
    settled = [("Board", [CY], 3), ("Auditor", [], 1)]
    results = (await society.election("GET", "/results"))["unopposed"]
    assert [(own["position"], own["names"], own["decision"]["open_seats"]) for own in results] == settled
    minutes = await society.minutes()
    assert "Auditor" in minutes and "3 seats" in minutes

    positions = (await society.nominations())["call"]["positions"]
    copy = await society.election("POST", "/copy", {})
    assert (copy["questions"], copy["unopposed"], copy["nominations"]) == ([], [], "pending")
    society.id, society.call = copy["id"], {"unopposed": "elected"}
    call = (await society.nominations())["call"]
    assert (call["positions"], call["instructions"], call["period"]) == (positions, "Please stand.", "scheduled")
    for name in (CY, DI):
        await society.nominate(name)
    [question] = (await society.confirm())["questions"]
    assert (question["text"], question["method"], question["options"]) == (
        "Who keeps the books?",
        "plurality",
        [CY, DI],
    )


async def test_an_opening_that_is_taken_back_follows_the_nominations_again(town):
    society = await with_rivals(town, fields={"opens_at": in_days(30).isoformat()})
    await society.open()
    await society.election("POST", "/back-to-draft", {})
    await society.nominate(CY)
    await society.confirm()
    await society.nominations("DELETE")
    assert (await society.open())["questions"][0]["options"] == [ADA, BO, CY]


async def test_a_meeting_announces_empty_elections_and_takes_nominations(town):
    society = await Society().begin(town, TREASURER, {"title": "Auditor"}, meeting=True)
    path = f"/api/meetings/{society.id}"
    await society.ask("POST", f"{path}/votes", {"contests": [{"text": "Chair", "nominations": {}}]})
    del society.call["positions"]
    positions = (await society.nominations())["call"]["positions"]
    assert [position["title"] for position in positions] == ["Treasurer", "Auditor", "Chair"]
    await society.nominations("POST", "/mail", {})
    await until(lambda: any("Auditor" in text_of(mail) for mail in town.letters(to=society.emails[ADA])))
    for name, position in ((ADA, 0), (BO, 0), (CY, 1), (DI, 2)):
        await society.nominate(name, position)
    await society.ask("POST", f"{path}/begin", {})
    await society.ask("PUT", f"{path}/attendance/{(await society.entry(ADA))['member']['id']}", {"present": True})
    vote = unb64(positions[0]["vote"])
    assert await refusal(town.organiser.open(vote)) == "NominationsPending"
    await society.confirm()
    await society.ask("DELETE", f"/api/elections/{positions[2]['vote']}")
    assert (await society.ask("GET", f"{path}/obstacles"))["obstacles"] == []
    assert await society.offered() == ["Treasurer", "Auditor"]
    assert (await town.organiser.open(vote))["questions"][0]["options"] == [ADA, BO]
    assert await refusal(society.withdraw(BO)) == "NominationsClosed"
    await town.counted(vote)
    await society.ask("POST", f"{path}/end", {})
    await society.nominations("DELETE")
    minutes = await society.minutes()
    assert f"without a vote: {CY}" in minutes and f"without a vote: {DI}" not in minutes


async def test_with_codes_nominating_needs_the_mailbox_and_the_derived_ballot_is_signed(town):
    coded = await Coded.drafted(town, "both", tuple(f"person{next(town.numbers)}@example.org" for _ in range(3)))
    society = Society()
    society.town, society.id, society.call = town, b64(coded.id), {"positions": [TREASURER], "unopposed": "yes_no"}
    await society.close_in(1)
    by_code = await signed_in(town, coded.voter_key(coded.voters[0]), coded.id)
    assert await refusal(by_code.ask("PUT", f"/api/nominations/{society.id}/own", {"name": ADA})) == "MailboxNeeded"
    await society.nominate(ADA, member=b64(coded.voters[0]))
    previewed = (await society.confirm())["questions"]
    await coded.open()
    assert (await society.election())["questions"] == previewed and len(previewed) == 2


async def test_a_derived_ballot_opens_in_the_mix_net_and_the_log_passes_its_audit(town):
    society = await with_rivals(town, {"title": "Auditor"}, fields={"scheme": "mixnet"})
    await make_keys(town, await invite_trustees(town, unb64(society.id), 1))
    assert (await society.open())["questions"][0]["options"] == [ADA, BO]
    report = await town.audit()
    [own] = [election for election in report.elections if election.election == unb64(society.id).hex()]
    assert report.passed and [seats.position for seats in own.unopposed] == ["Auditor"]


async def test_with_one_office_each_a_member_has_one_name_in_all_votes_of_a_meeting(town):
    society = await Society().begin(town, TREASURER, {"title": "Chair"}, meeting=True)
    await society.election("PATCH", "", {"one_office": True})
    for name in (ADA, BO):
        await society.nominate(name)
    await society.nominate("Ada M. Berg", 1, member=ADA)
    await society.confirm()
    assert (await society.nominations())["elected"] == []  # She is not chair without a vote.
    await society.nominate(CY, 1)
    await society.confirm()
    path = f"/api/meetings/{society.id}"
    votes = (await society.ask("POST", f"{path}/begin", {}))["votes"]
    await society.ask("PUT", f"{path}/attendance/{(await society.entry(ADA))['member']['id']}", {"present": True})
    assert (await town.organiser.open(unb64(votes[1]["id"])))["questions"][0]["options"] == [ADA, CY]
    assert (await society.ask("GET", path))["votes"][1]["questions"][0]["options"] == [ADA, BO]


async def test_typed_contests_keep_their_ids_through_the_opening_and_a_copy(town):
    people = [{"id": name[0], "name": name} for name in (ADA, BO, CY)]
    rules = {"seats": 2, "limits": [{"name": "Acme", "candidates": ["A", "B"], "at_most": 1}]}
    contests = [{"id": "board", "text": "Board", "candidates": people, "rules": rules}]
    ask = town.organiser_account.api.ask
    election = unb64((await ask("POST", "/api/elections", {"title": "AGM", "contests": contests})).json()["id"])
    await town.organiser.upload_roll(election, [f"person{next(town.numbers)}@example.org"])
    assert (await town.organiser.open(election))["questions"][0]["rules"]["limits"][0]["candidates"] == [ADA, BO]
    await town.organiser.withdraw_candidate(election, 0, CY)
    copy = await town.organiser.copy(election)
    assert copy["question_ids"] == [{"contest": "board", "candidates": ["A", "B"], "nominee": ""}]
