"""Casts one secret ballot with only `cryptography` and HTTP, as docs/protocol/blind.md specifies it.

    SERVER_URL=http://127.0.0.1:PORT python examples/vote.py EMAIL ELECTION OPTION

It shows the protocol, and is not fit for a real vote. Unlike `ballot.client`, it does NOT verify:

- that the election's keys are those in the log. A server could hand this voter other keys, and read her ballot;
- the credential and the receipt. A server could say that it has recorded the ballot, and drop it;
- that the ballot is published and counted after the close.

Nor does it save or repeat anything. A voter gets only one credential, so a failure after that loses her vote.
"""

import json
import os
import secrets
import sys
from base64 import urlsafe_b64decode, urlsafe_b64encode
from hashlib import sha256, sha384
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256, SHA384
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

EXPONENT = 65537
SIZE = 384  # The bytes of a registrar's or a trustee's modulus.
PSS = padding.PSS(padding.MGF1(SHA384()), salt_length=48)


def request(path: str, body: dict[str, Any] | bytes | None = None, token: str = "") -> Any:
    """Sends a GET, or a POST if there is a body, over a new connection. Returns the answer's JSON."""
    url = os.environ["SERVER_URL"].removesuffix("/api") + "/api" + path
    headers = {"Content-Type": "application/octet-stream" if isinstance(body, bytes) else "application/json"}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    data = json.dumps(body).encode() if isinstance(body, dict) else body
    try:
        with urlopen(Request(url, data, headers), timeout=60) as response:
            return json.load(response)
    except HTTPError as error:
        sys.exit("{refusal}: {detail}".format_map(json.load(error)))


def u32(number: int) -> bytes:
    return number.to_bytes(4)


def frame(kind: str, *fields: bytes) -> bytes:
    """Joins fields with their lengths. Whatever the protocol hashes or signs is such a frame."""
    tag = f"ballot/v1/{kind}".encode()
    return u32(len(tag)) + tag + u32(len(fields)) + b"".join(u32(len(field)) + field for field in fields)


def xor(left: bytes, right: bytes) -> bytes:
    return bytes(a ^ b for a, b in zip(left, right, strict=True))


def mask(data: bytes, seed: bytes, hash_function: Any) -> bytes:
    """Masks the data with MGF1 (RFC 8017, B.2.1)."""
    stream = b"".join(hash_function(seed + u32(counter)).digest() for counter in range(len(data)))
    return xor(data, stream[: len(data)])


def encode_pss(message: bytes) -> int:
    """Pads a message for signing (RFC 8017, 9.1.1). The library cannot do this step alone, which blinding needs."""
    salt = secrets.token_bytes(48)
    digest = sha384(bytes(8) + sha384(message).digest() + salt).digest()
    block = (b"\x01" + salt).rjust(SIZE - len(digest) - 1, b"\0")
    return int.from_bytes(mask(block, digest, sha384) + digest + b"\xbc") % (1 << (8 * SIZE - 1))


def encrypt_oaep(modulus: bytes, message: bytes, label: bytes, seed: bytes) -> bytes:
    """Encrypts with RSA-OAEP (RFC 8017, 7.1.1) and this very seed.

    Do not use the library's OAEP, which picks a random seed. Such a ballot gets a receipt, but is invalid at the count.
    """
    block = sha256(label).digest() + (b"\x01" + message).rjust(SIZE - 2 * 32 - 1, b"\0")
    masked_block = mask(block, seed, sha256)
    padded = int.from_bytes(mask(seed, masked_block, sha256) + masked_block)
    return pow(padded, EXPONENT, int.from_bytes(modulus)).to_bytes(SIZE)


def multiply(a: int, b: int) -> int:
    """Multiplies two bytes in GF(2^8), the field of AES."""
    product = 0
    for bit in range(8):
        if (b >> bit) & 1:
            product ^= a
        a = (a << 1) ^ (0x11B if a & 0x80 else 0)
    return product


def share(polynomial: bytes, number: int) -> bytes:
    """Computes a trustee's Shamir share. The polynomial has 32 bytes for each coefficient, and the secret is first."""
    value = bytes(32)
    for start in reversed(range(0, len(polynomial), 32)):
        value = xor(bytes(multiply(byte, number) for byte in value), polynomial[start : start + 32])
    return value


def seal(definition: dict[str, Any], eid: bytes, ballot_modulus: bytes, choice: bytes) -> bytes:
    """Encrypts the choice, so that any k trustees can open it. Every byte follows from one random seed."""
    seed = secrets.token_bytes(32)
    ballot_id = sha256(frame("rsa-key", ballot_modulus)).digest()
    trustees = [bytes.fromhex(trustee["n"]) for trustee in definition["trustees"]]
    k = definition["k"]
    context = frame("envelope-ctx", eid, ballot_id, u32(k), u32(len(trustees)), u32(definition["pad_len"]))

    def derive(purpose: bytes, length: int) -> bytes:
        return HKDF(SHA256(), length, salt=sha256(context).digest(), info=purpose).derive(seed) if length else b""

    key_and_nonce = derive(frame("kdf-payload"), 32 + 12)
    plaintext = (len(choice).to_bytes(2) + choice).ljust(definition["pad_len"], b"\0")
    fields = [AESGCM(key_and_nonce[:32]).encrypt(key_and_nonce[32:], plaintext, context)]
    polynomial = seed + derive(frame("kdf-shamir"), 32 * (k - 1))
    for number, trustee in enumerate(trustees, 1):
        label = frame("share", eid, ballot_id, u32(number), sha256(frame("rsa-key", trustee)).digest())
        oaep_seed = derive(frame("kdf-oaep", u32(number)), 32)
        fields.append(encrypt_oaep(trustee, share(polynomial, number), label, oaep_seed))
    return frame("envelope", *fields)


def get_credential(election_id: str, login: dict[str, Any], registrar: int, message: bytes) -> bytes:
    """Has the registrar sign a message that it never sees (RFC 9474). That signature is the right to vote."""
    factor = 1 + secrets.randbelow(registrar - 1)
    blinded = (encode_pss(message) * pow(factor, EXPONENT, registrar) % registrar).to_bytes(SIZE)
    body = {"blinded": urlsafe_b64encode(blinded).decode(), "refresh_token": login["refresh_token"]}
    answer = request(f"/elections/{election_id}/credential", body, login["access_token"])
    signature = int.from_bytes(urlsafe_b64decode(answer["blind_sig"]))
    return (signature * pow(factor, -1, registrar) % registrar).to_bytes(SIZE)


def main(email: str, election_id: str, option: str) -> None:
    # 1. Sign in, and read the election.
    challenge = request("/auth/code", {"email": email})["challenge"]
    code = input(f"The code that was mailed to {email}: ").strip()
    login = request("/auth/otp/verify", {"challenge": challenge, "code": code, "voting": True})
    election = request(f"/elections/{election_id}", token=login["access_token"])
    if election["status"] != "open":
        sys.exit("The election is not open.")
    eid = urlsafe_b64decode(election["eid"])
    definition = json.loads(urlsafe_b64decode(election["definition"]))
    [question, *other_questions] = definition["questions"]
    if "scheme" in definition or "numbered" in definition or len(definition["registrars"]) > 1:
        sys.exit("This example needs an election with blind signatures, and without weights or groups.")
    if other_questions or question["method"] not in ("plurality", "motion"):
        sys.exit("This example needs an election with one question, which is a motion or decided by plurality.")
    if option not in question["options"]:
        sys.exit(f"Choose one of these: {', '.join(question['options'])}")

    # 2. Make a key for this ballot alone, and get a credential for it.
    ballot_key = rsa.generate_private_key(EXPONENT, key_size=2048)
    ballot_modulus = ballot_key.public_key().public_numbers().n.to_bytes(256)
    prefix = secrets.token_bytes(32)
    registrar = int(definition["registrars"][0]["n"], 16)
    credential = get_credential(election_id, login, registrar, prefix + frame("credential", eid, ballot_modulus))

    # 3. Encrypt the choice, sign the ballot, and cast it without the login.
    choice = json.dumps({"answers": [[question["options"].index(option)]]}, separators=(",", ":")).encode()
    cast = frame("cast", eid, ballot_modulus, prefix, credential, seal(definition, eid, ballot_modulus, choice))
    answer = request("/votes", frame("ballot", cast, ballot_key.sign(cast, PSS, SHA384())))
    print(f"The server says that the ballot is entry {answer['index']} of the log.")


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
