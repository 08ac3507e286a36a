"""Reads questions, which name their candidates, as contests.

Programs may send a draft in that form, and version 0.4 stored a copy of the nominees in it. This is the only place that
recognises anything by its text, and it does so only where no id came with it.
"""

from collections.abc import Callable, Sequence
from typing import Any, get_args

import msgspec
from msgspec.structs import replace

from ...contests.ballot import (
    derive_ballot,
    detail_limits,
    has_ordinary_ballot,
    introduced,
    most_choices,
    standing,
    statement_of,
    title_with_term,
    with_candidates,
    with_nominees,
    yes_no_question,
)
from ...contests.model import (
    NAME,
    NUMBERED_RULES,
    SHARED_FIELDS,
    DraftCandidate,
    DraftContest,
    Nominations,
    NomineeEdit,
    QuestionIds,
    YesNo,
    as_question,
    completed_ids,
    translated,
    with_seats,
    with_terms,
)
from ...contests.names import are_near, are_similar, may_be_respelled, same_key
from ...contests.words import BallotWords, ballot_words
from ...contests.yes_no import quorum_rules, yes_no_rules
from ...counting.seat_rules import SeatLimit, limits_of
from ...counting.traits import traits_of
from ...definitions.exact_half import without_exact_half
from ...definitions.language import Language
from ...definitions.one_office import OneOffice, person_of
from ...definitions.question import About, DefinitionError, Question, Rules
from ...definitions.unopposed import Unopposed, Vacancy
from .unshown_rules import with_stored_limits, with_unshown_rules

_Sent = tuple[Question, QuestionIds]


def paired[T](
    new: Sequence[T], old: Sequence[T], *tests: Callable[[T, T], bool], may_replace: Callable[[T, T], bool]
) -> list[int | None]:
    """For each new item, the place of the old one that it is, by the first of the `tests` that finds one.

    If as many new items as old ones are left, they were reworded.
    """
    places: list[int | None] = [None] * len(new)
    free = list(range(len(old)))
    for test in (*tests, may_replace):
        if test is may_replace and places.count(None) != len(free):
            break
        for number in [number for number, place in enumerate(places) if place is None]:
            if (found := next((place for place in free if test(new[number], old[place])), None)) is not None:
                places[number] = found
                free.remove(found)
    return places


def paired_names(new: Sequence[str], old: Sequence[str]) -> list[int | None]:
    """A name that is merely spelled otherwise is still the same candidate.

    >>> paired_names(["Bo", "Müller"], ["Muller", "Bo"]), paired_names(["Bo", "Zed"], ["Bo", "Cy"])
    ([1, 0], [0, None])
    >>> paired_names(["Müller"], ["MULLER"])
    [0]
    """
    return paired(
        new,
        old,
        str.__eq__,
        lambda name, other: same_key(name) == same_key(other),
        are_near,
        may_replace=may_be_respelled,
    )


def paired_questions(new: Sequence[Question], old: Sequence[Question]) -> list[int | None]:
    def names(question: Question) -> set[str]:
        if traits_of(question.method).is_motion:
            return {about.text for about in question.about} - {""}
        return {name for number, name in enumerate(question.options) if number != question.rules.get("none_of_these")}

    return paired(
        new,
        old,
        lambda question, other: question == other,
        lambda question, other: question.text == other.text,
        lambda question, other: names(question) == names(other) != set(),
        lambda question, other: bool(names(question) & names(other)),
        may_replace=lambda question, other: (
            (traits_of(question.method).is_motion) == (traits_of(other.method).is_motion)
        ),
    )


def contest_of(question: Question, ids: Sequence[str] = (), before: DraftContest | None = None) -> DraftContest:
    """The contest whose question this is. Candidates without `ids` are found among those that it had `before`."""
    before, names = before or DraftContest(""), question.options + question.declared
    known = {candidate.id: candidate for candidate in before.candidates}
    if not ids:
        places = paired_names(names, [candidate.name for candidate in before.candidates])
        ids = ["" if place is None else before.candidates[place].id for place in places]
    if len(ids) != len(names) or len(question.about) not in (0, len(question.options)):
        raise DefinitionError("about and the ids say something of each option, in their order, or are empty")
    ids, candidates = completed_ids("k", ids, known), []
    for number, (key, name) in enumerate(zip(ids, names, strict=True)):
        about = question.about[number] if number < len(question.about) else About()
        texts = {"name": name, "statement": about.text, "link": about.link, "photo": about.photo or ""}
        candidates.append(
            replace(known.get(key, DraftCandidate(id=key)), **texts, declared=number >= len(question.options))
        )
    numbered = {rule: question.number(rule, -1) for rule in NUMBERED_RULES}
    rules = question.rules | {rule: names[number] for rule, number in numbered.items() if 0 <= number < len(names)}
    is_unlimited = question.max_choices == most_choices(question.method, len(question.options))
    return replace(
        before,
        **{name: getattr(question, name) for name in SHARED_FIELDS},
        candidates=candidates,
        max_choices=0 if is_unlimited else question.max_choices,
        rules=translated(rules, dict(zip(names, ids, strict=True))),
    )


def unopposed_contests(unopposed: Sequence[Unopposed], vacancies: Sequence[Vacancy] = ()) -> list[DraftContest]:
    def contest(position: str, names: Sequence[str], vacant: Vacancy | None) -> DraftContest:
        rules: Rules = {"seat_names": list(vacant.seat_names)} if vacant and vacant.seat_names else {}
        declared = DraftContest(position, candidates=list(map(DraftCandidate, names)), rules=rules, unopposed=True)
        return with_seats(declared, len(names) + (vacant.seats if vacant else 0))

    beside = {vacancy.unopposed: vacancy for vacancy in vacancies}
    return [
        *(contest(won.position, won.names, beside.get(number)) for number, won in enumerate(unopposed)),
        *(contest(vacancy.position, [], vacancy) for vacancy in vacancies if vacancy.unopposed is msgspec.UNSET),
    ]


def with_unopposed(
    contests: Sequence[DraftContest], sent: Sequence[Unopposed], nominations: Nominations, *, one_office: bool = False
) -> list[DraftContest]:
    """Nominees can be renamed in this list, but the nominations say which of them are in it. Raises DefinitionError."""
    kept, typed = [contest for contest in contests if not contest.unopposed], list(sent)
    asked = {ids.contest for ids in derive_ballot(kept, nominations, one_office=one_office).ids}
    for contest in [contest for contest in kept if contest.if_unopposed and contest.id not in asked]:
        for won in derive_ballot([contest]).unopposed:
            if won in typed:
                typed.remove(won)
            elif renamed := [
                other for other in typed if (other.position, len(other.names)) == (won.position, len(won.names))
            ]:
                typed.remove(renamed[0])
                kept[kept.index(contest)] = _with_names(contest, renamed[0].names)
            else:
                kept.remove(contest)
    for number, contest in enumerate(kept):
        is_unopposed = (
            contest.nominations and contest.id not in asked and derive_ballot([contest], nominations).unopposed
        )
        current = standing(contest, nominations.accepted(contest))
        people = list(filter(contest.is_person, current))
        matches = [won for won in typed if contest.nominations and won.position == contest.title]
        matches += [
            won for won in typed if is_unopposed and any(are_similar(people[0].name, name) for name in won.names)
        ]
        if bool(matches) != bool(is_unopposed):
            raise _from_nominations(contest, "/unopposed")
        if not matches:
            continue
        typed.remove(won := matches[0])
        places = paired(won.names, [own.name for own in people], str.__eq__, are_similar, may_replace=lambda *_: True)
        listed = [
            DraftCandidate(name) if place is None else replace(people[place], name=name)
            for name, place in zip(won.names, places, strict=True)
        ]
        if len(listed) > contest.seats or any(own.nominated and at not in places for at, own in enumerate(people)):
            raise _from_nominations(contest, "/unopposed")
        revised = replace(contest, candidates=listed + [own for own in current if own not in people])
        if won.position != title_with_term(revised):
            revised = with_terms(revised, title="" if won.position == contest.text else won.position)
        kept[number] = _with_edits(revised, nominations)
    return kept + unopposed_contests(typed)


def _with_names(contest: DraftContest, names: Sequence[str]) -> DraftContest:
    people = list(filter(contest.is_person, contest.candidates))
    places = paired_names(names, [person.name for person in people])
    listed = [
        DraftCandidate(name) if place is None else replace(people[place], name=name)
        for name, place in zip(names, places, strict=True)
    ]
    return with_candidates(contest, listed + [answer for answer in contest.candidates if answer not in people])


def _with_edits(contest: DraftContest, nominations: Nominations) -> DraftContest:
    """Records where the listed nominees differ from their nominations."""
    edits, accepted = dict(contest.terms.edits), {nominee.id: nominee for nominee in nominations.accepted(contest)}
    for candidate in contest.candidates:
        if nominations.is_confirmed and (nominee := accepted.get(candidate.id)):
            edits.pop(nominee.id, None)
            original = introduced(with_terms(contest, edits={}), candidate, nominee)
            texts = {name: getattr(candidate, name) for name in ("name", "statement", "photo")}
            if changed := {name: text for name, text in texts.items() if text != getattr(original, name)}:
                edits[nominee.id] = NomineeEdit(nominee.version, **changed)
    return with_terms(contest, edits=edits)


def with_one_office(
    contests: Sequence[DraftContest], one_office: OneOffice, nominations: Nominations
) -> list[DraftContest]:
    """Records who is one person by this rule. A member stays one person, whatever it says."""
    whole = [replace(contest, candidates=standing(contest, nominations.accepted(contest))) for contest in contests]
    nominees = [nominee for contest in contests for nominee in nominations.accepted(contest) if nominee.person]
    members = {person_of(one_office, nominee.name): nominee.person for nominee in nominees}
    if isinstance(one_office, bool):
        return [replace(own, candidates=[replace(it, person="") for it in own.candidates]) for own in whole]
    names = {candidate.name for contest in whole for candidate in contest.candidates}
    if unknown := {name for person in one_office for name in person} - names:
        raise DefinitionError(f"one_office lists {min(unknown)!r}, who is not a candidate", field="/one_office")
    listed = {name: members.get(own[0], f"p{number}") for number, own in enumerate(one_office) for name in own}
    for number, contest in enumerate(whole):
        people = (
            replace(it, person=listed.get(it.name, f"p{number}.{at}")) for at, it in enumerate(contest.candidates)
        )
        whole[number] = replace(contest, candidates=list(people))
    return whole


class Revision:
    """Applies a list of questions to the contests from which it was made.

    `is_copy`: the questions are not an organiser's changes, but the ballot that version 0.4 stored, which may be stale.
    """

    def __init__(
        self,
        contests: Sequence[DraftContest],
        nominations: Nominations,
        language: Language,
        *,
        is_copy: bool = False,
        one_office: bool = False,
    ) -> None:
        self._contests, self._nominations = {contest.id: contest for contest in contests}, nominations
        self._language, self._is_strict = language, nominations.is_confirmed and not is_copy
        self._has_ids = False
        self._shown = derive_ballot([] if is_copy else contests, nominations, language, one_office=one_office)

    def apply(self, questions: Sequence[Question], ids: Sequence[QuestionIds] = ()) -> list[DraftContest]:
        """Raises DefinitionError."""
        if ids and len(ids) != len(questions):
            raise DefinitionError("question_ids has one item for each question", field="/question_ids")
        self._has_ids = bool(ids)
        self._is_strict |= self._has_ids
        ids = ids or self._recognised(questions)
        sent: dict[str | int, list[_Sent]] = {}
        for number, (question, own) in enumerate(zip(questions, ids, strict=True)):
            sent.setdefault(own.contest if own.contest in self._contests else number, []).append((question, own))
        for shown in self._shown.ids if self._is_strict else ():
            is_kept = any(own.nominee in (shown.nominee, "") for _, own in sent.get(shown.contest, ()))
            if (contest := self._contests[shown.contest]).nominations and not is_kept:
                raise _from_nominations(contest)
        revised = [self._revised(key, own) for key, own in sent.items()]
        place = len(revised)
        for key, contest in reversed(self._contests.items()):  # Those without a question stay before their successors.
            if key in sent:
                place = [own.id for own in revised].index(key)
            elif contest.nominations or contest.unopposed or not self._shown_questions(contest):
                revised.insert(place, contest)
        return revised

    def _recognised(self, questions: Sequence[Question]) -> list[QuestionIds]:
        places = paired_questions(questions, self._shown.questions)
        ids = [QuestionIds() if place is None else replace(self._shown.ids[place], candidates=[]) for place in places]
        positions = [contest for contest in self._contests.values() if contest.nominations]
        for recognise in (self._by_title, self._by_nominees):
            for number, question in enumerate(questions):
                found = (recognise(question, contest) for contest in positions if not ids[number].contest)
                ids[number] = next((own for own in found if own and (own.nominee or own not in ids)), ids[number])
        unasked = {
            contest.title: contest.id
            for contest in self._contests.values()
            if contest.if_unopposed and not (contest.nominations or contest.unopposed or self._shown_questions(contest))
        }
        for number, question in enumerate(questions):
            if not ids[number].contest and not traits_of(question.method).is_motion:
                ids[number] = QuestionIds(unasked.pop(question.text, ""))
        return ids

    def _by_title(self, question: Question, contest: DraftContest) -> QuestionIds | None:
        if not traits_of(question.method).is_motion:
            return QuestionIds(contest.id) if question.text in (contest.title, contest.text) else None
        if not (question.text.startswith(f"{contest.title}: ") and (name := self._nominee_in(question))):
            return None
        nominees = {nominee.name: nominee.id for nominee in self._nominations.nominees.get(contest.id, ())}
        return QuestionIds(contest.id, nominee=nominees.get(name, "unknown"))

    def _by_nominees(self, question: Question, contest: DraftContest) -> QuestionIds | None:
        nominees = self._nominations.nominees.get(contest.id, ())
        statements = {about.text for about in question.about} - {""}
        quoted = [nominee for nominee in nominees if statement_of(contest, nominee) in statements]
        if traits_of(question.method).is_motion:
            name = self._nominee_in(question)
            asked = [own for own in nominees if own.name == name or (own in quoted and own.name in question.text)]
            return QuestionIds(contest.id, nominee=asked[0].id) if asked else None
        names = {name for number, name in enumerate(question.options) if number != question.rules.get("none_of_these")}
        are_nominees = self._nominations.is_closed and names <= {nominee.name for nominee in nominees}
        return QuestionIds(contest.id) if are_nominees or any(nominee.name in names for nominee in quoted) else None

    def _all_words(self) -> list[BallotWords]:
        has_yes_no = "yes_no" in map(self._nominations.rule_for, self._contests.values())
        return list(map(ballot_words, get_args(Language))) if has_yes_no else []

    def _nominee_in(self, question: Question) -> str | None:
        """The name in a Yes/No question that has the usual wording of some language."""
        for before, after in (words.question.split(NAME) for words in self._all_words()):
            if question.text.endswith(after) and f": {before}" in question.text:
                return question.text.removesuffix(after).rpartition(f": {before}")[2]
        return None

    def _revised(self, key: str | int, sent: Sequence[_Sent]) -> DraftContest:
        if isinstance(key, int):
            return contest_of(sent[0][0])
        contest = self._contests[key]
        shown = [
            (question, ids)
            for question, ids in zip(self._shown.questions, self._shown.ids, strict=True)
            if ids.contest == key
        ]
        if sent in (shown, [(question, replace(ids, candidates=[])) for question, ids in shown]):
            return contest
        ballots = [
            (question, ids) for question, ids in sent if not (ids.nominee and self._nominations.rule_for(contest))
        ]
        if not (contest.nominations or ballots):
            return self._with_typed_yes_no(contest, sent)
        if len(ballots if contest.nominations else sent) > 1:
            raise DefinitionError(f"the id {key!r} is used twice", cause="id_used_twice", field="/question_ids")
        for question, ids in ballots:
            contest = (self._with_ballot if contest.nominations else self._with_typed)(
                question, ids.candidates, contest
            )
            is_new = self._is_strict and contest.nominations and not self._shown_question(contest)
            accepted = self._nominations.accepted(contest)
            if is_new and (
                not has_ordinary_ballot(with_nominees(contest, accepted), self._nominations)
                or derive_ballot([contest], self._nominations).unopposed
            ):
                raise _from_nominations(contest)
        return self._with_yes_no(contest, [own for own in sent if own not in ballots])

    def _with_typed(self, question: Question, ids: Sequence[str], contest: DraftContest) -> DraftContest:
        """The contest keeps the rules that its question did not show, and gets the ordinary ballot that was sent."""
        sent = contest_of(question, ids, contest)
        if traits_of(question.method).is_motion:
            return replace(sent, details=[])
        if sent.has_lists:
            return replace(sent, details=[], if_unopposed=None, yes_no=None)
        if shown := self._shown_question(contest):
            listed = [candidate.id for candidate in contest.candidates]
            sent = with_unshown_rules(contest, contest_of(shown, listed, contest), sent)
        was_ordinary, is_ordinary = (
            has_ordinary_ballot(with_nominees(state, []), self._nominations) for state in (contest, sent)
        )
        would_lose_ballot = sent.if_unopposed and not is_ordinary and (was_ordinary or not shown)
        return replace(sent, if_unopposed="ballot") if would_lose_ballot else sent

    def _with_typed_yes_no(self, contest: DraftContest, sent: Sequence[_Sent]) -> DraftContest:
        """Whoever has no question no longer stands, and a question with another name is about somebody else."""
        known = {candidate.id: candidate for candidate in contest.candidates}
        people = []
        for question, ids in sent:
            if not traits_of(question.method).is_motion or ids.nominee not in known:
                detail = f"the Yes/No questions for {contest.title!r} follow from its contest: change it in `contests`"
                raise DefinitionError(detail, field="/questions")
            candidate = known[ids.nominee]
            name = self._nominee_in(question) or candidate.name
            if not (self._has_ids or name in question.text or question.text == candidate.yes_no.text):
                detail = f"{question.text!r} would elect {name!r}, but no longer names her: change it in `contests`"
                values: dict[str, Any] = {"name": name, "other": question.text}
                raise DefinitionError(detail, cause="unclear_person", values=values, field="/questions")
            is_same = self._has_ids or may_be_respelled(name, candidate.name)
            people.append(self._asked_about(contest, candidate if is_same else DraftCandidate(name), question))
        keys = completed_ids("k", [person.id for person in people], known)
        people = [replace(person, id=key) for person, key in zip(people, keys, strict=True)]
        return with_candidates(contest, people + [answer for answer in known.values() if not contest.is_person(answer)])

    def _with_ballot(self, question: Question, ids: Sequence[str], contest: DraftContest) -> DraftContest:
        """The wording, the method and the rules are taken from the question. Nominees can be edited once confirmed."""
        current = standing(contest, self._nominations.accepted(contest))
        nominees = {nominee.id: nominee.name for nominee in self._nominations.nominees.get(contest.id, ())}
        known = {name: key for key, name in nominees.items()} | {candidate.name: candidate.id for candidate in current}
        known = {edit.name: key for key, edit in contest.terms.edits.items() if edit.name} | known
        found = [known.get(name, "") for name in question.options + question.declared]
        sent = contest_of(question, ids or found, before := replace(contest, candidates=current))
        if self._nominations.is_confirmed and not ids:
            renamed = dict(_respelled(sent, current, set(nominees), needs_statement=False))
            sent = contest_of(question, [renamed.get(own.id, own.id) for own in sent.candidates], before)
        listed = {candidate.id: candidate for candidate in sent.candidates}
        shown = self._shown_question(contest)
        is_whole = self._nominations.is_confirmed and all(own.id in listed for own in current if own.nominated)
        is_unchanged = all(_is_unchanged(listed.get(own.id), own) for own in current if own.nominated)
        if self._is_strict and not (is_whole or is_unchanged):
            raise _from_nominations(contest)
        if not (self._is_strict or is_whole):  # Other names are placeholders, or nominees under an earlier spelling.
            candidates = [
                *filter(contest.is_person, current),
                *(it for it in listed.values() if not sent.is_person(it)),
            ]
            respelled = dict(_respelled(sent, current, set(nominees))) if self._nominations.is_closed else {}
            kept = {key: key for key in (*nominees, *(candidate.id for candidate in candidates))} | respelled
            sent = replace(sent, candidates=candidates, rules=translated(sent.rules, kept, drop_unknown=True))
        untouched = [
            name for name in ("method", "max_choices") if getattr(question, name) == getattr(shown, name, None)
        ]
        sent = replace(sent, **{name: getattr(contest, name) for name in untouched if "method" in untouched})
        terms = replace(contest.terms, title="" if question.text == contest.title else contest.title)
        sent = replace(sent, nominations=terms)
        if is_whole and not self._is_strict:
            sent = with_stored_limits(sent, self._nominations.accepted(contest))
        else:
            sent = replace(sent, rules=self._own_rules(contest, sent, question, shown))
        sent = _with_edits(sent, self._nominations)
        return with_seats(sent, question.seats if shown and question.seats != shown.seats else contest.seats)

    def _shown_questions(self, contest: DraftContest) -> list[Question]:
        shown = zip(self._shown.questions, self._shown.ids, strict=True)
        return [question for question, ids in shown if ids.contest == contest.id]

    def _shown_question(self, contest: DraftContest) -> Question | None:
        shown = zip(self._shown.questions, self._shown.ids, strict=True)
        return next((question for question, ids in shown if ids.contest == contest.id and not ids.nominee), None)

    def _own_rules(
        self, contest: DraftContest, sent: DraftContest, question: Question, shown: Question | None
    ) -> Rules:
        """Without the limits that follow from details, and with whatever the ballot had no room to show."""
        own = {limit.name: limit for limit in contest.limits}
        before, limits = {limit.name: limit for limit in (limits_of(shown) if shown else ())}, dict[str, SeatLimit]()
        derived = {limit.name: limit for limit in detail_limits(contest, self._nominations.accepted(contest))}
        gone = {nominee.id for nominee in self._nominations.nominees.get(contest.id, ()) if not nominee.is_accepted}
        for named, limit in zip(limits_of(question), limits_of(as_question(sent.rules)), strict=True):
            is_derived = any(f"{limit.name}: ".startswith(f"{detail.label}: ") for detail in contest.terms.details)
            if named == before.get(limit.name):
                limits |= {limit.name: own[limit.name]} if limit.name in own else {}
            elif self._is_strict and (usual := derived.get(limit.name)):
                if not set(usual.candidates) <= set(limit.candidates):
                    raise _from_nominations(contest)
                added = [key for key in limit.candidates if key not in (*usual.candidates, *gone)]
                if added or replace(limit, candidates=[]) != replace(before.get(limit.name, usual), candidates=[]):
                    limits[limit.name] = replace(limit, candidates=added)
            elif self._is_strict or limit.name in own or not is_derived:
                limits[limit.name] = limit
        limits |= {name: limit for name, limit in own.items() if name not in before and name not in limits}
        same = [rule for rule, value in question.rules.items() if shown and value == shown.rules.get(rule)]
        rules = sent.rules | {rule: contest.rules[rule] for rule in ("terms", "seat_names", "points") if rule in same}
        return rules | {"limits": msgspec.to_builtins(list(limits.values()))}

    def _with_yes_no(self, contest: DraftContest, sent: Sequence[_Sent]) -> DraftContest:
        """What all its Yes/No questions share goes to the contest, and so holds for whoever stands later."""
        if not sent:
            return contest
        if any(not traits_of(question.method).is_motion for question, _ in sent):
            raise _from_nominations(contest)
        sent = [(replace(question, rules=without_exact_half(question.rules)), ids) for question, ids in sent]
        first = sent[0][0]
        if all((question.rules, question.groups) == (first.rules, first.groups) for question, _ in sent):
            yes_no = contest.terms.yes_no
            if _without_quorum(first.rules) != _without_quorum(yes_no_rules(contest.rules, yes_no.rules or {})):
                yes_no = replace(yes_no, rules=_without_quorum(first.rules) or msgspec.UNSET)
            rules = _without_quorum(contest.rules) | quorum_rules(first.rules)
            contest = replace(
                contest, rules=rules, groups=first.groups, nominations=replace(contest.terms, yes_no=yes_no)
            )
        asked, current = {ids.nominee: own for own, ids in sent}, standing(contest, self._nominations.accepted(contest))
        candidates = [self._asked_about(contest, own, asked.get(own.id)) for own in current]
        return _with_edits(replace(contest, candidates=candidates), self._nominations)

    def _asked_about(self, contest: DraftContest, nominee: DraftCandidate, question: Question | None) -> DraftCandidate:
        if question is None:
            return nominee
        if self._nominations.is_confirmed or not contest.nominations:
            about, name = next(iter(question.about), About()), self._nominee_in(question) or nominee.name
            nominee = replace(nominee, name=name, statement=about.text, link=about.link, photo=about.photo or "")
        whole = with_nominees(contest, self._nominations.accepted(contest))
        usual = yes_no_question(whole, replace(nominee, yes_no=YesNo()), ballot_words(self._language))
        fields = [name for name in YesNo.__struct_fields__ if getattr(question, name) != getattr(usual, name)]
        special: dict[str, Any] = {name: getattr(question, name) for name in fields}
        if contest.nominations and not self._is_strict and self._nominee_in(question):
            # It has an earlier title or language.
            special.pop("text", None)
            if any(question.options == [words.yes, words.no] for words in self._all_words()):
                special.pop("options", None)
        if "text" in special:
            special["text"] = question.text.replace(nominee.name, NAME)
        return replace(nominee, yes_no=YesNo(**special))


def _without_quorum(rules: Rules) -> Rules:
    return {rule: value for rule, value in rules.items() if rule not in quorum_rules(rules)}


def _is_unchanged(sent: DraftCandidate | None, nominee: DraftCandidate) -> bool:
    if sent is None or sent.name != nominee.name:
        return False
    return sent.statement in ("", nominee.statement) and sent.photo in ("", nominee.photo)


def _respelled(
    sent: DraftContest, current: Sequence[DraftCandidate], nominees: set[str], *, needs_statement: bool = True
) -> list[tuple[str, str]]:
    """The ids of unknown names, each with that of the missing nominee whose statement or similar name it has."""
    listed, known = {candidate.id for candidate in sent.candidates}, nominees | {candidate.id for candidate in current}
    unknown = [candidate for candidate in sent.candidates if sent.is_person(candidate) and candidate.id not in known]
    missing = [candidate for candidate in current if candidate.nominated and candidate.id not in listed]
    places = paired(
        unknown,
        missing,
        lambda old, new: are_similar(old.name, new.name) and old.statement == new.statement,
        lambda old, new: are_similar(old.name, new.name),
        may_replace=lambda old, new: old.statement == new.statement and bool(old.statement or not needs_statement),
    )
    return [(old.id, missing[place].id) for old, place in zip(unknown, places, strict=True) if place is not None]


def _from_nominations(contest: DraftContest, field: str = "/questions") -> DefinitionError:
    detail = f"the nominees for {contest.title!r} and their limits follow from the nominations: change them there"
    return DefinitionError(detail, cause="from_nominations", values={"position": contest.title}, field=field)
