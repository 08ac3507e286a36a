"""Makes a ruling after the count or takes one back, and shows beforehand what that would do."""

from dataclasses import asdict, replace
from typing import Annotated, Any

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import b64, unb64
from ...ledger.format.entry import decode_map
from ...projections.db.rows import Connection, column
from ...projections.elections import queries
from ...projections.elections.rounds import family_of
from ...projections.results import decisions
from ...projections.results.ballot_sources import read_sources
from ...projections.results.decisions import rulings_of
from ...voting import commands as c
from ...voting.candidacies.offices import require_free_to_return
from ...voting.definitions.definition import MAX_OPTIONS, MAX_QUESTIONS, decode_definition
from ...voting.election.corrections import MOST_LETTERS
from ...voting.election.rulings import MAX_RULINGS, DecisionVersion
from ...voting.further_rounds.advice import SkippedOfficer
from ...voting.leader.leading_rounds import Family, require_fitting, require_reversible
from ...voting.rulings import nominees_of, ruling_of, yes_no_nominees
from ...voting.seating.decision import Decision, Ruling, RulingKind
from ...voting.seating.decision_types import DEPARTURES
from ..plumbing.parse import Input, doc
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import known_election, own_election
from . import unopposed
from .amending import Version, as_the_leader_would
from .texts import tidy_text
from .vacancies import require_no_by_election

Words = Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]
Names = Annotated[list[Words], msgspec.Meta(max_length=MAX_OPTIONS)]
RulingNumber = Annotated[int, msgspec.Meta(ge=1, le=MAX_RULINGS)]

_IS_DONE = "select 1 from commands where command = %b"
RulingReason = Annotated[Words, doc("It is public for good. A preview needs none.")]
SeenDecision = Annotated[Version | None, doc("As in the results. Refused if the decision has changed since.")]


class RulingBody(Input, frozen=True):
    kind: Annotated[
        RulingKind,
        doc(
            "Somebody who has `conceded` a tie about terms or named seats comes last in it, and keeps her seat when "
            "she then withdraws from its runoff."
        ),
    ]
    candidates: Annotated[Names, doc("One name. For a `tie`, all who are tied, or a motion's yes and no.")]
    question: Annotated[
        int, msgspec.Meta(ge=0, lt=2 * MAX_QUESTIONS), doc("From 0, and on through the `unopposed` positions.")
    ] = 0
    chosen: Annotated[Names, doc("For a `tie`, those who come first.")] = msgspec.field(default_factory=list)
    new_vote: Annotated[bool, doc("The seat waits for a further round, and is not filled by the rules.")] = False
    reason: RulingReason = ""
    decision_version: SeenDecision = None
    version: Annotated[
        Version | None, doc("That of the draft as read. Before an opening, refused if it has changed.")
    ] = None

    @property
    def ruling(self) -> Ruling:
        return Ruling(self.question, self.kind, self.candidates, self.chosen, self.new_vote)


class TakeBackBody(Input, frozen=True):
    number: Annotated[RulingNumber, doc("That of a ruling of this election.")]
    reason: RulingReason = ""
    decision_version: SeenDecision = None


class OtherDecision(msgspec.Struct, frozen=True):
    text: str
    decision: Decision


class DecisionPreview(msgspec.Struct, frozen=True):
    decision: Annotated[list[Decision], doc("For each question, and then each unopposed position, as it would be.")]
    others: Annotated[
        list[OtherDecision], doc("The questions of other rounds or of the meeting whose seats would change too.")
    ] = []
    skipped: Annotated[
        list[SkippedOfficer], doc("Who would get the vacant seat by giving up another office before this ruling.")
    ] = []


async def preview_ruling(services: Services, user: bytes, election: bytes, body: RulingBody) -> DecisionPreview:
    if not (row := await services.ask(own_election, election, user)).eid:
        return DecisionPreview(await unopposed.previewed(services, row, body.ruling, body.decision_version))
    async with services.reading() as connection:
        family = await _family(connection, row, body.decision_version)
        _require_fit(family, row, body.ruling)
        return await _preview(connection, row, family, adding=body.ruling)


async def preview_taking_back(services: Services, user: bytes, election: bytes, body: TakeBackBody) -> DecisionPreview:
    if not (row := await services.ask(own_election, election, user)).eid:
        return DecisionPreview(await unopposed.previewed(services, row, body.number, body.decision_version))
    async with services.reading() as connection:
        family = await _family(connection, row, body.decision_version)
        in_force = {
            own.number: own for own in await decisions.rulings_of(connection, election) if not own.taken_back_us
        }
        if (ruling := in_force.get(body.number)) is None:
            raise Refused("NoSuchRuling", "no such ruling is in force")
        sources = await read_sources(connection, services.private, row)
        with as_the_leader_would():
            require_reversible(family, election, ruling_of(ruling))
            require_free_to_return(sources, election, body.number)
        return await _preview(connection, row, family, without=body.number)


async def make_ruling(
    services: Services, req: Request, user: bytes, election: bytes, body: RulingBody, order: bytes | None
) -> None:
    """Records a ruling. The leader decides whether it still fits."""
    command, ruling, version = derive_id(req, user), body.ruling, None
    fields: dict[str, Any] = asdict(ruling) | {
        "command": command,
        "election": election,
        "organiser": user,
        "reason": _reason(body.reason),
    }
    row = await services.ask(own_election, election, user)
    is_new = not await services.ask(
        column, _IS_DONE, (command,)
    )  # A repeated request no longer fits, and must succeed.
    if not row.eid:
        if is_new:
            await unopposed.previewed(services, row, ruling, body.decision_version)
        amendment = await unopposed.fixing_for_ruling(services, user, row, body.version if is_new else None)
        entry = await services.record(c.RuleOnUnopposed(**fields, version=body.decision_version, amendment=amendment))
    else:
        if is_new:
            family = await services.ask(_family, row, body.decision_version)
            _require_fit(family, row, ruling)
            version = DecisionVersion([own.row.election for own in family.rounds], family.decision_version)
        entry = await services.record(c.MakeRuling(**fields, version=version, order=order))
    _require_same(entry.public, question=body.question, kind=body.kind, candidates=body.candidates, chosen=body.chosen)


async def take_ruling_back(
    services: Services, req: Request, user: bytes, election: bytes, body: TakeBackBody, order: bytes | None
) -> None:
    command, reason = derive_id(req, user), _reason(body.reason)
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        rounds = [own.row.election for own in await family_of(connection, election)]
        departures = [ruling for ruling in await rulings_of(connection, election) if ruling.kind in DEPARTURES]
    await require_no_by_election(
        services, row, [ruling.question for ruling in departures if ruling.number == body.number]
    )
    version = None if body.decision_version is None else DecisionVersion(rounds, body.decision_version)
    fields: dict[str, Any] = {"command": command, "election": election, "organiser": user, "number": body.number}
    if row.rulings and not row.eid:
        entry = await services.record(c.TakeUnopposedRulingBack(**fields, version=body.decision_version, reason=reason))
    else:
        entry = await services.record(c.TakeRulingBack(**fields, version=version, reason=reason, order=order))
    _require_same(entry.public, number=body.number)


def _reason(text: str) -> str:
    if not (reason := tidy_text(text, "the reason")):
        raise Refused("BadRuling", "the reason is empty: say who decided this, or why")
    return reason


async def _family(connection: Connection, row: queries.ElectionRow, version: int | None) -> Family:
    family = await decisions.decided(connection, row.election)
    if version not in (None, family.decision_version):
        raise Refused("DecisionChanged", "a ruling or a further round has changed the decision: read it again")
    return replace(family, unopposed=[own.decision for own in await decisions.unopposed_of(connection, row)])


async def _preview(
    connection: Connection, row: queries.ElectionRow, family: Family, *, adding: Ruling | None = None, without: int = 0
) -> DecisionPreview:
    previewed = await decisions.previewed(connection, row, adding, without)
    own, others = previewed[b64(row.election)], []
    for link, after in {decision.rounds[0]: decision for found in previewed.values() for decision in found}.items():
        before = family.questions(unb64(link.election))
        if before and after not in own and after.seats != before[link.question].decision.seats:
            other = await known_election(connection, unb64(link.election))
            others.append(
                OtherDecision(decode_definition(other.definition or b"").questions[link.question].text, after)
            )
    positions = await decisions.unopposed_of(connection, row, adding=adding, without=without)
    skipped = await decisions.skipped_by(connection, row, adding) if adding else []
    return DecisionPreview([*own, *(seats.decision for seats in positions)], others, skipped)


def _require_fit(family: Family, row: queries.ElectionRow, ruling: Ruling) -> None:
    if not family.questions(row.election):
        raise Refused("NotCounted", f"there is no result yet: the election is {row.status}")
    with as_the_leader_would():
        require_fitting(family, row.election, ruling)
    fixed = next(own.fixed for own in family.rounds if own.row.election == row.election)
    names = nominees_of(decode_definition(row.definition or b""), ruling.question, yes_no_nominees(row.draft, fixed))
    if ruling.kind != "tie" and ruling.candidates[0] not in names:
        raise Refused("BadRuling", f"{ruling.candidates[0]!r} is none of the candidates: {', '.join(names)}")


def _require_same(public: bytes, **wanted: object) -> None:
    recorded = decode_map(public)
    if any(recorded.get(name) != value for name, value in wanted.items()):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another ruling")
