"""Which weight classes the opening merges."""

import pytest
from msgspec.structs import replace

from ballot.voting.definitions.question import Question
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.franchise import Franchise
from ballot.voting.merging import MAX_MOVED, class_for, meeting_merges, merged, merges, vote_merges

CHAIR = Question("Chair?", "plurality", ["Ada", "Bo"], 1)
BY_HEADS = Question("Shall we?", "motion", ["Yes", "No"], 1, {"count_by": "heads"})
YEARS = {Franchise(1, "L1"): 8, Franchise(1, "L2"): 8, Franchise(1, "L3"): 7, Franchise(1, "M1"): 1}
SHARES = {Franchise(1): 5, Franchise(9): 1}


def classes(questions, voters, **settings):
    after = merged(voters, merges(ElectionDraft("Vote", questions, 0, 0, **settings), voters))
    return {(weight, group): size for (weight, group), size in after.items()}


@pytest.mark.parametrize(
    ("groups", "expected"),
    [
        ([], {(1, ""): 24}),
        (["L1"], {(1, "L1"): 8, (1, ""): 16}),
        (["L3", "M1"], {(1, "L3"): 8, (1, ""): 16}),
        (["L1", "L2", "L3"], {(1, "L1"): 23, (1, "M1"): 1}),
    ],
)
def test_groups_stay_apart_only_as_far_as_a_question_tells_them_apart(groups, expected):
    assert classes([CHAIR, replace(CHAIR, groups=groups)], YEARS) == expected


def test_weights_go_only_if_nothing_is_counted_by_them():
    assert classes([BY_HEADS], SHARES) == {(1, ""): 6}
    with_quorum = replace(BY_HEADS, rules={"count_by": "heads", "quorum": "1/2", "quorum_by": "weight"})
    for questions in ([BY_HEADS, CHAIR], [with_quorum], [replace(BY_HEADS, rules={"count_by": "both"})]):
        assert classes(questions, SHARES) == {(1, ""): 5, (9, ""): 1}
    owners = SHARES | {Franchise(2, "Owners"): 5, Franchise(3, "Owners"): 5}
    assert classes([BY_HEADS, replace(CHAIR, groups=["Owners"])], owners) == {
        (1, ""): 6,
        (2, "Owners"): 5,
        (3, "Owners"): 5,
    }


def test_nothing_changes_in_a_single_class_or_a_named_vote():
    assert classes([BY_HEADS], {Franchise(3, "North"): 9}) == {(3, "North"): 9}
    assert len(classes([CHAIR], YEARS, scheme="open")) == len(YEARS)


def test_a_meeting_keeps_its_weights_and_the_groups_that_its_agenda_uses():
    def after(*questions, **settings):
        votes = [ElectionDraft("Vote", [question], 0, 0) for question in questions]
        members = YEARS | {Franchise(2, "L2"): 1, Franchise(2, "L3"): 1}
        return merged(members, meeting_merges(ElectionDraft("Meeting", [], 0, 0, **settings), votes, members))

    assert after(BY_HEADS) == {(1, ""): 24, (2, ""): 2}
    assert after(BY_HEADS, replace(CHAIR, groups=["L1"])) == {(1, "L1"): 8, (1, ""): 16, (2, ""): 2}
    assert after(CHAIR, way="code") == after(CHAIR) and len(after()) == 6


def test_a_meeting_merges_a_group_whose_weight_nobody_else_has():
    owners = {Franchise(2, "North"): 1, Franchise(3, "South"): 1}
    moves = meeting_merges(ElectionDraft("Meeting", [], 0, 0), [ElectionDraft("Vote", [BY_HEADS], 0, 0)], owners)
    assert merged(owners, moves) == {(2, ""): 1, (3, ""): 1}


@pytest.mark.parametrize(("present", "groups"), [(4, {""}), (5, {"", "L1"})])
def test_a_group_that_another_vote_needs_is_merged_if_too_few_of_it_are_present(present, groups):
    meeting, plain = ElectionDraft("Meeting", [], 0, 0), ElectionDraft("Vote", [CHAIR], 0, 0)
    agenda = [plain, replace(plain, questions=[replace(CHAIR, groups=["L1"])])]
    entitled = YEARS | {Franchise(1, "L1"): present}
    found = [
        {group for _, group in merged(YEARS, vote_merges(meeting, agenda, vote, YEARS, entitled))} for vote in agenda
    ]
    assert found == [groups, {"", "L1"}]


def test_on_a_large_roll_only_the_small_classes_move():
    voters = {Franchise(1, "North"): MAX_MOVED, Franchise(1, "South"): 200, Franchise(1, "Abroad"): 2}
    assert classes([CHAIR], voters) == {(1, "North"): MAX_MOVED + 2, (1, "South"): 200}
    assert len(classes([CHAIR], voters, organiser_key="00" * 32)) == 3


def test_a_late_voter_joins_the_class_with_the_same_questions():
    questions, opened = [CHAIR, replace(CHAIR, groups=["L1"])], [Franchise(1), Franchise(1, "L1")]
    late = [Franchise(1, "L1"), Franchise(1, "M1"), Franchise(2, "M1")]
    assert [class_for(questions, opened, listed) for listed in late] == [late[0], Franchise(1), late[2]]
