"""An election's status and turnout: once, or as a stream of events.

The turnout is sent at the same moments to everybody, every `turnout_s` seconds, and not when a client connects. So even
many connections do not show more exactly when a ballot arrived. (The public log shows the time of each ballot, but not
which ballot it was.)
"""

from collections.abc import AsyncIterator, Mapping
from datetime import datetime
from time import time
from typing import Annotated

import msgspec
from falcon.asgi import Request, SSEvent

from ...projections.elections import corrections
from ...schemes.blind.projections.boards import opened_ballots
from ...voting.codes import fingerprint_in
from ...voting.definitions.moment import to_time
from ...voting.drafts.settings import Contact, CountWaits, OrganisedBy, SignInWay
from ...voting.election.count_gate import WaitReason
from ...voting.election.interruptions import AfterRestore
from ...voting.life_cycle import PUBLISHED
from ...voting.scheme import DEFAULT_SCHEME, SchemeName
from ..plumbing.fields import (
    CastCount,
    CodeFileKey,
    DefinitionHash,
    IssuedCount,
    PaperCount,
    ProxyLimit,
    PublishedCount,
    Replacement,
    RollSize,
    WayFingerprint,
)
from ..plumbing.parse import B64, doc
from ..plumbing.sse import Changes, moments
from ..services import Services
from ..signin.permissions import seen_election
from .corrections import CorrectionView, correction_views
from .elections import StatusWord
from .trustees import KeysEvent, keys_of

OpenedScheme = Annotated[SchemeName | None, doc("Its ballot scheme, once it is opened.")]


class StatusEvent(msgspec.Struct, frozen=True):
    status: StatusWord


class StatusView(msgspec.Struct, frozen=True):
    status: StatusWord
    opens_at: datetime | None
    closes_at: datetime | None
    time_zone: str | None
    corrections: list[CorrectionView]
    way: SignInWay
    organiser_key: CodeFileKey
    fingerprint: WayFingerprint
    organised_by: OrganisedBy
    contact: Contact
    proxies: ProxyLimit
    eid: DefinitionHash
    count_waits: CountWaits
    counts_at: Annotated[datetime | None, doc("A count that waits begins then; if null, when an organiser starts it.")]
    count_waits_for: WaitReason | None
    replaced_by: Replacement = None
    after_restore: AfterRestore | None = None
    opened_at: Annotated[int | None, doc("The index of the entry that opened it.")] = None
    scheme: OpenedScheme = None


class TurnoutEvent(msgspec.Struct, frozen=True):
    roll: RollSize
    issued: IssuedCount
    cast: CastCount
    on_paper: PaperCount = 0


class CountingEvent(msgspec.Struct, frozen=True):
    """The progress of the count."""

    published: PublishedCount
    opened: Annotated[int, doc("How many of them have been decrypted.")]


ELECTION_EVENTS: Mapping[str, type[msgspec.Struct]] = {
    "status": StatusEvent,
    "keys": KeysEvent,
    "counting": CountingEvent,
    "turnout": TurnoutEvent,
}


async def election_events(
    services: Services, req: Request, election: bytes, user: bytes
) -> AsyncIterator[SSEvent | None]:
    changes, length = Changes(), services.settings.turnout_s
    step = time() // length
    async for now in moments(req):
        await services.position.refresh()
        services.position.require_member()
        yield None
        async with services.reading() as connection:
            row = (await seen_election(connection, election, user)).election
            keys = await keys_of(connection, row)
        opened = opened_ballots(row) if row.status == PUBLISHED else 0
        turnout = None
        if now // length > step:
            step, turnout = now // length, TurnoutEvent(row.roll_size, row.issued, row.cast_count, row.voted_offline)
        for event in changes.told(
            services.position.index,
            status=StatusEvent(row.status.value),
            keys=keys,
            counting=CountingEvent(row.published, opened) if opened else None,
            turnout=turnout,
        ):
            yield event


async def status_view(services: Services, user: bytes, election: bytes) -> StatusView:
    async with services.reading() as connection:
        row = (await seen_election(connection, election, user)).election
        draft = row.with_dates(await services.draft(connection, row))
        corrected = correction_views((await corrections.of(connection, [election]))[election])
    when = to_time(draft.opens_us), to_time(draft.closes_us)
    key, fingerprint = draft.organiser_key or None, fingerprint_in(draft).hex() or None
    way, words = draft.way or "mail", (draft.organised_by, draft.contact)
    eid = None if row.eid is None else B64(row.eid)
    waits, counts_at = draft.counts_us is not msgspec.UNSET, to_time(draft.counts_us or 0)
    return StatusView(
        row.status.value,
        *when,
        draft.time_zone or None,
        corrected,
        way,
        key,
        fingerprint,
        *words,
        draft.proxies or 0,
        eid,
        count_waits=waits,
        counts_at=counts_at,
        count_waits_for=row.count_waits_for,
        replaced_by=B64(row.replaced_by) if row.replaced_by else None,
        after_restore=row.after_restore,
        opened_at=row.opened_at,
        scheme=(draft.scheme or DEFAULT_SCHEME) if row.eid else None,
    )
