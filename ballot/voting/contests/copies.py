"""Makes a new draft from an election's contests and accepted nominations: a correction, a repeat, or next year's."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Literal

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ..counting.seat_rules import limits_of
from ..counting.traits import traits_of
from ..counting.withdrawal import Withdrawn, rules_among
from ..definitions.draft import DraftChange, ElectionDraft, amended, contests_of, with_contests, without_contests
from ..definitions.one_office import OneOffice, among
from ..definitions.question import DefinitionError
from .ballot import derive_ballot, has_ordinary_ballot, introduced, with_candidates, with_marks_fitted, with_nominees
from .entering import as_listed, with_ids, without_nominees
from .model import NO_NOMINATIONS, DraftCandidate, DraftContest, Nominations, YesNo, as_question
from .renaming import CandidateId, check_withdrawals, still_listed
from .sources import BallotSources

Purpose = Literal["correction", "copy"]
"""A meeting's repeat is a correction, and the saved file is a copy."""


@dataclass(frozen=True)
class Original:
    """The election from which a draft is made. `held` has its settings and its ballot, with the late statements.

    If it is a correction or a repeat itself, `first` is the election that began the line, and that had the nominations.
    """

    election: bytes
    held: ElectionDraft
    sources: BallotSources
    withdrawn: Withdrawn = field(default_factory=dict)
    first: "Original | None" = None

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
        return self.sources.call is None and any(contest.nominations for contest in self.stored_contests)

    def contests(self, purpose: Purpose) -> list[DraftContest]:
        if self.stored_contests is None or (purpose == "correction" and self.has_only_ballot):
            return contests_of(without_contests(self.held))
        return self.stored_contests

    def places(self, purpose: Purpose) -> dict[CandidateId, tuple[int, int]]:
        """The numbers of each candidate's question and option on the ballot."""
        contests = self.contests(purpose)
        if contests is self.stored_contests:
            ids = self.held.question_ids or self.sources.ballot(self.election).ids
        else:
            ids = derive_ballot(contests).ids
        return {
            (asked.contest, candidate): (question, option)
            for question, asked in enumerate(ids)
            for option, candidate in enumerate(asked.candidates)
        }

    def positions(self) -> dict[str, DraftContest]:
        """The contests that took nominations at the beginning of the line, by their ids."""
        first = self.first or self
        is_traceable = first is self or (self.stored_contests and not first.has_only_ballot)
        return {contest.id: contest for contest in first.stored_contests or () if contest.nominations and is_traceable}


def new_draft(original: Original, purpose: Purpose, change: DraftChange | None = None) -> ElectionDraft:
    """All contests with their rules and these changes, without those who withdrew. Raises DefinitionError."""
    change = change or DraftChange()
    places = original.places(purpose)
    gone = {key for key, (question, option) in places.items() if option in original.withdrawn.get(question, ())}
    settings = replace(original.held, derived_from=UNSET)
    contests = [_with_statements(contest, original, places) for contest in _with_nominees_typed(original, purpose)]
    if purpose == "copy":
        unrelated = ("own_scheme", "named_votes", "first_round", "across_meeting", "needs_quorum", "continues")
        settings = replace(settings, **dict.fromkeys(unrelated, UNSET))
        contests = list(_for_next_time(_without(contests, gone), original))
        return amended(with_contests(settings, contests), change)
    if change.contests is not UNSET:
        _require_no_nominations(change.contests)
        listed = _without(with_ids(change.contests), still_listed(change.contests, contests, gone))
        return amended(with_contests(settings, contests), replace(change, contests=listed))
    if change.questions and change.one_office:
        change = replace(change, one_office=among(change.one_office, change.questions))
    # A program's questions may still have those who withdrew, so these are recognised before they are taken out.
    draft = amended(with_contests(settings, contests), change)
    if not change.question_ids:
        check_withdrawals(contests, contests_of(draft), gone)
    return with_contests(draft, _without(contests_of(draft), gone))


def as_stored(draft: ElectionDraft, original: Original, change: DraftChange) -> ElectionDraft:
    """The new draft in the form for the log. What programs have drafted as questions stays so, if nothing is lost."""
    contests = contests_of(draft)
    if original.stored_contests or change.contests or any(contest.if_unopposed for contest in contests):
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
    return [_typed(contest, original.nominations) if contest.nominations else contest for contest in listed]


def _typed(contest: DraftContest, nominations: Nominations) -> DraftContest:
    accepted = nominations.accepted(contest)
    asked = {detail.key for detail in contest.terms.details}

    def listed(candidate: DraftCandidate) -> DraftCandidate:
        details = {key: answer for key, answer in candidate.details.items() if answer and key in asked}
        return replace(candidate, nominated=False, details=details)

    text = contest.text if has_ordinary_ballot(with_nominees(contest, accepted), nominations) else contest.title
    typed = replace(
        contest,
        text=text,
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
    is_asked = any(ids.contest == contest.id for ids in original.held.question_ids or ())
    profiles = {} if is_asked else _profiles(original)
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


def _without(contests: Sequence[DraftContest], gone: set[CandidateId]) -> list[DraftContest]:
    """An office keeps its seats, however few candidates are left.

    A further round asks only for what its candidates can fill, because its first round has the seats and the limits.
    """
    remaining = []
    for contest in contests:
        candidates = [candidate for candidate in contest.candidates if (contest.id, candidate.id) not in gone]
        people = sum(map(contest.is_person, candidates))
        if len(candidates) == len(contest.candidates):
            remaining.append(contest)
        elif contest.continues is None and not contest.is_about_things:
            is_short = people < contest.seats and NO_NOMINATIONS.rule_for(contest) is None
            remaining.append(_among(replace(contest, if_unopposed="ballot") if is_short else contest, candidates))
        elif people:
            ids = {candidate.id for candidate in candidates}
            rules = contest.rules | rules_among(as_question(contest.rules), ids, min(contest.seats, people))
            rules = {rule: value for rule, value in rules.items() if value not in ([], {})}
            remaining.append(_among(replace(contest, rules=rules), candidates))
    return remaining


def _among(contest: DraftContest, candidates: list[DraftCandidate]) -> DraftContest:
    """The contest with only these candidates. A cap on a list of people ends with its last member."""
    contest = with_candidates(contest, candidates)
    if contest.details:
        return contest  # Its ballot is fitted to the candidates whenever it is derived.
    limits = [limit for limit in limits_of(as_question(contest.rules)) if limit.candidates or limit.at_least]
    contest = with_candidates(
        replace(contest, rules=contest.rules | {"limits": msgspec.to_builtins(limits)}), candidates
    )
    return contest if NO_NOMINATIONS.rule_for(contest) else with_marks_fitted(contest)


# -- next year's


def _for_next_time(contests: Sequence[DraftContest], original: Original) -> Iterator[DraftContest]:
    """Every position stays, but without its nominees, and without those who were elected with no vote."""
    positions = original.positions()
    asked = {ids.contest for ids in original.held.question_ids or ()}
    members = {profile.person for profile in _profiles(original).values()}
    renamed = {member: f"p{number}" for number, member in enumerate(sorted(members - {""}), 1000)}
    for contest in contests:
        if (
            not contest.nominations
            and not traits_of(contest.method).is_motion
            and (position := positions.get(contest.id))
        ):
            text = position.text if contest.text == position.title else contest.text
            terms = replace(contest.terms, title=position.terms.title)
            contest = replace(
                contest, text=text, nominations=terms, details=[], yes_no=None, if_unopposed=None, unopposed=False
            )
        if contest.nominations:
            contest = without_nominees(contest)
        elif contest.unopposed or (contest.if_unopposed and contest.id not in asked):
            contest = _among(contest, [answer for answer in contest.candidates if not contest.is_person(answer)])
        # A member has another id on the new roll.
        candidates = [
            replace(candidate, earlier_name="", person=renamed.get(candidate.person, candidate.person))
            for candidate in contest.candidates
        ]
        yield replace(contest, candidates=candidates, continues=None)
