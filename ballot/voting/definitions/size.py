"""How many candidates a question and a whole ballot may have."""

from collections.abc import Sequence

from ..counting.traits import traits_of
from .question import DefinitionError, Question

MAX_OPTIONS = 200
MAX_LIST_PEOPLE = 1000
"""The limit for all lists of a question together. The lists themselves may be `MAX_OPTIONS`."""
MAX_FIGURES = 200_000
"""The limit for the numbers in a result, which must fit into one entry."""
LONG_LISTS_SINCE = 9


def check_size(question: Question) -> None:
    """Raises DefinitionError for a question without options, or with too many."""
    if not (traits_of(question.method).has_lists and question.options):
        check_count(len(question.candidates) if question.options else 0)
        return
    check_count(len(question.options), MAX_LIST_PEOPLE, "people on its lists")
    if question.list_names:
        check_count(len(question.list_names), MAX_OPTIONS, "lists")


def check_count(count: int, limit: int = MAX_OPTIONS, entries: str = "options") -> None:
    if not 1 <= count <= limit:
        detail = f"a question has 1 to {limit} {entries}, not {count}"
        raise DefinitionError(detail, cause="number_of_options", field="/options", values={"limit": limit})


def check_figures(questions: Sequence[Question]) -> None:
    """Raises DefinitionError if the result could become too large."""
    if (figures := sum(map(_figures, questions))) > MAX_FIGURES:
        detail = f"the squares of their numbers may add up to {MAX_FIGURES}, not {figures}"
        raise DefinitionError(
            f"the questions have too many options together for one count: {detail}",
            cause="count_too_large",
            field="/questions",
        )


def _figures(question: Question) -> int:
    """Estimates the numbers in its result. Lists are counted in one round, others in up to one for each candidate."""
    size = len(question.candidates)
    return size if traits_of(question.method).has_lists else size**2


def exceeds_legacy_limits(sizes: Sequence[int]) -> bool:
    """Tells whether questions with so many candidates and lists need `LONG_LISTS_SINCE`."""
    return max(sizes, default=0) > MAX_OPTIONS or sum(size**2 for size in sizes) > MAX_FIGURES


def has_long_lists(questions: Sequence[Question]) -> bool:
    """Tells the same of questions that have passed the checks above."""
    return exceeds_legacy_limits([len(question.candidates) for question in questions])
