"""Who holds the seats of an election by lists, whatever happens after the count."""

import json
from functools import cache
from itertools import pairwise

import msgspec
import pytest

from ballot.voting.counting.list_rules import lists_of
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.question import Question
from ballot.voting.further_rounds.second_round import next_question
from ballot.voting.rulings import misfit
from ballot.voting.seating.decision import decide_election
from ballot.voting.seating.decision_types import ListSeats, Ruling, Unfilled
from tests.support import decision_properties, node
from tests.support.decision_properties import leavers, seated
from tests.support.decisions import contest, holders, ruling
from tests.support.histories import History, random_list_history, withdrawn
from tests.support.party_lists import list_question

pytestmark = pytest.mark.slow


def closed(lists, votes, *rulings, **rules):
    question = list_question("closed_list", lists, **rules)
    ballots = [((len(question.options) + number,), count) for number, count in enumerate(votes)]
    return decide_election([contest(question, ballots)], rulings)[0]


def test_a_short_list_keeps_its_seats_vacant_or_passes_them_on():
    decision = closed("A EDCB", [30, 20], seats=5)
    assert decision.lists == [ListSeats("list A", 3, ["A"], []), ListSeats("list EDCB", 2, ["E", "D"], ["C", "B"])]
    assert (decision.unfilled, decision.reserves) == ([Unfilled(2, "list_exhausted", "new_election", "list A")], [])
    assert holders(closed("A EDCB", [30, 20], seats=5, exhausted="pass_on")) == "AEDCB"
    used_up = closed("A CB D", [30, 20, 0], seats=5, exhausted="pass_on")
    assert used_up.unfilled == [Unfilled(2, "list_exhausted", "new_election", "list A, list CB")]


def test_whoever_leaves_is_followed_from_the_same_list_or_not_at_all():
    decision = closed("A DCB", [20, 30], ruling("declined", "D"), ruling("resigned", "A"), seats=3, exhausted="pass_on")
    assert [(seat.name, seat.replaces) for seat in decision.seats] == [("C", None), ("B", "D")]
    assert decision.unfilled == [Unfilled(1, "list_exhausted", "new_election", "list A")]
    assert "never to a new vote" in misfit(ruling("declined", "C", new_vote=True), decision)


def test_personal_votes_and_then_position_order_an_open_list():
    question = list_question("open_list", "DCBA", 3, seats=3)
    [decision] = decide_election([contest(question, [((0, 0), 1)])])
    assert decision.lists == [ListSeats("list DCBA", 3, ["A", "D", "C"], ["B"])]


@pytest.mark.parametrize(
    ("rulings", "elected", "tied"),
    [
        ([], "", "ACD"),
        ([ruling("tie", "ACD", "CD")], "CD", ""),
        ([ruling("tie", "ACD", "D")], "D", "AC"),
        ([ruling("tie", "ACD", "D"), ruling("tie", "AC", "A")], "AD", ""),
        ([ruling("declined", "A")], "", "BCD"),
        ([ruling("declined", "C")], "AD", ""),
    ],
)
def test_a_ruling_decides_between_each_tied_lists_next_person(rulings, elected, tied):
    decision = closed("AB C D", [5, 5, 5], *rulings, seats=2, ties="decide")
    assert (holders(decision), "".join(decision.tie.candidates if decision.tie else "")) == (elected, tied)
    assert sum(entry.seats for entry in decision.lists) == len(elected) and not decision.by_lot


def test_a_ruling_on_a_tie_stands_when_an_earlier_departure_is_taken_back():
    mistake = ruling("declined", "A")
    casting_vote = ruling("tie", "CD", "D")
    assert holders(closed("ABC D", [10, 5], mistake, casting_vote, seats=2, ties="decide")) == "BD"
    assert holders(closed("ABC D", [10, 5], casting_vote, seats=2, ties="decide")) == "AD"


def test_a_tie_between_lists_that_have_nobody_left_needs_no_ruling():
    decision = closed("A B", [5, 5], seats=3, ties="decide")
    assert (decision.verdict, holders(decision), decision.open_seats) == ("elected", "AB", 1)


@pytest.mark.parametrize(("votes", "seats", "next_votes"), [(3, 3, 2), (5, 3, 5), (3, 2, 3)])
def test_a_cumulative_further_round_has_one_vote_a_seat_only_if_the_first_had(votes, seats, next_votes):
    rules = {"seats": seats, "ties": "open", "per_candidate": 3}
    counted = contest(Question("?", "cumulative", list("ABCD"), votes, rules), [((0, 0), 2), ((1, 2, 3), 1)])
    question = next_question([counted], decide_election([counted])[0], None, {})
    assert (question.options, question.max_choices) == (list("BCD"), next_votes)
    assert question.rules["per_candidate"] == min(3, next_votes)


@cache
def histories():
    return [random_list_history(seed) for seed in range(1000)]


@pytest.mark.parametrize(
    "check",
    [
        decision_properties.no_limit_is_broken,
        decision_properties.only_candidates_who_still_stand_are_elected,
        decision_properties.nobody_loses_an_office_but_by_leaving_it,
        decision_properties.accepting_changes_nothing_else,
        decision_properties.downloaded_ballots_and_rules_give_the_same_decisions,
        decision_properties.rewording_changes_nothing,
    ],
)
def test_what_holds_for_every_decision_holds_for_lists(check):
    for history in histories():
        check(history)


def test_holders_and_open_seats_add_up_and_no_further_round_is_due():
    for history in histories():
        [counted] = history.contests
        for [decision] in history.states:
            assert len(decision.seats) + decision.open_seats == counted.question.seats
            assert sum(unfilled.seats for unfilled in decision.unfilled) == decision.open_seats
            assert [seat.name for seat in decision.seats] == [
                name for entry in decision.lists for name in entry.holders
            ]
            assert all(len(entry.holders) == entry.seats or not entry.reserves for entry in decision.lists)
            assert next_question([counted], decision, None, {"Z": []}) is None


def test_before_any_ruling_the_decision_is_that_of_the_count():
    for history in histories():
        [counted] = history.contests
        [decision] = history.states[0]
        if not counted.lacks_quorum:
            winners = [counted.question.options[winner] for winner in counted.result["winners"]]
            assert [seat.name for seat in decision.seats] == winners and not decision.differs
            assert [entry.seats for entry in decision.lists] == [entry["seats"] for entry in counted.result["lists"]]


def test_a_list_never_loses_a_seat_and_its_first_reserve_follows():
    for history in histories():
        for step, ([before], [after]) in zip(history.steps, pairwise(history.states), strict=True):
            for was, now in zip(before.lists, after.lists, strict=True):
                assert now.seats == was.seats or (before.tie and now.seats == was.seats + 1)
                if (gone := leavers(step, 0).intersection(was.holders)) and now.seats == was.seats:
                    assert set(now.holders) == set(was.holders + was.reserves[:1]) - gone


def test_rulings_settle_every_tie_and_fill_its_seats():
    tied = [history for history in histories() if history.states[-1][0].tie]
    assert len(tied) > 10
    for history in tied:
        steps = list(history.steps)
        [decision] = history.states[-1]
        expected = len(decision.seats) + decision.tie.seats
        while decision.tie:
            steps.append(Ruling(0, "tie", decision.tie.candidates, decision.tie.candidates[-1:]))
            assert not misfit(steps[-1], decision)
            [decision] = decide_election(history.contests, steps)
        assert len(decision.seats) == expected


def test_taking_a_departure_back_leaves_a_decided_tie_decided_unless_its_list_had_run_out():
    replays = []
    for history in histories():
        [counted] = history.contests
        [decision] = history.states[-1]
        if not decision.tie and all(len(entry.holders + entry.reserves) > entry.seats for entry in decision.lists):
            steps = [step for step in history.steps if step.kind == "tie"]
            replays.append(replay := History(history.seed, history.edition, [counted], one_office=False))
            for step in steps:
                replay.add(step)
            assert [entry.seats for entry in replay.states[-1][0].lists] == [entry.seats for entry in decision.lists]
    assert any(replay.steps for replay in replays)
    decision_properties.compare_with_browser(replays)


def test_everybody_holds_a_seat_of_their_own_list():
    for history in histories():
        [counted] = history.contests
        [decision] = history.states[-1]
        for entry, seats in zip(lists_of(counted.question), decision.lists, strict=True):
            assert seated(decision).intersection(entry.candidates) == set(seats.holders) - set(withdrawn(counted))


def test_the_browser_counts_decides_and_explains_the_same(tmp_path):
    decision_properties.compare_with_browser(histories())
    counts = [(history.contests[0].question, history.contests[0].result) for history in histories()]
    (tmp_path / "counts.json").write_bytes(msgspec.json.encode(counts))
    [outcomes] = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ outcomeOf }} from "./web/lib/counting/outcome.mjs";
        const counts = JSON.parse(readFileSync({json.dumps(str(tmp_path / "counts.json"))}));
        console.log(JSON.stringify(counts.map((count) => outcomeOf(...count))));""")
    assert outcomes == msgspec.to_builtins([outcome_of(*count) for count in counts])
