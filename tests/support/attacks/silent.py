"""What leaves no trace in the public record. Each is in docs/reference/security-audit.md, and passes the audit.

Where an attack becomes detectable, its test here fails: then it moves to the others, and the page is corrected.
"""

from typing import Any

from ballot.replay.export.records import Record
from ballot.voting.choice import encode_choice
from tests.support.attacks.base import (
    Drafts,
    Make,
    again,
    boarded,
    edit,
    find,
    insert,
    inserted,
    one_less,
    recounted,
    sealed_oddly,
    without,
)
from tests.support.attacks.file import made_up
from tests.support.attacks.voters import frozen, with_leaf
from tests.world.election import ANSWERS, ELECTION, ORGANISER, VOTERS, ElectionLog, make_body, make_credential
from tests.world.log import Draft, seal_drafts


def one_more(log: ElectionLog) -> Drafts:
    """The registrar makes a credential for the last voter's ballot key, casts a ballot with it, and all is counted."""
    credential = make_credential(log.eid, VOTERS[4])[2]
    bodies = [*log.bodies, make_body(log.definition, log.eid, VOTERS[4], credential, encode_choice(ANSWERS[1]))]
    return recounted(log, boarded(log, bodies), bodies)


def issued_for_silent(log: ElectionLog) -> list[Record]:
    """Voter 4 never came. Insiders ask for a credential in their name, and cast."""
    blinded, blind_sig, _ = make_credential(log.eid, VOTERS[4])
    issue = again("CredentialIssued", 0, voter=VOTERS[4].id, blinded=blinded, blind_sig=blind_sig)(log)
    drafts = one_more(log)
    return seal_drafts(inserted(drafts, find(drafts, "CredentialIssued"), [issue]))


def voted_for_silent(log: ElectionLog) -> list[Record]:
    """Voter 3 asked for a credential and was never heard of again: the registrar votes with one of its own making."""
    return seal_drafts(draft for draft in one_more(log) if draft.kind != "CredentialUnused")


def cast_dropped(log: ElectionLog) -> list[Record]:
    """A node takes a cast and never submits it."""
    return seal_drafts(recounted(log, boarded(log, log.bodies[:2]), log.bodies[:2]))


MAIL: dict[str, Any] = {"election": ELECTION, "kind": "invitation"}
MAILED = {"sent": 5, "bounced": 0, "deferred": 0, "unknown": 0, "command": b"m" * 16, "claim": bytes(16), "final": True}

SILENT: dict[str, Make] = {
    "a credential is issued to insiders in the name of a silent voter": issued_for_silent,
    "the registrar votes for a silent credential holder": voted_for_silent,
    "a cast is swallowed before it is recorded": cast_dropped,
    "a claim is swallowed before it is recorded": without("CredentialUnused"),
    "an older state of the log is shown": lambda log: seal_drafts(log.drafts[: log.find("ElectionClosed")]),
    "a dissenting attestation is swallowed": one_less("TallyAttested", 2),
    "the roll names an address of the insiders": frozen(with_leaf(VOTERS[0].id, instead=VOTERS[0].leaf)),
    "the clocks of the leader and of those who sign are wrong": lambda log: sealed_oddly(
        log.drafts, 20, 1, 3_600_000_000
    ),
    "a role is granted to a friend": insert("RoleGranted", again("RoleGranted", user=VOTERS[0].id, by=VOTERS[1].id)),
    "mails are reported that were not sent": insert(
        "ElectionOpened",
        Draft("MailOrdered", MAIL | {"round": 1}),
        Draft("MailClaimed", MAIL | {"round": 1, "count": 5, "first": 0, "last": True, "command": bytes(16)}),
        Draft("MailReported", MAIL | MAILED),
    ),
    "the organiser closes when it suits them": edit("ElectionClosed", by=ORGANISER),
    "the whole ledger is made up, and no genesis is pinned": made_up,
}
