"""The tables of an election by lists: the lists' votes, the claims that gave the seats, and each list's people."""

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from ..voting.counting.apportionment import divisor_of
from ..voting.counting.list_outcome import ClaimOutcome
from ..voting.counting.list_rules import formula_of
from ..voting.counting.party_lists import members_of
from ..voting.counting.traits import traits_of
from ..voting.seating.decision_types import ListSeats
from .basis import DecidingCount
from .catalogue import Catalogue
from .document import Cell, RowMark, TableBlock, TableColumn
from .statements.lists import all_votes, by_votes, list_percent, vote_units
from .statements.names import votes_of

DASH = "\N{EN DASH}"


def list_tables(
    words: Catalogue,
    count: DecidingCount,
    lists: Sequence[ListSeats],
    unit: str,
    holders: Mapping[str, str],
    leavers: Mapping[str, str],
) -> Iterator[TableBlock]:
    """Returns all tables. `lists` are the decision's, and without them nothing is said of seats.

    `unit` labels the votes. `holders` and `leavers` say by name what came of people.
    """
    yield _votes(words, count, lists, unit)
    if any(entry.seats for entry in lists) or (lists and count.outcome.ties):
        is_by_remainder = formula_of(count.question) == "largest_remainder"
        yield _remainders(words, count) if is_by_remainder else _quotients(words, count)
    if traits_of(count.question.method).repeats_marks:
        yield from _people(words, count, holders, leavers)


def _columns(first: str, *figures: str) -> list[TableColumn]:
    return [TableColumn(first), *(TableColumn(label, numeric=True) for label in figures)]


def _votes(words: Catalogue, count: DecidingCount, lists: Sequence[ListSeats], unit: str) -> TableBlock:
    seats = {entry.name: words.number(entry.seats) for entry in lists}
    rows: list[list[Cell]] = []
    for entry in by_votes(count):
        name = count.question.candidates[entry.option]
        share = words.percentage(list_percent(count, entry))
        rows.append([name, words.number(entry.votes), share, *([seats[name]] if seats else [])])
    labels = [unit, words("minutes.percent", whole=all_votes(count))]
    total = [words("minutes.total"), words.number(all_votes(count)), ""]
    if seats:
        labels.append(words("charts.lists.total"))
        total.append(words.number(sum(entry.seats for entry in lists)))
    return TableBlock(_columns(words("charts.lists.list"), *labels), rows, total)


def _with_tie(words: Catalogue, text: str, claim: ClaimOutcome | None) -> str:
    return words("charts.bracketed", text=text, detail=words("charts.lists.tied")) if claim and claim.tied else text


def _quotients(words: Catalogue, count: DecidingCount) -> TableBlock:
    """Lists the claims from the strongest down."""
    formula = formula_of(count.question)
    claims = [
        (entry, divisor_of(formula, won), claim) for entry in by_votes(count) for won, claim in enumerate(entry.claims)
    ]
    claims.sort(key=lambda line: (line[2].seat or count.question.seats + 1, -Decimal(line[2].figure)))
    rows: list[list[Cell]] = [
        [
            count.question.candidates[entry.option],
            f"{words.number(entry.votes)} ÷ {divisor}",
            words.number(claim.figure),
            _with_tie(words, words.number(place) if claim.seat else DASH, claim),
        ]
        for place, (entry, divisor, claim) in enumerate(claims, 1)
    ]
    labels = (words(f"charts.lists.{key}") for key in ("list", "calculation", "claim", "seat"))
    divisors = ", ".join(str(divisor_of(formula, won)) for won in range(3))
    caption = words("charts.lists.claims.divisors", divisors=f"{divisors} …")
    return TableBlock(_columns(*labels), rows, caption=caption)


def _remainders(words: Catalogue, count: DecidingCount) -> TableBlock:
    question = count.question
    admitted_votes = sum(vote_units(count, entry) for entry in by_votes(count) if entry.admitted)
    rows: list[list[Cell]] = []
    for entry in by_votes(count):
        if not entry.claims:
            continue
        whole = vote_units(count, entry) * question.seats // admitted_votes
        rest = entry.claims[whole] if whole < len(entry.claims) else None
        figures = map(words.number, (entry.claims[0].figure, whole, rest.figure if rest else 0))
        extra = _with_tie(words, words.number(1) if entry.seats > whole else DASH, rest)
        rows.append([question.candidates[entry.option], *figures, extra])
    labels = (words(f"charts.lists.{key}") for key in ("list", "exact", "whole", "remainder", "extra"))
    votes = votes_of(admitted_votes, count.outcome.decimals)
    caption = words("charts.lists.claims.remainders", seats=question.seats, votes=votes)
    return TableBlock(_columns(*labels), rows, caption=caption)


def _people(
    words: Catalogue, count: DecidingCount, holders: Mapping[str, str], leavers: Mapping[str, str]
) -> Iterator[TableBlock]:
    """Returns a table for each list, which adds up to its votes."""
    question = count.question
    votes = {line.option: Decimal(str(line.votes)) for line in count.outcome.deciding.standing}
    withdrawn = count.outcome.withdrawn.options if count.outcome.withdrawn else []
    fates = {question.options[person]: words("charts.lists.withdrew") for person in withdrawn} | {**leavers, **holders}
    members = members_of(question)
    for entry in by_votes(count):
        people = sorted(members[entry.option - len(question.options)], key=lambda person: -votes[person])
        names = [question.options[person] for person in people]
        rows: list[list[Cell]] = [[question.options[person], words.number(votes[person])] for person in people]
        if entry.option in votes:
            rows.append([words("charts.lists.own"), words.number(votes[entry.option])])
        yield TableBlock(
            _columns(words("minutes.candidate"), words("charts.votes")),
            rows,
            [words("minutes.total"), words.number(entry.votes)],
            question.candidates[entry.option],
            [RowMark(row, fates[name], name in holders) for row, name in enumerate(names) if name in fates],
        )
