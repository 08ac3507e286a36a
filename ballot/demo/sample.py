"""A real election for the demo and the tests: the mayor of Minneapolis, 7 November 2017."""

import random
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from ..replay.count.ballot_file import read_ballot_file
from ..voting.counting.method import Form
from ..voting.definitions.question import Question, Rules


@dataclass(frozen=True, slots=True)
class SampleBallots:
    """A question, and every different answer with the number of its ballots."""

    title: str
    question: Question
    ballots: list[tuple[tuple[int, ...], int]]


def load_minneapolis() -> SampleBallots:
    read = read_ballot_file(Path(__file__).with_name("minneapolis-2017-mayor.csv"), Form.LIST)
    write_ins = read.options.index("UWI")
    read.options[write_ins] = "Undeclared Write-ins"
    rules: Rules = {"max_skipped_ranks": 1, "overvote_skips": True, "batch_elimination": True}
    rules["drop_in_round_1"] = write_ins
    question = Question("Who shall be mayor of Minneapolis?", "irv", read.options, 3, rules)
    ballots: Counter[tuple[int, ...]] = Counter()
    for answer, count, _ in read.given:
        ballots[answer] += count
    return SampleBallots("Minneapolis, mayor, 7 November 2017", question, list(ballots.items()))


def draw(sample: SampleBallots, n: int, seed: int) -> list[list[int]]:
    """Chooses `n` of the ballots at random, the same ones for the same seed. Raises ValueError."""
    answers = [answer for answer, _ in sample.ballots]
    counts = [count for _, count in sample.ballots]
    return [list(answer) for answer in random.Random(seed).sample(answers, n, counts=counts)]
