"""The offices and motions that `stored_offices.py` left undecided are decided after an upgrade as they were before."""

import json

import pytest

from ballot.client.api import Api
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.promises.archives import FORMATS_WITH_CASES, archive_name, without_new_fields
from tests.promises.cases import stored_cases
from tests.promises.stored_offices import TIE, hold
from tests.support.drafting import names_in, winners
from tests.support.minutes import minutes_text
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(scope="module", params=FORMATS_WITH_CASES, ids=archive_name)
def cases(request):
    with stored_cases(request.param, "offices") as cases:
        yield cases


def chair_of(cases, vote):
    return cases.town.organiser.chair(unb64(vote.meeting))


def verdict_of(results):
    return results["outcome"][0]["verdict"]


async def unopposed(vote):
    return [position["names"] for position in (await vote.get())["unopposed"]]


async def test_a_meeting_ends_in_its_second_sitting(cases):
    vote = cases["second sitting"]
    chair = chair_of(cases, vote)
    sittings = json.loads((cases.folder / "sittings.json").read_text())["meeting"]["sittings"]
    assert [sitting["number"] for sitting in sittings] == [2]
    assert without_new_fields((await chair.show())["sittings"], sittings) == sittings
    await hold(vote, 3)
    await chair.end()
    budget, office, roof = [held["results"] for held in (await chair.minutes())["held"]]
    assert (verdict_of(budget), winners(office), verdict_of(roof)) == ("carried", [["Bo"]], "not_carried")
    assert "The library" in await minutes_text(cases.town.organiser, chair.meeting)


async def test_a_meeting_goes_on_between_two_rounds(cases):
    first, auditors = cases["tied chair"], cases["auditors"]
    await hold(cases["runoff"], TIE)
    await hold(await first.make("/second-round"), {"Bo": 7})
    assert winners(await first.results()) == [["Bo"]]
    assert winners(await hold(cases["treasurer"], {"Ada": 7})) == [["Ada"]]
    await chair_of(cases, first).end()
    assert await unopposed(auditors) == [["Ann", "John"]]


async def test_the_repeat_of_an_annulled_vote_leaves_the_loser_free_for_the_next_office(cases):
    assert winners(await hold(cases["repeated office"], {"Ann": 7})) == [["Ann"]]
    assert winners(await hold(cases["after annulled office"], {"John": 7})) == [["John"]]


async def test_an_annulled_runoff_elects_nobody(cases):
    assert winners(await cases["before emptied runoff"].results()) == [[]]


async def test_a_motion_is_repeated_and_a_member_is_erased_from_the_minutes(cases):
    vote = cases["amended motion"]
    chair = chair_of(cases, vote)
    repeat = await vote.make("/annul", reason="The old text.")
    assert verdict_of(await hold(repeat, 3)) == "not_carried"
    await chair.end()
    assert "Quist" in await minutes_text(cases.town.organiser, chair.meeting)
    await cases.town.cluster.grant(cases.town.organiser_account.email, "admin")
    await cases.committee.ask("POST", f"/users/{b64((await cases.account('zoe')).id)}/erase", {})
    assert "Quist" not in await minutes_text(cases.town.organiser, chair.meeting)


async def test_a_correction_leaves_out_the_nominee_who_withdrew(cases):
    correction = await cases["withdrawn nominee"].make("/reissue", mail=False)
    assert (await correction.get())["questions"][0]["options"] == ["John", "Max"]
    assert winners(await correction.count({"John": 3, "Max": 4}, 7)) == [["Max"], ["Eva"]]


async def test_a_drafted_correction_keeps_its_nominees(cases):
    assert winners(await hold(cases["drafted correction"], {"Ann": 4, "John": 3}, 7)) == [["Ann"], ["Eva"]]


async def test_a_lone_nominee_still_needs_two_thirds(cases):
    assert winners(await hold(cases["lone nominee"], 4)) == [[]]


async def test_a_new_vote_fills_a_vacancy(cases):
    vote = cases["vacancy"]
    await hold(await vote.make("/second-round", nominated=[{"name": "Di"}]), {"Di": 7})
    assert sorted(*winners(await vote.results())) == ["Di", "Eva"]


async def test_a_copy_keeps_an_office_for_which_nobody_stood(cases):
    copy = await cases["empty office"].make("/copy")
    assert [(office["text"], names_in(office)) for office in await copy.contests()] == [
        ("Chair", ["Ada", "Bo"]),
        ("Auditor", []),
    ]


async def test_a_third_round_has_the_roll_of_the_second(cases):
    first = cases["tied twice"]
    third = await first.make("/second-round")
    assert "Max" not in [voter["name"] for voter in (await third.get("/roll"))["voters"]]
    await hold(third, {"Bo": 7})
    assert winners(await first.results()) == [["Bo"]]


async def test_a_limited_key_stays_limited(cases):
    runoff = unb64(cases["limited key"].id)
    script = Api(cases.town.line)
    script.bearer = (cases.folder / "api-key").read_text()
    assert await refusal(Organiser(script).amend(runoff, {"description": "By a script."})) == ""
    assert await refusal(Organiser(script).amend(runoff, {"late_voters": True}))
