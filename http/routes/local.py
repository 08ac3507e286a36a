"""/api/local: help for newcomers on a cluster that `ballot up` started. It does not exist on real servers.

It shows everybody's codes, so it answers only browsers on this machine, and no pages of other sites.
"""

from typing import Annotated

import msgspec
from falcon.asgi import Request, Response

from ...ledger.format.base64url import unb64
from ...mail.address import normal_address
from ..actions.first_organiser import appoint_first_organiser
from ..actions.trial_cluster import SAMPLE_DOMAIN, LocalState
from ..plumbing.describe import SECOND_STEP_REFUSALS, route
from ..plumbing.parse import B64, Input, Text, doc
from ..plumbing.problems import Refused
from ..views.mailbox import Mailbox, mail_in
from .signin.auth import AccountRoutes, TokenSet

HOSTS = ("127.0.0.1", "localhost", "::1")


class Making(msgspec.Struct, frozen=True):
    """The sample election is being made."""

    doing: Annotated[str, doc("The present step.")]
    done: Annotated[int, doc("How much of the `total` is done.")]
    total: Annotated[int, doc("What `done` will be at the end.")]


class LocalView(msgspec.Struct, frozen=True):
    sample: Annotated[B64 | None, doc("An election that has a result.")]
    making: Making | None
    first_organiser: Annotated[bool, doc("Whether the link that `ballot up` printed still works.")]
    mailbox: Annotated[bool, doc("Whether `/mail/` shows the cluster's mail.")]
    nodes: Annotated[list[str], doc("Their URLs.")]


class FirstOrganiser(Input, frozen=True):
    token: Annotated[Text, doc("From the link that `ballot up` printed.")]
    email: Text


class Local(AccountRoutes):
    def _state(self, req: Request) -> LocalState:
        """The folder that `ballot up` made. Raises Refused(NotLocal)."""
        folder = self._settings.local
        # Another name for this machine could make a foreign page look like one of ours.
        own = req.host in HOSTS and req.get_header("Sec-Fetch-Site") != "cross-site"
        if folder is None or not own:
            raise Refused("NotLocal", "only a cluster that `ballot up` started has this, and only on its own machine")
        return LocalState(folder)

    @route("GET /api/local", "anyone", "NotLocal", current=False)
    async def local(self, req: Request) -> LocalView:
        """A newcomer's cluster: where to begin."""
        state = self._state(req)
        sample, urls = state.sample, self._settings.public_urls
        making = Making(sample.doing, sample.done, sample.total) if sample.doing else None
        election = B64(unb64(sample.election)) if sample.election and making is None else None
        has_mailbox = self._settings.mailbox is not None
        return LocalView(election, making, state.has_link, has_mailbox, [urls[one] for one in sorted(urls)])

    @route(
        "POST /api/local/organiser",
        "anyone",
        f"NotLocal BadAddress LinkUsed TooLarge Overloaded {SECOND_STEP_REFUSALS}",
        limited=True,
    )
    async def first_organiser(self, req: Request, resp: Response, body: FirstOrganiser) -> TokenSet:
        """A newcomer's cluster: become its first organiser.

        The link that `ballot up` printed works once. It needs no code, because only the person who runs the nodes
        sees it.
        """
        state = self._state(req)
        address = normal_address(body.email)
        await self._accounts.limit(req, resp)
        entrant = await appoint_first_organiser(self._services, req, self._accounts, state, body.token, address)
        return await self._begin_login(entrant.user, entrant.proof)

    @route("GET /api/local/mail", "anyone", "NotLocal NoMailbox", current=False)
    async def local_mail(self, req: Request) -> Mailbox:
        """A newcomer's cluster: its mail."""
        self._state(req)
        return await mail_in(self._settings.mailbox, lambda address: not address.endswith(f"@{SAMPLE_DOMAIN}"))
