"""Brings a further round that is annulled, repeated or corrected up to date with the decision.

Its candidates and seats are those of a new round. It keeps its wording, its method, its majority, and the candidates
whom the organiser had added.
"""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass

from msgspec.structs import replace

from ..contests.ballot import question_of, with_candidates, with_marks_fitted
from ..contests.model import DraftCandidate, DraftContest, completed_ids, with_limits
from ..counting.seat_rules import SEAT_LABELS, limits_among
from ..counting.traits import traits_of
from ..definitions.entering import as_defined
from ..definitions.question import Question
from ..drafts.questions.from_questions import contest_of
from ..drafts.questions.renaming import CandidateId
from ..further_rounds.lone_candidate import is_yes_no, kept_rules
from ..further_rounds.repeats import RepeatBasis
from ..further_rounds.second_round import next_question, with_late_statements
from .lone_candidates import yes_no_if_alone
from .round_limits import Affiliation, SealedCaps, with_inherited_caps

_SEAT_RULES = ("seats", "limits", *SEAT_LABELS)
_MARK_RULES = ("points", "ratios", "per_candidate")


@dataclass(frozen=True)
class EarlierQuestion:
    """A `question` of the round before, with its late statements and what a further round inherits from it."""

    question: Question
    basis: RepeatBasis
    caps: SealedCaps


def as_decided(
    contests: Sequence[DraftContest], earlier: Sequence[EarlierQuestion], gone: Set[CandidateId], *, are_entered: bool
) -> list[DraftContest]:
    """Returns the contests that are still due. Those who are `gone` stay listed only if the decision has them.

    Contests that a request has entered stay as they are, unless they list somebody who is gone.
    """
    due_contests = []
    for contest in contests:
        gone_ids = {candidate.id for candidate in contest.candidates if (contest.id, candidate.id) in gone}
        if contest.continues is None or contest.continues >= len(earlier) or (are_entered and not gone_ids):
            due_contests.append(contest)
        elif due := _repeated(contest, earlier[contest.continues], gone_ids):
            due_contests.append(due)
    return due_contests


def _repeated(contest: DraftContest, earlier: EarlierQuestion, gone_ids: Set[str]) -> DraftContest | None:
    standing = earlier.basis.standing
    if not standing.can_continue:
        return None
    if traits_of(contest.method).is_motion:
        return contest
    by_name = _by_earlier_names(contest, standing.candidates)
    due = _new_round(contest, by_name, earlier, gone_ids)
    if due is None:
        return None
    if (_people(due), due.seats) == (_people(contest), contest.seats):
        return contest
    if not is_yes_no(question_of(contest)):
        return _with_field(contest, due)
    return yes_no_if_alone(_with_field(_with_method(contest, due), due))


def _by_earlier_names(contest: DraftContest, known: Sequence[str]) -> dict[str, DraftCandidate]:
    """Returns its candidates by the names that the decision has for them."""
    people = list(filter(contest.is_person, contest.candidates))
    missing = set(known) - {candidate.name for candidate in people}

    def earlier_name(candidate: DraftCandidate) -> str:
        is_respelled = candidate.earlier_name in missing and candidate.name not in known
        return candidate.earlier_name if is_respelled else candidate.name

    return {earlier_name(candidate): candidate for candidate in people}


def _new_round(
    contest: DraftContest, by_name: Mapping[str, DraftCandidate], earlier: EarlierQuestion, gone_ids: Set[str]
) -> DraftContest | None:
    """Drafts the contest of a new round, for which the added candidates are nominated. Candidates keep their ids."""
    basis = earlier.basis
    limits = {
        name: [limit.name for limit in contest.limits if candidate.id in limit.candidates]
        for name, candidate in by_name.items()
        if candidate.id not in gone_ids and basis.stands_again(name)
    }
    nominated = {name: Affiliation(by_name[name].details, limits[name]) for name in limits}
    question = next_question(basis.counts, basis.standing.decision, None, limits)
    if question is None:
        return None
    question = with_late_statements(as_defined(question), earlier.question)
    known_ids = [by_name[name].id if name in by_name else "" for name in question.options]
    ids = completed_ids("k", known_ids, [candidate.id for candidate in contest.candidates])
    due = replace(contest_of(question, ids), continues=contest.continues)
    return with_inherited_caps(due, basis.standing, earlier.caps, nominated)


def _people(contest: DraftContest) -> set[str]:
    return {candidate.id for candidate in contest.candidates if contest.is_person(candidate)}


def _with_method(contest: DraftContest, due: DraftContest) -> DraftContest:
    """Undoes a Yes/No ballot: the method and the answers that are no candidates become those of the `due` contest."""
    method_rules = {rule: value for rule, value in due.rules.items() if rule not in kept_rules(due.rules)}
    people = list(filter(contest.is_person, contest.candidates))
    answers = [answer for answer in due.candidates if not due.is_person(answer)]
    rules = kept_rules(contest.rules) | method_rules
    return replace(contest, method=due.method, grades=due.grades, candidates=people + answers, rules=rules)


def _with_field(contest: DraftContest, due: DraftContest) -> DraftContest:
    """Gives the contest the candidates and seats of the `due` one, and the rules that depend on them."""
    people = _people(due)
    by_id = {candidate.id: candidate for candidate in contest.candidates}
    order = contest.candidates if people <= by_id.keys() else due.candidates
    candidates = [by_id.get(candidate.id, candidate) for candidate in order if candidate.id in people]
    answers = [answer for answer in contest.candidates if not contest.is_person(answer)]
    has_same_method = question_of(contest).method == due.method
    replaced = (*_SEAT_RULES, *_MARK_RULES) if has_same_method else _SEAT_RULES
    rules = {rule: value for rule, value in contest.rules.items() if rule not in replaced}
    rules |= {rule: value for rule, value in due.rules.items() if rule in replaced}
    inherited = {limit.name for limit in due.limits}
    added_limits = [limit for limit in contest.limits if limit.name not in inherited]
    limits = due.limits + limits_among(added_limits, people, set(), due.seats)
    refilled = replace(
        contest,
        rules=rules,
        max_choices=due.max_choices if has_same_method else contest.max_choices,
        details=due.details or contest.details,
        unstated_limits=contest.unstated_limits if due.unstated_limits is None else due.unstated_limits,
    )
    return with_marks_fitted(with_candidates(with_limits(refilled, limits), candidates + answers))
