"""Compares deciding with counting, on the ballots of Minneapolis 2017. Each winner in turn declines.

Deciding should take no longer than one further count for each candidate who is left out. The figures are CPU time, the
least of several runs in which counting and deciding alternate. A further count is one without those candidates.

python -m bench.decisions
"""

from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path
from time import process_time

import click

from ballot.replay.count.ballot_file import read_ballot_file
from ballot.voting.counting import NO_SEED, count_question, lot
from ballot.voting.counting.contest import Contest
from ballot.voting.counting.decision import Decision, Ruling, decide_election
from ballot.voting.counting.method import Answer, Form
from ballot.voting.definitions.question import Question
from bench.report import show

BALLOTS = Path(__file__).parents[1] / "tests/data/minneapolis-2017-mayor.csv"


def cpu_seconds(work: Callable[[], object]) -> float:
    start = process_time()
    work()
    return process_time() - start


@click.command(help=__doc__)
@click.option("--leavers", default=3, help="How many winners decline, one after the other.")
@click.option("--runs", default=7)
def main(leavers: int, runs: int) -> None:
    read, ballots = read_ballot_file(BALLOTS, Form.LIST), Counter[Answer]()
    for answer, votes, _ in read.given:
        ballots[answer] += votes
    minneapolis = {"max_skipped_ranks": 1, "overvote_skips": True, "batch_elimination": True}
    question = Question("Mayor?", "irv", read.options, 3, {**minneapolis, "drop_in_round_1": read.options.index("UWI")})
    drawn = lot.draw(NO_SEED, 0, len(read.options))
    count = partial(count_question, question, ballots.items(), drawn)
    result, rulings = count(), list[Ruling]()

    def decide() -> Decision:
        return decide_election([Contest(question, result, drawn, ballots)], rulings)[0]

    def count_again() -> None:
        gone = [read.options.index(ruling.candidates[0]) for ruling in rulings]
        for number in range(1, len(gone) + 1):
            count(frozenset(gone[:number]))

    without_rulings = min(cpu_seconds(decide) for _ in range(runs))
    for _ in range(leavers):
        rulings.append(Ruling(0, "declined", [decide().seats[0].name]))
    times = [[cpu_seconds(work) for work in (count, count_again, decide)] for _ in range(runs)]
    first, further, deciding = map(min, zip(*times, strict=True))
    row = {
        "candidates left out": leavers,
        "count_ms": 1000 * first,
        "deciding_without_rulings_ms": 1000 * without_rulings,
        "further_counts_ms": 1000 * further,
        "deciding_ms": 1000 * deciding,
        "percent_of_the_further_counts": 100 * deciding / further,
        "percent_of_as_many_first_counts": 100 * deciding / first / leavers,
    }
    show({"Deciding Minneapolis 2017": [row]})


if __name__ == "__main__":
    main()
