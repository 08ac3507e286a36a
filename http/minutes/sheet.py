"""Puts the minutes together: decisions first, then the business in order, the signatures, and the annexes."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.format.base64url import b64
from ...reports.catalogue import Catalogue
from ...reports.document import (
    Block,
    Cell,
    FactsBlock,
    HeadingBlock,
    MinutesDocument,
    SignatureBlock,
    SignatureLine,
    TableBlock,
    TableColumn,
    TextBlock,
    paragraph,
)
from ...reports.influence import Influence
from ...reports.statements import statements_of
from ...reports.statements.decision import unopposed_statement
from ...reports.statements.doubts import effect_of, missed_quorum_statements
from ...reports.statements.model import only
from ...reports.wording import lines_of, value_text, worded
from ...voting.scheme import is_named_vote, scheme_named
from ...voting.seating.unopposed import UnopposedResult
from ..actions.scheme import actions_of
from .counts import other_counts, round_number
from .nominations import nomination_table
from .offices import keeps_one_office
from .people import proxy_table, removal_table
from .record import MinutesRecord, VoteRecord
from .roll_calls import NamedQuestion, roll_call_tables
from .secrecy import is_show_of_hands
from .votes import VoteWriter, first_rounds_in, note, own_corrections

ONLY_KEY = {"e.mixnet": "minutes.trust.only_key"}
"""The messages that differ if one person holds the only key."""

Fact = tuple[str, str | None]
"""The key of a label, and its value. A fact without a value is left out."""


class MinutesSheet(VoteWriter):
    """What the minutes of an election and of a meeting share."""

    title: str
    labels: dict[str, str]
    """What the annex calls each vote, by its id. Empty for the only one."""
    numbers: Mapping[str, str] = {}
    """Those of a meeting's items, by id, in the order of the minutes."""

    def assemble(
        self, body: Iterable[Block], signatories: list[SignatureLine], lists: Iterable[Block] = ()
    ) -> MinutesDocument:
        words, record = self.words, self.record
        proxies = proxy_table(words, record, record.proxies) if record.proxies else ()
        remarks = self.section("minutes.remarks", note(record.remarks.text))
        named = [SignatureLine(signatory.role, signatory.name) for signatory in record.remarks.signatories]
        signatures = SignatureBlock(words("minutes.place_and_date"), named or signatories)
        counts = self.section("minutes.annex.counts", other_counts(words, record.votes))
        roll_calls = self.section("minutes.annex.named", roll_call_tables(words, record, list(self._roll_calls())))
        removals = self.section("minutes.annex.removals", removal_table(words, record))
        annexes = [
            [*roll_calls, *counts, *lists, *self.section("minutes.annex.proxies", proxies)],
            list(self._technical_annex()),
        ]
        title = words("minutes", title=self.title)
        erasures = [TextBlock(words("minutes.erased"), "detail")] if record.has_erasures else []
        blocks = [*body, *remarks, *erasures, signatures]
        return MinutesDocument(
            words.language,
            record.organisation,
            title,
            words("minutes.page"),
            blocks,
            list(filter(None, annexes)),
            self._date(),
            removals or UNSET,
        )

    def _date(self) -> str:
        record = self.record
        if record.meeting:
            time = record.meeting.view.began_at
        else:
            time = record.votes[-1].results.ended if record.votes else record.finished_at
        return self.day(time) if time else ""

    def section(self, key: str, blocks: Iterable[Block]) -> list[Block]:
        """Nothing, if there is nothing to put under the heading."""
        content = list(blocks)
        return [HeadingBlock(self.words(key)), *content] if content else []

    def facts(self, *facts: Fact) -> FactsBlock:
        return FactsBlock([(self.words(key), value) for key, value in facts if value])

    def summary(
        self, questions: Iterable[tuple[str, str, VoteRecord, int]], undecided: Iterable[list[Cell]] = ()
    ) -> list[Block]:
        """A row for each question: its number, its subject, its vote, and its place on that ballot."""
        rows = list(undecided)
        for label, subject, vote, number in questions:
            decided, *more = [*self.verdict(vote, number), *self._caveats(vote, number)]
            has_lists = any(question.list_names for question in vote.results.questions[number : number + 1])
            verdict = "\n".join(filter(None, [decided, ("\n" if has_lists else " ").join(more)]))
            rows.append([label, "\n".join([subject, *self.notices(vote, number)]), verdict])
        for seats in self.unopposed():
            label = self.numbers.get(seats.decision.rounds[0].election, str(len(rows) + 1))
            rows.append([label, seats.position, self.unopposed_verdict(seats)])
        if places := {label: place for place, label in enumerate(dict.fromkeys(self.numbers.values()))}:
            rows.sort(key=lambda row: places[str(row[0])])
        columns = [
            TableColumn(self.words(f"minutes.summary.{name}"), sentences=name == "decision")
            for name in ("number", "subject", "decision")
        ]
        return self.section("decision.title", [TableBlock(columns, rows)] if rows else [])

    def unopposed(self, vote_id: str = "") -> list[UnopposedResult]:
        """The positions that needed no vote: all of them, or those of one vote of a meeting."""
        held, found = {vote.election.id: vote for vote in (*self.record.votes, *self.record.without_vote)}, []
        for election in self.record.meeting.view.votes if self.record.meeting else [self.record.election]:
            is_annulled = any(correction.kind == "annulled" for correction in election.corrections)
            if vote_id in ("", b64(election.id)) and not is_annulled:
                found += held[election.id].results.unopposed if election.id in held else []
        return found

    def _caveats(self, vote: VoteRecord, number: int) -> Iterator[str]:
        """Words the last round's warnings, the missed quorum of any other that gave a seat, and changed rounds."""
        rounds = vote.results.rounds[number] if vote.results.rounds else []
        votes = {own.id: own for own in self.record.votes}
        for ordinal, summary in enumerate(rounds[:-1], 1):
            has_elected = any(seat.round == ordinal for seat in vote.results.decision_of(number).seats)
            if has_elected and (earlier := votes.get(summary.election)):
                yield from lines_of(self.words, list(missed_quorum_statements(earlier.results, summary.question)))
        last = votes.get(rounds[-1].election) if rounds else None
        yield from self.warnings(last, rounds[-1].question) if last else self.warnings(vote, number)
        for change in only(statements_of(vote.results, number), "change"):
            yield worded(self.words, replace(change, more=[]))

    def unopposed_verdict(self, position: UnopposedResult) -> str:
        statement = unopposed_statement(position.decision)
        items = {vote.id: vote for vote in self.record.without_vote}
        item = items.get(position.decision.rounds[0].election)
        meeting = self.record.meeting
        if item and statement.key == "decision.unopposed":
            if item.election.declared_at:
                statement = replace(statement, key="minutes.declared")
            elif meeting and meeting.view.state != "ended":
                statement = replace(statement, key="minutes.undeclared")
        lines = [worded(self.words, *self.with_by_elections([statement], position.decision))]
        if item and item.election.declared_at and item.presence and item.presence.has_quorum is False:
            lines.append(self.words("minutes.inquorate.declaration"))
        return "\n".join(lines)

    def _roll_calls(self) -> Iterator[NamedQuestion]:
        for vote in self.record.votes:
            for number, decision in enumerate(vote.results.decision or () if vote.public_votes else ()):
                label = [self.words("minutes.item", number=self.question_number(vote, number))]
                if vote.results.annulled:
                    label.append(self.words("charts.annulled"))
                elif len(decision.rounds) > 1:
                    label.append(self.words("minutes.round", number=round_number(vote, decision)))
                yield NamedQuestion(" · ".join(label), vote, number)

    def question_number(self, vote: VoteRecord, number: int) -> str:
        """How the annex refers to a question: by its number in the list of decisions."""
        first = vote.results.decision_of(number).rounds[0]
        if self.record.meeting:
            has_several = len(vote.results.questions) > 1
            return (
                f"{self.numbers[vote.id]} ({vote.results.questions[number].text})"
                if has_several
                else self.numbers[vote.id]
            )
        begun = [(held.id, at) for held in self.record.votes for at in first_rounds_in(held)]
        return str(begun.index((first.election, first.question)) + 1)

    def nominations(self) -> list[Block]:
        return self.section("minutes.nominations", nomination_table(self.words, self.record.nominations))

    def one_office(self) -> Fact:
        applies = keeps_one_office(self.record, self.unopposed())
        return "minutes.offices", self.words("rule.one_office") if applies else None

    def rulings_on_unopposed(self, vote: VoteRecord) -> Iterator[Block]:
        for number, seats in enumerate(vote.results.unopposed, len(vote.results.questions)):
            rulings = list(self.rulings(vote, number))
            if rulings and not self.record.meeting:  # There they stand under their item of the agenda.
                yield from (HeadingBlock(seats.position), TextBlock(self.unopposed_verdict(seats), "decision"))
            yield from rulings

    def attachments(self) -> Fact:
        elections = [self.record.election, *(vote.election for vote in self.record.votes)]
        return "minutes.attachments", ", ".join(dict.fromkeys(file.name for it in elections for file in it.attachments))

    def number(self, vote: VoteRecord) -> str:
        """How the text refers to a vote."""
        return self.numbers.get(vote.id) or self.words("minutes.round", number=self.record.votes.index(vote) + 1)

    def _technical_annex(self) -> Iterator[Block]:
        words, election, votes = self.words, self.record.election, self.record.votes
        schemes = sorted({vote.election.scheme for vote in votes} or {election.scheme})
        way = "mail.codes" if election.way == "mail" and election.organiser_key else election.way
        holders = [trustee.name for trustee in election.trustees if not trustee.node]
        keys = words("minutes.trustees.named", names=", ".join(holders), needed=election.keys_needed)
        keys = words("minutes.trustees.only", name=holders[0]) if len(holders) == 1 else keys
        link = f"{self.record.site}/check/#{b64(election.id)}"
        yield HeadingBlock(words("minutes.annex"))
        yield TextBlock(words("minutes.check.how", link=link))
        for scheme in schemes:
            messages = (key.format(way=way) for key in actions_of(scheme).trust_messages)
            trust = " ".join(words(ONLY_KEY.get(key, key) if len(holders) == 1 else key) for key in messages)
            concerned = words.join(dict.fromkeys(self.number(vote) for vote in votes if vote.election.scheme == scheme))
            yield TextBlock(words("minutes.trust", votes=concerned, text=trust) if len(schemes) > 1 else trust)
        yield TextBlock(words("minutes.trust.more", link=f"{self.record.site}/help/guide/limits"))
        has_keys = not all(map(is_named_vote, schemes))
        yield self.facts(
            ("minutes.way", words(f"minutes.way.{way}")),
            ("minutes.trustees", (keys if holders else words("minutes.trustees.nodes")) if has_keys else None),
            ("minutes.fingerprint", election.fingerprint),
        )
        for vote in votes:
            yield from [HeadingBlock(self.labels[vote.id], 2)] if self.labels[vote.id] else []
            yield self.facts(*self._technical_facts(vote))

    def _entered_by(self, vote: VoteRecord) -> str:
        words, paper = self.words, vote.results.paper
        key = "minutes.tellers.two" if paper and paper.confirmed else "minutes.tellers.one"
        if not vote.tellers:
            return words("minutes.tellers.meeting" if vote.election.meeting else key)
        if vote.election.meeting and vote.ticked_by != vote.tellers:
            return words("minutes.tellers.ticked", names=words.join(vote.ticked_by), name=vote.tellers[0])
        return words(f"{key}.named", first=vote.tellers[0], second=vote.tellers[-1])

    def _technical_facts(self, vote: VoteRecord) -> Iterator[Fact]:
        words, election, results = self.words, vote.election, vote.results
        yield "minutes.id", b64(election.eid or b"")
        if election.count_waits:
            time = self.dated(election.counts_at)
            yield "minutes.count", words("minutes.count.time" if time else "minutes.count.organiser", time=time)
        if results.paper:
            entered = self._entered_by(vote)
            influence = self._influence({basis.paper for basis in results.basis})
            sentences = [entered, words("minutes.tellers.trust"), influence]
            yield "charts.paper.label" if election.meeting else "charts.paper.only", " ".join(sentences)
        is_comparable = any(warning.cause in ("repeat", "second_round") for warning in results.secrecy)
        if is_comparable and not is_show_of_hands(vote):
            yield "minutes.secrecy", words("minutes.exposed.repeat")
        influences = {basis.unfinished for basis in results.basis}
        # What could have changed a decision is said beside that decision.
        if results.accounting.silent and influences and "possible" not in influences:
            yield "minutes.unfinished.label", self._influence(influences)

    def _influence(self, found: set[Influence]) -> str:
        """Words the greatest of these influences."""
        greatest: Influence = "possible" if "possible" in found else "unknown" if "unknown" in found else "none"
        return value_text(self.words, effect_of(greatest))


class UnopposedSheet(MinutesSheet):
    """No ballot was needed, so there is nothing to put into an annex."""

    def document(self) -> MinutesDocument:
        self.title = self.record.election.title
        signatories = [SignatureLine(self.words(f"minutes.{role}")) for role in ("officer", "secretary")]
        body = [*self.summary([]), *self.nominations(), *self.rulings_on_unopposed(self.record.without_vote[0])]
        return self.assemble(body, signatories)

    def _technical_annex(self) -> Iterator[Block]:
        return iter(())


class ElectionSheet(MinutesSheet):
    def __init__(self, words: Catalogue, record: MinutesRecord) -> None:
        super().__init__(words, record)
        self.title, self._first = record.election.title, record.votes[0]
        self.labels = {vote.id: vote.results.title if len(record.votes) > 1 else "" for vote in record.votes}

    def document(self) -> MinutesDocument:
        words, first = self.words, self._first
        # Version 0.4 let a further round add questions.
        begun = [(vote, at) for vote in self.record.votes for at in first_rounds_in(vote)]
        questions = [
            (str(label), vote.results.questions[at].text, vote, at) for label, (vote, at) in enumerate(begun, 1)
        ]
        body = [
            *self._introduction(),
            *self._restores(),
            *self.summary(questions),
            *self.nominations(),
            *self.section("minutes.counts", chain.from_iterable(self._question(*asked) for asked in questions)),
            *self.rulings_on_unopposed(first),
            *self.section("corrected", self._corrections()),
        ]
        return self.assemble(body, [SignatureLine(words(f"minutes.{role}")) for role in ("officer", "secretary")])

    def _introduction(self) -> list[Block]:
        """Says when and how the vote was held, and who took part."""
        words, first = self.words, self._first
        # One person may be listed in several groups, and then has a ballot for each.
        has_groups = any(question.groups for question in first.results.questions)
        period = self.period(first) if first.results.began else ""
        if len(self.record.votes) > 1:
            period = words("charts.standing", label=words("minutes.vote.first"), figures=period)
        opening = paragraph(
            period,
            words("minutes.cast.ballots" if has_groups else "minutes.turnout", share=self.took_part(first)),
            *self.turnout(first),
            self.papers_included(first),
            words("minutes.unasked", count=self.record.unasked) if self.record.unasked else "",
            self.secrecy(first),
        )
        shares = words.number(self.record.shares) if first.results.poll.has_shares else None
        facts = self.facts(("minutes.shares", shares), self.one_office(), self.attachments())
        return [*opening, facts] if facts.facts else opening

    def _restores(self) -> Iterator[Block]:
        """Says what a restore from a backup did to each round. The verdict says so if it cancelled one."""
        for vote in self.record.votes:
            effect = vote.election.after_restore
            needed_logins = effect == "resumed" and scheme_named(vote.election.scheme).reserving_kinds
            if effect in ("repeat", "redrafted") or needed_logins:
                text = self.words(f"minutes.restored.{effect}")
                label = self.labels[vote.id]
                yield TextBlock(self.words("charts.standing", label=label, figures=text) if label else text)

    def _corrections(self) -> Iterator[Block]:
        for vote in self.record.votes:
            if made := list(self.corrections(own_corrections(vote))):
                yield from [HeadingBlock(self.number(vote), 2)] if len(self.record.votes) > 1 else []
                yield from made

    def _question(self, label: str, text: str, first: VoteRecord, number: int) -> Iterator[Block]:
        votes = {vote.id: vote for vote in self.record.votes}
        yield HeadingBlock(f"{label}. {text}")
        yield from () if first is self._first else self.circumstances(first)
        yield from self.wording(first, number)
        later = first.results.decision[number].rounds[1:] if first.results.decision else []
        yield from [HeadingBlock(self.words("minutes.round", number=1), 2)] if later else []
        yield from self.decision_and_count(first, number)
        for ordinal, link in enumerate(later, 2):
            vote = votes[link.election]
            yield HeadingBlock(self.words("minutes.round", number=ordinal), 2)
            yield from (TextBlock(notice, "notice") for notice in self.notices(vote, link.question))
            yield from self.circumstances(vote)
            yield from self.decision_and_count(vote, link.question)
