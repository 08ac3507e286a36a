"""The texts of nominations. `election/nominations.py` has the rules, and `candidacies/` the ballot that follows."""

from typing import Annotated, NamedTuple

import msgspec
from msgspec import UNSET, Meta, UnsetType

from ..ledger.format.base64url import unb64
from .contests.model import Details, Key, UnopposedRule
from .definitions.definition import MAX_OPTIONS, MAX_QUESTIONS
from .descriptions import doc
from .election.messages import PrivatePart

MAX_STATEMENT = 10_000


class ContestLink(NamedTuple):
    election: bytes
    contest: str


class OpenPosition(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An office or a body, as the call shows it."""

    title: str
    seats: Annotated[int, Meta(ge=1, le=MAX_OPTIONS), doc("How many are to be filled.")] = 1
    details: Details = []
    id: Annotated[Key | UnsetType, doc("That of its contest.")] = UNSET
    vote: Annotated[
        Annotated[str, Meta(pattern="^[A-Za-z0-9_-]{21}[AQgw]$", max_length=22)] | UnsetType,
        doc("In a meeting, the id of the vote that has the contest."),
    ] = UNSET

    def link(self, host: bytes) -> ContestLink | None:
        return ContestLink(unb64(self.vote) if self.vote else host, self.id) if self.id else None


Positions = Annotated[list[OpenPosition], Meta(min_length=1, max_length=MAX_QUESTIONS)]


class CallText(PrivatePart, frozen=True):
    """A position's number is its place among the `contests`. Version 0.4 stored the `positions` themselves instead."""

    positions: list[OpenPosition]
    unopposed: UnopposedRule
    instructions: str = ""
    contests: list[ContestLink] = msgspec.field(default_factory=list)


class Profile(PrivatePart, frozen=True):
    """What a nominee says of herself, with `details` by their keys. A proposal has only the `name` that was typed."""

    name: str = ""
    statement: str = ""
    photo: str = ""
    details: dict[str, str] = msgspec.field(default_factory=dict)


class Reason(PrivatePart, frozen=True):
    """Why the committee rejected a nomination, or waived its support. `details` count in place of the nominee's own."""

    text: str = ""
    details: dict[str, str] = msgspec.field(default_factory=dict)
