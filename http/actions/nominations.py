"""What the committee does with nominations: enter them from paper, decide on them, and erase them."""

import secrets
from dataclasses import replace
from typing import Annotated

from falcon.asgi import Request
from msgspec import Meta, field

from ...ledger.format.base64url import b64
from ...projections.elections import nominations
from ...voting.contests.model import MAX_SUPPORTERS
from ...voting.election.nominations import EraseNominations
from ...voting.life_cycle import DRAFT
from ...voting.nominations import Reason
from ..plumbing.parse import Input, doc
from ..services import Services, derive_id
from ..signin.permissions import own_election
from ..views.nominations import read_call
from .amending import Version, amendment_of, on_newest_draft
from .calls import own_sources
from .copied_answers import erase_copied_answers
from .member_lookup import members_named
from .nominating import (
    Actor,
    ProfileBody,
    checked_details,
    encoded_profile,
    erase_copies,
    limited,
    nomination_named,
    take_step,
)

MAX_REASON = 2000


class PaperBody(ProfileBody, frozen=True):
    """A nomination to which the nominee has consented in writing."""

    member: Annotated[str, doc("A name, number, address or id on the roll. Empty for somebody who is not on it.")] = ""
    supporters: Annotated[
        list[str], Meta(max_length=MAX_SUPPORTERS), doc("Their names, numbers, addresses or ids on the roll.")
    ] = field(default_factory=list)
    version: Annotated[Version, doc("For a correction, that of the nomination.")] = 0


class MatchBody(Input, frozen=True):
    member: Annotated[str, doc("A name, number, address or id on the roll.")]


class VerdictBody(Input, frozen=True):
    accept: Annotated[bool, doc("False rejects the nomination.")]
    version: Annotated[Version, doc("That of the nomination as it was read.")]
    reason: Annotated[str, doc("For the nominee. A rejection needs one, and so does `waive_support`.")] = ""
    waive_support: Annotated[bool, doc("Accepts it with too few supporters.")] = False
    details: Annotated[
        dict[str, str],
        doc(
            "The answers that count for the limits, by their labels. An empty one means none. Where none is given, "
            "the nominee's own is confirmed."
        ),
    ] = field(default_factory=dict)


async def organiser_of(services: Services, req: Request, user: bytes, election: bytes) -> Actor:
    await services.ask(own_election, election, user)
    return Actor(await read_call(services, election), derive_id(req, user), user)


async def enter_nomination(services: Services, actor: Actor, body: PaperBody, nomination: bytes | None = None) -> None:
    """With `nomination`, it corrects that one."""
    election = actor.call.id
    row = await nomination_named(services, election, nomination) if nomination else None
    position, names_member = row.position if row else body.position, bool(body.member) and not row
    written = [body.member, *body.supporters] if names_member else body.supporters
    voters = await members_named(services, election, written, by_name=True, by_id=True, or_alike=True)
    people = [await services.ask(nominations.participant, election, voter) for voter in voters]
    nominee = row.nominee if row else people.pop(0) if names_member else secrets.token_bytes(16)
    text = await encoded_profile(actor.call.position(position), body)
    await take_step(
        services, actor, "enter", position, nominee, text=text, supporters=tuple(people), version=body.version
    )


async def match_proposal(services: Services, actor: Actor, nomination: bytes, body: MatchBody) -> None:
    """Passes a proposal that fitted no member on to the one whom the committee names."""
    election = actor.call.id
    row = await nomination_named(services, election, nomination)
    [voter] = await members_named(services, election, [body.member], by_name=True, by_id=True, or_alike=True)
    nominee = await services.ask(nominations.participant, election, voter)
    support = await services.ask(nominations.supporters, election)
    fields = {"unmatched": row.nominee, "supporters": tuple(support.get((row.position, row.nominee), ()))}
    await take_step(services, replace(actor, voter=voter), "propose", row.position, nominee, **fields)


async def decide_nomination(services: Services, actor: Actor, nomination: bytes, body: VerdictBody) -> None:
    row = await nomination_named(services, actor.call.id, nomination)
    waives = body.accept and body.waive_support
    reason = Reason(
        limited(body.reason, "the reason", MAX_REASON, lines=True, required=True) if waives or not body.accept else "",
        checked_details(actor.call.position(row.position), body.details) if body.accept else {},
    )
    fields = {"version": body.version, "text": b"" if reason == Reason() else reason.encode(), "waives_support": waives}
    await take_step(services, actor, "accept" if body.accept else "reject", row.position, row.nominee, **fields)


async def erase_nominations(services: Services, user: bytes, election: bytes) -> None:
    """Does nothing if there never was a call."""

    async def attempt() -> None:
        if (call := await services.ask(nominations.call, election)) is None:
            return
        if not call.is_on_ballot:
            await erase_copies(services, election)  # A stale one must not outlive the nominations.
        sources = await own_sources(services, user, election)
        drafts = [
            key
            for key, own in sources.drafts.items()
            if own.status is DRAFT and not own.fixed and own.draft.takes_nominations
        ]
        command = EraseNominations(
            command=secrets.token_bytes(16),
            election=election,
            organiser=user,
            changes=call.changes,
            parts=tuple(await services.ask(nominations.all_texts, election)),
            amendments=tuple([await amendment_of(sources, key, user, sources.without_call(key)) for key in drafts]),
        )
        await services.record(command)
        await erase_copies(services, election)
        await erase_copied_answers(services, election, {b64(row.nomination) for row, _ in sources.nominees})

    await on_newest_draft(services, attempt)
