"""What the invitation to a meeting says of an item. `web/letters/notice.mjs` does the same for letters."""

from collections.abc import Iterable

from .counting.traits import traits_of
from .definitions.question import Question


def item_wording(title: str, text: str = "", questions: Iterable[Question] = ()) -> str:
    """The title, and below it all that members decide on: the wording of motions, and the names of candidates."""
    lines = [title, text]
    for question in questions:
        names = (name for at, name in enumerate(question.options) if at != question.rules.get("none_of_these"))
        lines += [question.text if question.text != title else "", question.full_text or ""]
        lines.append("" if traits_of(question.method).is_motion else ", ".join(names))
    return "\n".join(filter(None, lines))
