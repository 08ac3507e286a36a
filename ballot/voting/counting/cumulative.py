"""Cumulative voting: each voter has `max_choices` votes, and may give several to one candidate. The most votes win.

An answer names a candidate once for each vote, in ascending order: `[0, 0, 2]`. Votes may stay unused.
Rules: `seats`, and `per_candidate`, the most votes that one voter may give to one candidate.
"""

from collections.abc import Sequence

from ..definitions.question import DefinitionError, InvalidChoice, Question, rule_error
from .marks import Approval
from .method import MOST_POINTS, RuleKinds


def per_candidate(question: Question) -> int:
    """Returns the most votes that one ballot can give to one candidate."""
    return question.number("per_candidate", question.max_choices)


class Cumulative(Approval):
    def most_choices(self, question: Question) -> int:
        return MOST_POINTS

    def rules(self, question: Question) -> RuleKinds:
        return super().rules(question) | {"per_candidate": range(1, question.max_choices + 1)}

    def check_question(self, question: Question) -> None:
        for field in ("write_ins", "declared"):
            if getattr(question, field):
                detail = f"{question.method} takes no written names: everybody must be on the ballot"
                raise DefinitionError(detail, cause="not_for_method", field=f"/{field}")
        for rule in ("none_of_these", "abstention_ceiling"):
            if rule in question.rules:
                detail = f"{question.method} has no rule {rule!r}: its votes cannot be compared with a number of voters"
                raise rule_error(rule, "not_for_method", detail)
        super().check_question(question)

    def check_answer(self, question: Question, answer: Sequence[int]) -> None:
        if len(answer) > question.max_choices:
            raise InvalidChoice("more votes are given than allowed")
        if sorted(answer) != list(answer):
            raise InvalidChoice("the votes are not in ascending order")
        if answer and not (answer[0] >= 0 and answer[-1] < len(question.options)):
            raise InvalidChoice("an option is marked that does not exist")
        # In a sorted answer, a candidate with too many votes appears again that many places later.
        if any(map(int.__eq__, answer, answer[per_candidate(question) :])):
            raise InvalidChoice("a candidate has more votes than allowed")

    def longest_answer(self, question: Question) -> Sequence[int]:
        marks = [option for option in range(len(question.options)) for _ in range(per_candidate(question))]
        return marks[-question.max_choices :]
