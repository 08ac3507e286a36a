"""Attacks by insiders on paper ballots: who is ticked off, what is entered for them, and who confirms it."""

from dataclasses import replace
from hashlib import sha256

from msgspec.structs import replace as changed

from ballot.voting.definitions import document
from ballot.voting.paper import encode_paper, paper_digest
from tests.support.attacks.base import Attack, again, amended, edit, insert, inserted, said
from tests.world.election import ELECTION, ORGANISER, attestation
from tests.world.log import Draft, seal_drafts
from tests.world.paper import (
    BATCHES,
    SALT,
    VOTERS,
    batch,
    coded_paper_log,
    one_organiser_log,
    paper_log,
    unsealed_paper_log,
)

TICKED, UNTICKED = "PaperVotersTicked", "PaperVotersUnticked"
ENTERED, SEALED, CONFIRMED = "PaperBallotsEntered", "PaperBallotsSealed", "PaperBallotsConfirmed"
ONLINE, ON_PAPER, ABSENT = VOTERS[0].id, VOTERS[4].id, VOTERS[7].id
LIGHT, HEAVY = BATCHES
OTHER_BALLOTS = encode_paper([LIGHT, batch([VOTERS[6].id], [[0], [0]], weight=5)])


def on_paper(name, make, at=""):
    return Attack(name, lambda _: make(paper_log()), at)


def unsealed(name, make, at):
    return Attack(name, lambda _: make(unsealed_paper_log()), at)


def with_codes(name, make, at, log=coded_paper_log):
    return Attack(name, lambda _: make(log()), at)


def entered(*batches):
    return edit(ENTERED, document=encode_paper(batches))


def sealed(ballots):
    def make(log):
        digest = paper_digest(ballots, SALT)
        drafts = amended(log.drafts, SEALED, commitment=digest)
        return seal_drafts(amended(drafts, CONFIRMED, digest=digest, document=ballots))

    return make


def ticked_without_paper(log):
    return Draft(TICKED, {"election": ELECTION, "eid": log.eid, "by": ORGANISER, "voters": [VOTERS[4].id]})


def ticked_before_voting_online(log):
    return seal_drafts(inserted(log.drafts, log.find("ElectionOpened") + 1, [again(TICKED, voters=[ONLINE])(log)]))


def without_fields(kind, *names):
    def make(log):
        drafts, place = list(log.drafts), log.find(kind)
        public = {name: value for name, value in drafts[place].public.items() if name not in names}
        drafts[place] = replace(drafts[place], public=public)
        return seal_drafts(drafts)

    return make


def unsigned(kind):
    return without_fields(kind, "order")


def called_harmless(log):
    tally = document.decode(said(log, "TallyPublished")["document"])
    tally["paper"]["questions"][0]["could_change"] = False
    digest = sha256(made := document.encode(tally)).digest()
    drafts = amended(log.drafts, "TallyPublished", document=made)
    for node in (1, 2, 3):
        drafts = amended(
            drafts, "CountAttested", node - 1, digest=digest, signature=attestation(log.eid, node, made)[1]
        )
    return seal_drafts(drafts)


PAPER_ATTACKS = {
    "a member is ticked off in an election without paper": Attack(
        "PaperNotAllowed", insert("ElectionOpened", ticked_without_paper), TICKED
    ),
    "a stranger ticks a member off": on_paper("NotOnCommittee", edit(TICKED, by=b"x" * 16), TICKED),
    "somebody who is not on the roll is ticked off": on_paper("NotOnRoll", edit(TICKED, voters=[b"x" * 16]), TICKED),
    "a member who voted online is ticked off": on_paper(
        "IssuedTwice", insert(UNTICKED, again(TICKED, voters=[ONLINE])), TICKED
    ),
    "a member who is ticked off gets a credential": on_paper(
        "IssuedTwice", ticked_before_voting_online, "CredentialIssued"
    ),
    "one tick names a member twice": on_paper("TickedWrongly", edit(TICKED, voters=[ON_PAPER, ON_PAPER]), TICKED),
    "an online vote is taken back like a tick": on_paper("TickedWrongly", edit(UNTICKED, voters=[ONLINE]), UNTICKED),
    "a member is ticked off once the keys are released": on_paper(
        "PaperTooLate", insert("TrusteeKeyReleased", again(TICKED, voters=[ABSENT])), TICKED
    ),
    "paper ballots are entered before the close": unsealed("PaperTooLate", insert(UNTICKED, again(ENTERED)), ENTERED),
    "paper ballots are replaced once the keys are released": unsealed(
        "PaperTooLate", insert("TrusteeKeyReleased", again(ENTERED)), ENTERED
    ),
    "the paper ballots are no document": unsealed("MalformedPaper", edit(ENTERED, document=b"{}"), ENTERED),
    "there are more paper ballots than members": unsealed(
        "MalformedPaper", entered(LIGHT, changed(HEAVY, questions=LIGHT.questions)), ENTERED
    ),
    "a paper ballot marks an option twice": unsealed(
        "MalformedPaper", entered(LIGHT, batch([VOTERS[6].id], [[1], [0, 0]], weight=5)), ENTERED
    ),
    "a paper ballot is left out": unsealed("PaperDiffers", entered(LIGHT), ENTERED),
    "a paper ballot is entered twice in place of others": unsealed("PaperDiffers", entered(*[HEAVY] * 3), ENTERED),
    "a paper ballot is entered for a member who is not ticked off": unsealed(
        "PaperDiffers", entered(LIGHT, batch([ABSENT], [[1], []])), ENTERED
    ),
    "paper ballots get another weight": unsealed("PaperDiffers", entered(changed(LIGHT, weight=5), HEAVY), ENTERED),
    "paper ballots get another group": unsealed("PaperDiffers", entered(changed(LIGHT, group="A"), HEAVY), ENTERED),
    "paper ballots count without the second organiser": unsealed(
        "PaperNotConfirmed", edit(ENTERED, final=True), ENTERED
    ),
    "an organiser confirms her own paper ballots": unsealed(
        "PaperNotConfirmed", edit(CONFIRMED, by=ORGANISER), CONFIRMED
    ),
    "other paper ballots are confirmed than were entered": unsealed(
        "PaperNotConfirmed", edit(CONFIRMED, digest=bytes(32)), CONFIRMED
    ),
    "paper ballots are confirmed after another member was ticked off": unsealed(
        "PaperNotConfirmed", insert(ENTERED, again(TICKED, voters=[ABSENT])), CONFIRMED
    ),
    "paper ballots are sealed before the close": on_paper("PaperTooLate", insert(UNTICKED, again(SEALED)), SEALED),
    "a stranger seals paper ballots": on_paper("NotOnCommittee", edit(SEALED, by=b"x" * 16), SEALED),
    "an organiser confirms the paper ballots that she sealed": on_paper(
        "PaperNotConfirmed", edit(CONFIRMED, by=ORGANISER), CONFIRMED
    ),
    "other paper ballots are published than were sealed": on_paper(
        "PaperNotConfirmed", edit(CONFIRMED, document=OTHER_BALLOTS), CONFIRMED
    ),
    "a confirmation replaces paper ballots that are public": unsealed(
        "PaperNotConfirmed", edit(CONFIRMED, document=OTHER_BALLOTS), CONFIRMED
    ),
    "sealed paper ballots are confirmed and not published": on_paper(
        "PaperNotConfirmed", without_fields(CONFIRMED, "document", "salt"), CONFIRMED
    ),
    "an empty document is sealed": on_paper("PaperNotConfirmed", sealed(b""), CONFIRMED),
    "the sealed paper ballots are no document": on_paper("MalformedPaper", sealed(b"{}"), CONFIRMED),
    "a sealed paper ballot is left out": on_paper("PaperDiffers", sealed(encode_paper([LIGHT])), CONFIRMED),
    "sealed paper ballots are confirmed after another member was ticked off": on_paper(
        "PaperNotConfirmed", insert(SEALED, again(TICKED, voters=[ABSENT])), CONFIRMED
    ),
    "the result hides that paper ballots could change it": on_paper("TallyDiffers", called_harmless),
    "a member is ticked off without the code file": with_codes("OrderMissing", unsigned(TICKED), TICKED),
    "a tick is taken back without the code file": with_codes("OrderMissing", unsigned(UNTICKED), UNTICKED),
    "paper ballots are confirmed without the code file": with_codes("OrderMissing", unsigned(CONFIRMED), CONFIRMED),
    "other paper ballots are recorded than were signed": with_codes(
        "OrderSignature", entered(batch([ON_PAPER], [[0], []])), ENTERED, one_organiser_log
    ),
    "other paper ballots are sealed than were signed": with_codes(
        "OrderSignature", edit(SEALED, commitment=bytes(32)), SEALED
    ),
}
