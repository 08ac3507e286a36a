"""Drafts the questions of a further round: the announced ones (`.next_round`), or as the organiser plans them."""

import unicodedata
from collections.abc import Mapping, Sequence

from msgspec import UNSET
from msgspec.structs import replace

from ..counting.result_types import CountDocument
from ..counting.seat_rules import FurtherRound, candidates_of, further_rounds_of, terms_of
from ..counting.traits import traits_of
from ..definitions.definition import MAX_TITLE, Definition, as_title
from ..definitions.language import Language
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import About, Question
from ..seating.contest import Contest
from ..seating.decision_types import DEPARTURES, Decision, OpenTie, Seat
from ..seating.first_edition.seating import obstacle
from ..seating.runoff import advancing
from .next_round import UNDECIDED as UNDECIDED
from .next_round import (
    all_limits,
    announced_field,
    ballot_for,
    can_continue,
    needs_new_candidates,
    seats_at_stake,
    standing_in,
    with_newcomers,
)

_OUT = (*DEPARTURES, "other_office")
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
NUMBERED: dict[Language, str] = {
    "en": "round {}",
    "de": "{}. Wahlgang",
    "fr": "{}e tour",
    "es": "vuelta {}",
    "it": "turno {}",
    "pt": "volta {}",
    "nl": "ronde {}",
    "pl": "tura {}",
    "uk": "тур {}",
    "tr": "{}. tur",
    "ar": "الجولة {}",
    "zh": "第{}轮",
}


def next_question(
    counts: Sequence[Contest], decision: Decision, plan: FurtherRound | None, nominated: Mapping[str, Sequence[str]]
) -> Question | None:
    """None if the contest needs no round, or nobody would stand. `nominated` has the limits of each new candidate."""
    if not can_continue(counts, decision):
        return None
    if needs_new_candidates(decision) and not (nominated or _recalls_those_without_votes(decision, plan)):
        return None
    latest = counts[-1]
    if traits_of(latest.question.method).is_motion:
        return ballot_for(counts, decision, [])
    field = _planned_field(counts, decision, plan) if plan else announced_field(counts, decision)
    if not (names := list(dict.fromkeys([*field, *nominated]))):
        return None
    return ballot_for(with_newcomers(counts, nominated), decision, names, plan)


def with_late_statements(question: Question, earlier: Question) -> Question:
    """Adds the statements of the `earlier` question, which also has those that came after its opening."""
    about = {name: text for own in (question, earlier) for name, text in zip(own.options, own.about, strict=False)}
    return replace(question, about=[about.get(name, About()) for name in question.options] if about else [])


def _recalls_those_without_votes(decision: Decision, plan: FurtherRound | None) -> bool:
    """Somebody who merely got no vote was not rejected, and stands again if everybody does."""
    return plan is not None and plan.field == "all" and any(gap.reason == "no_votes" for gap in decision.unfilled)


def _planned_field(counts: Sequence[Contest], decision: Decision, plan: FurtherRound) -> list[str]:
    """After a tie it is between those who were tied, unless all stand again."""
    if not seats_at_stake(decision) or (plan.field != "all" and decision.verdict == "tied" and decision.runoff):
        return announced_field(counts, decision)
    latest = counts[-1]
    announced = next(iter(further_rounds_of(latest.question)), FurtherRound())
    if (
        (plan.field, plan.best) == (announced.field, announced.best)
        and decision.verdict in UNDECIDED
        and decision.runoff
    ):
        return announced_field(counts, decision)  # A ruling may have given its last place.
    if plan.field == "all":
        return [name for name in standing_in(counts) if name in decision.eligible]
    names = {option: name for option, name in candidates_of(latest.question).items() if name in decision.eligible}
    return [names[option] for option in sorted(advancing(latest.result, set(names), decision.open_seats, plan))]


def with_field(
    counts: Sequence[Contest], decision: Decision, earlier: Sequence[Decision], one_office: OneOffice
) -> Decision:
    """Adds `eligible` and `runoff` to a decision of the first edition. The offices decided `earlier` come first."""
    latest, holders = counts[-1], {seat.name for seat in decision.seats}
    if traits_of(latest.question.method).is_motion:
        return decision
    officers = {person_of(one_office, seat.name) for other in earlier for seat in other.seats} - {None}
    out = holders | {passed.name for passed in decision.passed_over if passed.reason in _OUT}
    for contest in counts:
        withdrawn = contest.result["withdrawn"]["options"] if "withdrawn" in contest.result else ()
        out |= {contest.question.candidates[option] for option in withdrawn}
    limits, seats = all_limits(counts), len(holders) + decision.open_seats
    eligible = [
        name
        for name in standing_in(counts)
        if name not in out
        and person_of(one_office, name) not in officers
        and not obstacle(name, holders, limits, seats)
    ]
    decision = replace(decision, eligible=eligible)
    tied = {*decision.tie.candidates, *(() if decision.by_ruling else _tied_in_count(latest))} if decision.tie else ()
    runoff, plan = [name for name in eligible if name in tied], next(iter(further_rounds_of(latest.question)), None)
    if len(runoff) <= decision.open_seats or (plan and plan.field == "all"):
        runoff = _planned_field(counts[-1:], decision, plan or FurtherRound())
    return replace(decision, runoff=runoff)


def further_round(
    questions: Sequence[Question],
    tally: CountDocument,
    decisions: Sequence[Decision],
    plan: FurtherRound | None = None,
    nominated: Mapping[int, Sequence[str]] | None = None,
    one_office: OneOffice = False,
) -> list[Question]:
    """After one round. `plan` replaces the rules' next round. `nominated` has new candidates, by question."""
    again = []
    for number, (question, result, decision) in enumerate(zip(questions, tally["questions"], decisions, strict=True)):
        counts, new = [Contest(question, result, ())], dict.fromkeys((nominated or {}).get(number, ()), ())
        has_field = decision.unfilled or decision.runoff
        completed = decision if has_field else with_field(counts, decision, decisions[:number], one_office)
        again.append(next_question(counts, completed, plan, new))
    return [question for question in again if question]


def second_round(questions: Sequence[Question], tally: CountDocument, best: int | None = None) -> list[Question]:
    """By the count alone. Empty if there is nothing left to decide. `best`: so many go on, but more than there are
    open seats.
    """
    unplanned = [replace(own, rules={k: v for k, v in own.rules.items() if k != "further_rounds"}) for own in questions]
    decisions = [_as_counted(Contest(*counted, ())) for counted in zip(questions, tally["questions"], strict=True)]
    return further_round(unplanned, tally, decisions, FurtherRound(best=best or UNSET))


def _as_counted(contest: Contest) -> Decision:
    question, result = contest.question, contest.result
    if traits_of(question.method).is_motion or result.get("verdict") not in UNDECIDED:
        return Decision(verdict="nobody")
    terms = iter(terms_of(question))
    seats = [Seat(question.candidates[winner], next(terms, None)) for winner in result["winners"]]
    open_seats = question.seats - len(seats)
    tie = OpenTie(sorted(_tied_in_count(contest)), open_seats, decidable=False)
    return Decision(verdict=result["verdict"], seats=seats, open_seats=open_seats, tie=tie)


def leaves_seat_open(tally: bytes) -> bool:
    """A count is a document, which has one spelling, and no bare quote in a text. So it need not be decoded."""
    return any(f'"verdict":"{verdict}"'.encode() in tally for verdict in UNDECIDED)


def may_have_further_round(definition: Definition, tally: bytes, rulings: int) -> bool:
    """Rules and rulings can keep a seat open that the count has filled."""
    has_rules = definition.decision_rules or definition.one_office or definition.needs_quorum
    return bool(has_rules or rulings) or leaves_seat_open(tally)


def second_title(title: str, language: Language, number: int = 2) -> str:
    """The title of the round with this `number`, from that of an earlier one.

    >>> second_title("Vorstand 2027", "de")
    'Vorstand 2027: zweiter Wahlgang'
    >>> second_title(second_title("Who shall chair?", "en"), "en")
    'Who shall chair? (second round)'
    >>> second_title(second_title("Vorstand 2027: zweiter Wahlgang", "de", 3), "de", 4)
    'Vorstand 2027: 4. Wahlgang'
    """
    name = _round_names(language, number)[-1]
    first = _first_title(title, language, number)
    is_sentence = unicodedata.category(first[-1:] or " ") in ("Po", "Pe")
    ending = f" ({name})" if is_sentence or language == "fr" else f": {name}"
    return title if len(first + ending) > MAX_TITLE else first + ending


def round_title(
    title: str, language: Language, number: int, earlier: Sequence[Question], questions: Sequence[Question]
) -> str:
    """Returns the `second_title` of a round that asks only these `questions` of the `earlier` ones.

    A title that names a question which is not asked again gives way to the first question that is.
    """
    first = _first_title(title, language, number)
    texts = [question.text for question in questions]
    is_left_out = any(as_title(question.text) == first for question in earlier if question.text not in texts)
    return second_title(as_title(texts[0]) if is_left_out else title, language, number)


def _round_names(language: Language, last: int) -> list[str]:
    return [NAME[language], *(NUMBERED[language].format(number) for number in range(3, last + 1))]


def _first_title(title: str, language: Language, number: int) -> str:
    for name in _round_names(language, number):
        title = title.removesuffix(f" ({name})").removesuffix(f": {name}")
    return title


def _tied_in_count(contest: Contest) -> set[str]:
    ties = [entry["tie"] for entry in contest.result["rounds"] if "tie" in entry]
    return {contest.question.candidates[at] for tie in ties if tie["broken_by"] == "open" for at in tie["options"]}
