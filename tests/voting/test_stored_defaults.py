"""A draft that was stored without a default keeps its meaning when something else about it is edited."""

import pytest
from msgspec.structs import replace

from ballot.voting.contests.model import DraftCandidate, DraftContest
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft, with_contests
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.questions.as_contests import contests_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from ballot.voting.election.drafts import DraftElection
from ballot.voting.versions import version_needed

QUESTIONS = [Question("Chair", "plurality", ["Ada", "Bo"], 1), Question("Auditor", "plurality", ["Cy"], 1)]
AS_QUESTIONS = ElectionDraft("Board", QUESTIONS, 0, 0)
AS_CONTESTS = with_contests(AS_QUESTIONS, contests_of(AS_QUESTIONS))


@pytest.mark.parametrize("stored", [AS_QUESTIONS, AS_CONTESTS])
def test_the_lot_and_the_ordinary_ballot_stay(stored):
    reworded = [replace(QUESTIONS[0], text="President"), QUESTIONS[1]]
    assert amended(stored, DraftChange(questions=reworded)).questions == reworded
    chair, auditor = contests_of(stored)
    assert amended(stored, DraftChange(contests=[replace(chair, text="President"), auditor])).questions == reworded


@pytest.mark.parametrize("stored", [AS_QUESTIONS, AS_CONTESTS])
def test_what_is_added_to_such_a_draft_gets_the_defaults(stored):
    added = Question("Treasurer", "plurality", ["Di", "Ed"], 1)
    questions = amended(stored, DraftChange(questions=[*QUESTIONS, added])).questions
    assert [question.rules for question in questions] == [{}, {}, {"ties": "decide"}]


def test_a_draft_with_a_new_field_waits_until_every_node_can_read_it():
    def version_for(**fields):
        return version_needed(DraftElection(bytes(16), bytes(16), encode_draft(draft_of(DraftBody("Board", **fields)))))

    chair = DraftContest("Chair", "plurality", [DraftCandidate("Ada"), DraftCandidate("Bo")])
    assert version_for(contests=[chair]) == version_for(questions=QUESTIONS[:1], exposed_voters=1) == 11
    assert version_for(questions=QUESTIONS[:1], description='"exposed_voters":') < 11
    assert version_for(contests=[replace(chair, rules={"ties": "decide"})]) < 11
