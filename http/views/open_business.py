"""How the API shows what is due in a meeting."""

from typing import Annotated

import msgspec

from ...ledger.causes import CauseValues
from ...voting.meetings.open_business import BusinessKind, WarningCode
from ..plumbing.parse import B64, doc


class Obstacle(msgspec.Struct, frozen=True, omit_defaults=True):
    """`detail`, `cause`, `values` and `field` are as in a problem document."""

    vote: B64
    refusal: Annotated[str, doc("The name under which the opening would be refused.")]
    detail: str
    cause: str = ""
    values: CauseValues = {}
    field: str = ""


class BusinessWarningView(msgspec.Struct, frozen=True, omit_defaults=True):
    """What the chair should know before a vote. Later versions may add codes.

    `no_quorum`: the meeting's quorum is missing now. `lot`: an election leaves ties to the lot. `office_open`: its
    result would wait for the office in the earlier `vote`. `obstacle`: it cannot open. `partial_repeat`: a further
    round would leave out an office that waits for another, whereas annulling the vote repeats all of it.
    `amendment_undone`: the motion was reworded for the amendment in `vote`, which was annulled and no longer stands.
    `amendment_waiting`: the amendment in `vote` is not decided yet. `motion_held`: this amends the motion in `vote`,
    which was put already.

    Three count `members` who rely on a holder. `directed_uncast`: they answered this vote, and their ballots are not
    cast. `holder_excluded` and `holder_absent`: they would have no vote, because their holder has none.
    """

    code: WarningCode
    vote: B64 | None = None
    obstacle: Obstacle | None = None
    members: int | None = None


class BusinessEntryView(msgspec.Struct, frozen=True):
    """Something that is due."""

    kind: BusinessKind
    item: Annotated[B64, doc("The item of the agenda. For a further round, it is the first round.")]
    vote: Annotated[B64 | None, doc("The vote to act on. After a count, it is the question's latest round.")]
    question: Annotated[int | None, doc("For `ruling`, `further_round` and `repeat`: its number in that vote.")]
    warnings: list[BusinessWarningView]
    amendments: Annotated[list[B64], doc("For `reword`: the carried amendments that the wording does not reflect.")]


class VacancyView(msgspec.Struct, frozen=True):
    """These `seats` need new candidates. Unopposed positions are numbered after the questions of their `vote`."""

    item: B64
    vote: B64
    question: int
    seats: int


class OpenBusinessView(msgspec.Struct, frozen=True):
    """Running votes come first, then what counted votes have left open, and then the rest of the agenda."""

    entries: list[BusinessEntryView]
    vacancies: list[VacancyView]
