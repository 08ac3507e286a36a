"""A count file has everything that one decision rests on: ballots, rules, roll, lot, further rounds and rulings.

It has no result. `ballot replay count` derives that again, with today's rules for the seats.
"""

from collections.abc import Callable, Sequence
from typing import Annotated, Literal, NamedTuple

import msgspec
from msgspec import Meta
from msgspec.structs import replace

from .counting import METHODS, QuestionBallots, judge_question, scopes_of
from .counting.conditions import CountScope, Electorate, main_scope, needs_roll
from .counting.withdrawal import can_withdraw
from .definitions.definition import check_questions
from .definitions.document import MAX_INTEGER
from .definitions.one_office import OneOffice
from .definitions.question import DefinitionError, InvalidChoice, Question
from .seating.contest import Contest
from .seating.decision_types import LaterRound, NewContest, Ruling, Step, Withdrawal
from .seating.editions import CURRENT, Edition
from .weight import MOST_DECIMALS
from .write_in import Marks, resolve

Number = Annotated[int, Meta(ge=0, le=MAX_INTEGER)]


class CountFileError(ValueError):
    """The file is no count file, or its parts do not fit together."""


class _Part(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    pass


class ScopeVotes(_Part, frozen=True):
    """Each answer with its votes, in one `group` or among all. A written name has the number that it counts for."""

    by: str
    group: str
    answers: list[tuple[tuple[int, ...], Number]]


class StatedCount(_Part, frozen=True):
    """One round of one question. `roll` and `members` have the voters and the weight of each group."""

    question: Question
    ballots: list[ScopeVotes]
    voters: Number
    lot: tuple[int, ...]
    decimals: Annotated[int, Meta(ge=0, le=MOST_DECIMALS)] = 0
    withdrawn: list[int] = []
    roll: dict[str, Electorate] | None = None
    members: dict[str, Electorate] | None = None
    lacks_quorum: bool = False
    nominee: str = ""


class StatedStep(_Part, frozen=True):
    """A `ruling`, a `withdrawal`, or a `count`. That `continues` the contest with this number, or is a new one."""

    ruling: Ruling | None = None
    withdrawal: Withdrawal | None = None
    count: StatedCount | None = None
    continues: Number | None = None


class CountFile(_Part, frozen=True):
    """`contest` is the number of the one that the file is about. `edition`: the rules that gave its official seats."""

    version: Literal[1]
    edition: Edition
    contest: Number
    contests: list[StatedCount]
    steps: list[StatedStep] = []
    one_office: OneOffice = False


class CountSource(NamedTuple):
    """What a contest was counted from. Its `question` has the names as they were spelled then."""

    question: Question
    ballots: QuestionBallots
    roll: dict[str, Electorate] | None = None
    members: dict[str, Electorate] | None = None


def encode_count_file(
    number: int,
    contests: Sequence[Contest],
    steps: Sequence[Step],
    source_of: Callable[[Contest], CountSource],
    *,
    one_office: OneOffice = False,
    edition: Edition = CURRENT,
) -> bytes:
    def stated(step: Step) -> StatedStep:
        if isinstance(step, Ruling):
            return StatedStep(ruling=step)
        if isinstance(step, Withdrawal):
            return StatedStep(withdrawal=step)
        continues = step.question if isinstance(step, LaterRound) else None
        return StatedStep(count=_stated(step.contest, source_of(step.contest)), continues=continues)

    counts = [_stated(contest, source_of(contest)) for contest in contests]
    return msgspec.json.encode(CountFile(1, edition, number, counts, list(map(stated, steps)), one_office))


def _stated(contest: Contest, source: CountSource) -> StatedCount:
    """The answers are sorted, so that they do not show the order of the ballots."""
    question, result = contest.question, contest.result
    return StatedCount(
        question=replace(question, about=[]),
        ballots=[
            ScopeVotes(*scope, sorted(resolve(source.question, votes.items())[0].items()))
            for scope, votes in source.ballots.votes.items()
        ],
        voters=source.ballots.voters,
        lot=contest.lot,
        decimals=result.get("decimals", 0),
        withdrawn=result["withdrawn"]["options"] if "withdrawn" in result else [],
        roll=source.roll,
        members=source.members,
        lacks_quorum=contest.lacks_quorum,
        nominee=contest.nominee,
    )


class CountedFile(NamedTuple):
    """The input of the decision. `rounds` are the counts of the contest that the file is about."""

    file: CountFile
    contests: list[Contest]
    steps: list[Step]
    rounds: list[Contest]


def recount(text: str | bytes) -> CountedFile:
    """Counts every contest and round of a count file. Raises CountFileError."""
    try:
        file = msgspec.json.decode(text, type=CountFile)
    except (msgspec.DecodeError, RecursionError) as error:
        raise CountFileError(f"this is not a download of ballots and rules: {error}") from error
    contests, steps = list(map(_counted, file.contests)), list(map(_step, file.steps))
    rounds = [[contest] for contest in contests]
    for step in steps:
        if isinstance(step, NewContest):
            rounds.append([step.contest])
        elif step.question not in range(len(rounds)):
            raise CountFileError(f"a step is about contest {step.question}, which is not in the file")
        elif isinstance(step, LaterRound):
            rounds[step.question].append(step.contest)
    if file.contest >= len(rounds):
        raise CountFileError(f"contest {file.contest} is not in the file")
    return CountedFile(file, contests, steps, rounds[file.contest])


def _step(stated: StatedStep) -> Step:
    match stated.ruling, stated.withdrawal, stated.count:
        case Ruling() as ruling, None, None if ruling.candidates:
            return ruling
        case None, Withdrawal() as withdrawal, None:
            return withdrawal
        case None, None, StatedCount() as count:
            contest = _counted(count)
            return NewContest(contest) if stated.continues is None else LaterRound(stated.continues, contest)
    raise CountFileError("a step is one ruling with its candidates, one withdrawal or one count")


def _counted(stated: StatedCount) -> Contest:
    question = stated.question
    try:
        _check(stated)
    except (DefinitionError, InvalidChoice) as error:
        raise CountFileError(f"{question.text!r}: {str(error).removeprefix('question 1: ')}") from error
    votes = {CountScope(part.by, part.group): dict[Marks, int](part.answers) for part in stated.ballots}
    ballots, withdrawn = QuestionBallots(stated.voters, votes), set(stated.withdrawn)
    result = judge_question(question, ballots, stated.lot, withdrawn, stated.decimals, stated.roll, stated.members)
    return Contest(
        question, result, stated.lot, votes[main_scope(question)], stated.lacks_quorum, nominee=stated.nominee
    )


def _check(stated: StatedCount) -> None:
    question = stated.question
    check_questions([question])
    if sorted(stated.lot) != list(range(len(question.candidates))):
        raise DefinitionError("the lot must list the number of each candidate once")
    if not all(can_withdraw(question, option) for option in stated.withdrawn):
        raise DefinitionError("only candidates can have withdrawn")
    if stated.roll is None and needs_roll(question):
        raise DefinitionError("the rules depend on the roll, which is missing")
    if sorted(CountScope(part.by, part.group) for part in stated.ballots) != sorted(scopes_of(question)):
        raise DefinitionError("the ballots are not listed by the groups, heads and weights that the conditions count")
    numbered = replace(question, options=question.candidates) if question.write_ins else question
    for part in stated.ballots:
        if len(dict(part.answers)) < len(part.answers):
            raise DefinitionError("an answer is listed twice: add up its votes")
        for answer, _ in part.answers:
            METHODS[question.method].check_answer(numbered, answer)
