"""The questions of a second round: for the seats that stayed open for want of a majority, or after a tie.

It is between the best: two for each open seat, and whoever is level with the last of them. After a tie it is between
those who were tied. The most votes then win, so it has no `needs`. Nobody new can be written in.
"""

import unicodedata
from collections.abc import Sequence
from decimal import Decimal

from msgspec.structs import replace

from ..definitions.definition import MAX_TITLE
from ..definitions.language import Language
from ..definitions.question import About, Question
from . import METHODS
from .conditions import none_of
from .method import Form, seats_of
from .result_types import CountDocument, Result

UNDECIDED = ("no_majority", "tied")
_NOT_AGAIN = ("needs", "of", "seats", "none_of_these", "drop_in_round_1", "max_skipped_ranks")
NAME: dict[Language, str] = {
    "en": "second round",
    "de": "zweiter Wahlgang",
    "fr": "second tour",
    "es": "segunda vuelta",
    "it": "secondo turno",
    "pt": "segunda volta",
    "nl": "tweede ronde",
    "pl": "druga tura",
    "uk": "другий тур",
    "tr": "ikinci tur",
    "ar": "الجولة الثانية",
    "zh": "第二轮",
}


def second_round(questions: Sequence[Question], tally: CountDocument, best: int | None = None) -> list[Question]:
    """Empty if there is nothing left to decide. `best`: so many go on, but more than there are open seats."""
    counted = zip(questions, tally["questions"], strict=True)
    again = [_again(question, result, best) for question, result in counted if result.get("verdict") in UNDECIDED]
    return [question for question in again if len(question.options) > ("none_of_these" in question.rules)]


def leaves_seat_open(tally: bytes) -> bool:
    """A count is a document, which has one spelling, and no bare quote in a text. So it need not be decoded."""
    return any(f'"verdict":"{verdict}"'.encode() in tally for verdict in UNDECIDED)


def second_title(title: str, language: Language) -> str:
    """
    >>> second_title("Vorstand 2027", "de")
    'Vorstand 2027: zweiter Wahlgang'
    >>> second_title(second_title("Who shall chair?", "en"), "en")
    'Who shall chair? (second round)'
    """
    is_sentence = unicodedata.category(title[-1:] or " ") in ("Po", "Pe")
    ending = f" ({NAME[language]})" if is_sentence else f": {NAME[language]}"
    return title if title.endswith(ending) or len(title + ending) > MAX_TITLE else title + ending


def _again(question: Question, result: Result, best: int | None) -> Question:
    seats, none = seats_of(question) - len(result["winners"]), none_of(question)
    others = set(range(len(question.candidates))) - {*result["winners"], none, question.other}
    others.discard(question.rules.get("drop_in_round_1"))
    going = _tied(result) & others if result["verdict"] == "tied" else set()
    if len(going) <= seats:
        going = _best(result, others, max(best or 2 * seats, seats + 1))
    options = sorted(going) + ([] if none is None else [none])
    rules = {name: value for name, value in question.rules.items() if name not in _NOT_AGAIN}
    if min(seats, len(going)) > 1:
        rules["seats"] = min(seats, len(going))
    if none is not None:
        rules["none_of_these"] = len(going)
    about = question.about + [About()] * len(question.declared)
    return replace(
        question,
        options=[question.candidates[option] for option in options],
        max_choices=_choices(question, seats, len(options)),
        rules=rules,
        write_ins=0,
        declared=[],
        about=[about[option] for option in options] if question.about else [],
    )


def _tied(result: Result) -> set[int]:
    ties = [entry["tie"] for entry in result["rounds"] if "tie" in entry]
    return {option for tie in ties if tie["broken_by"] == "open" for option in tie["options"]}


def _best(result: Result, options: set[int], places: int) -> set[int]:
    """By the last round that had more of them than there are places: no elimination by lot keeps anybody out."""
    rounds = [
        {int(option): Decimal(votes) for option, votes in entry["votes"].items() if int(option) in options}
        for entry in result["rounds"]
    ]
    votes = next((one for one in reversed(rounds) if len(one) > places), rounds[0])
    least = min(sorted(votes.values())[-places:], default=0)
    return {option for option in votes if votes[option] >= least}


def _choices(question: Question, seats: int, options: int) -> int:
    """Where a voter had a mark for each seat, that stays so."""
    if METHODS[question.method].form is not Form.LIST:
        return options
    is_by_seats = question.method == "approval" and question.max_choices == seats_of(question)
    return min(seats if is_by_seats else question.max_choices, options)
