"""The English wording that version 0.4 offered to programs. `reports/statements/` has today's."""

from collections.abc import Iterator

from ..reports.catalogue import catalogue
from ..reports.statements.decision import explanations, verdict_statement
from ..reports.wording import lines_of, worded
from ..voting.seating.decision import Decision

PASSED_OVER = {
    "limit": "the limit for {} is reached",
    "reserved": "the remaining seats are reserved for {}",
    "other_office": "holds another office ({})",
    "declined": "declined",
    "ineligible": "is ineligible",
    "resigned": "resigned",
    "option_quorum": "too few prefer it to the default option",
    "default_option": "it does not beat the default option",
    "ratio": "it lacks its majority over the default option",
}
MOTIONS = {
    "carried": "Carried.",
    "not_carried": "Not carried.",
    "tied": "Tied: a casting vote is needed.",
    "no_quorum": "Not decided: there is no quorum.",
    "undecided": "Not decided: too many abstained.",
}


def decision_headline(decision: Decision) -> str:
    return worded(catalogue("en"), verdict_statement(None, decision))


def decision_details(decision: Decision) -> Iterator[str]:
    yield from lines_of(catalogue("en"), explanations(None, decision))
    if decision.reserves:
        yield catalogue("en")("decision.reserves", names=", ".join(decision.reserves))
