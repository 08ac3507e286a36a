"""A mix-net election without a log: its keys, ballots and count, and forgeries of them."""

from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import count, zip_longest

from ballot.ledger.format.base64url import b64
from ballot.schemes.mixnet.voting.ballots import BallotContext, MixInput, encrypt_points, make_ballot
from ballot.schemes.mixnet.voting.ceremony import Ceremony, TrusteeSecrets
from ballot.schemes.mixnet.voting.decryption import prove_shares
from ballot.schemes.mixnet.voting.errors import MixnetError
from ballot.schemes.mixnet.voting.group import (
    BASE,
    IDENTITY,
    ONE,
    ORDER,
    add,
    multiply,
    random_scalar,
    scalar_of_hash,
    subtract,
    word,
    words,
)
from ballot.schemes.mixnet.voting.keys import ElectionKeys, KeyHolder, make_servers_key
from ballot.schemes.mixnet.voting.mix import Mix
from ballot.schemes.mixnet.voting.shuffle import make_shuffle, prove_shuffle, reencrypt
from ballot.schemes.mixnet.voting.steps import finish

ELECTION, EID, SERVERS_SEED = bytes(range(16)), bytes(range(32)), b"\xee" * 32
NAMES = ["Ada", "Zoë", "Chidi", "Dana", "Emil", "Fay", "Gus", "Hana", "Ivo"]
ORDER_8 = bytes.fromhex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05")
ORDER_2 = (2**255 - 20).to_bytes(32, "little")


def fixed_draw(label):
    """The randomness of the vectors: scalar number m is SHA-256(label ‖ u32 m), reduced."""
    numbers = count()
    return lambda: scalar_of_hash(sha256(label.encode() + next(numbers).to_bytes(4, "big")).digest())


def fault_of(check, *arguments):
    """The name with which `check` refuses, or an empty text. It may return steps."""
    try:
        result = check(*arguments)
        if hasattr(result, "send"):
            finish(result)
    except MixnetError as error:
        return error.name
    return ""


def put(data, index, *replacements):
    """The bytes with other words from this position on."""
    return bytes(data[: 32 * index]) + b"".join(replacements) + bytes(data[32 * (index + len(replacements)) :])


def shifted(data, index, point=BASE):
    return put(data, index, add(word(data, index), point))


def unreduced(data, index):
    return put(data, index, (int.from_bytes(word(data, index), "little") + ORDER).to_bytes(32, "little"))


def trustee_seed(number):
    return bytes([number]) * 32


def voter_id(number):
    return number.to_bytes(16, "big")


def secrets_of(number):
    return TrusteeSecrets(trustee_seed(number), ELECTION)


def make_keys(k, n):
    """The keys of an election, always the same for the same numbers."""
    trustees = {number: secrets_of(number) for number in range(1, n + 1)}
    enrolments = [trustee.enrol(NAMES[j - 1], fixed_draw(f"enrolment {j}")) for j, trustee in trustees.items()]
    ceremony = Ceremony(ELECTION, 1, k, NAMES[:n], enrolments)
    deals = [ceremony.deal(trustees[j], fixed_draw(f"deal {j}")) for j in ceremony.dealers]
    confirmations = [ceremony.confirm(trustees[j], deals) for j in ceremony.dealers]
    servers = make_servers_key(SERVERS_SEED, ELECTION, ceremony.transcript(deals), fixed_draw("servers"))
    return ElectionKeys(ELECTION, ceremony, deals, confirmations, servers)


def key_status(keys):
    """What a node says of these keys in `GET .../mixnet`, to the first trustee."""
    ceremony = keys.ceremony
    sent = zip_longest(ceremony.names, ceremony.enrolments, keys.deals, keys.confirmations, fillvalue=b"")
    trustees = [
        {"name": name, "own": not at, "enrolment": b64(enrolment), "deal": b64(deal), "confirmation": b64(confirmation)}
        for at, (name, enrolment, deal, confirmation) in enumerate(sent)
    ]
    return {"scope": b64(ceremony.scope), "attempt": ceremony.attempt, "k": ceremony.k, "trustees": trustees}


@dataclass
class MixElection:
    keys: ElectionKeys
    context: BallotContext
    holders: list[KeyHolder]

    @classmethod
    def of(cls, k=2, n=3, width=2):
        keys = make_keys(k, n)
        holders = [keys.servers(SERVERS_SEED), *(keys.trustee(trustee_seed(j)) for j in keys.ceremony.numbers)]
        return cls(keys, BallotContext(EID, keys.public_key, width), holders)

    def ballots(self, classes):
        """(voter, class, ballot) for the plaintexts of each class."""
        plain = [(at, text.ljust(30 * self.context.width, b"\0")) for at, texts in enumerate(classes) for text in texts]
        return [
            (voter_id(m), at, make_ballot(self.context, voter_id(m), at, text, fixed_draw(f"ballot {m}")))
            for m, (at, text) in enumerate(plain)
        ]

    def begin(self, classes):
        collected = MixInput(self.context, len(classes))
        for cast in self.ballots(classes):
            collected.add(*cast)
        return Mix.begin(self.keys, collected)

    def step(self, mix, kind, author, draw=random_scalar):
        make = mix.shuffle if kind == "shuffle" else mix.decrypt
        return finish(make(self.holders[author], mix.input, draw))

    def advance(self, mix, shufflers=(), decryptors=()):
        for kind, authors in (("shuffle", shufflers), ("shares", decryptors)):
            for author in authors:
                mix = finish(mix.accept(self.step(mix, kind, author)))
        return mix


def opened(mix):
    """The sorted plaintexts of each class, without their padding."""
    return [sorted(text.rstrip(b"\0") for text in finish(mix.plaintexts(at))) for at in range(len(mix.lists))]


def invalid_points():
    torsion = IDENTITY
    for coset in range(1, 8):
        torsion = add(torsion, ORDER_8)
        yield f"outside the subgroup, coset {coset}", add(BASE, torsion)
    yield "the identity", IDENTITY
    yield "of order 2", ORDER_2
    yield "of order 8", ORDER_8
    yield "not on the curve", (2).to_bytes(32, "little")
    yield "y = p + 1", (2**255 - 18).to_bytes(32, "little")
    yield "x = -0", IDENTITY[:31] + b"\x80"


def forged_ballots(context, voter, ballot):
    """(title, fault, ballot) to be checked for `voter` in class 0, who made `ballot`. The width is 2."""
    draw, points = fixed_draw("forged ballots"), [BASE, BASE]
    yield "another voter's ballot", "BallotProof", encrypt_points(context, voter_id(99), 0, points, draw)
    yield "made for another class", "BallotProof", encrypt_points(context, voter, 1, points, draw)
    for name, other in {"election": replace(context, eid=bytes(32)), "key": replace(context, key=BASE)}.items():
        yield f"made for another {name}", "BallotProof", encrypt_points(other, voter, 0, points, draw)
    yield "re-encrypted", "BallotProof", shifted(shifted(ballot, 0), 1, context.key)
    yield "the plaintext is shifted", "BallotProof", shifted(ballot, 3)
    own = encrypt_points(context, voter, 0, points, draw)
    yield "one piece is from another ballot", "BallotProof", put(own, 2, word(ballot, 2), word(ballot, 3))
    yield "the second response is wrong", "BallotProof", put(ballot, 7, ONE)
    for title, point in invalid_points():
        yield f"a point: {title}", "InvalidPoint", put(ballot, 1, point)
    outside = [BASE, add(BASE, ORDER_8)]
    yield (
        "proved, with a plaintext outside the subgroup",
        "InvalidPoint",
        encrypt_points(context, voter, 0, outside, draw),
    )
    yield "a response plus the order", "InvalidScalar", unreduced(ballot, 6)
    yield "a byte too many", "WrongLength", ballot + b"\0"


def forged_shuffles(statement):
    """(title, fault, data) for three rows of width 2. The forger proves anew, so that the equations must catch it."""
    draw = fixed_draw("forged shuffles")
    mixed = finish(reencrypt(statement, draw))
    a, b, c = (bytes(mixed.rows[at : at + 128]) for at in (0, 128, 256))
    minus = subtract(IDENTITY, BASE)
    for title, rows in {
        "a row is doubled": a + a + c,
        "a row is replaced": a + b + BASE * 4,
        "pieces are swapped between two rows": a[:64] + b[64:] + b[:64] + a[64:] + c,
        "the pieces of a row are swapped": a[64:] + a[:64] + b + c,
        "value moves to the next piece": shifted(shifted(a, 1), 3, minus) + b + c,
        "value moves to the next row": shifted(a, 3) + shifted(b, 3, minus) + c,
    }.items():
        yield title, "ShuffleProof", finish(prove_shuffle(statement, replace(mixed, rows=rows), draw))
    for title, fault, other in [
        ("a row is dropped", "WrongLength", replace(statement, rows=statement.rows[128:])),
        ("made for another class", "ShuffleProof", replace(statement, weight_class=1)),
        ("made for another step", "ShuffleProof", replace(statement, start=bytes(32))),
        ("made for another list", "ShuffleProof", replace(statement, rows=shifted(statement.rows, 1))),
    ]:
        yield title, fault, finish(make_shuffle(other, draw))
    honest = finish(prove_shuffle(statement, mixed, draw))
    yield "two parts of order 2 that cancel", "InvalidPoint", shifted(shifted(honest, 0, ORDER_2), 1, ORDER_2)
    yield "a response plus the order", "InvalidScalar", unreduced(honest, len(honest) // 32 - 1)
    # Each of these fails only one equation.
    for title, column in (("a first half is shifted", 2), ("a second half is shifted", 1)):
        forged = replace(mixed, rows=shifted(mixed.rows, column))
        yield title, "ShuffleProof", finish(prove_shuffle(statement, forged, draw))


def forged_shares(start, points, key_share):
    """(title, fault, data) to be checked against the point of `key_share`."""
    draw = fixed_draw("forged shares")
    shares = b"".join(multiply(key_share, point) for point in words(points))
    for title, fault, changed in [
        ("a wrong share", "DecryptionProof", shifted(shares, 0)),
        ("a wrong last share", "DecryptionProof", shifted(shares, len(shares) // 32 - 1)),
        ("two wrong shares that cancel", "DecryptionProof", shifted(shifted(shares, 0), 1, subtract(IDENTITY, BASE))),
        ("a share outside the subgroup", "InvalidPoint", shifted(shares, 0, ORDER_8)),
        ("a share is missing", "WrongLength", shares[32:]),
    ]:
        yield title, fault, finish(prove_shares(start, points, key_share, changed, draw))
    yield "made with another key", "DecryptionProof", finish(prove_shares(start, points, ONE, points, draw))
    yield "made for another step", "DecryptionProof", finish(prove_shares(bytes(32), points, key_share, shares, draw))
    honest = finish(prove_shares(start, points, key_share, shares, draw))
    yield "the response plus the order", "InvalidScalar", unreduced(honest, len(honest) // 32 - 1)
