"""How many voters must still take part for each question's quorum."""

from collections import Counter
from collections.abc import Collection
from typing import Annotated, Literal

import msgspec

from ...projections.roll import franchises
from ...voting.counting.conditions import (
    electorates,
    entitled,
    measured,
    quorum_decimals,
    quorum_of,
    quorum_whole,
    rule_of,
    surely_voted,
)
from ...voting.franchise import decimals_of
from ...voting.weight import as_number, in_units, joined
from ..plumbing.fields import QuestionNumber
from ..plumbing.parse import doc
from ..services import Services
from ..signin.permissions import own_election


class QuorumView(msgspec.Struct, frozen=True):
    """The quorum of a question."""

    question: QuestionNumber
    by: Annotated[Literal["heads", "weight"], doc("Whether the figures count voters or their votes.")]
    roll: Annotated[int | float, doc("What all who may answer it have together.")]
    needed: Annotated[int | float, doc("How many must take part.")]
    reached: Annotated[
        int | float,
        doc("Nobody knows whose the ballots are, so while some are unfinished, this is the least that is sure."),
    ]
    missing: Annotated[int | float, doc("How many more must do so.")]


class QuorumList(msgspec.Struct, frozen=True):
    quorums: list[QuorumView]


async def quorum_list(services: Services, user: bytes, election: bytes, without: Collection[bytes] = ()) -> QuorumList:
    """Lists the quorums as they are, or as they would be `without` these voters."""
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        questions = (await services.draft(connection, row)).questions
        if not any("quorum" in question.rules for question in questions):
            return QuorumList([])
        voters = await franchises.on_roll(connection, election)
        if without:
            voters -= await franchises.of_voters(connection, election, without)
        members = await franchises.listed(connection, row.meeting) if row.meeting else voters
        began = await franchises.voted(connection, election, only_online=True)
        on_paper = await franchises.voted(connection, election) - began if row.voted_offline else Counter()
    decimals, unfinished = decimals_of(voters | members), began.total() - row.cast_count
    groups, everybody, quorums = electorates(voters, decimals), electorates(members, decimals), []
    for number, question in enumerate(questions):
        roll = quorum_whole(question, entitled(question, groups), entitled(question, everybody))
        if (needed := quorum_of(question, roll, decimals)) is None:
            continue
        weights = Counter[int]()
        for (weight, group), alike in began.items():
            weights[in_units(weight, decimals)] += alike if question.is_for(group) else 0
        by: Literal["heads", "weight"] = "heads" if rule_of(question, "quorum_by") == "heads" else "weight"
        reached = measured(question, surely_voted(weights, unfinished))
        reached += measured(question, entitled(question, electorates(on_paper, decimals)))
        figures = measured(question, roll), needed, reached, max(0, needed - reached)
        places = quorum_decimals(question, decimals)
        quorums.append(QuorumView(number, by, *(as_number(joined(figure, places)) for figure in figures)))
    return QuorumList(quorums)
