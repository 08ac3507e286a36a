"""Lists, gives and takes back proxies. Those of a meeting stand on its list."""

import secrets
from collections.abc import Collection
from dataclasses import dataclass
from typing import Annotated, Literal

from msgspec import UNSET, UnsetType

from ...ledger.format.base64url import unb64
from ...projections.elections import queries
from ...projections.meetings.named_holder import current_naming
from ...projections.roll import proxies, roll_views
from ...projections.roll.electors import own_electors
from ...voting import commands as c
from ...voting.cryptography.ed25519 import SIGNATURE_BYTES
from ...voting.drafts.draft import ElectionDraft
from ...voting.life_cycle import PROXIES_OPEN
from ..plumbing.parse import B64, Input, Text, b64_pattern, doc, matching
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from ..views.proxies import (
    CommitteeProxyList,
    OfferedMember,
    OfferView,
    ProxyTerms,
    UsedProxy,
    named_holder_view,
    party_views,
    proxy_view,
)
from .amending import under_current_draft
from .member_lookup import member_named
from .proxy_mail import ProxyMail
from .proxy_offers import Offer, Offers

Signature = Annotated[
    Annotated[str, matching(b64_pattern(SIGNATURE_BYTES), "an Ed25519 signature")] | UnsetType,
    doc("Needed if the member has a voting code: its key's signature of this step, in base64url."),
]
Check = Annotated[Literal["1"] | UnsetType, doc("Records nothing, and answers with what is to be signed.")]


class ProxyBody(Input, frozen=True):
    member: Annotated[Text, doc("Who gives the proxy: a number, name, address or id.")]
    holder: Annotated[Text, doc("Who votes with it, named in the same way.")]


@dataclass(frozen=True, slots=True)
class ProxyPlace:
    """The election on which proxies stand, and who acts there: an organiser, or with an empty `by` a member."""

    row: queries.ElectionRow
    draft: ElectionDraft
    by: bytes

    @property
    def named(self) -> tuple[bytes, bytes, bytes, bytes]:
        """How each command begins."""
        return secrets.token_bytes(16), self.row.election, self.row.eid or b"", self.by

    def require_proxies(self) -> None:
        if not self.draft.proxies:
            raise Refused("NoProxies", "this election allows no proxies: its draft needs a cap, `proxies`")


def signed_by(place: ProxyPlace, signer: bytes, signature: Signature) -> tuple[bytes, bytes]:
    """The last two fields of a command. Raises Refused(CodeNeeded, OrderMissing)."""
    if signer and signature is UNSET:
        raise _unsigned(place)
    return (signer, unb64(signature)) if signer and signature else (b"", b"")


def offers_in(services: Services, election: bytes) -> Offers:
    """They are kept with the logins, which outlast a restart of a host."""
    deps = services.deps
    return Offers(deps.logins or deps.redis, deps.vault, election)


def offers_at(services: Services, place: ProxyPlace) -> Offers:
    return offers_in(services, place.row.election)


async def waiting_offers(services: Services, place: ProxyPlace, of: Collection[bytes] | None = None) -> list[Offer]:
    """The offers that can still be accepted. Perhaps only those that these members made or got."""
    if not place.draft.proxies or place.row.status not in PROXIES_OPEN.during:
        return []
    offers = [
        one for one in await offers_at(services, place).all() if of is None or one.voter in of or one.holder in of
    ]
    pairs = [(one.voter, one.holder) for one in offers]
    turns = await services.ask(proxies.open_turns, place.row.election, pairs) if pairs else {}
    return sorted((one for one in offers if turns.get(one.voter) == one.turn), key=lambda one: one.id)


async def give_proxy(
    services: Services, place: ProxyPlace, voter: bytes, holder: bytes, check: Check, signature: Signature
) -> ProxyTerms:
    election, signer = place.row.election, await signer_for(services, place, voter)
    turn = await services.ask(proxies.turn, election, voter)
    if check is UNSET:
        earlier = await services.ask(proxies.in_force, election, [voter])
        await record_given(services, place, secrets.token_bytes(16), voter, holder, signature)
        if not earlier:  # Otherwise the request was a repeat.
            naming = await services.ask(current_naming, services.private, election)
            names_holder = bool(place.by or (naming and naming.is_agreed and naming.holder == holder))
            await ProxyMail(services, place.row, place.draft).recorded(voter, holder, names_holder=names_holder)
    return ProxyTerms(B64(election), B64(voter), B64(holder), turn, B64(signer) if signer else None)


async def record_given(
    services: Services, place: ProxyPlace, command: bytes, voter: bytes, holder: bytes, signature: Signature
) -> None:
    """Records a proxy, under the cap and the code file that the draft has at that moment. Raises Refused."""

    async def attempt(row: queries.ElectionRow) -> None:
        now = place if row is place.row else ProxyPlace(row, await services.ask(services.draft, row), place.by)
        signed = signed_by(now, await signer_for(services, now, voter), signature)
        terms = now.by, voter, holder, now.draft.proxies or 0, *signed
        await services.record(c.GiveProxy(command, row.election, row.eid or b"", *terms, row.draft_changes))

    await under_current_draft(services, place.row, attempt)


async def take_proxy_back(services: Services, place: ProxyPlace, voter: bytes, signature: Signature) -> None:
    """It may be repeated. In a draft an organiser needs no code file for it, as for no other change."""
    for offer in await waiting_offers(services, place, [voter]):
        if offer.voter == voter and await offers_at(services, place).end(offer, "withdrawn"):
            return
    given = [one for one in await services.ask(proxies.in_force, place.row.election, [voter]) if one.voter == voter]
    if not given and not await services.ask(proxies.turn, place.row.election, voter):
        raise Refused("UnknownProxy", "the member has given no proxy")
    is_free = place.by and place.row.eid is None and signature is UNSET
    for one in given:
        signed = signed_by(place, b"" if is_free else await signer_for(services, place, voter), signature)
        await services.record(c.TakeProxyBack(*place.named, voter, one.holder, *signed))


async def signer_for(services: Services, place: ProxyPlace, voter: bytes) -> bytes:
    """The key that must sign for this member, if any. Raises Refused(CodeNeeded, OrderMissing)."""
    line = await services.ask(roll_views.line, place.row.election, voter)
    key = (line and line.key) or b""
    signer = bytes.fromhex(place.draft.organiser_key or "") if place.by else key
    if not (key or place.draft.way):
        return b""
    if not signer:
        raise _unsigned(place)
    return signer


async def place_of_organiser(services: Services, user: bytes, election: bytes) -> ProxyPlace:
    row = await services.ask(own_election, election, user)
    row = await services.ask(own_election, row.meeting, user) if row.meeting else row
    return ProxyPlace(row, await services.ask(services.draft, row), user)


async def committee_proxy_list(services: Services, user: bytes, election: bytes) -> CommitteeProxyList:
    place = await place_of_organiser(services, user, election)
    offers = await waiting_offers(services, place)
    async with services.reading() as connection:
        found = await proxies.in_force(connection, place.row.election)
        votes = [one.election for one in await queries.votes_of(connection, election)] or [election]
        used = [(vote, *pair) for vote in votes for pair in await proxies.used(connection, vote)]
        pairs = [(one.voter, one.holder) for one in found] + [(one.voter, one.holder) for one in offers]
        ids = {one for pair in pairs for one in pair} | {one for _, *pair in used for one in pair}
        naming = await current_naming(connection, services.private, place.row.election)
        ids |= {naming.holder} if naming else set()
        who = await party_views(services, connection, place.row.election, ids)
        own_ids = {elector.voter for elector in await own_electors(connection, place.row.election, user)}

    def offered(voter: bytes) -> OfferedMember:
        member = who[voter]
        return OfferedMember(member.id, member.number, member.name, member.email)

    cap = place.draft.proxies or 0
    return CommitteeProxyList(
        B64(place.row.election),
        cap,
        [proxy_view(one, who[one.voter], who[one.holder]) for one in found],
        [OfferView(B64(one.id), offered(one.voter), offered(one.holder)) for one in offers],
        named_holder_view(naming, who[naming.holder], cap, is_own=naming.holder in own_ids) if naming else None,
        [],
        [],
        [UsedProxy(B64(vote), who[member], who[holder]) for vote, member, holder in used],
    )


async def record_proxy(
    services: Services, user: bytes, election: bytes, body: ProxyBody, check: Check, signature: Signature
) -> ProxyTerms:
    """The committee records a member's proxy."""
    place = await place_of_organiser(services, user, election)
    place.require_proxies()
    voter = await member_named(services, place.row.election, body.member, by_name=True, by_id=True)
    holder = await member_named(services, place.row.election, body.holder, by_name=True, by_id=True)
    return await give_proxy(services, place, voter, holder, check, signature)


def _unsigned(place: ProxyPlace) -> Refused:
    if place.by:
        return Refused("OrderMissing", "with voting codes a proxy is signed with the election's code file")
    return Refused("CodeNeeded", "the proxy is not signed with the member's code")
