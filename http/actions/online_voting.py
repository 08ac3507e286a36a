"""Finds out for whom a signed-in user votes, in every ballot scheme. The rule book decides whether that is allowed."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated, NamedTuple

import msgspec
from falcon.asgi import Request

from ...ledger.format import receipt as receipts
from ...ledger.format.base64url import b64
from ...ledger.rpc import size_of
from ...mail.letter import preferred_language
from ...projections.roll.electors import Elector
from ...voting.commands import Command
from ...voting.cryptography.ed25519 import SIGNATURE_BYTES
from ..plumbing.fields import EntryHeader, EntryIndex, EntryPayload, OwnVoter
from ..plumbing.parse import B64, Input, Text, doc
from ..plumbing.problems import Refused
from ..plumbing.proofs import ConsistencyProof
from ..services import OpenedElection, Services
from ..signin.permissions import require_mailbox
from ..signin.tokens import Bearer
from .member_lookup import chosen_elector
from .personal_links import link_owner

VOTING_REFUSALS = (
    "ElectionNotOpen ElectionClosed ElectionCancelled NotOnRoll WhoseVote AlreadyIssued VoteInProgress Overloaded "
    "CodeNeeded CodeEnded BadSignature MailboxNeeded ProxyGiven UnknownProxy NoProxies TooManyProxies WrongElection "
    "ElectionPaused"
)
"""Those of every request to vote."""


class VoterBody(Input, frozen=True, kw_only=True):
    """What every request to vote has. A ballot scheme adds its own fields."""

    refresh_token: Annotated[
        Text,
        doc(
            "The login's newest one, which shows that the client has more than a stolen access token. A login by a "
            "personal link sends the link's secret, and one by a voting code nothing."
        ),
    ] = ""
    voter: OwnVoter = None
    signature: Annotated[B64 | None, doc("Of the request, by the key of the voter's code if there is one.")] = None


class VoteAuthority(NamedTuple):
    """By what right the user votes: the last fields of every `VoteCommand`."""

    signature: bytes | None
    holder: bytes | None
    meeting: bytes | None
    listed_as: bytes | None


class Voting(NamedTuple):
    opened: OpenedElection
    elector: Elector
    authority: VoteAuthority


@asynccontextmanager
async def voting(
    services: Services, req: Request, user: bytes, election: bytes, body: VoterBody
) -> AsyncIterator[Voting]:
    """Checks the login, and holds the voter's lock while the caller records the scheme's command. Raises Refused."""
    by_code, signed = req.context.bearer.by_code, bytes(body.signature or b"")
    if not by_code and not await _is_login(services, req.context.bearer, election, body.refresh_token):
        raise Refused("InvalidToken", "refresh_token is missing, not your login's, or too old: log in again")
    with services.gate:
        opened = await services.opened.by_id(election)
        meeting = opened.definition.meeting
        require_mailbox(opened.definition.way, by_code=by_code)
        elector = await services.peek(chosen_elector, election, user, body.voter)
        if elector.is_represented:
            raise Refused("ProxyGiven", "you have given a proxy: take it back to vote yourself")
        if (elector.key or signed) and len(signed) != SIGNATURE_BYTES:
            raise Refused("CodeNeeded", "the request is not signed with the voter's code")
        async with services.mutex.hold(f"credential:{b64(opened.eid)}:{b64(elector.voter)}"):
            if not elector.holder and (language := preferred_language(req.get_header("Accept-Language") or "")):
                await services.languages.keep(election, elector.voter, language)
            meeting_id = bytes.fromhex(meeting.id) if meeting and (elector.holder or elector.key) else None
            yield Voting(opened, elector, VoteAuthority(signed or None, elector.holder, meeting_id, elector.listed_as))


class CastReceipt(msgspec.Struct, frozen=True, omit_defaults=True):
    index: EntryIndex
    header: EntryHeader
    public: EntryPayload
    receipt: Annotated[str, doc("A C2SP tlog-proof of the entry. It shows no vote.")]
    consistency: Annotated[ConsistencyProof | None, doc("In a meeting: from the opening to the receipt.")] = None


async def record_cast(services: Services, eid: bytes, command: Command) -> tuple[CastReceipt, bool]:
    """For a scheme whose ballot comes with the login. Returns the receipt, and whether the ballot is new."""
    cast = await services.record(command, receipt=True)
    receipt = receipts.encode(receipts.Receipt(cast.index - 1, cast.header, b"", cast.proof, cast.note, cast.public))
    consistency = await services.proofs.since_opening(eid, size_of(cast.note))
    return CastReceipt(cast.index, B64(cast.header), B64(cast.public), receipt.decode(), consistency), cast.new


async def _is_login(services: Services, bearer: Bearer, election: bytes, refresh_token: str) -> bool:
    if not bearer.by_link:
        return await services.refresh_tokens.is_login(bearer.user, refresh_token)
    owner = await link_owner(services, election, refresh_token)
    return owner is not None and owner.user == bearer.user
