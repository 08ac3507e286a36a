"""Paper ballots in memory: `PaperLife` for rules and tables, `WithPaper` with real keys for audits."""

from collections import Counter
from functools import cache
from typing import Any

from msgspec.structs import replace

from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.voting.definition import BlindDefinition
from ballot.voting import commands as c
from ballot.voting import orders
from ballot.voting.definitions.definition import decode_definition, encode_definition
from ballot.voting.paper import AnswerCount, EnteredPaper, PaperBatch, QuestionCount, encode_paper, paper_digest
from tests.world.coded import LATE, CodedLog
from tests.world.election import ELECTION, ORGANISER, ElectionLog, Voter
from tests.world.life import Life
from tests.world.log import Draft
from tests.world.waiting import WaitingLog

SALT = b"s" * 32


def batch(voters: list[bytes], *choices: list[Any], weight: int = 1, group: str = "") -> PaperBatch:
    """Each choice has an answer for every question, or None where it is spoilt."""
    counts = []
    for answers in zip(*choices, strict=True):
        given = Counter(tuple(answer) for answer in answers if answer is not None)
        lines = [AnswerCount(list(answer), ballots) for answer, ballots in given.items()]
        counts.append(QuestionCount(lines, answers.count(None)))
    return PaperBatch(list(map(b64, voters)), weight, group, counts)


class PaperLife(Life):
    """Every command is a new one."""

    sent = 0

    @property
    def definition(self) -> bytes:
        return encode_definition(replace(decode_definition(super().definition), paper=True))

    def _named(self, by: str) -> tuple[bytes, bytes, bytes]:
        self.sent += 1
        return self.command("paper", self.sent), self.election, self.user(by)

    def tick(self, *who: str, undo: bool = False, by: str = "organiser") -> c.TickPaperVoters:
        return c.TickPaperVoters(*self._named(by), self.eid, list(map(self.listed, who)), undo)

    def ballots(self, answers: dict[str, Any]) -> bytes:
        return encode_paper([batch(list(map(self.listed, answers)), *([answer] for answer in answers.values()))])

    def enter(self, document: bytes, by: str = "organiser", version: int | None = None) -> c.EnterPaperBallots:
        return c.EnterPaperBallots(*self._named(by), self.eid, document, version, salt=SALT)

    def confirm(self, document: bytes, by: str = "deputy") -> c.ConfirmPaperBallots:
        return c.ConfirmPaperBallots(*self._named(by), paper_digest(document, SALT), None, self.eid, document, SALT)

    def appointing(self) -> list[c.Command]:
        return [self.register("deputy"), c.Appoint(*self._named("organiser"), self.user("deputy"), "organiser")]


def on_paper(life: PaperLife) -> list[c.Command]:
    """One member is ticked off rightly and one wrongly, and a second organiser confirms the ballot."""
    right, wrong = life.voters[:2]
    document = life.ballots({right: [0]})
    return [
        *(life.register("organiser"), *life.drafting(), *life.appointing(), *life.opening()),
        *(life.tick(right, wrong), life.tick(wrong, undo=True), life.close()),
        *(life.enter(document), life.confirm(document)),
    ]


def with_one_organiser(life: PaperLife) -> list[c.Command]:
    """Returns the commands of an election whose paper ballots are final at once."""
    voter = life.voters[0]
    return [
        *(life.register("organiser"), *life.drafting(), *life.opening()),
        *(life.tick(voter), life.close(), life.enter(life.ballots({voter: [0]}))),
    ]


DEPUTY = b"d" * 16
VOTERS = [Voter(number, weight) for number, weight in enumerate((1, 5, 5, 1, 1, 1, 5, 1))]
"""The first four get a credential, the next three vote on paper, and the last is ticked off by mistake."""
BATCHES = [
    batch([VOTERS[4].id, VOTERS[5].id], [[1, 2], [0]], [None, []]),
    batch([VOTERS[6].id], [[1], [0, 1]], weight=5),
]


class WithPaper(ElectionLog):
    """A second organiser confirms the `batches`."""

    batches, mistaken = BATCHES, VOTERS[7].id

    def _definition(self, root: bytes) -> BlindDefinition:
        return replace(super()._definition(root), paper=True)

    def _ordered(self, act: orders.Act, command: c.Command) -> None:
        self.carry_out(command)

    def _appoint(self) -> None:
        self.carry_out(c.RegisterUser(b"deputy's account", DEPUTY, b"d" * 32, "deputy@example.org", b"hash"))
        self.carry_out(c.Appoint(b"appoint a deputy", ELECTION, ORGANISER, DEPUTY, "organiser"))

    def _publish(self) -> None:
        named = ELECTION, ORGANISER, self.eid
        ticked = [voter.id for voter in self.voters[4:7]]
        self._appoint()
        wrong = [self.mistaken]
        self._ordered(orders.ticking(ticked + wrong), c.TickPaperVoters(b"tick" * 4, *named, ticked + wrong))
        self._ordered(orders.ticking(wrong, undo=True), c.TickPaperVoters(b"undo" * 4, *named, wrong, undo=True))
        super()._publish()
        self._enter(encode_paper(self.batches))

    def _enter(self, document: bytes) -> None:
        digest = paper_digest(document, SALT)
        entry = c.EnterPaperBallots(b"type" * 4, ELECTION, ORGANISER, self.eid, document, salt=SALT)
        self._ordered(orders.entering_paper(digest), entry)
        self.paper = EnteredPaper(document, self.entries[-1].time_us)
        confirmation = c.ConfirmPaperBallots(b"okay" * 4, ELECTION, DEPUTY, digest, None, self.eid, document, SALT)
        self._ordered(orders.confirming_paper(digest), confirmation)


def unsealed_entry(eid: bytes, document: bytes) -> Draft:
    """Returns ballots that await a second organiser, as they were recorded before format 11."""
    fields = {"election": ELECTION, "eid": eid, "by": ORGANISER, "document": document, "final": False}
    return Draft("PaperBallotsEntered", fields)


class UnsealedPaperLog(WithPaper):
    """The ballots were entered before format 11."""

    def _enter(self, document: bytes) -> None:
        self.paper = EnteredPaper(document, self.add(unsealed_entry(self.eid, document)).time_us)
        self.carry_out(c.ConfirmPaperBallots(b"okay" * 4, ELECTION, DEPUTY, paper_digest(document)))


class CodedPaperLog(WithPaper, CodedLog):
    mistaken = LATE

    @property
    def batches(self) -> list[PaperBatch]:
        return [batch([self.voters[4].id], [[1], []])]

    def _ordered(self, act: orders.Act, command: c.Command) -> None:
        self._act(act, command)


class OneOrganiserLog(CodedPaperLog):
    """The only organiser's entry is final at once."""

    def _appoint(self) -> None:
        pass

    def _enter(self, document: bytes) -> None:
        entry = c.EnterPaperBallots(b"type" * 4, ELECTION, ORGANISER, self.eid, document)
        self._ordered(orders.entering_paper(paper_digest(document)), entry)
        self.paper = EnteredPaper(document, self.entries[-1].time_us)


class WaitingPaperLog(WithPaper, WaitingLog):
    """A candidate withdraws, and the paper ballots follow the wait."""


@cache
def waiting_paper_log() -> WaitingPaperLog:
    return WaitingPaperLog(VOTERS, attested=True)


@cache
def paper_log() -> WithPaper:
    return WithPaper(VOTERS, attested=True)


@cache
def unsealed_paper_log() -> UnsealedPaperLog:
    return UnsealedPaperLog(VOTERS, attested=True)


@cache
def one_organiser_log() -> OneOrganiserLog:
    return OneOrganiserLog("code")


@cache
def coded_paper_log() -> CodedPaperLog:
    return CodedPaperLog("code")
