"""The voter: checks the election, casts a ballot, verifies the receipt. Secrets are stored before anything is sent."""

import asyncio
import hmac
from collections.abc import Awaitable, Callable
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple

import msgspec
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ..ledger.format import rsa
from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..voting.codes import voter_key
from ..voting.counting import Choice
from ..voting.cryptography.ed25519 import SigningKey
from ..voting.scheme import DEFAULT_SCHEME
from ..voting.uncast_ballot import UncastBallot
from . import vote
from .account import Account
from .api import Refused, Reply
from .corrections import corrected, corrected_anonymously
from .log import Log
from .organiser import Organiser
from .proxies import Proxies
from .scheme import NO_TESTS, ballot_record, require_member, voting_named
from .scheme import NotReady as NotReady
from .trust import Untrusted, doubting, number_in
from .voting_code import check_organiser, read_code_or_link
from .wallet import Secrets, Store, decode_secrets, encode_secrets

BALLOT_KEY_BITS = 2048
NewKey = Callable[[], Awaitable[RSAPrivateKey]]


async def make_key() -> RSAPrivateKey:
    """A fresh ballot key."""
    return await asyncio.to_thread(rsa.generate, BALLOT_KEY_BITS)


class RecordedBallot(NamedTuple):
    """A member's ballot in this `entry` of the log."""

    entry: int
    fingerprint: str


class Voter:
    """One voter with one account.

    After a failure or a crash, call the same method again: it continues where it stopped. `new_key` makes a new ballot
    key. If an election's view lists several `voters`, `member` is the id of one, and each has a `store` of their own.
    A voter with a voting `code`, or its link, signs in by `sign_in_with_code`; with the way `both`, by the account.
    The same steps serve the other schemes, where there is no credential to ask for, and `cast` uses the login.
    With a running cluster:

        election = await voter.fetch_election(election_id)
        await voter.ask_credential(election)
        voter.fill_in(election, [[2, 0]])  # One question: its third option, then its first.
        reply = await voter.cast(election, node=0)
        index = await voter.accept(election, reply.json())
        assert voter.recheck(election) == index
    """

    def __init__(
        self, account: Account, log: Log, store: Store, new_key: NewKey = make_key, member: str = "", code: str = ""
    ) -> None:
        self.member, self.code = member, code
        self.accepts_unsigned = False  # Set it only after telling the voter that a meeting's code file is lost.
        self.account, self.log = account, log
        log.public.member = account.api
        self._store, self._new_key = store, new_key
        # Loading a key takes a fifth of a second, so keys in use are kept.
        self._loaded: dict[bytes, RSAPrivateKey] = {}

    async def view(self, election: bytes) -> dict[str, Any]:
        """The election as a node shows it. Nothing of it is proven. Raises Refused, NoAnswer."""
        fields = await Organiser(self.account.api).election(election)
        for one in fields["voters"] if self.member else ():
            if one["id"] == self.member:
                fields |= {name: one[name] for name in ("weight", "group", "alike", "credential_issued")}
        return fields

    def proxies(self, election: bytes) -> Proxies:
        return Proxies(self.account.api, election, self.code_key)

    @property
    def code_key(self) -> SigningKey | None:
        """The key of the voting code, if there is one."""
        return voter_key(read_code_or_link(self.code).code) if self.code else None

    async def fetch_election(self, election: bytes) -> vote.TrustedElection:
        """The election, verified against the log. Raises Untrusted, Refused, NoAnswer, NotReady."""
        fields = await self.view(election)
        if fields["definition"] is None or fields["opened_at"] is None:
            raise NotReady("the election has not opened")
        believed = self.believe(election, fields, await self.log.entry(int(fields["opened_at"])))
        await self.log.confirm_opening(election, believed.eid)
        return await corrected(self.log, believed, fields)

    def believe(self, election: bytes, fields: dict[str, Any], opening: Entry) -> vote.TrustedElection:
        """Compares a `view` with its proven `opening`, which a majority must still confirm. Raises Untrusted."""
        believed = vote.for_member(vote.believe(self.log.trust, election, fields, opening), fields, self.member)
        if self.code:
            check_organiser(read_code_or_link(self.code), believed, opening, accepts_unsigned=self.accepts_unsigned)
        return believed

    async def ask_credential(self, election: vote.TrustedElection) -> None:
        """Gets the right to cast a ballot, if the scheme has such a step. Raises Refused, NoAnswer, BlindError."""
        await election.voting.reserve(self, election)

    def fill_in(self, election: vote.TrustedElection, answers: Choice) -> bytes:
        """Encrypts, signs and stores the ballot, unless there is one. Raises NotReady, InvalidChoice."""
        secrets = self.secrets(election)
        if secrets is None or not secrets.body:
            secrets = election.voting.fill_in(self, election, answers)
            self.keep(secrets)
        return secrets.body

    def seal(self, election: vote.TrustedElection, answers: Choice) -> UncastBallot:
        """Encrypts a ballot of the mix-net, and stores nothing. Either `test` it, or pass it to `commit`.

        Raises NotReady, InvalidChoice, and ValueError in another scheme.
        """
        return election.voting.seal(election, answers)

    def commit(self, election: vote.TrustedElection, sealed: UncastBallot) -> bytes:
        """Stores a sealed ballot for `cast`, unless there is one, and returns the stored one. Raises ValueError."""
        ballot = sealed.release()
        secrets = self.secrets(election)
        if secrets is None or not secrets.body:
            self.keep(ballot_record(election, ballot))
        return self.ballot(election)

    async def recorded(self, election: vote.TrustedElection) -> RecordedBallot | None:
        """Proves from the log which ballot is recorded for this member. Returns None if a node says that none is.

        Raises Untrusted, Refused, NoAnswer, NotReady, and ValueError if the scheme has no fingerprints.
        """
        if not election.has_ballot_tests:
            raise ValueError(NO_TESTS)
        require_member(election)
        voters = (await self.view(election.id))["voters"] or []
        member: dict[str, Any] = next((voter for voter in voters if voter["id"] == b64(election.voter)), {})
        if member.get("ballot_at") is None:
            return None
        entry = await self.log.entry(number_in(member, "ballot_at"))
        ballot = election.voting.recorded_ballot(election, entry, self.code_key)
        return RecordedBallot(entry.index, election.fingerprint_of(ballot) or "")

    async def cast(self, election: vote.TrustedElection, node: int) -> Reply:
        """Sends the stored ballot to one node. `accept` must verify the answer. Raises Refused, NoAnswer, NotReady."""
        return await election.voting.cast(self, election, node)

    async def accept(self, election: vote.TrustedElection, answer: dict[str, Any]) -> int:
        """Verifies and stores the receipt of a cast. Returns its index. Raises Untrusted, NoAnswer."""
        with doubting("the answer has no receipt"):
            text = str(answer["receipt"]).encode()
        self.log.offer(answer.get("consistency"))
        index = await self.log.receipt(text, self.ballot(election))
        if not election.takes_ballots_at(vote.recorded_us(election, text)):
            # The dates may have been corrected since. Nobody says who they are just after casting.
            with suppress(Refused):
                election = await corrected_anonymously(self.log, election)
        vote.check_recorded_for(election, text)
        election.voting.check_recorded(election, text)
        if election.casts_signed_in:
            self.account.api.index = max(self.account.api.index, index)
        if index != answer.get("index"):
            raise Untrusted("the answer names another place than its receipt")
        secrets = self.secrets(election)
        assert secrets is not None
        older, proof = self.log.trust.step
        self.keep(msgspec.structs.replace(secrets, receipt=text, older=older.body(), consistency=proof))
        return index

    async def set_lost_receipt_aside(self, election: vote.TrustedElection) -> bool:
        """Tells whether a recovery has lost the stored receipt's ballot, which can then be cast again.

        The receipt is kept as evidence, in a record of its own. Raises Untrusted, NoAnswer, and Refused(BallotLost) if
        the ballot must not be cast again.
        """
        secrets = self.secrets(election)
        if not (secrets and secrets.receipt and await self.log.has_lost(secrets.receipt)):
            return False
        if not election.casts_signed_in:
            detail = (
                "the server was restored, and your ballot was lost. You can cast it again only if the organiser "
                "resumes the election: keep your receipt, and tell the organiser"
            )
            raise Refused(409, "BallotLost", detail)
        evidence = f"lost-{secrets.eid.hex()}-{sha256(secrets.receipt).hexdigest()[:8]}"
        self._store.save(evidence, encode_secrets(secrets))
        self.keep(msgspec.structs.replace(secrets, receipt=b"", older=b"", consistency=()))
        return True

    def recheck(self, election: vote.TrustedElection) -> int:
        """Verifies the stored receipt again, without asking anybody. Returns the index. Raises Untrusted, NotReady.

        It cannot notice that a recovery has lost the ballot, so call `set_lost_receipt_aside` first.
        """
        secrets = self.secrets(election)
        if secrets is None or not secrets.receipt:
            raise NotReady("there is no receipt")
        return self.log.trust.receipt(secrets.receipt, secrets.body)[0]

    async def claim_unused(self, election: vote.TrustedElection | Secrets) -> int:
        """After the close: claims that the credential was never used. Returns the claim's index in the log, proven.

        Nobody learns who the voter is. A dishonest registrar can make false credentials and vote with them: if there
        are then more ballots and claims than credentials, the fraud is proven.

        A ballot may have been sealed and sent: if it was recorded, the claim is refused as AlreadyCast. Raises
        NotReady, Untrusted, NoAnswer, and Refused: NotClosed, ClaimsClosed, AlreadyCast.
        """
        secrets = self.secrets(election)
        if secrets is None:
            raise NotReady("there is no credential")
        voting = voting_named(DEFAULT_SCHEME) if isinstance(election, Secrets) else election.voting
        return await voting.claim_unused(self, secrets)

    def is_published(self, election: vote.TrustedElection, names: set[bytes]) -> bool:
        """Whether the stored ballot is among the names on the downloaded board."""
        return sha256(self.ballot(election)).digest() in names

    # -- the wallet

    async def new_ballot_key(self) -> RSAPrivateKey:
        key = await self._new_key()
        self._loaded[rsa.dump_private(key)] = key
        return key

    def ballot_key(self, secrets: Secrets) -> RSAPrivateKey:
        if secrets.ballot_key not in self._loaded:
            self._loaded[secrets.ballot_key] = rsa.load_private(secrets.ballot_key)
        return self._loaded[secrets.ballot_key]

    def ballot(self, election: vote.TrustedElection) -> bytes:
        """The stored ballot. Raises NotReady."""
        secrets = self.secrets(election)
        if secrets is None or not secrets.body:
            raise NotReady("there is no sealed ballot yet")
        return secrets.body

    def secrets(self, election: vote.TrustedElection | Secrets) -> Secrets | None:
        """What is stored for this election, None before `ask_credential`. Raises WalletError, Untrusted."""
        data = self._store.load(election.eid.hex())
        if data is None:
            return None
        secrets = decode_secrets(data)
        if not hmac.compare_digest(secrets.eid, election.eid):
            raise Untrusted("the stored secrets are of another election")
        return secrets

    def keep(self, secrets: Secrets) -> None:
        self._store.save(secrets.eid.hex(), encode_secrets(secrets))
