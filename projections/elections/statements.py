"""The statements that were added to an election after its opening."""

from collections.abc import Sequence
from typing import Annotated

from msgspec import Struct
from msgspec.structs import replace

from ...ledger.format.entry import decode_map
from ...voting.definitions.definition import MAX_ABOUT
from ...voting.definitions.question import About, Question
from ...voting.descriptions import doc
from ..db.rows import Connection
from . import queries
from .corrections import CorrectionRow


class LateStatement(Struct, frozen=True):
    question: Annotated[int, doc("Its number on the ballot, from 0.")]
    option: Annotated[int, doc("The candidate's number in that question, from 0.")]
    text: str


async def late_statements(connection: Connection, corrections: Sequence[CorrectionRow]) -> list[LateStatement]:
    """Those in force. A correction has only the candidate's name, so the text is read from its entry."""
    newest: dict[tuple[int, int], int] = {}
    for row in corrections:
        if row.kind == "back_to_draft":
            newest.clear()
        elif row.kind == "statement":
            newest[row.question or 0, row.option or 0] = row.made_at
    found = []
    for candidate, index in sorted(newest.items()):
        if (entry := await queries.entry(connection, index)) and (text := decode_map(entry.public)["text"]):
            found.append(LateStatement(*candidate, text))
    return found


def with_statements(questions: Sequence[Question], statements: Sequence[LateStatement]) -> list[Question]:
    """For a new ballot, on which each statement follows the candidate's text, or replaces it if both are too long."""
    merged = list(questions)
    for statement in statements:
        question = merged[statement.question]
        about = list(question.about) or [About()] * len(question.options)
        both = "\n\n".join(filter(None, [about[statement.option].text, statement.text]))
        text = both if len(both) <= MAX_ABOUT else statement.text
        about[statement.option] = replace(about[statement.option], text=text)
        merged[statement.question] = replace(question, about=about)
    return merged
