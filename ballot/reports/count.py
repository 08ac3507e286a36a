"""The count of one question for the minutes: sentences that explain its verdict, and tables that add up."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import cached_property

from ..voting.counting.conditions import MOTION, blank_means_abstain, conditions_of, main_scope, none_of, rule_of
from ..voting.counting.method import seats_of
from ..voting.counting.outcome import QuestionOutcome, Tie
from ..voting.counting.result_types import Figure, Result
from ..voting.counting.seat_rules import limits_of
from ..voting.counting.traits import traits_of
from ..voting.definitions.question import Question
from ..voting.harmless import plain
from .catalogue import Catalogue, fraction
from .conditions import amount, condition_sentences
from .decisions import for_subject, option_names
from .document import Cell, TableBlock, TableColumn

ONE_MARK = (MOTION, "plurality")
TRANSFERS = ("irv", "stv", "meek")
COLUMNS_PER_TABLE = 5
"""A wider table is split, so that it fits on the page."""

Row = tuple[str, list[Decimal | None]]


@dataclass(frozen=True)
class CountReport:
    """`is_weighted`: not every ballot is one vote. `invalid`: the online ballots that were not counted."""

    words: Catalogue
    question: Question
    result: Result
    outcome: QuestionOutcome
    is_weighted: bool = False
    invalid: int = 0
    in_meeting: bool = False
    is_recount: bool = False

    @cached_property
    def _names(self) -> list[str]:
        return option_names(self.words, self.question)

    def sentences(self) -> Iterator[str]:
        """Majority, quorum, ties, withdrawals and written names."""
        words, question, outcome = self.words, self.question, self.outcome
        majority = self._motion_majority() if question.method == MOTION else self._majority_needed()
        yield from condition_sentences(words, question, outcome, in_meeting=self.in_meeting)
        if majority:
            yield words("charts.by.weight", text=majority) if outcome.heads else majority
        if heads := outcome.heads:
            yield words("charts.by.heads", yes=heads.yes, no=heads.no, needed=heads.needed)
        if (count_by := rule_of(question, "count_by")) != "weight":
            yield words(f"motion.count_by.{count_by}")
        yield from self._thresholds()
        if (withdrawn := outcome.withdrawn) and withdrawn.options:
            yield words("charts.withdrawn", names=self._listed(withdrawn.options))
        yield from self.decisive_ties()
        for written in outcome.passed_over:
            key = "charts.written.most" if written.most else "charts.written.many"
            yield words(key, name=plain(written.name), count=written.votes)

    def method(self) -> str:
        """The method by its name, with seats and quota. Nothing for a motion."""
        words, question = self.words, self.question
        if question.method == MOTION:
            return ""
        needs_majority = question.method == "plurality" and conditions_of(question)
        key = f"minutes.method.{'majority' if needs_majority else question.method}"
        method = words(
            for_subject("minutes.method", question),
            name=words(key) if key in words else question.method,
            count=seats_of(question),
        )
        if question.method == "approval" and question.max_choices < len(question.options):
            return f"{method} {words('rounds.rule.max_choices', number=question.max_choices)}."
        quotas = [quota for entry in self.result["rounds"] if (quota := self._votes(entry["threshold"]))]
        if not quotas or question.method not in ("stv", "meek"):
            return method
        key = "minutes.quota" if quotas[0] == quotas[-1] else "minutes.quota.falling"
        return f"{method} {words(key, first=quotas[0], last=quotas[-1])}"

    def limits(self) -> Iterator[str]:
        """Without those that could never apply."""
        for limit in limits_of(self.question):
            values = {"name": limit.name, "names": ", ".join(limit.candidates) or "\N{EN DASH}"}
            if limit.at_least:
                yield self.words("rule.at_least", number=limit.at_least, **values)
            if isinstance(limit.at_most, int) and limit.at_most < len(limit.candidates):
                yield self.words("rule.at_most", number=limit.at_most, **values)

    def decisive_ties(self) -> Iterator[str]:
        """Those that the count settled, and that parted a winner from a loser."""
        return (self._tie(tie) for tie in self.outcome.ties if tie.decisive and tie.broken_by not in ("open", "ruling"))

    def below_quota(self, holders: Collection[str]) -> Iterator[str]:
        """Those of the holders whom a transferable vote elected because no rival was left."""
        names = [
            self._names[option]
            for entry in (self.result["rounds"] if self.question.method in ("stv", "meek") else ())
            for option in entry["elected"]
            if Decimal(entry["votes"][str(option)]) < Decimal(entry["threshold"]) and self._names[option] in holders
        ]
        if names:
            yield self.words("minutes.below_quota", names=self.words.join(names))

    def minor_lots(self) -> Iterator[str]:
        """The lots that parted no winner from a loser."""
        return (self._tie(tie) for tie in self.outcome.ties if tie.broken_by == "lot" and not tie.decisive)

    def tables(self) -> Iterator[TableBlock]:
        words, result = self.words, self.result
        if self.question.method in ONE_MARK:
            yield self._single_marks()
        elif self.question.method in TRANSFERS:
            yield from self._transfers()
        else:
            yield from self._grades() if "grades" in result else self._pairs() if "pairwise" in result else self._sums()
            valid: Row = words("minutes.valid"), [self._votes(result["ballots"] - result["blank"])]
            label = words("charts.votes" if self.is_weighted else "minutes.ballots")
            yield from self._split([label], [valid, *self._uncounted(1)], with_total=True, first="")
        if (written := result.get("write_ins")) and written["listed"]:
            rows: list[Row] = [(plain(name["name"]), [self._votes(name["votes"])]) for name in written["listed"]]
            rows += [(words("charts.other"), [self._votes(written["more"])])] if written["more"] else []
            yield from self._split([words("charts.votes")], rows, first=words("charts.written"))

    def _motion_majority(self) -> str:
        words, question, outcome = self.words, self.question, self.outcome
        whole, (yes, _, *abstentions) = outcome.deciding.whole, outcome.deciding.standing
        if not whole or outcome.conditions or outcome.verdict in ("no_quorum", "undecided"):
            return ""
        rule, of = rule_of(question, "needs"), rule_of(question, "of")
        if of == "roll" and self.in_meeting:
            values = {"yes": Decimal(str(yes.votes)), "whole": whole, "needed": outcome.needed or 0}
            return words("charts.yes.present", needs=amount(words, rule), **values)
        [limit] = self._limits
        is_at_limit = fraction(yes.votes, whole) == limit
        # No percentage says that exactly two thirds voted Yes.
        is_endless = is_at_limit and (1000 * limit).denominator > 1
        share = str(limit) if is_endless else words.percent(yes.votes, whole, [limit])
        is_any_blank = outcome.blank > (outcome.paper.spoilt if outcome.paper else 0)
        has_abstentions = is_any_blank if blank_means_abstain(question) else any(line.votes for line in abstentions)
        leaves_out = of == "yes_no" and has_abstentions
        key = f"charts.yes.{of}" if of in ("roll", "members") else "charts.yes" + ".abstentions" * leaves_out
        is_tie = is_at_limit and rule.startswith(">=") and 2 * limit == 1 and outcome.verdict != "carried"
        needed = words("charts.yes.tie") if is_tie else words("charts.yes.needed", needs=amount(words, rule))
        return f"{words(key, share=share)} {needed[0].upper()}{needed[1:]}"

    def _majority_needed(self) -> str:
        if self.outcome.needed is None or "needs" not in self.question.rules:
            return ""
        needs = amount(self.words, rule_of(self.question, "needs"))
        return self.words(
            for_subject("minutes.needed", self.question),
            needed=self.outcome.needed,
            whole=self.outcome.deciding.whole,
            needs=needs,
        )

    def _thresholds(self) -> Iterator[str]:
        words, rules, outcome = self.words, self.question.rules, self.outcome
        if isinstance(least := rules.get("min_yes"), int):
            yield words("charts.yes.minimum", count=least)
        if abstentions := self.result.get("abstentions"):
            votes, ceiling = self._votes(abstentions["votes"]), self._votes(abstentions["ceiling"])
            yield words("charts.abstentions", votes=votes, ceiling=ceiling)
        if turnout := outcome.turnout:
            groups = words.join(self.question.groups)
            yield words("charts.groups", groups=groups, voters=turnout.voters, entitled=turnout.entitled)
        if quorum := outcome.quorum:
            # "More than half" says more than "500.001".
            needed = amount(words, str(rules["quorum"])) if quorum.by == "weight" else quorum.needed
            took_part = words(f"minutes.quorum.{quorum.by}", count=quorum.reached)
            key = "charts.quorum.not" if quorum.reached < quorum.needed else "charts.quorum"
            yield words(key, turnout=took_part, needed=needed)

    def _tie(self, tie: Tie) -> str:
        """The option "none of these" wins a tie by rule, so no lot decided that."""
        if tie.broken_by == "lot" and none_of(self.question) in (tie.chosen if len(tie.options) > 2 else tie.options):
            return self.words("decision.tied", names=self._listed(tie.options))
        rule = {"majority_value": "grades", "earlier_round": "earlier"}.get(tie.broken_by, tie.broken_by)
        key = f"charts.tie.{rule}" + ".leaves" * (tie.leaves and rule in ("lot", "earlier"))
        return self.words(key, names=self._listed(tie.options), chosen=self._listed(tie.chosen))

    def _single_marks(self) -> TableBlock:
        """Each ballot is in one row."""
        words, deciding = self.words, self.outcome.deciding
        rows: list[Row] = [(self._names[line.option], [Decimal(str(line.votes))]) for line in deciding.standing]
        rows += self._for_nobody_standing(1)
        first = words("minutes.answer" if self.question.method == MOTION else "minutes.candidate")
        rows += self._uncounted(1)
        if (absent := self.result.get("whole", 0) - self.result["ballots"]) > 0:  # The shares are of them too.
            invalid = 0 if self.is_weighted or self.question.groups else self.invalid
            rows.append((words("minutes.not_voted"), [self._votes(absent - invalid)]))
        [table] = self._split([words("charts.votes")], rows, with_total=True, first=first)
        shares = [
            "" if line.percent is None else words.percent(line.votes, deciding.whole, self._limits)
            for line in deciding.standing
        ]
        shares += [""] * (len(table.rows) - len(shares))
        columns = [*table.columns, TableColumn(words("minutes.share", whole=deciding.whole), numeric=True)]
        with_shares = [[*row, share] for row, share in zip(table.rows, shares, strict=True)]
        return TableBlock(columns, with_shares, [*table.total, ""])

    def _transfers(self) -> Iterator[TableBlock]:
        """In every round, each vote counts for one candidate or for nobody."""
        words, rounds = self.words, self.result["rounds"]
        idle: list[Decimal | None] = [sum(map(self._votes, entry["inactive"].values()), Decimal(0)) for entry in rounds]
        rows = [*self._by_round(), *([(words("charts.none"), idle)] if any(idle) else [])]
        labels = [words("minutes.stage", number=entry["round"]) for entry in rounds]
        labels = labels if len(rounds) > 1 or self.is_recount else [words("charts.first_preferences")]
        caption = words("minutes.stages") if any(None in votes for _, votes in rows) else ""
        return self._split(labels, [*rows, *self._uncounted(len(rounds))], with_total=True, caption=caption)

    def _sums(self) -> Iterator[TableBlock]:
        """Marks or points, of which a ballot gives several. STAR has a final after each round of points."""
        words, rounds = self.words, self.outcome.rounds
        final = "minutes.final" if len(rounds) > 1 else "charts.votes"
        labels = [words("charts.points" if entry.unit == "points" else final) for entry in rounds]
        level = [entry["inactive"].get("no_preference") for entry in self.result["rounds"]]
        undecided = [None if votes is None else self._votes(votes) for votes in level]
        rows = [*self._by_round(), *([(words("charts.level"), undecided)] if any(undecided) else [])]
        return self._split(labels, rows, with_total=True)

    def _grades(self) -> Iterator[TableBlock]:
        rows: list[Row] = [(self._names[at], list(map(self._votes, self.result["grades"][at]))) for at in self._order]
        return self._split(self.question.grades, rows)

    def _pairs(self) -> Iterator[TableBlock]:
        wins, order = self.result["pairwise"], self._order
        rows = [(self._names[a], [None if a == b else self._votes(wins[a][b]) for b in order]) for a in order]
        return self._split([self._names[option] for option in order], rows, caption=self.words("charts.pairs"))

    def _by_round(self) -> list[Row]:
        rounds = [{line.option: Decimal(str(line.votes)) for line in entry.standing} for entry in self.outcome.rounds]
        return [(self._names[option], [votes.get(option) for votes in rounds]) for option in self._order]

    def _uncounted(self, columns: int) -> list[Row]:
        """The count has spoilt papers among the blank votes, and knows their number but not their weight."""
        blank, spoilt = self._votes(self.result["blank"]), self.outcome.paper.spoilt if self.outcome.paper else 0
        lost = [] if traits_of(self.question.method).keeps_lost_votes else self._for_nobody_standing(columns)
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
        with_total: bool = False,
        first: str | None = None,
        caption: str = "",
    ) -> Iterator[TableBlock]:
        words = self.words
        heading = TableColumn(words("minutes.candidate") if first is None else first)
        for start in range(0, len(labels), COLUMNS_PER_TABLE):
            shown = slice(start, start + COLUMNS_PER_TABLE)
            part = [(name, votes[shown]) for name, votes in rows if len(labels) == 1 or set(votes[shown]) != {None}]
            cells: list[list[Cell]] = [
                [name, *("\N{EN DASH}" if figure is None else words.number(figure) for figure in votes)]
                for name, votes in part
            ]
            sums = [sum(filter(None, column)) for column in zip(*(votes for _, votes in part), strict=True)]
            total = [words("minutes.total"), *map(words.number, sums)] if with_total else []
            columns = [heading, *(TableColumn(label, numeric=True) for label in labels[shown])]
            yield TableBlock(columns, cells, total, "" if start else caption)

    @property
    def _order(self) -> list[int]:
        return [line.option for line in self.outcome.rounds[0].standing]

    @property
    def _limits(self) -> list[Fraction]:
        """The share that it takes to win, which no rounded percentage may seem to reach."""
        scope = main_scope(self.question)
        shares = (condition.share for condition in conditions_of(self.question) if condition.scope == scope)
        return [share.fraction for share in shares if share]

    def _votes(self, figure: Figure) -> Decimal:
        """The count has weights without their point."""
        return Decimal(figure).scaleb(-self.outcome.decimals)

    def _listed(self, options: Sequence[int]) -> str:
        return self.words.join(self._names[option] for option in options)
