"""One comparison says which names and answers are the same, and the review asks about those that are nearly so."""

import pytest

from ballot.voting.contests.names import are_near, same_key
from tests.support.drafting import EMPLOYER, contest, employee, names_in, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def texts(review):
    return [[mention["text"] for mention in match["mentions"]] for match in review["near_matches"]]


@pytest.mark.parametrize(
    ("text", "other"),
    [
        ("McKay", "Mckay"),
        ("Eva\u00a0 Lund ", "Eva Lund"),
        ("O\u2019Neil", "O''Neil"),
        ("Иван", "ИВАН"),
        ("İpek", "ipek"),
    ],
)
def test_case_spaces_and_apostrophes_make_no_difference(text, other):
    assert same_key(text) == same_key(other)


@pytest.mark.parametrize(
    ("text", "other"),
    [("Ward 1.1", "Ward 11"), ("René", "Rene"), ("Søren", "Soren"), ("Mc Kay", "McKay"), ("Jean-Luc", "Jean Luc")],
)
def test_accents_and_punctuation_make_a_near_match(text, other):
    assert same_key(text) != same_key(other) and are_near(text, other)


@pytest.mark.parametrize(("form", "office"), [("contests", contest), ("questions", question)])
@pytest.mark.parametrize("in_meeting", [False, True])
async def test_a_doubled_space_does_not_give_two_offices(committee, form, office, in_meeting):
    ballot = {form: [office("Chair", "Eva Lund", "Bo"), office("Treasurer", "Eva  Lund", "Cy")]}
    if in_meeting:
        vote = await committee.add_vote(await committee.meeting(one_office=True), **ballot)
    else:
        vote = await committee.draft(**ballot, one_office=True)
    await vote.open()
    assert winners(await vote.count({"Eva Lund": 3, "Bo": 2}, {"Eva  Lund": 3, "Cy": 2})) == [["Eva Lund"], ["Cy"]]


@pytest.mark.parametrize(("votes", "cause"), [(3, "holds_office"), (1, "two_spellings")])
async def test_a_later_vote_of_a_meeting_knows_her_in_another_spelling(committee, votes, cause):
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", "McKay", "Bo")])
    clerk = await committee.add_vote(meeting, questions=[question("Clerk", "Mckay", "Cy")])
    await chair.open()
    await chair.count({"McKay": votes, "Bo": 2})
    assert texts(await clerk.post("/review")) == [["Mckay", "McKay"]]
    assert (await refused(clerk.open())).cause == cause


@pytest.mark.parametrize(
    ("president", "board", "doubts"),
    [
        ("Prof. Iris Ó Dálaigh", ["Iris O Dalaigh"], [["Prof. Iris Ó Dálaigh", "Iris O Dalaigh"]]),
        ("Katharina Berg", ["Katarina Berg"], [["Katharina Berg", "Katarina Berg"]]),
        ("Katharina Berg", ["Jonas Berg"], []),
        ("Katharina Berg", ["Katharina Berg", "Katarina Berg"], []),
    ],
    ids=["title", "typing error", "relatives", "rivals"],
)
async def test_the_review_asks_about_a_variant_of_a_name_on_the_same_ballot(committee, president, board, doubts):
    offices = [contest("President", president, "Bo"), contest("Board", *board, "Cy")]
    draft = await committee.draft(contests=offices, one_office=True)
    assert texts(await draft.post("/review")) == doubts


async def test_the_review_asks_about_punctuation_and_says_that_the_limit_restricts_nobody(committee):
    staff = [employee("Ada", "Acme Ltd"), employee("Bo", "Acme Ltd."), employee("Cy", "Cedar")]
    board = contest("Board", *staff, rules={"seats": 2}, details=[EMPLOYER])
    review = await committee.ask("POST", "/review", {"contests": [board]})
    assert texts(review) == [["Acme Ltd", "Acme Ltd."]]
    assert not any(limit["restricts"] for limit in review["limits"])
    staff[1]["details"]["Employer"] = "Acme Ltd"
    vote = await committee.opened(contests=[board])
    assert [limit["candidates"] for limit in (await vote.post("/review"))["limits"] if limit["restricts"]] == [
        ["Ada", "Bo"]
    ]
    assert winners(await vote.count({"Ada": 5, "Bo": 3, "Cy": 2})) == [["Ada", "Cy"]]


async def test_the_review_asks_about_a_name_until_it_is_told(committee):
    offices = [contest("Chair", "René", "Bo"), contest("Clerk", "Rene", "Cy")]
    vote = await committee.draft(contests=offices, one_office=True)
    assert texts(await vote.post("/review")) == [["René", "Rene"]]
    for office, person in zip(offices, ("father", "son"), strict=True):
        office["candidates"][0]["person"] = person
    review = await vote.post("/review", contests=offices)
    assert (review["near_matches"], review["people"]) == ([], [])


@pytest.mark.parametrize(("person", "is_asked"), [("", True), ("mother", True), ("daughter", False)])
async def test_a_meeting_asks_about_capitals_unless_ids_tell_two_people_apart(committee, person, is_asked):
    meeting = await committee.meeting(one_office=True)
    await committee.add_vote(meeting, contests=[contest("Chair", {"name": "Ann Lee", "person": person}, "Bo")])
    clerk = await committee.add_vote(
        meeting, contests=[contest("Clerk", {"name": "Ann lee", "person": "mother"}, "Cy")]
    )
    assert texts(await clerk.post("/review")) == [["Ann lee", "Ann Lee"]] * is_asked


async def test_a_nominee_keeps_one_name_in_a_meeting_after_a_repeat(committee):
    meeting = await committee.meeting(("Eva Lund", "Bo", "Cy"), one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", nominations={})])
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", nominations={})])
    await chair.nominate([["Eva Lund", "Bo"], [{"name": "Dr Eva Lund", "member": "Eva Lund"}, "Cy"]])
    await chair.open()
    chair = await chair.make("/annul", reason="Too early.")
    await chair.open()
    await chair.count({"Eva Lund": 7})
    assert (await refused(clerk.open())).cause == "holds_office"


async def test_a_name_that_changes_in_one_vote_of_a_meeting_is_noticed(committee):
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(
        meeting, contests=[contest("Chair", {"name": "Eva Muller", "person": "eva"}, "Bo")]
    )
    clerk = await committee.add_vote(meeting, questions=[question("Clerk", "Eva Muller", "Cy")])
    await chair.open()
    await chair.count({"Eva Muller": 7})
    assert (await refused(clerk.patch(questions=[question("Clerk", "Eva Mueller", "Cy")]))).cause == "unclear_person"
    await clerk.patch(contests=[contest("Clerk", {"name": "Eva Mueller", "person": "eva"}, "Cy")])
    assert texts(await clerk.post("/review")) == [["Eva Mueller", "Eva Muller"]]
    assert (await refused(clerk.open())).cause == "two_spellings"


async def rename(vote, name, form):
    [office] = await vote.contests()
    office["candidates"][0]["name"] = name
    office["candidates"][0].pop("person", None)
    await vote.patch(**{form: [office if form == "contests" else question(office["text"], *names_in(office))]})


@pytest.mark.parametrize(("form", "name"), [("contests", "Eva Meyer"), ("questions", "Dr Eva Lund")])
async def test_a_name_that_changes_in_one_unopened_vote_must_change_in_the_other(committee, form, name):
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(meeting, questions=[question("Chair", "Eva Lund", "Bo")])
    clerk = await committee.add_vote(meeting, questions=[question("Clerk", "Eva Lund", "Cy")])
    for vote in (chair, clerk):
        await rename(clerk, name, form)
        assert (await refused(vote.open())).cause == "two_spellings"
    await rename(chair, name, form)
    await chair.open()
    await chair.count({name: 7})
    assert (await refused(clerk.open())).cause == "holds_office"


async def test_a_new_candidate_with_a_similar_name_is_somebody_else(committee):
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", "Eva Lund", "Bo")])
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Eva Lund", "Cy")])
    await chair.open()
    repeat = await chair.make("/annul", reason="A typo.", repeat={"contests": [contest("Chair", "Eve Lund", "Bo")]})
    assert (await refused(clerk.open())).cause == "two_spellings"
    [office] = await repeat.contests()
    office["candidates"][0] = {"name": "Eve Lund"}
    await repeat.patch(contests=[office])
    for vote, name in ((repeat, "Eve Lund"), (clerk, "Eva Lund")):
        await vote.open()
        assert winners(await vote.count({name: 7})) == [[name]]
