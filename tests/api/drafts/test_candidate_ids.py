"""A candidate who comes without an id takes over nothing from anybody else."""

import json
from pathlib import Path

import pytest

from ballot.people.last_check import rule_readings
from tests.support.drafting import contest, question, refused

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FILE = Path(__file__).with_name("new-candidate.json")
"""Zoe King, whom the limit lists as `k3`, was deleted from this saved file, and Pia Lund was added."""
NAMES = ["Lea Moor", "Noe Hart", "Zoe King"]
YOUTH = {"name": "Youth", "candidates": ["Zoe King"], "at_least": 1}
COMMITTEE = question("Committee", *NAMES, seats=2, limits=[YOUTH])


def ids_in(contests):
    return {candidate["name"]: candidate["id"] for candidate in contests[0]["candidates"]}


async def send(committee, route, contests):
    """Returns the draft that has these contests in place of `COMMITTEE`."""
    if route == "file":
        return await committee.draft(contests=contests)
    vote = await committee.draft(questions=[COMMITTEE])
    if route == "patch":
        await vote.patch(contests=contests)
        return vote
    if route == "reissue":
        await vote.open()
    return await vote.make(f"/{route}", contests=contests)


@pytest.mark.parametrize("route", ["file", "patch", "reissue", "copy"])
async def test_a_new_candidate_does_not_get_the_reserved_seat_of_a_deleted_one(committee, route):
    refusal = await refused(send(committee, route, json.loads(FILE.read_text())["contests"]))
    assert (refusal.cause, refusal.field) == ("unknown_candidate_id", "/contests/0/rules/limits")
    assert "'k3'" in refusal.detail


@pytest.mark.parametrize(
    ("method", "rules"),
    [
        ("approval", {"none_of_these": "k3"}),
        ("irv", {"drop_in_round_1": "k3"}),
        ("schulze", {"default_option": "k3"}),
        ("schulze", {"default_option": "k1", "ratios": {"k3": 2}}),
    ],
)
async def test_no_rule_passes_to_a_new_candidate(committee, method, rules):
    [edited] = json.loads(FILE.read_text())["contests"]
    refusal = await refused(committee.draft(contests=[edited | {"method": method, "rules": rules}]))
    assert refusal.cause == "unknown_candidate_id"


@pytest.mark.parametrize("route", ["patch", "reissue", "copy"])
async def test_a_new_candidate_does_not_get_an_id_of_the_version_before(committee, route):
    [edited] = json.loads(FILE.read_text())["contests"]
    vote = await send(committee, route, [edited | {"rules": {"seats": 2}}])
    assert ids_in(await vote.contests()) == {"Lea Moor": "k1", "Noe Hart": "k2", "Pia Lund": "k4"}


async def test_candidates_who_are_sent_again_without_ids_keep_them(committee):
    vote = await committee.draft(contests=[contest("Chair", "Ada", "Bo")])
    for _ in range(2):
        await vote.patch(contests=[contest("Chair", "Cy", "Bo")])
        assert ids_in(await vote.contests()) == {"Cy": "k3", "Bo": "k2"}


@pytest.mark.parametrize("route", ["file", "patch", "reissue"])
async def test_rules_may_refer_to_the_ids_that_a_list_without_any_gets(committee, route):
    rules = {"seats": 2, "limits": [YOUTH | {"candidates": ["k3"]}]}
    vote = await send(committee, route, [contest("Committee", *NAMES, rules=rules, id="c1")])
    assert (await vote.get())["questions"][0]["rules"]["limits"] == [YOUTH]


async def test_a_list_without_ids_passes_no_rule_from_the_version_before_to_a_newcomer(committee):
    rules = {"seats": 2, "limits": [YOUTH | {"candidates": ["k3"]}]}
    edited = contest("Committee", *NAMES[:2], "Pia Lund", rules=rules, id="c1")
    refusal = await refused(send(committee, "patch", [edited]))
    assert refusal.cause == "unknown_candidate_id"


@pytest.mark.parametrize("route", ["file", "patch", "reissue"])
async def test_a_rule_that_lists_a_name_is_asked_for_the_id(committee, route):
    candidates = [{"name": name, "id": f"k{number}"} for number, name in enumerate(NAMES, 1)]
    refusal = await refused(send(committee, route, [contest("Committee", *candidates, rules=COMMITTEE["rules"])]))
    assert (refusal.cause, refusal.field) == ("unknown_candidate_id", "/contests/0/rules/limits")
    assert refusal.detail.endswith("lists the name 'Zoe King', but needs that candidate's id: write 'k3'")


async def test_a_candidate_whom_a_rule_lists_by_name_is_asked_to_get_an_id(committee):
    refusal = await refused(committee.draft(contests=[contest("Committee", *NAMES, rules=COMMITTEE["rules"])]))
    assert refusal.detail.endswith("needs that candidate's id: give the candidate one, and write that")


def reserving(names, key, **fields):
    limit = YOUTH | {"candidates": [key]}
    return [contest("Committee", *names.split(), rules={"seats": 1, "limits": [limit]}, **fields)]


def covered(election):
    return [limit["candidates"] for limit in election["questions"][0]["rules"]["limits"]]


@pytest.mark.parametrize(
    ("names", "key", "name", "warns"),
    [
        ("Cy Ada Bo", "k2", "Ada", False),
        ("Cy Ada Bo Di", "k4", "Di", False),
        ("Ada Bo", "k3", "Bo", False),
        ("Ada Bo Cy", "k3", "Cy", True),
        ("Cý Ada Bo", "k1", "Cý", False),
        ("Ada Bo Cy", "k1", "Cy", True),
        ("Ada Bo Cy", "k2", "Ada", True),
        ("Di Ada Bo Cy", "k4", "Cy", True),
        ("Di Cy Ada Bo", "k4", "Bo", True),
    ],
)
async def test_a_changed_list_without_ids_is_read_alike_each_time(committee, names, key, name, warns):
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k1"))
    for _ in range(2):
        answer = await vote.patch(contests=reserving(names, key))
        assert covered(answer) == [[name]]
        assert [f"the limit 'Youth' covers {name!r}." in warning for warning in answer["warnings"]] == [True] * warns


@pytest.mark.parametrize("names", ["Di Ada Bo", "Ada Bo"])
async def test_the_place_of_a_removed_candidate_passes_her_seat_to_nobody(committee, names):
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k1"))
    assert (await refused(vote.patch(contests=reserving(names, "k1")))).cause == "unknown_candidate_id"


async def test_two_limits_stay_with_candidates_who_swap_places(committee):
    limits = [YOUTH | {"candidates": ["k1"]}, YOUTH | {"name": "Staff", "candidates": ["k2"]}]
    rules = {"seats": 2, "limits": limits}
    vote = await committee.draft(contests=[contest("Committee", "Cy", "Ada", "Bo", rules=rules)])
    answer = await vote.patch(contests=[contest("Committee", "Ada", "Cy", "Bo", rules=rules)])
    assert covered(answer) == [["Cy"], ["Ada"]] and answer["warnings"]


@pytest.mark.parametrize("route", ["/copy", "/reissue"])
async def test_a_copy_or_a_correction_follows_renumbered_rules_too(committee, route):
    vote = await committee.opened(contests=reserving("Cy Ada Bo", "k1"))
    answer = await vote.post(route, contests=reserving("Ada Bo Cy", "k3"))
    assert covered(answer) == [["Cy"]] and "covers 'Cy'" in answer["warnings"][0]


@pytest.mark.parametrize(("contest_id", "warnings"), [("", 0), ("board", 0), ("c1", 1)])
async def test_a_saved_file_whose_ids_were_deleted_gets_a_warning(committee, contest_id, warnings):
    body = {"title": "Vote", "contests": reserving("Cy Ada Bo", "k2", id=contest_id)}
    answer = await committee.ask("POST", "/elections", body)
    assert len(answer["warnings"]) == warnings
    assert list(rule_readings(answer)) == [
        "Committee: the limit 'Youth' covers 'Ada'",
        *(f"warning: {warning}" for warning in answer["warnings"]),
    ]


async def test_so_does_a_contest_that_joins_a_draft_or_a_meeting(committee):
    body = {"contests": reserving("Cy Ada Bo", "k2", id="c2")}
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k2"))
    assert (await vote.patch(**body))["warnings"]
    assert not (await vote.patch(**body))["warnings"]
    assert (await committee.ask("POST", f"/meetings/{await committee.meeting()}/votes", body))["warnings"]
