"""`ballot keys init`: every key, certificate and secret of a new cluster, and its genesis entry.

    FOLDER/genesis          entry 1: who the nodes are (public)
    FOLDER/shared/          data_key otp_key jwt_private ca_certificate redis_password smtp_password: every node's
    FOLDER/authority/       ca_key: issues certificates, needed again only to add or to replace one
    FOLDER/node<i>/         rsa_private ed25519_private tls_certificate tls_key postgres_password: one node's own
    FOLDER/gateway/         certificate key: what browsers see, until a public authority's take their place

`ballot keys node` makes those of one more node, and beside them `record`, the public part that `ballot node add` takes.

A node reads its secrets by these names from one folder, which under Docker is /run/secrets.
"""

import os
import secrets
import time
from collections.abc import Sequence
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from ..client.files import write_private
from ..ledger.format import rsa
from ..ledger.format.entry import ZERO_HASH, Entry, decode_map, encode_map, parse, seal
from ..ledger.format.frame import FrameError, frame, parse_frame
from ..ledger.format.members import Membership, NodeRecord, membership_of, record_of
from .certificates import Authority, certificate_pem, issue, load_authority, make_authority, pem

GENESIS_FILE = "genesis"
RECORD_FILE = "record"


class KeysError(Exception):
    """The keys exist already, are missing, or cannot be read."""


def init_keys(folder: Path, nodes: int, origin: str, hosts: Sequence[str] = ()) -> Entry:
    """Makes all secrets of a cluster with `nodes` nodes. Returns the genesis. Raises KeysError if the folder has keys
    already.

    `hosts` are the names and addresses in the gateway's certificate, by default the origin.
    """
    if (folder / GENESIS_FILE).exists():
        raise KeysError(f"{folder} already has the keys of a cluster: choose another folder")
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o700)
    authority = make_authority(origin)
    write_secret(folder / "authority" / "ca_key", pem(authority.key))
    records = [_make_node(folder, authority, number, origin) for number in range(1, nodes + 1)]
    shared = folder / "shared"
    write_secret(shared / "ca_certificate", certificate_pem(authority.certificate))
    write_secret(shared / "data_key", os.urandom(32))
    write_secret(shared / "otp_key", os.urandom(32))
    write_secret(shared / "jwt_private", pem(Ed25519PrivateKey.generate()))
    for name in ("redis_password", "smtp_password"):
        write_secret(shared / name, make_password())
    make_gateway(folder, authority, hosts or [origin])
    members = encode_map(Membership(origin, tuple(records)).to_fields() | {"labels": True})
    now_us = time.time_ns() // 1000
    genesis = seal(prev_hash=ZERO_HASH, index=1, term=0, time_us=now_us, kind="Genesis", public=members)
    write_secret(folder / GENESIS_FILE, dump_genesis(genesis), mode=0o644)
    return genesis


def add_node_keys(folder: Path, number: int) -> NodeRecord:
    """Makes the secrets of one more node. `folder` has the cluster's keys. Raises KeysError."""
    own, origin = folder / f"node{number}", origin_of(folder)
    if own.exists():
        raise KeysError(f"{own} exists already: choose a new number, because a node's number is never used again")
    record = _make_node(folder, authority_in(folder), number, origin)
    write_record(own, record)
    return record


def write_record(own: Path, record: NodeRecord) -> None:
    """Writes the public file that `load_record` reads."""
    write_secret(own / RECORD_FILE, frame("node-record", encode_map(record.to_fields())), mode=0o644)


def origin_of(folder: Path) -> str:
    """The name of the cluster's log. Raises KeysError."""
    return membership_of(load_genesis(folder / GENESIS_FILE).fields).origin


def make_signing_keys(number: int, origin: str) -> tuple[bytes, bytes, NodeRecord]:
    """The two private keys of a node (PEM), Ed25519 and RSA, and its record with the public ones."""
    signing, rsa_key = Ed25519PrivateKey.generate(), rsa.generate(3072)
    public = signing.public_key().public_bytes_raw()
    return pem(signing), pem(rsa_key), node_record(number, origin, public, rsa.modulus(rsa_key))


def node_record(number: int, origin: str, ed25519: bytes, modulus: bytes) -> NodeRecord:
    return NodeRecord(number, f"{origin}/node{number}", ed25519, modulus)


def load_record(path: Path) -> NodeRecord:
    """Reads the public file that `add_node_keys` made. Raises KeysError."""
    try:
        [fields] = parse_frame("node-record", path.read_bytes(), 1)
        return record_of(decode_map(fields))
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise KeysError(f"{path} is not a node's record: {error}") from error


def authority_in(folder: Path) -> Authority:
    """The cluster's authority. Raises KeysError."""
    try:
        certificate, key = (folder / "shared" / "ca_certificate"), (folder / "authority" / "ca_key")
        return load_authority(certificate.read_bytes(), key.read_bytes())
    except (OSError, ValueError) as error:
        raise KeysError(f"the cluster's authority cannot be read from {folder}: {error}") from error


def dump_genesis(genesis: Entry) -> bytes:
    return frame("genesis-file", genesis.header, genesis.public)


def load_genesis(path: Path) -> Entry:
    """Raises KeysError."""
    try:
        entry = parse(*parse_frame("genesis-file", path.read_bytes(), 2))
    except (OSError, FrameError, ValueError) as error:
        raise KeysError(f"{path} is not a genesis file: {error}") from error
    if entry.index != 1 or entry.kind != "Genesis" or entry.prev_hash != ZERO_HASH:
        raise KeysError(f"{path} holds entry {entry.index} of kind {entry.kind}, not a genesis")
    return entry


def _make_node(folder: Path, authority: Authority, number: int, origin: str) -> NodeRecord:
    record = make_own_secrets(folder, number, origin)
    make_node_certificate(folder, authority, number)
    return record


def make_own_secrets(folder: Path, number: int, origin: str) -> NodeRecord:
    """Those of a node that need no authority, so that it can make them itself. Raises KeysError."""
    own = folder / f"node{number}"
    ed25519, rsa_private, record = make_signing_keys(number, origin)
    write_secret(own / "ed25519_private", ed25519)
    write_secret(own / "rsa_private", rsa_private)
    write_secret(own / "postgres_password", make_password())
    return record


def make_node_certificate(folder: Path, authority: Authority, number: int) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    certificate = issue(authority, f"node-{number}", [f"node-{number}"], key.public_key(), client=True)
    own = folder / f"node{number}"
    write_secret(own / "tls_key", pem(key))
    write_secret(own / "tls_certificate", certificate_pem(certificate))


def make_gateway(folder: Path, authority: Authority, hosts: Sequence[str]) -> None:
    """`certificate` and `key` of the gateway."""
    key = ec.generate_private_key(ec.SECP256R1())
    certificate = issue(authority, hosts[0], hosts, key.public_key(), client=False)
    write_secret(folder / "gateway" / "key", pem(key))
    write_secret(folder / "gateway" / "certificate", certificate_pem(certificate))


def make_password() -> bytes:
    """A random password (256 bits) without characters that are special in a URL or a shell."""
    return secrets.token_urlsafe(32).encode()


def write_secret(path: Path, data: bytes, mode: int = 0o600) -> None:
    """Writes a secret. Others can never read it, not even for a moment, and an older secret is never replaced."""
    path.parent.mkdir(mode=0o700, exist_ok=True)
    try:
        write_private(path, data, mode)
    except FileExistsError as error:
        raise KeysError(f"{path} exists already: choose another folder") from error
