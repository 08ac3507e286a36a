"""The named holder of a meeting's proxies, and the members' answers, through the routes."""

import secrets

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, proxy
from ballot.voting.definitions.definition import decode_definition
from ballot.voting.directions import wording_hash
from tests.support.coded import Coded, signed_in
from tests.support.directions import answer_to, asking, direct, motions
from tests.support.drafting import question, refused
from tests.support.meetings import MOTION, motion
from tests.support.residents import Residents, stored_among
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

ROOF = motion("That £30,000 be spent on the roof")


async def test_members_learn_the_named_holder_only_once_she_agrees(town):
    residents = await Residents.called(town, proxies=1)
    agreement = f"{residents.holder_path}/agreement"
    await residents.name("margaret")
    assert (await residents.proxies(residents.ada))["named_holder"] is None
    [naming] = [entry for entry in await town.entries() if entry.fields.get("commitment")][-1:]
    assert unb64(residents.ids["margaret"]) not in naming.public
    assert (await refused(residents.bo("POST", agreement, {}))).refusal == "NotNamedHolder"
    request = (await residents.proxies(residents.margaret))["named_holder"]
    assert (request["is_own"], request["agreed"]) == (True, False)

    async def is_mailed():
        return any("hold proxies" in mail["Subject"] for mail in town.letters(to=residents.committee.voters[2].email))

    await until(is_mailed)

    for _ in range(2):
        await residents.margaret("POST", agreement, {})
        await residents.name("margaret")
    holder = (await residents.proxies(residents.ada))["named_holder"]
    assert (holder["member"]["id"], holder["agreed"], holder["has_room"]) == (residents.ids["margaret"], True, True)

    await residents.ada("POST", f"/elections/{residents.meeting}/proxy", {"holder": holder["member"]["id"]})
    assert (await residents.proxies(residents.bo))["named_holder"]["has_room"] is False
    await residents.margaret("DELETE", agreement)
    after = await residents.proxies(residents.ada)
    assert (after["named_holder"], after["proxies"][0]["holder"]) == (None, holder["member"])


async def test_a_holder_who_was_replaced_cannot_agree_and_a_giver_cannot_be_named(town):
    residents = await (await Residents.called(town)).with_adas_proxy()
    await residents.name("bo")
    refusal = await refused(residents.margaret("POST", f"{residents.holder_path}/agreement", {}))
    assert refusal.refusal == "NotNamedHolder"
    assert (await residents.proxies(residents.ada))["named_holder"] is None
    assert (await refused(residents.name("ada"))).refusal == "ProxyChain"
    for _ in range(2):
        await residents.committee.ask("DELETE", residents.holder_path)
    assert (await residents.proxies(residents.bo))["named_holder"] is None


async def test_only_member_and_holder_read_the_answers_and_instructions_summarise_them(town):
    residents = await (await Residents.called(town, language="de")).with_adas_proxy()
    committee, meeting = residents.committee, residents.meeting
    await committee.add_vote(meeting, questions=[ROOF, question("Secretary", "Colin", "Priya"), MOTION])
    await residents.answer("no", None, text="Priya, please.")
    for ask in (residents.ada, residents.margaret):
        [given] = (await residents.proxies(ask))["proxies"]
        assert [answer["answer"] for answer in given["directions"]["answers"]] == ["no"]
        assert given["directions"]["own_text"] == "Priya, please."
        assert given["instructions"] == f"{ROOF['text']} → Nein\nPriya, please."
    [given] = (await committee.ask("GET", f"/elections/{meeting}/proxies"))["proxies"]
    assert (given["directed"], given["directions"], given["instructions"]) == (True, None, None)
    assert (await residents.proxies(residents.bo))["proxies"] == []
    assert b"please" not in await town.export()
    assert (await refused(direct(residents.margaret, meeting, residents.ids["ada"], []))).refusal == "NotOnRoll"

    await residents.ada("PUT", f"/elections/{meeting}/proxy/given/{residents.ids['ada']}/instructions", {"text": "Yes"})
    [given] = (await residents.proxies(residents.margaret))["proxies"]
    assert (given["directed"], given["directions"], given["instructions"]) == (False, None, "Yes")


async def test_a_member_is_told_when_a_paper_form_replaces_her_answers(town):
    residents = await (await Residents.called(town)).with_adas_proxy()
    await residents.committee.add_vote(residents.meeting, questions=[ROOF])
    await residents.answer("no")
    await direct(residents.committee.ask, residents.meeting, residents.ids["ada"], [], on_paper=True)

    async def is_mailed():
        return any("were entered" in mail["Subject"] for mail in town.letters(to=residents.committee.voters[0].email))

    await until(is_mailed)


async def test_answers_end_with_the_proxy(town):
    residents = await (await Residents.called(town)).with_adas_proxy()
    await residents.committee.add_vote(residents.meeting, questions=[ROOF])
    await residents.answer("no")
    await residents.ada("DELETE", f"/elections/{residents.meeting}/proxy")
    await residents.ada("POST", f"/elections/{residents.meeting}/proxy", {"holder": residents.ids["bo"]})
    [given] = (await residents.proxies(residents.bo))["proxies"]
    assert (given["directed"], given["directions"]) == (False, None)


async def test_a_motion_keeps_its_id_and_an_outdated_form_is_refused(town):
    residents = await (await Residents.called(town)).with_adas_proxy()
    meeting, ada = residents.meeting, residents.ids["ada"]
    vote = await residents.committee.add_vote(meeting, questions=[ROOF, MOTION])
    roof, accounts = await motions(residents.ada, meeting)
    await residents.answer("no", None)

    contests = await vote.contests()
    await vote.patch(
        contests=[contests[1] | {"full_text": "For 2026."}, contests[0] | {"text": "£18,000 for the roof"}]
    )
    reworded = await motions(residents.ada, meeting)
    assert [new["id"] for new in reworded] == [accounts["id"], roof["id"]]
    assert {new["wording"] for new in reworded}.isdisjoint({roof["wording"], accounts["wording"]})
    for answers, cause in (
        ([answer_to(accounts, "yes")], "WordingChanged"),
        ([answer_to(roof | {"id": b64(bytes(16))}, "yes")], "UnknownMotion"),
        ([answer_to(reworded[0], "yes"), answer_to(reworded[0], "no")], "BadRequest"),
    ):
        assert (await refused(direct(residents.ada, meeting, ada, answers))).refusal == cause
    on_paper = direct(residents.committee.ask, meeting, ada, [answer_to(roof, "no")], on_paper=True)
    assert (await refused(on_paper)).refusal == "WordingChanged"
    await direct(residents.ada, meeting, ada, [answer_to(roof, "no"), answer_to(reworded[0], "abstain")])
    [given] = (await residents.proxies(residents.margaret))["proxies"]
    assert [answer["subject"] for answer in given["directions"]["answers"]] == [ROOF["text"], MOTION["text"]]

    await vote.open()
    definition = decode_definition(unb64((await vote.get())["definition"]))
    assert [b64(wording_hash("", asked)) for asked in definition.questions] == [new["wording"] for new in reworded]
    repeat = await vote.make("/annul", reason="The phones were offline.")
    repeated = await motions(residents.ada, meeting)
    assert [(new["id"], new["wording"], new["vote"]) for new in repeated] == [
        (new["id"], new["wording"], repeat.id) for new in reworded
    ]


async def test_a_new_motion_in_a_repeat_does_not_take_the_id_of_one_that_has_moved_up(town):
    residents = await Residents.called(town)
    vote = await residents.committee.add_vote(residents.meeting, questions=[ROOF, MOTION])
    roof, accounts = await motions(residents.ada, residents.meeting)
    await vote.open()
    repeat = await vote.make("/annul", reason="The roof was withdrawn.")
    first, second = await repeat.contests()
    await repeat.patch(contests=[second, first | {"id": "hall", "text": "That the hall be painted"}])
    moved_up, hall = await motions(residents.ada, residents.meeting)
    assert moved_up["id"] == accounts["id"]
    assert hall["id"] not in (roof["id"], accounts["id"])


@pytest.mark.parametrize("form", ["questions", "contests"])
async def test_a_motion_keeps_its_id_when_a_list_without_ids_moves_it(town, form):
    residents = await Residents.called(town)
    hall = motion("That the hall be painted")
    secretary = question("Secretary", "Colin", "Priya")
    vote = await residents.committee.add_vote(residents.meeting, questions=[ROOF, MOTION, hall, secretary])
    shown = {asked["text"]: asked for asked in (await vote.get())["questions"]}
    parts = shown if form == "questions" else {own["text"]: own | {"id": ""} for own in await vote.contests()}
    roof_id, accounts_id, hall_id = [own["id"] for own in await motions(residents.ada, residents.meeting)]

    for questions, ids in (
        ([MOTION, ROOF, hall, secretary], [accounts_id, roof_id, hall_id]),
        ([secretary, ROOF, hall], [roof_id, hall_id]),
        ([hall], [hall_id]),
    ):
        await vote.patch(**{form: [parts[asked["text"]] for asked in questions]})
        assert (await vote.get())["questions"] == [shown[asked["text"]] for asked in questions]
        assert [own["id"] for own in await motions(residents.ada, residents.meeting)] == ids


async def test_questions_stay_questions_unless_a_motion_moves(town):
    residents = await Residents.called(town)
    offices = [question("Secretary", "Colin", "Priya"), question("Treasurer", "Di", "Eve")]
    vote = await residents.committee.add_vote(residents.meeting, questions=[ROOF, *offices])
    await vote.patch(questions=[ROOF, *reversed(offices), MOTION])
    assert not (await vote.get()).get("question_ids")


async def test_the_open_business_warns_of_directed_ballots_that_would_be_lost(town):
    residents = await (await Residents.called(town)).with_adas_proxy()
    committee = residents.committee
    vote = await committee.add_vote(residents.meeting, questions=[ROOF])
    await residents.answer("no")
    assert await residents.warnings() == {}
    await residents.mark("margaret", False)
    assert await residents.warnings() == {"holder_absent": 1}
    await residents.mark("margaret", True)
    for member in ("margaret", "bo"):
        await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{residents.ids[member]}", {"reason": "Her firm."})
    assert (await residents.warnings())["holder_excluded"] == 1
    assert (await motions(residents.ada, residents.meeting))[0]["excluded"] == [residents.ids["margaret"]]
    await committee.ask("DELETE", f"/elections/{vote.id}/exclusions/{residents.ids['margaret']}")

    await vote.open()
    assert await residents.warnings() == {"directed_uncast": 1}
    await residents.mark("ada", True)
    assert await residents.warnings() == {}
    await residents.mark("ada", False)
    await vote.post("/paper/voters", voters=[residents.ids["ada"]])
    assert await residents.warnings() == {}


@pytest.mark.parametrize("erased", ["members", "list"])
async def test_erasure_removes_the_answers_and_the_holders_name(town, erased):
    residents = await (await Residents.called(town)).with_adas_proxy()
    committee, meeting = residents.committee, residents.meeting
    await committee.add_vote(meeting, questions=[ROOF])
    for answer in ("yes", "no"):
        await residents.answer(answer)
    forms = [entry.index for entry in await town.entries() if entry.kind in ("ProxyDirected", "HolderAgreed")][-3:]
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert await stored_among(town, forms) == forms
    if erased == "members":
        admin = await town.admin()
        for member in ("ada", "margaret"):
            await admin.api.ask("POST", f"/api/users/{residents.ids[member]}/erase", {})
    else:
        await committee.ask("POST", f"/elections/{meeting}/erasure", {})
    await town.all_applied()
    assert await stored_among(town, forms) == []


async def test_with_codes_the_signature_covers_each_answer(town, committee):
    seed = secrets.token_bytes(32)
    file_key = codes.organiser_key(seed)
    fields = {"title": "Meeting", "way": "code", "organiser_key": file_key.public.hex(), "proxies": 2}
    meeting = (await committee.ask("POST", "/meetings", fields))["id"]
    members = Coded(town, unb64(meeting), seed)
    await members.ask("POST", "/roll", {"voters": list(map(members.line, members.voters))})
    await committee.add_vote(meeting, questions=[ROOF])
    member, holder, _ = members.voters
    await committee.ask("PUT", f"/meetings/{meeting}/proxy-holder", {"member": b64(holder)})
    ada, margaret = [asking(await signed_in(town, members.voter_key(voter), members.id)) for voter in (member, holder)]
    await margaret("POST", f"/meetings/{meeting}/proxy-holder/agreement", {})
    key = members.voter_key(member)
    signature = b64(key.sign(proxy.giving(members.id, member, holder, 0)))
    await ada("POST", f"/elections/{meeting}/proxy?signature={signature}", {"holder": b64(holder)})
    [roof] = await motions(ada, meeting)
    answers = [answer_to(roof, "no")]

    async def altering(method, path, body=None):
        return await ada(method, path, body and body | {"answers": [answer_to(roof, "yes")]})

    async def stored_answers():
        [given] = (await margaret("GET", f"/elections/{meeting}/proxy"))["proxies"]
        return [answer["answer"] for answer in given["directions"]["answers"]]

    assert (await refused(direct(ada, meeting, b64(member), answers))).refusal == "CodeNeeded"
    assert (await refused(direct(altering, meeting, b64(member), answers, key=key))).refusal == "BadSignature"
    await direct(ada, meeting, b64(member), answers, key=key)
    assert await stored_answers() == ["no"]
    await direct(committee.ask, meeting, b64(member), [answer_to(roof, "abstain")], key=file_key, on_paper=True)
    assert await stored_answers() == ["abstain"]
    assert not (await town.audit()).findings


async def test_an_election_over_days_has_neither_answers_nor_a_named_holder(committee):
    vote = await committee.draft(questions=[ROOF], proxies=1)
    ada, bo, _ = await vote.voter_ids()
    await vote.post("/proxies", member=ada, holder=bo)
    assert (await refused(direct(committee.ask, vote.id, ada, [], on_paper=True))).refusal == "UnknownMeeting"
    naming = committee.ask("PUT", f"/meetings/{vote.id}/proxy-holder", {"member": bo})
    assert (await refused(naming)).refusal == "UnknownMeeting"
