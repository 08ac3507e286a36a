"""A further round keeps the voters, the people and the rules of the rounds before it."""

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from ballot.client.api import Api
from ballot.http.actions import rounds
from ballot.ledger.format.base64url import unb64
from ballot.voting.drafts.draft import without_contests
from ballot.voting.seating.decision_types import Ruling
from tests.support import node
from tests.support.coded import in_days
from tests.support.drafting import WEIGHTS, Vote, contest, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

TIE = {"Ada": 3, "Bo": 3}


async def tied(committee, *names):
    vote = await committee.opened(questions=[question("Chair", *names, ties="open")])
    await vote.count(dict.fromkeys(names, 3))
    return vote


async def addresses(vote):
    return {voter["email"] for voter in (await vote.get("/roll"))["voters"]}


async def reported_changes(vote, folder):
    """Those of its first question's latest round, on which the server and the browser's audit must agree."""
    changes = (await vote.get("/results"))["rounds"][0][-1]["changes"]
    export = folder / "log.ballots"
    export.write_bytes(await vote.committee.town.export())
    [report] = node.audits([export], "", [])
    [audited] = [election for election in report["elections"] if election["election"] == unb64(vote.id).hex()]
    assert audited["rounds"][0][-1]["changes"] == changes
    return [(change["kind"], change["after"]) for change in changes]


async def test_round_three_continues_round_two_even_if_it_is_asked_of_round_one(committee):
    first = await tied(committee, "Ada", "Bo")
    second = await first.make("/second-round")
    await second.post("/roll", voters=[{"email": "forgotten@example.org"}])
    await second.open()
    await second.count(TIE)
    third = await first.make("/second-round")
    assert await addresses(third) == await addresses(second)
    assert (await third.get())["round_changes"] == [[]]
    assert (await second.make("/second-round")).id == third.id


async def test_an_office_that_had_to_wait_gets_the_latest_voters_too(committee):
    offices = [question("Chair", "Ada", "Bo", ties="open"), question("Clerk", "Ada", "Cy", "Di", ties="open")]
    first = await committee.opened(questions=offices, one_office=True)
    await first.count(TIE, {"Ada": 7, "Cy": 1, "Di": 1})
    second = await first.make("/second-round")
    await second.post("/roll", voters=[{"email": "forgotten@example.org"}])
    await second.open()
    await second.count({"Ada": 7})
    assert await addresses(await first.make("/second-round")) == await addresses(second)


async def test_an_office_that_had_to_wait_keeps_the_voters_whom_the_runoff_did_not_concern(committee):
    offices = [
        question("Chair", "Ada", "Bo", ties="open") | {"groups": ["North"]},
        question("Clerk", "Ada", "Cy", "Di", ties="open") | {"groups": ["North", "South"]},
    ]
    body = {"title": "Vote", "scheme": "open", "questions": offices, "one_office": True}
    first = Vote(committee, (await committee.ask("POST", "/elections", body))["id"])
    north = [
        {"email": voter.email, "weight": weight, "group": "North"}
        for voter, weight in zip(committee.voters, WEIGHTS, strict=True)
    ]
    await first.post("/roll", voters=[*north, {"email": "south@example.org", "group": "South"}])
    await first.open()
    await first.count(TIE, {"Ada": 7, "Cy": 1, "Di": 1})
    second = await first.make("/second-round")
    await second.open()
    await second.count({"Ada": 7})
    assert await addresses(await first.make("/second-round")) == await addresses(first)


@pytest.mark.parametrize("one_office", [True, [["Jo", "Joe"]]])
async def test_the_president_cannot_join_the_runoff_for_another_office(committee, one_office):
    offices = [question("President", "Eva Lund", "Jo"), question("Treasurer", "Ada", "Bo", "Joe", ties="open")]
    first = await committee.opened(questions=offices, one_office=one_office)
    await first.count({"Eva Lund": 7}, TIE)
    for name in ("Eva Lund", "eva  lund"):
        refusal = await refused(first.post("/second-round", nominated=[{"name": name, "question": 1}]))
        assert refusal.cause == "candidate_barred"


async def test_nobody_joins_two_runoffs_under_two_spellings(committee):
    offices = [question("Chair", "Ada", "Bo", ties="open"), question("Clerk", "Cy", "Di", ties="open")]
    first = await committee.opened(questions=offices, one_office=True)
    await first.count(TIE, {"Cy": 1, "Di": 1})
    second = await first.make("/second-round", nominated=[{"name": "ADA", "question": 1}])
    assert (await refused(second.open())).cause == "two_spellings"


async def test_each_question_keeps_the_base_of_its_majority(committee):
    bases = [{"of": "roll"}, {}]
    first = await committee.opened(
        questions=[question("Who?", "Ada", "Bo", "Cy", needs=">=2/3", **base) for base in bases]
    )
    await first.count(*[{"Ada": 4, "Bo": 2, "Cy": 1}] * 2)
    second = await first.post("/second-round", needs=">1/2")
    assert [asked["rules"] for asked in second["questions"]] == [
        {"needs": ">1/2", "ties": "open"} | base for base in bases
    ]


async def test_new_candidates_for_a_reserved_seat_are_no_change_of_the_rules(committee, tmp_path):
    youth = {"name": "Youth", "candidates": ["Wen"], "at_least": 1}
    first = await committee.opened(questions=[question("Board", "Ada", "Bo", "Wen", seats=2, limits=[youth])])
    await first.count({"Ada": 7, "Bo": 3, "Wen": 1})
    await committee.town.organiser.make_ruling(unb64(first.id), Ruling(0, "declined", ["Wen"]), "She moves abroad.")
    second = await first.make(
        "/second-round", nominated=[{"name": name, "limits": ["Youth"]} for name in ("Yul", "Zia")]
    )
    await second.open()
    await second.count({"Yul": 7})
    assert await reported_changes(second, tmp_path) == [("added", ["Yul", "Zia"])]


async def test_a_round_that_version_0_4_drafted_reports_a_respelling(committee, tmp_path, monkeypatch):
    first = await tied(committee, "Muller", "Bo")
    monkeypatch.setattr(rounds, "amended", lambda draft, _: replace(without_contests(draft), continues=UNSET))
    second = await first.make("/second-round")
    await second.patch(questions=[question("Chair", "Müller", "Bo", ties="open")])
    await second.open()
    await second.count({"Müller": 7})
    assert await reported_changes(second, tmp_path) == [("respelled", ["Müller"])]


async def limited_script(committee):
    script = Api(committee.town.line)
    body = {"name": "Script", "scope": "limited", "expires_at": in_days(1).isoformat()}
    script.bearer = (await committee.ask("POST", "/api-keys", body))["key"]
    return script


async def test_a_limited_key_sets_the_dates_and_texts_of_a_round(committee):
    script = await limited_script(committee)
    runoff = await (await tied(committee, "Ada", "Bo")).make("/second-round")
    path = f"/api/elections/{runoff.id}"
    for change in (
        {"closes_at": "2099-01-02T00:00:00+02:00"},
        {"opens_at": "2099-01-01T00:00:00Z", "counts_at": "2099-01-03T00:00:00Z", "time_zone": "Europe/Berlin"},
        {"title": "Runoff", "description": "Vote again.", "organised_by": "Ida", "contact": "Ida", "language": "de"},
        {"questions": (await runoff.get())["questions"]},
    ):
        await script.ask("PATCH", path, change)
    shown = await runoff.get()
    assert (shown["closes_at"], shown["description"]) == ("2099-01-01T22:00:00Z", "Vote again.")
    for change in ({"late_voters": True}, {"proxies": 1}, {"paper": True}, {"named": False}):
        refusal = await refused(script.ask("PATCH", path, change | {"description": "And more."}))
        assert refusal.refusal == "OutOfScope", change
    answer = (await script.ask("PATCH", path, {"audience": "listed"})).json()
    assert answer["audience"] == "signed-in" and "not `listed`" in answer["warnings"][-1]


async def test_a_limited_key_changes_neither_the_ballot_of_a_round_nor_a_nominee(committee):
    script = await limited_script(committee)
    runoff = await (await tied(committee, "Ada", "Bo")).make("/second-round")
    nominated = await committee.draft(
        ["Ada", "Bo", "Cy"], contests=[contest(title, nominations={}) for title in ("Chair", "Clerk")]
    )
    await nominated.nominate([["Ada", "Bo"], ["Cy"]])
    for vote, change in (
        (runoff, {"questions": [question("Chair", "Ada", "Bo") | {"groups": ["Friends"]}]}),
        (nominated, {"questions": [question("Chair", "Adam", "Bo")]}),
        (nominated, {"unopposed": [{"position": "Clerk", "names": ["Cyril"]}]}),
    ):
        assert (await refused(script.ask("PATCH", f"/api/elections/{vote.id}", change))).refusal == "OutOfScope"
    assert (await script.ask("PATCH", f"/api/elections/{nominated.id}", {"title": "AGM"})).json()["title"] == "AGM"


async def test_correcting_a_runoff_after_a_withdrawal_does_not_hand_the_seat_to_the_rival(committee):
    second = await (await tied(committee, "Ada", "Bo")).make("/second-round", nominated=[{"name": "Eve"}])
    await second.open()
    await second.post("/withdraw", name="Bo")
    assert (await refused(second.post("/reissue", title="Runoff"))).cause == "round_settled"
    assert winners(await second.count({"Eve": 6, "Ada": 1})) == [["Eve"]]


async def test_everybody_can_stand_again_after_all_ballots_were_blank(committee):
    vote = await committee.opened(contests=[contest("Treasurer", "Bo", if_unopposed="ballot")])
    await vote.count({})
    assert (await refused(vote.post("/second-round"))).cause == "round_needs_nominees"
    again = await vote.make("/second-round", field="all")
    await again.open()
    assert winners(await again.count({"Bo": 7})) == [["Bo"]]
