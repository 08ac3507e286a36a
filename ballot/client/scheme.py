"""What a ballot scheme gives the programs of voters and organisers. It is the `SCHEME` of the scheme's `client`."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING, Any, ClassVar

from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..voting.counting import Choice
from ..voting.cryptography.ed25519 import SigningKey
from ..voting.definitions.definition import Definition
from ..voting.election.messages import Event
from ..voting.scheme import scheme_part
from ..voting.uncast_ballot import UncastBallot
from .api import Api, Refused, Reply
from .wallet import Secrets

if TYPE_CHECKING:
    from .log import Log
    from .organiser import Organiser
    from .vote import TrustedElection
    from .voter import Voter

NO_TESTS = "this election's ballots have no fingerprint, and cannot be tested: only those of the mix-net can"


class NotReady(Exception):
    """Another step must come first."""


class SchemeVoting(ABC):
    """The steps of a vote are `reserve`, `fill_in`, `cast` and `check_recorded`. `Voter` says what each raises."""

    request: ClassVar[type[Event]]
    """The event with which a voter votes, or begins to."""
    casts_signed_in: ClassVar[bool] = False
    receipt_shows_vote: ClassVar[bool] = True

    def check_keys(self, election: bytes, definition: bytes) -> None:
        """Raises ValueError if a voter must not encrypt to the keys of this definition."""

    def describe_keys(self, election: bytes, definition: Definition) -> Iterable[str]:
        """The scheme's own fields, in lines for an organiser who is about to sign them."""
        return ()

    async def show_fingerprints(
        self, organiser: Organiser, draft: Mapping[str, Any], tell: Callable[[str], None]
    ) -> Sequence[object]:
        """Those of a key that the trustees made together, for the organiser to compare. Raises NotReady, Untrusted."""
        return []

    def fingerprints(self, election: bytes, definition: Definition) -> Sequence[object]:
        """The same, of an election that was opened. Raises ValueError, Untrusted."""
        return []

    def has_sound_classes(self, definition: Definition) -> bool:
        """Whether the scheme's own fields fit the weight classes. An organiser asks before signing."""
        return True

    async def reserve(self, voter: Voter, election: TrustedElection) -> None:
        """Gets the right to cast a ballot later, without the login."""

    @abstractmethod
    def fill_in(self, voter: Voter, election: TrustedElection, answers: Choice) -> Secrets:
        """The wallet's record, with a new ballot as its `body`."""

    def seal(self, election: TrustedElection, answers: Choice) -> UncastBallot:
        """Makes a ballot to test or to cast. Raises NotReady, InvalidChoice, and ValueError if there are no tests."""
        raise ValueError(NO_TESTS)

    def recorded_ballot(self, election: TrustedElection, entry: Entry, key: SigningKey | None) -> bytes:
        """Returns the ballot of `election.voter` in a proven entry, which `key` must have signed. Raises Untrusted."""
        raise ValueError(NO_TESTS)

    @abstractmethod
    async def cast(self, voter: Voter, election: TrustedElection, node: int) -> Reply: ...

    def check_recorded(self, election: TrustedElection, receipt: bytes) -> None:
        """Raises Untrusted if the entry in a verified receipt is void for a reason that only this scheme has."""

    async def claim_unused(self, voter: Voter, secrets: Secrets) -> int:
        """Tells the log that what was reserved was never used."""
        raise NotReady("this election has nothing to claim")

    @abstractmethod
    def signed_message(self, election: bytes, request: Any) -> bytes:
        """What a voter's code signs in a `request`."""

    @abstractmethod
    async def published_names(self, api: Api, log: Log, election: bytes) -> set[bytes]:
        """The SHA-256 of every public ballot of the election. Raises Untrusted, Refused, NoAnswer."""


class SignedInVoting(SchemeVoting):
    """A scheme in which the ballot is cast in one request, with the login."""

    casts_signed_in = True
    path: ClassVar[str]
    """Of that request, below the election's."""

    @abstractmethod
    def make_ballot(self, election: TrustedElection, answers: Choice) -> bytes:
        """A ballot for `election.voter`. Raises InvalidChoice."""

    @abstractmethod
    def cast_fields(self, election: TrustedElection, ballot: bytes, key: SigningKey | None) -> dict[str, Any]:
        """The body of the request, apart from the login's token. `key` is that of a voting code."""

    def fill_in(self, voter: Voter, election: TrustedElection, answers: Choice) -> Secrets:
        require_member(election)
        return ballot_record(election, self.make_ballot(election, answers))

    async def cast(self, voter: Voter, election: TrustedElection, node: int) -> Reply:
        """A ballot for a weight or group that has changed is given up."""
        fields = self.cast_fields(election, voter.ballot(election), voter.code_key)
        fields["refresh_token"], path = voter.account.refresh_token, f"/api/elections/{b64(election.id)}/{self.path}"
        try:
            return await voter.account.api.ask("POST", path, fields, only_at=node)
        except Refused as refused:
            if refused.refusal in ("WrongClass", "BallotProof"):
                voter.keep(ballot_record(election, b""))
            raise


def require_member(election: TrustedElection) -> None:
    """Raises NotReady unless it is clear whose ballot this is."""
    if not election.voter:
        raise NotReady("this login is not on the roll, or votes for several members: name the `member`")


def ballot_record(election: TrustedElection, ballot: bytes) -> Secrets:
    """Returns the wallet's record, which has only the ballot. Its randomness is forgotten at once."""
    return Secrets(eid=election.eid, ballot_key=b"", prefix=b"", blinded=b"", inverse=b"", body=ballot)


@cache
def voting_named(scheme: str) -> SchemeVoting:
    voting: SchemeVoting = scheme_part(scheme, "client")
    return voting
