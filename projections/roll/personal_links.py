"""Personal links: the secret in a member's mails that signs them in to one election or meeting.

No secret is stored. Any node computes it from the data key, the salt in the member's private record, and the link's
generation, which changes whenever the member is taken off the roll. A correction of the address does that too.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from ...ledger.format.base64url import b64
from ...ledger.format.frame import frame, u64
from ...ledger.store.vault import Vault
from ...voting.election.addresses import ListedAddress
from ..db.rows import Connection, column, fetch

ID_BYTES = 16
SECRET_BYTES = 32
"""The voter's id, and the tag."""

# With `offset 0` PostgreSQL looks up each voter by the key, even if it has no statistics of the election yet.
_RECIPIENTS = """
select asked.voter, listed.address_at,
       coalesce((select at from removals where election = %(election)b and voter = asked.voter), 0) as generation
from unnest(%(voters)b::bytea[]) as asked (voter)
cross join lateral (select address_at from roll_tags where election = %(election)b and voter = asked.voter
                    and mailbox is not null and not address_is_outdated(election, voter, tag) offset 0) as listed
where (select weight from roll where election = %(election)b and voter = asked.voter) is not null"""


@dataclass(frozen=True, slots=True)
class Recipient:
    """A member who is on the roll with an address, which is in the private part of the entry `address_at`."""

    voter: bytes
    address_at: int
    generation: int


async def recipients(connection: Connection, election: bytes, voters: Sequence[bytes]) -> dict[bytes, Recipient]:
    """Those of the voters who can have a personal link now."""
    found = await fetch(connection, Recipient, _RECIPIENTS, {"election": election, "voters": list(voters)})
    return {recipient.voter: recipient for recipient in found}


def link_secret(vault: Vault, election: bytes, member: ListedAddress, generation: int) -> str:
    """The salt makes a stolen data key useless without the database."""
    message = frame("personal-link", election, member.voter, member.salt, u64(generation))
    return b64(member.voter + vault.link_tag(message))


def link_user(election: bytes, voter: bytes) -> bytes:
    """The user of a login by a personal link. It is twice as long as any other id, so it can be no account's."""
    return election + voter


async def is_in_force(connection: Connection, user: bytes, generation: int, election: bytes | None) -> bool:
    """Whether this login's link is still valid, and is for `election` or its meeting, if one is given."""
    own, voter = user[:ID_BYTES], user[ID_BYTES:]
    query = "select meeting from elections where election = %b"
    if election not in (None, own) and await column(connection, query, (election,)) != [own]:
        return False
    recipient = (await recipients(connection, own, [voter])).get(voter)
    return recipient is not None and recipient.generation == generation
