"""Turns the record of a result into statements. Every output selects from these, and words no result itself.

Each module has a port of the same name in `web/lib/statements/`, because the check page must not trust a server.

| Module | What it states |
| --- | --- |
| `decision` | The verdict, how the seats were filled, rulings, and what happens next |
| `amendments` | Whether a motion was amended, and whether its wording shows that |
| `thresholds` | Majorities, quorums and other conditions |
| `count` | Withdrawals, written names and figures |
| `ties` | How each tie was settled, and who drew the lots |
| `doubts` | What could have changed the decision, and which votes nobody can verify or may not be secret |
| `lists` | Each list's seats and people, and how the count shared the seats |
| `lead` | By how much a sole winner won |
| `minutes` | What only the minutes say about single rounds and counts. It needs no port |
| `rounds` | The turnout of each round, and what the organiser changed in it |
"""

from collections.abc import Iterator

from msgspec.structs import replace

from ..record import ResultRecord
from .amendments import amendment_statements, is_amended
from .count import count_statements, written_winners
from .decision import explanations, next_steps, ruling_statements, unopposed_statement, verdict_statement
from .doubts import doubt_statements
from .lead import lead_of
from .lists import between_lists
from .model import ResultStatement, in_round, only, phrase, state
from .rounds import as_withdrawal, rejected_in, round_statements, turnout_statements


def statements_of(record: ResultRecord, number: int) -> list[ResultStatement]:
    """All that there is to say about one question, in reading order.

    There is exactly one verdict, unless the vote is neither counted nor annulled. A threshold that was missed precedes
    those that were met.
    """
    notices = [state("warning", "notice", phrase("decision.notice", text=notice.text)) for notice in record.notices]
    if record.annulled:
        counted = count_statements(record, number, record.signed_count(number)) if record.tally else []
        return [*notices, *annulment(record.annulled), *only(counted, "votes", "total")]
    return [*notices, *_decided(record, number)] if record.tally else notices


def subjects_of(record: ResultRecord) -> Iterator[tuple[str, list[ResultStatement]]]:
    """The text and the statements of each question, and then of each position that needed no vote."""
    for number, question in enumerate(record.questions):
        yield question.text, statements_of(record, number)
    for number, position in enumerate(record.unopposed, len(record.questions)):
        statements = [
            unopposed_statement(position.decision),
            *ruling_statements(record.rulings, number, position.decision),
        ]
        yield position.position, annulment(record.annulled) if record.annulled else statements


def annulment(reason: str) -> list[ResultStatement]:
    return [
        state("verdict", "decision", phrase("charts.annulled")),
        state("reason", "decision", phrase("charts.annulled.reason", reason=reason)),
    ]


def _decided(record: ResultRecord, number: int) -> Iterator[ResultStatement]:
    question = record.questions[number]
    decision = record.decision_of(number)
    counts = record.deciding_counts(number)
    written = written_winners(counts[-1])
    vacant = record.vacant_seats[number] if record.vacant_seats else 0
    verdict = verdict_statement(
        question, decision, is_amended=is_amended(record, number), vacant=vacant, rejected=rejected_in(record, number)
    )
    yield replace(verdict, more=[*verdict.more, *written])
    if lead := lead_of(record, number):
        yield state("figure", "lead", lead, *written)
    yield from amendment_statements(record, number)
    rulings = (between_lists(question, ruling) for ruling in record.rulings)
    rounds = [count.question for count in counts]
    for statement in (*explanations(question, decision, rounds), *ruling_statements(rulings, number, decision)):
        yield as_withdrawal(record, number, statement)
    yield from doubt_statements(record, number)
    yield from round_statements(record, number)
    for count in counts:
        if len(decision.rounds) > 1:
            yield from in_round(count.round, [state("figure", "heading", phrase("decision.round", number=count.round))])
        yield from count_statements(record, number, count)
    yield from turnout_statements(record, number)
    yield from next_steps(counts[-1], decision, vacant)
