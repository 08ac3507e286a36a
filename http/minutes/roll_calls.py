"""Who voted how: all named votes in one table, with a row for each member and a column for each question."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...reports.catalogue import Catalogue
from ...reports.document import Cell, MemberCell, TableBlock, TableColumn, sorted_by_name
from ...voting.counting.heads import is_by_heads
from .people import answer_text, named
from .record import MinutesRecord, VoteRecord

MOST_QUESTIONS = 8
"""More columns do not fit on a page, so the table continues in another."""


class NamedQuestion(NamedTuple):
    label: str
    vote: VoteRecord
    question: int


class _Voter(NamedTuple):
    """A member has a further row if their shares or their proxy holder changed between two votes."""

    member: MemberCell
    shares: str
    holder: Cell


def roll_call_tables(words: Catalogue, record: MinutesRecord, calls: Sequence[NamedQuestion]) -> Iterator[TableBlock]:
    for start in range(0, len(calls), MOST_QUESTIONS):
        yield _table(words, record, calls[start : start + MOST_QUESTIONS])


def _table(words: Catalogue, record: MinutesRecord, calls: Sequence[NamedQuestion]) -> TableBlock:
    answers: dict[_Voter, list[str]] = {}
    shares: dict[str, str] = {}
    # A vote by heads knows no shares, so it comes last and joins the row that the member has by then.
    for column, call in sorted(enumerate(calls), key=lambda pair: _is_by_heads(pair[1])):
        for voter, answer in _answers(words, record, call):
            if not _is_by_heads(call):
                shares[voter.member.id] = voter.shares
            row = voter._replace(shares=shares.get(voter.member.id, ""))
            answers.setdefault(row, ["\N{EN DASH}"] * len(calls))[column] = answer
    columns = [TableColumn(words("minutes.member")), *(TableColumn(call.label) for call in calls)]
    rows: dict[_Voter, list[Cell]] = {voter: [named(words, voter.member), *given] for voter, given in answers.items()}
    if any(voter.shares not in ("", "1") for voter in rows):
        columns.append(TableColumn(words("charts.shares"), numeric=True))
        rows = {voter: [*cells, voter.shares] for voter, cells in rows.items()}
    if any(voter.holder for voter in rows):
        columns.append(TableColumn(words("minutes.holder")))
        rows = {voter: [*cells, named(words, voter.holder)] for voter, cells in rows.items()}
    has_offline = any(ballot.offline for call in calls for ballot in call.vote.public_votes)
    legend = words("minutes.cast.hand" if record.election.meeting else "minutes.cast.paper")
    return TableBlock(columns, sorted_by_name(list(rows.values())), caption=f"* {legend}" if has_offline else "")


def _is_by_heads(call: NamedQuestion) -> bool:
    return is_by_heads(call.vote.results.questions[call.question])


def _answers(words: Catalogue, record: MinutesRecord, call: NamedQuestion) -> Iterator[tuple[_Voter, str]]:
    """With the shares that each member had then. The committee knows those anyway."""
    vote = call.vote
    weights = record.meeting.weights if record.meeting else {}
    members = record.meeting.members if record.meeting else {}
    holders = {member: members[holder] for member, holder in vote.offline_holders.items()}
    for ballot in vote.public_votes:
        if (answer := ballot.answers[call.question]) is not None:
            weight = ballot.weight or weights.get(ballot.member.id, {}).get(vote.id, 1)
            voter = _Voter(ballot.member, words.number(weight), ballot.holder or holders.get(ballot.member.id) or "")
            text = answer_text(words, vote.results.questions[call.question], answer)
            yield voter, f"{text}*" if ballot.offline else text
