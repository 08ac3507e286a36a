"""Checks the count, and what the nodes say about it."""

import hashlib
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from ...ledger.format.entry import Entry
from ...voting import events as e
from ...voting import tables as t
from ...voting.counting.result_types import Result
from ...voting.counting.withdrawal import Withdrawn
from ...voting.definitions import document
from ...voting.definitions.definition import Definition
from ...voting.election.paper import PaperBallotsConfirmed, PaperBallotsEntered
from ...voting.paper import EnteredPaper, voters_by_batch
from ...voting.scheme import is_named_vote
from ...voting.seating.contest import Ballots
from ...voting.tally import Count, is_counted_with_roll
from ...voting.weight import as_number, joined
from .report import AccountingReport, Outcome, PaperReport
from .state import AuditedElection, AuditState, Progress, checks


@checks
def count_attested(state: AuditState, event: e.CountAttested, entry: Entry) -> None:
    state.elections[event.election].attesting.add(event.node)


@checks
def paper_published(state: AuditState, event: PaperBallotsEntered | PaperBallotsConfirmed, entry: Entry) -> None:
    election = state.elections[event.election]
    if event.document and not (election.row.meeting or is_named_vote(election.row.scheme)):
        election.paper_entries.append(voters_by_batch(event.document))


@checks
def tallied(state: AuditState, event: e.TallyPublished, entry: Entry) -> None:
    election = state.elections[event.election]
    election.judges = () if state.membership is None else state.membership.conf.voters
    election.spill()
    with suppress(document.DocumentError, KeyError, TypeError, ValueError):
        stated = document.decode(event.document)["ballots"]
        election.stated = int(stated["valid"]), int(stated["invalid"])


class Recount:
    """Counts one election again. `document` is empty if that is not possible."""

    def __init__(self, state: AuditState, election: AuditedElection, *, reopen: bool = False) -> None:
        self._state, self._election, self._reopen = state, election, reopen
        self.document = b""
        self.outcomes: list[Outcome] = []
        self.answers: Sequence[Ballots] = ()

    def run(self, progress: Progress) -> None:
        election, row = self._election, self._election.row
        if not row.eid:  # Its opening may have been taken back, and then its scheme has no definition to read.
            return
        ballots = election.scheme.plain_ballots(progress, reopen=self._reopen)
        if ballots is None:
            return
        definition = election.definition
        roll = election.electorates() if is_counted_with_roll(definition) else None
        count = Count(definition, row.eid, election.scheme.lot)
        for ballot in ballots:
            count.add(ballot)
        self.document = made = count.document(roll, self.entered_paper(), self._withdrawn())
        self.answers = count.answers(self.entered_paper())
        self.outcomes = _outcomes(definition, made)
        election.scheme.counted(made)
        if row.tally_at and made != row.tally:
            detail = f"the count is {_summary(made)}, published is {_summary(row.tally)}"
            self._state.find("TallyDiffers", row.tally_at, detail)

    def _withdrawn(self) -> Withdrawn:
        tables, election, found = self._state.tables, self._election.election, dict[int, set[int]]()
        for correction in [row for row in tables.under(t.Correction, election) if row.kind == "withdrawn"]:
            row = tables.get(t.Withdrawal, election, correction.question, correction.option)
            if row and row.in_force:
                found.setdefault(row.question, set()).add(row.option)
        return found

    def entered_paper(self) -> EnteredPaper | None:
        entered = self._state.tables.get(t.PaperBallots, self._election.election)
        return (
            EnteredPaper(entered.document, entered.entered_us) if entered and self._election.row.paper_final else None
        )

    def paper(self) -> PaperReport | None:
        """What rests on the committee's word. None if nothing does, or there is no count."""
        counted = document.decode(self.document).get("paper") if self.document else None
        entered = self._state.tables.get(t.PaperBallots, self._election.election)
        if not (counted and entered):
            return None
        return PaperReport(
            ballots=counted["ballots"],
            votes=as_number(joined(counted["votes"], self._election.definition.decimals or 0)),
            confirmed=entered.confirmed_by not in (b"", entered.entered_by),
            could_change=[number for number, share in enumerate(counted["questions"]) if share["could_change"]],
        )

    def complete(self, accounting: AccountingReport) -> AccountingReport:
        """Adds the numbers that only a count can give."""
        if not self.document:
            return accounting
        ballots = document.decode(self.document)["ballots"]
        return replace(accounting, valid=ballots["valid"], invalid=ballots["invalid"])


def check_attestations(state: AuditState, election: AuditedElection, made: bytes) -> list[int]:
    """Reports nodes that found another count than the published one. `made` is the count made here."""
    row = election.row
    if not row.tally_at:
        return []  # Nothing is published yet that they could dispute.
    said = [state.tables.get(t.CountAttestation, row.election, node) for node in sorted(election.attesting)]
    dissenting = [one for one in said if one and one.digest != row.tally_digest]
    for one in dissenting:
        right = {row.tally_digest: "the published one", one.digest: f"that of node {one.node}"}
        verdict = right.get(hashlib.sha256(made).digest(), "neither of them") if made else "not known"
        detail = f"node {one.node} attests another count than the published one; the count made here is {verdict}"
        state.find("TallyDisputed", one.at, detail)
    return [one.node for one in dissenting]


def _outcomes(definition: Definition, made: bytes) -> list[Outcome]:
    results: list[Result] = document.decode(made)["questions"]
    return [
        Outcome(
            text=question.text,
            method=question.method,
            rounds=len(result["rounds"]),
            winners=result["winners"],
            names=[question.candidates[winner] for winner in result["winners"]],
            margin=as_number(joined(result["margin"], result.get("decimals"))),
        )
        for question, result in zip(definition.questions, results, strict=True)
    ]


def _summary(made: bytes) -> str:
    """A short description of a count document."""
    try:
        value = document.decode(made)
        ballots, results = value["ballots"], value["questions"]
        winners = "; ".join(str(result["winners"]) for result in results)
        return f"{ballots['valid']} valid, {ballots['invalid']} invalid, winners {winners}"
    except document.DocumentError, KeyError, TypeError:
        return "no count document"
