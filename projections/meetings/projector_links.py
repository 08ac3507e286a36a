"""The secret in the link that shows a meeting's screen without a login.

No secret is stored. Any node computes it from the data key and the link's generation, which each revocation changes.
"""

import hmac

from ...ledger.format.base64url import b64
from ...ledger.format.frame import frame, u64
from ...ledger.store.vault import Vault
from ..db.rows import Connection, column
from ..elections.queries import NOT_DELETED

PREFIX = "projector_"
"""It tells the secret from an access token."""


async def link_secret(connection: Connection, vault: Vault, meeting: bytes) -> str | None:
    """Computes the secret that is in force. Returns None if there is no such meeting, or if it was deleted."""
    query = f"""
        select coalesce((select generation from projector_links where election = elections.election), 0)
        from elections where election = %b and meeting = election and {NOT_DELETED}"""
    generations = await column(connection, query, (meeting,))
    if not generations:
        return None
    return PREFIX + b64(vault.link_tag(frame("projector-link", meeting, u64(generations[0]))))


async def is_in_force(connection: Connection, vault: Vault, meeting: bytes, secret: str) -> bool:
    """Tells whether this is the secret of the meeting's current link."""
    current = await link_secret(connection, vault, meeting)
    return current is not None and hmac.compare_digest(current.encode(), secret.encode())
