"""`ballot replay count`: counts a file of ballots outside any election, to compare with other software."""

import json
from collections import Counter
from pathlib import Path

import click
import msgspec

from ...voting.candidates import UnknownCandidate, find_candidate
from ...voting.counting import METHODS, NO_SEED, count_question, lot
from ...voting.counting.conditions import CONDITIONS, MOTION, Electorate, check_quorum, needs_roll
from ...voting.counting.contest import Contest
from ...voting.counting.decision import Decision, Ruling, decide_election
from ...voting.counting.irv import OVERVOTED, SKIPPED
from ...voting.counting.method import Form, Result
from ...voting.counting.outcome import QuestionOutcome, outcome_of
from ...voting.counting.seat_rules import SEAT_RULES
from ...voting.counting.verdict import decide
from ...voting.definitions.definition import DefinitionError, Question, check_questions
from ...voting.definitions.entering import as_defined
from ...voting.definitions.looks import check_looks, check_shown, look
from ...voting.definitions.percentages import as_fraction
from ...voting.definitions.question import InvalidChoice, Rules
from ...voting.weight import in_units, joined
from ..terminal import literal_console, say
from .ballot_file import BallotFile, BallotFileError, read_ballot_file
from .rules_file import read_rules
from .table import Hints

PLURALITY, APPROVAL, DROP = "plurality", "approval", "drop_in_round_1"
NO_OPINION_IS_LAST = (
    '"No opinion" was read as ranked last. To leave it out of the comparisons, add --rule unranked=no_opinion.'
)
ANSWERS = ("yes", "no", "abstain")


@click.command("count")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--method", required=True, type=click.Choice(list(METHODS)), help="The counting method.")
@click.option("--seats", type=click.IntRange(1), help="Number of seats. Default: what a BLT file says, else 1.")
@click.option(
    "--max-choices",
    type=click.IntRange(1),
    help="How many options one ballot may mark. Default: the most that a ballot has.",
)
@click.option("--rule", "rules", multiple=True, metavar="NAME=VALUE", help="A rule of the count. Repeat for more.")
@click.option(
    "--rules",
    "rules_file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A JSON file of rules, such as limits and terms, with candidates by name.",
)
@click.option("--without", "declining", multiple=True, metavar="NAME", help="A winner who declines. Repeat for more.")
@click.option("--highest-is-best", is_flag=True, help="In a grid of ranks, a higher number is better.")
@click.option("--roll", type=click.IntRange(1), help="How many were entitled to vote, if a rule depends on it.")
@click.option("--grade", "grades", multiple=True, help="A grade of the scale. Repeat for each, the best first.")
@click.option("--option", "options", multiple=True, help="A candidate. Repeat for all: any other name is refused.")
@click.option("--column", "columns", multiple=True, help="A column, or a form's question, to read. Repeat for more.")
@click.option("--sheet", default="", help="The sheet of a workbook, if it has several.")
@click.option("--encoding", default="", help="The file's encoding if it is not UTF-8, such as windows-1252.")
@click.option("--lot", "seed", metavar="HEX", help="The seed that decides ties by lot, 32 bytes. Default: zeros.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON instead of tables.")
def count_command(
    file: Path,
    method: str,
    seats: int | None,
    max_choices: int | None,
    rules: tuple[str, ...],
    roll: int | None,
    grades: tuple[str, ...],
    options: tuple[str, ...],
    columns: tuple[str, ...],
    sheet: str,
    encoding: str,
    seed: str | None,
    as_json: bool,
    rules_file: Path | None = None,
    declining: tuple[str, ...] = (),
    highest_is_best: bool = False,
) -> None:
    """Count the ballots in FILE (BLT, CSV or .xlsx) and print every round.

    \b
      ballot replay count ward.blt --method stv --seats 3
      ballot replay count mayor.csv --method irv --rule max_skipped_ranks=1 --rule drop_in_round_1=UWI
      ballot replay count motion.csv --method motion --rule 'needs=>=2/3' --rule quorum=1/4 --roll 60
      ballot replay count chair.csv --method plurality --rule 'needs=>1/2' --rule ties=open --rule none_of_these=Nobody
      ballot replay count board.csv --method schulze --seats 5 --rules statutes.json --without Ada

    The value of a --rule is a number, true, false, the name of an option, or a text. docs/counting.md describes the
    rules and the formats. A motion's options are yes, no and abstain; --option gives other words, in this order.
    """
    options = options or (ANSWERS if method == MOTION else ())
    hints = Hints(columns, options, sheet, method not in (PLURALITY, APPROVAL, MOTION), highest_is_best)
    try:
        contest = read_ballot_file(file, METHODS[method].form, grades, encoding, hints)
        if method == MOTION:
            _check_order(contest.options, options)
        _check_declared(contest.options, options)
        given = (read_rules(rules_file) if rules_file else {}) | _rules(rules, method, contest.options)
        question = _question(contest, method, seats, max_choices, given, grades)
        _check(question, contest.seats)
        ballots = _ballots(contest, question)
        rulings = [Ruling(0, "declined", [find_candidate([question], name).name]) for name in declining]
    except (BallotFileError, DefinitionError, UnknownCandidate, OSError) as error:
        raise click.ClickException(str(error)) from error
    drawn = lot.draw(_seed(seed), 0, len(question.candidates))
    result = count_question(question, ballots.items(), drawn, decimals=contest.decimals)
    if contest.decimals:
        result["decimals"] = contest.decimals
    result = _decided(question, result, roll)
    [decision] = decide_election([Contest(question, result, drawn, ballots)], rulings)
    if contest.has_no_opinion and question.rules.get("unranked") != "no_opinion":
        contest.notes.append(NO_OPINION_IS_LAST if method == "schulze" else '"No opinion" was read as not ranked.')
    if as_json:
        counted = {"question": question, "result": result, "outcome": _outcome(question, result, decision)}
        click.echo(json.dumps(msgspec.to_builtins(counted | {"decision": decision, "notes": contest.notes})))
        return
    for note in contest.notes:
        say(note)
    is_plain = not (rulings or decision.passed_over or question.rules.keys() & SEAT_RULES)
    _print(question, result, None if is_plain else decision)


def _outcome(question: Question, result: Result, decision: Decision) -> QuestionOutcome:
    """Its winners are those who end up seated. `result` has those of the count."""
    outcome, winners = outcome_of(question, result), [question.candidates.index(seat.name) for seat in decision.seats]
    if not decision.differs or decision.verdict == "new_vote":
        return outcome
    return msgspec.structs.replace(outcome, verdict=decision.verdict, winners=winners, open_seats=decision.open_seats)


def _check_order(found: list[str], answers: tuple[str, ...]) -> None:
    """A motion's first option is its yes, whatever it is called. Raises BallotFileError."""
    if any(look(one) != look(answer) for one, answer in zip(found, answers, strict=False)):
        reason = f"a motion has the options {', '.join(answers)}, in this order, and the file has {', '.join(found)}"
        raise BallotFileError(0, f"{reason}: reorder them, or name yours with --option, the yes first")


def _check_declared(found: list[str], options: tuple[str, ...]) -> None:
    """A BLT file names its own candidates. Raises BallotFileError."""
    if options and (strange := [name for name in found if look(name) not in map(look, options)]):
        raise BallotFileError(0, f"{strange[0]!r} is none of the options {', '.join(options)}")


def _decided(question: Question, counted: Result, roll: int | None) -> Result:
    """In a file every whole vote is one voter."""
    decimals = counted.get("decimals", 0)
    votes = joined(counted["ballots"], decimals)
    if roll is None:
        if needs_roll(question):
            raise click.UsageError("these rules depend on the roll: say with --roll how many were entitled to vote")
        return decide(question, counted, int(votes), None)
    if votes > roll:
        raise click.ClickException(f"the file has {votes} votes, more than the roll of {roll}")
    electorate = Electorate(roll, in_units(roll, decimals))
    try:
        check_quorum(question, electorate, decimals)
    except DefinitionError as error:
        raise click.ClickException(str(error)) from error
    return decide(question, counted, int(votes), electorate)


def _question(
    contest: BallotFile,
    method: str,
    seats: int | None,
    max_choices: int | None,
    given: Rules,
    grades: tuple[str, ...],
) -> Question:
    elected = seats or contest.seats or 1
    # For plurality, the first preference of a ranked ballot counts.
    most = 1 if method in (PLURALITY, MOTION) else max((len(answer) for answer, _, _ in contest.given), default=1)
    question = Question(
        text=contest.title or "?",
        method=method,
        options=contest.options,
        max_choices=max_choices or max(most, 1),
        rules=given | ({"seats": elected} if elected > 1 and (seats or "seats" not in given) else {}),
        grades=list(grades),
    )
    return as_defined(question)


def _check(question: Question, seats: int) -> None:
    """Checks the question. Raises DefinitionError. Ballots in a file may have more ranks than there are options."""
    if seats > len(question.options) and question.rules.get("seats") == seats:
        left = len(question.options)
        raise DefinitionError(
            f"{left} candidates are left for {seats} seats: give --seats {left}, the others stay empty"
        )
    fitting = min(question.max_choices, len(question.options))
    check_questions([msgspec.structs.replace(question, max_choices=fitting)])
    check_looks([question])
    check_shown(msgspec.to_builtins(question))


def _rules(texts: tuple[str, ...], method: str, options: list[str]) -> Rules:
    return dict(filter(None, (_rule(text, method, options) for text in texts)))


def _rule(text: str, method: str, options: list[str]) -> tuple[str, int | bool | str] | None:
    """Reads a rule. None if it names an option that no ballot has."""
    name, equals, value = text.partition("=")
    if not equals:
        raise click.UsageError(f"--rule {text!r} is not NAME=VALUE")
    if name in ("replacement", "unranked", "default_option"):
        return name, value
    if name in ("limits", "terms", "further_rounds", "ratios", "points"):
        raise click.UsageError(f"the rule {name} has several parts: put it in a file, and name that with --rules")
    if method == MOTION or (name in CONDITIONS and name not in ("none_of_these", "quota_required")):
        return name, int(value) if value.isascii() and value.isdigit() else as_fraction(value)
    if value in options:
        return name, options.index(value)
    if value in ("true", "false"):
        return name, value == "true"
    if value.isascii() and value.isdigit():
        return name, int(value)
    if name == DROP:
        click.echo(f"Nobody has a vote under the name {value!r}, so nobody is dropped in round 1.", err=True)
        return None
    raise click.UsageError(f"--rule {name}: {value!r} is neither a number, true, false, nor an option")


def _ballots(contest: BallotFile, question: Question) -> Counter[tuple[int, ...]]:
    """Puts equal ballots together. Raises BallotFileError with the line of a ballot that is not allowed."""
    ballots: Counter[tuple[int, ...]] = Counter()
    taken: dict[tuple[int, ...], tuple[int, ...]] = {}
    for answer, count, line in contest.given:
        if answer not in taken:
            taken[answer] = _taken(question, answer, line, is_ordered=contest.is_ordered)
        ballots[taken[answer]] += count
    if question.method == PLURALITY and any(len(answer) > 1 for answer in taken):
        click.echo("Only the first preference of each ballot counts by plurality.", err=True)
    return +ballots  # Without those that nobody cast.


def _taken(question: Question, answer: tuple[int, ...], line: int, *, is_ordered: bool) -> tuple[int, ...]:
    """The answer for this method. If it has no rule for skipped ranks, later preferences move up."""
    method = METHODS[question.method]
    try:
        method.check_answer(question, answer)
    except InvalidChoice as error:
        if method.form is not Form.LIST or not is_ordered:
            raise BallotFileError(line, error.reason) from error
    else:
        return answer
    marked = tuple(mark for mark in answer if mark != SKIPPED)[: 1 if question.method == PLURALITY else None]
    if OVERVOTED in marked:
        raise BallotFileError(line, f"several options share a place, and {question.method} takes one for each")
    try:
        method.check_answer(question, marked)
    except InvalidChoice as error:
        raise BallotFileError(line, error.reason) from error
    return marked


def _seed(text: str | None) -> bytes:
    if text is None:
        return NO_SEED
    if len(text) != 2 * lot.SEED_BYTES or set(text.lower()) - set("0123456789abcdef"):
        raise click.UsageError(f"--lot is not {2 * lot.SEED_BYTES} hex digits")
    return bytes.fromhex(text)


def _print(question: Question, result: Result, decision: Decision | None) -> None:
    from .show import print_count

    console = literal_console()
    if not console.is_terminal:
        console = literal_console(width=max(120, 20 + 18 * len(result["rounds"])))
    print_count(console, question, result, decision)
