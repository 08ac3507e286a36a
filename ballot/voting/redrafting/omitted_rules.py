"""Completes the draft of a further round with the rules that its decision takes from the earlier rounds.

A request may leave these out. The ballot then states them all the same, so that voters see what will decide.
"""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from ..contests.ballot import derive_ballot
from ..contests.model import DraftContest, as_question, translated, with_limits
from ..counting.seat_rules import SeatLimit, limits_of
from ..counting.traits import traits_of
from ..definitions.definition import check_questions
from ..definitions.exact_half import with_exact_half
from ..definitions.question import DefinitionError, Question, Rules
from ..drafts.draft import ElectionDraft, with_contests
from ..further_rounds.standing import ContestStanding
from ..leader.inherited_rules import omitted_rules
from ..leader.leading_rounds import DraftLinks
from ..leader.rounds import ContinuedContest


def with_omitted_rules(
    draft: ElectionDraft, before: ElectionDraft, standings: Sequence[ContestStanding]
) -> ElectionDraft:
    """Adds the inherited rules that `draft` lacks. It was made from `before`, and continues the `standings`."""
    draft = _with_half_rule(draft, standings)
    if not (draft.contests and draft.continues and draft.question_ids):
        return draft
    contests = {contest.id: contest for contest in draft.contests}
    fixed = DraftLinks(respelled=draft.respelled or []).rules()
    for at, (question, ids) in enumerate(zip(draft.questions, draft.question_ids, strict=True)):
        contest = contests[ids.contest]
        number = contest.continues
        if number is None or number >= len(standings) or contest.nominations or traits_of(question.method).is_motion:
            continue
        names = dict(zip(ids.candidates, question.candidates, strict=False))
        continued = ContinuedContest.of(standings[number], question, at, fixed)
        if rules := omitted_rules(continued, _limits_before(before, number, names)):
            contests[contest.id] = _with_rules(contest, translated(rules, {name: key for key, name in names.items()}))
    completed = list(contests.values())
    return draft if completed == draft.contests else with_contests(draft, completed)


def _with_half_rule(draft: ElectionDraft, standings: Sequence[ContestStanding]) -> ElectionDraft:
    """Adds `half_suffices` to each motion that needs it only because this round has other conditions than the first."""
    questions = list(draft.questions)
    contests = list(draft.contests or ())
    for at, (question, number) in enumerate(zip(draft.questions, draft.continues or (), strict=False)):
        if number is None or number >= len(standings) or not _needs_half_rule(question):
            continue
        if not _needs_half_rule(replace(question, rules=standings[number].first_rules)):
            questions[at] = with_exact_half(question)
            contests = [
                _with_rules(contest, {"half_suffices": True}) if contest.continues == number else contest
                for contest in contests
            ]
    if questions == draft.questions:
        return draft
    return with_contests(draft, contests) if contests else replace(draft, questions=questions)


def _needs_half_rule(question: Question) -> bool:
    return "half_suffices" in with_exact_half(question).rules


def _limits_before(before: ElectionDraft, number: int, names: Mapping[str, str]) -> list[SeatLimit]:
    """Returns the limits that the question had, with the `names` that its candidates' ids have now."""
    for question, ids, continued in zip(
        before.questions, before.question_ids or (), before.continues or (), strict=False
    ):
        if continued == number:
            renamed = {
                name: names.get(key, name) for name, key in zip(question.candidates, ids.candidates, strict=False)
            }
            return limits_of(as_question(translated(question.rules, renamed, drop_unknown=True)))
    return []


def _with_rules(contest: DraftContest, rules: Rules) -> DraftContest:
    """Adds these rules, unless its method cannot have them. The opening then names the one that it lacks."""
    limits = [*contest.limits, *limits_of(as_question(rules))]
    completed = with_limits(replace(contest, rules=contest.rules | rules), limits)
    try:
        check_questions(derive_ballot([completed]).questions)
    except DefinitionError:
        return contest
    return completed
