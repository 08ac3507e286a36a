"""The trustee: enrols a key before the election opens, and releases it when all ballots are published."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ....client import vote
from ....client.account import Account
from ....client.cursor import entries_after
from ....client.log import Log
from ....client.organiser import Organiser
from ....client.trust import Untrusted, doubting, number_in
from ....client.trustee import WAITS_FOR, Annulled
from ....client.voter import NotReady
from ....ledger.format import rsa
from ....ledger.format.base64url import b64
from ....ledger.format.checkpoint import Checkpoint
from ....ledger.format.entry import Entry, EntryError
from ....ledger.format.members import MembershipError
from ....ledger.raft.quorum import has_majority
from ....voting.attestation import board_message
from ....voting.known_keys import key_hash
from ..voting.definition import as_blind
from ..voting.trustee import enrolment_message, factors, key_problem, release_message

ATTESTED_S = 10


@dataclass(frozen=True)
class Invitation:
    """An invitation to hold a key. `fields`: the election as the node shows it. Nothing is proven yet."""

    election: bytes
    name: str
    fields: Mapping[str, Any]


@dataclass(frozen=True)
class ProvenBoard:
    """An election whose ballots are all published, proven. The release of the key is for exactly this board.

    `number` is the trustee's position in the definition, from 1. `casts` is the number of ballots at the close. The
    other fields are places in the log.
    """

    election: vote.TrustedElection
    number: int
    opened_at: int
    closed_at: int
    casts: int
    published_at: int
    checkpoint: Checkpoint


@dataclass(frozen=True)
class Released:
    """`missing`: how many more keys the count waits for, as the node says."""

    index: int
    missing: int


class Trustee:
    """One trustee on one account. Every method may be called again after a failure."""

    def __init__(self, account: Account, log: Log, key: RSAPrivateKey) -> None:
        self.account, self.log, self._key = account, log, key
        log.public.member = account.api
        self.n = rsa.modulus(key)

    @property
    def fingerprint(self) -> str:
        """H(rsa-key, n) in hex, by which others name the key."""
        return key_hash(self.n).hex()

    async def invitation(self, election: bytes) -> Invitation:
        """The invitation of this account. Raises NotReady if there is none, Refused, NoAnswer, Untrusted."""
        fields = await Organiser(self.account.api).election(election)
        with doubting("the election shown does not parse"):
            name = next((str(one["name"]) for one in fields["trustees"] if one["user"] is not None), "")
        if not name:
            raise NotReady("this account is not invited as a trustee of this election")
        return Invitation(election, name, fields)

    async def enrol(self, invitation: Invitation) -> Entry:
        """Signs the key's enrolment and sends it. Returns the entry, proven. Raises as `invitation`."""
        election, name = invitation.election, invitation.name
        proof = rsa.sign(self._key, enrolment_message(election, name, self.n))
        fields = {"n": b64(self.n), "name": name, "proof": b64(proof)}
        reply = await self.account.api.ask("POST", f"{_path(election)}/trustees", fields)
        expected = {"election": election, "name": name, "n": self.n}
        return await self.log.told(number_in(reply.json(), "index"), "TrusteeEnrolled", expected)

    async def board(self, election: bytes) -> ProvenBoard:
        """Checks that the election is over and all its ballots are published.

        Each step must be in a log that a majority of the nodes signed, and that continues what was seen before. Raises
        NotReady, Untrusted, Refused, NoAnswer.
        """
        fields = await Organiser(self.account.api).election(election)
        if fields.get("definition") is None:
            raise NotReady("the election has not opened")
        if fields.get("published_at") is None:
            raise NotReady(f"the board is not published yet: the election is {fields.get('status')}")
        if reason := fields.get("count_waits_for"):
            raise NotReady(f"keep your key for now: the count waits for {WAITS_FOR.get(reason, reason)}")
        opened, closed, published = [number_in(fields, name) for name in ("opened_at", "closed_at", "published_at")]
        if not 0 < opened < closed < published:
            raise Untrusted("opening, close and board are not in this order")
        believed = vote.believe(self.log.trust, election, fields, await self.log.entry(opened))
        await self.log.confirm_opening(election, believed.eid)
        named = {"election": election, "eid": believed.eid}
        casts = number_in((await self.log.told(closed, "ElectionClosed", named)).fields, "casts")
        await self.log.told(published, "BallotsPublished", named | {"last": True})
        if isinstance(believed.definition.counts_us, int):
            await self.log.told(number_in(fields, "count_allowed_at"), "CountAllowed", named)
        checkpoint = await self.log.checkpoint(published)
        if believed.definition.attested is True:
            await self._until_attested(believed, published)
        return ProvenBoard(believed, self._number(believed), opened, closed, casts, published, checkpoint)

    async def _until_attested(self, election: vote.TrustedElection, board: int) -> None:
        """Waits while the nodes compare a new board with what they recorded. Raises NotReady if it takes too long."""
        for _ in range(ATTESTED_S):
            if await self._is_attested(election, board):
                return
            await asyncio.sleep(1)
        raise NotReady("a majority of the nodes must check the published ballots first: try again in a moment")

    async def _is_attested(self, election: vote.TrustedElection, board: int) -> bool:
        """Whether a majority of the nodes has signed that the board is what each of them recorded."""
        shown = (await self.account.api.ask("GET", f"{_path(election.id)}/results")).json().get("board_attested", [])
        members, agreeing = self.log.trust.succession.members, set()
        for place in {one for one in shown if isinstance(one, int)}:
            expected = {"eid": election.eid, "board": board, "agrees": True}
            said = (await self.log.told(place, "BoardAttested", expected)).fields
            message = board_message(election.eid, said["node"], board, said["digest"], agrees=True)
            try:
                rsa.verify(members.node(said["node"]).rsa, said["signature"], message)
            except (MembershipError, rsa.BadSignature) as error:
                raise Untrusted(f"entry {place} is not the word of a node: {error}") from error
            agreeing.add(said["node"])
        return has_majority(agreeing, members.conf.voters)

    async def release(self, board: ProvenBoard) -> Released:
        """Releases the key, and checks that the log has it. Raises Annulled, Refused, NoAnswer, Untrusted."""
        if board.election.definition.meeting and await self._is_annulled(board):
            raise Annulled
        election, checkpoint = board.election, board.checkpoint
        p, q = factors(self._key)
        if problem := key_problem(self.n, p, q):
            raise ValueError(f"the key opens no ballots: {problem}")
        signature = rsa.sign(self._key, release_message(election.eid, checkpoint.size, checkpoint.root))
        fields = {
            "p": b64(p),
            "q": b64(q),
            "size": checkpoint.size,
            "root": b64(checkpoint.root),
            "signature": b64(signature),
        }
        api = self.account.api
        # A node that is behind must first receive what was signed.
        api.index = max(api.index, checkpoint.size)
        answer = (await api.ask("POST", f"{_path(election.id)}/trustee-key", fields)).json()
        expected = {"election": election.id, "eid": election.eid, "number": board.number, "p": p, "q": q}
        entry = await self.log.told(number_in(answer, "index"), "TrusteeKeyReleased", expected)
        return Released(entry.index, number_in(answer, "missing"))

    async def _is_annulled(self, board: ProvenBoard) -> bool:
        """Reads the log from the close to its newest checkpoint, whatever a node says of the vote."""
        newest = max(board.checkpoint.size, self.account.api.index)
        async for entry in entries_after(self.log, await self.log.entry(board.closed_at), newest, {"VoteAnnulled"}):
            with suppress(EntryError):  # A malformed entry is void.
                if entry.kind == "VoteAnnulled" and entry.fields.get("eid") == board.election.eid:
                    return True
        return False

    def _number(self, election: vote.TrustedElection) -> int:
        moduli = [bytes.fromhex(trustee.n) for trustee in as_blind(election.definition).trustees]
        if self.n not in moduli:
            raise Untrusted("the election was opened without this key: its definition names others")
        return moduli.index(self.n) + 1


def _path(election: bytes) -> str:
    return f"/api/elections/{b64(election)}"
