"""Paper ballots and raised hands, as the committee enters them after the close (docs/protocol/elections.md, "Paper
ballots").

They come in batches. A batch names its voters, who all have the same weight and group, and says for each question how
many of them gave each answer. It does not say who gave which, unless they all gave the same.
"""

from base64 import urlsafe_b64decode
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Annotated, NamedTuple

import msgspec
from msgspec import Meta

from ..ledger.format.frame import frame_hash, u64
from .counting import METHODS
from .definitions import document
from .definitions.definition import Definition
from .definitions.question import InvalidChoice, Question
from .descriptions import doc
from .scheme import is_named_vote
from .write_in import check_texts

MAX_PAPER_VOTERS = 20_000
"""One entry has all paper ballots, and every node checks it in one step."""

Answer = list[int | str]
VoterId = Annotated[str, Meta(pattern=r"^[A-Za-z0-9_-]{21}[AQgw]$", max_length=22)]


class PaperError(ValueError):
    """These cannot be the paper ballots of the election. The message says why."""


class AnswerCount(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    answer: Annotated[Answer, doc("Written as in an online ballot. An empty one is blank.")]
    ballots: Annotated[int, Meta(ge=1, le=MAX_PAPER_VOTERS), doc("How many have this answer.")]


class QuestionCount(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    answers: list[AnswerCount]
    spoilt: Annotated[
        int,
        Meta(ge=0, le=MAX_PAPER_VOTERS),
        doc("How many are spoilt. They count as blank ones: for turnout and quorum, and for no option."),
    ]

    @property
    def ballots(self) -> int:
        return self.spoilt + sum(line.ballots for line in self.answers)


class PaperBatch(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The paper ballots of voters with one weight and group."""

    voters: Annotated[list[VoterId], Meta(min_length=1), doc("The ids of those who cast them.")]
    weight: Annotated[
        int, Meta(ge=1, le=document.MAX_INTEGER), doc("That of each ballot, without its point, as in the tally.")
    ]
    group: Annotated[str, doc("The voters' group. Empty for none.")]
    questions: Annotated[
        list[QuestionCount], doc("One for each question, which is empty if the question is not for this group.")
    ]

    def voter_ids(self) -> list[bytes]:
        """`VoterId` has checked their spelling, which `unb64` would do again for every one of them."""
        return [urlsafe_b64decode(f"{voter}==") for voter in self.voters]

    def choices(self) -> Iterator[list[Answer]]:
        """As many choices as there are voters, with the same totals. A question is counted without the others."""
        columns = [[line.answer for line in count.answers for _ in range(line.ballots)] for count in self.questions]
        for place in range(len(self.voters)):
            yield [column[place] if place < len(column) else [] for column in columns]

    @property
    def is_unanimous(self) -> bool:
        return all(len(count.answers) + bool(count.spoilt) <= 1 for count in self.questions)


class PaperDocument(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    batches: list[PaperBatch]


class EnteredPaper(NamedTuple):
    """The document that counts, and the time of its entry."""

    document: bytes
    entered_us: int

    def seed(self, eid: bytes) -> bytes:
        """Its part in the lot. Without one, a vote by hands alone would always draw the same lot."""
        return frame_hash("paper-lot", eid, u64(self.entered_us))


def takes_paper(definition: Definition) -> bool:
    """Hands can be raised in every meeting."""
    return bool(definition.paper or definition.meeting)


def sorted_batches(batches: Sequence[PaperBatch]) -> list[PaperBatch]:
    """The same ballots in an order that shows neither the list of members nor how the papers lay."""

    def in_order(batch: PaperBatch) -> PaperBatch:
        counts = [QuestionCount(sorted(own.answers, key=msgspec.json.encode), own.spoilt) for own in batch.questions]
        return PaperBatch(sorted(batch.voters), batch.weight, batch.group, counts)

    return sorted(map(in_order, batches), key=lambda batch: (batch.weight, batch.group, batch.voters))


def encode_paper(batches: Sequence[PaperBatch]) -> bytes:
    """Raises PaperError."""
    try:
        return document.encode(msgspec.to_builtins(PaperDocument(list(batches))))
    except document.DocumentError as error:
        raise PaperError(str(error)) from error


def decode_paper(data: bytes) -> PaperDocument:
    """Raises PaperError."""
    try:
        return msgspec.convert(document.decode(data), PaperDocument)
    except (document.DocumentError, msgspec.ValidationError) as error:
        raise PaperError(f"not a document of paper ballots: {error}") from error


def voters_by_batch(data: bytes) -> list[list[str]]:
    """Raises PaperError."""
    return [batch.voters for batch in decode_paper(data).batches]


def paper_digest(data: bytes, salt: bytes | None = None) -> bytes:
    """Returns what an order signs and a confirmation names. A sealed document has a `salt`: figures can be guessed."""
    return frame_hash("paper-commitment", salt, data) if salt else sha256(data).digest()


def check_batch(definition: Definition, batch: PaperBatch) -> None:
    """Raises PaperError unless it has one possible ballot for each of its voters."""
    if len(batch.questions) != len(definition.questions):
        raise PaperError(f"a batch has {len(batch.questions)} questions, and the election {len(definition.questions)}")
    for number, (question, count) in enumerate(zip(definition.questions, batch.questions, strict=True), 1):
        expected = len(batch.voters) if question.is_for(batch.group) else 0
        if count.ballots != expected:
            raise PaperError(f"question {number} has {count.ballots} ballots for {expected} members who may answer it")
        for line in count.answers:
            try:
                check_answer(question, line.answer)
            except InvalidChoice as error:
                raise PaperError(f"question {number}: {error.reason}") from error
    if is_named_vote(definition.scheme) and not batch.is_unanimous:
        raise PaperError("in a named vote each ballot is entered under its member's name")


def check_answer(question: Question, answer: Sequence[int | str]) -> None:
    """Raises InvalidChoice, as for an online ballot."""
    check_texts(question, answer)
    METHODS[question.method].check_answer(question, [mark for mark in answer if isinstance(mark, int)])
