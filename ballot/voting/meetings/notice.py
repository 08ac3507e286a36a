"""What the invitation to a meeting says of an item. `web/letters/notice.mjs` does the same for letters."""

from collections.abc import Iterable

from ..counting.list_rules import lists_of
from ..counting.traits import traits_of
from ..definitions.question import Question
from ..definitions.unopposed import Unopposed


def item_wording(
    title: str, text: str = "", questions: Iterable[Question] = (), unopposed: Iterable[Unopposed] = ()
) -> str:
    """The title, and below it all that members decide on: the wording of motions, and the names of candidates."""
    lines = [title, text]
    for question in questions:
        lines += [question.text if question.text != title else "", question.full_text or ""]
        lines += _candidate_lines(question)
    for office in unopposed:
        lines += [office.position if office.position != title else "", ", ".join(office.names)]
    return "\n".join(filter(None, lines))


def _candidate_lines(question: Question) -> list[str]:
    """Names the candidates in one line, or in one for each list."""
    traits = traits_of(question.method)
    if traits.has_lists:
        return [f"{entry.name}: {', '.join(entry.candidates)}" for entry in lists_of(question)]
    names = (name for at, name in enumerate(question.options) if at != question.rules.get("none_of_these"))
    return [] if traits.is_motion else [", ".join(names)]
