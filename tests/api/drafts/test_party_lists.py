"""Party lists and cumulative votes in drafts, corrections, copies and meetings, through the real routes."""

import pytest

from tests.support.drafting import contest, refused, winners
from tests.support.meetings import MOTION, count_hands, open_business

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

NAMES = {"a": "Ines", "b": "Jan", "c": "Kai"}
VOTES = {"closed_list": 1, "open_list": 5, "cumulative": 5}
FORMS = ("contests", "questions")
HARBOUR, MEADOW = 3, 4


def council(form="contests", method="closed_list", rules=None, **fields):
    """Returns the part of a request that has one election, with more seats or votes than candidates."""
    reference = {key: key for key in NAMES} if form == "contests" else NAMES
    lists = [
        {"name": "Harbour", "candidates": [reference["b"], reference["a"]]},
        {"name": "Meadow", "candidates": [reference["c"]]},
    ]
    usual = {"seats": 5, "formula": "dhondt", "exhausted": "vacant", "lists": lists}
    rules = ({"seats": 2} if method == "cumulative" else usual) | (rules or {})
    rules = {rule: value for rule, value in rules.items() if value is not None}
    election = {"text": "Council", "method": method, "max_choices": VOTES[method], "rules": rules}
    if form == "contests":
        election["candidates"] = [{"id": key, "name": name} for key, name in NAMES.items()]
    else:
        election["options"] = list(NAMES.values())
    return {form: [election | fields]}


def essence(view):
    """Returns what a request and its draft must share. A request may leave the rule for ties to the server."""
    [question] = view["questions"]
    rules = {"ties": "decide"} | question["rules"]
    return {field: question[field] for field in ("method", "options", "max_choices")} | {"rules": rules}


async def test_contests_name_their_candidates_by_id_and_get_no_defaults(committee):
    vote = await committee.draft(**council(max_choices=0, rules={"threshold": "5%"}))
    assert essence(await vote.get()) == essence(council("questions", rules={"threshold": "1/20"}))
    [stored] = await vote.contests()
    stored["candidates"][1]["name"] = "Johan"
    assert essence(await vote.patch(contests=[stored]))["rules"]["lists"][0]["candidates"] == ["Johan", "Ines"]


@pytest.mark.parametrize("form", FORMS)
async def test_what_does_not_fit_is_refused_in_a_new_draft_and_in_a_change(committee, form):
    first, second, third = NAMES if form == "contests" else NAMES.values()

    def lists(*members):
        return {"lists": [{"name": f"List {number}", "candidates": keys} for number, keys in enumerate(members)]}

    mistakes = [
        ("rule_missing", {"rules": {"formula": None}}),
        ("rule_missing", {"rules": {"exhausted": None}}),
        ("rule_missing", {"rules": {"lists": None}}),
        ("empty_list", {"rules": lists([first, second, third], [])}),
        ("on_no_list", {"rules": lists([first, second])}),
        ("listed_twice", {"rules": lists([first, second], [second, third])}),
        ("not_for_method", {"rules": {"ties": "open"}}),
        ("not_for_method", {"rules": {"reserves": 2}}),
        ("not_for_method", {"shuffle": True}),
        ("rules_conflict", {"rules": {"formula": "largest_remainder", "exhausted": "pass_on"}}),
    ]
    for method in VOTES:
        mistakes += [
            ("not_for_method", {"method": method, "write_ins": 1}),
            ("not_for_method", {"method": method, "rules": {"needs": ">1/2"}}),
            ("not_for_method", {"method": method, "rules": {"abstention_ceiling": ">1/2"}}),
            ("not_for_method", {"method": method, "rules": {"none_of_these": third}}),
        ]
    if form == "contests":
        mistakes += [
            ("votes_missing", {"method": "cumulative", "max_choices": 0}),
            ("votes_missing", {"method": "open_list", "max_choices": 0}),
            ("unknown_candidate_id", {"rules": lists(list(NAMES.values()))}),
            ("not_with_lists", {"nominations": {}}),
            ("not_with_lists", {"details": [{"label": "Faculty", "at_most": 1}]}),
            ("not_with_lists", {"unopposed": True}),
            ("not_with_lists", {"if_unopposed": "ballot"}),
        ]
    vote = await committee.draft(**council(form))
    for cause, fields in mistakes:
        for send in (committee.draft, vote.patch):
            assert (await refused(send(**council(form, **fields)))).cause == cause, fields
    for request in (committee.draft(**council(form), one_office=True), vote.patch(one_office=True)):
        assert (await refused(request)).cause == "lists_with_one_office"


async def test_questions_can_turn_an_office_into_an_election_by_lists(committee):
    vote = await committee.draft(contests=[contest("Council", *NAMES.values(), if_unopposed="yes_no")])
    assert essence(await vote.patch(**council("questions"))) == essence(council("questions"))


@pytest.mark.parametrize("form", FORMS)
async def test_a_meeting_has_either_lists_or_one_office_each(committee, form):
    meeting = await committee.plan_meeting(one_office=True)
    motion = await committee.add_vote(meeting, questions=[MOTION])
    for request in (committee.add_vote(meeting, **council(form)), motion.patch(**council(form))):
        assert (await refused(request)).cause == "lists_with_one_office"
    path = f"/elections/{meeting}"
    await committee.ask("PATCH", path, {"one_office": False})
    await motion.patch(**council(form))
    assert (await refused(committee.ask("PATCH", path, {"one_office": True}))).cause == "lists_with_one_office"
    assert not (await committee.ask("GET", path))["one_office"]


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("method", VOTES)
async def test_corrections_copies_and_files_keep_seats_votes_and_order(committee, method, form):
    vote = await committee.opened(**council(form, method))
    expected = essence(council("questions", method))
    assert essence(await (await committee.draft(**await vote.get("/file"))).get()) == expected
    for name in ("Kai", "Ines"):
        await vote.post("/withdraw", name=name)
    expected["options"] = ["Jan"]
    if method == "cumulative":  # As with approval, he faces Yes and No, and the other seat is recorded as vacant.
        expected |= {"method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": {"ties": "decide"}}
    else:
        expected["rules"]["lists"] = [{"name": "Harbour", "candidates": ["Jan"]}]
    copy = await vote.make("/copy")
    saved = await committee.draft(**await vote.get("/file"))
    correction = await vote.make("/reissue", mail=False, **council(form, method))
    for draft in (copy, saved, correction):
        assert essence(await draft.get()) == expected
        assert (await draft.contests())[0]["rules"]["seats"] == (2 if method == "cumulative" else 5)


async def test_cumulative_votes_with_a_seat_for_everybody_follow_the_rule_for_the_unopposed(committee):
    drafts = {
        rule: await (await committee.draft(**council(method="cumulative", rules={"seats": 4}, if_unopposed=rule))).get()
        for rule in ("elected", "yes_no", "ballot")
    }
    assert drafts["elected"]["unopposed"][0]["names"] == drafts["yes_no"]["nominees"] == list(NAMES.values())
    assert essence(drafts["ballot"]) == essence(council("questions", "cumulative", {"seats": 3}))


async def by_hand(vote, *answers):
    """Counts the answers of the voters with the weights 1, 2 and 4."""
    await vote.post("/open", by_hand=True)
    return await count_hands(vote, {weight: [answer] for weight, answer in zip((1, 2, 4), answers, strict=True)})


@pytest.mark.parametrize(("votes", "votes_again"), [(2, 1), (5, 5)])
async def test_an_open_tie_of_cumulative_votes_gets_a_further_round(committee, votes, votes_again):
    meeting = await committee.meeting()
    fields = council(method="cumulative", max_choices=votes, rules={"ties": "open", "per_candidate": 2})
    first = await committee.add_vote(meeting, **fields)
    await by_hand(first, [0, 0], [1], [2])
    second = await first.make("/second-round")
    question = essence(await second.get())
    assert (question["options"], question["max_choices"]) == (["Ines", "Jan"], votes_again)
    assert (await refused(second.patch(**council("questions")))).cause == "lists_have_no_round"
    assert winners(await by_hand(second, [0], [0], [1])) == [["Kai", "Jan"]]


async def test_a_chair_settles_a_tie_between_lists_and_leaves_vacant_seats_open(committee):
    meeting = await committee.plan_meeting(["Somebody absent"])
    tied = await committee.add_vote(meeting, **council(rules={"seats": 2, "ties": "decide"}))
    short = await committee.add_vote(meeting, **council())
    void = await committee.add_vote(meeting, **council(rules={"quorum": "1/1", "quorum_of": "members"}))
    await committee.begin(meeting)
    await by_hand(tied, [], [MEADOW], [HARBOUR])
    for vote in (short, void):
        await by_hand(vote, [MEADOW], [MEADOW], [HARBOUR])
    assert [entry["kind"] for entry in (await open_business(committee, meeting))["entries"]] == ["ruling"]
    for vote in (tied, short, void):
        assert (await refused(vote.post("/second-round"))).cause == "lists_have_no_round"
    await tied.post("/rulings", question=0, kind="tie", candidates=["Ines", "Kai"], chosen=["Kai"], reason="Lot")
    business = await open_business(committee, meeting)
    assert business["entries"] == []
    assert [(seats["vote"], seats["seats"]) for seats in business["vacancies"]] == [(short.id, 2), (void.id, 5)]

    repeat = await short.make("/annul", reason="Too early.")
    assert essence(await repeat.get()) == essence(council("questions"))
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    copy = await committee.ask("POST", f"/meetings/{meeting}/copy", {})
    assert essence(copy["votes"][1]) == essence(council("questions"))
