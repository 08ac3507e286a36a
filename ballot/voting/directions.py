"""Directions: the answers that a member gives the holder of her proxy, motion by motion.

Each answer has the hash of the wording that she saw. After a rewording, it is only advice to the holder.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Annotated, Literal

import msgspec

from ..ledger.format.frame import frame, frame_hash
from .contests.model import QuestionIds
from .definitions.question import Question
from .drafts.draft import ElectionDraft
from .drafts.questions.as_contests import contests_of

Choice = Literal["yes", "no", "abstain"]
MOST_ANSWERS = 1000
SUBJECT_LENGTH = 300


class MotionAnswer(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """`subject` is the question as the member saw it, for a holder who needs to compare it with a new wording."""

    motion: Annotated[bytes, msgspec.Meta(min_length=16, max_length=16)]
    wording: Annotated[bytes, msgspec.Meta(min_length=32, max_length=32)]
    answer: Choice
    subject: Annotated[str, msgspec.Meta(max_length=SUBJECT_LENGTH)] = ""


def wording_hash(description: str, question: Question) -> bytes:
    """Hashes the words of a motion. The title changes with each round, and documents belong to the whole meeting."""
    words = [description, question.text, question.full_text]
    options = frame("motion-options", *(option.encode() for option in question.options))
    return frame_hash("motion-wording", *(text.encode() for text in words), options)


def directions_digest(salt: bytes, text: str, answers: Iterable[MotionAnswer]) -> bytes:
    """Hashes a whole form, with the answers in their order."""
    fields = (answer.motion + answer.wording + answer.answer.encode() for answer in answers)
    return frame_hash("directions", salt, text.encode(), *fields)


def motion_id(
    drafts: Mapping[bytes, ElectionDraft], repeats: Mapping[bytes, bytes], vote: bytes, question: int
) -> bytes:
    """Derives the id that a motion keeps through rewording, repeats and further rounds.

    `drafts` has all votes of the meeting, and `repeats` maps each repeat to the vote that it replaces.
    """
    draft = drafts[vote]
    keys = _question_keys(draft)
    key = keys[question]
    first_round = bytes.fromhex(draft.first_round or "")
    continued = draft.continues[question] if draft.continues else question
    if first_round in drafts and continued is not None and continued < len(drafts[first_round].questions):
        return motion_id(drafts, repeats, first_round, continued)
    earlier = repeats.get(vote, b"")
    earlier_keys = _question_keys(drafts[earlier]) if earlier in drafts else []
    if key in earlier_keys:
        return motion_id(drafts, repeats, earlier, earlier_keys.index(key))
    if question < len(earlier_keys) and earlier_keys[question] not in keys:
        return motion_id(drafts, repeats, earlier, question)
    return first_motion_id(vote, key)


def first_motion_id(vote: bytes, key: str) -> bytes:
    """Derives the id of a motion that was first drafted in this vote, under this `question_key`."""
    return frame_hash("motion", vote, key.encode())[:16]


def question_ids(draft: ElectionDraft) -> list[QuestionIds]:
    """Returns the ids behind each question, even if the draft records none."""
    if draft.question_ids:
        return draft.question_ids
    contests = contests_of(draft)[: len(draft.questions)]
    return [QuestionIds(contest.id, [candidate.id for candidate in contest.candidates]) for contest in contests]


def question_key(ids: QuestionIds) -> str:
    """Identifies a question within its draft. One contest may have a Yes/No question for each of its nominees."""
    return f"{ids.contest} {ids.nominee}".strip()


def _question_keys(draft: ElectionDraft) -> list[str]:
    return list(map(question_key, question_ids(draft)))


def as_instructions(text: str, answers: Sequence[MotionAnswer], labels: Mapping[Choice, str], length: int) -> str:
    """Writes a form as one text of at most this `length`, for programs that know only instructions.

    >>> roof = MotionAnswer(bytes(16), bytes(32), "no", "Mend the roof?")
    >>> as_instructions("Vote for Ada.", [roof], {"no": "Nein"}, 100)
    'Mend the roof? → Nein\\nVote for Ada.'
    """
    share = max((length - len(text)) // max(len(answers), 1) - 15, 30)
    lines = [f"{shortened(answer.subject, share)} → {labels[answer.answer]}" for answer in answers]
    return shortened("\n".join([*lines, text]).strip(), length)


def shortened(text: str, length: int) -> str:
    return text if len(text) <= length else f"{text[: length - 1]}…"
