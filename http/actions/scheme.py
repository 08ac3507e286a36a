"""What common requests ask of a ballot scheme. It is the `SCHEME` of the scheme's `actions`."""

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Collection, Sequence
from functools import cache
from typing import ClassVar, NamedTuple

from msgspec import UnsetType

from ...mail.letter import Kind
from ...projections.elections.queries import ElectionRow
from ...projections.elections.trustees import TrusteeRow
from ...reports.document import MemberCell
from ...voting.definitions.definition import CommonDefinition, Definition
from ...voting.drafts.draft import ElectionDraft
from ...voting.franchise import Franchise
from ...voting.scheme import DEFAULT_SCHEME, scheme_part
from ..services import Services

AddKeys = Callable[[CommonDefinition], Awaitable[tuple[Definition, list[bytes]]]]
"""From the common part of a definition to the whole, and the private keys that the servers keep for it."""


class AwaitedTrustees(NamedTuple):
    """The `names` of those who must act now, and the `letter` that reminds them. Each `stage` has a rate limit."""

    names: Collection[str]
    letter: Kind
    stage: str = ""


class PublicVote(NamedTuple):
    """How a member voted, where the scheme publishes that. An answer is None if the question was not for them."""

    member: MemberCell
    answers: Sequence[Sequence[int | str] | None]
    offline: bool
    weight: float | None
    holder: MemberCell | None


class SchemeActions(ABC):
    trust_messages: ClassVar[tuple[str, ...]] = ()
    """The messages with which the minutes say whom a vote has to trust. `{way}` is how its voters sign in."""
    names_missing_keys: ClassVar[bool] = False
    """Whether giving an election up lists the trustees' keys that were not released."""

    @abstractmethod
    async def prepare_keys(
        self, services: Services, election: bytes, draft: ElectionDraft, classes: list[Franchise]
    ) -> AddKeys:
        """Refuses what the scheme cannot open, and waits for keys. Its result may be called several times."""

    async def check_trustees(self, services: Services, election: bytes, draft: ElectionDraft) -> None:
        """Raises what `prepare_keys` would refuse because of the trustees."""

    async def uses_earlier_key(self, services: Services, copy: bytes, draft: ElectionDraft) -> bool:
        """Whether the trustees of a copy have nothing to do before its opening."""
        return False

    async def awaited_trustees(
        self, services: Services, row: ElectionRow, draft: ElectionDraft
    ) -> AwaitedTrustees | None:
        """None if no trustee is needed now."""
        return None

    async def report_lost_key(self, services: Services, command: bytes, user: bytes, trustee: TrusteeRow) -> bool:
        """Records that the `user`, who is this `trustee`, has lost their key. Returns whether that is news.

        Raises Refused.
        """
        return False

    async def public_votes(self, services: Services, user: bytes, election: bytes) -> list[PublicVote]:
        """Who voted how in a counted election, for a `user` on its committee. Empty if that is secret."""
        return []

    async def forget_user(self, services: Services, user: bytes) -> None:
        """Deletes what the scheme keeps outside the log for an account that was erased."""


@cache
def actions_of(scheme: str | UnsetType) -> SchemeActions:
    actions: SchemeActions = scheme_part(scheme or DEFAULT_SCHEME, "actions")
    return actions
