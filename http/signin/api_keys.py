"""What an API key looks like, and what a request that has one may do."""

import hmac
import secrets
from contextvars import ContextVar
from hashlib import sha256
from time import time

from ...ledger.format.base64url import b64, unb64
from ...projections.accounts.api_keys import ApiKeyRow
from ...voting.commands import Command, encode_command
from ...voting.election.api_keys import WithApiKey
from ..plumbing.describe import Operation
from ..plumbing.problems import Refused

PREFIX = "ballot_"
"""It tells a key from an access token, and lets a scanner for leaked secrets find it."""
ID_BYTES, SECRET_BYTES = 16, 32

current_key: ContextVar[ApiKeyRow | None] = ContextVar("current_key", default=None)
"""The key of the request that is being answered."""


def new_key() -> tuple[bytes, bytes, str]:
    """Its id, the hash of its secret, and the text that a script sends."""
    key, secret = secrets.token_bytes(ID_BYTES), secrets.token_bytes(SECRET_BYTES)
    return key, sha256(secret).digest(), PREFIX + b64(key + secret)


def read_key(text: str) -> tuple[bytes, bytes]:
    """Its id, and the hash of its secret. Raises Refused(InvalidToken)."""
    try:
        data = unb64(text.removeprefix(PREFIX), ID_BYTES + SECRET_BYTES)
    except ValueError as error:
        raise Refused("InvalidToken", "this is not a whole API key") from error
    return data[:ID_BYTES], sha256(data[ID_BYTES:]).digest()


def require_allowed(key: ApiKeyRow | None, digest: bytes, operation: Operation) -> ApiKeyRow:
    """Raises Refused(InvalidToken, ApiKeyEnded, OutOfScope)."""
    if key is None or not hmac.compare_digest(key.digest, digest):
        raise Refused("InvalidToken", "this server has no such API key")
    if key.has_ended:
        raise Refused("ApiKeyEnded", "this API key was revoked, or ended by a password reset, a restore or a lost role")
    if key.expires_us <= time() * 1_000_000:
        raise Refused("ApiKeyEnded", "this API key has expired: create another in the console")
    if not operation.takes_api_key:
        raise Refused("OutOfScope", "an API key cannot do this: sign in")
    if key.access not in (scopes := operation.api_key_scopes):
        raise Refused("OutOfScope", f"this API key has the scope {key.access}, and this needs {' or '.join(scopes)}")
    return key


def attributed(command: Command) -> Command:
    """If a script sent the command, the leader checks its key again and records its use."""
    if (key := current_key.get()) is None:
        return command
    return WithApiKey(key.key, key.user_id, getattr(command, "election", b""), encode_command(command))
