"""Credentials, envelopes and ballots."""

import json
from hashlib import sha256
from typing import Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, parse_frame
from ballot.schemes.blind.voting.envelope import Context, InvalidEnvelope, ballot_id, open_with_keys, seal
from ballot.schemes.blind.voting.signatures import check_blind_signature
from tests.support.attacks.base import flipped, recast
from tests.world.election import VOTERS, ElectionLog, make_credential, sign_cast
from tests.world.keys import DATA, long_key, modulus


def credentials() -> dict[str, Any]:
    """The published vector of RFC 9474 and one of our own, both with what an auditor sees."""
    published = json.loads((DATA / "rfc9474-vectors.json").read_text())[0]
    names = {"n": "n", "blinded": "blinded_msg", "blind_sig": "blind_sig", "message": "input_msg", "signature": "sig"}
    first = {name: bytes.fromhex(published[theirs].removeprefix("0x")) for name, theirs in names.items()}
    eid, voter = bytes(range(32)), VOTERS[0]
    blinded, blind_sig, credential = make_credential(eid, voter)
    message = voter.prefix + frame("credential", eid, voter.bpk)
    own = dict(zip(names, (modulus("registrar"), blinded, blind_sig, message, credential), strict=True))
    cases = {
        "RFC 9474, appendix A.1": first,
        "of this protocol": own,
        "forged": own | {"blind_sig": flipped(blind_sig)},
        "not below the modulus": own | {"blind_sig": b"\xff" * 384},
    }
    checked = ((name, case, check_blind_signature(*list(case.values())[:3])) for name, case in cases.items())
    return {
        "about": "blind_sig^65537 mod n is `blinded`, and `signature` is the PSS signature of `message` under n",
        "cases": [{"name": name, **case, "valid": valid} for name, case, valid in checked],
    }


def envelopes() -> dict[str, Any]:
    keys = {number: long_key(number) for number in (1, 2, 3)}
    moduli = tuple(rsa.modulus(key) for key in keys.values())
    cases = []
    for k, n in ((1, 1), (1, 3), (2, 3), (3, 3)):
        ctx = Context(bytes(range(32)), ballot_id(modulus("ballot0")), k, moduli[:n], 64)
        cases += [_envelope(ctx, name, data, keys) for name, data in _sealed(ctx).items()]
    about = "`envelope` opens, by any k of the n first trustees (their primes p > q), to `seed` and `choice`"
    return {"about": about, "trustees": list(map(_primes, keys.values())), "cases": cases}


def _sealed(ctx: Context) -> dict[str, bytes]:
    choice, seed = b'{"answers":[[2,0,1]]}', bytes(reversed(range(32)))
    good, other = seal(ctx, choice, seed), seal(ctx, choice, bytes(32))
    fields, others = (parse_frame("envelope", data, 1 + len(ctx.trustees)) for data in (good, other))
    full = seal(ctx, b"x" * (ctx.pad_len - 2), seed)
    moved = Context(bytes(32), ctx.bid, ctx.k, ctx.trustees, ctx.pad_len)
    return {
        "good": good,
        "as long as may be": full,
        "empty": seal(ctx, b"", seed),
        "another envelope's body": frame("envelope", others[0], *fields[1:]),
        "the last share is another's": frame("envelope", *fields[:-1], others[-1]),
        "a share is not below its modulus": frame("envelope", *fields[:-1], b"\xff" * 384),
        "of another election": seal(moved, choice, seed),
        "a body too short": frame("envelope", fields[0][1:], *fields[1:]),
        "a byte too many": good + b"\0",
    }


def _envelope(ctx: Context, name: str, data: bytes, keys: dict[int, RSAPrivateKey]) -> dict[str, Any]:
    fixed = {"eid": ctx.eid, "bid": ctx.bid, "k": ctx.k, "n": len(ctx.trustees), "pad_len": ctx.pad_len}
    case: dict[str, Any] = {"name": name, **fixed, "envelope": data}
    try:
        opened = open_with_keys(ctx, data, {number: keys[number] for number in range(1, ctx.k + 1)})
    except InvalidEnvelope:
        return case | {"valid": False}
    return case | {"seed": opened.seed, "choice": opened.choice, "valid": True}


def _primes(key: RSAPrivateKey) -> dict[str, bytes]:
    numbers = key.private_numbers()
    return {"p": max(numbers.p, numbers.q).to_bytes(192, "big"), "q": min(numbers.p, numbers.q).to_bytes(192, "big")}


def ballots() -> dict[str, Any]:
    """Ballots for the election of `definition`, good and spoilt; what each finding is called is in `flaws`."""
    log = ElectionLog()
    body = log.bodies[0]
    cast, signature = parse_frame("ballot", body, 2)
    spoilt: dict[str, tuple[bytes, list[str]]] = {
        "good": (body, []),
        "another prefix": (recast(log, prefix=bytes(32)), ["BadCredential"]),
        "another voter's credential": (recast(log, credential=log.credentials[1]), ["BadCredential"]),
        "another voter's signature": (sign_cast(VOTERS[1], cast), ["BallotSignature"]),
        "another envelope": (recast(log, envelope=frame("envelope", b"", b"")), ["BadEnvelope"]),
        "a signature of another length": (frame("ballot", cast, signature[1:]), ["MalformedBallot"]),
        "a byte too many": (body + b"\0", ["MalformedBallot"]),
        "nothing": (b"", ["MalformedBallot"]),
    }
    given = spoilt.items()
    return {
        "about": "F(ballot, cast, signature) for the election of `definition`; its name is SHA-256(body)",
        "definition": log.document.decode(),
        "names": {name: sha256(data).digest() for name, (data, _) in given},
        "cases": [{"name": name, "body": data, "flaws": flaws, "valid": not flaws} for name, (data, flaws) in given],
    }
