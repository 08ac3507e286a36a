"""Attacks by insiders on who runs an election, and on how long it keeps its records."""

from tests.support.attacks.base import Attack, again, amended, insert, inserted
from tests.world.election import ELECTION, ORGANISER
from tests.world.log import Draft, seal_drafts
from tests.world.meeting import meeting_log

HELPER, ADMIN = b"h" * 16, b"a" * 16
DRAFTED, OPENED = "ElectionDrafted", "ElectionOpened"


def seated(organisers=(), observers=()):
    fields = {"election": ELECTION, "organisers": list(organisers), "observers": list(observers)}
    return Draft("CommitteeChanged", fields)


def role(kind, user, name):
    return Draft(kind, {"user": user, "role": name, "by": b""})


def kept(until_us):
    return Draft("RecordsKept", {"election": ELECTION, "until_us": until_us})


def voters_erased(by=ORGANISER):
    return Draft("VotersErased", {"election": ELECTION, "by": by})


def closed_by_an_observer(log):
    drafts = amended(log.drafts, "ElectionClosed", by=HELPER)
    return seal_drafts(inserted(drafts, log.find(OPENED) + 1, [seated(observers=[HELPER])]))


OBSERVER_ADDS = again("VotersAdded", voters=[[b"n" * 16, 1]], actor=HELPER)
AMENDED = Draft("ElectionAmended", {"election": ELECTION, "actor": HELPER}, b"{}")
SUCCESSOR = role("RoleGranted", HELPER, "organiser")
HANDED_OVER = Draft("ElectionHandedOver", {"election": ELECTION, "organiser": HELPER, "by": ADMIN})
FORMER_ADMIN = role("RoleGranted", ADMIN, "admin"), role("RoleWithdrawn", ADMIN, "admin")

COMMITTEE_ATTACKS = {
    "an observer closes an election before its time": Attack("ClosedTooEarly", closed_by_an_observer),
    "an observer adds a voter": Attack(
        "NotOnCommittee", insert(DRAFTED, seated(observers=[HELPER]), OBSERVER_ADDS), "VotersAdded"
    ),
    "a dismissed organiser changes the draft": Attack(
        "NotOnCommittee", insert(DRAFTED, seated([HELPER]), seated(), AMENDED), "ElectionAmended"
    ),
    "a file is stored for an election that is open": Attack(
        "ChangedAfterFreeze",
        insert(OPENED, Draft("AttachmentStored", {"election": ELECTION, "file": bytes(32), "part": 0}, b"%PDF-")),
        "AttachmentStored",
    ),
    "the voters of an open election are erased": Attack(
        "ErasedTooEarly", insert(OPENED, voters_erased()), "VotersErased"
    ),
    "the voters are erased while the records are kept": Attack(
        "ErasedTooEarly", insert("TallyPublished", kept(2**52), voters_erased()), "VotersErased"
    ),
    "the voters are erased by a further organiser": Attack(
        "NotOnCommittee", insert("TallyPublished", seated([HELPER]), voters_erased(HELPER)), "VotersErased"
    ),
    "somebody is organiser and observer at once": Attack("SeatedTwice", insert(DRAFTED, seated([HELPER], [HELPER]))),
    "an election is handed over by somebody who is no admin": Attack(
        "HandedOverWrongly", insert(OPENED, SUCCESSOR, HANDED_OVER)
    ),
    "a vote is handed over without its meeting": Attack(
        "HandedOverWrongly",
        lambda _: insert(OPENED, SUCCESSOR, FORMER_ADMIN[0], HANDED_OVER)(meeting_log()),
        "ElectionHandedOver",
    ),
    "an election is handed over by an admin who lost the role": Attack(
        "HandedOverWrongly", insert(OPENED, SUCCESSOR, *FORMER_ADMIN, HANDED_OVER)
    ),
    "the records of an open election are kept for a shorter time": Attack(
        "RetentionShortened", insert(OPENED, kept(2**55), kept(2**54))
    ),
}
