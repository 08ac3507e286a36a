"""What a chair enters about a meeting and its votes, in a request or in a file."""

from typing import Annotated, Literal

import msgspec
from msgspec.structs import asdict

from ..contests.model import Contests
from ..definitions.definition import MAX_TITLE, as_title
from ..definitions.language import Language
from ..definitions.one_office import OneOffice
from ..definitions.question import Question
from ..definitions.way import Way
from ..scheme import DEFAULT_SCHEME, SchemeName
from .draft import Audience, ElectionDraft
from .editing import amended_vote, draft_of
from .requests import DraftBody, DraftChange, ProxyCap, Threshold, Time

QuorumBy = Literal["heads", "weight"]
Detail = Annotated[str, msgspec.Meta(max_length=MAX_TITLE)]
"""A place or a name."""


class QuorumBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """So many members must be present: a number, or a share of all, as `1/4`, `25%` or `>1/2`. It is shown, and stated
    for each vote. It binds the votes only if the meeting has `needs_quorum`.
    """

    quorum: int | Annotated[str, msgspec.Meta(max_length=100)] | None = None
    quorum_by: QuorumBy = "heads"


class MeetingBody(QuorumBody, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """A new meeting. `opens_at` is its announced beginning. The other fields are a draft's, for all its votes."""

    title: str
    description: str = ""
    organised_by: str = ""
    contact: str = ""
    language: Language = "en"
    audience: Audience = "signed-in"
    opens_at: Time | None = None
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    k: Threshold = 0
    way: Way = "mail"
    organiser_key: str = ""
    proxies: ProxyCap = 0
    personal_links: bool = False
    place: Detail = ""
    chair: Detail = ""
    minute_taker: Detail = ""
    scheme: SchemeName = DEFAULT_SCHEME
    needs_quorum: bool = False
    one_office: bool = False

    @property
    def draft(self) -> ElectionDraft:
        """That of its list of members."""
        fields = {name: value for name, value in asdict(self).items() if name in DraftBody.__struct_fields__}
        return draft_of(DraftBody(questions=[], **fields))


class VoteBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """`title`: by default the first question. `scheme`: by default that of the meeting. `named`: whether it is a
    named vote, or a secret one that follows the meeting's trustees. `one_office`: by default false, and in a repeat
    that of the annulled vote.
    """

    questions: list[Question] = []
    title: str = ""
    description: str = ""
    scheme: SchemeName | msgspec.UnsetType = msgspec.UNSET
    named: bool | msgspec.UnsetType = msgspec.UNSET
    one_office: OneOffice | msgspec.UnsetType = msgspec.UNSET
    contests: Contests | msgspec.UnsetType = msgspec.UNSET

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
        return amended_vote(words, DraftChange(scheme=self.scheme, named=self.named))
