"""Compares the count of an open list with that of approval voting, on ballots with equally many marks.

A count checks every plain ballot, adds it up, and derives the result, its outcome and the decision. The figures are CPU
time, the least of several runs in which the methods alternate. Decrypting costs the same for both, and is left out.

python -m bench.party_lists
"""

import random
from collections.abc import Sequence
from functools import partial

import click

from ballot.voting.choice import decode_choice, encode_choice
from ballot.voting.counting import NO_SEED, Tally, lot
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import Question, Rules
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision import decide_election
from bench import goals
from bench.decisions import cpu_seconds
from bench.report import numbers, show

CANDIDATES = [f"Candidate {number}" for number in range(190)]
LISTS = [{"name": f"List {number}", "candidates": CANDIDATES[number::10]} for number in range(10)]
SEATS = 45


def count(question: Question, ballots: Sequence[bytes]) -> None:
    tally = Tally([question])
    for ballot in ballots:
        tally.add(decode_choice([question], ballot))
    [result] = tally.results(NO_SEED)
    outcome_of(question, result)
    decide_election([Contest(question, result, lot.draw(NO_SEED, 0, len(question.candidates)))])


def least_seconds(voters: int, marks: int, runs: int) -> list[float]:
    """Returns the times of approval voting and of an open list. Both count the same ballots."""
    rng = random.Random(0)
    ballots = [encode_choice([sorted(rng.sample(range(len(CANDIDATES)), marks))]) for _ in range(voters)]
    rules: Rules = {
        "seats": SEATS,
        "lists": LISTS,
        "formula": "sainte_lague",
        "exhausted": "pass_on",
        "per_candidate": 1,
    }
    questions = [
        Question("Council", "approval", CANDIDATES, marks, {"seats": SEATS}),
        Question("Council", "open_list", CANDIDATES, marks, rules),
    ]
    check_questions(questions)
    times = [[cpu_seconds(partial(count, question, ballots)) for question in questions] for _ in range(runs)]
    return list(map(min, zip(*times, strict=True)))


@click.command(help=__doc__)
@click.option("--ballots", default=100_000, show_default=True, type=click.IntRange(1))
@click.option("--marks", default="1,3,45", show_default=True, callback=numbers, help="On each ballot, separated by ,")
@click.option("--runs", default=3, show_default=True, type=click.IntRange(1))
@goals.option
def main(ballots: int, marks: list[int], runs: int, check: bool) -> None:
    rows = []
    for marks_each in marks:
        approval, open_list = least_seconds(ballots, marks_each, runs)
        rows.append(
            {"marks": marks_each, "approval_s": approval, "open_list_s": open_list, "ratio": open_list / approval}
        )
    show({f"{ballots} ballots for 190 candidates on ten lists": rows})
    if check:
        goals.compare({goals.OPEN_LIST: max(row["ratio"] for row in rows)})


if __name__ == "__main__":
    main()
