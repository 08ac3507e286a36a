"""What a chair enters about a meeting and its votes, in a request or in a file."""

from typing import Annotated, ClassVar, Literal

import msgspec
from msgspec.structs import asdict, replace

from ..contests.model import Contests
from ..definitions.definition import MAX_TITLE, as_title
from ..definitions.one_office import OneOffice
from ..definitions.question import Question
from ..descriptions import doc
from ..scheme import SchemeName
from .draft import ElectionDraft
from .editing import amended_vote, draft_of
from .requests import DraftBody, DraftChange, ProxyCap, Threshold, Time
from .settings import (
    Contact,
    ExposedVoters,
    Introduction,
    MailLanguage,
    NeedsQuorum,
    OrganisedBy,
    OrganiserKey,
    PersonalLinks,
    RequestedAudience,
    SchemeChoice,
    SignInWay,
    TimeZone,
)

Quorum = int | Annotated[str, msgspec.Meta(max_length=100)] | None
QuorumBy = Literal["heads", "weight"]
Detail = Annotated[str, msgspec.Meta(max_length=MAX_TITLE)]
"""A place or a name."""


class QuorumBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """A meeting's quorum is shown, and stated for each vote. It binds the votes, unless `needs_quorum` is false."""

    quorum: Annotated[
        Quorum,
        doc("How many members must be present: a number, or a share of all, like `1/4`, `25%` or `>1/2`."),
    ] = None
    quorum_by: Annotated[QuorumBy, doc("Whether the quorum counts members or their votes.")] = "heads"


class MeetingBody(QuorumBody, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """A new meeting. The settings that it shares with a draft apply to all its votes."""

    title: str
    description: Introduction = ""
    organised_by: OrganisedBy = ""
    contact: Contact = ""
    language: MailLanguage = "en"
    audience: RequestedAudience = "signed-in"
    opens_at: Annotated[Time | None, doc("Its announced beginning.")] = None
    time_zone: TimeZone | msgspec.UnsetType = msgspec.UNSET
    k: Threshold = 0
    way: SignInWay = "mail"
    organiser_key: OrganiserKey = ""
    proxies: ProxyCap = 0
    personal_links: PersonalLinks = False
    place: Detail = ""
    chair: Detail = ""
    minute_taker: Detail = ""
    scheme: SchemeChoice | msgspec.UnsetType = msgspec.UNSET
    needs_quorum: NeedsQuorum = True
    exposed_voters: ExposedVoters = 0
    one_office: Annotated[bool, doc("Whoever wins one vote is left out of the later ones.")] = False

    @property
    def draft(self) -> ElectionDraft:
        """That of its list of members."""
        fields = {name: value for name, value in asdict(self).items() if name in DraftBody.__struct_fields__}
        return draft_of(DraftBody(questions=[], **fields))


class VoteBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A vote of a meeting."""

    ALTERNATIVES: ClassVar[list[dict[str, object]]] = [
        {"required": ["questions"], "properties": {"questions": {"minItems": 1}}},
        {"required": ["contests"], "properties": {"contests": {"minItems": 1}}},
    ]
    """For the OpenAPI document: a request meets one of these schemas."""

    questions: list[Question] = []
    title: Annotated[str, doc("By default the first question.")] = ""
    description: str = ""
    scheme: Annotated[SchemeName | msgspec.UnsetType, doc("By default that of the meeting.")] = msgspec.UNSET
    named: Annotated[
        bool | msgspec.UnsetType,
        doc("Whether it is a named vote, or a secret one that follows the meeting's trustees."),
    ] = msgspec.UNSET
    one_office: Annotated[
        OneOffice | msgspec.UnsetType,
        doc("Nobody wins two of its questions. By default false, and in a repeat as in the annulled vote."),
    ] = msgspec.UNSET
    contests: Annotated[Contests | msgspec.UnsetType, doc("In place of `questions`.")] = msgspec.UNSET
    procedural: Annotated[
        bool | msgspec.UnsetType, doc("A motion, such as one to adjourn, that is decided even without a quorum.")
    ] = msgspec.UNSET

    def __post_init__(self) -> None:
        if not (self.questions or self.contests):
            raise ValueError("a vote needs `questions` or `contests`")

    @property
    def draft(self) -> ElectionDraft:
        """Without what it takes from its meeting."""
        title = self.title or as_title((self.contests or self.questions)[0].text)
        one_office = self.one_office or False
        words = draft_of(
            DraftBody(
                title, self.questions, description=self.description, one_office=one_office, contests=self.contests
            )
        )
        words = replace(words, procedural=self.procedural or msgspec.UNSET)
        return amended_vote(words, DraftChange(scheme=self.scheme, named=self.named))
