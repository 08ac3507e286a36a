"""The code file: the seed of an organisation's voting codes, and its members, under a passphrase.

No server ever has it. The console writes and reads the same format (docs/protocol/elections.md, "The code file").
"""

import secrets
from collections import Counter
from pathlib import Path
from typing import Annotated

import msgspec

from ..ledger.format.base64url import b64
from ..ledger.format.newer import NewerFormat
from ..voting.definitions.way import Way
from . import sealed_file
from .files import replace_private

FORMAT, VERSION = "ballot-codes", sealed_file.VERSION
ROUNDS = sealed_file.ROUNDS
MOST_ISSUES = 100
"""So many codes one member can have in one election. It bounds the search for the code of a key."""

IdText = Annotated[str, msgspec.Meta(pattern=r"\A[A-Za-z0-9_-]{21}[AQgw]\Z")]
"""16 bytes in base64url, as the API writes them."""


class CodeFileError(Exception):
    """The file cannot be read or written. The message says why, and contains nothing secret."""


class NewerCodeFile(CodeFileError, NewerFormat):
    pass


_KIND = sealed_file.FileKind(FORMAT, "code-file", "code file", CodeFileError, NewerCodeFile)


class CodeHolder(msgspec.Struct, omit_defaults=True, forbid_unknown_fields=True, kw_only=True):
    """A member, as the organisation knows them. `postal` has the lines under the name on an envelope.

    `issues` has the number of the newest code, for each election in which one was made. Without any, the member signs
    in by mail.
    """

    voter: IdText
    number: str = ""
    name: str = ""
    email: str = ""
    postal: str = ""
    weight: Annotated[str, msgspec.Meta(pattern=r"\A[0-9]{1,20}(\.[0-9]{1,20})?\Z")] = "1"
    group: str = ""
    issues: dict[IdText, Annotated[int, msgspec.Meta(ge=1, le=MOST_ISSUES)]] = {}

    @property
    def label(self) -> str:
        """What tells this member from the others, for messages."""
        return " ".join(filter(None, (self.number, self.name))) or self.email or self.voter


class CodeFile(msgspec.Struct, omit_defaults=True, forbid_unknown_fields=True):
    """`election` is the one that it was made for. It also serves those that copied its roll. `way`: as the organiser
    chose it, so that no server can speak of another. `phone` is printed on the letters.
    """

    election: IdText
    seed: Annotated[bytes, msgspec.Meta(min_length=32, max_length=32)]
    members: list[CodeHolder]
    way: Way | msgspec.UnsetType = msgspec.UNSET
    phone: str = ""

    def __repr__(self) -> str:
        return f"CodeFile({self.election}, {len(self.members)} members)"


def new_code_file(election: bytes) -> CodeFile:
    return CodeFile(b64(election), secrets.token_bytes(32), [])


def new_voter_id() -> str:
    return b64(secrets.token_bytes(16))


def seal_codes(file: CodeFile, passphrase: str) -> bytes:
    """The bytes of the file. Raises CodeFileError."""
    return _KIND.seal(file, passphrase, ROUNDS)


def unseal_codes(data: bytes, passphrase: str) -> CodeFile:
    """Raises CodeFileError."""
    file = _KIND.unseal(data, passphrase, CodeFile, ROUNDS)
    for voter, count in Counter(member.voter for member in file.members).items():
        if count > 1:
            raise CodeFileError(f"it opens, but has the voter {voter} twice")
    return file


def read_code_file(path: Path, passphrase: str) -> CodeFile:
    """Raises CodeFileError."""
    try:
        return unseal_codes(path.read_bytes(), passphrase)
    except OSError as error:
        raise CodeFileError(f"{path} cannot be read: {error.strerror}") from error
    except CodeFileError as error:
        raise type(error)(f"{path}: {error}") from error


def save_code_file(path: Path, file: CodeFile, passphrase: str) -> None:
    """Puts the new file in the place of the old one only after it was read back. Raises CodeFileError."""

    def test(written: Path) -> None:
        if read_code_file(written, passphrase) != file:
            raise CodeFileError(f"{path} could not be written correctly, and stays as it was")

    try:
        replace_private(path, seal_codes(file, passphrase), test)
    except OSError as error:
        raise CodeFileError(f"{path} cannot be written: {error.strerror}") from error
