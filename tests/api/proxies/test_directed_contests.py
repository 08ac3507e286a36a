"""Members' answers to contested elections, through the routes."""

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.frame import frame_hash
from ballot.voting import codes
from ballot.voting.contest_answers import contest_wording_hash
from ballot.voting.counting import METHODS
from ballot.voting.definitions.definition import decode_definition
from tests.support.directions import answer_to, asking, candidate_ids, contests, direct, marking, motions
from tests.support.drafting import contest, question, refused
from tests.support.holders import Assembly, Owner
from tests.support.marked_ballots import BALLOTS
from tests.support.meetings import MOTION
from tests.support.residents import Residents, stored_among

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

BOARD = contest("Board", "Ann", "Ben", "Cyd")
FORMS = ("HolderInstructed", "ProxyDirected", "ContestsDirected")


class Voters(Residents):
    async def add(self, **fields):
        return await self.committee.add_vote(self.meeting, **fields)

    async def contests(self):
        return await contests(self.ada, self.meeting)

    async def save(self, contest_answers, answers=(), text="", *, on_paper=False):
        ask = self.committee.ask if on_paper else self.ada
        await direct(
            ask, self.meeting, self.ids["ada"], answers, text, on_paper=on_paper, contest_answers=contest_answers
        )
        await self.committee.town.all_applied()

    async def instruct(self, text):
        await self.ada("PUT", f"/elections/{self.meeting}/proxy/given/{self.ids['ada']}/instructions", {"text": text})

    async def proxy(self):
        [given] = (await self.proxies(self.margaret))["proxies"]
        return given

    async def forms(self):
        entries = await self.committee.town.entries()
        return [entry for entry in entries if entry.kind in FORMS and entry.fields["election"] == unb64(self.meeting)]


async def with_proxy(town, **fields):
    return await (await Voters.called(town, **fields)).with_adas_proxy()


async def test_every_method_is_directed_and_checked_like_its_ballot(town):
    voters = await with_proxy(town)
    assert {ballot.question["method"] for ballot in BALLOTS} == METHODS.keys() - {"motion"}
    vote = await voters.add(
        title="Elections", questions=[ballot.question for ballot in BALLOTS], description="Two years."
    )
    agenda = await voters.contests()
    assert await motions(voters.ada, voters.meeting) == []
    answers = [marking(own, **ballot.marks) for own, ballot in zip(agenda, BALLOTS, strict=True)]
    await voters.save(answers)
    form = (await voters.proxy())["directions"]
    assert [answer["marks"] for answer in form["contest_answers"]] == [answer["marks"] for answer in answers]
    summary = (await voters.proxy())["instructions"].split("\n")
    assert summary == [f"[{ballot.question['text']} → {ballot.summary}]" for ballot in BALLOTS]

    invalid = [[marking(own, **ballot.invalid_marks)] for own, ballot in zip(agenda, BALLOTS, strict=True)]
    invalid += [[marking(agenda[2], "Ann", "Ann")], [answers[0] | {"marks": [{"candidate": "k9"}]}], answers[:1] * 2]
    for wrong in invalid:
        assert (await refused(voters.save(wrong))).refusal == "BadRequest", wrong

    await vote.open()
    definition = decode_definition(unb64((await vote.get())["definition"]))
    for before, after, signed in zip(agenda, await voters.contests(), definition.questions, strict=True):
        wording = contest_wording_hash(definition.description, signed, after["candidates"])
        assert (after["id"], b64(wording)) == (before["id"], before["wording"])


async def test_answers_are_private_and_end_with_the_proxy(town):
    voters = await with_proxy(town)
    await voters.add(contests=[contest("Board", "Ann", "Quentin")])
    [board] = await voters.contests()
    await voters.save([marking(board, "Quentin")], on_paper=True)
    [given] = (await voters.committee.ask("GET", f"/elections/{voters.meeting}/proxies"))["proxies"]
    assert (given["contests_directed"], given["directions"], given["instructions"]) == (True, None, None)
    assert b"Quentin" not in await town.export()
    await voters.ada("DELETE", f"/elections/{voters.meeting}/proxy")
    await voters.ada("POST", f"/elections/{voters.meeting}/proxy", {"holder": voters.ids["margaret"]})
    await voters.instruct("Hello")
    given = await voters.proxy()
    assert (given["directed"], given["contests_directed"], given["instructions"]) == (False, False, "Hello")


async def test_instructions_keep_the_answers_and_do_not_repeat_their_summary(town):
    voters = await with_proxy(town)
    await voters.add(title="Business", questions=[question("Board", "Ann", "Ben"), MOTION])
    [board] = await voters.contests()
    [accounts] = await motions(voters.ada, voters.meeting)
    words = "x" * 1000
    refusal = await refused(voters.instruct(f"{words}!"))
    assert refusal.refusal == "MalformedBody"
    await voters.save([marking(board, "Ben")], text=words)
    form = (await voters.proxy())["directions"]
    assert form["own_text"] == words

    await voters.instruct((await voters.proxy())["instructions"])
    assert (await voters.proxy())["directions"] == form
    await voters.save(None, [answer_to(accounts, "no")], f"[Board → Ben]\n{words}!")
    edited = (await voters.proxy())["directions"]
    assert (edited["own_text"], edited["answers"][0]["answer"]) == (f"{words}!", "no")
    await voters.instruct("[Board → Ben, or else Ann]")
    assert (await voters.proxy())["instructions"] == "[Board → Ben]\n[Board → Ben, or else Ann]"
    await voters.instruct("")
    given = await voters.proxy()
    assert (given["directed"], given["directions"]["contest_answers"]) == (True, form["contest_answers"])

    await voters.save([])
    given = await voters.proxy()
    assert (given["contests_directed"], given["directions"]["contest_answers"]) == (False, [])


async def test_an_outdated_answer_can_only_be_kept_and_stays_readable(town):
    voters = await with_proxy(town)
    vote = await voters.add(contests=[BOARD])
    [board] = await voters.contests()
    answer = marking(board, "Ben")
    await voters.save([answer])
    form = (await voters.proxy())["directions"]
    [stored] = await vote.contests()
    ann, ben, cyd = stored["candidates"]
    await vote.patch(contests=[stored | {"candidates": [cyd, ben, ann | {"statement": "Hello"}]}])
    assert (await voters.contests())[0]["wording"] == board["wording"]
    for change in (
        {"text": "Council"},
        {"full_text": "For life."},
        {"method": "irv"},
        {"max_choices": 1},
        {"rules": {"seats": 2}},
        {"candidates": [ann, ben | {"id": "namesake"}, cyd]},
        {"candidates": [ann, ben | {"name": "Bea"}, cyd]},
    ):
        await vote.patch(contests=[stored | change])
        [changed] = await voters.contests()
        assert changed["id"] == board["id"]
        assert changed["wording"] not in (None, board["wording"]), change
    assert (await refused(voters.save([marking(board, "Ann")]))).refusal == "WordingChanged"
    assert (await refused(voters.save([answer], on_paper=True))).refusal == "WordingChanged"
    await vote.post("/cancel")
    assert await voters.contests() == []
    assert (await refused(voters.save([marking(board, "Ann")]))).refusal == "UnknownMotion"
    await voters.save([answer])
    assert (await voters.proxy())["directions"] == form


async def test_an_answer_on_a_lone_candidate_stays_tied_to_the_contest(town):
    voters = await with_proxy(town)
    vote = await voters.add(contests=[contest("Treasurer", "Yan", if_unopposed="yes_no")])
    [yes_no] = await motions(voters.ada, voters.meeting)
    assert unb64(yes_no["id"]) == frame_hash("motion", unb64(vote.id), b"treasurer k1")[:16]
    await voters.answer("yes")

    async def after(**change):
        if change:
            await vote.patch(contests=[(await vote.contests())[0] | change])
        [treasurer] = await voters.contests()
        assert treasurer["id"] == yes_no["contest"]
        assert yes_no["id"] in treasurer["motions"]
        return treasurer

    contested = await after(candidates=[{"name": "Yan"}, {"name": "Bo"}])
    ids = candidate_ids(contested)
    assert contested["nominees"] == {yes_no["id"]: {"id": ids["Yan"], "name": "Yan"}}
    await voters.save(None, [answer_to(yes_no, "yes")])
    retyped = await after(candidates=[{"name": "Zed", "id": ids["Yan"]}, {"name": "Bo"}])
    assert retyped["nominees"] == {}
    assert (await after(candidates=[{"name": "Bo"}]))["ballot"] is None
    [on_bo] = await motions(voters.ada, voters.meeting)
    assert (on_bo["contest"], on_bo["candidate"]) == (contested["id"], {"id": ids["Bo"], "name": "Bo"})
    await after(if_unopposed="elected")
    await vote.post("/declare")
    assert (await after())["state"] == "held"


async def test_a_nominee_of_the_call_stays_tied_to_the_contest_when_a_rival_is_added(committee):
    meeting = await committee.plan_meeting(["Yan"], proxies=1)
    vote = await committee.add_vote(meeting, contests=[contest("Treasurer", nominations={})])
    [announced] = await contests(committee.ask, meeting)
    await vote.nominate([["Yan"]], "yes_no")
    [yes_no] = await motions(committee.ask, meeting)
    await committee.begin(meeting)
    [stored] = await vote.contests()
    await vote.patch(contests=[stored | {"candidates": [*stored.get("candidates", []), {"name": "Bo"}]}])
    await vote.open()
    [contested] = await contests(committee.ask, meeting)
    assert announced["id"] == yes_no["contest"] == contested["id"]
    assert contested["nominees"] == {yes_no["id"]: {"id": candidate_ids(contested)["Yan"], "name": "Yan"}}


@pytest.mark.parametrize("form", ["questions", "contests"])
async def test_contest_and_candidates_keep_their_ids_in_repeats_and_runoffs(committee, form):
    meeting = await committee.meeting(proxies=1)
    make = question if form == "questions" else contest
    chair = make("Chair", "Ann", "Ben", "Cyd") | {"method": "plurality", "max_choices": 1, "rules": {"needs": ">=2/3"}}
    vote = await committee.add_vote(meeting, title="Officers", **{form: [make("Clerk", "Di", "Eve"), chair]})
    _, first = await contests(committee.ask, meeting)
    await vote.open()
    vote = await vote.make("/annul", reason="A mistake.")
    _, repeated = await contests(committee.ask, meeting)
    assert (repeated["id"], repeated["wording"], repeated["round"]) == (first["id"], first["wording"], 1)
    await vote.open()
    await vote.count({"Di": 7}, {"Ann": 1, "Ben": 2, "Cyd": 4})
    runoff = await vote.make("/second-round", field="best", nominated=[{"name": "Flo", "question": 1}])
    *_, second = await contests(committee.ask, meeting)
    ids = candidate_ids(second)
    assert (second["id"], second["round"]) == (first["id"], 2)
    assert ids.pop("Flo") not in first["candidates"]
    assert ids == {name: candidate_ids(first)[name] for name in ("Ben", "Cyd")}
    await runoff.open()
    await runoff.post("/annul", reason="Another mistake.")
    *_, last = await contests(committee.ask, meeting)
    assert (last["id"], last["wording"], last["round"]) == (first["id"], second["wording"], 2)


async def test_a_contest_keeps_its_id_when_its_winner_declines_and_others_are_nominated(committee):
    meeting = await committee.meeting(proxies=1)
    offices = [contest("Clerk", "Eve", if_unopposed="elected"), contest("Treasurer", "Yan", if_unopposed="elected")]
    vote = await committee.add_vote(meeting, title="Officers", contests=offices)
    before = {own["text"]: own["id"] for own in await contests(committee.ask, meeting)}
    await vote.post("/rulings", kind="declined", question=1, candidates=["Yan"], reason="No time.")
    await vote.post("/repeat", nominated=[{"name": name, "question": 1} for name in ("Di", "Bo")])
    assert {own["text"]: own["id"] for own in await contests(committee.ask, meeting)} == before


@pytest.mark.parametrize("erased", ["member", "candidate", "list"])
async def test_erasure_removes_the_answers(town, erased):
    voters = await with_proxy(town, members=["Quentin Quill"])
    committee = voters.committee
    await voters.add(contests=[contest("Board", "Ann", "Quentin Quill")])
    [board] = await voters.contests()
    for name in ("Ann", "Quentin Quill"):
        await voters.save([marking(board, name)])
    forms = [entry.index for entry in await voters.forms()]
    await committee.ask("POST", f"/meetings/{voters.meeting}/end", {})
    assert len(await stored_among(town, forms)) == 2
    if erased == "list":
        await committee.ask("POST", f"/elections/{voters.meeting}/erasure", {})
    else:
        roll = (await committee.ask("GET", f"/elections/{voters.meeting}/roll"))["voters"]
        [candidate] = [line["id"] for line in roll if line["name"] == "Quentin Quill"]
        person = candidate if erased == "candidate" else voters.ids["ada"]
        await (await town.admin()).api.ask("POST", f"/api/users/{person}/erase", {})
    await town.all_applied()
    assert await stored_among(town, forms) == [], "the number of erased forms must not show who was marked"
    assert await contests(committee.ask, voters.meeting) == []


async def test_with_codes_the_signature_covers_each_mark_and_an_older_form_keeps_them(town):
    ada = Owner("Ada")
    assembly = await Assembly.begun(town, Owner("Margaret"), [ada], has_codes=True)
    await assembly.chair.add_vote({"contests": [BOARD]})
    ask = asking((await assembly.login(ada)).api)
    key = codes.voter_key(ada.code)
    [board] = await contests(ask, assembly.id)
    answers = [marking(board, "Ben")]

    def sending(altered):
        return lambda method, path, body=None: ask(method, path, body and body | {"contest_answers": altered})

    async def form():
        return (await ask("GET", f"/elections/{assembly.id}/proxy"))["proxies"][0]["directions"]

    assert (await refused(direct(ask, assembly.id, ada.id, [], contest_answers=answers))).refusal == "CodeNeeded"
    for signed, sent in ((answers, [marking(board, "Ann")]), (answers, None), (None, [])):
        request = direct(sending(sent), assembly.id, ada.id, [], key=key, contest_answers=signed)
        assert (await refused(request)).refusal == "BadSignature"
    await direct(ask, assembly.id, ada.id, [], "Thanks.", key=key, contest_answers=answers)
    stored = await form()
    await direct(ask, assembly.id, ada.id, [], stored["own_text"], key=key)
    assert await form() == stored
    paper = {"key": assembly.organiser.key, "on_paper": True, "contest_answers": [marking(board, "Cyd")]}
    await direct(assembly.ask, assembly.id, ada.id, [], **paper)
    assert [mark["name"] for mark in (await form())["contest_answers"][0]["marks"]] == ["Cyd"]
    assert not (await town.audit()).findings
