"""The secret in a trustee's mails, which signs them in for the steps that their key signs.

No secret is stored. It follows from the data key and the salt of the invitation, so it ends with the invitation.
"""

from typing import NamedTuple

from ...ledger.format.base64url import b64
from ...ledger.format.frame import frame
from ...ledger.store.vault import Vault
from ...voting.events import PrivateAddress, read_private
from ..db.private import PrivateReader
from ..db.rows import Connection
from . import queries, trustees


class TrusteeLink(NamedTuple):
    """`user` is the id of the trustee's account."""

    secret: str
    user: bytes
    address: str


async def trustee_links(connection: Connection, vault: Vault, election: bytes) -> dict[bytes, TrusteeLink]:
    """By the trustee's id. Only those who have enrolled a key have one."""
    enrolled = [row for row in (await trustees.of(connection, [election]))[election] if row.n and row.invited_at]
    entries = await PrivateReader(vault).entries(connection, [row.invited_at or 0 for row in enrolled])
    links = {}
    for row in enrolled:
        entry = entries.get(row.invited_at or 0)
        invited = read_private(entry, PrivateAddress) if entry else None
        account = await queries.account_by_tag(connection, invited.tag) if invited else None
        if row.user and entry and invited and account:
            tag = vault.link_tag(frame("trustee-link", election, row.user, entry.salt))
            links[row.user] = TrusteeLink(b64(tag), account.user_id, invited.address)
    return links


async def is_in_force(connection: Connection, user: bytes, linked: bytes, election: bytes | None) -> bool:
    """Whether the user is still a trustee of `linked`, and `election` is that one or a vote of the same meeting."""
    seen = await queries.seen(connection, linked, user)
    if seen is None or seen.trustee is None:
        return False
    if election in (None, linked):
        return True
    asked = await queries.election(connection, election) if election and seen.election.meeting else None
    return asked is not None and asked.meeting == seen.election.meeting
