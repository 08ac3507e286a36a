"""Directed proxies: the member who holds them for a meeting, its motions, and the members' answers."""

from falcon.asgi import Request
from msgspec import UNSET

from ..actions.instructions import DirectionsBody, direct_proxy
from ..actions.named_holder import (
    AgreementBody,
    HolderBody,
    agree_to_hold,
    decline_to_hold,
    name_holder,
    release_holder,
)
from ..actions.own_proxies import direct_own_offer, direct_own_proxy
from ..actions.proxies import Signature, place_of_organiser
from ..plumbing.describe import ELECTION, MEETING, route
from ..services import Routes
from ..views.motions import MotionList, motion_list
from .own_proxies import OFFER
from .proxies import INSTRUCTING

HOLDER = f"{MEETING}/proxy-holder"
DIRECTING = f"{INSTRUCTING} UnknownMeeting UnknownMotion WordingChanged"
ANSWERING = "NotNamedHolder MailboxNeeded TooLate UnknownElection"


class DirectedProxies(Routes):
    @route(
        f"PUT {HOLDER}",
        "organiser",
        "NoProxies UnknownVoter AmbiguousMember ProxyChain TooLate",
        example={"member": "1042"},
    )
    async def name_holder(self, user: bytes, election: bytes, body: HolderBody) -> None:
        """Ask a member to hold the proxies of those who cannot come. The others are shown her once she agrees."""
        await name_holder(self._services, user, election, body)

    @route(f"DELETE {HOLDER}", "organiser", "NotNamedHolder TooLate")
    async def release_holder(self, user: bytes, election: bytes) -> None:
        """Name nobody. The proxies that were given stay in force."""
        await release_holder(self._services, user, election)

    @route(
        f"POST {HOLDER}/agreement",
        "user",
        f"{ANSWERING} ProxyChain UnknownVoter BadDefinition",
        by_code=True,
        example={"name": "Margaret Hale"},
    )
    async def agree_to_hold(self, req: Request, user: bytes, election: bytes, body: AgreementBody) -> None:
        """Agree to hold proxies. All members then learn the holder's id, which shows in the log when she votes."""
        await agree_to_hold(self._services, req, user, election, body)

    @route(f"DELETE {HOLDER}/agreement", "user", ANSWERING, by_code=True)
    async def decline_to_hold(self, req: Request, user: bytes, election: bytes) -> None:
        """Decline to be the named holder, or stop being it. The proxies that were given stay in force."""
        await decline_to_hold(self._services, req, user, election)

    @route(f"GET {MEETING}/motions", "user", "UnknownElection", etag=True, by_code=True)
    async def motions(self, user: bytes, election: bytes) -> MotionList:
        """The motions and contests that a member can answer for the holder of her proxy.

        A motion's `id` follows that of its contest. If a `PATCH` without ids moves a motion within its vote, it is
        recognised by its `text`. Contests and candidates keep their ids in repeats and further rounds. If a vote is
        drafted without ids, they are numbered by their places in its lists.

        A lone candidate's Yes/No question is a motion with a `contest` and a `candidate`, and that contest has no
        `ballot`. Its `motions` keep the question's id when a rival is added, or when the candidate is replaced or
        elected without a vote, so that a client still finds the answers.
        """
        return await motion_list(self._services, user, election)

    @route(
        f"PUT {ELECTION}/proxy/given/{{voter:b64(16)}}/directions",
        "user",
        f"{DIRECTING} NotOnRoll CodeNeeded MailboxNeeded",
        by_code=True,
        example={"answers": [], "text": "Vote for Ada as secretary."},
    )
    async def direct_proxy(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        voter: bytes,
        body: DirectionsBody,
        signature: Signature = UNSET,
    ) -> None:
        """Answer a meeting's motions and contests for the holder of one's own proxy, in place of an earlier form.

        Only these two can read them, and nothing enforces them. They replace any earlier instructions too.
        """
        await direct_own_proxy(self._services, req, user, election, voter, body, signature)

    @route(
        f"PUT {OFFER}/directions",
        "user",
        "UnknownProxy UnknownMeeting UnknownMotion WordingChanged BadDefinition BadRequest MailboxNeeded",
        by_code=True,
        example={"answers": [], "text": "Vote for Ada as secretary."},
    )
    async def direct_offer(
        self, req: Request, user: bytes, election: bytes, offer: bytes, body: DirectionsBody
    ) -> None:
        """Give those answers while one's proxy is only offered.

        They count, and the holder can read them, only once the holder accepts this offer.

        That holds too if the committee has `confirmed` the offer by recording its proxy.
        """
        await direct_own_offer(self._services, req, user, election, offer, body)

    @route(
        f"PUT {ELECTION}/proxies/{{voter:b64(16)}}/directions",
        "organiser",
        f"{DIRECTING} OrderMissing",
        example={"answers": [], "text": "Vote for Ada as secretary."},
    )
    async def record_directions(
        self, user: bytes, election: bytes, voter: bytes, body: DirectionsBody, signature: Signature = UNSET
    ) -> None:
        """Pass on this member's answers from a paper form, in place of any others. The committee cannot read them."""
        place = await place_of_organiser(self._services, user, election)
        await direct_proxy(self._services, place, voter, body, signature)
