"""What every method promises: no ballot, no option and no order is special, and a weight is so many ballots."""

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from votelib.evaluate.cardinal import ScoreVoting

from ballot.voting.counting import METHODS, NO_SEED, count_election
from ballot.voting.counting.method import Answer, Form, Result
from ballot.voting.definitions import document
from ballot.voting.definitions.question import Question
from tests.support.counts import ELECTING, Ballots, count, elections, question, tallied

pytestmark = pytest.mark.slow

# Every property is tried for every method, so a few examples each are many.
FEW = settings(max_examples=30)

# In these an answer that is better for the winner, all else equal, never harms it: with Schulze it stays among the
# best, of whom the lot chooses. Instant runoff and STV are known not to promise that.
MONOTONE = ["plurality", "approval", "score", "majority_judgement", "schulze"]


@pytest.mark.parametrize("method", ELECTING)
def test_without_a_vote_nobody_is_elected(method: str) -> None:
    nothing: list[Ballots] = [[], [((), 5)]]
    for ballots in nothing:
        result = count(question(method, 3), ballots)
        assert (len(result["rounds"]), result["winners"], result["margin"]) == (1, [], 0)


@pytest.mark.parametrize("method", ELECTING)
@FEW
@given(data=st.data())
def test_neither_order_nor_grouping_changes_a_result(method: str, data: st.DataObject) -> None:
    asked, ballots = data.draw(elections(method))
    singles = [[list(answer)] for answer, weight in ballots for _ in range(weight)]
    data.draw(st.randoms(use_true_random=False)).shuffle(singles)
    assert count_election([asked], singles, NO_SEED) == [tallied(asked, ballots)]


@pytest.mark.parametrize("method", ELECTING)
@FEW
@given(data=st.data())
def test_no_option_is_special(method: str, data: st.DataObject) -> None:
    asked, ballots = data.draw(elections(method))
    options = list(range(len(asked.options)))
    lot = tuple(data.draw(st.permutations(options)))
    renamed = data.draw(st.permutations(options))
    before = count(asked, ballots, lot)
    after = count(asked, rename(asked, ballots, renamed), tuple(renamed[option] for option in lot))
    assert after["winners"] == [renamed[winner] for winner in before["winners"]]
    assert (after["margin"], after["blank"]) == (before["margin"], before["blank"])
    for entry, was in zip(after["rounds"], before["rounds"], strict=True):
        assert entry["votes"] == {str(renamed[int(option)]): votes for option, votes in was["votes"].items()}


@pytest.mark.parametrize("method", ELECTING)
@FEW
@given(data=st.data())
def test_a_result_is_a_document_that_accounts_for_all_ballots(method: str, data: st.DataObject) -> None:
    asked, ballots = data.draw(elections(method))
    result = count(asked, ballots)
    assert document.decode(document.encode(result)) == result
    assert msgspec.convert(result, Result) == result, "the type names every field"
    assert result["ballots"] == sum(weight for _, weight in ballots)
    assert [entry["round"] for entry in result["rounds"]] == list(range(1, len(result["rounds"]) + 1))
    assert result["winners"] == [winner for entry in result["rounds"] for winner in entry["elected"]]
    assert len(set(result["winners"])) == len(result["winners"]) <= int(asked.rules.get("seats", 1))
    assert 0 <= result["margin"] <= result["ballots"] * int(asked.rules.get("max_score", 10))


@pytest.mark.parametrize("method", ELECTING)
@FEW
@given(data=st.data())
def test_only_where_the_lot_decided_does_it_matter(method: str, data: st.DataObject) -> None:
    asked, ballots = data.draw(elections(method))
    options = range(len(asked.options))
    results = [count(asked, ballots, lot) for lot in (tuple(options), tuple(reversed(options)))]
    if not any(entry.get("tie", {}).get("broken_by") == "lot" for entry in results[0]["rounds"]):
        assert set(results[0]["winners"]) == set(results[1]["winners"])


@pytest.mark.parametrize("method", ELECTING)
@FEW
@given(data=st.data())
def test_weights_all_multiplied_elect_the_same(method: str, data: st.DataObject) -> None:
    if method in ("stv", "meek"):
        return  # Its quota and its decimals are in whole votes.
    asked, ballots = data.draw(elections(method))
    heavy = count(asked, [(answer, 1000 * weight) for answer, weight in ballots])
    assert heavy["winners"] == count(asked, ballots)["winners"]


@pytest.mark.parametrize("method", MONOTONE)
@FEW
@given(data=st.data())
def test_a_better_answer_for_the_winner_does_not_harm_it(method: str, data: st.DataObject) -> None:
    drawn, ballots = data.draw(elections(method))
    asked = question(method, len(drawn.options))
    lot = tuple(data.draw(st.permutations(range(len(asked.options)))))
    before = count(asked, ballots, lot)
    if not before["winners"] or (method == "schulze" and "tie" in before["rounds"][0]):
        return
    [winner] = before["winners"]
    changed = data.draw(st.integers(0, len(ballots) - 1))
    answer, weight = ballots[changed]
    better = improved(asked, answer, winner)
    if better is not None:
        after = count(asked, [*ballots[:changed], (better, weight), *ballots[changed + 1 :]], lot)
        tied = after["rounds"][0].get("tie", {"options": []})["options"] if method == "schulze" else []
        assert winner in [*after["winners"], *tied]


@given(elections("score"))
def test_votelib_scores_the_same(case: tuple[Question, Ballots]) -> None:
    asked, ballots = case
    result = count(question("score", len(asked.options)), ballots)
    votes: dict[frozenset[tuple[int, int]], int] = {}
    for answer, weight in ballots:
        scores = frozenset((option, max(score, 0)) for option, score in enumerate(answer))
        votes[scores] = votes.get(scores, 0) + weight
    if result["winners"] and "tie" not in result["rounds"][0]:
        assert ScoreVoting(function="sum").evaluate(votes, 1) == result["winners"]


def rename(asked: Question, ballots: Ballots, renamed: list[int]) -> Ballots:
    if METHODS[asked.method].form is Form.LIST:
        return [(tuple(renamed[mark] if mark >= 0 else mark for mark in answer), weight) for answer, weight in ballots]
    places = [renamed.index(option) for option in range(len(renamed))]
    return [(tuple(answer[place] for place in places) if answer else (), weight) for answer, weight in ballots]


def improved(asked: Question, answer: Answer, winner: int) -> Answer | None:
    """The answer with the winner marked, or with a better number; None where that would take from a blank ballot."""
    form = METHODS[asked.method].form
    if form is Form.LIST:
        if winner in answer:
            return answer
        return (*answer[: asked.max_choices - 1], winner)
    if not answer or set(answer) == {-1}:
        return None
    best = 10 if form is Form.POINTS else 0
    return tuple(best if option == winner else number for option, number in enumerate(answer))
