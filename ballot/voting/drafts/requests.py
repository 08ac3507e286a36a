"""What an organiser sends to create or change a draft, in a request or in a file."""

from datetime import datetime
from typing import Annotated

import msgspec
from msgspec import UNSET

from ..contests.model import MAX_SUPPORTERS, Contests, QuestionIds, UnopposedRule
from ..definitions.definition import Question
from ..definitions.epochs import LEAST_EPOCH_BALLOTS, LEAST_EPOCH_US
from ..definitions.language import Language
from ..definitions.one_office import OneOffice
from ..definitions.unopposed import Unopposed
from ..definitions.way import Way
from ..proxy import MOST_PROXIES
from ..scheme import DEFAULT_SCHEME, SchemeName
from ..trustee import MOST_TRUSTEES
from .draft import CLAIMS_S, Audience, ElectionDraft

MINUTE_US = 60_000_000
Time = Annotated[datetime, msgspec.Meta(tz=True)]
Threshold = Annotated[int, msgspec.Meta(ge=0, le=MOST_TRUSTEES)]
ProxyCap = Annotated[int, msgspec.Meta(ge=0, le=MOST_PROXIES)]

_NAMED = """Whether it is a named vote; for a meeting, whether its votes are by default. Unlike `scheme`, it leaves a
meeting its ballot scheme for secret votes, and a secret vote follows that."""


class EpochsBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Publishes ballots while the election is open, in batches that are at least `minutes` apart and have at least
    `ballots` ballots.
    """

    minutes: int = LEAST_EPOCH_US // MINUTE_US
    ballots: int = LEAST_EPOCH_BALLOTS


class PlannedCall(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A call for nominations that has no dates yet."""

    unopposed: UnopposedRule
    supporters: Annotated[int, msgspec.Meta(ge=0, le=MAX_SUPPORTERS)] = 0
    instructions: str = ""


class DraftBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A new election. Without `opens_at` it opens at once, without `closes_at` it is closed by hand. Mails are in
    `language`.

    `audience` "everyone": whoever has the link can see the election, its ballots and its result without signing in.
    "listed": the same, and it is listed for strangers and on the front page. `description` may
    have line breaks. `organised_by` is a name that people know, `contact` says how to reach it. `late_voters`: voters
    may be added while the election is open, and the log shows each one.

    `time_zone`, such as Europe/Berlin: mails give times in it. By default it is the offset of `closes_at`.

    `claims_s`: for how many seconds after the close unused credentials may be claimed; a week by default. `k`: how many
    trustees are needed to open the ballots; 0 means more than half.

    `way`: how voters sign in. `organiser_key`: the public key of the code file, in hex. With "code" and "both" the
    election opens only with this key and with `closes_at`.

    `proxies`: how many one member may hold; 0 allows none. `scheme`: the ballot scheme; "open" is a
    named vote.

    `personal_links`: the link in each member's mails signs them in, in place of a mailed code.

    `count_waits`: after the close the ballots stay sealed, until an organiser starts the count or `counts_at` has come.
    That time implies `count_waits`.

    `paper`: members may also vote on paper. The committee ticks them off, and enters their ballots after the close.

    `one_office`: whoever wins one question is left out of the later ones. With true, equal names are one person; a list
    has the names of each person who stands more than once. `needs_quorum`: a meeting's quorum binds its votes.

    Give either `questions`, or `contests`, in which rules refer to candidates by id. `call` is for the contests that
    take nominations.
    """

    title: str
    questions: list[Question] = []
    opens_at: Time | None = None
    closes_at: Time | None = None
    language: Language = "en"
    claims_s: int = CLAIMS_S
    k: Threshold = 0
    epochs: EpochsBody | None = None
    audience: Audience = "signed-in"
    description: str = ""
    organised_by: str = ""
    contact: str = ""
    late_voters: bool = False
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    way: Way = "mail"
    organiser_key: str = ""
    proxies: ProxyCap = 0
    personal_links: bool = False
    paper: bool = False
    count_waits: bool = False
    counts_at: Time | None = None
    scheme: SchemeName = DEFAULT_SCHEME
    one_office: OneOffice = False
    needs_quorum: bool = False
    contests: Contests | msgspec.UnsetType = UNSET
    call: PlannedCall | msgspec.UnsetType = UNSET


class DraftChange(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Changes of a draft. Fields that are left out do not change.

    Give either `contests` or `questions`. `question_ids` says which contests and candidates the `questions` are.
    """

    title: str | msgspec.UnsetType = msgspec.UNSET
    questions: list[Question] | msgspec.UnsetType = msgspec.UNSET
    opens_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    closes_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    language: Language | msgspec.UnsetType = msgspec.UNSET
    claims_s: int | msgspec.UnsetType = msgspec.UNSET
    k: Threshold | msgspec.UnsetType = msgspec.UNSET
    epochs: EpochsBody | msgspec.UnsetType | None = msgspec.UNSET
    audience: Audience | msgspec.UnsetType = msgspec.UNSET
    description: str | msgspec.UnsetType = msgspec.UNSET
    organised_by: str | msgspec.UnsetType = msgspec.UNSET
    contact: str | msgspec.UnsetType = msgspec.UNSET
    late_voters: bool | msgspec.UnsetType = msgspec.UNSET
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    way: Way | msgspec.UnsetType = msgspec.UNSET
    organiser_key: str | msgspec.UnsetType = msgspec.UNSET
    proxies: ProxyCap | msgspec.UnsetType = msgspec.UNSET
    personal_links: bool | msgspec.UnsetType = msgspec.UNSET
    paper: bool | msgspec.UnsetType = msgspec.UNSET
    count_waits: bool | msgspec.UnsetType = msgspec.UNSET
    counts_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    scheme: SchemeName | msgspec.UnsetType = msgspec.UNSET
    named: Annotated[bool, msgspec.Meta(description=_NAMED)] | msgspec.UnsetType = msgspec.UNSET
    one_office: OneOffice | msgspec.UnsetType = msgspec.UNSET
    needs_quorum: bool | msgspec.UnsetType = msgspec.UNSET
    unopposed: list[Unopposed] | msgspec.UnsetType = msgspec.UNSET
    contests: Contests | msgspec.UnsetType = UNSET
    question_ids: list[QuestionIds] | msgspec.UnsetType = UNSET


def shown_epochs(draft: ElectionDraft) -> EpochsBody | None:
    """The epochs as the organiser entered them."""
    if draft.epochs is msgspec.UNSET:
        return None
    return EpochsBody(draft.epochs.interval_us // MINUTE_US, draft.epochs.ballots)


def changes_contests(change: DraftChange) -> bool:
    return any(part is not UNSET for part in (change.contests, change.questions, change.one_office, change.unopposed))
