"""Gives the draft of a further round the Yes/No ballots of `further_rounds.lone_candidate`."""

from msgspec.structs import replace

from ..contests.ballot import question_of
from ..contests.model import DraftCandidate, DraftContest, completed_ids
from ..drafts.draft import ElectionDraft, with_contests
from ..further_rounds.lone_candidate import METHOD, NONE_OF_THESE, as_yes_no, kept_rules, needs_yes_no


def with_yes_no_if_alone(draft: ElectionDraft) -> ElectionDraft:
    """Turns each question of a further round that has a single candidate into a Yes/No ballot."""
    if not draft.first_round:
        return draft
    if not draft.contests:
        return replace(draft, questions=list(map(as_yes_no, draft.questions)))
    return with_contests(draft, list(map(yes_no_if_alone, draft.contests)))


def yes_no_if_alone(contest: DraftContest) -> DraftContest:
    if not needs_yes_no(question_of(contest)):
        return contest
    [candidate] = filter(contest.is_person, contest.candidates)
    _, answer_id = completed_ids("none", [candidate.id, ""])
    return replace(
        contest,
        method=METHOD,
        candidates=[candidate, DraftCandidate(NONE_OF_THESE, answer_id)],
        max_choices=1,
        grades=[],
        rules=kept_rules(contest.rules) | {"none_of_these": answer_id},
    )
