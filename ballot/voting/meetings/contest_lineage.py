"""Follows a meeting's contests and their candidates through repeats and further rounds, and gives them lasting ids.

A contest keeps its id whether it has an ordinary ballot, a Yes/No question for each candidate, or no vote at all.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from msgspec.structs import replace

from ...ledger.format.frame import frame_hash
from ..contest_answers import CandidateMark, ContestAnswer, checked_marks, contest_wording_hash, max_points
from ..contests.model import DraftContest, QuestionIds
from ..counting.traits import traits_of
from ..definitions.definition import check_questions
from ..definitions.question import DefinitionError, Question
from ..directions import SUBJECT_LENGTH, first_motion_id, motion_id, question_ids, question_key, shortened
from ..drafts.draft import ElectionDraft
from ..drafts.questions.as_contests import contests_of
from ..vote_links import Lineage


@dataclass(frozen=True)
class AgendaContest:
    """A contest in one vote, where it has the questions with these `numbers`.

    `people` has the lasting id of each name. `yes_no_questions` has the motion's id and the nominee's name, if that
    is known, of each Yes/No question that it has or may have had.
    """

    id: bytes
    vote: bytes
    draft: ElectionDraft
    source: DraftContest
    numbers: Sequence[int]
    round: int
    people: Mapping[str, str]
    yes_no_questions: frozenset[tuple[bytes, str]]

    @property
    def motions(self) -> set[bytes]:
        return {motion for motion, _ in self.yes_no_questions}

    @property
    def nominees(self) -> dict[bytes, str]:
        """The name that each of its motions asked about, if that was always the same one of its `people`."""
        pairs = sorted(pair for pair in self.yes_no_questions if pair[1])
        counts = Counter(motion for motion, _ in pairs)
        return {motion: name for motion, name in pairs if counts[motion] == 1 and name in self.people}

    @cached_property
    def ballot(self) -> Question | None:
        """Its ordinary ballot, if it has one that could be opened."""
        questions = [self.draft.questions[number] for number in self.numbers]
        try:
            check_questions(questions)
        except DefinitionError:
            return None
        return None if traits_of(questions[0].method).is_motion else questions[0]

    @cached_property
    def candidates(self) -> list[str]:
        """The id of each of the ballot's `candidates`. All other written names together have an empty one."""
        if self.ballot is None:
            return []
        people = [self.people[name] for name in (*self.ballot.options, *self.ballot.declared)]
        lists = [frame_hash("contest", self.id, name.encode())[:8].hex() for name in self.ballot.list_names]
        return [*people, *([""] if self.ballot.write_ins else []), *lists]

    @cached_property
    def wording(self) -> bytes | None:
        return contest_wording_hash(self.draft.description, self.ballot, self.candidates) if self.ballot else None

    def answer(self, marks: Sequence[CandidateMark]) -> ContestAnswer:
        """Returns the answer with these marks on its ballot, which it must have. Raises InvalidChoice."""
        assert self.ballot
        assert self.wording
        return ContestAnswer(
            contest=self.id,
            wording=self.wording,
            marks=checked_marks(self.ballot, self.candidates, marks),
            subject=shortened(self.ballot.text, SUBJECT_LENGTH),
            method=self.ballot.method,
            grades=self.ballot.grades,
            max_points=max_points(self.ballot),
            seats=self.ballot.seats,
            round=self.round,
            candidates=self.candidates,
            names=self.ballot.candidates,
        )


def has_contests(draft: ElectionDraft) -> bool:
    """Tells whether a vote is about anything but plain motions. A dropped one shows nobody as unopposed."""
    methods = {question.method for question in draft.questions} | {contest.method for contest in draft.contests or ()}
    has_only_motions = bool(methods) and all(traits_of(method).is_motion for method in methods)
    return not has_only_motions or bool(draft.nominees or draft.unopposed or draft.vacancies)


class ContestLineage:
    """`drafts` has all votes of a meeting, and `versions` their stored drafts by entry, for those that have contests.

    `nominees` has the ids of all nominations that the meeting has had.
    """

    def __init__(
        self,
        drafts: Mapping[bytes, ElectionDraft],
        versions: Mapping[bytes, Mapping[int, ElectionDraft]],
        nominees: Sequence[str],
    ) -> None:
        self._drafts = drafts
        self._versions = versions
        self._nominees = nominees
        self._repeats = Lineage(drafts).repeats
        self._contests: dict[bytes, list[AgendaContest]] = {}

    def contests_in(self, vote: bytes) -> list[AgendaContest]:
        if vote in self._versions and vote not in self._contests:
            self._contests[vote] = []  # Forged links may form a circle.
            self._contests[vote] = list(self._trace(vote))
        return self._contests.get(vote, [])

    def _trace(self, vote: bytes) -> Iterable[AgendaContest]:
        draft = self._drafts[vote]
        ids = question_ids(draft)
        for source in self._sources(vote):
            if traits_of(source.method).is_motion and not source.nominee:
                continue
            numbers = [number for number, own in enumerate(ids) if own.contest == source.id]
            previous_round = self._previous_round(draft, source, numbers)
            parent = self._previous_attempt(vote, source, previous_round) or previous_round
            people = {name: key for number in numbers for name, key in _people(draft, number, ids[number])}
            yes_no_questions = frozenset(self._yes_no_questions(vote, source, numbers, people))
            yield AgendaContest(
                id=parent.id if parent else frame_hash("contest", vote, source.id.encode())[:16],
                vote=vote,
                draft=draft,
                source=source,
                numbers=numbers,
                round=previous_round.round + 1 if previous_round else 1,
                people=_with_inherited_ids(people, vote, source, parent) if parent else people,
                yes_no_questions=yes_no_questions.union(parent.yes_no_questions if parent else ()),
            )

    def _yes_no_questions(
        self, vote: bytes, source: DraftContest, numbers: Sequence[int], people: Mapping[str, str]
    ) -> Iterable[tuple[bytes, str]]:
        """Yields those of the ballot, those of the vote's earlier drafts, and those that nominations could bring."""
        nominees = self._drafts[vote].nominees
        for number in numbers:
            yield motion_id(self._drafts, self._repeats, vote, number), nominees[number] if nominees else ""
        yield first_motion_id(vote, source.id), ""
        for version in self._versions[vote].values():
            for ids, name in zip(version.question_ids or (), version.nominees or (), strict=False):
                if ids.contest == source.id:
                    yield first_motion_id(vote, question_key(ids)), name
        names = {key: name for name, key in people.items()}
        for nominee in self._nominees if source.nominations else ():
            yield first_motion_id(vote, question_key(QuestionIds(source.id, nominee=nominee))), names.get(nominee, "")

    def _sources(self, vote: bytes) -> list[DraftContest]:
        """Returns the contests behind a ballot. If these were erased, only those that have a question are left."""
        draft = self._drafts[vote]
        if draft.contests or not draft.derived_from:
            return contests_of(draft)
        if original := self._versions[vote].get(draft.derived_from):
            return contests_of(original)
        pairs = zip(question_ids(draft), contests_of(draft), strict=False)
        return list({ids.contest: replace(contest, id=ids.contest) for ids, contest in pairs}.values())

    def _previous_round(
        self, draft: ElectionDraft, source: DraftContest, numbers: Sequence[int]
    ) -> AgendaContest | None:
        continued = numbers[0] if numbers and not draft.continues else source.continues
        contests = self.contests_in(bytes.fromhex(draft.first_round or ""))
        return next((contest for contest in contests if continued in contest.numbers), None)

    def _previous_attempt(
        self, vote: bytes, source: DraftContest, previous_round: AgendaContest | None
    ) -> AgendaContest | None:
        contests = self.contests_in(self._repeats.get(vote, b""))
        if previous_round:
            return next((contest for contest in contests if contest.id == previous_round.id), None)
        return next((contest for contest in contests if contest.source.id == source.id), None)


def _people(draft: ElectionDraft, number: int, ids: QuestionIds) -> Iterable[tuple[str, str]]:
    """Returns the names on whom a question votes, each with its id in this draft."""
    question = draft.questions[number]
    if traits_of(question.method).is_motion:
        return [(draft.nominees[number], ids.nominee or "nominee")] if draft.nominees else []
    return zip([*question.options, *question.declared], ids.candidates, strict=False)


def _with_inherited_ids(
    people: Mapping[str, str], vote: bytes, source: DraftContest, parent: AgendaContest
) -> dict[str, str]:
    """Gives everybody who stood before the id of that time. A later vote numbers its candidates anew."""
    renamed = {own.earlier_name: own.name for own in source.candidates if own.earlier_name in parent.people}
    earlier_ids = {name: key for name, key in parent.people.items() if name not in renamed}
    earlier_ids |= {name: parent.people[earlier_name] for earlier_name, name in renamed.items()}
    return {name: f"{vote[:4].hex()}.{key}" for name, key in people.items()} | earlier_ids
