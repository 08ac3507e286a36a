"""Members give, accept, decline and take back their own proxies.

An id shows in the public log whether and when its member voted. So no answer ties another member to an id, unless
both agreed to a proxy or the committee recorded it.
"""

import secrets
from typing import Annotated

import msgspec
from falcon.asgi import Request, Response
from msgspec import UNSET

from ...ledger.format.base64url import unb64
from ...lists.cells import one_line
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings.directions import read_directions
from ...projections.meetings.named_holder import current_naming
from ...projections.results.class_exposure import exposed_voters
from ...projections.roll import proxies, roll_views
from ...projections.roll.electors import Elector, own_electors
from ...voting import commands as c
from ...voting.life_cycle import PROXIES_OPEN
from ..plumbing.fields import OwnVoter
from ..plumbing.limits import Limit
from ..plumbing.parse import B64, Input, Text, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import require_mailbox, seen_election
from ..views.members import MemberView
from ..views.proxies import (
    EndedOfferView,
    OfferedMember,
    OfferView,
    ProxyList,
    ProxyTerms,
    ProxyView,
    directions_view,
    named_holder_view,
    party_views,
    proxy_view,
    with_directions,
)
from .instructions import DirectionsBody, InstructionsBody, direct_proxy, instruct_holder, record_offered_form
from .member_lookup import member_named, own_elector
from .own_offers import direct_offer, no_offer, own_offers
from .proxies import (
    Check,
    ProxyPlace,
    Signature,
    give_proxy,
    offers_at,
    record_given,
    signed_by,
    signer_for,
    take_proxy_back,
)
from .proxy_mail import ProxyMail
from .proxy_offers import Offer, acceptance

LOOKUPS = Limit(20, 3600)
"""A member may name so many holders. More would let them try out who is on the roll."""


class OwnProxyBody(Input, frozen=True):
    holder: Annotated[Text, doc("A member's number, address or id.")]
    voter: OwnVoter = None


async def place_of_member(services: Services, user: bytes, election: bytes) -> ProxyPlace:
    meeting = getattr(await services.ask(queries.election, election), "meeting", None)
    row = (await services.ask(seen_election, meeting or election, user)).election
    return ProxyPlace(row, await services.ask(services.draft, row), b"")


async def own_proxy_list(services: Services, user: bytes, election: bytes) -> ProxyList:
    place = await place_of_member(services, user, election)
    own = [one.voter for one in await services.ask(own_electors, place.row.election, user)]
    offers = await own_offers(services, place, own)
    async with services.reading() as connection:
        found = await proxies.in_force(connection, place.row.election, own)
        naming = await current_naming(connection, services.private, place.row.election)
        naming = naming if naming and (naming.is_agreed or naming.holder in own) else None
        ids = {voter for one in found for voter in (one.voter, one.holder)} | ({naming.holder} if naming else set())
        ids |= {voter for offer in offers.acceptable for voter in (offer.voter, offer.holder)}
        ids |= {offer.holder for offer in offers.ended}
        who = await party_views(services, connection, place.row.election, ids)
        agreed = {one.voter for one in found if await _is_agreed(connection, place, one)}
        directions = await read_directions(connection, services.private, place.draft, found)
        exposed = await exposed_voters(connection, services.private, place.row, place.draft)

    def holder(one: proxies.ProxyRow) -> MemberView:
        is_known = one.holder in own or one.voter in agreed
        return _briefly(who[one.holder]) if is_known else MemberView(B64(one.holder), None, None, None)

    def offered(voter: bytes) -> OfferedMember:
        member = _briefly(who[voter])
        return OfferedMember(member.id if voter in own else None, member.number, member.name, member.email)

    def view(proxy: proxies.ProxyRow) -> ProxyView:
        public = proxy_view(proxy, _briefly(who[proxy.voter]), holder(proxy))
        return with_directions(public, directions.get(proxy.voter), place.draft.language)

    def offer_view(offer: Offer) -> OfferView:
        form = offer.form if offer.voter in own else None
        answers = directions_view(form) if form else None
        return OfferView(B64(offer.id), offered(offer.voter), offered(offer.holder), answers, offer in offers.confirmed)

    cap = place.draft.proxies or 0
    return ProxyList(
        B64(place.row.election),
        cap,
        list(map(view, found)),
        list(map(offer_view, offers.acceptable)),
        named_holder_view(naming, _briefly(who[naming.holder]), cap, is_own=naming.holder in own) if naming else None,
        [
            EndedOfferView(B64(offer.voter), offered(offer.holder), offer.cause, offer.had_form)
            for offer in offers.ended
        ],
        list(map(B64, sorted(exposed.intersection(own)))),
    )


async def give_own_proxy(
    services: Services,
    req: Request,
    resp: Response,
    user: bytes,
    election: bytes,
    body: OwnProxyBody,
    check: Check,
    signature: Signature,
) -> ProxyTerms:
    place = await place_of_member(services, user, election)
    member = await _own(services, req, place, user, body.voter)
    await services.limits.take(resp, LOOKUPS, "proxy", member.voter.hex())
    place.require_proxies()
    if place.row.status not in PROXIES_OPEN.during:
        raise Refused("TooLate", f"the election is {place.row.status}")
    named = one_line(body.holder)
    is_id = await _is_id(services, place, named)
    signs = bool(await signer_for(services, place, member.voter))
    sees_ids = not req.context.bearer.voting and place.row.seat_of(user) is not None
    if signs and not sees_ids and not is_id:
        raise Refused("BadProxy", "your code signs for the holder's id: ask for the one on their voting page")
    holder = await member_named(services, place.row.election, named, by_id=is_id)
    own = await services.ask(own_electors, place.row.election, user)
    if signs or is_id or any(elector.voter == holder for elector in own):
        return await give_proxy(services, place, member.voter, holder, check, signature)
    turn = await _require_free(services, place, member)
    if check is UNSET:
        await offers_at(services, place).put(Offer(secrets.token_bytes(16), member.voter, holder, turn))
        await ProxyMail(services, place.row, place.draft).offered(member.voter, holder)
        resp.status = 202
    return ProxyTerms(B64(place.row.election), B64(member.voter), None, turn, None)


async def take_own_proxy_back(
    services: Services, req: Request, user: bytes, election: bytes, voter: bytes | None, signature: Signature
) -> None:
    place = await place_of_member(services, user, election)
    member = await _own(services, req, place, user, voter)
    await take_proxy_back(services, place, member.voter, signature)


async def instruct_own_holder(
    services: Services,
    req: Request,
    user: bytes,
    election: bytes,
    voter: bytes,
    body: InstructionsBody,
    signature: Signature,
) -> None:
    place = await place_of_member(services, user, election)
    member = await _own(services, req, place, user, voter)
    await instruct_holder(services, place, member.voter, body, signature)


async def direct_own_proxy(
    services: Services,
    req: Request,
    user: bytes,
    election: bytes,
    voter: bytes,
    body: DirectionsBody,
    signature: Signature,
) -> None:
    place = await place_of_member(services, user, election)
    member = await _own(services, req, place, user, voter)
    await direct_proxy(services, place, member.voter, body, signature)


async def direct_own_offer(
    services: Services, req: Request, user: bytes, election: bytes, offer: bytes, body: DirectionsBody
) -> None:
    place = await place_of_member(services, user, election)
    await direct_offer(services, place, await own_member_ids(services, req, place, user), offer, body)


async def accept_offer(services: Services, req: Request, user: bytes, election: bytes, offer_id: bytes) -> ProxyTerms:
    place = await place_of_member(services, user, election)
    own_ids = await own_member_ids(services, req, place, user)
    offers = await own_offers(services, place, own_ids)
    offer = offers.named(offer_id)
    if offer is None or offer.holder not in own_ids:
        raise no_offer()
    is_waiting = offer in offers.waiting
    store = offers_at(services, place)
    offer = await store.take(offer)  # Its form may have changed since it was read.
    if offer is None:
        raise no_offer()
    name = place.row.election
    command = acceptance(name, offer.voter, offer.holder, offer.turn)
    try:
        if is_waiting:
            await record_given(services, place, command, offer.voter, offer.holder, UNSET)
        if form := offer.form:
            await record_offered_form(services, name, offer.voter, offer.holder, form)
    except Exception:
        await store.put_back(offer)
        raise
    await ProxyMail(services, place.row, place.draft).accepted(offer.voter, offer.holder)
    return ProxyTerms(B64(name), B64(offer.voter), B64(offer.holder), offer.turn, None)


async def decline_offer(services: Services, req: Request, user: bytes, election: bytes, offer_id: bytes) -> None:
    place = await place_of_member(services, user, election)
    own_ids = await own_member_ids(services, req, place, user)
    offers = await own_offers(services, place, own_ids)
    offer = offers.named(offer_id)
    if offer is None:
        raise no_offer()
    is_own = offer.voter in own_ids
    if not await offers_at(services, place).end(offer, "withdrawn" if is_own else "declined"):
        raise no_offer()
    if not is_own and offer in offers.waiting:
        await ProxyMail(services, place.row, place.draft).declined(offer.voter)


async def decline_proxy(
    services: Services, req: Request, user: bytes, election: bytes, voter: bytes, signature: Signature
) -> None:
    place = await place_of_member(services, user, election)
    own = await own_member_ids(services, req, place, user)
    found = await services.ask(proxies.in_force, place.row.election, own)
    held = next((one for one in found if one.voter == voter and one.holder in own), None)
    if held is None:
        raise Refused("UnknownProxy", "you hold no proxy of this member")
    signed = signed_by(place, await signer_for(services, place, held.holder), signature)
    if (await services.record(c.TakeProxyBack(*place.named, voter, held.holder, *signed))).new and voter not in own:
        await ProxyMail(services, place.row, place.draft).declined(voter)


async def _is_agreed(connection: Connection, place: ProxyPlace, proxy: proxies.ProxyRow) -> bool:
    """Whether the member may know who the holder is. Anybody can give a proxy to an id from the log."""
    command = acceptance(place.row.election, proxy.voter, proxy.holder, proxy.turn - 1)
    return bool(proxy.given_by or proxy.used or proxy.holder_agreed) or await proxies.is_recorded(connection, command)


def _briefly(member: MemberView) -> MemberView:
    """A member learns the address of another only if nothing else names that one."""
    return msgspec.structs.replace(member, email=None) if member.number or member.name else member


async def _own(services: Services, req: Request, place: ProxyPlace, user: bytes, voter: bytes | None) -> Elector:
    require_mailbox(place.draft.way, by_code=req.context.bearer.by_code)
    return await services.ask(own_elector, place.row.election, user, voter)


async def own_member_ids(services: Services, req: Request, place: ProxyPlace, user: bytes) -> list[bytes]:
    require_mailbox(place.draft.way, by_code=req.context.bearer.by_code)
    return [one.voter for one in await services.ask(own_electors, place.row.election, user)]


async def _is_id(services: Services, place: ProxyPlace, written: str) -> bool:
    try:
        voter = unb64(written, 16)
    except ValueError:
        return False
    return await services.ask(roll_views.line, place.row.election, voter) is not None


async def _require_free(services: Services, place: ProxyPlace, member: Elector) -> int:
    """Returns the turn of the member's proxy. Whether the holder can take one is not told: beside the log, that
    would give the holder's id away. The leader decides on all of it when the holder accepts.
    """
    if member.guest:
        raise Refused("NoMember", "a guest has no vote, and so gives no proxy")
    if member.began:
        raise Refused("AlreadyIssued", "voting has already begun for this member")
    for one in await services.ask(proxies.in_force, place.row.election, [member.voter]):
        if one.voter == member.voter:
            raise Refused("ProxyGiven", "the member has given a proxy already: take it back first")
        raise Refused("ProxyChain", "whoever holds a proxy cannot give one: decline it first")
    return await services.ask(proxies.turn, place.row.election, member.voter)
