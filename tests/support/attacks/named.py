"""Attacks by insiders on a named vote: who commits to a ballot, and what is published for them."""

from dataclasses import replace
from hashlib import sha256

from msgspec.structs import replace as changed

from ballot.voting.commands import CastNamedBallot
from ballot.voting.definitions import document
from ballot.voting.election.giving_up import PATIENCE_US
from tests.support.attacks.base import (
    Attack,
    again,
    amended,
    defined,
    edit,
    forge,
    insert,
    inserted,
    said,
    sealed_oddly,
)
from tests.world.election import ELECTION, ORGANISER, attestation
from tests.world.log import Draft, seal_drafts
from tests.world.named import VOTERS, NamedLog, ballot_of, coded_named_log, named_log

CAST, PUBLISHED = "NamedBallotCast", "NamedBallotsPublished"
ABSENT = VOTERS[4].id


def named(name, make, at=""):
    return Attack(name, lambda _: make(named_log()), at)


def with_codes(name, make, at=CAST):
    return Attack(name, lambda _: make(coded_named_log()), at)


def first_pair(log):
    return said(log, PUBLISHED)["ballots"][0]


def changed_vote(log):
    return [[first_pair(log)[0], ballot_of(first_pair(log)[0], [[2], []])]]


def recounted(log, ballots):
    made = log.count(ballots)
    drafts = amended(log.drafts, "TallyPublished", document=made)
    for node in (1, 2, 3):
        digest, signature = attestation(log.eid, node, made)
        drafts = amended(drafts, "CountAttested", node - 1, digest=digest, signature=signature)
    return drafts


def miscounted(log):
    return seal_drafts(recounted(log, dict(list(log.ballots.items())[1:])))


def with_trustee(log):
    invited = Draft("TrusteeInvited", {"election": ELECTION, "user": b"t" * 16, "name": "Tess"})
    return seal_drafts(inserted(log.drafts, log.find("RollFrozen"), [invited]))


def secret_draft(log):
    """The draft that the organiser saved names no scheme."""
    words = document.encode({name: value for name, value in document.decode(log.draft).items() if name != "scheme"})
    drafts, drafted = amended(log.drafts, "ElectionOpened", draft=words), log.find("ElectionDrafted")
    drafts[drafted] = replace(drafts[drafted], private=words)
    return drafts


def without_class(_):
    """The opening lacks the class of a voter, who then votes."""

    class Narrow(NamedLog):
        def _definition(self, root):
            whole = super()._definition(root)
            return changed(whole, classes=whole.classes[:-1])

        def carry_out(self, command):
            if isinstance(command, CastNamedBallot):
                public = {"election": ELECTION, "eid": self.eid, "voter": command.voter}
                return self.add(Draft(CAST, public | {"digest": sha256(command.ballot).digest()}))
            return super().carry_out(command)

    return Narrow(until_closed=True).records()


def published_early(_):
    class Waiting(NamedLog):
        def _definition(self, root):
            return changed(super()._definition(root), counts_us=0)

    log = Waiting(until_closed=True)
    pairs = [list(pair) for pair in log.ballots.items()]
    log.add(Draft(PUBLISHED, {"election": ELECTION, "eid": log.eid, "ballots": pairs, "last": True}))
    return log.records()


def unsigned(log):
    drafts, place = list(log.drafts), log.find(CAST)
    public = {name: value for name, value in drafts[place].public.items() if name != "signature"}
    drafts[place] = replace(drafts[place], public=public)
    return seal_drafts(drafts)


def given_up(after, late_us):
    def make(log):
        fields = {"election": ELECTION, "eid": log.eid, "by": ORGANISER, "missing": [], "reason": "A ballot is lost."}
        drafts = [*log.drafts[: log.find(after, -1) + 1], Draft("ElectionGivenUp", fields)]
        return sealed_oddly(drafts, len(drafts), 1, late_us)

    return make


def honest():
    log = named_log()
    voter = VOTERS[0].id
    ballots = log.ballots | {voter: b"no ballot"}
    drafts = amended(recounted(log, ballots), CAST, digest=sha256(ballots[voter]).digest())
    pairs = [list(pair) for pair in sorted(ballots.items())]
    drafts = amended(amended(drafts, PUBLISHED, 0, ballots=pairs[:2]), PUBLISHED, 1, ballots=pairs[2:])
    return {
        "a named vote": log.records(),
        "a named vote with codes and a proxy": coded_named_log().records(),
        "a named vote with an invalid ballot": seal_drafts(drafts),
        "a named vote whose ballots never came": given_up("ElectionClosed", PATIENCE_US)(log),
    }


NAMED_ATTACKS = {
    "a named vote opens although trustees are invited": named("TrusteesDiffer", with_trustee, "ElectionOpened"),
    "a named vote has no classes": named("MalformedDefinition", defined(classes=[]), "ElectionOpened"),
    "a secret vote opens as a named one": Attack(
        "DraftDiffers", lambda _: seal_drafts(secret_draft(named_log())), "ElectionOpened"
    ),
    "a named ballot is cast in a secret election": Attack(
        "WrongElection",
        insert("ElectionOpened", lambda log: again(CAST, eid=log.eid)(named_log())),
        CAST,
    ),
    "a stranger casts a named ballot": named("NotOnRoll", edit(CAST, voter=b"x" * 16), CAST),
    "a voter casts two named ballots": named("IssuedTwice", insert(CAST, again(CAST, digest=bytes(32))), CAST),
    "a named ballot is cast after the close": named(
        "CastOutsideElection", insert("ElectionClosed", again(CAST, voter=ABSENT)), CAST
    ),
    "a named ballot has a weight that the definition lacks": Attack("WrongClass", without_class, CAST),
    "a named ballot is cast without the voter's code": with_codes("RequestSignature", unsigned),
    "another named ballot is recorded than was signed": with_codes("RequestSignature", forge(CAST, "digest")),
    "the close of a named vote gives time for claims": named(
        "ClaimsEndDiffers", edit("ElectionClosed", claims_until_us=5)
    ),
    "named ballots are published before the close": named(
        "PublishedWrongly", insert(CAST, again(PUBLISHED, 0)), PUBLISHED
    ),
    "named ballots are published while the count waits": Attack("CountedTooEarly", published_early, PUBLISHED),
    "a named ballot is changed when it is published": named(
        "BallotDiffers", edit(PUBLISHED, ballots=changed_vote), PUBLISHED
    ),
    "a named ballot is published for somebody who did not vote": named(
        "BallotDiffers", edit(PUBLISHED, ballots=lambda log: [[ABSENT, first_pair(log)[1]]]), PUBLISHED
    ),
    "one entry has a named ballot twice": named(
        "PublishedWrongly", edit(PUBLISHED, ballots=lambda log: [first_pair(log)] * 2), PUBLISHED
    ),
    "a named ballot is published again in place of another": named(
        "PublishedWrongly", edit(PUBLISHED, 1, ballots=lambda log: [first_pair(log)]), PUBLISHED
    ),
    "a named ballot is left out": named("PublishedWrongly", edit(PUBLISHED, last=True), PUBLISHED),
    "a named ballot is published and not counted": named("TallyDiffers", miscounted),
    "named ballots are erased before they are counted": named(
        "ErasedTooEarly", insert("ElectionClosed", again("PrivateErased"))
    ),
    "a named vote is given up at its close": named("GivenUpTooEarly", given_up("ElectionClosed", 0)),
    "a named vote is given up once its ballots are known": named("GivenUpWrongly", given_up(PUBLISHED, PATIENCE_US)),
}
