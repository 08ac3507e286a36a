"""Ballots that were confirmed or opened under version 0.5, which compared names and answers more strictly.

`stored_earlier_rules.py` has kept the confirmations and the beginnings of meetings, as that version records them.
"""

from unittest.mock import patch

import pytest

from ballot.voting.contests import names
from ballot.voting.write_in import normal_form
from tests.promises.cases import stored_cases
from tests.promises.stored_earlier_rules import (
    ARCHIVE,
    BOARD,
    BOARD_SETTINGS,
    CHAIR,
    CHAIR_WITH_ROUNDS,
    LLOYDS,
    MEMBERS,
    OFFICES,
)
from tests.support.drafting import EMPLOYER, contest, employee, refused, winners
from tests.support.in_process import InProcessCluster

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

JANS = [{"name": "Jan de Vries", "member": "Ada"}, {"name": "Jan De Vries", "member": "Bo"}]


@pytest.fixture(scope="module")
def cases():
    with stored_cases(ARCHIVE, "server", InProcessCluster) as cases:
        yield cases


@pytest.fixture
def committee(cases):
    return cases.committee


async def unopposed(vote):
    return [position["names"] for position in (await vote.get())["unopposed"]]


async def test_a_cap_unseats_nobody_even_if_the_ballot_is_confirmed_again_and_corrected(cases):
    vote = cases["cap and chair"]
    assert await unopposed(vote) == [["Ada", "Bo"]]
    await vote.nominate([])
    await vote.open()
    vote = await vote.make("/reissue", mail=False)
    assert await unopposed(vote) == [["Ada", "Bo"]]


async def test_a_new_call_has_the_corrected_rules(cases):
    vote = cases["cap"]
    await vote.nominations("DELETE")
    assert await unopposed(vote) == [["Ada", "Bo"]]
    await vote.patch(contests=[BOARD])
    await vote.nominate([LLOYDS])
    assert await unopposed(vote) == []


@pytest.mark.parametrize("setting", BOARD_SETTINGS)
@pytest.mark.parametrize("source", ["typed", "nominated"])
async def test_terms_and_write_ins_unseat_nobody_even_in_corrections(cases, setting, source):
    vote = cases[f"{source} with {setting}"]
    await vote.open()
    vote = await vote.make("/reissue", mail=False)
    vote = await vote.make("/reissue", mail=False, contests=(await vote.get("/reissue"))["contests"])
    assert await unopposed(vote) == [["Ada", "Bo"]]
    next_year, _ = await (await vote.make("/copy")).contests()
    assert "nominations" in next_year and not next_year.get("unopposed")


@pytest.mark.parametrize("is_erased", [True, False])
async def test_a_result_with_two_spellings_can_be_concluded(cases, is_erased):
    vote = cases["two spellings to erase" if is_erased else "two spellings"]
    await vote.patch(contests=await vote.contests())
    await vote.nominate([])
    if is_erased:
        await vote.nominations("DELETE")
    await vote.get("/minutes")
    await vote.post("/conclude")
    assert await unopposed(vote) == [["Ada"], ["ADA"]]


async def test_whoever_stays_elected_cannot_win_a_second_office_under_another_spelling(cases):
    vote = cases["second office"]
    assert (await refused(vote.open())).cause == "unopposed_with_other_office"
    await vote.patch(contests=[OFFICES[0], CHAIR])
    await vote.open()
    assert await unopposed(vote) == [["Ada"]]


async def meeting_with(committee, contests):
    meeting = await committee.meeting(MEMBERS, one_office=True)
    return [await committee.add_vote(meeting, contests=[office]) for office in contests]


async def test_a_meeting_can_end_with_the_offices_that_were_declared(cases, committee):
    clerk, auditor = cases["declared clerk"], cases["declared auditor"]
    await committee.ask("POST", f"/meetings/{clerk.meeting}/end", {})
    assert [await unopposed(clerk), await unopposed(auditor)] == [[["Ada"]], [["ADA"]]]


@pytest.mark.parametrize("is_earlier", [True, False])
async def test_a_meeting_keeps_its_rule_for_somebody_who_stood_in_an_annulled_vote(cases, committee, is_earlier):
    [chair] = [cases["chair in session"]] if is_earlier else await meeting_with(committee, [CHAIR])
    await chair.open()
    await chair.count({"Di": 7})
    clerk = await committee.add_vote(chair.meeting, contests=[contest("Clerk", "Cy", unopposed=True)])
    repeat = await chair.make("/annul", reason="Too early.")
    await committee.ask("DELETE", f"/elections/{repeat.id}")
    assert await unopposed(clerk) == ([] if is_earlier else [["Cy"]])


async def test_a_meeting_in_session_keeps_whom_it_has_declared_even_after_a_later_call(cases, committee):
    clerk = cases["clerk in session"]
    meeting = clerk.meeting
    chair = await committee.add_vote(meeting, contests=[CHAIR])
    with (  # Version 0.5 let this vote open.
        patch("ballot.http.actions.ballots.require_no_office_holder"),
        patch("ballot.voting.leader.checks.require_no_office_holder"),
    ):
        await chair.open()
    await chair.count({"Di": 7})
    assert await unopposed(clerk) == [["CY"]]
    auditor = await committee.add_vote(meeting, contests=[OFFICES[1]])
    await auditor.nominate([["Ada"]])
    assert await unopposed(clerk) == [["CY"]]
    await auditor.nominations("DELETE")
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert [await unopposed(clerk), await unopposed(auditor)] == [[["CY"]], [["Ada"]]]


@pytest.mark.parametrize("rivals", [[], ["Cy"]])
async def test_a_meeting_tells_two_members_with_nearly_the_same_name_apart(committee, rivals):
    clerk, auditor = await meeting_with(committee, OFFICES)
    await clerk.nominate([[JANS[0], *rivals], [JANS[1]]])
    if rivals:
        await clerk.open()
        assert winners(await clerk.count({"Jan de Vries": 7})) == [["Jan de Vries"]]
    await committee.ask("POST", f"/meetings/{clerk.meeting}/end", {})
    assert await unopposed(auditor) == [["Jan De Vries"]]


async def test_the_opening_checks_what_the_confirmation_would_refuse_today(cases):
    vote = cases["office that cannot wait"]
    assert (await refused(vote.open())).cause == "office_cannot_wait"
    with patch("ballot.http.actions.ballots.check_people_at_opening"):
        assert (await refused(vote.open())).cause == "office_cannot_wait"
    await vote.patch(contests=[CHAIR_WITH_ROUNDS | {"rules": {"needs": ">=2/3"}}, OFFICES[0]])
    await vote.open()


@pytest.mark.parametrize("sitting", [[], ["Rolls-Royce"]])
async def test_a_further_round_gains_no_cap_that_its_first_round_lacked(committee, sitting):
    firms = {"Ada": "Acme" if sitting else "Rolls-Royce", "Bo": "Rolls\u2013Royce", "Cy": "Zeta"}
    staff = [employee(name, firm) for name, firm in firms.items()]
    details = [EMPLOYER | {"sitting": sitting}]
    vote = await committee.draft(
        contests=[contest("Board", *staff, details=details, rules={"seats": 2, "ties": "open"})]
    )
    with patch.object(names, "look", normal_form):
        assert "limits" not in (await vote.open())["questions"][0]["rules"]
    await vote.count({"Ada": 7, "Bo": 3, "Cy": 3})
    second = await vote.make("/second-round")
    assert "limits" not in (await second.open())["questions"][0]["rules"]
    assert winners(await second.count({"Bo": 6, "Cy": 1})) == [["Ada", "Bo"]]


async def test_a_further_round_states_one_office_each_as_its_count_applies_it(committee):
    chair = contest("Chair", {"name": "Ada", "person": "one"}, "Bo", rules={"ties": "open"})
    clerk = contest("Clerk", {"name": "ada", "person": "another"}, "Cy", rules={"ties": "open"})
    vote = await committee.opened(contests=[chair, clerk], one_office=True)
    await vote.count({"Ada": 3, "Bo": 3}, {"ada": 3, "Cy": 3})
    second = await vote.make("/second-round")
    assert (await second.open())["one_office"] is True
    assert winners(await second.count({"Ada": 7}, {"ada": 7})) == [["Ada"], ["ada"]]
