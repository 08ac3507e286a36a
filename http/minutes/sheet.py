"""Puts the minutes together: decisions first, then the business in order, the signatures, and the annexes."""

import re
from collections.abc import Iterable, Iterator
from itertools import chain

from ...ledger.format.base64url import b64
from ...reports.catalogue import Catalogue, catalogue
from ...reports.decisions import unopposed_sentence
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
)
from ...reports.numbering import NumberedItem, number_items
from ...voting.counting.unopposed import UnopposedResult, decide_unopposed
from ...voting.definitions.moment import to_time
from ...voting.scheme import is_named_vote
from ..actions.scheme import actions_of
from ..views.agenda import AgendaView, ItemView
from .people import attendance_table, proxy_table
from .record import MeetingRecord, MinutesRecord, VoteRecord
from .votes import VoteWriter, exposure_of, own_corrections, paragraph

MOST_ATTENDEES = 100
"""A longer list of who was present is left out, unless it is asked for."""

Fact = tuple[str, str | None]
"""The key of a label, and its value. A fact without a value is left out."""


def write_minutes(record: MinutesRecord, language: str, attendance: bool | None = None) -> MinutesDocument:
    words = catalogue(language)
    if record.meeting:
        return _MeetingSheet(words, record, record.meeting, attendance).document()
    return (_ElectionSheet if record.votes else _UnopposedSheet)(words, record).document()


class _Sheet(VoteWriter):
    """What the minutes of an election and of a meeting share."""

    title: str
    labels: dict[str, str]
    """What the annex calls each vote, by its id. Empty for the only one."""

    def assemble(
        self, body: Iterable[Block], signatories: list[SignatureLine], lists: Iterable[Block] = ()
    ) -> MinutesDocument:
        words, record = self.words, self.record
        proxies = proxy_table(words, record.proxies) if record.proxies else ()
        remarks = self.section("minutes.remarks", paragraph(record.remarks.text))
        named = [SignatureLine(signatory.role, signatory.name) for signatory in record.remarks.signatories]
        signatures = SignatureBlock(words("minutes.place_and_date"), named or signatories)
        annexes = [[*lists, *self.section("minutes.annex.proxies", proxies)], list(self._technical_annex())]
        title = words("minutes", title=self.title)
        blocks = [*body, *remarks, signatures]
        return MinutesDocument(
            words.language, record.organisation, title, words("minutes.page"), blocks, list(filter(None, annexes))
        )

    def section(self, key: str, blocks: Iterable[Block]) -> list[Block]:
        """Nothing, if there is nothing to put under the heading."""
        content = list(blocks)
        return [HeadingBlock(self.words(key)), *content] if content else []

    def facts(self, *facts: Fact) -> FactsBlock:
        return FactsBlock([(self.words(key), value) for key, value in facts if value])

    def summary(self, questions: Iterable[tuple[str, str, VoteRecord, int]]) -> list[Block]:
        """A row for each question: its number, its subject, its vote, and its place on that ballot."""
        rows: list[list[Cell]] = []
        for label, subject, vote, number in questions:
            decided, *more = [*self.verdict(vote, number, with_figures=False), *self.warnings(vote, number)]
            verdict = "\n".join(filter(None, [decided, " ".join(more)]))
            rows.append([label, "\n".join([subject, *self.notices(vote, number)]), verdict])
        rows += [["", seats.position, unopposed_sentence(self.words, seats)] for seats in self.unopposed()]
        columns = [TableColumn(self.words(f"minutes.summary.{name}")) for name in ("number", "subject", "decision")]
        return self.section("decision.title", [TableBlock(columns, rows)] if rows else [])

    def unopposed(self) -> list[UnopposedResult]:
        election = self.record.election
        held = next((vote for vote in self.record.votes if vote.election.id == election.id), None)
        return held.results.unopposed if held else decide_unopposed(b64(election.id), 0, election.unopposed)

    def attachments(self) -> Fact:
        elections = [self.record.election, *(vote.election for vote in self.record.votes)]
        return "minutes.attachments", ", ".join(dict.fromkeys(file.name for it in elections for file in it.attachments))

    def _technical_annex(self) -> Iterator[Block]:
        words, election, votes = self.words, self.record.election, self.record.votes
        schemes = sorted({vote.election.scheme for vote in votes} or {election.scheme})
        way = "mail.codes" if election.way == "mail" and election.organiser_key else election.way
        trust = [words(key.format(way=way)) for scheme in schemes for key in actions_of(scheme).trust_messages]
        holders = [trustee.name for trustee in election.trustees if not trustee.node]
        keys = words("minutes.trustees.named", names=", ".join(holders), needed=election.keys_needed)
        link = f"{self.record.site}/check/#{b64(election.id)}"
        yield HeadingBlock(words("minutes.annex"))
        yield TextBlock(" ".join([words("minutes.check.how", link=link), *dict.fromkeys(trust)]))
        has_keys = not all(map(is_named_vote, schemes))
        yield self.facts(
            ("minutes.way", words(f"minutes.way.{way}")),
            ("minutes.trustees", (keys if holders else words("minutes.trustees.nodes")) if has_keys else None),
            ("minutes.fingerprint", election.fingerprint),
        )
        for vote in votes:
            yield from [HeadingBlock(self.labels[vote.id], 2)] if self.labels[vote.id] else []
            yield self.facts(*self._technical_facts(vote))

    def _technical_facts(self, vote: VoteRecord) -> Iterator[Fact]:
        words, election, results = self.words, vote.election, vote.results
        yield "minutes.id", b64(election.eid or b"")
        if election.count_waits:
            time = self.dated(election.counts_at)
            yield "minutes.count", words("minutes.count.time" if time else "minutes.count.organiser", time=time)
        if results.paper:
            key = "minutes.tellers.two" if results.paper.confirmed else "minutes.tellers.one"
            first, *others = vote.tellers or [""]
            unnamed = words("minutes.tellers.meeting" if election.meeting and not results.paper.confirmed else key)
            entered = words(f"{key}.named", first=first, second=", ".join(others)) if first else unnamed
            matter = any(outcome.paper and outcome.paper.could_change for outcome in results.outcome or ())
            sentences = [entered, words("minutes.tellers.trust"), *([] if matter else [words("charts.paper.cannot")])]
            sentences += [words("minutes.paper.exposed", count=results.paper.exposed)] if results.paper.exposed else []
            yield "charts.paper.label", " ".join(sentences)
        exposed, alone = exposure_of(vote)
        if few := exposed - alone:
            yield "minutes.secrecy", words("minutes.exposed", count=few)
        if any(warning.cause in ("repeat", "second_round") for warning in results.secrecy):
            yield "minutes.secrecy", words("minutes.exposed.repeat")
        if results.accounting.silent and results.outcome and not any(results.accounting.silent_could_change):
            yield "minutes.unfinished.label", words("minutes.unfinished.harmless")


class _UnopposedSheet(_Sheet):
    """No ballot was needed, so there is nothing to put into an annex."""

    def document(self) -> MinutesDocument:
        self.title = self.record.election.title
        signatories = [SignatureLine(self.words(f"minutes.{role}")) for role in ("officer", "secretary")]
        return self.assemble(self.summary([]), signatories)

    def _technical_annex(self) -> Iterator[Block]:
        return iter(())


class _ElectionSheet(_Sheet):
    def __init__(self, words: Catalogue, record: MinutesRecord) -> None:
        super().__init__(words, record)
        self.title, self._first = record.election.title, record.votes[0]
        self.labels = {vote.id: vote.results.title if len(record.votes) > 1 else "" for vote in record.votes}

    def document(self) -> MinutesDocument:
        words, first = self.words, self._first
        questions = list(enumerate(first.results.questions))
        facts = self.facts(
            ("minutes.opened", self.dated(first.results.began)),
            ("minutes.closed", self.dated(first.results.ended)),
            ("minutes.cast", " ".join([f"{self.took_part(first)}.", *self.turnout(first)])),
            ("minutes.ballot", self.secrecy(first)),
            ("minutes.tellers", ", ".join(first.tellers)),
            self.attachments(),
        )
        body = [
            *self.summary((str(at + 1), question.text, first, at) for at, question in questions),
            *self.section("minutes.vote", [facts]),
            *chain.from_iterable(self._question(at) for at, _ in questions),
            *self._rulings_on_unopposed(),
            *self.section("corrected", chain(*(self.corrections(own_corrections(it)) for it in self.record.votes))),
        ]
        return self.assemble(body, [SignatureLine(words(f"minutes.{role}")) for role in ("officer", "secretary")])

    def _rulings_on_unopposed(self) -> Iterator[Block]:
        for number, seats in enumerate(self.unopposed(), len(self._first.results.questions)):
            if rulings := list(self.rulings(self._first, number)):
                yield from (HeadingBlock(seats.position), TextBlock(unopposed_sentence(self.words, seats), "decision"))
                yield from rulings

    def _question(self, number: int) -> Iterator[Block]:
        first, votes = self._first, {vote.id: vote for vote in self.record.votes}
        yield HeadingBlock(f"{number + 1}. {first.results.questions[number].text}")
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


class _MeetingSheet(_Sheet):
    def __init__(
        self, words: Catalogue, record: MinutesRecord, meeting: MeetingRecord, attendance: bool | None
    ) -> None:
        super().__init__(words, record)
        self.title, self._meeting, self._held = meeting.view.title, meeting, {vote.id: vote for vote in record.votes}
        self._lists_people = len(meeting.periods) <= MOST_ATTENDEES if attendance is None else attendance
        self._details = meeting.view.agenda or AgendaView("", "", "", [], None)
        self._items = _items_of(meeting, self._held)
        self._agenda = numbered_agenda(record, meeting)
        self._numbers = {name: number for item in self._agenda for name, number in item.parts}
        self.labels = {name: self._heading(name) for name in self._held}

    def document(self) -> MinutesDocument:
        words, view = self.words, self._meeting.view
        changes = list(self.corrections(view.member_list.corrections))
        convened = [TextBlock(words("minutes.convened"))] if self.record.remarks.duly_convened else []
        body = [
            *self.summary(self._decided()),
            *self.section("minutes.meeting", [self._facts(), *convened]),
            *chain.from_iterable(map(self._item, self._agenda)),
            *self.section("minutes.corrected.list", changes),
        ]
        chair, minute_taker = self._details.chair, self._details.minute_taker
        lines = [SignatureLine(words("minutes.chair"), chair), SignatureLine(words("minutes.taker"), minute_taker)]
        people = attendance_table(words, self._meeting, self._numbers, self.clock) if self._lists_people else ()
        return self.assemble(body, lines, self.section("minutes.annex.present", people))

    def _decided(self) -> Iterator[tuple[str, str, VoteRecord, int]]:
        """A further round has no row of its own, because that of its first round states the decision."""
        for name, label in self._numbers.items():
            if vote := self._held.get(name):
                for number, question in enumerate(vote.results.questions):
                    rounds = vote.results.decision[number].rounds if vote.results.decision else []
                    if not rounds or rounds[0].election == name:
                        title = vote.results.title
                        subject = question.text if question.text.startswith(title[:-1]) else f"{title}\n{question.text}"
                        yield label, subject, vote, number

    def _facts(self) -> FactsBlock:
        words, meeting, view = self.words, self._meeting, self._meeting.view
        members, weight, lost_at = view.presence.members, view.presence.members_weight, view.code_file_lost_at
        came = {b64(period.id) for period in meeting.periods}
        present = sum(meeting.weights.get(member, {}).get("", 0) for member in came)
        is_cancelled = view.state == "ended" and not view.ended_at
        return self.facts(
            ("minutes.place", self._details.place),
            ("minutes.began", self.dated(view.began_at)),
            *(
                (key, self.dated(to_time(time_us)))
                for times in meeting.adjournments
                for key, time_us in zip(("minutes.adjourned", "minutes.resumed"), times, strict=True)
            ),
            ("minutes.ended", words("minutes.cancelled") if is_cancelled else self.dated(view.ended_at)),
            ("minutes.chair", self._details.chair),
            ("minutes.taker", self._details.minute_taker),
            ("minutes.meeting.tellers", ", ".join(meeting.tellers)),
            ("minutes.attended", self.share(meeting.attended, members)),
            ("minutes.represented", self.share(float(present), weight) if came and weight != members else None),
            ("minutes.code_file", words("minutes.code_file.lost", time=self.dated(lost_at)) if lost_at else None),
            self.attachments(),
        )

    def _heading(self, name: str) -> str:
        """A title such as "TOP 3 Fees" has its number already."""
        number, title = self._numbers[name], self._items[name].title
        is_numbered = re.match(rf"(\w{{1,6}}\.? ?)?(?<!\d){re.escape(number)}(?![\d.,]\d)\b", title)
        return title if is_numbered else f"{number}{'' if '.' in number else '.'} {title}"

    def _item(self, numbered: NumberedItem) -> Iterator[Block]:
        yield HeadingBlock(self._heading(numbered.id))
        yield from self._introduction(numbered.id)
        for place, (name, number) in enumerate(numbered.parts):
            if name != numbered.id:
                yield HeadingBlock(self._heading(name), 2)
                yield from self._introduction(name)
            elif place and name in self._held:
                yield HeadingBlock(self.words("minutes.main_vote", number=number), 2)
            if name in self._held:
                yield from self._vote(self._held[name])
            elif self._items[name].is_vote:
                yield TextBlock(self.words("minutes.unheld"))
            yield from paragraph(self.record.remarks.after.get(name, ""))

    def _introduction(self, name: str) -> Iterator[Block]:
        item = self._items[name]
        yield from [TextBlock(item.text, "quote")] if item.text else []
        yield from paragraph(self._meeting.notes.get(name, ""))
        if item.repeats and (number := self._numbers.get(b64(item.repeats))):
            yield TextBlock(self.words("minutes.repeats", number=number))

    def _vote(self, vote: VoteRecord) -> Iterator[Block]:
        questions = vote.results.questions
        if len(questions) > 1:
            yield from self.circumstances(vote)
        for number, question in enumerate(questions):
            if len(questions) > 1:
                yield HeadingBlock(question.text, 2)
            elif not vote.results.title.startswith(question.text):
                yield TextBlock(question.text, "quote")
            yield from self.wording(vote, number)
            yield from self.circumstances(vote) if len(questions) == 1 else ()
            yield from self.decision_and_count(vote, number)
        yield from self.corrections(own_corrections(vote))


def _items_of(meeting: MeetingRecord, held: Iterable[str]) -> dict[str, ItemView]:
    """By id, in the order of the meeting; then those of the invitation that were dropped."""
    view, invited = meeting.view, {b64(item.id): item for item in meeting.invited}
    votes = {b64(vote.id): ItemView(vote.id, vote.title, vote.description, True) for vote in view.votes}
    items = {b64(item.id): item for item in view.agenda.items} if view.agenda else {name: votes[name] for name in held}
    dropped = {
        name: votes.get(name) or ItemView(view.id, item.title, item.text, True)
        for name, item in invited.items()
        if name not in items
    }
    return items | dropped


def numbered_agenda(record: MinutesRecord, meeting: MeetingRecord) -> list[NumberedItem]:
    """A vote that was added in the meeting is left out unless it was held or has notes."""
    held = [vote.id for vote in record.votes]
    items, invited = _items_of(meeting, held), [b64(item.id) for item in meeting.invited]
    kept = {*invited, *held, *meeting.notes, *(name for name, item in items.items() if not item.is_vote)}
    # The chair can open a vote out of turn, so those that were held take their places in the order of their opening.
    in_turn = iter(held)
    actual = [next(in_turn) if name in held else name for name in items if name in kept]
    first_with_title = {items[name].title: name for name in reversed(held)}  # A cancelled vote is held again.
    follows = {name: first for name in held if (first := first_with_title[items[name].title]) != name}
    follows |= {name: b64(item.repeats) for name, item in items.items() if item.repeats}
    follows |= {vote.id: b64(vote.election.first_round) for vote in record.votes if vote.election.first_round}
    votes = {name for name in actual if items[name].is_vote}
    parents = {**meeting.debated, **follows, **record.remarks.belongs_to}
    return number_items(invited, actual, votes, parents)
