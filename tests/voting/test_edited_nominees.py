"""Programs may edit the questions of a confirmed ballot. A nominee stays the same candidate through that."""

import pytest
from msgspec.structs import replace

from ballot.voting.contests.ballot import check_people, derive_ballot
from ballot.voting.contests.model import Detail
from ballot.voting.definitions.question import About, DefinitionError, Question
from ballot.voting.definitions.unopposed import Unopposed
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import with_contests
from ballot.voting.nominations import OpenPosition
from tests.support.contests import EMPTY, board, called, drafted, nominee, opening, refusal, saved, sources_of

ADA, BO, CY, DI = nominee("Ada", Firm="Acme"), nominee("Bo", Firm="Acme"), nominee("Cy"), nominee("Di")
ALL = called(ADA, BO, CY, DI)


def edited(name="Bo", limited=None, **changes):
    draft = drafted(board(2, Detail("Firm", 1)), ALL)
    rules = {"seats": 2, "limits": [{"name": "Firm: Acme", "candidates": limited or ["Ada", name], "at_most": 1}]}
    question = replace(draft.questions[0], options=["Ada", name, "Cy", "Di"], rules=rules, **changes)
    draft = saved(draft, ALL, questions=[question])
    assert draft.questions == [question]
    return draft


@pytest.mark.parametrize("name", ["Bob", "Robert Miller"])
def test_a_renamed_nominee_keeps_his_limit_and_can_still_withdraw(name):
    draft, rest = edited(name), called(ADA, BO._replace(is_accepted=False), CY, DI)
    assert with_contests(draft, draft.contests, rest).questions[0].options == ["Ada", "Cy", "Di"]
    assert saved(draft, rest, questions=draft.questions).questions[0].options == ["Ada", "Cy", "Di"]


def test_an_edit_lasts_until_the_nomination_is_corrected():
    draft = edited("Bob", about=[About(), About("I can add."), About(), About()])
    draft = saved(draft, called(ADA, BO._replace(name="Bodo", version=7), CY, DI), contests=draft.contests)
    assert draft.questions[0].options[1] == "Bodo" and b"I can add." not in encode_draft(draft)


def test_a_limit_can_gain_members_but_nobody_leaves_it_or_is_replaced():
    edited(limited=["Ada", "Bo", "Cy"])
    for change in ({"limited": ["Ada", "Cy"]}, {"name": "Zed", "about": []}):
        with pytest.raises(DefinitionError, match="follow from the nominations"):
            edited(**change)


def test_the_nominee_of_a_yes_no_question_can_be_edited():
    people = called(BO, unopposed="yes_no")
    draft = drafted(board(1), people)
    [question] = draft.questions
    question = replace(question, text=question.text.replace("Bo ", "Bob "), about=[About("Hello."), About()])
    draft = saved(draft, people, questions=[question])
    assert (draft.questions, draft.nominees) == ([question], ["Bob"])


def test_the_unopposed_can_be_renamed_and_added_to_but_not_removed():
    draft, elected = drafted(board(2), called(BO)), [Unopposed("Council", ["Bob", "Al"]), Unopposed("Auditor", ["Flo"])]
    draft = saved(draft, called(BO), unopposed=elected)
    assert draft.unopposed == elected
    assert with_contests(draft, draft.contests, called()).unopposed[0].names == ["Al"]
    with pytest.raises(DefinitionError, match="follow from the nominations"):
        saved(draft, called(BO), unopposed=elected[1:])


@pytest.mark.parametrize("rule", ["elected", "yes_no"])
def test_an_unopposed_nominee_can_get_a_rival(rule):
    people, question = called(BO, unopposed=rule), Question("Board", "plurality", ["Bo", "Flo"], 1, {"ties": "decide"})
    draft = saved(drafted(board(1), people), people, questions=[question], unopposed=[])
    assert draft.questions == [question] and not draft.unopposed


@pytest.mark.parametrize(
    ("seats", "ballot"),
    [
        (1, {"questions": [Question("Board", "irv", ["Ada", "Bob"], 2)]}),
        (2, {"unopposed": [Unopposed("Board", ["Ada", "Bob"])]}),
    ],
)
def test_a_stored_copy_that_was_edited_still_opens(seats, ballot):
    stored = replace(EMPTY, **ballot)
    sources = sources_of(stored, ADA, BO, position=OpenPosition("Board", seats))
    assert refusal(opening(encode_draft(stored, unfinished=True)), sources) == ""


def test_with_one_office_each_a_yes_no_nominee_needs_one_spelling():
    offices = [board(1), replace(board(1), id="n1", text="Chair")]
    people = called(unopposed="yes_no")._replace(nominees={"n0": [ADA, BO], "n1": [BO._replace(name="Bob")]})
    with pytest.raises(DefinitionError, match="as 'Bo' and as 'Bob': use one spelling"):
        check_people(derive_ballot(offices, people, one_office=True).candidacies)
