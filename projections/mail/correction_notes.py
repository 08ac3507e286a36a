"""Adds to a letter what was corrected after the opening: the notice, withdrawals, and why the vote was given up."""

from collections.abc import Sequence

from ...mail.notices import Occasion
from ..elections.corrections import CorrectionRow, candidacies, in_force


def with_corrections(occasion: Occasion, corrections: Sequence[CorrectionRow]) -> Occasion:
    questions = occasion.draft.questions

    def candidates(kind: str) -> list[str]:
        """Where there are several questions, a name comes with its own."""
        return [
            f"{row.text} ({questions[row.question or 0].text})" if questions[1:] else row.text or ""
            for row in candidacies(corrections, kind)
        ]

    return occasion._replace(
        notice=in_force(corrections, "notice"),
        reason=in_force(corrections, "given_up"),
        withdrawn=candidates("withdrawn"),
        reinstated=candidates("reinstated"),
    )
