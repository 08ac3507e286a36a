"""Derives every election's decision from the counts that the audit made, and holds rounds and rulings against it."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from ...voting import tables as t
from ...voting.definitions.unopposed import vacancies_in
from ...voting.election.roll import franchise_of
from ...voting.further_rounds.round_changes import ComparedRoll, RollLine
from ...voting.further_rounds.rounds import Chain, CountedRound, chained
from ...voting.further_rounds.standing import ContestStanding, corrected_decision, standings
from ...voting.leader.rounds import OpenedRound
from ...voting.life_cycle import CANCELLED
from ...voting.meetings.presence import Headcount, is_quorate
from ...voting.meetings.sittings import first_sitting, sitting_at_entry
from ...voting.rulings import in_force, ruling_of
from ...voting.seating.unopposed import UnopposedResult, decide_unopposed
from .count import Recount
from .meetings import later_sittings
from .report import ElectionReport, RulingReport
from .rounds import check_chain
from .state import AuditedElection, AuditState


def standings_in(state: AuditState, recounts: Mapping[bytes, Recount]) -> dict[str, list[ContestStanding]]:
    """By the election's id in hex, for those whose result is published and was counted again."""
    opened = {name: OpenedRound.of(state.tables, name) for name in recounts}
    counted = {
        name: _round(state, own, recounts[name])
        for name, own in opened.items()
        if own.row.tally_at and recounts[name].document
    }
    for own in opened.values():
        if own.is_dropped and (earlier := counted.get(own.link.first_round)):
            counted[own.link.first_round] = own.with_withdrawals(
                earlier, state.tables.under(t.Withdrawal, own.row.election)
            )
    rolls = {name.hex(): _compared_roll(state, opened[name]) for name in counted if opened[name].has_other_rounds}
    found: dict[str, list[ContestStanding]] = {}
    for chain in map(Chain, chained(counted.values())):
        found |= standings(chain, rolls)
        check_chain(state, chain)
    return found


def with_decision(report: ElectionReport, questions: list[ContestStanding] | None) -> ElectionReport:
    if questions is None:
        return report
    decision, rounds = [own.decision for own in questions], [own.rounds for own in questions]
    return replace(report, decision=decision, rounds=rounds, corrected_decision=corrected_decision(questions))


def _round(state: AuditState, opened: OpenedRound, recount: Recount) -> CountedRound:
    election = state.elections[opened.row.election]
    counted = opened.counted(rulings_of(state, election), bytes.hex, recount.document)
    is_void = bool(election.definition.needs_quorum) and has_quorum(state, election) is False
    return replace(counted, lacks_quorum=is_void, ballots=recount.answers)


def _compared_roll(state: AuditState, opened: OpenedRound) -> ComparedRoll:
    tables, election, named = state.tables, opened.row.election, opened.link.first_round

    def line(before: t.Voter | None, now: t.Voter | None) -> RollLine:
        voted = tables.get(t.Participation, opened.row.eid, now.voter) if now else None
        earlier, own = (franchise_of(voter) if voter and voter.weight else None for voter in (before, now))
        return RollLine(earlier, own, bool(before and now and before.key != now.key), bool(voted and voted.issued_at))

    lines = Counter(line(tables.get(t.Voter, named, own.voter), own) for own in tables.under(t.Voter, election))
    lines.update(
        line(own, None) for own in tables.under(t.Voter, named) if not tables.get(t.Voter, election, own.voter)
    )
    return lines


def has_quorum(state: AuditState, election: AuditedElection) -> bool | None:
    """Tells whether a vote of a meeting had the quorum of its sitting. None if there is no quorum to have."""
    meeting = state.tables.get(t.Meeting, election.row.meeting)
    if meeting is None:
        return None
    sittings = [first_sitting(meeting.election, meeting.quorum), *later_sittings(state, meeting.election)]
    quorum = sitting_at_entry(sittings, election.row.opened_at).quorum
    if not quorum:
        return None
    voters = election.franchises()
    roll = Headcount(voters.total(), sum(alike * franchise.weight for franchise, alike in voters.items()))
    return is_quorate(election.definition, roll, quorum, "weight" if meeting.quorum_by == "weight" else "heads")


def rulings_of(state: AuditState, election: AuditedElection) -> list[t.Ruling]:
    rows = (state.tables.get(t.Ruling, election.election, number + 1) for number in range(election.row.rulings))
    return [row for row in rows if row]


def unopposed_in(state: AuditState, election: AuditedElection) -> list[UnopposedResult]:
    if not election.row.eid or election.row.status is CANCELLED:
        return []
    definition, rulings = election.definition, [ruling for _, ruling in in_force(rulings_of(state, election))]
    return decide_unopposed(
        election.election.hex(),
        len(definition.questions),
        definition.unopposed or (),
        rulings,
        vacancies_in(election.row.draft),
    )


def ruling_reports(state: AuditState, election: AuditedElection) -> list[RulingReport]:
    reports = []
    for row in rulings_of(state, election):
        ruling = ruling_of(row)
        names = list(ruling.candidates), list(ruling.chosen)
        reports.append(
            RulingReport(row.made_at, row.question, row.kind, *names, row.new_vote, row.reason, row.taken_back_for)
        )
    return reports
