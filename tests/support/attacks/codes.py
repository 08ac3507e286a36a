"""Attacks on an election with voting codes by whoever has every key but those of the code file, and honest logs."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ballot.ledger.format.proof import root_of
from ballot.ledger.format.recovery import KIND as RECOVERED
from ballot.ledger.format.recovery import plan
from ballot.replay.export.records import CheckpointRecord, EndRecord, EntryRecord, Record
from ballot.voting import codes, orders
from ballot.voting.election.ordering import ABANDONED_US, AFTER_RECOVERY_US
from tests.support.attacks.base import Attack, Drafts, amended, find, redefined
from tests.support.attacks.corrections import given_up, late, lost, then
from tests.world.coded import CLOSES_US, DAY_US, KEY, LATE, REPLACED, VOTERS, coded_log, order_for, peaks_of, voter_key
from tests.world.election import ELECTION
from tests.world.log import START_US, STEP_US, Draft, Log, members, seal_drafts

THIEF = codes.organiser_key(b"t" * 32)
ABSENT = VOTERS[4].id
STRANGER = b"a stranger......"


def until(kind: str, number: int = -1, way: Any = "code") -> Drafts:
    return coded_log(way).drafts[: coded_log(way).find(kind, number) + 1]


def but(drafts: Drafts, **changes: Any) -> Drafts:
    """The last event says something else, or without a value nothing."""
    said = {name: value for name, value in (drafts[-1].public | changes).items() if value is not None}
    return [*drafts[:-1], replace(drafts[-1], public=said)]


def ordered(drafts: Drafts, act: orders.Act, **changes: Any) -> Drafts:
    """The last event has an order for this act."""
    return but(drafts, order=order_for(drafts[:-1], act, **changes))


def again(drafts: Drafts, kind: str, number: int = 0) -> Drafts:
    return [*drafts, drafts[find(drafts, kind, number)]]


def without(drafts: Drafts, kind: str) -> Drafts:
    return [draft for draft in drafts if draft.kind != kind]


def running() -> Drafts:
    return until("CodesGiven")


def new_code(drafts: Drafts, voter: bytes, key: bytes, replaced: int = 1) -> Drafts:
    """The organiser orders it."""
    keys = [(voter, key)]
    return ordered(then(drafts, "CodesGiven", keys=keys, replaced=replaced), orders.giving_codes(keys))


def requested(number: int, key: Any, election: bytes = ELECTION) -> Drafts:
    drafts = until("CredentialIssued", number)
    said = drafts[-1].public
    return but(drafts, signature=key.sign(codes.request_message(election, said["eid"], said["voter"], said["blinded"])))


def slipped_in(draft: Draft) -> Drafts:
    """One more event right before the roll is frozen."""
    *before, frozen, opened = until("ElectionOpened")
    return [*before, draft, frozen, opened]


SWAPPED = Draft("CodesGiven", {"election": ELECTION, "eid": b"", "keys": [(ABSENT, THIEF.public)], "replaced": 1})
SMUGGLED = Draft("VotersAdded", {"election": ELECTION, "voters": [(STRANGER, 1)], "keys": [THIEF.public]})


def in_parts(*between: Draft) -> Drafts:
    """The roll is listed in two parts."""
    *before, frozen, opened = until("ElectionOpened")
    first, last = frozen.public["leaves"][:3], frozen.public["leaves"][3:]
    listed = Draft("RollListed", {"election": ELECTION, "first": 0, "leaves": first, "peaks": peaks_of(first)})
    return [*before, listed, *between, frozen.but(leaves=last), opened]


def unchecked() -> Drafts:
    drafts = until("ElectionOpened")
    return [*but(drafts[:-1], peaks=None), drafts[-1]]


def other_leaves() -> Drafts:
    """The leaves are those of the voters as they are now, and the root is the one that the organiser signed."""
    drafts = slipped_in(SWAPPED)
    leaves = [leaf.replace(voter_key(ABSENT).public, THIEF.public) for leaf in drafts[-2].public["leaves"]]
    assert root_of(leaves) != drafts[-2].public["root"]
    return amended(drafts, "RollFrozen", leaves=leaves, peaks=peaks_of(leaves))


def keyless() -> Drafts:
    """The organiser adds a voter without a code, and a server takes that voter's credential."""
    added = Draft("VotersAdded", {"election": ELECTION, "voters": [(STRANGER, 1)]})
    drafts = ordered([*running(), added], orders.adding([(STRANGER, 1, "", b"")]))
    return but([*drafts, until("CredentialIssued")[-1]], voter=STRANGER, signature=None)


def abandoned() -> Drafts:
    return given_up(lost(until("PrivateErased"), 1, 3))


def cancelled_after_recovery(late_us: int, **fields: bool) -> list[Record]:
    """Only node 1 is left, and signs from then on."""
    log, size = Log(running()), len(running())
    log.term = 2
    log.append(RECOVERED, plan(members(), 1, last=size, committed=size, checkpoint=0, evidence=b"").to_fields())
    log.late_us = late_us
    log.add(then(running(), "ElectionCancelled", **fields)[-1])
    entries: list[Record] = [EntryRecord(entry.header, entry.public) for entry in log.entries]
    return [*entries, CheckpointRecord(log.note(signers=[1])), EndRecord(len(entries), len(entries))]


def closed_on_time() -> list[Record]:
    closed_us = START_US + (len(running()) + 1) * STEP_US + 2 * DAY_US
    return late(then(running(), "ElectionClosed", by=b"", casts=0, claims_until_us=closed_us + 60_000_000), 2 * DAY_US)


def honest() -> dict[str, list[Record]]:
    taken_back = ordered(then(until("ElectionOpened"), "OpeningTakenBack"), orders.REDRAFTING)
    reopened = [*taken_back, *until("ElectionOpened")[-2:]]
    return {
        **{f"an election with the way {way}": coded_log(way).records() for way in ("mail", "code", "both")},
        "a checked roll in parts": seal_drafts(in_parts()),
        "cancelled by order": seal_drafts(ordered(then(running(), "ElectionCancelled"), orders.CANCELLING)),
        "opened again by order": seal_drafts(ordered(reopened, orders.opening(coded_log().eid))),
        "given up by order": seal_drafts(ordered(abandoned(), orders.giving_up("The keys are lost."))),
        "closed on time without the code file": closed_on_time(),
        "given up after a year without the code file": late(abandoned(), ABANDONED_US + 3 * DAY_US),
        "cancelled after a recovery without the code file": cancelled_after_recovery(0),
        "cancelled late by the recovered node itself": cancelled_after_recovery(AFTER_RECOVERY_US, restored=True),
    }


def forged(name: str, at: str, make: Callable[[], Drafts], late_us: int = 0) -> Attack:
    return Attack(name, lambda _: late(make(), late_us), at)


def unordered(kind: str, way: str = "code") -> Attack:
    return forged("OrderMissing", kind, lambda: but(until(kind, way=way), order=None))


def altered(kind: str, **changes: Any) -> Attack:
    return forged("OrderSignature", kind, lambda: but(until(kind), **changes))


def reopened(**changes: Any) -> Attack:
    return forged("OrderSignature", "ElectionOpened", lambda: redefined(coded_log(), **changes))


def swapped(**changes: Any) -> Attack:
    """The opening needs no order of the organiser's any more. Only whoever knows the fingerprint can tell."""

    def make(_: object) -> list[Record]:
        drafts = redefined(coded_log("mail"), **changes)
        return seal_drafts(ordered(drafts, orders.opening(drafts[-1].public["eid"]), key=THIEF) if changes else drafts)

    fingerprint = codes.fingerprint(KEY.public, "code")
    return Attack("OrganiserKeyDiffers", make, "ElectionOpened", pinned=True, fingerprints=frozenset({fingerprint}))


CODE_ATTACKS: dict[str, Attack] = {
    "an election with codes is opened without an order": unordered("ElectionOpened"),
    "it is opened with another title than was signed": reopened(title="Another"),
    "it is opened with another closing time than was signed": reopened(closes_us=CLOSES_US - 1),
    "it is opened with another organiser's key": swapped(way="code", organiser_key=THIEF.public.hex()),
    "it is opened with the way mail": swapped(),
    "a key is swapped in the draft, behind the signed roll": forged(
        "RollDiffers", "RollFrozen", lambda: slipped_in(SWAPPED)
    ),
    "a voter is added in the draft, behind the signed roll": forged(
        "RollRootDiffers", "RollFrozen", lambda: slipped_in(SMUGGLED)
    ),
    "a key is swapped after its leaf was checked": forged("RollDiffers", "RollFrozen", lambda: in_parts(SWAPPED)),
    "the checked leaves are not those of the signed root": forged("RollRootDiffers", "RollFrozen", other_leaves),
    "the peaks are not those of the leaves": forged(
        "RollRootDiffers", "RollListed", lambda: amended(in_parts(), "RollListed", peaks=bytes(64))
    ),
    "the signed roll is not checked": forged("RollNotChecked", "ElectionOpened", unchecked),
    "it is started early without an order": unordered("ElectionStartedEarly"),
    "it goes back to a draft without an order": forged(
        "OrderMissing", "OpeningTakenBack", lambda: then(until("ElectionOpened"), "OpeningTakenBack")
    ),
    "its deadline is moved without an order": unordered("DeadlineMoved"),
    "its deadline is moved further than was ordered": altered("DeadlineMoved", closes_us=CLOSES_US + DAY_US),
    "a notice is shown without an order": unordered("NoticeShown"),
    "another notice is shown than was ordered": altered("NoticeShown", text="Ada withdraws."),
    "a late voter is added without an order": unordered("VotersAdded"),
    "a late voter gets another key than was ordered": altered("VotersAdded", keys=[THIEF.public]),
    "a voter is taken off without an order": forged(
        "OrderMissing", "VoterChanged", lambda: but(until("VoterChanged", 0), order=None)
    ),
    "a voter is put back into another group than was ordered": altered("VoterChanged", group="Board"),
    "a code is replaced without an order": unordered("CodesGiven"),
    "a code is replaced by another than was ordered": altered("CodesGiven", keys=[(REPLACED, THIEF.public)]),
    "with the way mail a code is added without an order": unordered("VotersAdded", "mail"),
    "with the way mail a code is replaced without an order": unordered("CodesGiven", "mail"),
    "it is closed early without an order": unordered("ElectionClosed"),
    "it is cancelled without an order": forged(
        "OrderMissing", "ElectionCancelled", lambda: then(running(), "ElectionCancelled")
    ),
    "it is cancelled without an order long after a recovery": Attack(
        "OrderMissing", lambda _: cancelled_after_recovery(AFTER_RECOVERY_US), "ElectionCancelled"
    ),
    "a restore that never happened cancels it without an order": forged(
        "OrderMissing", "ElectionCancelled", lambda: then(running(), "ElectionCancelled", restored=True)
    ),
    "it is given up without an order": forged("OrderMissing", "ElectionGivenUp", abandoned),
    "an order to close is used to cancel": forged(
        "OrderSignature", "ElectionCancelled", lambda: ordered(then(running(), "ElectionCancelled"), orders.CLOSING)
    ),
    "an order is signed by another key": forged(
        "OrderSignature", "ElectionClosed", lambda: ordered(until("ElectionClosed"), orders.CLOSING, key=THIEF)
    ),
    "an order is of another election": forged(
        "OrderSignature", "ElectionClosed", lambda: ordered(until("ElectionClosed"), orders.CLOSING, election=LATE)
    ),
    "an order is repeated": forged("OrderOutOfTurn", "VoterChanged", lambda: again(running(), "VoterChanged")),
    "an order is skipped": forged(
        "OrderOutOfTurn", "NoticeShown", lambda: without(until("NoticeShown"), "DeadlineMoved")
    ),
    "an order follows another one than its signer saw": forged(
        "OrderOutOfTurn",
        "NoticeShown",
        lambda: [
            *ordered(until("DeadlineMoved"), orders.extending(CLOSES_US + 1), now_us=CLOSES_US),
            until("NoticeShown")[-1],
        ],
    ),
    "an order is kept back for later": forged("OrderExpired", "CodesGiven", running, orders.LASTS_US),
    "a code is replaced after its credential was issued": forged(
        "CodeGivenTooLate", "", lambda: new_code(until("CredentialIssued"), REPLACED, THIEF.public)
    ),
    "a replaced code is called an added one": forged("CodeGivenWrongly", "", lambda: but(running(), replaced=0)),
    "a code is given to somebody who is not on the roll": forged(
        "CodeGivenWrongly", "", lambda: new_code(running(), STRANGER, THIEF.public, 0)
    ),
    "a code that has ended comes back": forged(
        "KeyReused", "CodesGiven", lambda: new_code(running(), REPLACED, voter_key(REPLACED).public)
    ),
    "two voters have one code": forged(
        "KeyReused", "CodesGiven", lambda: new_code(running(), REPLACED, voter_key(ABSENT).public)
    ),
    "a voter's key is of small order": forged("WeakKey", "CodesGiven", lambda: new_code(running(), ABSENT, bytes(32))),
    "a credential is issued without the voter's signature": forged(
        "RequestSignature", "", lambda: but(until("CredentialIssued"), signature=None)
    ),
    "with the way mail a credential is issued without the voter's code": forged(
        "RequestSignature", "", lambda: but(until("CredentialIssued", way="mail"), signature=None)
    ),
    "a credential is issued to a voter who has no code": forged("RequestSignature", "", keyless),
    "a signed request is used for another ballot key": forged(
        "RequestSignature", "", lambda: but(until("CredentialIssued"), blinded=bytes(384))
    ),
    "a request is signed with a code that has ended": forged(
        "RequestSignature", "", lambda: requested(1, voter_key(REPLACED))
    ),
    "a request is signed for another election": forged(
        "RequestSignature", "", lambda: requested(0, voter_key(VOTERS[0].id), LATE)
    ),
}
