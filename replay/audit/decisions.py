"""Derives every election's decision from the counts that the audit made, its rulings and its further rounds."""

from collections.abc import Mapping

from ...voting import tables as t
from ...voting.counting.decision import Decision
from ...voting.counting.rounds import CountedRound, continues, decide_rounds
from ...voting.counting.unopposed import UnopposedResult, decide_unopposed
from ...voting.definitions import document
from ...voting.presence import Headcount, lacks_quorum
from ...voting.rulings import in_force, ruling_of
from .count import Recount
from .report import RulingReport
from .state import AuditedElection, AuditState


def decisions_in(state: AuditState, recounts: Mapping[bytes, Recount]) -> dict[str, list[Decision]]:
    """By the election's id in hex, for those whose result is published and was counted again."""
    counted = [state.elections[name] for name, recount in recounts.items() if recount.document]
    first_rounds: dict[bytes, bytes] = {}
    chains: dict[bytes, list[CountedRound]] = {}
    for election in sorted((own for own in counted if own.row.tally_at), key=lambda own: own.row.tally_at):
        name, named = election.election, bytes.fromhex(election.definition.first_round or "")
        earlier = state.elections[named] if named in first_rounds else None
        is_annulled = election.row.annulled_at or (earlier and earlier.row.annulled_at)
        follows = earlier and not is_annulled and continues(election.definition, earlier.definition)
        first_rounds[name] = first_rounds[named] if follows else name
        chains.setdefault(first_rounds[name], []).append(_round(state, election, recounts[name]))
    return {name: decided for rounds in chains.values() for name, decided in decide_rounds(rounds).items()}


def _round(state: AuditState, election: AuditedElection, recount: Recount) -> CountedRound:
    return CountedRound(
        election=election.election.hex(),
        definition=election.definition,
        tally=document.decode(recount.document),
        counted_at=election.row.tally_at,
        rulings=in_force(_rulings(state, election)),
        lacks_quorum=_lacks_quorum(state, election),
        ballots=recount.answers,
    )


def _lacks_quorum(state: AuditState, election: AuditedElection) -> bool:
    meeting = state.tables.get(t.Meeting, election.row.meeting) if election.definition.needs_quorum else None
    if meeting is None:
        return False
    voters = election.franchises()
    roll = Headcount(voters.total(), sum(alike * franchise.weight for franchise, alike in voters.items()))
    return lacks_quorum(
        election.definition, roll, meeting.quorum, "weight" if meeting.quorum_by == "weight" else "heads"
    )


def _rulings(state: AuditState, election: AuditedElection) -> list[t.Ruling]:
    rows = (state.tables.get(t.Ruling, election.election, number + 1) for number in range(election.row.rulings))
    return [row for row in rows if row]


def unopposed_in(state: AuditState, election: AuditedElection) -> list[UnopposedResult]:
    if not election.row.eid:
        return []
    definition, rulings = election.definition, [ruling for _, ruling in in_force(_rulings(state, election))]
    return decide_unopposed(election.election.hex(), len(definition.questions), definition.unopposed or (), rulings)


def ruling_reports(state: AuditState, election: AuditedElection) -> list[RulingReport]:
    reports = []
    for row in _rulings(state, election):
        ruling = ruling_of(row)
        names = list(ruling.candidates), list(ruling.chosen)
        reports.append(
            RulingReport(row.made_at, row.question, row.kind, *names, row.new_vote, row.reason, row.taken_back_for)
        )
    return reports
