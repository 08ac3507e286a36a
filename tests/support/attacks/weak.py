"""Attacks with weak keys of voters that sign as well as any other: whoever knows the factors has the voter's vote."""

from functools import cache
from random import Random

import gmpy2

from ballot.ledger.format.frame import frame
from ballot.ledger.format.rsa import PUBLIC_EXPONENT
from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.ballot import cast_frame, parse_ballot
from bench.audit.keys import QuickKey, make_quick_key
from tests.support.attacks.base import Attack, with_board
from tests.world.election import ElectionLog, Voter, make_credential

_FAULTY = gmpy2.primorial(167)


@cache
def small_factor() -> QuickKey:
    """RSA-3072 with a prime factor 3."""
    second = int(gmpy2.next_prime((1 << 128) // 3 - (1 << 100)))
    return QuickKey((3, second, *make_quick_key(3072 - 128).primes))


@cache
def fingerprinted() -> QuickKey:
    """RSA-2048 of eight primes as faulty chips made them: powers of 65537 modulo the product of the first primes."""
    random = Random(2017)
    return QuickKey(tuple(_faulty_prime(random) for _ in range(8)))


def _faulty_prime(random: Random) -> int:
    while True:
        steps = (random.getrandbits(256) | 0xFF << 248) // _FAULTY - 1
        prime = int(steps * _FAULTY + gmpy2.powmod(PUBLIC_EXPONENT, random.getrandbits(64), _FAULTY))
        if gmpy2.is_prime(prime) and (prime - 1) % PUBLIC_EXPONENT:
            return prime


class WeakVoter(Voter):
    @property
    def bpk(self) -> bytes:
        return fingerprinted().modulus


def weak_ballot_key(log: ElectionLog) -> list[Record]:
    """The first voter's ballot is of a weak key, and signed with it. The registrar signed for that key, too."""
    first, credential = parse_ballot(log.bodies[0]), make_credential(log.eid, WeakVoter(0))[2]
    cast = cast_frame(log.eid, fingerprinted().modulus, first.prefix, credential, first.envelope)
    return with_board(log, [frame("ballot", cast, fingerprinted().sign(cast)), *log.bodies[1:]])


WEAK_ATTACKS: dict[str, Attack] = {
    "a ballot key has the ROCA fingerprint": Attack("WeakKey", weak_ballot_key, "BallotsPublished"),
}
