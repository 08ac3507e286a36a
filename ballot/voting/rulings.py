"""The rows of rulings as the input of a decision, and whether a new ruling fits the decision as it stands."""

from collections.abc import Iterable, Mapping
from contextlib import suppress

import msgspec

from . import tables as t
from .counting.seat_rules import candidates_of
from .counting.traits import traits_of
from .definitions.definition import Definition
from .further_rounds.rounds import FixedRules
from .seating.decision import Decision, Ruling
from .seating.decision_types import DEPARTURES, SEAT_KEEPING
from .state import View

NO_NEW_VOTE_ON_LISTS = "a seat that was won by a list goes to its next candidate, and never to a new vote"


def ruling_of(row: t.Ruling) -> Ruling:
    fields = {"question": row.question, "kind": row.kind, "new_vote": row.new_vote}
    names = {"candidates": msgspec.json.decode(row.candidates), "chosen": msgspec.json.decode(row.chosen)}
    return msgspec.convert(fields | names, Ruling)


def in_force(rows: Iterable[t.Ruling]) -> list[tuple[int, Ruling]]:
    """Each with the index of its entry."""
    return [(row.made_at, ruling_of(row)) for row in rows if not row.taken_back_us]


def fixed_rules_in(row: t.Round | None) -> FixedRules | None:
    return msgspec.json.decode(row.fixed_rules, type=FixedRules) if row and row.fixed_rules else None


def fixed_rules_of(view: View, election: bytes) -> FixedRules | None:
    return fixed_rules_in(view.get(t.Round, election))


class _Nominees(msgspec.Struct):
    nominees: list[str] = []


def yes_no_nominees(draft: bytes | None, fixed: FixedRules | None = None) -> dict[int, str]:
    """Whom the Yes/No questions elect, by their numbers. Without fixed rules, the opened draft says so."""
    names = fixed.nominees if fixed else []
    if not fixed and draft and b'"nominees":' in draft:
        with suppress(msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            names = msgspec.json.decode(draft, type=_Nominees).nominees
    return {number: name for number, name in enumerate(names) if name}


def nominees_of(definition: Definition, number: int, yes_no: Mapping[int, str] | None = None) -> list[str]:
    """Those of a question, or of an unopposed position, whose numbers follow those of the questions."""
    if (
        yes_no
        and number in yes_no
        and any(traits_of(question.method).is_motion for question in definition.questions[number : number + 1])
    ):
        return [yes_no[number]]
    if number < len(definition.questions):
        return list(candidates_of(definition.questions[number]).values())
    return (definition.unopposed or [])[number - len(definition.questions)].names


def misfit(ruling: Ruling, decision: Decision) -> str:
    """Why the ruling would have no effect. Empty if it fits."""
    if ruling.kind == "tie":
        return _tie_misfit(ruling, decision)
    if not decision.order or len(ruling.candidates) != 1 or ruling.chosen:
        return "it must name one candidate of an election, and choose nobody"
    [name] = ruling.candidates
    seat = next((seat for seat in decision.seats if seat.name == name), None)
    if any(gone.name == name and gone.reason in DEPARTURES for gone in decision.passed_over):
        return f"{name} is out already: take that ruling back first"
    if ruling.kind == "conceded" and not any(tie.can_be_conceded_by(name) for tie in decision.ties):
        return f"{name} is in no tie about terms or named seats"
    if ruling.new_vote and ruling.kind in SEAT_KEEPING:
        return "only a vacancy leads to a new vote"
    if ruling.new_vote and decision.lists:
        return NO_NEW_VOTE_ON_LISTS
    if seat is None and (ruling.kind in ("accepted", "resigned") or ruling.new_vote):
        return f"{name} holds no seat"
    if seat and seat.accepted and ruling.kind in ("accepted", "declined"):
        return f"{name} has accepted already, and can only resign"
    return ""


def _tie_misfit(ruling: Ruling, decision: Decision) -> str:
    if not (ties := decision.ties or list(filter(None, [decision.tie]))):
        return "there is no tie to decide"
    tie = next((tie for tie in ties if tie.decidable and set(tie.candidates) == set(ruling.candidates)), ties[0])
    if not tie.decidable:
        return "the question's rules let no ruling decide a tie: hold a further round"
    tied = tie.candidates
    if sorted(ruling.candidates) != sorted(tied) or not set() < set(ruling.chosen) < set(tied):
        return f"it must name all who are tied, and choose some of them: {', '.join(tied)}"
    return ""
