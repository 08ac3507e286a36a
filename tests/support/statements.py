"""Statements about results as sentences, and as the JavaScript port makes them."""

from base64 import b64encode

import msgspec
from msgspec.structs import replace

from ballot.reports.catalogue import catalogue
from ballot.reports.record import record_of_count
from ballot.reports.statements import statements_of
from ballot.reports.statements.decision import explanations, verdict_statement
from ballot.reports.statements.model import headline, only
from ballot.reports.wording import lines_of, worded
from tests.support import node


def record_of(question, result, **facts):
    return replace(record_of_count([question], {"questions": [result]}), **facts)


def sentences(record, *kinds, language="en"):
    """The statements about the first question that have one of these roles or topics."""
    return lines_of(catalogue(language), only(statements_of(record, 0), *kinds))


def headline_of(question, result):
    return worded(catalogue("en"), headline(statements_of(record_of(question, result), 0)))


def text_of(question, result):
    """Joins all statements about a question, in English."""
    return " ".join(lines_of(catalogue("en"), statements_of(record_of(question, result), 0)))


def decision_sentences(words, question, decision, rounds=()):
    return lines_of(words, [verdict_statement(question, decision), *explanations(question, decision, rounds)])


def ported(records, languages=("en",)):
    """For each record, the port's `statements` on all its subjects, and their `texts` by language."""
    found = node.run("tests/support/statements.mjs", *languages, data=msgspec.json.encode(records).decode())
    assert len(found) == len(records), found
    return found


def page_sentences(records, *kinds):
    return [
        [
            text
            for statement, text in zip(port["statements"], port["texts"]["en"], strict=True)
            if {statement["role"], statement["topic"]} & set(kinds)
        ]
        for port in ported(records)
    ]


def checked(export):
    """What the check page makes of each counted election, by its id. See `ported`."""
    records = node.run("tests/support/checked.mjs", data=b64encode(export).decode())
    return {
        bytes.fromhex(record["audited"]["election"]): port
        for record, port in zip(records, ported(records), strict=True)
    }
