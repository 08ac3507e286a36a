"""What must be said beside a result, wherever it is shown: the organiser's notices, and the unfinished votes."""

from collections import Counter
from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import pairwise

import msgspec

from ..mail.notices import Occasion
from ..voting.counting.decision import Decision
from ..voting.counting.result_types import CountDocument
from ..voting.counting.unfinished import unfinished_could_change
from ..voting.definitions.definition import decode_definition
from ..voting.franchise import Franchise
from ..voting.tally import valid_ballots
from ..voting.weight import Weight, as_number, in_units
from . import corrections, franchises
from .corrections import CorrectionRow
from .decisions import decisions_of, unopposed_of
from .queries import ElectionRow
from .rows import Connection


class BallotNotice(msgspec.Struct, frozen=True):
    """A notice that the organiser put on the ballot in entry `index`."""

    index: int
    text: str


def standing_notices(corrections: Sequence[CorrectionRow]) -> list[BallotNotice]:
    """All that were not taken off. One that a later notice replaced on the ballot may still correct a question."""
    rows = [row for row in corrections if row.kind in ("notice", "back_to_draft")]
    start = max((at + 1 for at, row in enumerate(rows) if row.kind == "back_to_draft"), default=0)
    kept = [row for row, following in pairwise([*rows[start:], None]) if row and (not following or following.text)]
    return list({row.text: BallotNotice(row.made_at, row.text) for row in kept if row.text}.values())


def silent_voters(row: ElectionRow) -> int:
    """How many began to vote and were not heard of again. It is known once all ballots are published."""
    return row.issued - row.published - row.unused


def most_votes(silent: int, unheard: Mapping[Franchise, int]) -> int | float:
    """The most that the silent credentials could have been worth: the heaviest of those without a counted ballot."""
    worth: Weight = 0
    for franchise in sorted(unheard, reverse=True):
        left = min(silent, max(0, unheard[franchise]))
        worth, silent = worth + left * franchise.weight, silent - left
    return as_number(worth)


def silent_could_change(
    row: ElectionRow, tally: CountDocument, issued: Counter[Franchise], decisions: Sequence[Decision]
) -> list[bool]:
    """For each question, whether the silent voters could have changed its decision. `issued`: by franchise."""
    if not (silent := silent_voters(row)):
        return [False] * len(decisions)
    definition = decode_definition(row.definition or b"")
    unheard, could = issued - Counter(valid_ballots(definition, tally)), []
    for question, result, decision in zip(definition.questions, tally["questions"], decisions, strict=True):
        asked = {franchise: voters for franchise, voters in unheard.items() if question.is_for(franchise.group)}
        ballots = min(silent, sum(asked.values()))
        votes = in_units(Decimal(str(most_votes(ballots, asked))), definition.decimals or 0)
        could.append(unfinished_could_change(question, result, decision, votes, ballots))
    return could


async def with_result_notes(connection: Connection, row: ElectionRow, occasion: Occasion) -> Occasion:
    """The occasion of a mail, with all that stands beside its result, if it tells one."""
    if not occasion.outcomes or not (decisions := await decisions_of(connection, row)):
        return occasion
    issued = await franchises.voted(connection, row.election, only_online=True)
    could_change = silent_could_change(row, msgspec.json.decode(row.tally or b""), issued, decisions)
    notices = standing_notices((await corrections.of(connection, [row.election]))[row.election])
    return occasion._replace(
        decisions=decisions,
        unopposed=await unopposed_of(connection, row),
        unfinished=[silent_voters(row) * could for could in could_change],
        notices=[notice.text for notice in notices],
    )
