"""Proxies: a holder votes for another member. A member has only one vote, so the two can never both vote.

Those of a meeting stand on its list, and hold for all its votes. A draft is sealed, so no rule knows its cap or its
organiser's key. Therefore a proxy keeps the key that signed it, and both are checked again whenever it is used.
"""

from collections import Counter
from collections.abc import Iterable
from typing import Any

from msgspec import UNSET, Struct, UnsetType

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import proxy
from .. import tables as t
from ..cryptography.ed25519 import is_signed
from ..definitions.definition import Definition
from ..life_cycle import PROXIES_OPEN
from ..state import Place, Plus, Put, View, put
from .book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    definition_of,
    election_of,
    happens,
    organised_by,
    require_draft_version,
    rule,
)
from .messages import Cause, Command, Count, Ed25519, Event, Hash, Id
from .participation import VoteRequest, has_voted
from .roll import VoterChanged, weight_of
from .topic import Topic
from .voting_codes import CodesGiven, EidOrEmpty, guest_keys

TOPIC = Topic(
    findings={
        "signatures": "ProxySignature",
        "ballots": "ProxyWrongly ProxyChained TooManyProxies ProxyTooLate IssuedWithoutProxy",
    },
    refusals={
        "NoProxies": (409, "This election allows no proxies"),
        "BadProxy": (422, "This cannot be a proxy"),
        "UnknownProxy": (404, "There is no such proxy"),
        "ProxyGiven": (409, "A proxy is in force"),
        "ProxyChain": (409, "A proxy cannot be passed on"),
        "TooManyProxies": (409, "The holder cannot take another proxy"),
    },
)

# -- giving a proxy, and taking it back


class GiveProxy(Command, frozen=True):
    """`by` is an organiser, or empty if the member does it. `eid` is empty in a draft, whose cap is `most` in the
    version `draft_version`.
    """

    command: bytes
    election: bytes
    eid: EidOrEmpty
    by: bytes
    voter: bytes
    holder: bytes
    most: Count
    signer: bytes = b""
    signature: bytes = b""
    draft_version: int | None = None


class TakeProxyBack(Command, frozen=True):
    command: bytes
    election: bytes
    eid: EidOrEmpty
    by: bytes
    voter: bytes
    holder: bytes
    signer: bytes = b""
    signature: bytes = b""


class _ProxyEvent(Event, frozen=True, kw_only=True):
    """`signer` is the member's key or the organiser's, or that of a holder who declines."""

    election: Id
    eid: EidOrEmpty
    by: bytes
    voter: Id
    holder: Id
    signer: Hash | UnsetType = UNSET
    signature: Ed25519 | UnsetType = UNSET


@TOPIC.event(Cause.ORGANISER, PROXIES_OPEN, correction=None, since=3)
class ProxyGiven(_ProxyEvent, frozen=True, kw_only=True):
    """From now on the holder may vote for the voter."""


@TOPIC.event(Cause.ORGANISER, PROXIES_OPEN, correction=None, since=3)
class ProxyTakenBack(_ProxyEvent, frozen=True, kw_only=True):
    """From now on the holder may not."""


def proxy_of(view: View, election: bytes, voter: bytes) -> t.Proxy:
    return view.get(t.Proxy, election, voter) or t.Proxy(election, voter)


def _rows_of_both(said: GiveProxy | TakeProxyBack | _ProxyEvent) -> list[Place]:
    both = [row.place(said.election, one) for row in (t.Voter, t.Proxy) for one in (said.voter, said.holder)]
    return both + ([t.Participation.place(said.eid, said.voter)] if said.eid else [])


def _said(view: View, cmd: GiveProxy | TakeProxyBack) -> dict[str, Any]:
    if cmd.by:
        organised_by(view, cmd.election, cmd.by)
    named = {name: getattr(cmd, name) for name in ("command", "election", "eid", "by", "voter", "holder")}
    return named | {"signer": cmd.signer or UNSET, "signature": cmd.signature or UNSET}


@decision(_rows_of_both)
def give_proxy(view: View, cmd: GiveProxy, now_us: int) -> Decided:
    event, known = ProxyGiven(**_said(view, cmd)), proxy_of(view, cmd.election, cmd.voter)
    if known.holder == cmd.holder:
        return Known(known.at)
    require_draft_version(election_of(view, cmd.election), cmd.draft_version)
    _require_room(proxy_of(view, cmd.election, cmd.holder).held, cmd.most)
    return happens(event)


@decision(_rows_of_both)
def take_proxy_back(view: View, cmd: TakeProxyBack, now_us: int) -> Decided:
    event, known = ProxyTakenBack(**_said(view, cmd)), proxy_of(view, cmd.election, cmd.voter)
    return Known(known.at) if known.turn and not known.holder else happens(event)


@rule(_rows_of_both)
def a_proxy_is_between_two_members(view: View, event: ProxyGiven, now_us: int) -> None:
    if election_of(view, event.election).meeting not in (b"", event.election):
        raise Violation("ProxyWrongly", "the proxies of a vote stand on its meeting's list", refusal="BadProxy")
    if not all(weight_of(view, event.election, one) for one in (event.voter, event.holder)):
        raise Violation("ProxyWrongly", "member and holder must both be on the roll", refusal="UnknownVoter")
    if event.voter == event.holder:
        raise Violation("ProxyWrongly", "nobody holds their own proxy", refusal="BadProxy")
    if proxy_of(view, event.election, event.voter).holder:
        raise Violation(
            "ProxyWrongly", "the member has given a proxy already: take it back first", refusal="ProxyGiven"
        )


@rule()
def proxies_form_no_chain(view: View, event: ProxyGiven, now_us: int) -> None:
    if proxy_of(view, event.election, event.voter).held:
        raise Violation("ProxyChained", "whoever holds a proxy cannot give one", refusal="ProxyChain")
    if proxy_of(view, event.election, event.holder).holder:
        raise Violation("ProxyChained", "whoever has given a proxy cannot hold one", refusal="ProxyChain")


@rule()
def a_holder_has_no_more_than_the_cap(view: View, event: ProxyGiven, now_us: int) -> None:
    if document := election_of(view, event.election).definition:
        _require_room(proxy_of(view, event.election, event.holder).held, definition_of(document).proxies or 0)


def _require_room(held: int, most: int) -> None:
    if not most:
        raise Violation("TooManyProxies", "this election allows no proxies", refusal="NoProxies")
    if held >= most:
        detail = f"the holder has as many proxies as one member may hold, which is {most}"
        raise Violation("TooManyProxies", detail, refusal="TooManyProxies")


@rule(_rows_of_both)
def only_a_proxy_in_force_is_taken_back(view: View, event: ProxyTakenBack, now_us: int) -> None:
    if proxy_of(view, event.election, event.voter).holder != event.holder:
        raise Violation("ProxyWrongly", "the member has given no proxy to this holder", refusal="UnknownProxy")


@rule()
def a_proxy_changes_only_before_the_vote(view: View, event: ProxyGiven | ProxyTakenBack, now_us: int) -> None:
    if event.eid and has_voted(view, event.eid, event.voter):
        raise Violation("ProxyTooLate", "voting has already begun for this member", refusal="AlreadyIssued")


@rule()
def member_or_organiser_signs(view: View, event: ProxyGiven | ProxyTakenBack, now_us: int) -> None:
    signer, signature = event.signer or b"", event.signature or b""
    if (document := election_of(view, event.election).definition) and not _holder_declines(view, event, document):
        require_signer(definition_of(document), view.get(t.Voter, event.election, event.voter), signer)
    words = proxy.giving if isinstance(event, ProxyGiven) else proxy.taking_back
    message = words(event.election, event.voter, event.holder, proxy_of(view, event.election, event.voter).turn)
    if (signer or signature) and not is_signed(signer, signature, message):
        raise Violation("ProxySignature", "the signature is not for this proxy as it is now", refusal="BadSignature")


def _holder_declines(view: View, event: ProxyGiven | ProxyTakenBack, document: bytes) -> bool:
    """Whether it ends a proxy, and is signed as the holder's own request would be."""
    holder = view.get(t.Voter, event.election, event.holder)
    if not isinstance(event, ProxyTakenBack) or holder is None:
        return False
    return (event.signer or b"") == holder.key and bool(holder.key or not definition_of(document).way)


def require_signer(definition: Definition, member: t.Voter | None, signer: bytes) -> None:
    """Wherever the member's own request would need a signature."""
    key = member.key if member else b""
    if (key or definition.way) and not (signer and signer in (key, bytes.fromhex(definition.organiser_key or ""))):
        detail = "the proxy is signed neither with the member's code nor with the code file"
        raise Violation("ProxySignature", detail, refusal="CodeNeeded")


@change
def proxy_changed(event: ProxyGiven | ProxyTakenBack, entry: Entry) -> Changes:
    name = event.election
    step = Plus(1 if isinstance(event, ProxyGiven) else -1)
    given = {"holder": event.holder, "signer": event.signer or b"", "given_by": event.by, "given_us": entry.time_us}
    yield Put(t.Proxy.table, (name, event.voter), given, {"turn": 1}) if step > 0 else proxy_ended(name, event.voter)
    yield put(t.Proxy, name, event.holder, held=step)
    yield put(t.ProxyCount, name, given=step)


def proxy_ended(election: bytes, giver: bytes) -> Put:
    """Returns the change of the row of a member whose proxy ends."""
    columns = ("holder", "signer", "given_by", "given_us", "instructed_at", "directed", "contests_at")
    return Put(t.Proxy.table, (election, giver), dict.fromkeys(columns), {"turn": 1})


# -- what a proxy in force relies on


@rule(lambda event: [t.Proxy.place(event.election, event.voter)])
def member_and_holder_stay_on_the_roll(view: View, event: VoterChanged, now_us: int) -> None:
    known = proxy_of(view, event.election, event.voter)
    if not event.weight and (known.holder or known.held):
        raise Violation(
            "ProxyWrongly", "the voter has given a proxy or holds one: take it back first", refusal="ProxyGiven"
        )


@rule(lambda event: [t.Proxy.place(event.election, voter) for voter, _ in event.keys])
def a_new_code_voids_no_proxy(view: View, event: CodesGiven, now_us: int) -> None:
    """Only one that the organiser's key signed would count afterwards."""
    for voter, _ in event.keys:
        known, member = proxy_of(view, event.election, voter), view.get(t.Voter, event.election, voter)
        if known.holder and member and known.signer in (b"", member.key):
            detail = "a voter's proxy would not count with the new code: take it back first, and give it again"
            raise Violation("ProxyWrongly", detail, refusal="ProxyGiven")


def require_within_cap(holders: Iterable[bytes], cap: int) -> None:
    """`holders` has the holder of each proxy in force.

    An audit holds this against every opening, where the cap becomes public. As with an objection, the entry counts.
    """
    if (most := max(Counter(holders).values(), default=0)) > cap:
        detail = f"the cap cannot be lower than what one member holds, which is {most}"
        raise Violation("TooManyProxies", detail, refusal="ProxyGiven")


class ProxySettings(Struct, frozen=True, array_like=True):
    """What an amended draft says about proxies. No row lists those in force, so `givers` names their members."""

    cap: Count
    has_new_key: bool
    givers: list[Id]

    def rows(self, election: bytes) -> list[Place]:
        return [t.ProxyCount.place(election), *(t.Proxy.place(election, voter) for voter in self.givers)]


def require_proxies_kept(view: View, election: bytes, settings: ProxySettings) -> None:
    """Refuses a change of a draft after which a proxy would not count."""
    given = [row for voter in set(settings.givers) if (row := proxy_of(view, election, voter)).holder]
    if len(given) != (view.get(t.ProxyCount, election) or t.ProxyCount(election)).given:
        raise Denied("DraftChanged", "a proxy was given meanwhile: repeat your change")
    require_within_cap((row.holder for row in given), settings.cap)
    if settings.has_new_key and any(row.given_by and row.signer for row in given):
        raise Denied("ProxyGiven", "proxies are signed with the present code file: take them back first")


# -- using a proxy


def holder_rows(request: VoteRequest) -> list[Place]:
    """The rows that `require_proxy_in_force` reads besides the voter's."""
    if not request.holder:
        return []
    given = t.Proxy.place(request.meeting or request.election, request.voter)
    return [given, t.Voter.place(request.election, request.holder), t.Proxy.place(request.election, request.holder)]


def require_proxy_in_force(view: View, event: VoteRequest) -> None:
    if not event.holder:
        return
    election = election_of(view, event.election)
    known = proxy_of(view, event.meeting or event.election, event.voter)
    is_held = (event.meeting or b"") == election.meeting and known.holder == event.holder
    definition = definition_of(election.definition)
    if not (is_held and (weight_of(view, event.election, event.holder) or event.holder in guest_keys(definition))):
        raise Violation("IssuedWithoutProxy", "this voter holds no proxy of the member", refusal="UnknownProxy")
    _require_room(proxy_of(view, event.election, event.holder).used, definition.proxies or 0)
    require_signer(definition, view.get(t.Voter, event.election, event.voter), known.signer)


def proxy_used(event: VoteRequest) -> Changes:
    if event.holder:
        yield put(t.Proxy, event.election, event.voter, used_by=event.holder)
        yield put(t.Proxy, event.election, event.holder, used=Plus(1))
        yield put(t.ProxyCount, event.election, used=Plus(1))
