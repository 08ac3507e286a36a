"""Writes the mails to voters. Their names and addresses come from private parts of the log."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import cast

from msgspec.structs import replace

from ...ledger.format.base64url import b64
from ...ledger.private_parts import PrivateParts
from ...ledger.store.vault import Vault
from ...ledger.turns import in_turns
from ...mail.address import BadAddress
from ...mail.bounce import message_name
from ...mail.languages import VoterLanguages
from ...mail.letter import Addressee, Kind, Letter
from ...mail.message import MailMessage, compose
from ...mail.notices import Occasion
from ...mail.provider import Provider
from ...mail.transport import Delivery
from ...voting.drafts.documents import decode_draft
from ...voting.election.addresses import NOBODY, ListedAddress
from ...voting.election.mail import CANCELLATION, INVITATION, REMINDER, RESUMPTION, MailOrdered
from ...voting.life_cycle import OPEN
from ..accounts.branding import current_branding
from ..db.private import ROLLS_AT_ONCE, PrivateReader, addresses_in
from ..db.rows import Connection, column
from ..elections import corrections, queries
from ..elections.contacts import current_contact
from ..elections.reissues import allowed_proxies, had_voted
from ..elections.trustee_links import trustee_links
from ..elections.trustees import sole_holder
from ..mail.call_mail import CALL_KINDS, with_call
from ..mail.correction_notes import with_corrections
from ..mail.mail_views import RESULTS
from ..mail.meeting_notice import read_notice
from ..mail.restore_mail import resumption_values
from ..results.class_exposure import exposed_voters
from ..results.results import with_result
from ..roll import personal_links
from . import mail_due
from .mail_due import MailRound

Messages = list[tuple[bytes, MailMessage | Delivery]]
"""Each voter with the message, or with the outcome if no message can be written."""


@dataclass(frozen=True)
class MailSender:
    """How a node sends mail. `site` is the address for links. Where single sign-on is required, it has no
    `personal_links`. `has_inbox`: it reads returned mail.
    """

    provider: Provider
    languages: VoterLanguages
    sender: str
    site: str
    personal_links: bool = True
    has_inbox: bool = False


class Writer:
    def __init__(self, post: MailSender, parts: PrivateParts, vault: Vault) -> None:
        self._post = post
        self._parts = parts
        self._vault = vault

    async def write(self, connection: Connection, due: MailRound, claim: bytes, voters: Sequence[bytes]) -> Messages:
        """Writes the messages for these voters. Raises ValueError if the letter cannot be written for anybody."""
        members, occasion = await self._members(connection, due, voters), await self._occasion(connection, due)
        own = await self._post.languages.of(due.election, voters) if due.kind == "issued" else {}
        sharing = await mail_due.sharing(connection, due.election, [one for one in members.values() if one.mailbox])
        holders = await mail_due.holders(connection, due.election, voters) if due.kind == "issued" else {}
        named = await self._members(connection, due, list(set(holders.values()))) if holders else {}
        secrets = await self._link_secrets(connection, due, occasion, members)
        kinds, letter = await _kinds(connection, due, voters), cache(occasion.letter)
        exposed = await self._exposed(connection, due, occasion)
        personal = await resumption_values(connection, due.election, occasion, voters) if due.kind == RESUMPTION else {}

        def message(voter: bytes) -> MailMessage | Delivery:
            member = members.get(voter, NOBODY)
            to = Addressee(member.name, member.number, voter in sharing, secrets.get(voter))
            if voter in holders:
                holder = named.get(holders[voter], NOBODY)
                used = occasion.letter("proxy_used", None, to, name=holder.name or holder.number)
                return self._message(used, member.address, claim, voter)
            write = occasion._replace(is_exposed=True).letter if voter in exposed else letter
            written = write(kinds[voter], own.get(voter), to, **personal.get(voter, {}))
            return self._message(written, member.address, claim, voter)

        return list(zip(voters, await in_turns(message, voters), strict=True))

    async def _exposed(self, connection: Connection, due: MailRound, occasion: Occasion) -> set[bytes]:
        """Reads whom this mail must tell that their votes may not stay secret."""
        row = await queries.election(connection, due.election) if due.kind in (INVITATION, REMINDER) else None
        return await exposed_voters(connection, PrivateReader(self._vault), row, occasion.draft) if row else set()

    async def _link_secrets(
        self, connection: Connection, due: MailRound, occasion: Occasion, members: Mapping[bytes, ListedAddress]
    ) -> dict[bytes, str]:
        if occasion.page == "manage":
            return {}
        if self._post.personal_links and due.kind == mail_due.RELEASE:
            links = await trustee_links(connection, self._vault, due.election)
            return {trustee: link.secret for trustee, link in links.items()}
        if not (self._post.personal_links and occasion.has_personal_link(cast(Kind, due.kind))):
            return {}
        recipients = await personal_links.recipients(connection, due.election, list(members))
        return {
            voter: personal_links.link_secret(self._vault, due.election, members[voter], recipient.generation)
            for voter, recipient in recipients.items()
        }

    def _message(self, letter: Letter, address: str, claim: bytes, voter: bytes) -> MailMessage | Delivery:
        """A message to one voter. If the address is not valid, only this voter gets no mail."""
        if not address:
            return Delivery("bounced", "the address is not known any more")
        name = message_name(claim, voter, self._vault.mail_tag(claim, voter))
        try:
            return compose(self._post.sender, address, letter, name)
        except BadAddress:
            return Delivery("bounced", "no mail can be addressed like this")

    async def _occasion(self, connection: Connection, due: MailRound) -> Occasion:
        draft = due.draft
        if draft is None:
            [entry] = await self._parts.read_some([due.draft_at or 0])
            draft = entry.private or b""
        row = await queries.election(connection, due.election)
        assert row is not None, "elections stay for good"
        corrected = (await corrections.of(connection, [due.election]))[due.election]
        dated = row.with_dates(decode_draft(draft))
        private = PrivateReader(self._vault)
        dated = replace(dated, contact=await current_contact(connection, private, row, dated.contact))
        occasion = Occasion(self._post.site, b64(due.election), dated, is_open=due.status == OPEN)
        if due.kind in RESULTS:
            occasion = await with_result(connection, private, row, occasion)
        if due.kind in CALL_KINDS:
            occasion = await with_call(connection, private, row, occasion)
        elif row.is_meeting:
            occasion = occasion._replace(meeting=await read_notice(connection, private, due.election, dated))
        elif due.letter in ("count_turn", "key_spent") and await sole_holder(connection, row):
            occasion = occasion._replace(page="manage")

        has_reason = due.kind == CANCELLATION or (due.kind == INVITATION and row.replaces)
        return with_corrections(occasion, corrected)._replace(
            is_meeting=row.is_meeting and due.kind not in CALL_KINDS,
            is_public=row.is_public,
            branding=await current_branding(connection),
            why=await _own_words(connection, private, due) if has_reason else "",
            is_cancelled_by_restore=row.after_restore == "cancelled",
            ends_proxies=due.kind == INVITATION and await allowed_proxies(connection, row.replaces),
        )

    async def _members(
        self, connection: Connection, due: MailRound, voters: Sequence[bytes]
    ) -> dict[bytes, ListedAddress]:
        find = mail_due.invitations if due.kind == mail_due.RELEASE else mail_due.places
        places = await find(connection, due.election, voters)
        entries = sorted(set(places.values()))
        found: dict[bytes, ListedAddress] = {}
        for start in range(0, len(entries), ROLLS_AT_ONCE):
            for entry in await self._parts.read_some(entries[start : start + ROLLS_AT_ONCE]):
                found |= {one.voter: one for one in addresses_in(entry) if places.get(one.voter) == entry.index}
        return found


async def _kinds(connection: Connection, due: MailRound, voters: Sequence[bytes]) -> dict[bytes, Kind]:
    """Which letter each voter gets. The invitation to a corrected election says whether they must vote again."""
    row = await queries.election(connection, due.election) if due.kind == INVITATION else None
    if row is None or row.replaces is None:
        return dict.fromkeys(voters, due.letter or cast(Kind, due.kind))
    if row.after_restore == "repeat":  # Nobody knows who voted after the backup.
        return dict.fromkeys(voters, "repeat")
    again = await had_voted(connection, due.election, row.replaces, voters)
    return {voter: "vote_again" if voter in again else "corrected" for voter in voters}


async def _own_words(connection: Connection, private: PrivateReader, due: MailRound) -> str:
    """What the organiser wrote into the election's newest mail of this kind."""
    query = """select index from ledger_entry where kind = 'MailOrdered' and position(%b in public) > 0
               and position(%b in public) > 0 and index <= (select index from ledger_applied)
               order by index desc limit 1"""
    newest = await column(connection, query, (due.election, due.kind.encode()))
    words = await private.read(connection, newest[0], MailOrdered.Private) if newest else None
    return words.text if words else ""
