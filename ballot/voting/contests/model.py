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
from ..definitions.size import MAX_LIST_PEOPLE
from ..descriptions import doc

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
    """Something that nominees are asked, such as their employer. The answer may stay empty."""

    label: str
    at_most: Annotated[Seats, doc("How many with the same answer may sit on the body; 0 for no limit.")] = 0
    sitting: Annotated[list[str], Meta(max_length=MAX_OPTIONS), doc("The answers of those who stay on the body.")] = []
    at_least: Annotated[
        Seats, doc("The number of seats reserved for those who say yes. The answer is then `yes` or empty.")
    ] = 0
    unfilled: Annotated[
        Literal["release"] | UnsetType, doc("With `release`, others get a reserved seat that nobody can fill.")
    ] = UNSET
    id: Annotated[Key | UnsetType, doc("By default the label. Send the earlier label here when you reword it.")] = UNSET

    @property
    def key(self) -> str:
        return self.id or self.label


Details = Annotated[list[Detail], Meta(max_length=MAX_DETAILS)]


class YesNo(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What is special about the Yes/No question on an unopposed nominee."""

    text: Annotated[str | UnsetType, doc("The question, in which `{name}` is the nominee.")] = UNSET
    options: Annotated[list[str] | UnsetType, doc("The words for the answers, beginning with yes and no.")] = UNSET
    rules: Annotated[Rules | UnsetType, doc("The rules of a motion, such as its majority.")] = UNSET
    full_text: Annotated[str | UnsetType, doc("The wording that is voted on, a paragraph a line.")] = UNSET
    groups: Annotated[list[str] | UnsetType, doc("Only voters of these groups may answer.")] = UNSET


class DraftCandidate(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A candidate, or an answer such as "Yes"."""

    name: str = ""
    id: Annotated[
        Key,
        doc(
            "Unique within the contest. If it is left out, a candidate keeps the id that her name had in the version "
            "before, and a new one never gets somebody else's."
        ),
    ] = ""
    person: Annotated[
        Key, doc("Candidates with the same value are one person. If it is left out, those with the same name are.")
    ] = ""
    statement: Annotated[str, doc("What the ballot says about the candidate.")] = ""
    link: Annotated[str, doc("The address of a web page with more.")] = ""
    photo: Annotated[str, doc("A data URL.")] = ""
    declared: Annotated[bool, doc("Not on the ballot, but counted by name if written in.")] = False
    nominated: Annotated[
        bool,
        doc(
            "The `id` is that of a nomination, which has the name, the statement and the photo. Accepted nominees "
            "stand whether or not they are listed."
        ),
    ] = False
    earlier_name: Annotated[str, doc("In a further round, the name in the round before.")] = ""
    yes_no: YesNo = YesNo()
    details: Annotated[
        dict[Key, Key], Meta(max_length=MAX_DETAILS), doc("The answers to the contest's details, by their ids.")
    ] = {}


class NomineeEdit(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What the ballot shows in place of a nomination."""

    version: Annotated[int, doc("The nomination's version. The edit lapses when the nomination is changed.")]
    name: str | UnsetType = UNSET
    statement: Annotated[str | UnsetType, doc("What the ballot says about the nominee.")] = UNSET
    photo: Annotated[str | UnsetType, doc("A data URL.")] = UNSET


class NominationTerms(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """How a contest takes nominations."""

    title: Annotated[str, doc("The name of the position, if that is not the contest's text.")] = ""
    details: Details = []
    yes_no: Annotated[YesNo, doc("It holds for all of the contest's nominees.")] = YesNo()
    edits: Annotated[dict[Key, NomineeEdit], doc("By the id of the nomination.")] = {}


class DraftContest(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """One thing to decide. It has the fields of a question, but refers to candidates by id."""

    text: str
    method: Annotated[str, doc("As in a question. By default `irv` for one seat and `stv` for more.")] = ""
    candidates: Annotated[
        list[DraftCandidate],
        Meta(max_length=MAX_LIST_PEOPLE),
        doc(f"At most {MAX_OPTIONS}, unless they stand on lists."),
    ] = []
    id: Annotated[Key, doc("Unique within the draft. The server gives one if it is left out.")] = ""
    max_choices: Annotated[
        int,
        doc(
            "0 for as many as the method allows. `cumulative` and `open_list` require it, as the number of each "
            "voter's votes."
        ),
    ] = 0
    rules: Annotated[
        Rules, doc("As in a question, with ids for names. A cap that lists nobody stays off the ballot.")
    ] = {}
    grades: Annotated[list[str], doc("The scale of a method with grades, the best first.")] = []
    write_ins: Annotated[int, doc("How many names a voter may write.")] = 0
    full_text: Annotated[str, doc("The wording that is voted on, a paragraph a line.")] = ""
    shuffle: Annotated[bool, doc("Each voter sees the candidates in another order.")] = False
    groups: Annotated[list[str], doc("Only voters of these groups may answer. None means all.")] = []
    nominations: Annotated[NominationTerms | None, doc("Null if it takes no nominations.")] = None
    unopposed: Annotated[bool, doc("Its candidates take the seats without a vote, and other seats stay vacant.")] = (
        False
    )
    continues: Annotated[
        Annotated[int, Meta(ge=0, lt=MAX_QUESTIONS)] | None,
        doc("The number of a question of the earlier round, from 0."),
    ] = None
    nominee: Annotated[
        str,
        doc(
            "A motion elects this person. If the question shows no part of her name, and is not its contest's "
            "`yes_no.text`, its `full_text` gains a line such as `Yes: Mei Wu`. If it lacks the whole name, the "
            "answer has an entry in `warnings`."
        ),
    ] = ""
    details: Annotated[
        Details, doc("For a contest without nominations, what limits need to know about its candidates.")
    ] = []
    if_unopposed: Annotated[
        IfUnopposed | None,
        doc(
            "If there are seats for all its candidates, each faces a `yes_no` vote, is `elected` without one, or "
            "stands on the ordinary `ballot`. Other seats stay vacant. The default is `yes_no`, unless the ballot "
            "has an answer that rejects them all. With `nominations`, the call's rule applies instead."
        ),
    ] = None
    yes_no: Annotated[YesNo | None, doc("With `if_unopposed`, what is special about all of its Yes/No votes.")] = None
    unstated_limits: Annotated[
        list[str] | None,
        doc(
            "In a further round, the names of the caps that no earlier ballot had. These, and those that follow from "
            "`details`, join the ballot once they could be exceeded."
        ),
    ] = None
    default_ties: Annotated[
        Literal["open", "decide"] | None,
        doc(
            "The rule for ties while `rules` states none; null for the lot. The server derives it from the method and "
            "the majority, and ignores what is sent."
        ),
    ] = None

    @property
    def counting_method(self) -> str:
        return self.method or ("stv" if self.seats > 1 else "irv")

    @property
    def ballot_rules(self) -> Rules:
        """Its rules with the default for ties."""
        return {"ties": self.default_ties} | self.rules if self.default_ties else self.rules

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
    """The ids behind a question. That of a new contest or candidate is empty."""

    contest: Annotated[Key, doc("The contest that the question comes from.")] = ""
    candidates: Annotated[list[Key], doc("The candidate of each option and declared name.")] = []
    nominee: Annotated[Key, doc("The candidate on whom a Yes/No question votes.")] = ""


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
