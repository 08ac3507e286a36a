"""The tables that name members: attendance, proxies, exclusions and removals."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from itertools import groupby

from ...ledger.format.base64url import b64
from ...reports.catalogue import Catalogue
from ...reports.document import Cell, MemberCell, TableBlock, TableColumn, sorted_by_name
from ...reports.wording import option_names
from ...voting.counting import METHODS
from ...voting.counting.conditions import blank_means_abstain
from ...voting.counting.method import NO_NUMBER, Form
from ...voting.counting.traits import traits_of
from ...voting.counting.words import tallied_names
from ...voting.definitions.moment import to_time
from ...voting.definitions.question import Question
from ...voting.weight import Weight
from ..views.members import MemberView, member_cell
from ..views.proxies import CommitteeProxyList
from .record import MeetingRecord, MinutesRecord, VoteRecord


def named(words: Catalogue, cell: Cell) -> Cell:
    if isinstance(cell, str) or cell.text:
        return cell
    return MemberCell(cell.id, words("named.erased" if cell.erased else "named.unknown"), cell.erased)


def _table(words: Catalogue, columns: Mapping[str, Sequence[Cell]]) -> Iterator[TableBlock]:
    """From the cells of each column, by its label's key. Empty columns are left out."""
    filled = {key: [named(words, cell) for cell in cells] for key, cells in columns.items() if any(cells)}
    if filled:
        labels = [TableColumn(words(key), numeric=key == "charts.shares") for key in filled]
        yield TableBlock(labels, sorted_by_name([list(row) for row in zip(*filled.values(), strict=True)]))


def attendance_table(
    words: Catalogue, meeting: MeetingRecord, numbers: Mapping[str, str], clock: Callable[[datetime | None], str]
) -> Iterator[TableBlock]:
    """A row for each time that somebody was there. `numbers`: those of the votes in the minutes."""
    periods = meeting.periods
    known = [meeting.weights.get(b64(period.id), {}) for period in periods]
    replaced = {change.member for change in meeting.agenda.substitutions}
    weights = [
        None if period.id in replaced and not held else held for period, held in zip(periods, known, strict=True)
    ]
    is_weighted = any(set(held.values()) != {1} for held in weights if held is not None)
    columns: dict[str, Sequence[Cell]] = {
        "minutes.member": [meeting.members[b64(period.id)] for period in periods],
        "charts.shares": [
            _weights(words, held, numbers) if is_weighted and held is not None else "" for held in weights
        ],
        "minutes.holder": [meeting.members[b64(period.holder)] if period.holder else "" for period in periods],
        "minutes.since": [clock(period.since) for period in periods],
        "minutes.until": [clock(period.until) for period in periods],
    }
    return _table(words, columns)


def _weights(words: Catalogue, weights: Mapping[str, Weight], numbers: Mapping[str, str]) -> str:
    """A weight that was changed during the meeting is given with the votes in which it counted."""
    runs = [
        (weight, dict.fromkeys(numbers[vote] for vote in votes if vote))
        for weight, votes in groupby(weights, weights.get)
    ]
    if len(runs) < 2:
        return words.number(runs[0][0] or 0) if runs else words("minutes.guest")
    return "\n".join(
        words("minutes.weight.in" if items else "minutes.weight.later", weight=weight or 0, items=", ".join(items))
        for weight, items in runs
    )


def proxy_table(words: Catalogue, record: MinutesRecord, proxies: CommitteeProxyList) -> Iterator[TableBlock]:
    """Each proxy that is in force, or was used before it was taken back. Nobody records who handed in a postal vote."""
    meeting = record.meeting
    cells, newest = (dict(meeting.members), meeting.newest) if meeting else ({}, {})

    def known(member: MemberView) -> str:
        cell = member_cell(member)
        cells.setdefault(current := newest.get(cell.id, cell.id), cell)
        return current

    used = [(known(proxy.member), known(proxy.holder)) for proxy in proxies.used]
    states = dict.fromkeys([*used, *(pair for vote in record.votes for pair in vote.offline_holders.items())], "ended")
    on_paper = record.votes[0].offline if record.votes and not meeting else ()
    for proxy in proxies.proxies:
        pair = known(proxy.member), known(proxy.holder)
        states[pair] = "used" if pair in states else "paper" if pair[0] in on_paper else "unused"
    columns: dict[str, Sequence[Cell]] = {
        "minutes.member": [cells[member] for member, _ in states],
        "minutes.holder": [cells[holder] for _, holder in states],
        "minutes.proxy": [words(f"minutes.proxy.{state}") for state in states.values()],
    }
    return _table(words, columns)


def substitute_table(
    words: Catalogue, meeting: MeetingRecord, clock: Callable[[datetime | None], str]
) -> Iterator[TableBlock]:
    changes = meeting.agenda.substitutions
    columns: dict[str, Sequence[Cell]] = {
        "minutes.member": [meeting.members[b64(change.member)] for change in changes],
        "minutes.substitute": [meeting.members[b64(change.substitute)] for change in changes],
        "minutes.since": [clock(to_time(change.time_us)) for change in changes],
    }
    return _table(words, columns)


def exclusion_table(words: Catalogue, record: MinutesRecord, vote: VoteRecord) -> Iterator[TableBlock]:
    reasons = {member_cell(exclusion.member): exclusion.reason for exclusion in vote.exclusions}
    yield from _table(words, {"minutes.excluded": list(reasons), "minutes.reason": list(reasons.values())})
    if meeting := record.meeting:  # These members are still entitled, so they are not among the excluded.
        yield from _table(
            words, {"minutes.excluded.holder": [meeting.members[member] for member in vote.barred_holders]}
        )


def removal_table(words: Catalogue, record: MinutesRecord) -> Iterator[TableBlock]:
    columns: dict[str, Sequence[Cell]] = {
        "minutes.member": [member_cell(removal.member) for removal in record.removal_reasons],
        "minutes.reason": [removal.reason for removal in record.removal_reasons],
    }
    return _table(words, columns)


def answer_text(words: Catalogue, question: Question, answer: Sequence[int | str]) -> str:
    names, form = option_names(words, question), METHODS[question.method].form
    if form is Form.LIST:
        marks = [mark if isinstance(mark, str) else names[mark] if mark >= 0 else "\N{EN DASH}" for mark in answer]
        is_ranked = len(marks) > 1 and not traits_of(question.method).ticks
        parts = [f"{rank}. {name}" for rank, name in enumerate(marks, 1)] if is_ranked else tallied_names(marks)
    else:
        given = [(int(value), name) for value, name in zip(answer, names, strict=False) if value != NO_NUMBER]
        if form is Form.RANKS:
            parts = [f"{rank}. {name}" for rank, name in sorted(given)]
        else:
            parts = [f"{name}: {question.grades[value] if question.grades else value}" for value, name in given]
    return ", ".join(parts) or words("charts.abstain" if blank_means_abstain(question) else "named.blank")
