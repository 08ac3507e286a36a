"""Checks the secret of a personal link. `projections/roll/personal_links.py` says how it is made."""

import hmac
from typing import NamedTuple

from ...ledger.format.base64url import unb64
from ...mail.letter import Addressee
from ...projections.elections import queries
from ...projections.elections.reissues import same_members
from ...projections.jobs.mail_due import sharing
from ...projections.roll import personal_links
from ...projections.roll.personal_links import ID_BYTES, SECRET_BYTES, link_secret, link_user
from ...voting.election.addresses import ListedAddress
from ..plumbing.problems import Refused
from ..services import Services


class LinkOwner(NamedTuple):
    """`election` has the roll: for a meeting's vote it is the meeting."""

    election: bytes
    member: ListedAddress
    generation: int
    shares_mailbox: bool

    @property
    def user(self) -> bytes:
        return link_user(self.election, self.member.voter)


async def require_link_owner(services: Services, election: bytes, secret: str) -> LinkOwner:
    """Raises Refused(LinkEnded), with the same words whatever is wrong with the link."""
    owner = await link_owner(services, election, secret)
    if owner is None:
        await services.position.ask_majority()  # The link may be newer than this node's tables.
        owner = await link_owner(services, election, secret)
    if owner is None:
        raise Refused("LinkEnded", "this link has ended, or is incomplete: sign in with a mailed code")
    return owner


async def link_owner(services: Services, election: bytes, secret: str) -> LinkOwner | None:
    """The member whose link this is, if it is valid now. A link also works in the election that replaced its own."""
    try:
        owner = await _owner_on_roll(services, election, unb64(secret, SECRET_BYTES)[:ID_BYTES])
    except ValueError:
        return None
    vault = services.deps.vault
    if owner and hmac.compare_digest(secret, link_secret(vault, owner.election, owner.member, owner.generation)):
        return owner
    row = await services.ask(queries.election, election)
    before = await link_owner(services, row.replaces, secret) if row and row.replaces else None
    if before is None:
        return None
    voters = await services.ask(same_members, before.election, election, [before.member.voter])
    owner = await _owner_on_roll(services, election, voters.get(before.member.voter, b""))
    # Whatever ends the member's link to the new election ends the old link too.
    return owner if owner and not owner.generation and owner.member.address == before.member.address else None


async def addressee_with_link(services: Services, election: bytes, voter: bytes) -> Addressee | None:
    """Returns the member as a mail with her personal link addresses her, or None if she can have no such link."""
    if (owner := await _owner_on_roll(services, election, voter)) is None:
        return None
    secret = link_secret(services.deps.vault, owner.election, owner.member, owner.generation)
    return Addressee(owner.member.name, owner.member.number, owner.shares_mailbox, secret)


async def _owner_on_roll(services: Services, election: bytes, voter: bytes) -> LinkOwner | None:
    if not services.settings.allows_personal_links:
        return None
    async with services.reading() as connection:
        row = await queries.election(connection, election)
        if row is not None and row.meeting is not None and not row.is_meeting:
            row = await queries.election(connection, row.meeting)
        if row is None:
            return None
        recipient = (await personal_links.recipients(connection, row.election, [voter])).get(voter)
        if recipient is None:
            return None
        member = (await services.private.members(connection, {(recipient.address_at, voter)})).get(voter)
        if member is None:
            return None
        if not (await services.draft(connection, row)).personal_links:
            return None
        shares_mailbox = bool(await sharing(connection, row.election, [member] if member.mailbox else []))
    return LinkOwner(row.election, member, recipient.generation, shares_mailbox)
