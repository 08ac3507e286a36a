"""How the API shows proxies, and offers of them."""

from datetime import datetime
from typing import Literal

import msgspec

from ...projections.roll import proxies
from ...voting.definitions.moment import to_time
from ..plumbing.parse import B64
from .members import MemberView


class ProxyTerms(msgspec.Struct, frozen=True):
    """What a signature covers. `signer`: the key that must sign, if any. `holder` is null in an offer."""

    election: B64
    voter: B64
    holder: B64 | None
    turn: int
    signer: B64 | None


class ProxyView(msgspec.Struct, frozen=True):
    """`turn`: for the signature that takes it back. `used`: the holder began to vote with it, in a meeting in
    any of its votes. `represented`: the holder is at the meeting, and the member is not. `present`: the member is.

    `instructed`: instructions were written. Only the member and the holder get these `instructions`.
    """

    member: MemberView
    holder: MemberView
    by: Literal["organiser", "member"]
    since: datetime | None
    turn: int
    used: bool
    represented: bool
    instructed: bool = False
    instructions: str | None = None
    present: bool = False


class OfferedMember(msgspec.Struct, frozen=True):
    """Neither of the two is shown the other's `id`."""

    id: B64 | None
    number: str | None
    name: str | None
    email: str | None


class OfferView(msgspec.Struct, frozen=True):
    """A proxy that counts once its holder accepts it."""

    id: B64
    member: OfferedMember
    holder: OfferedMember


class ProxyList(msgspec.Struct, frozen=True):
    """Those in force, the oldest first. They stand on `election`: for a vote, its meeting. One member holds `most`."""

    election: B64
    most: int
    proxies: list[ProxyView]
    offers: list[OfferView]


class UsedProxy(msgspec.Struct, frozen=True):
    """The holder voted for this member, or began to, in this `election`."""

    election: B64
    member: MemberView
    holder: MemberView


class CommitteeProxyList(ProxyList, frozen=True):
    """`used` has all votes of a meeting, and so also proxies that were taken back later."""

    used: list[UsedProxy]


def proxy_view(proxy: proxies.ProxyRow, member: MemberView, holder: MemberView, instructions: str = "") -> ProxyView:
    by: Literal["organiser", "member"] = "organiser" if proxy.given_by else "member"
    state = proxy.turn, proxy.used, proxy.is_represented, bool(proxy.instructed_at)
    return ProxyView(member, holder, by, to_time(proxy.given_us), *state, instructions or None, proxy.is_present)
