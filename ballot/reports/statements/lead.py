"""By how much a sole winner won."""

from decimal import Decimal

from ...voting.counting.traits import traits_of
from ...voting.further_rounds.lone_candidate import is_yes_no
from ..basis import DecidingCount
from ..record import ResultRecord
from .count import counts_shares
from .model import Phrase, Value, phrase
from .names import option_name, shortened, totals_are_shares, votes_of


def lead_of(record: ResultRecord, number: int) -> Phrase | None:
    """There is one only if the signed count alone gave the only seat, so that it says all that the verdict says."""
    count = record.signed_count(number)
    decision = record.decision_of(number)
    winners = count.winners
    if decision.lists or len(winners) != 1 or decision.open_seats or record.basis_of(number).counts:
        return None
    if [(seat.name, seat.term) for seat in decision.seats] != [(winners[0], None)]:
        return None
    if is_yes_no(count.question) or (count.decisive_lots and not decision.by_lot):
        return None
    if count.question.grades and counts_shares(record, count.question):
        return None  # Its sentence speaks of half of the voters.
    if count.outcome.deciding.unit == "options_beaten" or count.question.grades:
        return _without_totals(count, winners[0])
    return _by_totals(count, winners[0], totals_are_shares(count.question, counts_shares(record, count.question)))


def _without_totals(count: DecidingCount, name: str) -> Phrase | None:
    [winner] = count.outcome.winners
    if count.decisive_lots:
        return phrase("charts.wins.lot", name=name)
    if majority := count.result.get("majority"):
        return phrase("charts.wins.grade", name=name, grade=count.question.grades[majority[winner]["grade"]])
    if not (wins := count.result.get("pairwise")):
        return None
    rivals = (line.option for line in count.outcome.rounds[0].standing if line.option != winner)
    is_preferred = all(wins[winner][rival] > wins[rival][winner] for rival in rivals)
    return phrase("charts.wins.duels" if is_preferred else "charts.wins.paths", name=name)


def _by_totals(count: DecidingCount, name: str, has_shares: bool) -> Phrase | None:
    outcome = count.outcome
    unit = "shares" if has_shares and outcome.deciding.unit == "votes" else outcome.deciding.unit
    votes = {line.option: line.votes for line in outcome.deciding.standing}
    own = votes[outcome.winners[0]]
    values: dict[str, Value] = {"name": name, "count": shortened(own, max(3, outcome.decimals))}
    margin = Decimal(0)
    if outcome.runner_up is not None:
        against = shortened(votes[outcome.runner_up], outcome.decimals)
        margin = Decimal(str(shortened(own, outcome.decimals))) - Decimal(str(against))
        values |= {
            "next": option_name(count.question, outcome.runner_up),
            "against": against,
            "margin": votes_of(margin),
        }
    if count.decisive_lots:
        is_level = any(tie.round == outcome.round and tie.broken_by == "lot" for tie in outcome.ties)
        return Phrase(f"charts.wins.{unit}.lot" if is_level and unit != "shares" else "charts.wins.lot", values)
    if margin <= 0:  # If there was a rival, the tie-break decided, and not these votes.
        return None if unit == "shares" or outcome.runner_up is not None else Phrase(f"charts.wins.{unit}", values)
    if traits_of(count.question.method).has_finalists:
        return Phrase("charts.wins.final", values)
    if outcome.round > 1 and unit == "shares":
        label = phrase("charts.round", round=outcome.round)
        return phrase("charts.standing", label=label, figures=Phrase("charts.wins.shares.more", values))
    if outcome.round > 1:
        return Phrase("charts.wins.round", values | {"round": outcome.round})
    return Phrase(f"charts.wins.{unit}.more", values)
