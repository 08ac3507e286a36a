"""The rules that every node checks before an entry changes anything, whoever appended it.

One leader decides on commands, and it may be dishonest. An entry that breaks a rule is void: it stays in the log and
changes nothing. Only public tables are used, so it is void for every node, rebuild and auditor.
"""

from collections.abc import Callable, Mapping
from hashlib import sha256
from typing import Any

from msgspec import UNSET

from ..ledger.format.entry import Entry
from . import events as e
from .attestation import board_problem, board_stands, count_problem, judge_claim, rejection_problem, tally_problem
from .decisions.base import View
from .decisions.elections import claims_until
from .definition import DefinitionError, decode_definition, election_id
from .envelope import ballot_id
from .known_keys import key_hash
from .tables import IN_FORCE, Key
from .trustee import offer_problem, opening_problem, opening_reads

Place = tuple[str, Key]

_DRAFT = ("ChangedAfterFreeze", "draft")
_WHEN: Mapping[type[e.Event], tuple[str, str]] = {
    **dict.fromkeys((e.ElectionAmended, e.TrusteeInvited, e.TrusteeWithdrawn, e.TrusteeEnrolled, e.RollListed), _DRAFT),
    **dict.fromkeys((e.VotersAdded, e.VoterChanged), ("ChangedAfterFreeze", "draft scheduled open")),
    e.RollFrozen: _DRAFT,
    e.ElectionOpened: ("OpenedWrongly", "frozen"),
    e.ElectionStarted: ("StartedWrongly", "scheduled"),
    e.ElectionCancelled: ("CancelledAfterClose", "draft frozen scheduled open"),
    e.CredentialIssued: ("IssuedOutsideElection", "open"),
    e.BallotCast: ("CastOutsideElection", "open"),
    e.EpochEnded: ("EpochWrongly", "open"),
    e.ElectionClosed: ("ClosedWrongly", "open"),
    e.BallotsPublished: ("PublishedWrongly", "open closed"),
    e.BoardAttested: ("AttestedTooEarly", "published"),
    e.BoardRejected: ("RejectedWrongly", "published"),
    e.TallySeeds: ("SeedsOutOfOrder", "published"),
    e.TallyPublished: ("TalliedTooEarly", "published"),
    e.CountAttested: ("AttestedTooEarly", "published tallied"),
    e.TrusteeKeyReleased: ("ReleasedTooEarly", "published tallied"),
    e.CredentialUnused: ("ClaimedTooEarly", "closed published tallied"),
    e.TallyAttested: ("AttestedTooEarly", "tallied"),
    e.VotersKept: ("KeptWrongly", "tallied cancelled"),
}
"""In which states of its election an event may come, and the audit's name for one that comes in another."""


def asks(entry: Entry) -> list[Place]:
    """The rows that `check` needs."""
    event = _event(entry)
    if event is None or not (type(event) in _WHEN or type(event) in _RULES):
        return []
    election, more = getattr(event, "election", None), _ASKS.get(type(event))
    if election is UNSET:
        return []  # A person is erased.
    return [*([("elections", (election,))] if election else ()), *(more(event) if more else ())]


def check(view: View, entry: Entry) -> str:
    """Why the entry is void, with the audit's name for it. Empty if it is not."""
    event = _event(entry)
    if event is None:
        return "MalformedEvent" if entry.kind in e.KINDS else ""
    if type(event) in _WHEN and (problem := _untimely(view, event, entry.time_us)):
        return problem
    if rule := _RULES.get(type(event)):
        return rule(view, event)
    return _TIMED[type(event)](view, event, entry.time_us) if type(event) in _TIMED else ""


def _event(entry: Entry) -> e.Event | None:
    try:
        return e.read_event(entry)
    except (e.EventError, e.UnknownKind):
        return None


def _drafted(view: View, event: e.ElectionDrafted) -> str:
    return "" if view.get("elections", event.election) is None else "DraftedTwice"


def _untimely(view: View, event: Any, time_us: int) -> str:
    """Checks that the election exists, is the right one, is in the right state, and that nobody votes too late."""
    election = view.get("elections", event.election)
    if election is None:
        return "UnknownElection"
    if type(event) is not e.ElectionOpened and getattr(event, "eid", election.get("eid")) != election.get("eid"):
        return "WrongElection"
    problem, states = _WHEN[type(event)]
    is_late = isinstance(event, e.BallotCast | e.CredentialIssued) and 0 < (election.get("closes_us") or 0) <= time_us
    return "" if election["status"] in states.split() and not is_late else problem


def _opened(view: View, event: e.ElectionOpened) -> str:
    """Checks that the id is of this election alone, the roll is the frozen one, and nobody opens or counts alone."""
    if event.eid != election_id(event.definition):
        return "WrongElection"
    try:
        definition = decode_definition(event.definition)
    except DefinitionError:
        return "MalformedDefinition"
    election = view.get("elections", event.election) or {}
    if bytes.fromhex(definition.roll.root) != election["roll_root"]:
        return "RollRootDiffers"
    return opening_problem(view, election, definition)


def _started(view: View, event: e.ElectionStarted, time_us: int) -> str:
    return "StartedTooEarly" if time_us < (view.get("elections", event.election) or {})["opens_us"] else ""


def _published(view: View, event: e.BallotsPublished) -> str:
    """Checks that before the close only the ballots of a finished epoch are published, and never all of them. The last
    ballots also end their epoch: otherwise nobody could publish them again after a rejection.
    """
    if event.last and event.end is False:
        return "PublishedWrongly"
    if (view.get("elections", event.election) or {})["status"] == "closed":
        return ""
    ended = (view.get("epochs", event.election) or {}).get("ended_at")
    return "" if ended and not event.last else "PublishedWrongly"


def _voters_added(view: View, event: e.VotersAdded | e.VoterChanged) -> str:
    """Checks that the roll of a running election changes only if its definition allows that."""
    election = view.get("elections", event.election) or {}
    if election["status"] == "draft":
        return ""
    return "" if decode_definition(election["definition"]).late_voters is True else "ChangedAfterFreeze"


def _voter_changed(view: View, event: e.VoterChanged) -> str:
    """Checks that a weight is changed only before the opening, and that the number of voters stays right."""
    row = view.get("roll", event.election, event.voter)
    before = (row or {}).get("weight") or 0
    is_draft = (view.get("elections", event.election) or {})["status"] == "draft"
    is_wrong = (
        row is None or event.step != bool(event.weight) - bool(before) or (event.weight and before and not is_draft)
    )
    return _voters_added(view, event) or ("VoterChangedWrongly" if is_wrong else "")


def _issued(view: View, event: e.CredentialIssued) -> str:
    """Checks that the credential is for a voter, and the first one. More would hide false credentials."""
    if not (view.get("roll", event.election, event.voter) or {}).get("weight"):
        return "NotOnRoll"
    return "" if view.get("credentials", event.eid, event.voter) is None else "IssuedTwice"


def _has_all_casts(view: View, event: e.ElectionClosed | e.EpochEnded) -> bool:
    """Whether the number of ballots is right. With a wrong one, they could never be published."""
    return event.casts == ((view.get("elections", event.election) or {}).get("cast_count") or 0)


def _closed(view: View, event: e.ElectionClosed, time_us: int) -> str:
    """Checks that only the organiser closes early, and until when unused credentials can be claimed. Claims prove it
    if somebody made false credentials.
    """
    election = view.get("elections", event.election) or {}
    if event.by != election["organiser"] and not 0 < election["closes_us"] <= time_us:
        return "ClosedTooEarly"
    if not _has_all_casts(view, event):
        return "CloseCountDiffers"
    return "" if event.claims_until_us == claims_until(election["definition"], time_us) else "ClaimsEndDiffers"


def _claimed(view: View, event: e.CredentialUnused, time_us: int) -> str:
    """Checks that a claim is the first one, in time, not for a published ballot, and signed."""
    bid, window = ballot_id(event.bpk), view.get("claim_windows", event.eid)
    if view.get("unused_claims", event.eid, bid) is not None:
        return "ClaimedTwice"
    if window is not None and window["until_us"] <= time_us:
        return "ClaimedTooLate"
    if view.get("spent", event.eid, bid) is not None:
        return "ClaimedButCast"
    return judge_claim((view.get("elections", event.election) or {})["definition"], event)[0]


def _epoch_ended(view: View, event: e.EpochEnded) -> str:
    epochs = view.get("epochs", event.election) or {}
    if not epochs.get("interval_us"):
        return "EpochWrongly"
    if epochs.get("ended_at") or event.epoch != (epochs.get("number") or 0):
        return "EpochOutOfOrder"
    return "" if _has_all_casts(view, event) else "EpochCountDiffers"


def _enrolled(view: View, event: e.TrusteeEnrolled) -> str:
    """Checks that an invited trustee enrols one key of its own, and that nobody replaces it. So no two elections can
    have the same definition, and with it the same id.
    """
    invited = view.get("invited_trustees", event.election, event.user) or {}
    if not invited.get("invited_at") or invited["name"] != event.name:
        return "TrusteeNotInvited"
    enrolments = (view.get("elections", event.election) or {}).get("enrolments") or 0
    if invited.get("n") or event.number != enrolments + 1:
        return "TrusteeMisnumbered"
    known = view.get("trustee_keys", key_hash(event.n))
    return "" if known is None or (known["election"], known["user_id"]) == (event.election, event.user) else "KeyReused"


def _withdrawn(view: View, event: e.TrusteeWithdrawn) -> str:
    """Checks that the number of trustees stays right."""
    invited = view.get("invited_trustees", event.election, event.user) or {}
    is_right = invited.get("invited_at") and event.enrolled == bool(invited.get("n"))
    return "" if is_right else "TrusteeWithdrawnWrongly"


def _released(view: View, event: e.TrusteeKeyReleased) -> str:
    """Checks the order of the factors. In the other order they would replace a key that was released, and be no key."""
    return "" if event.p > event.q else "BadTrusteeKey"


def _tallied(view: View, event: e.TallyPublished) -> str:
    election = view.get("elections", event.election) or {}
    return tally_problem(view, election, sha256(event.document).digest())


def _erased(view: View, event: e.PrivateErased) -> str:
    """Checks that ballots are erased only after they are published and confirmed, or if they never will be."""
    if event.election is UNSET:
        return "" if event.eid is UNSET else "MalformedEvent"
    election = view.get("elections", event.election)
    if election is None or event.eid != election.get("eid"):
        return "WrongElection"
    over = election["status"] == "cancelled" or board_stands(view, election)
    return "" if over else "ErasedTooEarly"


_MEMBERS: Place = ("cluster_members", (IN_FORCE,))


_ASKS: Mapping[type[e.Event], Callable[[Any], list[Place]]] = {
    e.ElectionOpened: lambda event: opening_reads(event.definition),
    e.TrusteeWithdrawn: lambda event: [("invited_trustees", (event.election, event.user))],
    e.TrusteeEnrolled: lambda event: [
        ("invited_trustees", (event.election, event.user)),
        ("trustee_keys", (key_hash(event.n),)),
    ],
    e.TrusteeKeyOffered: lambda event: [_MEMBERS, ("offered_keys", (key_hash(event.n),))],
    e.VoterChanged: lambda event: [("roll", (event.election, event.voter))],
    e.CredentialIssued: lambda event: [
        ("roll", (event.election, event.voter)),
        ("credentials", (event.eid, event.voter)),
    ],
    e.CredentialUnused: lambda event: [
        ("claim_windows", (event.eid,)),
        *((table, (event.eid, ballot_id(event.bpk))) for table in ("unused_claims", "spent")),
    ],
    **dict.fromkeys((e.EpochEnded, e.BallotsPublished), lambda event: [("epochs", (event.election,))]),
    e.PrivateErased: lambda event: [_MEMBERS, ("boards", (event.election,))],
    e.BoardRejected: lambda event: [_MEMBERS, ("boards", (event.election,))],
    e.BoardAttested: lambda event: [
        _MEMBERS,
        ("board_attestations", (event.election, event.board, event.node)),
    ],
    **dict.fromkeys(
        (e.CountAttested, e.TallyAttested),
        lambda event: [_MEMBERS, ("attestations", (event.election, event.node))],
    ),
    e.TallyPublished: lambda event: [_MEMBERS, ("counts", (event.election, sha256(event.document).digest()))],
}
"""The other rows, besides the election, that the rule of an event needs."""

_RULES: Mapping[type[e.Event], Callable[[View, Any], str]] = {
    e.ElectionDrafted: _drafted,
    e.ElectionOpened: _opened,
    e.TrusteeKeyOffered: offer_problem,
    e.CredentialIssued: _issued,
    e.VotersAdded: _voters_added,
    e.VoterChanged: _voter_changed,
    e.TrusteeEnrolled: _enrolled,
    e.TrusteeWithdrawn: _withdrawn,
    e.TrusteeKeyReleased: _released,
    e.EpochEnded: _epoch_ended,
    e.PrivateErased: _erased,
    e.BallotsPublished: _published,
    e.TallyPublished: _tallied,
    e.BoardAttested: board_problem,
    e.BoardRejected: rejection_problem,
    e.CountAttested: count_problem,
    e.TallyAttested: count_problem,
}
"""What else is checked of an event, after its time."""

_TIMED: Mapping[type[e.Event], Callable[[View, Any, int], str]] = {
    e.ElectionStarted: _started,
    e.ElectionClosed: _closed,
    e.CredentialUnused: _claimed,
}
"""In place of `_RULES`, for the events whose rule needs the time of the entry."""
