"""What a statement is made of. It belongs to no language until `..wording` renders it."""

from collections.abc import Iterable
from datetime import datetime
from typing import Annotated, Literal

import msgspec
from msgspec.structs import replace

from ...voting.descriptions import doc

StatementRole = Literal["verdict", "reason", "warning", "figure"]
StatementTopic = Literal[
    "decision",  # The verdict, and how the seats came to be filled.
    "ruling",  # How the committee settled a tie.
    "history",  # Its other rulings with their reasons, and those that it took back.
    "next",  # What has to happen next.
    "notice",  # What the organiser put on the ballot.
    "doubt",  # What could have changed the decision, or given votes away.
    "rounds",  # The turnout of each round of voting.
    "change",  # How the organiser changed a further round.
    "turnout",  # How many voted.
    "heading",  # Which round the following count belongs to.
    "threshold",  # A majority, quorum or other condition, and whether it was met.
    "count",  # Ties, withdrawals and written names.
    "method",  # What happened in the count without affecting who won.
    "caption",  # That the figures favour somebody who has no seat.
    "lead",  # The verdict again, with the winner's lead.
    "votes",  # The votes of each option, for where there is no chart or table.
    "total",  # The votes counted, blank and spoilt, and the invalid ballots.
    "paper",  # The votes on paper or by hand.
    "trust",  # Which votes nobody can verify, and whether they matter.
]


class Phrase(msgspec.Struct, frozen=True, tag="phrase"):
    """A message with its values."""

    key: Annotated[str, doc("The message's name in the catalogues.")]
    values: Annotated[
        dict[str, Value], doc("By placeholder. A string was written by a user, and must not be translated.")
    ] = {}


class Enumeration(msgspec.Struct, frozen=True, tag="list"):
    items: Annotated[list[Value], doc("The values that are listed.")]
    separator: Annotated[str, doc('Without one, the items are joined as in "Ada, Bo and Cy".')] = ""


class Percentage(msgspec.Struct, frozen=True, tag="percent"):
    percent: Annotated[
        float, doc("It is already rounded, to as many decimals as it takes to tell it from the majority needed.")
    ]


class RequiredShare(msgspec.Struct, frozen=True, tag="share"):
    rule: Annotated[str, doc("A share as the rules state it, such as `>=2/3`.")]


class RuleList(msgspec.Struct, frozen=True, tag="rules"):
    rules: Annotated[list[str], doc("Rules of a question, each as `name: value`.")]
    in_meeting: Annotated[bool, doc("They belong to a vote of a meeting, whose roll has those present.")]


class PointInTime(msgspec.Struct, frozen=True, tag="time"):
    at: Annotated[datetime, doc("It is stated with the offset that it has here.")]


Value = str | int | float | Phrase | Enumeration | Percentage | RequiredShare | RuleList | PointInTime


class ResultStatement(msgspec.Struct, frozen=True):
    """One thing that is said about a result."""

    role: StatementRole
    topic: Annotated[StatementTopic, doc("What it is about, so that a page can place it.")]
    key: Annotated[str, doc("The message's name in the catalogues.")]
    values: Annotated[dict[str, Value], doc("The message's values, by placeholder.")]
    more: Annotated[list[Phrase], doc("Sentences that follow it.")]
    round: Annotated[
        int, doc("The round of voting whose count it describes, or 0 if it describes the decision as a whole.")
    ]


def phrase(key: str, /, **values: Value) -> Phrase:
    return Phrase(key, values)


def listed(items: Iterable[Value], separator: str = "") -> Enumeration:
    """Enumerates the items, with semicolons in place of commas if a name has one."""
    values = list(items)
    has_comma = any(isinstance(value, str) and "," in value for value in values)
    return Enumeration(values, "; " if has_comma and separator in ("", ", ") else separator)


def state(role: StatementRole, topic: StatementTopic, first: Phrase, *more: Phrase) -> ResultStatement:
    return ResultStatement(role, topic, first.key, first.values, list(more), 0)


def in_round(number: int, statements: Iterable[ResultStatement]) -> list[ResultStatement]:
    return [replace(statement, round=number) for statement in statements]


def with_inline_reasons(statements: Iterable[ResultStatement]) -> list[ResultStatement]:
    """Joins the reason for each departure to the sentence that tells of it."""
    merged: list[ResultStatement] = []
    places: dict[str, int] = {}
    for statement in statements:
        name = str(statement.values.get("name"))
        if statement.topic == "decision" and statement.key.startswith("decision.passed."):
            places[name] = len(merged)
        if statement.key == "ruling.reason" and name in places:
            reason = Phrase("charts.annulled.reason", statement.values)
            merged[places[name]] = replace(merged[places[name]], more=[reason])
        else:
            merged.append(statement)
    return merged


def only(statements: Iterable[ResultStatement], *kinds: StatementRole | StatementTopic) -> list[ResultStatement]:
    """Those with any of these roles or topics."""
    return [statement for statement in statements if statement.role in kinds or statement.topic in kinds]


def without(statements: Iterable[ResultStatement], *kinds: StatementRole | StatementTopic) -> list[ResultStatement]:
    return [statement for statement in statements if statement.role not in kinds and statement.topic not in kinds]


def headline(statements: list[ResultStatement]) -> ResultStatement:
    """The verdict, in the form that gives the winner's lead if there is one."""
    return (only(statements, "lead") or only(statements, "verdict"))[0]


def with_inline_headings(statements: Iterable[ResultStatement]) -> list[ResultStatement]:
    """Joins each heading to the next statement with a dash, for a text that has no lines."""
    joined: list[ResultStatement] = []
    for statement in statements:
        if joined and joined[-1].topic == "heading":
            heading = joined.pop()
            label = Phrase(heading.key, heading.values)
            figures = Phrase(statement.key, statement.values)
            joined.append(replace(statement, key="charts.standing", values={"label": label, "figures": figures}))
        else:
            joined.append(statement)
    return joined
