"""Attacks by insiders on a meeting's guests, on who may not vote, on instructions, and on annulled votes."""

from typing import Any

import msgspec

from ballot.replay.export.records import Record
from ballot.voting.definitions import document
from ballot.voting.definitions.meeting import Census, Excluded, Guest, encode_census
from tests.support.attacks.base import (
    Attack,
    Sealed,
    again,
    amended,
    defined,
    edit,
    forge,
    insert,
    redefined,
    said,
    without,
)
from tests.support.attacks.count import told
from tests.support.attacks.meetings import ENDED, LOST
from tests.world.election import ELECTION, ElectionLog
from tests.world.guests import ANN, BARRED, GUEST, GUEST_KEY, STATED, guest_log
from tests.world.log import Draft, seal_drafts
from tests.world.meeting import CENSUS, MEETING, PRESENT, SHARES, heads_log

BOB, STRANGER = PRESENT[1].voter, b"x" * 16


def attack(name: str, make: Sealed, at: str) -> Attack:
    return Attack(name, lambda _: make(guest_log()), at)


def by_heads(name: str, make: Sealed, at: str) -> Attack:
    return Attack(name, lambda _: make(heads_log()), at)


def weights_dropped_in_secret(log: ElectionLog) -> list[Record]:
    stated = msgspec.structs.replace(log.definition.meeting, entitled=msgspec.UNSET)
    return defined(meeting=msgspec.to_builtins(stated))(log)


def meeting_with(**changes: Any) -> dict[str, Any]:
    stated: dict[str, Any] = msgspec.to_builtins(msgspec.structs.replace(STATED, **changes))
    return stated


def excluding(person: Excluded) -> Sealed:
    """Log and definition agree that this person may not vote."""

    def make(log: ElectionLog) -> list[Record]:
        drafts = redefined(log, meeting=meeting_with(excluded=[person]))
        return seal_drafts(amended(drafts, "ExclusionChanged", voter=bytes.fromhex(person.id)))

    return make


def guest_on_the_roll(log: ElectionLog) -> list[Record]:
    at, marked = log.find("RollFrozen"), again("GuestMarked", voter=BOB)(log)
    drafts = amended(log.drafts, "RollCalled", census=encode_census([Census("", 1, 0, 5), *CENSUS[1:]]))
    return seal_drafts([*drafts[:at], marked, *drafts[at:]])


def heads_passed_over(log: ElectionLog) -> list[Record]:
    count = document.decode(said(log, "TallyPublished")["document"])
    del count["questions"][2]["heads"]
    return seal_drafts(told(log, count))


def before_the_annulment(draft: Draft) -> Sealed:
    return lambda log: seal_drafts([*log.drafts[:-1], draft, log.drafts[-1]])


def annulled_while_open(log: ElectionLog) -> list[Record]:
    return seal_drafts([*log.drafts[: log.find("ElectionOpened") + 1], log.drafts[-1]])


def withdrawals_annulled(log):
    annulment = said(log, "VoteAnnulled")
    return Draft("WithdrawalsAnnulled", {name: annulment[name] for name in ("election", "eid", "by")})


def abandoned_unasked(log: ElectionLog) -> list[Record]:
    abandoned = Draft("CountAbandoned", {"election": ELECTION, "eid": said(log, "ElectionClosed")["eid"]})
    return seal_drafts([*log.drafts[: log.find("ElectionClosed") + 1], abandoned])


def instructions_without_the_code(log: ElectionLog) -> list[Record]:
    at = log.find("ProxyGiven")
    coded = Draft("CodesGiven", {"election": MEETING, "eid": b"", "keys": [(ANN, GUEST_KEY.public)], "replaced": 0})
    return seal_drafts([*log.drafts[:at], coded, *log.drafts[at : at + 2]])


GUEST_ATTACKS: dict[str, Attack] = {
    "a stranger is marked as a guest": attack("GuestWrongly", edit("GuestMarked", voter=STRANGER), "GuestMarked"),
    "a member who gave a proxy becomes a guest": attack(
        "GuestWrongly", insert("ProxyGiven", again("GuestMarked", voter=ANN)), "GuestMarked"
    ),
    "a guest is marked after the code file was lost": attack(
        "AfterCodeFileLost", insert("MeetingBegan", LOST, again("GuestMarked", voter=BOB)), "GuestMarked"
    ),
    "a guest gives a proxy": attack("ProxyWrongly", edit("ProxyGiven", voter=GUEST.voter, holder=BOB), "ProxyGiven"),
    "a guest is on a vote's roll": attack("StrangerOnRoll", guest_on_the_roll, "RollCalled"),
    "a guest is counted as a member": attack(
        "MeetingDiffers", edit("RollCalled", census=encode_census([Census("", 1, 0, 7), *CENSUS[1:]])), "RollCalled"
    ),
    "a definition gives a guest another key": attack(
        "MeetingDiffers", defined(meeting=meeting_with(guests=[Guest(GUEST.voter.hex(), "")])), "ElectionOpened"
    ),
    "a definition names a guest twice": attack(
        "MalformedDefinition", defined(meeting=meeting_with(guests=[*(STATED.guests or ())] * 2)), "ElectionOpened"
    ),
    "a guest's request is not signed with their code": attack(
        "RequestSignature", forge("CredentialIssued", "signature"), "CredentialIssued"
    ),
    "a stranger is excluded": attack("ExcludedWrongly", edit("ExclusionChanged", voter=STRANGER), "ExclusionChanged"),
    "a member is excluded twice": attack(
        "ExcludedWrongly", insert("ExclusionChanged", again("ExclusionChanged")), "ExclusionChanged"
    ),
    "a member is excluded from a whole meeting": attack(
        "ExcludedWrongly", edit("ExclusionChanged", election=MEETING), "ExclusionChanged"
    ),
    "a member is excluded from an open vote": attack(
        "ChangedAfterFreeze", insert("ElectionOpened", again("ExclusionChanged", voter=BOB)), "ExclusionChanged"
    ),
    "a definition excludes a member unasked": attack("ExcludedWrongly", without("ExclusionChanged"), "ElectionOpened"),
    "a definition leaves an exclusion out": attack(
        "ExcludedWrongly", defined(meeting=meeting_with(excluded=msgspec.UNSET)), "ElectionOpened"
    ),
    "a definition misstates the weight of somebody excluded": attack(
        "ExcludedWrongly", excluding(Excluded(BARRED.voter.hex(), BARRED.group, 2, 0)), "ElectionOpened"
    ),
    "an excluded member is on the roll": attack(
        "ExcludedOnRoll", excluding(Excluded(BOB.hex(), "", 1, 0)), "ElectionOpened"
    ),
    "a double majority is counted by weight alone": attack("TallyDiffers", heads_passed_over, "TallyPublished"),
    "a vote by shares gives everybody one vote": attack(
        "MalformedDefinition", defined(meeting=meeting_with(entitled=SHARES)), "ElectionOpened"
    ),
    "a definition does not say that its roll has no weights": by_heads(
        "MeetingDiffers", weights_dropped_in_secret, "ElectionOpened"
    ),
    "a vote by heads misstates the shares that are present": by_heads(
        "MeetingDiffers", edit("RollCalled", entitled=encode_census(SHARES[:1])), "RollCalled"
    ),
    "instructions are for somebody who holds no proxy": attack(
        "ProxyWrongly", edit("HolderInstructed", holder=BOB), "HolderInstructed"
    ),
    "a stranger passes instructions on": attack(
        "NotOnCommittee", edit("HolderInstructed", by=STRANGER), "HolderInstructed"
    ),
    "instructions lack the signature of the member's code": attack(
        "ProxySignature", instructions_without_the_code, "HolderInstructed"
    ),
    "instructions have a false signature": attack(
        "ProxySignature", edit("HolderInstructed", signer=GUEST.key, signature=bytes(64)), "HolderInstructed"
    ),
    "answers are for somebody who holds no proxy": attack(
        "ProxyWrongly", edit("ProxyDirected", holder=BOB), "ProxyDirected"
    ),
    "answers have a false signature": attack(
        "ProxySignature", edit("ProxyDirected", signer=GUEST.key, signature=bytes(64)), "ProxyDirected"
    ),
    "answers to contests are for somebody who holds no proxy": attack(
        "ProxyWrongly", edit("ContestsDirected", holder=BOB), "ContestsDirected"
    ),
    "answers to contests have a false signature": attack(
        "ProxySignature", edit("ContestsDirected", signer=GUEST.key, signature=bytes(64)), "ContestsDirected"
    ),
    "a stranger names the holder of a meeting's proxies": attack(
        "NotOnCommittee", edit("HolderNamed", by=STRANGER), "HolderNamed"
    ),
    "a vote has a named holder of its own": attack(
        "HolderNamedWrongly", edit("HolderNamed", election=ELECTION), "HolderNamed"
    ),
    "another member agrees in place of the named holder": attack(
        "HolderNamedWrongly", edit("HolderAgreed", voter=BOB), "HolderAgreed"
    ),
    "a holder agrees after she was released": attack(
        "HolderNamedWrongly", insert("HolderReleased", again("HolderAgreed")), "HolderAgreed"
    ),
    "a stranger releases the named holder": attack(
        "NotOnCommittee", edit("HolderReleased", by=STRANGER), "HolderReleased"
    ),
    "a vote has an agenda of its own": attack(
        "UnknownMeeting", edit("AgendaWritten", election=ELECTION), "AgendaWritten"
    ),
    "a vote is annulled without a reason": attack("AnnulledWrongly", edit("VoteAnnulled", reason=""), "VoteAnnulled"),
    "withdrawals are annulled after their vote": attack(
        "AnnulledWrongly", insert("VoteAnnulled", withdrawals_annulled), "WithdrawalsAnnulled"
    ),
    "a stranger annuls a vote": attack("AnnulledWrongly", edit("VoteAnnulled", by=STRANGER), "VoteAnnulled"),
    "a vote is annulled twice": attack(
        "AnnulledWrongly", insert("VoteAnnulled", again("VoteAnnulled")), "VoteAnnulled"
    ),
    "a vote is annulled while it is open": attack("AnnulledWrongly", annulled_while_open, "VoteAnnulled"),
    "a vote is annulled after its meeting": attack("OutsideMeeting", before_the_annulment(ENDED), "VoteAnnulled"),
    "a count is abandoned without an annulment": attack("AnnulledWrongly", abandoned_unasked, "CountAbandoned"),
    "an annulment has a false order": attack("OrderSignature", edit("VoteAnnulled", order=bytes(112)), "VoteAnnulled"),
}
