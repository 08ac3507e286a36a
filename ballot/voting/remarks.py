"""What a committee adds to its minutes. None of it changes a count or a decision."""

from typing import Annotated

import msgspec

from .descriptions import doc
from .election.messages import PrivatePart

MAX_REMARKS = 20_000
MAX_REMARKS_BYTES = 500_000
MAX_SIGNATORIES = 12
MAX_LINE = 200

Paragraphs = Annotated[str, msgspec.Meta(max_length=MAX_REMARKS)]
ShortText = Annotated[str, msgspec.Meta(max_length=MAX_LINE)]


class Signatory(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    name: ShortText
    role: Annotated[ShortText, doc("The office in which the person signs.")]


class Remarks(PrivatePart, frozen=True, forbid_unknown_fields=True):
    """What the committee adds to the minutes."""

    text: Annotated[Paragraphs, doc("It stands above the signatures.")] = ""
    signatories: Annotated[list[Signatory], msgspec.Meta(max_length=MAX_SIGNATORIES)] = msgspec.field(
        default_factory=list
    )
    notices: Annotated[
        dict[ShortText, Annotated[int, msgspec.Meta(ge=0, le=10_000)]],
        doc("The question that a notice corrects, by the index of the notice's entry."),
    ] = msgspec.field(default_factory=dict)
    duly_convened: Annotated[bool, doc("The minutes state that the meeting was duly convened.")] = False
    after: Annotated[
        dict[ShortText, Paragraphs], doc("In a meeting, what follows the result of a vote, by the vote's id.")
    ] = msgspec.field(default_factory=dict)
    belongs_to: Annotated[
        dict[ShortText, ShortText], doc("The item under which a vote from the floor stands, by the vote's id.")
    ] = msgspec.field(default_factory=dict)


NO_REMARKS = Remarks()
