"""The opening records that the current seating rules apply, and which contests a further round continues.

`RulesFixed` takes the place of `RollFrozen`. An audit of version 0.4 therefore never sees such an election open, and
names no winners by its own rules. Voters' programs read only the opening and the definition, which keep their form.
"""

from typing import Annotated

import msgspec
from msgspec import Meta

from ...ledger.format.entry import Entry
from .. import tables as t
from ..counting.traits import traits_of
from ..definitions.definition import MAX_OPTIONS, MAX_QUESTIONS, Definition
from ..further_rounds.rounds import FixedRules, continues
from ..rulings import fixed_rules_of
from ..state import Put, View, put
from .book import Changes, Violation, change, definition_of, election_of, rule
from .corrections import OpeningTakenBack
from .messages import Cause, Name
from .opening import ElectionOpened, RollFrozen
from .topic import Topic
from .withdrawals import Position

TOPIC = Topic(
    findings={"ballots": "RulesFixedWrongly", "count": "RoundNotDue RuledDuringRound"},
    refusals={"RoundRunning": (409, "A further round is under way")},
)


@TOPIC.event(Cause.NODE, RollFrozen.when, correction=None, since=6)
class RulesFixed(RollFrozen, frozen=True, kw_only=True):
    """Freezes the roll of an election that the second edition of the seating rules decides.

    `continues`: for each question of a further round, its number in the round before. `respelled`: a question, with a
    candidate's earlier and present name. `nominees`: for each question, on whom it is a Yes/No vote, or "".
    `across_meeting`: "one office each" holds across all votes of its meeting that say so.
    """

    continues: Annotated[list[Position], Meta(max_length=MAX_QUESTIONS)]
    respelled: Annotated[list[tuple[Position, tuple[Name, Name]]], Meta(max_length=MAX_OPTIONS)]
    nominees: Annotated[list[Name], Meta(max_length=MAX_QUESTIONS)]
    across_meeting: bool


def _wrong(detail: str) -> Violation:
    return Violation("RulesFixedWrongly", detail, refusal="BadDefinition")


@rule()
def the_fixed_rules_fit_the_definition(view: View, event: ElectionOpened, now_us: int) -> None:
    if (fixed := fixed_rules_of(view, event.election)) is None:
        return
    definition = definition_of(event.definition)
    if len(fixed.continues) != (len(definition.questions) if definition.first_round else 0):
        raise _wrong("each question of a further round must continue one of the round before")
    motions = [number for number, question in enumerate(definition.questions) if traits_of(question.method).is_motion]
    if any(name and number not in motions for number, name in enumerate(fixed.nominees)):
        raise _wrong("only a Yes/No question has a nominee")
    if fixed.across_meeting and not (definition.meeting and definition.one_office):
        raise _wrong("this is no vote of a meeting with one office each")


@rule()
def a_round_continues_contests_of_the_round_before(view: View, event: ElectionOpened, now_us: int) -> None:
    definition, fixed = definition_of(event.definition), fixed_rules_of(view, event.election)
    if not (named := bytes.fromhex(definition.first_round or "")):
        return
    if fixed is None:
        if fixed_rules_of(view, named):
            raise _wrong("this round does not say which questions it continues: draft it again")
        return
    require_continuing(definition, fixed, definition_of(election_of(view, named).definition))


def require_continuing(definition: Definition, fixed: FixedRules, earlier: Definition) -> None:
    """Raises Violation unless this round can continue the `earlier` one."""
    if not continues(definition, earlier):
        raise _wrong("a further round needs the voting codes and the code file of the round before")
    numbers = set(fixed.continues).intersection(range(len(earlier.questions)))
    if not len(numbers) == len(fixed.continues) == len(definition.questions):
        raise _wrong("each question of a further round must continue another one of the round before")
    for question, number in zip(definition.questions, fixed.continues, strict=True):
        if (traits_of(question.method).is_motion) != (traits_of(earlier.questions[number].method).is_motion):
            raise _wrong("a motion cannot continue an election, nor an election a motion")
        if traits_of(question.method).has_lists or traits_of(earlier.questions[number].method).has_lists:
            raise _wrong("an election by lists has no further round, and cannot be one: hold a new election")


@change
def rules_fixed(event: RulesFixed, entry: Entry) -> Changes:
    fixed = msgspec.json.encode(FixedRules(event.continues, event.respelled, event.nominees, event.across_meeting))
    yield put(t.Round, event.election, fixed_rules=fixed, across_meeting=event.across_meeting)


@change
def round_opened(event: ElectionOpened, entry: Entry) -> Changes:
    if named := bytes.fromhex(definition_of(event.definition).first_round or ""):
        yield put(t.Round, event.election, first_round=named)
        yield put(t.Round, named, next_round=event.election)


@change
def rules_unfixed(event: OpeningTakenBack, entry: Entry) -> Changes:
    yield Put(t.Round.table, (event.election,), dict.fromkeys(("first_round", "fixed_rules", "across_meeting")))
