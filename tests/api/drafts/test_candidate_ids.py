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
    vote = await send(committee, route, [contest("Committee", *NAMES, rules=rules)])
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
    ("names", "key", "name"),
    [("Cy Ada Bo", "k2", "Ada"), ("Cy Ada Bo Di", "k4", "Di"), ("Ada Bo", "k3", "Bo"), ("Cý Ada Bo", "k1", "Cý")],
)
async def test_a_changed_list_without_ids_is_read_alike_each_time(committee, names, key, name):
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k1"))
    for _ in range(2):
        assert covered(await vote.patch(contests=reserving(names, key))) == [[name]]


@pytest.mark.parametrize(
    ("names", "key"),
    [
        *(("Ada Bo Cy", key) for key in ("k1", "k2", "k3")),
        *((names, "k4") for names in ("Di Ada Bo Cy", "Di Cy Ada Bo")),
        *((names, "k1") for names in ("Di Ada Bo", "Ada Bo")),
    ],
)
async def test_a_rule_that_could_mean_two_people_is_refused_and_changes_nothing(committee, names, key):
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k1"))
    refusal = await refused(vote.patch(contests=reserving(names, key)))
    assert (refusal.cause, refusal.field) == ("unknown_candidate_id", "/contests/0/rules/limits")
    assert f"rule 'limits' lists {key!r}" in refusal.detail
    assert covered(await vote.get()) == [["Cy"]]


@pytest.mark.parametrize("route", ["/copy", "/reissue"])
async def test_a_copy_or_a_correction_refuses_it_too(committee, route):
    vote = await committee.opened(contests=reserving("Cy Ada Bo", "k1"))
    assert (await refused(vote.post(route, contests=reserving("Ada Bo Cy", "k3")))).cause == "unknown_candidate_id"
    assert (await vote.get())["status"] == "open"


@pytest.mark.parametrize("contest_id", ["", "board"])
async def test_a_new_list_without_ids_is_read_by_place(committee, contest_id):
    body = {"title": "Vote", "contests": reserving("Cy Ada Bo", "k2", id=contest_id)}
    answer = await committee.ask("POST", "/elections", body)
    assert list(rule_readings(answer)) == ["Committee: the limit 'Youth' covers 'Ada'"]


async def test_a_saved_file_whose_ids_were_deleted_is_refused(committee):
    body = {"contests": reserving("Cy Ada Bo", "k2", id="c2")}
    vote = await committee.draft(contests=reserving("Cy Ada Bo", "k2"))
    agenda = f"/meetings/{await committee.meeting()}/votes"
    for request in (committee.draft(**body), vote.patch(**body), committee.ask("POST", agenda, body)):
        assert (await refused(request)).cause == "unknown_candidate_id"
