"""Holds further rounds and rulings against the decision as it stood. Only an audit and the leader can derive that.

What was running at an entry is noted while the log is read, and judged after the recounts.
"""

from ...ledger.format.entry import Entry
from ...voting import tables as t
from ...voting.election.book import definition_of
from ...voting.election.opening import ElectionOpened
from ...voting.election.rulings import AfterCount, RulingMade, RulingTakenBack
from ...voting.further_rounds.next_round import can_continue
from ...voting.further_rounds.rounds import Chain
from ...voting.leader.rounds import OpenedRound, being_voted_on
from ...voting.rulings import fixed_rules_of, misfit
from ...voting.seating.decision_types import SEAT_KEEPING, RoundLink
from .state import AuditState, NotedAct, checks


def note_round(state: AuditState, event: ElectionOpened, entry: Entry) -> None:
    named, fixed = (
        bytes.fromhex(definition_of(event.definition).first_round or ""),
        fixed_rules_of(state.tables, event.election),
    )
    if not (named and fixed):
        return
    _check_committee(state, entry.index, named, event.actor or state.elections[event.election].row.organiser)
    voted_on = _voted_on(state)
    state.elections[named].acts += [NotedAct(entry.index, "round", number, voted_on) for number in fixed.continues]
    state.further_rounds.add(event.election)


@checks
def ruled(state: AuditState, event: AfterCount | RulingTakenBack, entry: Entry) -> None:
    if fixed_rules_of(state.tables, event.election):
        _check_committee(state, entry.index, event.election, event.by)
    ruling = event if isinstance(event, RulingMade) else state.tables.get(t.Ruling, event.election, event.number)
    if ruling and ruling.kind not in SEAT_KEEPING:
        state.elections[event.election].acts.append(NotedAct(entry.index, "ruling", ruling.question, _voted_on(state)))


def _voted_on(state: AuditState) -> set[RoundLink]:
    running = [own for name in state.further_rounds if (own := OpenedRound.of(state.tables, name)).is_running]
    state.further_rounds = {own.row.election for own in running}
    return being_voted_on(running, bytes.hex)


def _check_committee(state: AuditState, index: int, election: bytes, user: bytes) -> None:
    while (first := OpenedRound.of(state.tables, election)).link.first_round:
        election = first.link.first_round
    if not first.row.is_organised_by(user):
        state.find("NotOnCommittee", index, "this is no organiser of the first round")


def check_chain(state: AuditState, chain: Chain) -> None:
    for name, places in chain.places.items():
        election = state.elections[bytes.fromhex(name)]
        annulled_at = _last_annulment(state, election.row.meeting) if election.acts else 0
        for index, kind, number, voted_on in election.acts:
            if number >= len(places) or index < annulled_at:  # An annulment changes what had been decided.
                continue
            place = places[number]
            if kind == "round":
                is_due = can_continue(chain.counts(place, index), chain.decide(index)[place])
                if not is_due or not voted_on.isdisjoint(chain.links[place]):
                    state.find("RoundNotDue", index, "its question was decided, had to wait, or was being voted on")
            elif voted_on and not voted_on.isdisjoint(chain.related(index)[place]):
                state.find("RuledDuringRound", index, "it could settle what a running round was about")
            elif (
                chain.rounds[name].fixed
                and (tie := chain.tie_ruled_at(index))
                and (problem := misfit(tie, chain.decide(index)[place]))
            ):
                state.find("TieDecidedWrongly", index, problem)


def _last_annulment(state: AuditState, meeting: bytes) -> int:
    rows = (election.row for election in state.elections.values()) if meeting else ()
    return max((row.annulled_at for row in rows if row.meeting == meeting), default=0)
