"""Attacks on a mix-net election: on its keys, its ballots, the order of its count, and its proofs."""

from dataclasses import replace
from functools import cache

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, frame_hash, u32
from ballot.schemes.mixnet.voting.ballots import encrypt_points, extend_input
from ballot.schemes.mixnet.voting.counting import step_message
from ballot.schemes.mixnet.voting.group import (
    BASE,
    IDENTITY,
    add,
    multiply,
    scalar_add,
    scalar_of,
    scalar_of_hash,
    subtract,
    total,
    word,
)
from ballot.schemes.mixnet.voting.keys import make_servers_key
from ballot.schemes.mixnet.voting.parts import MixStep, extend_digest
from ballot.schemes.mixnet.voting.shuffle import ShuffleStatement
from ballot.schemes.mixnet.voting.steps import finish
from ballot.voting.definitions import document
from tests.support.attacks.base import (
    Attack,
    again,
    amended,
    as_defined,
    edit,
    flipped,
    forge,
    insert,
    one_less,
    said,
    without,
)
from tests.support.mixnet import ORDER_8, forged_shares, forged_shuffles, put, shifted, unreduced
from tests.world.election import Question
from tests.world.keys import key
from tests.world.log import Draft, seal_drafts
from tests.world.mixnet import ANSWERS, VOTERS, mix_vote, mixnet_log

ENROLLED, STARTED, DEALT, CONFIRMED = "MixTrusteeEnrolled", "CeremonyStarted", "KeyDealt", "KeyConfirmed"
OPENED, CAST, MIXING, PART, ATTESTED = "ElectionOpened", "MixBallotCast", "MixStarted", "MixPartSent", "MixStepAttested"
TWO_PIECES = [Question("Board?", "approval", [f"Member {number}" for number in range(31)], 31)]


def mixed(name, make, at):
    """The attack is made on the log of the mix-net."""
    return Attack(name, lambda _: make(mixnet_log()), at)


def played(name, make, at):
    """The attack is an election of its own."""
    return Attack(name, lambda _: make().log.records(), at)


def changed(kind, field, change, number=0):
    return edit(kind, number, **{field: lambda log: change(said(log, kind, number)[field])})


def forced(vote, kind, /, **fields):
    """The leader appends what its own rules refuse."""
    vote.log.add(Draft(kind, {"election": vote.election, "eid": vote.row.eid, **fields}))
    return vote


# -- keys


def redefined(change):
    """`change` gets the definition's `mixnet` map, and returns other fields for it."""

    def make(log):
        value = document.decode(said(log, OPENED)["definition"])
        value["mixnet"] |= change(value["mixnet"])
        return seal_drafts(amended(log.drafts[: log.find(OPENED) + 1], OPENED, **as_defined(value)))

    return make


def rogue_key(fields):
    """The servers announce xG - T, so that they alone could decrypt. They cannot prove that they know its logarithm."""
    keys = mix_vote().draft().enrol().take_rounds().keys()
    rogue = subtract(multiply(scalar_of(7)), keys.ceremony.public_key(keys.deals))
    return {"servers": put(bytes.fromhex(fields["servers"]), 1, rogue).hex()}


def key_of_another_election(fields):
    keys = mix_vote().draft().enrol().take_rounds().keys()
    return {"servers": make_servers_key(bytes(32), bytes(16), keys.ceremony.transcript(keys.deals)).hex()}


def unproven_enrolment():
    """A trustee enrols a point whose logarithm they do not know."""
    vote = mix_vote().draft()
    secrets = vote.secrets(1)
    secrets.public_keys = shifted(secrets.public_keys, 2)
    enrolment = secrets.enrol("Ada")
    vote.log.add(Draft(ENROLLED, {"election": vote.scope, "user": vote.user(1), "name": "Ada", "enrolment": enrolment}))
    return vote


def rogue_deal():
    """The last dealer commits to a point that cancels the others' keys, and signs that."""
    vote = mix_vote().draft().enrol()
    for number in (1, 2):
        vote.do(vote.deal(number))
    rogue = subtract(BASE, total(word(deal, 0) for deal in vote.attempt.deals[:2]))
    body = put(vote.deal(3).deal[:-64], 0, rogue)
    signature = vote.secrets(3).signing.sign(frame("mix-deal", vote.attempt.ceremony.context, u32(3), body))
    vote.log.add(Draft(DEALT, {"election": vote.scope, "attempt": 1, "trustee": 3, "deal": body + signature}))
    return vote


def another_deal(_):
    """It is right, and of the same attempt, but nobody has confirmed it."""
    vote = mix_vote().draft().enrol()
    return vote.attempt.ceremony.deal(vote.secrets(1), vote.draw("another deal"))


def one_key_twice():
    vote = mix_vote().draft()
    vote.do(vote.enrolment(1))
    fields = {"user": vote.user(2), "name": "Zoë", "enrolment": vote.secrets(1).enrol("Zoë")}
    vote.log.add(Draft(ENROLLED, {"election": vote.scope, **fields}))
    return vote


def opened_after_a_complaint(log):
    complaint = mix_vote().draft().enrol().complaint(3, 1)
    fields = {"attempt": 1, "trustee": 3, "dealer": 1, "signature": complaint.signature}
    drafts = log.drafts[: log.find(OPENED) + 1]
    drafts[log.find(CONFIRMED, 2)] = Draft("DealDisputed", {"election": complaint.election, **fields})
    return seal_drafts(drafts)


# -- ballots


def cast_anyway(forgery, voter=VOTERS[4]):
    """`forgery` gets the election and the voter's own ballot, and returns the fields that are recorded instead."""

    def make():
        vote = mix_vote().open().vote(ANSWERS[:2])
        own = vote.ballot(voter, ANSWERS[3])
        fields = {"voter": own.voter, "weight_class": own.weight_class, "ballot": own.ballot} | forgery(
            vote, own.ballot
        )
        so_far = vote.turns.count.input
        return forced(vote, CAST, **fields, input=extend_input(so_far, *fields.values()))

    return make


def first_ballot(vote):
    return said(vote.log, CAST)["ballot"]


def reencrypted(vote, own):
    return {"ballot": shifted(shifted(first_ballot(vote), 0), 1, vote.opened.context.key)}


def with_an_adjusted_response(vote, own):
    """A re-encrypted copy whose proof would hold under the challenge of the original."""
    cast, context = said(vote.log, CAST), vote.opened.context
    ballot = cast["ballot"]
    statement = frame_hash("mix-ballot", context.eid, context.key, cast["voter"], u32(0), ballot[:64])
    challenge = scalar_of_hash(frame_hash("mix-schnorr", statement, word(ballot, 0), word(ballot, 2)))
    adjusted = put(reencrypted(vote, own)["ballot"], 3, scalar_add(word(ballot, 3), challenge))
    assert multiply(word(adjusted, 3)) == add(word(adjusted, 2), multiply(challenge, word(adjusted, 0)))
    return {"ballot": adjusted}


def of_another_election(vote, own):
    return {"ballot": encrypt_points(replace(vote.opened.context, eid=bytes(32)), VOTERS[4].id, 0, [BASE])}


def with_a_stolen_piece():
    vote = mix_vote(questions=TWO_PIECES).open().vote([[[0]]])
    stolen = put(vote.ballot(VOTERS[1], [[1]]).ballot, 2, word(first_ballot(vote), 2), word(first_ballot(vote), 3))
    fields = {"voter": VOTERS[1].id, "weight_class": 0, "ballot": stolen}
    return forced(vote, CAST, **fields, input=extend_input(vote.turns.count.input, *fields.values()))


def outside_the_subgroup(vote, own):
    """It would stay recognisable through every shuffle."""
    return {"ballot": encrypt_points(vote.opened.context, VOTERS[4].id, 0, [add(BASE, ORDER_8)])}


def with_another_weight(vote, own):
    return {"weight_class": 1, "ballot": encrypt_points(vote.opened.context, VOTERS[4].id, 1, [BASE])}


def cast_after_a_recovery():
    vote = mix_vote().open().vote(ANSWERS[:1]).recover()
    cast = vote.ballot(VOTERS[1], ANSWERS[1])
    fields = {"voter": cast.voter, "weight_class": cast.weight_class, "ballot": cast.ballot}
    return forced(vote, CAST, **fields, input=extend_input(vote.turns.count.input, *fields.values()))


# -- the count


def counting(**options):
    return mix_vote(**options).open().vote().close().begin()


def out_of_turn(kind, author, shufflers, decryptors=(), previous=None):
    """A signed step that is not due. Its data has the right length."""

    def make():
        vote = counting().advance(shufflers, decryptors)
        if previous:
            vote.mix = replace(vote.mix, previous=previous(vote))
        step = vote.signed(MixStep(kind, author, b"", []), bytes(vote.turns.length(kind)))
        digest = extend_digest(vote.start_of(kind, author), step.data)
        fields = {"kind": kind, "author": author, "previous": vote.mix.previous, "part": 0, "data": step.data}
        return forced(vote, PART, **fields, digest=digest, last=True, signature=step.signatures[0])

    return make


def two_pieces():
    """Three ballots of two pieces, which the servers have shuffled."""
    vote = mix_vote(voters=VOTERS[:3], questions=TWO_PIECES).open()
    return vote.vote([[[0]], [[1]], [[2, 30]]]).close().begin().advance([0])


def shuffle_forgeries(vote):
    statement = ShuffleStatement(vote.start_of("shuffle", 1), 0, vote.mix.context.key, 2, vote.mix.lists[0])
    return {title: (fault, data) for title, fault, data in forged_shuffles(statement)}


def share_forgeries(vote):
    """`vote` has advanced to the servers' shares."""
    forgeries = forged_shares(vote.start_of("shares", 1), finish(vote.mix._points()), vote.holder(1).share)
    return {title: (fault, data) for title, fault, data in forgeries}


@cache
def forged_steps():
    """(kind, fault, data) by title. The election is the same each time, so these fit every copy of it."""
    vote = two_pieces()
    found = {f"in a shuffle, {title}": ("shuffle", *forged) for title, forged in shuffle_forgeries(vote).items()}
    vote.advance([1, 2], [0])
    return found | {f"in shares, {title}": ("shares", *forged) for title, forged in share_forgeries(vote).items()}


def before_forgery(kind):
    return two_pieces() if kind == "shuffle" else two_pieces().advance([1, 2], [0])


def accepted_forgery(title):
    """Trustee 1 forges a step, and a majority of the nodes accepts it."""

    def make():
        kind, _, data = forged_steps()[title]
        vote = before_forgery(kind)
        vote.accept(vote.signed(vote.step(kind, 1), data))
        return vote

    return make


def counted_with_a_forgery():
    return accepted_forgery("in shares, a wrong share")().advance([], [2]).publish()


def disputed_step():
    vote = counting()
    index = vote.send(vote.step("shuffle", 0))
    vote.do(vote.attestation(index, 3, "ShuffleProof"))
    vote.decide(index)
    return vote


def attested_by_one(log):
    """The first attestation claims that the step is accepted."""
    return edit(ATTESTED, outcome="accepted")(log)


def attested_for_another_node(log):
    first = said(log, ATTESTED)
    message = step_message(first["eid"], 1, first["step"], first["digest"], "")
    return edit(ATTESTED, signature=rsa.sign(key("node3"), message))(log)


def with_lot(lot):
    def make():
        vote = counting().advance([0, 1, 2], [0, 1, 2])
        return vote.publish(document.encode(document.decode(vote.document()) | {"lot": lot.hex()}))

    return make


def given_up(prepare):
    def make():
        vote = prepare()
        return forced(vote, "ElectionGivenUp", by=vote.organiser, missing=[], reason="We prefer not to know.")

    return make


def last_shares_pending():
    vote = counting().advance([0, 1, 2], [0, 1])
    vote.send(vote.step("shares", 2))
    return vote


def erased_early():
    vote = counting()
    at = vote.row.opened_at
    return forced(vote, "PrivateErased", kind=OPENED, first=at, last=at, final=True, reason="published")


def lost_by_another():
    vote = mix_vote().open()
    return forced(vote, "MixKeyLost", user=vote.user(1), trustee=2, name="Zoë")


SHUFFLE_FORGERIES = {
    "a row is doubled": "ShuffleProof",
    "a row is replaced": "ShuffleProof",
    "pieces are swapped between two rows": "ShuffleProof",
    "the pieces of a row are swapped": "ShuffleProof",
    "value moves to the next piece": "ShuffleProof",
    "value moves to the next row": "ShuffleProof",
    "a first half is shifted": "ShuffleProof",
    "made for another class": "ShuffleProof",
    "made for another step": "ShuffleProof",
    "made for another list": "ShuffleProof",
    "two parts of order 2 that cancel": "InvalidPoint",
    "a response plus the order": "InvalidScalar",
}
SHARE_FORGERIES = {
    "a wrong share": "DecryptionProof",
    "a wrong last share": "DecryptionProof",
    "two wrong shares that cancel": "DecryptionProof",
    "a share outside the subgroup": "InvalidPoint",
    "made with another key": "DecryptionProof",
    "made for another step": "DecryptionProof",
    "the response plus the order": "InvalidScalar",
}
FORGERIES = {f"in a shuffle, {title}": fault for title, fault in SHUFFLE_FORGERIES.items()}
FORGERIES |= {f"in shares, {title}": fault for title, fault in SHARE_FORGERIES.items()}

MIXNET_ATTACKS = {
    "an enrolment for the mix-net is forged": mixed("TrusteeSignature", forge(ENROLLED, "enrolment"), ENROLLED),
    "a trustee enrols a key without knowing it": played("PossessionProof", unproven_enrolment, ENROLLED),
    "two trustees of a mix-net have one key": played("KeyReused", one_key_twice, ENROLLED),
    "a stranger enrols for the mix-net": mixed("TrusteeNotInvited", edit(ENROLLED, user=bytes(16)), ENROLLED),
    "one of three trustees is to be enough": mixed("InvalidCeremony", edit(STARTED, k=1), STARTED),
    "an attempt leaves a trustee out": mixed(
        "InvalidCeremony", changed(STARTED, "trustees", lambda ids: ids[1:]), STARTED
    ),
    "an attempt exchanges enrolments": mixed(
        "InvalidCeremony", changed(STARTED, "enrolments", lambda listed: listed[::-1]), STARTED
    ),
    "a dealer cancels the keys of the others": played("PossessionProof", rogue_deal, DEALT),
    "a deal is exchanged after its confirmation": mixed("TrusteeSignature", edit(DEALT, deal=another_deal), CONFIRMED),
    "a deal is forged": mixed("TrusteeSignature", forge(DEALT, "deal"), DEALT),
    "a deal is cut short": mixed("WrongLength", changed(DEALT, "deal", lambda deal: deal[1:]), DEALT),
    "a trustee deals twice": mixed("CeremonyOutOfTurn", insert(DEALT, again(DEALT)), DEALT),
    "a key is confirmed before all have dealt": mixed("CeremonyOutOfTurn", one_less(DEALT, 2), CONFIRMED),
    "a confirmation is forged": mixed("TrusteeSignature", forge(CONFIRMED, "signature"), CONFIRMED),
    "a mix-net opens before all have confirmed": mixed("TrusteeMissing", one_less(CONFIRMED, 2), OPENED),
    "a mix-net opens in spite of a complaint": mixed("TrusteeMissing", opened_after_a_complaint, OPENED),
    "a mix-net opens with the key of another scope": mixed(
        "TrusteeMissing", redefined(lambda _: {"scope": "00" * 16}), OPENED
    ),
    "a mix-net opens with its trustees in another order": mixed(
        "TrusteesDiffer", redefined(lambda fields: {"trustees": fields["trustees"][::-1]}), OPENED
    ),
    "a mix-net's ballots are wider than its questions": mixed(
        "MalformedDefinition", redefined(lambda _: {"width": 2}), OPENED
    ),
    "the servers' key cancels that of the trustees": mixed("PossessionProof", redefined(rogue_key), OPENED),
    "the servers' key is another election's": mixed("PossessionProof", redefined(key_of_another_election), OPENED),
    "an encrypted ballot is copied": played(
        "BallotProof", cast_anyway(lambda vote, own: {"ballot": first_ballot(vote)}), CAST
    ),
    "an encrypted ballot is copied and re-encrypted": played("BallotProof", cast_anyway(reencrypted), CAST),
    "a copied ballot's proof is adjusted": played("BallotProof", cast_anyway(with_an_adjusted_response), CAST),
    "an encrypted ballot is another election's": played("BallotProof", cast_anyway(of_another_election), CAST),
    "a piece of an encrypted ballot is another voter's": played("BallotProof", with_a_stolen_piece, CAST),
    "an encrypted ballot has the identity as a point": played(
        "InvalidPoint", cast_anyway(lambda vote, own: {"ballot": put(own, 0, IDENTITY)}), CAST
    ),
    "the vote in an encrypted ballot is shifted": played(
        "BallotProof", cast_anyway(lambda vote, own: {"ballot": shifted(own, 1)}), CAST
    ),
    "a ballot is marked with a point outside the subgroup": played(
        "InvalidPoint", cast_anyway(outside_the_subgroup), CAST
    ),
    "a ballot's response is not reduced": played(
        "InvalidScalar", cast_anyway(lambda vote, own: {"ballot": unreduced(own, 3)}), CAST
    ),
    "a ballot is cast with another weight": played("WrongClass", cast_anyway(with_another_weight), CAST),
    "a voter casts two encrypted ballots": played("IssuedTwice", cast_anyway(lambda vote, own: {}, VOTERS[0]), CAST),
    "a stranger casts an encrypted ballot": mixed("NotOnRoll", edit(CAST, voter=bytes(16)), CAST),
    "an encrypted ballot comes after the close": mixed("CastOutsideElection", insert(MIXING, again(CAST)), CAST),
    "an encrypted ballot is left out of the log": mixed("InputDiffers", one_less(CAST, 1), CAST),
    "a mix-net goes on after a restore": played("ElectionInterrupted", cast_after_a_recovery, CAST),
    "a mix-net is cancelled without a restore": played(
        "CancelledAfterClose", lambda: forced(counting(), "MixCancelled"), "MixCancelled"
    ),
    "the close of a mix-net gives time for claims": mixed(
        "ClaimsEndDiffers", edit("ElectionClosed", claims_until_us=5), "ElectionClosed"
    ),
    "a count starts before the close": mixed("MixStartedTooEarly", without("ElectionClosed"), MIXING),
    "a count starts with other ballots": mixed("InputDiffers", forge(MIXING, "input"), MIXING),
    "a count starts with a ballot in another class": mixed("InputDiffers", edit(MIXING, sizes=[2, 2]), MIXING),
    "the servers' shuffle is left out": played("StepOutOfTurn", out_of_turn("shuffle", 1, []), PART),
    "one trustee shuffles twice": played("StepOutOfTurn", out_of_turn("shuffle", 1, [0, 1]), PART),
    "a shuffle passes over the one before": played(
        "StepOutOfTurn", out_of_turn("shuffle", 2, [0, 1], previous=lambda vote: vote.mix.input), PART
    ),
    "ballots are decrypted before enough trustees shuffled": played(
        "StepOutOfTurn", out_of_turn("shares", 0, [0, 1]), PART
    ),
    "a trustee decrypts before the servers": played("StepOutOfTurn", out_of_turn("shares", 1, [0, 1, 2]), PART),
    "a stranger shuffles": mixed("UnknownTrustee", edit(PART, 1, author=4), PART),
    "a shuffle is sent in another trustee's name": mixed("StepSignature", edit(PART, 1, author=1), PART),
    "a part of a shuffle is altered": mixed("StepSignature", changed(PART, "data", flipped), PART),
    "a part misstates its digest": mixed("StepSignature", forge(PART, "digest"), PART),
    "a shuffle drops a ballot": mixed("WrongLength", changed(PART, "data", lambda data: data[224:]), PART),
    **{title: played(fault, accepted_forgery(title), PART) for title, fault in FORGERIES.items()},
    "a node calls a right shuffle wrong": played("StepDisputed", disputed_step, ATTESTED),
    "one node accepts a shuffle alone": mixed("AttestationMisstated", attested_by_one, ATTESTED),
    "a shuffle is attested in another node's name": mixed("AttestationSignature", attested_for_another_node, ATTESTED),
    "one node attests a shuffle twice": mixed(
        "AttestedTwice", edit(ATTESTED, 1, node=1, signature=lambda log: said(log, ATTESTED)["signature"]), ATTESTED
    ),
    "a result is attested before the last shares": mixed("AttestedTooEarly", one_less(ATTESTED, -1), "CountAttested"),
    "the lot of a mix-net is chosen": played("TallyDiffers", with_lot(bytes(32)), "TallyPublished"),
    "a mix-net is given up at once": played("GivenUpTooEarly", given_up(counting), "ElectionGivenUp"),
    "a mix-net is given up after the last shares were sent": played(
        "GivenUpWrongly", given_up(last_shares_pending), "ElectionGivenUp"
    ),
    "the servers' key is erased before the count": played("ErasedTooEarly", erased_early, "PrivateErased"),
    "a trustee of a mix-net says that another's key is lost": played("KeyLostWrongly", lost_by_another, "MixKeyLost"),
}
