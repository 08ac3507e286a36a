"""Prints a count for people, with a table of all rounds."""

from collections.abc import Sequence
from typing import cast

from msgspec.structs import replace
from rich.console import Console
from rich.table import Table
from rich.text import Text

from ...reports.basis import DecidingCount
from ...reports.catalogue import catalogue
from ...reports.decisions import apportioned_lists
from ...reports.document import text_of
from ...reports.list_tables import list_tables
from ...reports.record import record_of_count
from ...reports.statements import statements_of
from ...reports.statements.model import headline, only, without
from ...reports.wording import lines_of
from ...voting.counting.outcome import OptionLine, QuestionOutcome, RoundOutcome, outcome_of, with_point
from ...voting.counting.result_types import CountDocument, Result
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.harmless import plain
from ...voting.seating.decision import Decision

FATES = {"elected": (" ✓", "green"), "out": (" out", "dim"), "": ("", "")}


def print_count(console: Console, question: Question, result: Result, decision: Decision | None = None) -> None:
    """Prints a table with a row for each candidate and a column for each round, then the outcome or the decision."""
    names, outcome = [_text(name) for name in question.candidates], outcome_of(question, result)
    if not outcome.lists:
        console.print(_rounds(names, result, outcome))
    if "pairwise" in result:
        console.print(_comparisons(names, result))
    if "grades" in result:
        console.print(_grades(names, question.grades, result))
    written = [f"written in: {one['name']} {one['votes']}" for one in result.get("write_ins", {}).get("listed", ())]
    record = record_of_count([question], cast(CountDocument, {"questions": [result]}))
    statements = statements_of(replace(record, decision=[decision] if decision else None), 0)
    if outcome.lists:
        decision = decision or record.decision_of(0)
        _print_lists(console, record.signed_count(0), decision)
    details = without(statements, "verdict", "lead", "votes", "heading")
    details.sort(key=lambda statement: not statement.round)  # The count stands above, and the decision comes last.
    if decision:
        lines = lines_of(catalogue("en"), [*details, *only(statements, "verdict")])
    else:
        lines = [*lines_of(catalogue("en"), [*details, headline(statements)]), _last_line(question, outcome)]
    for line in (*written, *lines):
        console.print(_text(line), soft_wrap=True)


def _print_lists(console: Console, count: DecidingCount, decision: Decision) -> None:
    words = catalogue("en")
    holders = {seat.name: "elected" for seat in decision.seats}
    for block in list_tables(words, count, apportioned_lists(decision), words("charts.votes"), holders, {}):
        table = Table()
        for column in block.columns:
            table.add_column(column.label, justify="right" if column.numeric else "left")
        marks = {mark.row: f" ({mark.text})" for mark in block.marks}
        for row, (name, *figures) in enumerate(block.rows):
            table.add_row(_text(text_of(name) + marks.get(row, "")), *map(text_of, figures))
        if block.caption:
            console.print(_text(block.caption))
        console.print(table)


def _text(text: str, style: str = "") -> Text:
    """No console reads markup or emoji codes in it."""
    return Text(plain(text), style)


def _votes(votes: int | str | None, result: Result) -> str:
    return "" if votes is None else str(with_point(votes, result.get("decimals", 0)))


def _last_line(question: Question, outcome: QuestionOutcome) -> str:
    if traits_of(question.method).is_motion:
        return f"verdict: {outcome.verdict}   margin: {outcome.margin}"
    winners = ", ".join(question.candidates[winner] for winner in outcome.winners) or "nobody"
    return f"elected: {winners}   margin: {outcome.margin}"


def _rounds(names: Sequence[Text], result: Result, outcome: QuestionOutcome) -> Table:
    entries = result["rounds"]
    table = Table("option", title=f"the count: {result['method']}")
    for one in outcome.rounds:
        table.add_column(_heading(one), justify="right")
    lines = [{line.option: line for line in one.standing} for one in outcome.rounds]
    for option in lines[0]:
        table.add_row(names[option], *(_cell(one.get(option)) for one in lines))
    table.add_section()
    for reason in dict.fromkeys(reason for entry in entries for reason in entry["inactive"]):
        table.add_row(reason.replace("_", " "), *(_votes(entry["inactive"].get(reason), result) for entry in entries))
    if any(entry["threshold"] for entry in entries):
        table.add_row("needed", *(_votes(entry["threshold"], result) for entry in entries))
    return table


def _heading(one: RoundOutcome) -> str:
    return f"round {one.round}" if one.unit == "votes" else one.unit.replace("_", " ")


def _cell(line: OptionLine | None) -> Text:
    if line is None:
        return Text()
    sign, style = FATES[line.fate]
    return Text(f"{line.votes}{sign}", style)


def _comparisons(names: Sequence[Text], result: Result) -> Table:
    pairwise = result["pairwise"]
    table = Table(title="votes that rank the row above the column")
    for heading in (Text(), *names):
        table.add_column(heading, justify="right")
    for number, row in enumerate(pairwise):
        cells = [
            Text("" if other == number else _votes(votes, result), "green" if votes > pairwise[other][number] else "")
            for other, votes in enumerate(row)
        ]
        table.add_row(names[number], *cells)
    return table


def _grades(names: Sequence[Text], grades: Sequence[str], result: Result) -> Table:
    table = Table(title="how often each grade was given")
    for heading in ("option", *grades, "above", "majority grade", "below"):
        table.add_column(_text(heading), justify="right")
    for number, (given, gauge) in enumerate(zip(result["grades"], result["majority"], strict=False)):
        majority = _text(grades[gauge["grade"]], "green")
        *cells, below = (_votes(votes, result) for votes in (*given, gauge["above"], gauge["below"]))
        table.add_row(names[number], *cells, majority, below)
    return table
