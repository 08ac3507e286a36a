"""What statements call options, seats and majorities."""

from collections.abc import Iterable
from decimal import Decimal

from ...voting.counting.conditions import none_of
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.further_rounds.lone_candidate import is_yes_no
from .model import Enumeration, Phrase, RequiredShare, Value, listed, phrase

USUAL_NONE = "None of these"
USUAL_ANSWERS = {"Yes", "No", "Abstain"}


def for_subject(key: str, question: Question | None) -> str:
    """The key of a message that differs for people, who are elected, and things, which are chosen."""
    return f"{key}.things" if question and question.rules.get("things") else key


def for_unit(key: str, has_shares: bool) -> str:
    """The key of a message that speaks of either votes or shares."""
    return f"{key}.shares" if has_shares else key


def totals_are_shares(question: Question, has_shares: bool) -> bool:
    """Tells whether a candidate's total is a number of shares. Where votes can be heaped, each share gives several."""
    return has_shares and not traits_of(question.method).repeats_marks


def option_name(question: Question, option: int) -> Value:
    """Labels an option as an answer. The product's own words are translated, and all others stay as written."""
    if is_yes_no(question) and option == 0:
        return phrase("answer.yes_for", name=question.options[0])
    return _name_in_sentence(question, option)


def _name_in_sentence(question: Question, option: int) -> Value:
    if option == question.other:
        return phrase("charts.other")
    if option == none_of(question):
        return none_label(question)
    name = question.candidates[option]
    is_usual = traits_of(question.method).is_motion and USUAL_ANSWERS.issuperset(question.options)
    return phrase(f"answer.{name}") if is_usual else name


def option_list(question: Question, options: Iterable[int]) -> Enumeration:
    return listed(_name_in_sentence(question, option) for option in options)


def none_label(question: Question | None) -> Value:
    if question and is_yes_no(question):
        return phrase("answer.No")
    label = question.options[option] if question and (option := none_of(question)) is not None else USUAL_NONE
    return phrase("rule.none") if label == USUAL_NONE else label


def bracketed(text: Value, detail: Value | None) -> Value:
    return text if detail is None else phrase("charts.bracketed", text=text, detail=detail)


def requirement(needs: str | int, of: str, in_meeting: bool) -> Phrase:
    """A condition with its base, such as "more than half of the votes present"."""
    if isinstance(needs, int):
        return phrase("condition.number", number=needs)
    base = {"yes_no": "counted", "roll": "present" if in_meeting else "roll"}.get(of, of)
    return phrase(f"condition.of.{base}", needs=RequiredShare(needs))


def votes_of(figure: float | str | Decimal, decimals: int = 0) -> int | float:
    """A figure of a count as a number. A count has weights without their point."""
    votes = Decimal(str(figure)).scaleb(-decimals)
    return int(votes) if votes == int(votes) else float(votes)


def shortened(figure: float | str | Decimal, decimals: int) -> int | float:
    """Cuts off the further decimals that a transfer leaves, for which a sentence has no room."""
    return votes_of(int(Decimal(str(figure)).scaleb(decimals)), decimals)
