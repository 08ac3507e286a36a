"""Makes a ruling after the count or takes one back, and shows beforehand what that would do."""

from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.format.entry import decode_map
from ...projections import decisions, queries
from ...projections.rows import Connection, column
from ...voting import commands as c
from ...voting.counting.decision import Decision, Ruling
from ...voting.definitions.definition import MAX_OPTIONS, MAX_QUESTIONS, decode_definition
from ...voting.election.corrections import MOST_LETTERS
from ...voting.election.rulings import MAX_RULINGS, DecisionVersion, Kind
from ...voting.rulings import misfit, nominees_of
from ..plumbing.parse import Input
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from .amending import Version
from .texts import tidy_text

Words = Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]
Names = Annotated[list[Words], msgspec.Meta(max_length=MAX_OPTIONS)]
RulingNumber = Annotated[int, msgspec.Meta(ge=1, le=MAX_RULINGS)]

_IS_DONE = "select 1 from commands where command = %b"


class RulingBody(Input, frozen=True):
    """For a `tie`, `candidates` are all who are tied, and those `chosen` come first; a motion's are its yes and no.
    Any other kind names one candidate. With `new_vote`, the seat waits for a further round instead of being filled by
    the rules. `question` counts from 0, and goes on through the `unopposed` positions. The `reason` is public for good;
    a preview needs none.

    With the results' `decision_version`, it is refused if the decision has changed since they were read.
    """

    kind: Kind
    candidates: Names
    question: Annotated[int, msgspec.Meta(ge=0, lt=2 * MAX_QUESTIONS)] = 0
    chosen: Names = msgspec.field(default_factory=list)
    new_vote: bool = False
    reason: Words = ""
    decision_version: Version | None = None

    @property
    def ruling(self) -> Ruling:
        return Ruling(self.question, self.kind, self.candidates, self.chosen, self.new_vote)


class TakeBackBody(Input, frozen=True):
    """The `number` of a ruling of this election. The `reason` is public for good; a preview needs none.

    With the results' `decision_version`, it is refused if the decision has changed since they were read.
    """

    number: RulingNumber
    reason: Words = ""
    decision_version: Version | None = None


class DecisionPreview(msgspec.Struct, frozen=True):
    """The `decision` of each question, and then of each unopposed position, as it would then be."""

    decision: list[Decision]


async def preview_ruling(services: Services, user: bytes, election: bytes, body: RulingBody) -> DecisionPreview:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        _require_version(await _version(connection, row), body.decision_version)
        await _require_fit(connection, row, body.ruling)
        return DecisionPreview(await _decisions(connection, row, adding=body.ruling))


async def preview_taking_back(services: Services, user: bytes, election: bytes, body: TakeBackBody) -> DecisionPreview:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        _require_version(await _version(connection, row), body.decision_version)
        rulings = await decisions.rulings_of(connection, election)
        if not any(ruling.number == body.number and not ruling.taken_back_us for ruling in rulings):
            raise Refused("NoSuchRuling", "no such ruling is in force")
        return DecisionPreview(await _decisions(connection, row, without=body.number))


async def make_ruling(
    services: Services, req: Request, user: bytes, election: bytes, body: RulingBody, order: bytes | None
) -> None:
    """The leader refuses it if a ruling or a further round has changed the decision that it was held against."""
    command, ruling, reason = derive_id(req, user), body.ruling, _reason(body.reason)
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        version = await _version(connection, row)  # First, so that the decision is not older.
        if not await column(connection, _IS_DONE, (command,)):  # A repeated request no longer fits, and must succeed.
            _require_version(version, body.decision_version)
            await _require_fit(connection, row, ruling)
    fields = ruling.question, ruling.kind, body.candidates, body.chosen, ruling.new_vote, reason
    entry = await services.record(c.MakeRuling(command, election, user, version, *fields, order))
    _require_same(entry.public, question=body.question, kind=body.kind, candidates=body.candidates, chosen=body.chosen)


async def take_ruling_back(
    services: Services, req: Request, user: bytes, election: bytes, body: TakeBackBody, order: bytes | None
) -> None:
    command, reason = derive_id(req, user), _reason(body.reason)
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        rounds = (await _version(connection, row)).rounds
    version = None if body.decision_version is None else DecisionVersion(rounds, body.decision_version)
    entry = await services.record(c.TakeRulingBack(command, election, user, version, body.number, reason, order))
    _require_same(entry.public, number=body.number)


def _reason(text: str) -> str:
    if not (reason := tidy_text(text, "the reason")):
        raise Refused("BadRuling", "the reason is empty: say who decided this, or why")
    return reason


async def _version(connection: Connection, row: queries.ElectionRow) -> DecisionVersion:
    counted = await decisions.rounds_of(connection, row)
    rounds = [*(own.election for own in counted), *await decisions.running_rounds(connection, counted)]
    return DecisionVersion(rounds, decisions.decision_version(counted))


def _require_version(current: DecisionVersion, asked: int | None) -> None:
    if asked not in (None, current.index):
        raise Refused("DecisionChanged", "a ruling or a further round has changed the decision: read it again")


async def _decisions(
    connection: Connection, row: queries.ElectionRow, *, adding: Ruling | None = None, without: int = 0
) -> list[Decision]:
    """Of the questions and the unopposed positions. There are none before the count."""
    if (decided := await decisions.decisions_of(connection, row, adding=adding, without=without)) is None:
        return []
    unopposed = await decisions.unopposed_of(connection, row, adding=adding, without=without)
    return [*decided, *(seats.decision for seats in unopposed)]


async def _require_fit(connection: Connection, row: queries.ElectionRow, ruling: Ruling) -> None:
    if not (decided := await _decisions(connection, row)):
        raise Refused("NotCounted", f"there is no result yet: the election is {row.status}")
    if ruling.question >= len(decided):
        raise Refused("BadRuling", f"there is no such question: the election has {len(decided)}, numbered from 0")
    if problem := misfit(ruling, decided[ruling.question]):
        raise Refused("BadRuling", problem)
    names = nominees_of(decode_definition(row.definition or b""), ruling.question)
    if ruling.kind != "tie" and ruling.candidates[0] not in names:
        raise Refused("BadRuling", f"{ruling.candidates[0]!r} is none of the candidates: {', '.join(names)}")


def _require_same(public: bytes, **wanted: object) -> None:
    recorded = decode_map(public)
    if any(recorded.get(name) != value for name, value in wanted.items()):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another ruling")
