"""Contests and candidates as a draft holds them. Rules refer to ids, so every text is only a label."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import count
from typing import Annotated, Any, Literal, NamedTuple

import msgspec
from msgspec import UNSET, Meta, UnsetType
from msgspec.structs import replace

from ..counting.list_rules import lists_of
from ..counting.seat_rules import SeatLimit, is_about_things, limits_of, read_rule, seat_names_of
from ..counting.traits import traits_of
from ..definitions.definition import MAX_OPTIONS, MAX_QUESTIONS
from ..definitions.question import DefinitionError, Question, Rules

MAX_DETAILS, MAX_DETAIL = 8, 90
MAX_SUPPORTERS = 1000
TICKED = "yes"
NAME = "{name}"
"""Stands for the nominee in the wording of a Yes/No question."""
NUMBERED_RULES = ("none_of_these", "drop_in_round_1")
"""In a question these rules hold the number of an option. All other rules hold names."""
ANSWER_RULES = (*NUMBERED_RULES, "default_option")
"""The options that these rules name are answers, not people."""

Key = Annotated[str, Meta(max_length=MAX_DETAIL)]
Seats = Annotated[int, Meta(ge=0, le=MAX_OPTIONS)]
UnopposedRule = Literal["elected", "yes_no"]
IfUnopposed = Literal["elected", "yes_no", "ballot"]


class Detail(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Something that nominees are asked, such as their employer. The answer may stay empty.

    `at_most`: how many with the same answer may sit on the body; 0 for no limit. `sitting`: the answers of those who
    stay on it. `at_least`: the answer is "yes" or empty, and this many seats are reserved for those who say yes.
    `unfilled`: with "release", others get a reserved seat that nobody can fill. `id`: by default the label. Send the
    earlier label as `id` when you reword it.
    """

    label: str
    at_most: Seats = 0
    sitting: Annotated[list[str], Meta(max_length=MAX_OPTIONS)] = []
    at_least: Seats = 0
    unfilled: Literal["release"] | UnsetType = UNSET
    id: Key | UnsetType = UNSET

    @property
    def key(self) -> str:
        return self.id or self.label


Details = Annotated[list[Detail], Meta(max_length=MAX_DETAILS)]


class YesNo(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What is special about the Yes/No question on an unopposed nominee. In `text`, `{name}` is the nominee."""

    text: str | UnsetType = UNSET
    options: list[str] | UnsetType = UNSET
    rules: Rules | UnsetType = UNSET
    full_text: str | UnsetType = UNSET
    groups: list[str] | UnsetType = UNSET


class DraftCandidate(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A candidate, or an answer such as "Yes". The `id` is unique within the contest, and is given if it is left out.

    Candidates with the same `person` are one person; if it is left out, those with the same name are. `declared`: not
    on the ballot, but counted by name if written in. `nominated`: `id` is that of a nomination, which has the name, the
    statement and the photo. Accepted nominees stand whether or not they are listed. `earlier_name`: in a further
    round, the name in the round before. `details`: the answers to the contest's details, by their ids.
    """

    name: str = ""
    id: Key = ""
    person: Key = ""
    statement: str = ""
    link: str = ""
    photo: str = ""
    declared: bool = False
    nominated: bool = False
    earlier_name: str = ""
    yes_no: YesNo = YesNo()
    details: Annotated[dict[Key, Key], Meta(max_length=MAX_DETAILS)] = {}


class NomineeEdit(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What the ballot shows in place of this `version` of a nomination. It lapses when the nomination is changed."""

    version: int
    name: str | UnsetType = UNSET
    statement: str | UnsetType = UNSET
    photo: str | UnsetType = UNSET


class NominationTerms(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """`title`: the name of the position, if that is not the contest's text. `yes_no` holds for all of its nominees.

    `edits`: by the id of the nomination.
    """

    title: str = ""
    details: Details = []
    yes_no: YesNo = YesNo()
    edits: dict[Key, NomineeEdit] = {}


class DraftContest(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """One thing to decide. It has the fields of a question, but its `rules` refer to candidates by id.

    `method`: by default `irv` for one seat and `stv` for more. `max_choices`: 0 for as many as the method allows;
    `cumulative` and `open_list` require it, as the number of each voter's votes.
    `nominations`: it takes nominations. `unopposed`: its candidates take the seats without a vote, and other seats stay
    vacant. `continues`: the number of a question of the earlier round. `nominee`: a motion elects this person.
    `details`: for a contest without nominations, what limits need to know about its candidates.

    `if_unopposed`: if there are seats for all its candidates, each faces a `yes_no` vote, is `elected` without one, or
    stands on the ordinary `ballot`. Other seats stay vacant. If it is left out, the ballot is ordinary, and needs a
    candidate for each seat. With `nominations`, the call's rule applies instead. `yes_no`: with `if_unopposed`, what
    is special about all of its Yes/No votes.

    A cap that lists nobody stays off the ballot. `unstated_limits`: in a further round, the names of the caps that no
    earlier ballot had. These, and those that follow from `details`, join the ballot once they could be exceeded.
    """

    text: str
    method: str = ""
    candidates: Annotated[list[DraftCandidate], Meta(max_length=MAX_OPTIONS)] = []
    id: Key = ""
    max_choices: int = 0
    rules: Rules = {}
    grades: list[str] = []
    write_ins: int = 0
    full_text: str = ""
    shuffle: bool = False
    groups: list[str] = []
    nominations: NominationTerms | None = None
    unopposed: bool = False
    continues: Annotated[int, Meta(ge=0, lt=MAX_QUESTIONS)] | None = None
    nominee: str = ""
    details: Details = []
    if_unopposed: IfUnopposed | None = None
    yes_no: YesNo | None = None
    unstated_limits: list[str] | None = None

    @property
    def limits(self) -> list[SeatLimit]:
        return limits_of(as_question(self.rules))

    @property
    def has_empty_cap(self) -> bool:
        return any(map(is_empty_cap, self.limits))

    @property
    def seats(self) -> int:
        return as_question(self.rules).seats

    @property
    def terms(self) -> NominationTerms:
        if self.nominations:
            return self.nominations
        terms = NominationTerms(details=self.details)
        return replace(terms, yes_no=self.yes_no) if self.yes_no else terms

    @property
    def title(self) -> str:
        return self.terms.title or self.text

    @property
    def seat_names(self) -> list[str]:
        return seat_names_of(as_question(self.rules))

    @property
    def is_about_things(self) -> bool:
        return is_about_things(as_question(self.rules))

    @property
    def has_lists(self) -> bool:
        return traits_of(self.method).has_lists

    def is_person(self, candidate: DraftCandidate) -> bool:
        return not traits_of(self.method).is_motion and candidate.id not in map(self.rules.get, ANSWER_RULES)


Contests = Annotated[list[DraftContest], Meta(max_length=2 * MAX_QUESTIONS)]
SHARED_FIELDS = ("text", "method", "grades", "write_ins", "full_text", "shuffle", "groups")
"""These mean the same in a contest and in a question."""


class QuestionIds(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The contest of a question, and the candidate of each option and declared name; "" for a new one.

    `nominee`: the candidate on whom a Yes/No question votes.
    """

    contest: Key = ""
    candidates: list[Key] = []
    nominee: Key = ""


class Nominee(NamedTuple):
    """`person` is empty for somebody who was never on the roll. `details` are those in force, by their keys.

    `was_declared`: she has been told that she is elected without a vote. `is_erased`: she was accepted, and the texts
    of her nomination are gone.
    """

    id: str
    name: str
    person: str = ""
    statement: str = ""
    photo: str = ""
    details: Mapping[str, str] = {}
    is_accepted: bool = True
    version: int = 0
    was_declared: bool = False
    is_erased: bool = False


class EarlierRules(NamedTuple):
    """Who is unopposed follows the rules of version 0.5. It found these names `elsewhere` in the meeting."""

    elsewhere: frozenset[str] = frozenset()


class Nominations(NamedTuple):
    """What a call has brought: the `nominees` of each contest that it announces, by the contest's id.

    `elsewhere`: the names that stand in other votes of a meeting with one office each. `people`: the id of each name
    in that meeting whose bearer is known. `earlier_rules`: the ballot keeps the rules of version 0.5.
    """

    nominees: Mapping[str, Sequence[Nominee]]
    unopposed: UnopposedRule
    is_closed: bool = True
    is_confirmed: bool = True
    elsewhere: frozenset[str] = frozenset()
    people: Mapping[str, str] = {}
    earlier_rules: EarlierRules | None = None

    def accepted(self, contest: DraftContest) -> list[Nominee]:
        return [nominee for nominee in self.nominees.get(contest.id, ()) if nominee.is_accepted]

    def is_ready(self, contest: DraftContest) -> bool:
        """Whether it is known who stands."""
        return not contest.nominations or (self.is_closed and contest.id in self.nominees)

    def rule_for(self, contest: DraftContest) -> IfUnopposed | None:
        """What happens if there are seats for all its candidates. None if its ballot is taken as it is."""
        if contest.nominations:
            return self.unopposed
        if contest.unopposed:
            return "elected"
        elects_people = not traits_of(contest.method).is_motion and not contest.is_about_things
        return contest.if_unopposed if elects_people and contest.continues is None else None


NO_NOMINATIONS = Nominations({}, "elected", is_closed=False, is_confirmed=False)


def as_question(rules: Rules) -> Question:
    """For the functions that read a question's rules."""
    return Question("", "", [], 0, rules)


def with_seats(contest: DraftContest, seats: int) -> DraftContest:
    rules = {rule: value for rule, value in contest.rules.items() if rule != "seats"}
    return replace(contest, rules=rules | ({"seats": seats} if seats != 1 else {}))


def is_empty_cap(limit: SeatLimit) -> bool:
    return limit.at_most is not UNSET and not (limit.candidates or limit.at_least)


def with_limits(contest: DraftContest, limits: Sequence[SeatLimit]) -> DraftContest:
    rules = {rule: value for rule, value in contest.rules.items() if rule != "limits"}
    return replace(contest, rules=rules | ({"limits": msgspec.to_builtins(limits)} if limits else {}))


def with_terms(contest: DraftContest, **changes: object) -> DraftContest:
    return replace(contest, nominations=replace(contest.terms, **changes))


def references_in(rules: Rules) -> list[tuple[str, str]]:
    """Returns each reference to a candidate, after the name of its rule. Raises DefinitionError."""
    question = as_question(rules)
    answers = [(rule, key) for rule in ANSWER_RULES if isinstance(key := rules.get(rule), str)]
    members = [("limits", key) for limit in limits_of(question) for key in limit.candidates]
    members += [("lists", key) for entry in lists_of(question) for key in entry.candidates]
    return [*answers, *members, *(("ratios", key) for key in read_rule(question, "ratios", dict[str, Any], {}))]


def translated(rules: Rules, references: Mapping[str, str], *, drop_unknown: bool = False) -> Rules:
    """Replaces each reference to a candidate. A list that loses everybody is dropped. Raises DefinitionError."""

    def known(rule: str, keys: Iterable[Any]) -> Iterator[str]:
        for key in keys:
            if isinstance(key, str) and key in references:
                yield key
            elif not drop_unknown:
                detail = f"rule {rule!r} lists {key!r}, who is not a candidate"
                raise DefinitionError(detail, cause="unknown_candidate_id", field=f"/rules/{rule}")

    question = as_question(rules)
    changed = {rule: value for rule, value in rules.items() if rule not in (*ANSWER_RULES, "limits", "ratios")}
    for rule in rules.keys() & ANSWER_RULES:
        for key in known(rule, [rules[rule]]):
            changed[rule] = references[key]
    if limits := limits_of(question):
        changed["limits"] = [
            msgspec.to_builtins(limit) | {"candidates": [references[key] for key in known("limits", limit.candidates)]}
            for limit in limits
        ]
    if lists := lists_of(question):
        changed["lists"] = [
            {"name": entry.name, "candidates": members}
            for entry in lists
            if (members := [references[key] for key in known("lists", entry.candidates)]) or not entry.candidates
        ]
    ratios = read_rule(question, "ratios", dict[str, int | str], {})
    if kept := {references[key]: ratios[key] for key in known("ratios", ratios)}:
        changed["ratios"] = kept
    return changed


def completed_ids(prefix: str, given: Sequence[str], taken: Iterable[str] = ()) -> list[str]:
    """Fills the gaps, in the same way each time that a request is sent. Raises DefinitionError.

    >>> completed_ids("c", ["", "c1", ""], taken=["c2"])
    ['c3', 'c1', 'c4']
    """
    if repeated := [key for place, key in enumerate(given) if key and key in given[:place]]:
        raise DefinitionError(f"the id {repeated[0]!r} is used twice", cause="id_used_twice")
    used = {*given, *taken}
    unused = (key for number in count(1) if (key := f"{prefix}{number}") not in used)
    return [key or next(unused) for key in given]
