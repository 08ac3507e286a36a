"""Makes a new draft from an election's contests and accepted nominations: a correction, a repeat, or next year's."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Literal

from msgspec import UNSET
from msgspec.structs import replace

from ..candidacies.sources import BallotSources
from ..contests.ballot import (
    DerivedBallot,
    derive_ballot,
    has_ordinary_ballot,
    introduced,
    needs_a_vote,
    with_candidates,
    with_marks_fitted,
    with_nominees,
)
from ..contests.defaults import with_default_if_unopposed
from ..contests.entering import as_listed, with_ids, without_nominees
from ..contests.model import (
    NO_NOMINATIONS,
    DraftCandidate,
    DraftContest,
    Nominations,
    QuestionIds,
    YesNo,
    as_question,
    is_empty_cap,
    with_limits,
)
from ..counting.seat_rules import SeatLimit
from ..counting.traits import traits_of
from ..counting.withdrawal import Withdrawn, rules_among
from ..definitions.one_office import OneOffice, among
from ..definitions.question import DefinitionError
from ..drafts.draft import ElectionDraft, with_contests, without_contests, without_half_rule
from ..drafts.editing import amended
from ..drafts.nominee_lines import with_nominee_lines
from ..drafts.questions.as_contests import contests_of
from ..drafts.questions.renaming import CandidateId, check_withdrawals, still_listed
from ..drafts.requests import DraftChange
from ..leader.checks import confirmed
from .repeated_rounds import EarlierQuestion, as_decided

Purpose = Literal["correction", "copy"]
"""A meeting's repeat is a correction, and the saved file is a copy."""
_NOT_COPIED = (
    "named_votes",
    "first_round",
    "across_meeting",
    "needs_quorum",
    "continues",
    "procedural",
    "exposed_voters",
)


@dataclass(frozen=True)
class Original:
    """The election from which a draft is made. `held` has its settings and its ballot, with the late statements.

    If it is a correction or a repeat itself, `first` is the election that began the line, and that had the nominations.
    `departed` has those whom a ruling took out, each with the number of the question or unopposed position.
    If it is a further round that is held again, `earlier` has the questions of the round before.
    """

    election: bytes
    held: ElectionDraft
    sources: BallotSources
    withdrawn: Withdrawn = field(default_factory=dict)
    first: Original | None = None
    departed: Sequence[tuple[int, str]] = ()
    earlier: Sequence[EarlierQuestion] = ()

    @property
    def is_settled(self) -> bool:
        """Whether it is a further round, and none of its questions is due any more."""
        numbers = [number for number in self.held.continues or () if number is not None]
        return bool(self.earlier) and not any(self.earlier[number].basis.standing.can_continue for number in numbers)

    @cached_property
    def nominations(self) -> Nominations:
        return self.sources.nominations(self.election)

    @cached_property
    def stored_contests(self) -> list[DraftContest] | None:
        """None if it was drafted as questions, or if version 0.4 stored a ballot that fits no nominations."""
        if self.sources.drafts[self.election].draft.contests or self.sources.has_copy(self.election):
            with suppress(DefinitionError):
                return self.sources.contests(self.election)
        return None

    @cached_property
    def has_only_ballot(self) -> bool:
        """Whether nothing but its ballot can tell who stood."""
        if self.stored_contests is None:
            return True
        if self.sources.has_copy(self.election):
            derived = self.sources.derived(self.election)
            opened = self.sources.current(self.election)
            return (derived.questions, derived.unopposed) != (opened.questions, opened.unopposed)
        if self.sources.call is None:
            return any(contest.nominations for contest in self.stored_contests)
        return self.has_erased_nominees and not self._follows_from_contests()

    @property
    def has_erased_nominees(self) -> bool:
        return any(nominee.is_erased for nominees in self.nominations.nominees.values() for nominee in nominees)

    def _follows_from_contests(self) -> bool:
        """Whether its contests still give the same ballot, with the erased nominees as that printed them."""
        derived = with_nominee_lines(without_half_rule(confirmed(self.sources).derived(self.election)))
        opened = with_nominee_lines(without_half_rule(self.sources.current(self.election)))
        return (derived.questions, derived.unopposed) == (opened.questions, opened.unopposed)

    def contests(self, purpose: Purpose) -> list[DraftContest]:
        if self.stored_contests is None or (purpose == "correction" and self.has_only_ballot):
            return contests_of(without_contests(self.held))
        return self.stored_contests

    def _ballot(self, purpose: Purpose) -> DerivedBallot:
        contests = self.contests(purpose)
        return self.sources.ballot(self.election) if contests is self.stored_contests else derive_ballot(contests)

    def _question_ids(self, purpose: Purpose) -> list[QuestionIds]:
        has_own_ids = self.contests(purpose) is self.stored_contests
        return (has_own_ids and self.held.question_ids) or self._ballot(purpose).ids

    def places(self, purpose: Purpose) -> dict[CandidateId, tuple[int, int]]:
        """The numbers of each candidate's question and option on the ballot."""
        return {
            (asked.contest, candidate): (question, option)
            for question, asked in enumerate(self._question_ids(purpose))
            for option, candidate in enumerate(asked.candidates)
        }

    def gone(self, purpose: Purpose) -> set[CandidateId]:
        """Those who withdrew or departed. Whom a motion elects without listing her has an empty id."""
        places, questions = self.places(purpose), self.held.questions
        gone = {key for key, (question, option) in places.items() if option in self.withdrawn.get(question, ())}
        for number, name in self.departed:
            if number >= len(questions):
                position = (self.held.unopposed or [])[number - len(questions)].position
                candidacies = self._ballot(purpose).candidacies_for(position, name)
                gone |= {(own.contest.id, own.candidate.id) for own in candidacies}
            elif traits_of(questions[number].method).is_motion:
                asked = self._question_ids(purpose)[number]
                gone.add((asked.contest, asked.nominee))
            elif name in questions[number].candidates:
                place = number, questions[number].candidates.index(name)
                gone |= {key for key in places if places[key] == place}
        return gone

    def asks(self, contest: DraftContest) -> bool:
        """Whether its ballot has a question for this contest."""
        return any(ids.contest == contest.id for ids in self.held.question_ids or ())

    def positions(self) -> dict[str, DraftContest]:
        """The contests that took nominations at the beginning of the line, by their ids."""
        first = self.first or self
        is_traceable = first is self or (self.stored_contests and not first.has_only_ballot)
        return {contest.id: contest for contest in first.stored_contests or () if contest.nominations and is_traceable}


def new_draft(original: Original, purpose: Purpose, change: DraftChange | None = None) -> ElectionDraft:
    """All contests with their rules and these changes, without those who are gone. Raises DefinitionError."""
    change = change or DraftChange()
    places = original.places(purpose)
    gone = original.gone(purpose)
    settings = replace(original.held, derived_from=UNSET)
    contests = [_with_statements(contest, original, places) for contest in _with_nominees_typed(original, purpose)]
    if purpose == "copy":
        settings = replace(settings, **dict.fromkeys(_NOT_COPIED, UNSET), own_scheme=settings.own_scheme or UNSET)
        contests = list(_for_next_time(without_candidates(contests, gone), original))
        return amended(with_contests(settings, contests), change)
    if change.contests is not UNSET:
        _require_no_nominations(change.contests)
        gone = still_listed(change.contests, contests, gone)
        listed = as_decided(with_ids(change.contests, before=contests), original.earlier, gone, are_entered=True)
        draft = amended(with_contests(settings, contests), replace(change, contests=without_candidates(listed, gone)))
        return _with_one_office_kept(draft, original)
    if change.questions and change.one_office:
        change = replace(change, one_office=among(change.one_office, change.questions))
    # A program's questions may still have those who withdrew, so these are recognised before they are taken out.
    draft = amended(with_contests(settings, contests), change)
    if not change.question_ids:
        check_withdrawals(contests, contests_of(draft), gone)
    listed = as_decided(contests_of(draft), original.earlier, gone, are_entered=change.questions is not UNSET)
    return _with_one_office_kept(with_contests(draft, without_candidates(listed, gone)), original)


def _with_one_office_kept(draft: ElectionDraft, original: Original) -> ElectionDraft:
    """States "one office each" if a further round has gained somebody whom that rule lists."""
    rules = [question.basis.standing.one_office for question in original.earlier]
    if draft.one_office or not any(isinstance(rule, list) and among(rule, draft.questions) for rule in rules):
        return draft
    return with_contests(replace(draft, one_office=True), contests_of(draft))


def as_stored(draft: ElectionDraft, original: Original, change: DraftChange) -> ElectionDraft:
    """The new draft in the form for the log. What programs have drafted as questions stays so, if nothing is lost."""
    contests = contests_of(draft)
    has_unshown_rules = any(contest.if_unopposed or contest.has_empty_cap for contest in contests)
    if original.stored_contests or change.contests or has_unshown_rules:
        return with_contests(draft, _without_unpublished_profiles(draft, original))
    stated = (original.held.one_office if change.one_office is UNSET else change.one_office) or False
    if not _names_in(draft.one_office or False) <= _names_in(stated):
        return draft
    return replace(without_contests(draft), one_office=among(stated, draft.questions) or UNSET)


def _names_in(one_office: OneOffice) -> set[str]:
    return set() if isinstance(one_office, bool) else {name for person in one_office for name in person}


def _require_no_nominations(contests: Sequence[DraftContest]) -> None:
    for number, contest in enumerate(contests):
        if contest.nominations:
            detail = f"a correction has no new call for nominations: list the candidates for {contest.title!r}"
            raise DefinitionError(detail, cause="correction_takes_no_nominations", field=f"/contests/{number}")


# -- nominees


def _with_nominees_typed(original: Original, purpose: Purpose) -> list[DraftContest]:
    """In a correction, nominees stand like any other candidate, and each stays one person in all contests."""
    contests = original.contests(purpose)
    if purpose == "copy":
        return contests
    listed = as_listed(contests, original.nominations)
    typed = [_typed(contest, original) if contest.nominations else contest for contest in listed]
    if not (original.nominations.earlier_rules and original.nominations.unopposed == "elected"):
        return typed
    declared = {contest.id for contest in contests if contest.nominations and not original.asks(contest)}
    asked = {ids.contest for ids in derive_ballot(typed, one_office=bool(original.held.one_office)).ids}
    return [_as_declared(contest) if contest.id in declared & asked else contest for contest in typed]


def _as_declared(contest: DraftContest) -> DraftContest:
    """Whoever was declared elected stays so, even if listed candidates would get a ballot under today's rules."""
    declared = replace(contest, unopposed=True, if_unopposed=None, yes_no=None)
    if not needs_a_vote(with_nominees(declared, [])):
        return declared
    return replace(declared, details=[replace(detail, at_most=0, sitting=[]) for detail in contest.details])


def _typed(contest: DraftContest, original: Original) -> DraftContest:
    nominations = original.nominations
    asked = {detail.key for detail in contest.terms.details}

    def listed(candidate: DraftCandidate) -> DraftCandidate:
        details = {key: answer for key, answer in candidate.details.items() if answer and key in asked}
        return replace(candidate, nominated=False, details=details)

    is_ordinary = has_ordinary_ballot(with_nominees(contest, nominations.accepted(contest)), nominations)
    if nominations.earlier_rules:
        is_ordinary &= not derive_ballot([contest], nominations).unopposed
    typed = replace(
        contest,
        text=contest.text if is_ordinary else contest.title,
        nominations=None,
        details=contest.terms.details,
        yes_no=None if contest.terms.yes_no == YesNo() else contest.terms.yes_no,
        if_unopposed=nominations.unopposed,
    )
    return _among(typed, list(map(listed, contest.candidates)))


def _profiles(original: Original) -> dict[CandidateId, DraftCandidate]:
    """The nominees at the beginning of the line, as their nominations present them."""
    accepted = (original.first or original).nominations.accepted
    return {
        (position.id, nominee.id): introduced(position, DraftCandidate(), nominee)
        for position in original.positions().values()
        for nominee in accepted(position)
    }


def _with_statements(
    contest: DraftContest, original: Original, places: Mapping[CandidateId, tuple[int, int]]
) -> DraftContest:
    """Each candidate has the statement that the ballot showed last, or else that of her nomination."""
    profiles = {} if original.asks(contest) else _profiles(original)
    shown = {
        (number, option, name): about.text
        for number, question in enumerate(original.held.questions)
        for option, (name, about) in enumerate(zip(question.options, question.about, strict=False))
    }

    def presented(candidate: DraftCandidate) -> DraftCandidate:
        key = (contest.id, candidate.id)
        if key in places:
            return replace(candidate, statement=shown.get((*places[key], candidate.name), candidate.statement))
        profile = profiles.get(key, candidate)
        return replace(
            candidate, statement=candidate.statement or profile.statement, photo=candidate.photo or profile.photo
        )

    return replace(contest, candidates=list(map(presented, contest.candidates)))


def _without_unpublished_profiles(draft: ElectionDraft, original: Original) -> list[DraftContest]:
    """A statement or photo that no ballot shows stays in its nomination alone, and is erased with that."""
    asked = {ids.contest for ids in draft.question_ids or ()}
    nominees = {candidate for contest, candidate in _profiles(original) if contest not in asked}

    def stored(candidate: DraftCandidate) -> DraftCandidate:
        return replace(candidate, statement="", photo="") if candidate.id in nominees else candidate

    return [replace(contest, candidates=list(map(stored, contest.candidates))) for contest in contests_of(draft)]


# -- those who no longer stand


def without_candidates(contests: Sequence[DraftContest], gone: set[CandidateId]) -> list[DraftContest]:
    """An office keeps its seats, however few candidates are left. An election by lists needs at least one.

    A further round asks only for what its candidates can fill, because its first round has the seats and the limits.
    """
    remaining = []
    for contest in contests:
        if contest.nominee and (contest.id, "") in gone:
            continue
        candidates = [candidate for candidate in contest.candidates if (contest.id, candidate.id) not in gone]
        people = sum(map(contest.is_person, candidates))
        if len(candidates) == len(contest.candidates):
            remaining.append(contest)
        elif contest.has_lists:
            remaining += [with_candidates(contest, candidates)] if people else []
        elif contest.continues is None and not contest.is_about_things:
            rule = with_default_if_unopposed(replace(contest, candidates=candidates)).if_unopposed
            contest = replace(contest, if_unopposed=rule)
            is_short = people < contest.seats and NO_NOMINATIONS.rule_for(contest) is None
            remaining.append(_among(replace(contest, if_unopposed="ballot") if is_short else contest, candidates))
        elif people:
            ids = {candidate.id for candidate in candidates}
            rules = contest.rules | rules_among(as_question(contest.rules), ids, min(contest.seats, people))
            rules = {rule: value for rule, value in rules.items() if value not in ([], {})}
            remaining.append(_among(_with_caps_of(contest, replace(contest, rules=rules)), candidates))
    return remaining


def _among(contest: DraftContest, candidates: list[DraftCandidate]) -> DraftContest:
    """The contest with only these candidates. Its caps stay, even without members, for whoever is added later."""
    contest = with_candidates(contest, candidates)
    contest = with_limits(
        contest, [limit for limit in contest.limits if limit.candidates or limit.at_least or is_empty_cap(limit)]
    )
    is_fitted_when_derived = (contest.details and contest.unstated_limits is None) or NO_NOMINATIONS.rule_for(contest)
    return contest if is_fitted_when_derived else with_marks_fitted(contest)


def _with_caps_of(earlier: DraftContest, contest: DraftContest) -> DraftContest:
    kept = {limit.name: limit for limit in contest.limits}
    return with_limits(
        contest, [kept.get(limit.name, SeatLimit(limit.name, [], limit.at_most)) for limit in earlier.limits]
    )


# -- next year's


def _for_next_time(contests: Sequence[DraftContest], original: Original) -> Iterator[DraftContest]:
    """Every position stays, but without its nominees, and without those who were elected with no vote."""
    positions = original.positions()
    members = {profile.person for profile in _profiles(original).values()}
    renamed = {member: f"p{number}" for number, member in enumerate(sorted(members - {""}), 1000)}
    for contest in contests:
        can_take_nominations = not (contest.has_lists or traits_of(contest.method).is_motion)
        if can_take_nominations and not contest.nominations and (position := positions.get(contest.id)):
            text = position.text if contest.text == position.title else contest.text
            terms = replace(contest.terms, title=position.terms.title)
            contest = replace(
                contest, text=text, nominations=terms, details=[], yes_no=None, if_unopposed=None, unopposed=False
            )
        if contest.nominations:
            contest = without_nominees(contest)
        elif contest.unopposed or (contest.if_unopposed and original.stored_contests and not original.asks(contest)):
            contest = _among(contest, [answer for answer in contest.candidates if not contest.is_person(answer)])
        # A member has another id on the new roll.
        candidates = [
            replace(candidate, earlier_name="", person=renamed.get(candidate.person, candidate.person))
            for candidate in contest.candidates
        ]
        yield with_default_if_unopposed(replace(contest, candidates=candidates, continues=None, unstated_limits=None))
