"""A cluster in memory, as its clients see it: nodes that sign a log and change, a registrar, and a line to all that."""

import json
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.client.account import Account
from ballot.client.api import Api, Connections, NoAnswer, Public, Refused, Reply
from ballot.client.log import Log as ClientLog
from ballot.client.trust import Trust
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.checkpoint import Checkpoint
from ballot.ledger.format.entry import Entry
from ballot.ledger.format.members import ANNOUNCED, CONF_KINDS, Membership
from ballot.ledger.format.recovery import KIND as RECOVERED
from ballot.ledger.format.succession import handover_fields
from ballot.schemes.blind.voting.ballot import parse_ballot
from ballot.schemes.blind.voting.definition import ListedTrustee
from ballot.schemes.blind.voting.signatures import BlindSigner
from ballot.schemes.blind.voting.trustee import enrolment_message, release_message
from ballot.voting.attestation import opening_message
from ballot.voting.definitions.definition import election_id, encode_definition
from tests.world.election import ELECTION, QUESTIONS, define
from tests.world.keys import key, trustee_key
from tests.world.log import ORIGIN, Log, members, node_record, sign

USER = b"u" * 16
MOST_LISTS = 4
QUESTION = QUESTIONS[0]
ANSWERS = [[2, 0]]
"""To it."""


class FixedKeys:
    """The same ballot key each time, and how often it was asked for."""

    made = 0

    async def next(self) -> RSAPrivateKey:
        self.made += 1
        return key("ballot0")


def make_definition(first: Entry, /, **changes: Any) -> bytes:
    return encode_definition(define(**({"questions": [QUESTION], "genesis": first.hash.hex()} | changes)))


class MemoryCluster(Log):
    """`lists` are the members, each with the entry that put them in force; `definition` is what voters are shown.

    Of the members in force `cosigners` sign, those listed last; None: just a majority. The nodes show only the
    leaves of the `withheld` entries, and name their `extract`.
    """

    def __init__(self) -> None:
        super().__init__()
        self.cosigners: int | None = None
        self.withheld: set[int] = set()
        self.extract = ""
        self.lists = [(1, members())]
        self.genesis = self.append("Genesis", self.members.to_fields())
        self.definition = make_definition(self.genesis)
        self.opened_at, self.opening_is_void = 0, False
        self.issued: dict[bytes, bytes] = {}
        self.cast_index: dict[bytes, int] = {}

    def trust(self) -> Trust:
        """What a client believes that knows only the first entry."""
        return Trust.in_genesis(self.genesis.header, self.genesis.public)

    # -- members

    @property
    def members(self) -> Membership:
        return self.lists[-1][1]

    def announce(self, after: Membership) -> Entry:
        return self.append(ANNOUNCED, after.to_fields() | {"before": self.lists[-1][0]})

    def change(self, kind: str, after: Membership) -> Entry:
        """A change of members as the ledger makes one: announced, signed for, put in force."""
        announced = self.announce(after).index
        return self.enforce(kind, after, handover_fields(self.lists[-1][0], announced, self.note()))

    def enforce(self, kind: str, after: Membership, handover: dict[str, Any]) -> Entry:
        entry = self.append(kind, after.to_fields() | handover)
        self.lists.append((entry.index, after))
        return entry

    def replace(self, old: int, new: int) -> None:
        """One node for another, in the three steps that it takes."""
        self.change("NodeAdded", self.members.with_learner(node_record(new)))
        self.change("NodeAdded", self.members.with_voter(new))
        self.change("NodeRemoved", self.members.without(old))

    def recover(self, *survivors: int) -> Entry:
        """What the operator does when the majority is gone: a list that nobody signed for."""
        nodes = tuple(node for node in self.members.nodes if node.id in survivors)
        return self.enforce(RECOVERED, Membership(ORIGIN, nodes, self.members.highest_id), {})

    def note(self, size: int | None = None, signers: Sequence[int] | None = None) -> bytes:
        """Signed by the members in force at that size."""
        count = len(self.entries) if size is None else size
        in_force = next(one for index, one in reversed(self.lists) if index <= max(count, 1))
        voters = in_force.conf.voters
        signing = len(voters) // 2 + 1 if self.cosigners is None else self.cosigners
        chosen = voters[len(voters) - signing :] if signers is None else signers
        return sign(Checkpoint(in_force.origin, count, self.tree.root(count)), tuple(chosen), voters[-1])

    # -- elections

    def open(self, definition: bytes | None = None) -> None:
        """Opens the election with this definition; voters are shown `self.definition` whatever the log says."""
        data = definition or self.definition
        public = {"election": ELECTION, "eid": election_id(data), "definition": data}
        self.opened_at = self.append("ElectionOpened", public).index

    def confirmations(self, eid: bytes) -> dict[str, Any]:
        """Only the dishonest first node confirms a void opening, and it does so in all names."""
        counts = not self.opening_is_void
        message, voters = opening_message(ELECTION, eid), self.members.conf.voters
        signed = {node: rsa.sign(key(f"node{node if counts else voters[0]}"), message) for node in voters}
        said = [{"node": node, "signature": b64(signed[node])} for node in (voters[0], *voters)]
        return {"members": self.lists[-1][0], "confirmations": said}

    def cast(self, body: bytes) -> tuple[int, dict[str, Any]]:
        """(status, answer) of POST /api/votes."""
        name = sha256(body).digest()
        known = name in self.cast_index
        if not known:
            ballot = parse_ballot(body)
            self.cast_index[name] = self.append("BallotCast", {"election": ELECTION, "eid": ballot.eid}, body).index
        entry = self.entries[self.cast_index[name] - 1]
        answer = {"index": entry.index, "header": b64(entry.header), "salt": b64(entry.salt)}
        return (200 if known else 201), answer | {"receipt": self.receipt(entry.index).decode()}

    def claim(self, fields: Mapping[str, str]) -> tuple[int, dict[str, Any]]:
        """(status, answer) of POST /api/votes/unused."""
        public = {"eid" if name == "election" else name: unb64(value) for name, value in fields.items()}
        for entry in self.entries:
            if entry.kind == "CredentialUnused" and entry.fields["bpk"] == public["bpk"]:
                return 200, {"index": entry.index}
        return 201, {"index": self.append("CredentialUnused", {"election": ELECTION} | public).index}

    def credential(self, fields: Mapping[str, str]) -> dict[str, Any]:
        blinded = unb64(fields["blinded"])
        if self.issued and blinded not in self.issued:
            raise Refused(409, "AlreadyIssued", "a credential was issued for another ballot key")
        self.issued.setdefault(blinded, BlindSigner(key("registrar")).sign(blinded))
        return {"blind_sig": b64(self.issued[blinded]), "index": 1}


class MemoryLine(Connections):
    """A line to one MemoryCluster. `requests` are (node, method, path, headers, fresh); `mute` nodes do not answer."""

    def __init__(self, cluster: MemoryCluster, nodes: int = 3) -> None:
        super().__init__([f"memory:{number}" for number in range(nodes)], patience_s=0.5)
        self.cluster = cluster
        self.requests: list[tuple[int, str, str, dict[str, str], bool]] = []
        self.mute: set[int] = set()
        self.spoil: dict[str, Any] = {}
        self.claims: list[bytes] = []

    def log(self, store: MemoryStore | None = None) -> ClientLog:
        return ClientLog(Public(self), self.cluster.trust(), store or MemoryStore())

    def account(self) -> Account:
        async def no_codes(address: str) -> str:
            raise AssertionError(address)

        account = Account(Api(self), "somebody@example.org", "password", no_codes)
        account.id = USER
        return account

    async def send(self, node: int, method: str, path: str, **more: Any) -> Reply:
        self.requests.append((node, method, path, dict(more.get("headers") or {}), more.get("fresh", False)))
        if node in self.mute:
            raise NoAnswer("mute")
        status, answer = self._answer(method, path, more.get("body") or b"")
        content = answer if isinstance(answer, bytes) else json.dumps(answer | self.spoil).encode()
        return Reply(status, len(self.cluster.entries), content)

    def _answer(self, method: str, path: str, body: bytes) -> tuple[int, Any]:
        split = urlsplit(path)
        query = {name: int(value) for name, value in parse_qsl(split.query) if name not in ("election", "eid")}
        cluster = self.cluster
        if path in ("/api/auth/code", "/api/auth/login", "/api/auth/register"):
            return 202, {"challenge": "c"}
        if path in ("/api/auth/otp/verify", "/api/auth/refresh"):
            return 200, TOKENS
        if path == "/api/votes":
            return cluster.cast(body)
        if path == "/api/votes/unused":
            self.claims.append(body)
            return cluster.claim(json.loads(body))
        if split.path.startswith("/api/ledger/"):
            return 200, _ledger(cluster, split.path.removeprefix("/api/ledger/"), query)
        if path == f"/api/elections/{b64(ELECTION)}":
            return 200, _election(cluster)
        if path.endswith("/credential"):
            return 201, cluster.credential(json.loads(body))
        raise Refused(404, "NotFound", f"{method} {path}")


def _ledger(cluster: MemoryCluster, what: str, query: Mapping[str, int]) -> Any:
    if what == "checkpoint":
        return cluster.note()
    if what.startswith("openings/"):
        return cluster.confirmations(unb64(what.removeprefix("openings/")))
    if what == "entries":
        return _shown(cluster, cluster.entries[query["from"] - 1 : query.get("to")])
    if what == "members":
        lists = [entry for entry in cluster.entries if entry.kind in CONF_KINDS and entry.index >= query["from"]]
        following = lists[MOST_LISTS - 1].index + 1 if len(lists) >= MOST_LISTS else None
        return _shown(cluster, lists[:MOST_LISTS]) | {"next": following}
    if what == "proof/inclusion":
        return {"proof": [b64(node) for node in cluster.tree.inclusion_proof(query["index"] - 1, query["size"])]}
    proof = [b64(node) for node in cluster.tree.consistency_proof(query["old"], query["new"])]
    return {"proof": proof, "members": max(index for index, _ in cluster.lists if index <= query["new"])}


def _shown(cluster: MemoryCluster, shown: Sequence[Entry]) -> dict[str, Any]:
    entries = [
        {"index": entry.index, "leaf": b64(entry.leaf)}
        if entry.index in cluster.withheld
        else {"index": entry.index, "header": b64(entry.header), "public": b64(entry.public)}
        for entry in shown
    ]
    return {"entries": entries, "last": len(cluster.entries), "extract": cluster.extract}


def _election(cluster: MemoryCluster) -> dict[str, Any]:
    return {
        "status": "open" if cluster.opened_at else "draft",
        "definition": b64(cluster.definition) if cluster.opened_at else None,
        "eid": b64(election_id(cluster.definition)) if cluster.opened_at else None,
        "opened_at": cluster.opened_at or None,
    }


# -- as a trustee sees it

NAME = "Tess"
TOKENS = {
    "access_token": "access",
    "refresh_token": "refresh",
    "device": "device",
    "user": {"id": b64(USER), "email": "tess@example.org", "roles": []},
}


class Scene:
    """A cluster with one voter, whose election begins with `cluster.open()`."""

    def __init__(self) -> None:
        self.cluster = MemoryCluster()
        self.line = MemoryLine(self.cluster)
        self.store, self.keys = MemoryStore(), FixedKeys()
        self.voter = self.new_voter()

    def new_voter(self) -> Voter:
        """The same person after a restart: same store, nothing in memory."""
        return Voter(self.line.account(), self.line.log(self.store), self.store, self.keys.next)

    async def ready(self) -> TrustedElection:
        """With the credential in hand."""
        election = await self.voter.fetch_election(ELECTION)
        await self.voter.ask_credential(election)
        return election

    async def cast(self, election: TrustedElection, node: int = 0) -> dict[str, Any]:
        return dict((await self.voter.cast(election, node)).json())


class TrusteeCluster(MemoryCluster):
    """Of its two trustees one is asked here; the key of the other is `trustee_key(3)`."""

    def __init__(self) -> None:
        super().__init__()
        self.enrolled = b""
        self.view: dict[str, Any] = {
            "title": "City election",
            "status": "draft",
            "questions": [{"text": "Mayor?"}],
            "keys_needed": 2,
            "trustees": [{"user": b64(USER), "name": NAME, "status": "invited"}],
            "definition": None,
            "eid": None,
        }

    def hold(self, n: bytes, *, last: bool = True, casts: int = 3, **changes: Any) -> None:
        """The election with this key, until its board is published."""
        moduli = [rsa.modulus(trustee_key(3)), n]
        holders = [ListedTrustee(f"Trustee {number}", modulus.hex()) for number, modulus in enumerate(moduli)]
        self.definition = make_definition(self.genesis, k=2, trustees=holders, **changes)
        self.open()
        named = {"election": ELECTION, "eid": election_id(self.definition)}
        self.closed_at = self.append("ElectionClosed", named | {"casts": casts, "by": b""}).index
        published = {"chunk": 0, "last": last, "ballots": []}
        self.published_at = self.append("BallotsPublished", named | published).index
        self.view |= {
            "status": "published",
            "definition": b64(self.definition),
            "eid": b64(named["eid"]),
            "opened_at": self.opened_at,
            "closed_at": self.closed_at,
            "published_at": self.published_at,
        }

    def enrol(self, fields: Mapping[str, str]) -> dict[str, Any]:
        n, proof = unb64(fields["n"]), unb64(fields["proof"])
        rsa.verify(n, proof, enrolment_message(ELECTION, fields["name"], n))
        public = {"election": ELECTION, "user": USER, "number": 1, "name": fields["name"], "n": n, "proof": proof}
        return {"number": 1, "fingerprint": "", "index": self.append("TrusteeEnrolled", public).index}

    def release(self, fields: Mapping[str, Any]) -> dict[str, Any]:
        p, q, root, signature = (unb64(fields[name]) for name in ("p", "q", "root", "signature"))
        n = (int.from_bytes(p, "big") * int.from_bytes(q, "big")).to_bytes(384, "big")
        eid = election_id(self.definition)
        rsa.verify(n, signature, release_message(eid, fields["size"], root))
        assert root == self.tree.root(fields["size"])
        public = {"election": ELECTION, "eid": eid, "number": 2, "p": p, "q": q, "size": fields["size"], "root": root}
        return {"number": 2, "index": self.append("TrusteeKeyReleased", public | {"signature": signature}).index}


class TrusteeLine(MemoryLine):
    """`posted` are the paths of what was sent, those of the election without what is the same in all."""

    def __init__(self, cluster: TrusteeCluster) -> None:
        super().__init__(cluster)
        self.trusting = cluster
        self.posted: list[str] = []

    def _answer(self, method: str, path: str, body: bytes) -> tuple[int, Any]:
        election = f"/api/elections/{b64(ELECTION)}"
        path = urlsplit(path).path if method == "POST" else path
        if method == "POST":
            self.posted.append(path.removeprefix(election))
        if path == election:
            return 200, self.trusting.view
        if path == f"{election}/trustees":
            return 201, self.trusting.enrol(json.loads(body))
        if path == f"{election}/trustee-key":
            return 201, self.trusting.release(json.loads(body)) | {"missing": 1}
        return super()._answer(method, path, body)
