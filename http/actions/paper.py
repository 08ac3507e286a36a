"""Ticks off who voted on paper or by hand, and records their ballots. The rule book decides whether they fit."""

import secrets
from collections.abc import Sequence

from falcon.asgi import Request
from msgspec.structs import replace

from ...ledger.format.entry import SALT_BYTES, decode_map
from ...projections.roll import franchises, paper
from ...voting import commands as c
from ...voting.definitions.definition import Definition, decode_definition
from ...voting.franchise import Franchise
from ...voting.merging import class_for
from ...voting.paper import PaperBatch, PaperError, encode_paper, sorted_batches
from ...voting.weight import in_units, joined
from ..plumbing.idempotency import content_of
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import counted_election, own_election
from ..views.paper import needs_confirming
from .hands import HandNotes, TellerCounts


async def tick_off(
    services: Services,
    req: Request,
    user: bytes,
    election: bytes,
    voters: list[bytes],
    order: bytes | None,
    undo: bool,
    slips: bool = False,
) -> None:
    """All of them, or none."""
    eid = (await services.ask(counted_election, election, user)).eid or b""
    if order is None:
        voters = sorted(voters)  # The log must not show the order of a list.
    command = c.TickPaperVoters(derive_id(req, user), election, user, eid, voters, undo, order, slips)
    await _record(services, command, "voters", content_of(voters, undo, slips))
    if undo:
        await HandNotes(services, election).remove(voters)


async def enter_ballots(
    services: Services,
    req: Request,
    user: bytes,
    election: bytes,
    batches: Sequence[PaperBatch],
    version: int | None,
    order: bytes | None,
    salt: bytes | None,
) -> None:
    """Records the ballots, sealed if another organiser has to confirm them. `salt` is the one that `order` signs."""
    row = await services.ask(counted_election, election, user)
    eid = row.eid or b""
    if order is None and row.definition and await services.ask(franchises.are_merged, row.meeting or election):
        batches = _in_merged_classes(decode_definition(row.definition), batches)
    try:
        document = encode_paper(batches if order else sorted_batches(batches))
    except PaperError as error:
        raise Refused("BadPaperBallots", str(error)) from error
    if order is None:
        salt = secrets.token_bytes(SALT_BYTES) if needs_confirming(row, user) else None
    command = c.EnterPaperBallots(derive_id(req, user), election, user, eid, document, version, order, salt)
    await _record(services, command, "document", content_of(document))
    await HandNotes(services, election).clear()
    await TellerCounts(services, election).clear()


async def confirm_ballots(
    services: Services, req: Request, user: bytes, election: bytes, digest: bytes, order: bytes | None
) -> None:
    """Confirms the ballots with this digest, and publishes them if they are sealed."""
    command = c.ConfirmPaperBallots(derive_id(req, user), election, user, digest, order)
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        entered = await paper.entered(connection, election)
        if entered and (sealed := await paper.sealed_ballots(connection, services.private, entered)):
            command = replace(command, eid=row.eid or b"", document=sealed.document, salt=sealed.salt)
    await services.record(command)


def _in_merged_classes(definition: Definition, batches: Sequence[PaperBatch]) -> list[PaperBatch]:
    """A program may state the weights and groups of its own list."""
    classes, decimals, found = definition.franchises(), definition.decimals or 0, []
    for batch in batches:
        weight, group = class_for(definition.questions, classes, Franchise(joined(batch.weight, decimals), batch.group))
        found.append(replace(batch, weight=in_units(weight, decimals), group=group))
    return found


async def _record(
    services: Services, command: c.TickPaperVoters | c.EnterPaperBallots, field: str, content: bytes
) -> None:
    """Records the command. Its `field` is compared too, because a key from an earlier release has no fingerprint."""
    event = decode_map((await services.record(command, content=content)).public)
    if field in event and event[field] != getattr(command, field):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another request")
