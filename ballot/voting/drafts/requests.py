"""What an organiser sends to create or change a draft, in a request or in a file."""

from datetime import datetime
from typing import Annotated

import msgspec
from msgspec import UNSET

from ..contests.model import MAX_SUPPORTERS, Contests, QuestionIds, UnopposedRule
from ..definitions.definition import Question
from ..definitions.epochs import LEAST_EPOCH_BALLOTS, LEAST_EPOCH_US
from ..definitions.unopposed import Unopposed
from ..descriptions import doc
from ..proxy import MOST_PROXIES
from ..trustee import MOST_TRUSTEES
from .draft import CLAIMS_S, ElectionDraft
from .settings import (
    AllowsPaper,
    ClaimsPeriod,
    Contact,
    CountWaits,
    ExposedVoters,
    Introduction,
    LateVoters,
    MailLanguage,
    NeedsQuorum,
    OneOfficeEach,
    OrganisedBy,
    OrganiserKey,
    PersonalLinks,
    RequestedAudience,
    SchemeChoice,
    SignInWay,
    TimeZone,
)

MINUTE_US = 60_000_000
Time = Annotated[datetime, msgspec.Meta(tz=True)]
OpeningTime = Annotated[Time | None, doc("When voting begins. If null, as soon as the election is opened.")]
ClosingTime = Annotated[Time | None, doc("When voting ends. If null, the election is closed by hand.")]
CountingTime = Annotated[
    Time | None, doc("When the count starts; with `paper`, at the earliest. It implies `count_waits`.")
]
Threshold = Annotated[
    int,
    msgspec.Meta(ge=0, le=MOST_TRUSTEES),
    doc("How many trustees are needed to open the ballots. 0 means more than half."),
]
ProxyCap = Annotated[
    int, msgspec.Meta(ge=0, le=MOST_PROXIES), doc("How many proxies one member may hold. 0 allows none.")
]

_NAMED = """Whether it is a named vote; for a meeting, whether its votes are by default. Unlike `scheme`, it leaves a
meeting its ballot scheme for secret votes, and a secret vote follows that."""


class EpochsBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Publishes ballots in batches while the election is open.

    `minutes` is at least 10, and `ballots` at least 20. If the roll has several weights or groups, a small batch could
    give a voter away, so all ballots are published after the close.
    """

    minutes: Annotated[int, doc("The least time between two batches.")] = LEAST_EPOCH_US // MINUTE_US
    ballots: Annotated[int, doc("The fewest that a batch has.")] = LEAST_EPOCH_BALLOTS


class PlannedCall(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A call for nominations that has no dates yet."""

    unopposed: Annotated[UnopposedRule, doc("What happens if there are seats for all nominees.")]
    supporters: Annotated[
        int, msgspec.Meta(ge=0, le=MAX_SUPPORTERS), doc("How many other members a nomination needs.")
    ] = 0
    instructions: Annotated[str, doc("What members read before they nominate.")] = ""


class DraftBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A new election. Give either `questions`, or `contests`, in which rules refer to candidates by id."""

    title: str
    questions: list[Question] = []
    opens_at: OpeningTime = None
    closes_at: ClosingTime = None
    language: MailLanguage = "en"
    claims_s: ClaimsPeriod = CLAIMS_S
    k: Threshold = 0
    epochs: EpochsBody | None = None
    audience: RequestedAudience = "signed-in"
    description: Introduction = ""
    organised_by: OrganisedBy = ""
    contact: Contact = ""
    late_voters: LateVoters = False
    time_zone: TimeZone | msgspec.UnsetType = msgspec.UNSET
    way: SignInWay = "mail"
    organiser_key: OrganiserKey = ""
    proxies: ProxyCap = 0
    personal_links: PersonalLinks = False
    paper: AllowsPaper = False
    count_waits: CountWaits = False
    counts_at: CountingTime = None
    scheme: SchemeChoice | msgspec.UnsetType = UNSET
    one_office: OneOfficeEach = False
    needs_quorum: NeedsQuorum = False
    exposed_voters: ExposedVoters = 0
    contests: Contests | msgspec.UnsetType = UNSET
    call: Annotated[PlannedCall | msgspec.UnsetType, doc("For the contests that take nominations.")] = UNSET


class DraftChange(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Changes of a draft. Fields that are left out do not change. Give either `contests` or `questions`."""

    title: str | msgspec.UnsetType = msgspec.UNSET
    questions: list[Question] | msgspec.UnsetType = msgspec.UNSET
    opens_at: OpeningTime | msgspec.UnsetType = msgspec.UNSET
    closes_at: ClosingTime | msgspec.UnsetType = msgspec.UNSET
    language: MailLanguage | msgspec.UnsetType = msgspec.UNSET
    claims_s: ClaimsPeriod | msgspec.UnsetType = msgspec.UNSET
    k: Threshold | msgspec.UnsetType = msgspec.UNSET
    epochs: EpochsBody | msgspec.UnsetType | None = msgspec.UNSET
    audience: RequestedAudience | msgspec.UnsetType = msgspec.UNSET
    description: Introduction | msgspec.UnsetType = msgspec.UNSET
    organised_by: OrganisedBy | msgspec.UnsetType = msgspec.UNSET
    contact: Contact | msgspec.UnsetType = msgspec.UNSET
    late_voters: LateVoters | msgspec.UnsetType = msgspec.UNSET
    time_zone: TimeZone | msgspec.UnsetType = msgspec.UNSET
    way: SignInWay | msgspec.UnsetType = msgspec.UNSET
    organiser_key: OrganiserKey | msgspec.UnsetType = msgspec.UNSET
    proxies: ProxyCap | msgspec.UnsetType = msgspec.UNSET
    personal_links: PersonalLinks | msgspec.UnsetType = msgspec.UNSET
    paper: AllowsPaper | msgspec.UnsetType = msgspec.UNSET
    count_waits: CountWaits | msgspec.UnsetType = msgspec.UNSET
    counts_at: CountingTime | msgspec.UnsetType = msgspec.UNSET
    scheme: SchemeChoice | msgspec.UnsetType = msgspec.UNSET
    named: Annotated[bool, msgspec.Meta(description=_NAMED)] | msgspec.UnsetType = msgspec.UNSET
    one_office: OneOfficeEach | msgspec.UnsetType = msgspec.UNSET
    needs_quorum: NeedsQuorum | msgspec.UnsetType = msgspec.UNSET
    exposed_voters: ExposedVoters | msgspec.UnsetType = UNSET
    unopposed: Annotated[list[Unopposed] | msgspec.UnsetType, doc("Who is elected without a vote.")] = msgspec.UNSET
    contests: Contests | msgspec.UnsetType = UNSET
    question_ids: Annotated[
        list[QuestionIds] | msgspec.UnsetType, doc("Which contests and candidates the `questions` are.")
    ] = UNSET


def shown_epochs(draft: ElectionDraft) -> EpochsBody | None:
    """The epochs as the organiser entered them."""
    if draft.epochs is msgspec.UNSET:
        return None
    return EpochsBody(draft.epochs.interval_us // MINUTE_US, draft.epochs.ballots)


def changes_contests(change: DraftChange) -> bool:
    return any(part is not UNSET for part in (change.contests, change.questions, change.one_office, change.unopposed))
