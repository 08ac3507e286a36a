"""Compares deciding with counting, on the ballots of Minneapolis 2017. Each winner in turn declines.

Deciding should take no longer than one further count for each candidate who is left out. The figures are CPU time, the
least of several runs in which counting and deciding alternate. A further count is one without those candidates.

It then decides made-up elections at the bounds of the seating rules.

python -m bench.decisions
"""

import random
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from time import process_time

import click
from msgspec.structs import replace

from ballot.replay.count.ballot_file import read_ballot_file
from ballot.voting.counting import NO_SEED, Tally, count_question, lot
from ballot.voting.counting.method import Answer, Form
from ballot.voting.counting.seat_rules import limits_of
from ballot.voting.definitions.definition import MAX_OPTIONS
from ballot.voting.definitions.question import Question
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision import Decision, Ruling, decide_election
from ballot.voting.seating.seat_limits import SeatLimits
from ballot.voting.seating.workable import MAX_SEARCH, check_workable
from bench.report import Row, show

BALLOTS = Path(__file__).parents[1] / "tests/data/minneapolis-2017-mayor.csv"


def cpu_seconds(work: Callable[[], object]) -> float:
    start = process_time()
    work()
    return process_time() - start


def entangled(employers: int) -> Question:
    """All seats are reserved for two lists, and there are too few employers for them: the search has to prove that."""
    names, rng = [f"Candidate {number}" for number in range(MAX_OPTIONS)], random.Random(0)
    mixed, half = rng.sample(names, len(names)), employers // 2 + 2
    limits = [{"name": f"List {at}", "candidates": names[at::2], "at_least": half} for at in range(2)]
    limits += [{"name": f"Firm {at}", "candidates": mixed[at::employers], "at_most": 1} for at in range(employers)]
    return Question("Council?", "plurality", names, 1, {"seats": 2 * half, "limits": limits})


def search_size(question: Question) -> int:
    return SeatLimits(limits_of(question), question.seats).search_size()


def rankings(candidates: int, voters: int) -> Counter[Answer]:
    rng = random.Random(0)
    return Counter(tuple(rng.sample(range(candidates), 6)) for _ in range(voters))


def cost(name: str, question: Question, ballots: Counter[Answer]) -> Row:
    tally = Tally([question])
    for answer, votes in ballots.items():
        tally.add([answer], votes)
    contest = Contest(question, tally.results(NO_SEED)[0], lot.draw(NO_SEED, 0, len(question.options)), ballots)
    return {
        "election": name,
        "search_size": search_size(question),
        "checking_ms": 1000 * cpu_seconds(partial(check_workable, [question])),
        "count_ms": 1000 * cpu_seconds(partial(tally.results, NO_SEED)),
        "deciding_ms": 1000 * cpu_seconds(partial(decide_election, [contest])),
    }


def largest_rules() -> Iterator[Row]:
    largest = entangled(next(firms for firms in range(2, 99) if search_size(entangled(firms + 1)) > MAX_SEARCH))
    undrawn = replace(largest, rules=largest.rules | {"ties": "open"})
    yield cost("200 candidates, the most limits", largest, Counter({(at,): 1 + at for at in range(MAX_OPTIONS)}))
    yield cost("the same, in open ties of 8", undrawn, Counter({(at,): 1 + at // 8 for at in range(MAX_OPTIONS)}))
    yield cost("the same, by STV", replace(largest, method="stv", max_choices=6), rankings(MAX_OPTIONS, 2000))
    for candidates, voters in ((20, 60), (90, 2000)):
        names = largest.options[:candidates]
        limits = [{"name": "Students", "candidates": names[:2], "at_least": 1}]
        question = Question("Board?", "stv", names, 6, {"seats": 7, "ties": "open", "limits": limits})
        yield cost(f"STV, {candidates} candidates, open ties, a reserved seat", question, rankings(candidates, voters))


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
    show({"Deciding Minneapolis 2017": [row], "The largest rules": list(largest_rules())})


if __name__ == "__main__":
    main()
