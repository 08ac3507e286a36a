"""A decision in sentences: who holds the office, who was passed over and why, or whether the motion stands.

Minutes, mails, commands and the audit all use this wording. `web/ui/charts/decision.mjs` is the port, for pages.
Without the `question`, candidates are taken to be people, and no reserves are listed.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from decimal import Decimal

from ..voting.counting.conditions import MOTION, none_of
from ..voting.counting.outcome import QuestionOutcome
from ..voting.counting.seat_rules import is_recounted
from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision
from ..voting.seating.decision_types import DEPARTURES, FurtherCount, OpenTie, Ruling, Seat
from ..voting.seating.finishing_order import VOID
from ..voting.seating.unopposed import UnopposedResult
from .catalogue import Catalogue

MOST_RESERVES = 10
USUAL_NONE = "None of these"


def for_subject(key: str, question: Question | None) -> str:
    """The key of a message that differs for people, who are elected, and things, which are chosen."""
    return f"{key}.things" if question and question.rules.get("things") else key


def verdict_sentence(words: Catalogue, question: Question | None, decision: Decision) -> str:
    verdict, seats = decision.verdict, decision.seats
    awaits_ruling = verdict == "tied" and bool(decision.tie and decision.tie.decidable)
    if not seats and (not decision.open_seats or verdict in VOID or awaits_ruling):
        return words(f"charts.verdict.{verdict}")
    # Elections under the seating rules of version 0.4 have no reason but their verdict.
    gaps = [(gap.seats, str(gap.reason), gap.detail) for gap in decision.unfilled]
    gaps = gaps or ([(decision.open_seats, verdict, "")] if decision.open_seats else [])
    names = words.join(map(seat_label, seats))
    sentences = [
        words(for_subject("charts.elected" if seats else "charts.unelected", question), names=names, count=len(seats))
    ]
    named = open_seat_names(decision) if seats else []
    sentences += [words("charts.seats.open.named", names=words.join(named))] if named else []
    for count, reason, detail in gaps:
        if not named and (seats or len(gaps) > 1):
            sentences.append(words(for_subject("charts.seats.open", question), count=count))
        is_pending = awaits_ruling and reason == "tied"
        sentences.append(words("charts.verdict.tied") if is_pending else open_reason(words, question, reason, detail))
    return " ".join(filter(None, sentences))


def open_seat_names(decision: Decision) -> list[str]:
    """Empty while it is not settled which of the named seats are held."""
    held = Counter(seat.term or "" for seat in decision.seats)
    return [] if "" in held else list((Counter(decision.seat_names) - held).elements())


def open_reason(words: Catalogue, question: Question | None, reason: str, detail: str = "") -> str:
    """Why a seat is open. Empty for a verdict that gives no reason."""
    key = f"charts.{'verdict' if reason in VOID else 'open'}.{reason}"
    return words(key, name=none_label(words, question), detail=detail) if key in words else ""


def seat_label(seat: Seat) -> str:
    return f"{seat.name} ({seat.term})" if seat.term else seat.name


def explanations(words: Catalogue, question: Question | None, decision: Decision) -> Iterator[str]:
    """How the decision came about, where the count alone does not show it. What preceded a departure comes first."""
    is_motion = not (decision.seats or decision.open_seats)
    if len(decision.rounds) > 1:
        yield words("decision.rounds", count=len(decision.rounds))
    if decision.by_lot:
        yield words("decision.by_lot")
    for tie in [] if is_motion else decision.ties or filter(None, [decision.tie]):
        if tie.about != "reserves":
            yield _tie_sentence(words, tie, has_seat_names=bool(decision.seat_names))
    if decision.untried_ties:
        yield words("decision.untried_ties")
    yield from (words("decision.released", detail=limit) for limit in decision.released)
    leavers = departed(decision)
    passed = [words(f"decision.passed.{it.reason}", name=it.name, detail=it.detail) for it in decision.passed_over]
    before = [candidate.name for candidate in decision.passed_over].index(leavers[0]) if leavers else len(passed)
    recounts = [recount for recount in last_recounts(decision).values() if recount.without]
    yield from passed[:before]
    yield from (_recount_sentence(words, recount) for recount in recounts if set(leavers).isdisjoint(recount.without))
    if decision.by_ruling and is_motion:  # Only a casting vote changes a motion.
        yield words("charts.open.tied")
    if decision.by_ruling:
        yield words("decision.by_ruling")
    yield from passed[before:]
    yield from (_recount_sentence(words, recount) for recount in recounts if set(leavers).intersection(recount.without))
    if any(fills_vacancy(decision, recount) for recount in recounts):
        yield words("decision.kept")
    for seat in decision.seats:
        if seat.replaces and not decision.seat_names:  # There, it is the next holder who takes that place.
            yield words("decision.replaces", name=seat.name, other=seat.replaces)
    if accepted := [seat.name for seat in decision.seats if seat.accepted]:
        yield words("decision.accepted", names=words.join(accepted))
    if question:
        yield from _reserve_sentences(words, question, decision)


def departed(decision: Decision) -> list[str]:
    return [candidate.name for candidate in decision.passed_over if candidate.reason in DEPARTURES]


def fills_vacancy(decision: Decision, recount: FurtherCount) -> bool:
    """Whether it followed a departure, and left others in their seats. Version 0.4's recounts have no `result`."""
    others_stay = any(not seat.replaces for seat in decision.seats)
    return bool(recount.result) and others_stay and not set(departed(decision)).isdisjoint(recount.without)


def _tie_sentence(words: Catalogue, tie: OpenTie, *, has_seat_names: bool = False) -> str:
    """The names are sorted, because they come in the order of the lot, which would suggest a ranking."""
    about = "seat_names" if has_seat_names and tie.about == "terms" else tie.about
    key = "decision.tied" if about == "seats" else f"decision.tied.{about}"
    return words(key, names=words.join(sorted(tie.candidates)))


def ruling_sentence(words: Catalogue, ruling: Ruling, reason: str) -> str:
    names, chosen = words.join(sorted(ruling.candidates)), words.join(ruling.chosen)
    key = {"tie": "ruling.tie", "accepted": "decision.accepted"}.get(ruling.kind, f"decision.passed.{ruling.kind}")
    sentence = words(key, name=names, names=names, chosen=chosen)
    return f"{sentence} {words('charts.annulled.reason', reason=reason)}" if reason else sentence


def reserves_wanted(question: Question) -> int:
    """None, unless the organiser asked for reserves, or stated that the next in line moves up."""
    return question.number("reserves", MOST_RESERVES if question.rules.get("replacement") == "next" else 0)


def listed_reserves(question: Question, decision: Decision) -> list[str]:
    """Nobody is next in line while a seat is open."""
    return [] if decision.open_seats else decision.reserves[: reserves_wanted(question)]


def _reserve_sentences(words: Catalogue, question: Question, decision: Decision) -> Iterator[str]:
    """Those who are tied share a place."""
    reserves = listed_reserves(question, decision)
    ties = [tie for tie in decision.ties if tie.about == "reserves" and not set(reserves).isdisjoint(tie.candidates)]
    shared = {name: " = ".join(sorted(tie.candidates)) for tie in ties for name in tie.candidates}
    if reserves:
        yield words("decision.reserves", names=", ".join(dict.fromkeys(shared.get(name, name) for name in reserves)))
        yield from [words("decision.reserves.limits")] if question.rules.get("limits") else []
        yield from [words("decision.reserves.recount")] if is_recounted(question) else []
    yield from (_tie_sentence(words, tie) for tie in ties)


def last_recounts(decision: Decision) -> dict[int, FurtherCount]:
    """The one that decided in each round that was counted again, by the round's number."""
    return {recount.round: recount for recount in decision.recounts}


def _recount_sentence(words: Catalogue, recount: FurtherCount) -> str:
    """It has the figures only if there is no result to show in a table."""
    sentence = words("decision.recount", names=words.join(recount.without))
    if recount.result:
        return sentence
    votes = [Decimal(figure).scaleb(-recount.decimals) for figure in recount.votes]
    final = sorted(zip(recount.candidates, votes, strict=True), key=lambda line: -line[1])
    figures = ", ".join(
        f"{name} ({words.number(round(figure, max(2, recount.decimals)))})" for name, figure in final if figure
    )
    return f"{sentence} {words('decision.recount.votes', votes=figures)}"


def decision_sentences(words: Catalogue, question: Question | None, decision: Decision) -> list[str]:
    return [verdict_sentence(words, question, decision), *explanations(words, question, decision)]


def unopposed_sentence(words: Catalogue, seats: UnopposedResult) -> str:
    decision, accepted = seats.decision, [seat.name for seat in seats.decision.seats if seat.accepted]
    sentences = [words("decision.unopposed", names=words.join(map(seat_label, decision.seats)))] if seats.names else []
    sentences += [words("decision.accepted", names=words.join(accepted))] if accepted else []
    sentences += [words(f"decision.passed.{gone.reason}", name=gone.name) for gone in decision.passed_over]
    if named := open_seat_names(decision):
        sentences.append(words("charts.seats.open.named", names=words.join(named)))
    elif decision.open_seats:
        sentences.append(words("charts.seats.open", count=decision.open_seats))
    sentences += [words("decision.vacant")] if decision.open_seats > len(decision.passed_over) else []
    return " ".join(sentences)


def unopposed_sentences(words: Catalogue, elected: Iterable[UnopposedResult]) -> list[str]:
    """Each position, and below it who takes it without a vote."""
    return [f"{seats.position}\n{unopposed_sentence(words, seats)}" for seats in elected]


def decision_by_count(question: Question, outcome: QuestionOutcome) -> Decision:
    """What this count would decide without seat rules, rulings and further rounds."""
    seats = [Seat(question.candidates[winner]) for winner in outcome.winners]
    return Decision(verdict=outcome.verdict, seats=seats, open_seats=outcome.open_seats, by_lot=outcome.by_lot)


def option_names(words: Catalogue, question: Question) -> list[str]:
    """`question.candidates`, with the product's own words in the reader's language."""
    own = {none_of(question): none_label(words, question), question.other: words("charts.other")}
    if question.method == MOTION and all(f"answer.{name}" in words for name in question.options):
        own |= {option: words(f"answer.{name}") for option, name in enumerate(question.options)}
    return [own.get(option, name) for option, name in enumerate(question.candidates)]


def none_label(words: Catalogue, question: Question | None) -> str:
    """The organisation's own label for "none of these" as it is written, or the usual one in the reader's language."""
    label = question.options[option] if question and (option := none_of(question)) is not None else USUAL_NONE
    return words("rule.none") if label == USUAL_NONE else label
