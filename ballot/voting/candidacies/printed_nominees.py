"""Erasing a nomination takes nobody off an opened ballot. What that ballot shows then stands in for the nomination."""

import dataclasses
from collections.abc import Iterator, Sequence
from itertools import repeat

from ..contests.model import TICKED, DraftContest, Nominee, as_question
from ..counting.seat_rules import terms_of
from ..definitions.question import About
from ..drafts.draft import ElectionDraft
from .sources import BallotSources


def with_erased_as_printed(sources: BallotSources) -> BallotSources:
    nominees = [
        (row, _as_printed(sources, row.position, nominee) if nominee.is_erased else nominee)
        for row, nominee in sources.nominees
    ]
    return dataclasses.replace(sources, nominees=nominees)


def _as_printed(sources: BallotSources, position: int, erased: Nominee) -> Nominee:
    """She stays off the ballot if it does not tell who she is."""
    link = sources.links[position]
    contest = sources.contest(link)
    ballot = contest and sources.drafts[link.election].fixed
    if not (contest and ballot):
        return erased
    accepted = [own for row, own in sources.nominees if row.position == position and (own.is_accepted or own.is_erased)]
    printed = [*printed_nominees(contest, ballot), *_only_unknown_officer(contest, ballot, accepted)]
    if found := next((own for own in printed if own.id == erased.id), None):
        return found._replace(person=erased.person, was_declared=erased.was_declared, is_erased=True)
    return erased


def printed_nominees(contest: DraftContest, ballot: ElectionDraft) -> Iterator[Nominee]:
    """Those on whom this contest's questions vote."""
    typed = {candidate.id for candidate in contest.candidates if not candidate.nominated}
    for ids, question, nominee in zip(
        ballot.question_ids or (), ballot.questions, ballot.nominees or repeat(""), strict=False
    ):
        keys, names = ([ids.nominee], [nominee]) if ids.nominee else (ids.candidates, question.options)
        for key, name, about in zip(keys, names, question.about or repeat(About()), strict=False):
            if ids.contest == contest.id and key not in typed:
                answers, statement = _answers_and_statement(contest, about.text)
                yield Nominee(key, name, statement=statement, photo=about.photo or "", details=answers)


def _answers_and_statement(contest: DraftContest, text: str) -> tuple[dict[str, str], str]:
    """The reverse of `statement_of`."""
    lines, _, statement = text.partition("\n\n")
    answers = {}
    for line in lines.splitlines():
        for detail in contest.terms.details:
            if detail.at_least and line == detail.label:
                answers[detail.key] = TICKED
            elif line.startswith(f"{detail.label}: "):
                answers[detail.key] = line.removeprefix(f"{detail.label}: ")
    return answers, statement if answers else text


def _only_unknown_officer(contest: DraftContest, ballot: ElectionDraft, accepted: Sequence[Nominee]) -> list[Nominee]:
    """A ballot has only the names of the unopposed, so it can identify one erased nominee of a position."""
    known = {*(candidate.name for candidate in contest.candidates), *(nominee.name for nominee in accepted)}
    titles = {contest.title, *(f"{contest.title} ({term})" for term in terms_of(as_question(contest.rules)))}
    names = [name for won in ballot.unopposed or () if won.position in titles for name in won.names]
    unknown = [name for name in names if name not in known]
    erased = [nominee.id for nominee in accepted if nominee.is_erased]
    return [Nominee(erased[0], unknown[0])] if len(erased) == len(unknown) == 1 else []
