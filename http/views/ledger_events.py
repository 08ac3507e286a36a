"""The log as readable events: a page of them, or one with its proof."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import b64
from ...ledger.rpc import size_of
from ...ledger.turns import in_turns
from ...projections import event_index
from ...projections.db.rows import Connection
from ...voting.events import KINDS
from ...voting.extracts import Extract
from ...voting.readable import EventFilter, LedgerEvent, describe, require_known_kinds
from ..plumbing.fields import EntryHeader, EntryPayload
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services


class LedgerEvents(msgspec.Struct, frozen=True):
    events: list[LedgerEvent]
    next: Annotated[
        int | None,
        doc(
            "The `from` of the next page. Once it is above `last`, you have everything so far. In a list with "
            "`before`, it is the next `before`, or null at the end."
        ),
    ]
    last: Annotated[int, doc("The newest entry that a checkpoint covers.")]


class ProvenEvent(LedgerEvent, frozen=True, kw_only=True):
    """A whole event."""

    header: EntryHeader
    public: EntryPayload
    size: Annotated[int, doc("How many entries the `checkpoint` covers.")]
    proof: Annotated[list[B64], doc("The hashes that lead from the header to the root in the signed `checkpoint`.")]
    checkpoint: Annotated[str, doc("A signed note with the size and the root of the log.")]


class Selection(msgspec.Struct, frozen=True):
    """What a reader asks for, and what she may see: the events of an `extract` or all, and perhaps their fields."""

    wanted: EventFilter
    extract: Extract | None
    limit: int
    with_fields: bool


async def require_possible(services: Services, wanted: EventFilter) -> None:
    """Refuses a filter that names what does not exist. Raises Refused(BadParameter, UnknownElection), Unavailable."""
    if undeclared := wanted.kinds.difference(KINDS):
        try:  # A newer version may have written them.
            require_known_kinds(undeclared.difference(await services.ask(event_index.newest_by_kind)))
        except ValueError as error:
            raise Refused("BadParameter", f"kind: {error}") from error
    if wanted.election and not await services.peek(event_index.newest_by_kind, wanted.election):
        await services.position.ask_majority()  # This node may be behind.
        if not await services.peek(event_index.newest_by_kind, wanted.election):
            raise Refused("UnknownElection", f"election: no event names {b64(wanted.election)}")


async def require_in_log(services: Services, index: int, parameter: str) -> None:
    """Raises Refused(BadRange) if the log is shorter, and not just this node's copy. Raises Unavailable."""
    position = services.position
    if index > position.index:
        await position.ask_majority()
    if index > position.index:
        raise Refused("BadRange", f"{parameter} is beyond the end of the log, which has {position.index} entries")


async def last_listed(services: Services) -> int:
    """The newest entry that a checkpoint covers, and that this node can find. Raises Unavailable."""
    note = await services.deps.ledger.checkpoint()
    return min(size_of(note), await services.peek(event_index.last_indexed)) if note else 0


async def page_from(connection: Connection, selection: Selection, first: int, last: int) -> LedgerEvents:
    indexes = await _find(connection, selection, first, last)
    events = await _events(connection, selection, indexes)
    following = events[-1].index + 1 if len(indexes) > len(events) else max(first, last + 1)
    return LedgerEvents(events, following, last)


async def page_before(connection: Connection, selection: Selection, before: int, last: int) -> LedgerEvents:
    newest = min(before - 1, last)
    indexes = await _find(connection, selection, 1, newest, newest_first=True)
    events = await _events(connection, selection, indexes)
    return LedgerEvents(events, events[-1].index if len(indexes) > len(events) else None, last)


async def _find(
    connection: Connection, selection: Selection, first: int, last: int, *, newest_first: bool = False
) -> Sequence[int]:
    """Finds one more than a page, which tells whether another follows."""
    wanted, limit = selection.wanted, selection.limit + 1
    return await event_index.find(connection, wanted, first, last, limit, selection.extract, newest_first=newest_first)


async def _events(connection: Connection, selection: Selection, indexes: Sequence[int]) -> list[LedgerEvent]:
    rows = await event_index.read(connection, indexes[: selection.limit])
    return await in_turns(lambda row: describe(row[0], void=row[1], with_fields=selection.with_fields), rows)


async def proven_event(services: Services, req: Request, index: int, *, with_fields: bool) -> ProvenEvent:
    """Raises Refused(BadRange, NotAuthenticated, NotAReader), Unavailable."""
    if index < 1:
        raise Refused("BadRange", "index: the log begins with entry 1")
    await require_in_log(services, index, "index")
    [(entry, void)] = await services.ask(event_index.read, [index])
    await services.log_access.require_shown(req, entry)
    note = await services.deps.ledger.checkpoint_over(index)
    proof = await services.deps.ledger.inclusion(index, size_of(note))
    event = describe(entry, void=void, with_fields=with_fields, whole=True)
    return ProvenEvent(
        **msgspec.structs.asdict(event),
        header=B64(entry.header),
        public=B64(entry.public),
        size=size_of(note),
        proof=[B64(node) for node in proof],
        checkpoint=note.decode(),
    )
