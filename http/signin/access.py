"""Who sends a request, and what they may do. It is read anew each time: power that is taken away is gone at once."""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn

from falcon.asgi import Request

from ...projections.accounts import api_keys, people
from ...projections.accounts.api_keys import ApiKeyRow
from ...projections.elections import queries, trustee_links
from ...projections.elections.committee import COMMITTEE
from ...projections.meetings import projector_links
from ...voting.commands import Command
from ...voting.leader.key_scope import RollCommand
from ..plumbing.describe import MEETING, NOMINATIONS, Operation
from ..plumbing.problems import Refused
from .api_keys import PREFIX, current_key, read_key, require_allowed
from .permissions import current_roles, for_login, is_in_force, is_reader, is_visible, known_election, meeting_row
from .tokens import ONLY_FOR_VOTING, Bearer

if TYPE_CHECKING:
    from ..services import Services

LINKABLE = ("Authorization", "Cookie", "Ledger-Index", "Idempotency-Key")
"""Headers that could connect a ballot with a person."""


class Access:
    """Sets `user`, `bearer`, `roles` and `second_step_at` in a request's context, `current_key` and `current_roles`."""

    def __init__(self, services: Services) -> None:
        self._services, self._ask, self._peek = services, services.ask, services.peek
        self._members_only = services.settings.members_only

    async def identify(self, req: Request, operation: Operation) -> bytes:
        """The user whose access token or API key the request has. Empty if none is sent or needed. Raises Refused."""
        who, req.context.bearer, req.context.roles, req.context.api_key = operation.who, None, [], ""
        req.context.sent_bearer = None  # It stays when `bearer` is dropped, because it may read a related election.
        req.context.projector_secret = ""
        current_key.set(None)
        current_roles.set(())
        for name in LINKABLE if who == "nobody" else ():
            if req.get_header(name) is not None:
                raise Refused("LinkableRequest", f"send this without the header {name}")
        if who in ("anyone", "nobody") or (who == "reader" and not self._members_only):
            return b""
        if who in ("reader", "guest") and req.get_header("Authorization") is None:
            return b""
        if operation.by_projector_link and (token := _token_of(req)).startswith(projector_links.PREFIX):
            req.context.projector_secret = token
            return b""
        return (await self._read_token(req)).user

    async def _read_token(self, req: Request) -> Bearer:
        if (token := _token_of(req)).startswith(PREFIX):
            req.context.api_key = token
            bearer = Bearer((await self._valid_key(req)).user_id)
        else:
            bearer = self._services.tokens.read(token)
        req.context.bearer = req.context.sent_bearer = bearer
        req.context.user = bearer.user
        return bearer

    async def _valid_key(self, req: Request) -> ApiKeyRow:
        key, digest = read_key(req.context.api_key)
        if (row := await self._peek(api_keys.by_id, key)) is None:
            await self._services.position.ask_majority()  # It may have been created a moment ago, at another node.
            row = await self._peek(api_keys.by_id, key)
        return require_allowed(row, digest, req.context.operation)

    async def admit(self, req: Request, election: bytes | None = None) -> None:
        """Refuses whoever may not, or no longer, do this. A stream asks again: see `stream_access.py`."""
        operation: Operation = req.context.operation
        req.context.admitted_at = self._services.position.index
        if req.context.projector_secret and election:
            await self._check_projector(req.context.projector_secret, election)
            return
        if req.context.api_key:
            current_key.set(await self._valid_key(req))
        if req.context.bearer is not None and req.context.bearer.by_trustee_link:
            await self._check_trustee(operation, req.context.bearer, election)
        elif req.context.bearer is not None and not req.context.bearer.has_account:
            await self._check_voter(req, operation, req.context.bearer, election)
        elif req.context.bearer is not None:
            await self._check_powers(req, operation, req.context.bearer, election)
        if operation.is_for_readers and election:
            await self.require_reader(req, election)

    async def require_in_scope(self, command: Command) -> None:
        """Keeps a limited key from a further round's roll. Raises Refused(OutOfScope).

        The leader checks the other limits, but cannot read a sealed draft. A draft's first round never changes.
        """
        if (key := current_key.get()) and key.access == "limited" and isinstance(command, RollCommand):
            row = await self._ask(known_election, command.election)
            if (await self._ask(self._services.draft, row)).first_round:
                raise Refused("OutOfScope", "an API key with the scope limited cannot change a further round's roll")

    async def reads(self, req: Request, election: bytes) -> bool:
        """Tells whether an admitted request may read an election, which need not be the one in its path."""
        return await self._peek(is_reader, self._services.private, election, req.context.sent_bearer)

    async def require_reader(self, req: Request, election: bytes) -> None:
        """Raises Refused(NotAuthenticated, NotAReader) unless it `reads`."""
        if not await self.reads(req, election):
            await self.refuse_outsider(req, election)

    async def refuse_outsider(self, req: Request, election: bytes) -> NoReturn:
        """Raises Refused(NotAuthenticated, NotAReader). A draft stays unknown to a stranger."""
        if req.context.bearer is None:
            raise Refused("NotAuthenticated", "only its own people can read this: sign in")
        path = req.context.operation.path
        if path.startswith(MEETING):
            await self._ask(meeting_row, election)
        row = await self._ask(known_election, election)
        if not path.startswith(NOMINATIONS) and not (row.eid or row.is_meeting):
            raise Refused("UnknownElection", "there is no such election")
        raise Refused("NotAReader", "only its voters, committee and trustees can read this: try another address")

    async def _check_voter(self, req: Request, operation: Operation, bearer: Bearer, election: bytes | None) -> None:
        """A voting code or personal link stands for its member in its own elections. In others it is no user."""
        is_reading = operation.who in ("reader", "guest")
        if not (is_reading or operation.by_code):
            raise Refused("OnlyForVoting", "this login is only for voting, with a code or a personal link")
        if await self._peek(is_in_force, self._services.private, bearer, election):
            return
        if not is_reading:
            raise Refused("InvalidToken", "this code or link has ended, or is for another election: sign in again")
        req.context.bearer = None

    async def _check_trustee(self, operation: Operation, bearer: Bearer, election: bytes | None) -> None:
        """A trustee's link opens only its own election's entries, and the few routes that a trustee's page needs."""
        if not (operation.who == "reader" or operation.by_trustee_link):
            raise Refused("OnlyForVoting", "a trustee's link is not enough for this: sign in with a mailed code")
        if not await self._peek(trustee_links.is_in_force, bearer.user, bearer.login, election):
            raise Refused("InvalidToken", "this link has ended, or is for another election: sign in again")

    async def _check_projector(self, secret: str, meeting: bytes) -> None:
        """Raises Refused(LinkEnded) unless this is the secret of the meeting's projector link."""
        vault = self._services.deps.vault
        if await self._peek(projector_links.is_in_force, vault, meeting, secret):
            return
        await self._services.position.ask_majority()  # The link may be newer than this node's tables.
        if not await self._peek(projector_links.is_in_force, vault, meeting, secret):
            raise Refused("LinkEnded", "this link has ended, or is incomplete: ask the chair for the current one")

    async def _check_powers(self, req: Request, operation: Operation, bearer: Bearer, election: bytes | None) -> None:
        person = await self._peek(people.person, bearer.user)
        if person.erased:
            raise erased()
        if not req.context.api_key:
            await self._services.second_step.admit(req, bearer, person.second_step_at)
        roles = req.context.roles = [] if bearer.voting else person.roles
        if req.context.api_key:
            roles = req.context.roles = [role for role in roles if role in ("organiser", COMMITTEE)]
        current_roles.set(roles)
        ends_at_once = roles or person.second_step_at
        if ends_at_once and bearer.login and await self._services.refresh_tokens.was_ended(bearer.login, bearer.user):
            raise Refused("InvalidToken", "this login was ended")
        if operation.by_admin and "admin" in roles:
            return
        if operation.who == "organiser" and election and await self._is_seated(req, operation, election):
            return
        if operation.who in ("admin", "organiser") and operation.who not in roles:
            self._services.position.require_current()
            refusal = "NotOrganiser" if operation.who == "organiser" and election else "RoleMissing"
            why = f", and {ONLY_FOR_VOTING}" if bearer.voting else ""
            raise Refused(refusal, f"this needs the role {operation.who}{why}")
        if election and person.has_drafts and not operation.path.startswith((MEETING, NOMINATIONS)):  # They decide.
            seen = await self._ask(queries.seen, election, bearer.user)
            if seen and seen.seat and not is_visible(for_login(seen, bearer.user)):
                raise Refused("UnknownElection", "there is no such election")

    async def _is_seated(self, req: Request, operation: Operation, election: bytes) -> bool:
        """Whether a seat, or being a teller, allows this. Raises Refused if an observer wants to change something."""
        row = await self._ask(queries.election, election) if COMMITTEE in req.context.roles else None
        if row and operation.by_teller and row.has_teller(req.context.user):
            return True
        seat = row.seat_of(req.context.user) if row and row.organiser != req.context.user else None
        if seat == "observer" and operation.method != "get":
            raise Refused("NotOrganiser", "an observer changes nothing")
        return seat is not None


def _token_of(req: Request) -> str:
    """Returns the request's bearer token. Raises Refused(NotAuthenticated)."""
    scheme, _, token = (req.get_header("Authorization") or "").partition(" ")
    if scheme.lower() != "bearer" or not token:
        raise Refused("NotAuthenticated", "send an access token: Authorization: Bearer ...")
    return token.strip()


def erased() -> Refused:
    return Refused("InvalidToken", "this account was erased")
