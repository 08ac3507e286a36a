"""A voter's folder `wallet`: only one program uses it at a time, and the next one finds what the last one left."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

import filelock
import msgspec

from ..ledger.format.base64url import b64
from ..lists.members import folded
from .account import Login
from .vote import TrustedElection
from .wallet import FolderStore, Secrets, WalletError, decode_secrets

RECORD = "session"
EID_DIGITS = 64


class Who(NamedTuple):
    """One of the members whose votes a wallet keeps apart."""

    number: str
    name: str

    def __str__(self) -> str:
        return " ".join(filter(None, self))

    @property
    def folder(self) -> str:
        """Within the wallet. It is the same in every election, which a voter's id is not."""
        return f"member-{sha256(repr(tuple(self)).encode()).hexdigest()[:12]}"

    def is_called(self, text: str) -> bool:
        return folded(text.strip()) in map(folded, (self.number, self.name, str(self)))


class WalletState(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True, omit_defaults=True):
    """What the wallet remembers. `elections`: by eid in hex, (id, title). `ca`: a path, or empty. `members`:
    those behind a shared mailbox who have a folder in the wallet. `code`: a voting code or its link. `coded`: by
    election, the voter for whom a code has signed in here.
    """

    nodes: tuple[str, ...] = ()
    ca: str = ""
    email: str = ""
    login: Login | None = None
    elections: Mapping[str, tuple[str, str]] = {}
    members: tuple[Who, ...] = ()
    code: str = ""
    coded: Mapping[str, str] = {}


class Wallet:
    """Stores everything before it is used. `held` makes sure that only one command does so at a time."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.store = folder, FolderStore(folder)
        self.votes_folder, self.votes = folder, self.store

    def turn_to(self, member: Who) -> None:
        """From now on the votes are this member's. Nobody meets the vote of another by chance."""
        self.votes_folder = self.folder / member.folder
        self.votes = FolderStore(self.votes_folder)
        if member not in self.session.members:
            self.keep(members=(*self.session.members, member))

    @property
    def session(self) -> WalletState:
        """Raises WalletError."""
        data = self.store.load(RECORD)
        try:
            return WalletState() if data is None else msgspec.json.decode(data, type=WalletState)
        except msgspec.DecodeError as error:
            raise WalletError(f"a file in the wallet is damaged: {error}") from error

    def keep(self, **changes: object) -> None:
        self.store.save(RECORD, msgspec.json.encode(msgspec.structs.replace(self.session, **changes)))

    def name(self, election: TrustedElection) -> None:
        """Remembers the election's name, so that later commands need not ask a node."""
        named = {election.eid.hex(): (b64(election.id), election.definition.title)}
        self.keep(elections={**self.session.elections, **named})

    def secrets(self, eid: str) -> Secrets | None:
        """What is stored for an election. Raises WalletError."""
        data = self.votes.load(eid)
        return None if data is None else decode_secrets(data)

    @property
    def eids(self) -> list[str]:
        """The elections in the wallet."""
        return [name for name in self.votes.names() if is_eid(name)]

    def find(self, text: str) -> str | None:
        """The eid for an election's id or eid. None if the wallet has nothing of it."""
        if is_eid(text):
            return text if text in self.eids else None
        return next((eid for eid, (name, _) in self.session.elections.items() if name == text), None)


def is_eid(text: str) -> bool:
    return len(text) == EID_DIGITS and not set(text) - set("0123456789abcdef")


@contextmanager
def held(folder: Path, patience_s: float = 0) -> Iterator[Wallet]:
    """The wallet, for one command at a time: two could lose a credential. Raises WalletError."""
    wallet = Wallet(folder)
    try:
        with filelock.FileLock(folder / "lock", timeout=patience_s):
            yield wallet
    except filelock.Timeout:
        raise WalletError(f"another command is using {folder}: wait until it has ended") from None
