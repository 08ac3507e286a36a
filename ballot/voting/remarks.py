"""What a committee adds to its minutes. None of it changes a count or a decision."""

from typing import Annotated

import msgspec

from .election.messages import PrivatePart

MAX_REMARKS = 20_000
MAX_REMARKS_BYTES = 500_000
MAX_SIGNATORIES = 12
MAX_LINE = 200

Paragraphs = Annotated[str, msgspec.Meta(max_length=MAX_REMARKS)]
ShortText = Annotated[str, msgspec.Meta(max_length=MAX_LINE)]


class Signatory(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    name: ShortText
    role: ShortText


class Remarks(PrivatePart, frozen=True, forbid_unknown_fields=True):
    """`text` stands above the signatures. `notices` says which question a notice corrects, by its entry's index.

    For a meeting: `duly_convened` states that it was, `after` has what follows the result of a vote, and `belongs_to`
    the item under which a vote from the floor stands. Both are keyed by the vote's id.
    """

    text: Paragraphs = ""
    signatories: Annotated[list[Signatory], msgspec.Meta(max_length=MAX_SIGNATORIES)] = msgspec.field(
        default_factory=list
    )
    notices: dict[ShortText, Annotated[int, msgspec.Meta(ge=0, le=10_000)]] = msgspec.field(default_factory=dict)
    duly_convened: bool = False
    after: dict[ShortText, Paragraphs] = msgspec.field(default_factory=dict)
    belongs_to: dict[ShortText, ShortText] = msgspec.field(default_factory=dict)


NO_REMARKS = Remarks()
