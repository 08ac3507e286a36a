"""By-elections: votes of a meeting that fill seats which an earlier item left open."""

from collections.abc import Iterable

from ...ledger.format.base64url import b64, unb64
from ..definitions.question import Question
from ..definitions.unopposed import Unopposed, Vacancy
from ..seating.decision_types import Decision
from ..vote_links import Lineage


def by_elections(decision: Decision, lineage: Lineage) -> list[str]:
    """Lists the ids of the by-elections that were called after any round of this decision."""
    return [b64(vote) for link in decision.rounds for vote in lineage.by_elections(unb64(link.election), link.question)]


def seats_offered(questions: Iterable[Question], unopposed: Iterable[Unopposed], vacancies: Iterable[Vacancy]) -> int:
    """Counts the seats that a by-election takes over. Those that it fails to fill are then its own vacancies."""
    contested = sum(question.seats for question in questions)
    return contested + sum(len(office.names) for office in unopposed) + sum(vacancy.seats for vacancy in vacancies)
