"""What a node needs to run: addresses, keys and timing. Nothing here reads a file or the environment."""

from __future__ import annotations

import ssl
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from .store.vault import Vault

Address = tuple[str, int]


@dataclass(frozen=True)
class NodeKeys:
    """A node's signing keys: Ed25519 signs checkpoints. RSA-3072 signs them too while the node leads, and signs what
    the node says about boards and counts.

    While keys are being replaced there is a second pair. The log says from which entry on it is used.
    """

    ed25519: Ed25519PrivateKey = field(repr=False)
    rsa: RSAPrivateKey = field(repr=False)
    following: NodeKeys | None = field(default=None, repr=False)

    def in_force(self, public: bytes) -> NodeKeys:
        """The pair that is in the list of members, found by its Ed25519 key (32 bytes)."""
        following = self.following
        return following if following is not None and following.names(public) else self

    @property
    def all_rsa(self) -> list[RSAPrivateKey]:
        """The present RSA key, and the next one if there is one."""
        return [self.rsa, *([] if self.following is None else self.following.all_rsa)]

    def names(self, public: bytes) -> bool:
        return self.ed25519.public_key().public_bytes_raw() == public


@dataclass(frozen=True)
class PeerTls:
    """Files for mutual TLS between nodes. A node's certificate has the common name `node-<id>`."""

    certificate: Path
    key: Path
    authority: Path

    def context(self, *, server: bool) -> ssl.SSLContext:
        """Only TLS 1.3. The other side must have a certificate of the cluster's own authority."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER if server else ssl.PROTOCOL_TLS_CLIENT)
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.load_cert_chain(self.certificate, self.key)
        context.load_verify_locations(self.authority)
        context.verify_mode = ssl.CERT_REQUIRED
        return context


@dataclass(frozen=True)
class NodeSettings:
    """`peers` are the addresses of the other nodes. This node's HTTP workers connect to `socket`.

    `batch_ms`: as the leader, this node records together everything that arrived within this time. `drills`: people who
    may run drills can kill this node, make it hand over, or change its clock.
    """

    node: int
    dsn: str = field(repr=False)
    state_file: Path
    socket: Path
    listen: Address
    peers: Mapping[int, Address]
    keys: NodeKeys
    tls: PeerTls
    vault: Vault = field(repr=False)
    tick_ms: int = 15
    election_ticks: int = 12
    clock_bound_us: int = 1_000_000
    clock_offset_us: int = 0
    drills: bool = False
    batch_ms: int = 0

    @property
    def heartbeat_ticks(self) -> int:
        """A follower misses four heartbeats before it doubts the leader."""
        return max(1, self.election_ticks // 4)

    def ticks_at_once(self, *, alone: bool) -> int:
        """Waking up is most of what an idle node does. Twelve times per election timeout is precise enough."""
        return max(self.election_ticks // 12, 5 if alone else 1)
