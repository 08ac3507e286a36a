"""A decision: who holds the office or whether the motion stands, how that came about, and what happens next.

Without the `question`, candidates are taken to be people, and no reserves are listed.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from ...voting.counting.seat_rules import is_recounted
from ...voting.definitions.question import Question
from ...voting.further_rounds.lone_candidate import is_yes_no
from ...voting.seating.decision_types import Decision, FurtherCount, OpenTie, PassedOver
from ...voting.seating.finishing_order import VOID
from ..basis import DecidingCount
from ..decisions import departed, fills_vacancy, last_recounts, listed_reserves
from ..record import RulingView
from .lists import holder_statements, list_verdict
from .model import Phrase, ResultStatement, Value, listed, phrase, state
from .names import bracketed, for_subject, none_label, shortened, votes_of


def verdict_statement(
    question: Question | None, decision: Decision, *, is_amended: bool = False, vacant: int = 0, rejected: str = ""
) -> ResultStatement:
    """`vacant`: so many seats of the position were not on the ballot, because nobody stood for them.

    `rejected` was the only candidate of the last round, and did not win it.
    """
    if decision.lists:
        return state("verdict", "decision", *list_verdict(question, decision))
    if is_amended and decision.verdict == "carried" and _is_motion(decision):
        return state("verdict", "decision", phrase("charts.verdict.amended"))
    return state("verdict", "decision", *_verdict(question, decision, vacant, rejected))


def _verdict(question: Question | None, decision: Decision, vacant: int, rejected: str) -> Iterator[Phrase]:
    verdict = decision.verdict
    awaits_ruling = verdict == "tied" and bool(decision.tie and decision.tie.decidable)
    if _rejects_candidate(decision):
        yield phrase("charts.not_elected", name=decision.order[0][0])
        return
    if decision.seats:
        yield phrase(
            for_subject("charts.elected", question), names=listed(_holders(decision)), count=len(decision.seats)
        )
    elif not decision.open_seats or verdict in VOID or awaits_ruling:
        yield phrase(f"charts.verdict.{verdict}")
        return
    else:
        yield phrase(for_subject("charts.unelected", question))
    gaps = [(str(gap.reason), gap.detail) for gap in decision.unfilled]
    if decision.open_seats and not gaps:  # Under the seating rules of version 0.4, the verdict is the only reason.
        gaps = [(verdict, "")]
    if not gaps:
        return
    if named := _open_seat_names(decision) if decision.seats else []:
        yield phrase("charts.seats.open.named", names=listed(named))
    elif decision.seats or len(gaps) > 1:
        yield phrase(for_subject("charts.seats.open", question), count=decision.open_seats + vacant)
    for reason, detail in gaps:
        if awaits_ruling and reason == "tied":
            yield phrase("charts.verdict.tied")
        elif reason == "no_majority" and _has_lost_leader(decision):
            yield phrase("charts.open.no_majority.remaining")
        elif reason == "none_of_these" and rejected:
            yield phrase("charts.open.rejected", name=rejected)
        else:
            yield from why_open(question, reason, detail, has_winners=bool(decision.seats))
    if vacant and not named:
        yield phrase("decision.off_ballot" if len(decision.rounds) > 1 else "decision.vacant")


def _rejects_candidate(decision: Decision) -> bool:
    """Whether a candidate has lost a vote of Yes and No."""
    return decision.verdict == "not_carried" and bool(decision.order)


def _has_lost_leader(decision: Decision) -> bool:
    """Whether somebody who may have had the majority has left, or was passed over."""
    leaders = (
        decision.order if len(decision.rounds) > 1 else decision.order[: len(decision.seats) + decision.open_seats]
    )
    return any(candidate.name in place for place in leaders for candidate in decision.passed_over)


def why_open(question: Question | None, reason: str, detail: str = "", *, has_winners: bool = False) -> list[Phrase]:
    """Why a seat is open. Nothing for a verdict that gives no reason."""
    if reason in ("elected", "nobody", "carried", "not_carried"):
        return []
    if reason == "no_majority" and has_winners:
        return [phrase("charts.open.no_majority.others")]
    if reason == "none_of_these" and question and is_yes_no(question):
        return [phrase("charts.open.rejected", name=question.options[0])]
    area = "verdict" if reason in VOID else "open"
    return [phrase(f"charts.{area}.{reason}", name=none_label(question), detail=detail)]


def _holders(decision: Decision) -> list[Value]:
    return [bracketed(seat.name, seat.term) for seat in decision.seats]


def _open_seat_names(decision: Decision) -> list[str]:
    """Empty while it is not settled which of the named seats are held."""
    held = Counter(seat.term or "" for seat in decision.seats)
    return [] if "" in held else list((Counter(decision.seat_names) - held).elements())


def explanations(
    question: Question | None, decision: Decision, rounds: Sequence[Question] = ()
) -> list[ResultStatement]:
    """How the decision came about, where the count alone does not show it. `rounds`: the question as they put it."""
    phrases = [*_ties(decision), *_seating(decision), *_acceptances(decision)]
    if _rejects_candidate(decision):
        phrases.append(phrase("charts.seat.open"))
    if question:
        phrases += _reserves(question, decision, rounds)
    if len(decision.rounds) > 1:
        phrases.insert(0, phrase("decision.rounds", count=len(decision.rounds)))
    holders = holder_statements(decision) if question else ()
    return [*holders, *(state("reason", "decision", sentence) for sentence in phrases)]


def _is_motion(decision: Decision) -> bool:
    return not (decision.seats or decision.open_seats)


def _ties(decision: Decision) -> Iterator[Phrase]:
    if decision.by_lot:
        yield phrase("decision.by_lot")
    for tie in decision.ties or filter(None, [decision.tie]):
        if tie.about != "reserves" and not _is_motion(decision) and not decision.lists:
            yield _tie(tie, decision)
    if decision.untried_ties:
        yield phrase("decision.untried_ties")


def _tie(tie: OpenTie, decision: Decision) -> Phrase:
    """The names are sorted, because they come in the order of the lot, which would suggest a ranking."""
    about = "seat_names" if decision.seat_names and tie.about == "terms" else tie.about
    return phrase(
        "decision.tied" if about == "seats" else f"decision.tied.{about}", names=listed(sorted(tie.candidates))
    )


def _seating(decision: Decision) -> Iterator[Phrase]:
    """What preceded a departure comes first."""
    yield from (phrase("decision.released", detail=limit) for limit in decision.released)
    leavers = departed(decision)
    passed = [candidate for candidate in decision.passed_over if not _lost_anyway(candidate, decision)]
    before = [candidate.name for candidate in passed].index(leavers[0]) if leavers else len(passed)
    recounts = [recount for recount in last_recounts(decision).values() if recount.without]
    later = [recount for recount in recounts if set(leavers).intersection(recount.without)]
    yield from map(_passed_over, passed[:before])
    yield from _recounts(recount for recount in recounts if recount not in later)
    if decision.by_ruling:
        if _is_motion(decision) and not leavers:  # Only a casting vote changes a motion.
            yield phrase("charts.open.tied")
        yield phrase("decision.by_ruling")
    yield from map(_passed_over, passed[before:])
    yield from _recounts(later)
    if any(fills_vacancy(decision, recount) for recount in recounts):
        yield phrase("decision.kept")
    for seat in decision.seats:
        if seat.replaces and not decision.seat_names:  # With named seats, it is the next holder who takes that place.
            yield phrase("decision.replaces", name=seat.name, other=seat.replaces)


def _lost_anyway(candidate: PassedOver, decision: Decision) -> bool:
    """Whether the holder of another office finished behind everybody who was elected to this one."""
    if candidate.reason != "other_office" or decision.open_seats or decision.recounts or len(decision.rounds) > 1:
        return False
    place = next((place for place, names in enumerate(decision.order) if candidate.name in names), 0)
    ahead = {name for names in decision.order[:place] for name in names}
    return all(seat.name in ahead for seat in decision.seats)


def _passed_over(candidate: PassedOver) -> Phrase:
    return phrase(f"decision.passed.{candidate.reason}", name=candidate.name, detail=candidate.detail)


def _recounts(recounts: Iterable[FurtherCount]) -> Iterator[Phrase]:
    """A recount has its figures here only if there is no result to show in a table."""
    for recount in recounts:
        yield phrase("decision.recount", names=listed(recount.without))
        if not recount.result:
            votes = [votes_of(figure, recount.decimals) for figure in recount.votes]
            final = sorted(zip(recount.candidates, votes, strict=True), key=lambda line: -line[1])
            figures = (bracketed(name, shortened(figure, max(2, recount.decimals))) for name, figure in final if figure)
            yield phrase("decision.recount.votes", votes=listed(figures, ", "))


def _acceptances(decision: Decision) -> Iterator[Phrase]:
    if accepted := [seat.name for seat in decision.seats if seat.accepted]:
        yield phrase("decision.accepted", names=listed(accepted))


def _reserves(question: Question, decision: Decision, rounds: Sequence[Question]) -> Iterator[Phrase]:
    """Those who are tied share a place."""
    if not (reserves := listed_reserves(question, decision)):
        return
    ties = [tie for tie in decision.ties if tie.about == "reserves" and not set(reserves).isdisjoint(tie.candidates)]
    shared = {name: " = ".join(sorted(tie.candidates)) for tie in ties for name in tie.candidates}
    yield phrase("decision.reserves", names=listed(dict.fromkeys(shared.get(name, name) for name in reserves), ", "))
    if question.rules.get("limits"):
        yield phrase("decision.reserves.limits")
    if any(map(is_recounted, (question, *rounds))):
        yield phrase("decision.reserves.recount")
    yield from (_tie(tie, decision) for tie in ties)


def next_steps(last: DecidingCount, decision: Decision, vacant: int = 0) -> Iterator[ResultStatement]:
    """What it takes to settle whatever is still open after the `last` count.

    If a ruling has called for a new vote, the verdict says so. That vote is no runoff.
    """
    needs_round = decision.verdict != "new_vote" and any(gap.next_step == "further_round" for gap in decision.unfilled)
    is_latest = last.round >= len(decision.rounds)
    if decision.tie and decision.tie.decidable:
        yield state("reason", "next", phrase("decision.next.ruling"))
    elif decision.verdict in VOID:
        yield state("reason", "next", phrase("charts.open.new_vote"))
    elif needs_round and len(decision.runoff) > 1:
        yield state("reason", "next", phrase("decision.next.runoff", names=listed(sorted(decision.runoff))))
    elif needs_round:
        yield state("reason", "next", phrase("charts.open.new_vote"))
    elif decision.verdict == "not_carried" and is_latest and "further_rounds" in last.question.rules:
        yield state("reason", "next", phrase("decision.next.repeat"))
    elif decision.lists and decision.open_seats:
        yield state("reason", "next", phrase("charts.lists.next"))
    if vacant and any(gap.next_step != "new_election" for gap in decision.unfilled):
        yield state("reason", "next", phrase("decision.next.vacant"))


def ruling_statements(
    rulings: Iterable[RulingView], number: int, decision: Decision | None = None
) -> Iterator[ResultStatement]:
    """States what the rulings on a question add to its decision. Of a departure that it tells, that is the reason."""
    candidates = decision.passed_over if decision else ()
    departures = {(str(candidate.reason), candidate.name) for candidate in candidates}
    for ruling in rulings:
        if ruling.question != number or not (ruling.kind == "tie" or ruling.reason or ruling.taken_back):
            continue
        if not ruling.taken_back and (ruling.kind, *ruling.candidates) in departures:
            yield state("reason", "history", phrase("ruling.reason", name=ruling.candidates[0], reason=ruling.reason))
        else:
            yield ruling_statement(ruling)


def ruling_statement(ruling: RulingView) -> ResultStatement:
    names = listed(sorted(ruling.candidates))
    key = {"tie": "ruling.tie", "accepted": "decision.accepted"}.get(ruling.kind, f"decision.passed.{ruling.kind}")
    phrases = [
        phrase(
            key, name=names if ruling.kind == "tie" else ruling.candidates[0], names=names, chosen=listed(ruling.chosen)
        ),
        *_because(ruling.reason),
    ]
    if ruling.taken_back:
        phrases += [phrase("ruling.taken_back"), *_because(ruling.taken_back.reason)]
    return state("reason", "ruling" if ruling.kind == "tie" and not ruling.taken_back else "history", *phrases)


def _because(reason: str) -> list[Phrase]:
    return [phrase("charts.annulled.reason", reason=reason)] if reason else []


def unopposed_statement(decision: Decision) -> ResultStatement:
    """The verdict on a position that needed no vote. Somebody who has resigned was elected all the same.

    If nobody got a seat in this way, other seats of the position may be on the ballot, and may stay open too.
    """
    named = _open_seat_names(decision)
    if not (decision.seats or decision.passed_over or named):
        return state("verdict", "decision", phrase("decision.no_candidate", count=decision.open_seats))
    resigned = [candidate.name for candidate in decision.passed_over if candidate.reason == "resigned"]
    elected = [*_holders(decision), *resigned]
    phrases = [phrase("decision.unopposed", names=listed(elected))] if elected else []
    phrases += [*_acceptances(decision), *map(_passed_over, decision.passed_over)]
    if named:
        phrases.append(phrase("charts.seats.open.named", names=listed(named)))
    elif decision.open_seats:
        phrases.append(phrase("charts.seats.open", count=decision.open_seats))
    if decision.open_seats > len(decision.passed_over):
        phrases.append(phrase("decision.vacant" if decision.seats or decision.passed_over else "decision.off_ballot"))
    return state("verdict", "decision", *phrases)
