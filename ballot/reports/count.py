"""The count of one question for the minutes: its method and limits, and tables that add up."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from functools import cached_property
from itertools import groupby

from msgspec.structs import replace

from ..voting.counting.conditions import blank_means_abstain, conditions_of, main_scope
from ..voting.counting.cumulative import per_candidate
from ..voting.counting.method import seats_of
from ..voting.counting.outcome import QuestionOutcome
from ..voting.counting.result_types import Figure, Result
from ..voting.counting.seat_rules import limits_of
from ..voting.counting.traits import Traits, traits_of
from ..voting.definitions.question import Question
from ..voting.further_rounds.lone_candidate import is_yes_no
from ..voting.harmless import plain
from ..voting.seating.decision_types import ListSeats
from .basis import DecidingCount
from .catalogue import Catalogue
from .document import Cell, RowMark, TableBlock, TableColumn
from .list_tables import list_tables
from .statements.names import for_subject, for_unit, totals_are_shares
from .wording import option_names

COLUMNS_PER_TABLE = 5
"""A wider table is split, so that it fits on the page."""

Row = tuple[str, list[Decimal | None]]


@dataclass(frozen=True)
class CountReport:
    """`is_weighted`: not every ballot is one vote. `invalid`: the online ballots that were not counted.

    `holders` and `leavers` say by name what came of those who have a seat, and of the count's winners who have none.
    `lists` are those of the decision.
    """

    words: Catalogue
    question: Question
    result: Result
    outcome: QuestionOutcome
    is_weighted: bool = False
    invalid: int = 0
    is_recount: bool = False
    holders: Mapping[str, str] = field(default_factory=dict)
    leavers: Mapping[str, str] = field(default_factory=dict)
    lists: Sequence[ListSeats] = ()

    @cached_property
    def _names(self) -> list[str]:
        return option_names(self.words, self.question)

    @property
    def _traits(self) -> Traits:
        return traits_of(self.question.method)

    @property
    def _unit(self) -> str:
        return "charts.shares" if totals_are_shares(self.question, self.is_weighted) else "charts.votes"

    def method(self) -> str:
        """The method by its name, with seats and quota. Nothing for a vote of Yes and No."""
        words, question = self.words, self.question
        if self._traits.is_motion or is_yes_no(question):
            return ""
        method = self._seats_and_method()
        if self._traits.repeats_marks:
            return " ".join([method, *self._votes_on_each_ballot()])
        if self._traits.marking == "some" and question.max_choices < len(question.options):
            return f"{method} {words('minutes.ticks', count=question.max_choices)}"
        quotas = [quota for entry in self.result["rounds"] if (quota := self._votes(entry["threshold"]))]
        if not quotas or not self._traits.quota:
            return method
        first = self._approximately(quotas[0])
        last = self._approximately(quotas[-1])
        key = "minutes.quota" if first == last else "minutes.quota.falling"
        return f"{method} {words(key, first=first, last=last)}"

    def _votes_on_each_ballot(self) -> Iterator[str]:
        question = self.question
        yield self.words("minutes.votes_each", count=question.max_choices)
        if per_candidate(question) < question.max_choices:
            yield self.words("minutes.votes_each.cap", count=per_candidate(question))
        if self.is_weighted:
            yield self.words("minutes.votes_each.weighted")

    def _seats_and_method(self) -> str:
        """With no more ticks than seats, a ballot is not one of approval."""
        words, question = self.words, self.question
        seats = seats_of(question)
        name = question.method
        if self._traits.marking in ("one", "some") and question.max_choices <= seats:
            if not conditions_of(question):
                return words(for_subject("minutes.method.most", question), count=seats)
            name = "majority"
        key = f"minutes.method.{name}"
        return words(for_subject("minutes.method", question), name=words(key) if key in words else name, count=seats)

    def _approximately(self, votes: Decimal) -> str:
        shown = self._rounded(votes)
        return self.words.number(votes) if shown == votes else self.words("minutes.about", number=shown)

    def _rounded(self, votes: Decimal) -> Decimal:
        """Only a falling quota leaves more decimals than anybody reads."""
        return round(votes, self._decimals) if self._traits.quota == "falling" else votes

    @cached_property
    def _decimals(self) -> int:
        """Three, or as many as it takes to see who had the fewest votes whenever somebody was excluded."""
        decimals = max(3, self.outcome.decimals)
        for stage in self.result["rounds"]:
            lowest = sorted(set(map(self._votes, stage["votes"].values())))[:2] if stage["eliminated"] else []
            while len({round(votes, decimals) for votes in lowest}) < len(lowest):
                decimals += 1
        return decimals

    def _with_rounding(self, rows: Sequence[Row]) -> list[Row]:
        """Rounds the figures. A further row has the difference, so that each column still adds up."""
        rounded: list[Row] = [(name, [figure and self._rounded(figure) for figure in votes]) for name, votes in rows]
        differences: list[Decimal | None] = [
            sum((figure - self._rounded(figure) for figure in column if figure), Decimal(0))
            for column in zip(*(votes for _, votes in rows), strict=True)
        ]
        return [*rounded, (self.words("minutes.rounding"), differences)] if any(differences) else rounded

    def limits(self) -> Iterator[str]:
        """Without those that could never apply."""
        for limit in limits_of(self.question):
            values = {"name": limit.name, "names": ", ".join(limit.candidates) or "\N{EN DASH}"}
            if limit.at_least:
                yield self.words("rule.at_least", number=limit.at_least, **values)
            if isinstance(limit.at_most, int) and limit.at_most < len(limit.candidates):
                yield self.words("rule.at_most", number=limit.at_most, **values)

    def ballots(self) -> str:
        """Says how many ballots were valid, blank or spoilt, unless the table has each ballot in one row."""
        if self._traits.marking == "one" or self._traits.transfers:
            return ""
        words = self.words
        valid = self._votes(self.result["ballots"] - self.result["blank"])
        figures = {words(for_unit("minutes.valid", self.is_weighted)): valid}
        figures |= {label: votes for label, [votes] in self._uncounted(1) if votes}
        if len(figures) > 1:
            figures[words("minutes.total")] = sum(figures.values(), Decimal(0))
        return " ".join(words("minutes.figure", label=label, number=votes) for label, votes in figures.items())

    def tables(self) -> Iterator[TableBlock]:
        words, result = self.words, self.result
        if self._traits.has_lists:
            count = DecidingCount(1, self.question, result, self.outcome)
            yield from list_tables(words, count, self.lists, words(self._unit), self.holders, self.leavers)
        elif self._traits.marking == "one":
            yield self._marked(self._single_marks())
        elif self._traits.transfers:
            yield from map(self._marked, self._transfers())
        else:
            tables = self._grades() if "grades" in result else self._pairs() if "pairwise" in result else self._sums()
            yield from map(self._marked, tables)
        if (written := result.get("write_ins")) and written["listed"]:
            rows: list[Row] = [(plain(name["name"]), [self._votes(name["votes"])]) for name in written["listed"]]
            rows += [(words("charts.other"), [self._votes(written["more"])])] if written["more"] else []
            yield from self._split([words(self._unit)], rows, first=words("charts.written"))

    def _marked(self, table: TableBlock) -> TableBlock:
        """Marks who is elected, or the Yes of a motion that the count carried."""
        if self._traits.is_motion:
            return replace(table, marks=[RowMark(0, "", True)] if self.outcome.verdict == "carried" else [])
        fates = {**self.leavers, **self.holders}
        rows = self._holders_first(table.rows) if self._traits.ticks else table.rows
        candidates = dict(zip(self._names, self.question.candidates, strict=True))
        names = [candidates.get(str(row[0]), "") for row in rows]
        marks = [RowMark(row, fates[name], name in self.holders) for row, name in enumerate(names) if name in fates]
        return replace(table, rows=rows, marks=marks)

    def _holders_first(self, rows: list[list[Cell]]) -> list[list[Cell]]:
        """Puts the winners of a tie above its losers."""
        ties = groupby(rows, key=lambda row: row[1:])
        return [row for _, tie in ties for row in sorted(tie, key=lambda row: row[0] not in self.holders)]

    def _single_marks(self) -> TableBlock:
        """Each ballot is in one row."""
        words, deciding = self.words, self.outcome.deciding
        rows: list[Row] = [(self._names[line.option], [Decimal(str(line.votes))]) for line in deciding.standing]
        rows += self._for_nobody_standing(1)
        first = words("minutes.answer") if self._traits.is_motion or is_yes_no(self.question) else None
        rows += self._uncounted(1)
        if (absent := self.result.get("whole", 0) - self.result["ballots"]) > 0:  # The shares are of them too.
            invalid = 0 if self.is_weighted or self.question.groups else self.invalid
            rows.append((words("minutes.not_voted"), [self._votes(absent - invalid)]))
        [table] = self._split([words(self._unit)], rows, total="minutes.total", first=first)
        return self._with_shares(table)

    def _with_shares(self, table: TableBlock) -> TableBlock:
        """Adds a column of percentages to a table that begins with the options in their final order."""
        words = self.words
        deciding = self.outcome.deciding
        shares = [
            "" if line.percent is None else words.percent(line.votes, deciding.whole, needed_shares(self.question))
            for line in deciding.standing
        ]
        shares += [""] * (len(table.rows) - len(shares))
        columns = [
            *table.columns,
            TableColumn(
                words("minutes.percent" if self.is_weighted else "minutes.share", whole=deciding.whole), numeric=True
            ),
        ]
        with_shares = [[*row, share] for row, share in zip(table.rows, shares, strict=True)]
        return TableBlock(columns, with_shares, [*table.total, ""])

    def _transfers(self) -> Iterator[TableBlock]:
        """In every round, each vote counts for one candidate or for nobody."""
        words, rounds = self.words, self.result["rounds"]
        idle: list[Decimal | None] = [sum(map(self._votes, entry["inactive"].values()), Decimal(0)) for entry in rounds]
        rows = self._with_rounding([*self._by_round(), *([(words("charts.none"), idle)] if any(idle) else [])])
        labels = [words("minutes.stage", number=entry["round"]) for entry in rounds]
        labels = labels if len(rounds) > 1 or self.is_recount else [words("charts.first_preferences")]
        caption = words("minutes.stages") if any(None in votes for _, votes in rows) else ""
        return self._split(labels, [*rows, *self._uncounted(len(rounds))], total="minutes.total", caption=caption)

    def _sums(self) -> Iterator[TableBlock]:
        """Marks or points, of which a ballot gives several. STAR has a final after each round of points."""
        words, rounds = self.words, self.outcome.rounds
        final = "minutes.final" if len(rounds) > 1 else self._unit
        labels = [words("charts.points" if entry.unit == "points" else final) for entry in rounds]
        level = [entry["inactive"].get("no_preference") for entry in self.result["rounds"]]
        undecided = [None if votes is None else self._votes(votes) for votes in level]
        rows = [*self._by_round(), *([(words("charts.level"), undecided)] if any(undecided) else [])]
        # A share counts once for each tick, so their sum can exceed all the shares that there are.
        repeats_shares = self._traits.ticks and totals_are_shares(self.question, self.is_weighted)
        tables = self._split(labels, rows, total="minutes.total.marks" if repeats_shares else "minutes.total")
        return map(self._with_shares, tables) if self._traits.ticks else tables

    def _grades(self) -> Iterator[TableBlock]:
        rows: list[Row] = [(self._names[at], list(map(self._votes, self.result["grades"][at]))) for at in self._order]
        return self._split(self.question.grades, rows)

    def _pairs(self) -> Iterator[TableBlock]:
        wins, order = self.result["pairwise"], self._order
        rows = [(self._names[a], [None if a == b else self._votes(wins[a][b]) for b in order]) for a in order]
        return self._split(
            [self._names[option] for option in order],
            rows,
            caption=self.words(for_unit("charts.pairs", self.is_weighted)),
        )

    def _by_round(self) -> list[Row]:
        rounds = [{line.option: Decimal(str(line.votes)) for line in entry.standing} for entry in self.outcome.rounds]
        return [(self._names[option], [votes.get(option) for votes in rounds]) for option in self._order]

    def _uncounted(self, columns: int) -> list[Row]:
        """The count has spoilt papers among the blank votes, and knows their number but not their weight."""
        blank, spoilt = self._votes(self.result["blank"]), self.outcome.paper.spoilt if self.outcome.paper else 0
        lost = [] if self._traits.keeps_lost_votes else self._for_nobody_standing(columns)
        blank -= sum(filter(None, (votes[0] for _, votes in lost)))
        label = "charts.abstain" if blank_means_abstain(self.question) else "minutes.blank"
        if self.is_weighted:
            figures = {"minutes.blank.spoilt" if spoilt else label: blank}
        else:
            invalid = 0 if self.question.groups else self.invalid
            figures = {label: blank - spoilt, "minutes.spoilt": Decimal(spoilt + invalid)}
        rows: list[Row] = [(self.words(key), [votes] * columns) for key, votes in figures.items() if votes]
        return [*lost, *rows]

    def _for_nobody_standing(self, columns: int) -> list[Row]:
        label, withdrawn = "minutes.left_out" if self.is_recount else "minutes.withdrawn", self.outcome.withdrawn
        return [(self.words(label), [Decimal(str(withdrawn.votes))] * columns)] if withdrawn and withdrawn.votes else []

    def _split(
        self,
        labels: Sequence[str],
        rows: Sequence[Row],
        *,
        total: str = "",
        first: str | None = None,
        caption: str = "",
    ) -> Iterator[TableBlock]:
        """Yields as many tables as the columns need. `total` is the key of the label for a row of sums, if any."""
        words = self.words
        heading = TableColumn(words(for_subject("minutes.candidate", self.question)) if first is None else first)
        for start in range(0, len(labels), COLUMNS_PER_TABLE):
            shown = slice(start, start + COLUMNS_PER_TABLE)
            part = [(name, votes[shown]) for name, votes in rows if len(labels) == 1 or set(votes[shown]) != {None}]
            cells: list[list[Cell]] = [
                [name, *("\N{EN DASH}" if figure is None else words.number(figure) for figure in votes)]
                for name, votes in part
            ]
            sums = [sum(filter(None, column)) for column in zip(*(votes for _, votes in part), strict=True)]
            last_row = [words(total), *map(words.number, sums)] if total else []
            columns = [heading, *(TableColumn(label, numeric=True) for label in labels[shown])]
            yield TableBlock(columns, cells, last_row, "" if start else caption)

    @property
    def _order(self) -> list[int]:
        return [line.option for line in self.outcome.rounds[0].standing]

    def _votes(self, figure: Figure) -> Decimal:
        """The count has weights without their point."""
        return Decimal(figure).scaleb(-self.outcome.decimals)


def needed_shares(question: Question) -> list[Fraction]:
    """The shares that it takes to win, which no rounded percentage may seem to reach."""
    shares = (condition.share for condition in conditions_of(question) if condition.scope == main_scope(question))
    return [share.fraction for share in shares if share]
