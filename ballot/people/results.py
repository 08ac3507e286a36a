"""What `ballot organiser results` prints: the outcome as text for people, or as a table for spreadsheets."""

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from ..replay.corrections import other_verdict_words
from ..reports.basis import Basis, judged
from ..reports.catalogue import catalogue
from ..reports.decisions import decision_sentences, unopposed_sentence, verdict_sentence
from ..reports.rounds import round_sentences
from ..voting.counting.outcome import Counted, QuestionOutcome, outcomes_of, percent, with_point
from ..voting.counting.words import amount, headline, remarks
from ..voting.definitions.question import Question
from ..voting.further_rounds.standing import RoundSummary
from ..voting.harmless import csv_file
from ..voting.seating.decision import Decision
from ..voting.seating.unopposed import UnopposedResult

Results = Mapping[str, Any]
"""What GET /api/elections/ID/results answers, once there is a tally."""

COLUMNS = ("question", "round", "option", "votes", "elected", "percent", "of", "points", "options_beaten", "note")
"""`of` is the whole that `percent` is a share of. The console's file has the same columns and rows."""


def took_part(results: Results) -> int:
    """Online and on paper."""
    return int(results["accounting"]["cast"] + results["accounting"].get("on_paper", 0))


def result_text(results: Results) -> str:
    cast, roll = took_part(results), results["accounting"]["roll"]
    lines = [*decision_lines(results), f"{cast} of {roll} have voted ({percent(cast, roll) or 0} %)"]
    if results["disputed"] or not results["final"]:
        lines.append("DISPUTED: a server found another result." if results["disputed"] else "NOT FINAL yet.")
    for number, (question, _, outcome) in enumerate(counted_questions(results)):
        other = _other_decision(results, number)
        lines += ["", f"{question.text} {_count_headline(question, outcome, other)}"]
        lines += _recount_lines(results, number) if other else []
        said = (*at_opening(results, number), *standing(question, outcome), *remarks(question, outcome))
        lines += [f"  {line}" for line in said]
    return "\n".join(lines)


def decision_lines(results: Results) -> Iterator[str]:
    """An earlier server has none."""
    if not results.get("decision") or results.get("annulled"):
        return
    words, accounting = catalogue("en"), results["accounting"]
    questions = msgspec.convert(results["questions"], list[Question])
    could_change = accounting.get("silent_could_change") or [False] * len(questions)
    could_change = [basis["unfinished"] == "possible" for basis in results.get("basis", ())] or could_change
    yield words("decision.title")
    for number, decision in enumerate(msgspec.convert(results["decision"], list[Decision])):
        unfinished = [words("decision.unfinished", count=accounting["silent"])] if could_change[number] else []
        sentences = [questions[number].text, *decision_sentences(words, questions[number], decision), *unfinished]
        rounds = msgspec.convert(results["rounds"][number] if results.get("rounds") else [], list[RoundSummary])
        sentences += round_sentences(words, rounds, results.get("in_meeting", False))
        yield f"  {' '.join(sentences)}"
    yield from (f"  {seats.position}: {unopposed_sentence(words, seats)}" for seats in _unopposed(results))
    yield from (f"  {words('decision.notice', text=' '.join(it['text'].split()))}" for it in results.get("notices", ()))
    yield ""


def _unopposed(results: Results) -> list[UnopposedResult]:
    return msgspec.convert(results.get("unopposed", []), list[UnopposedResult])


def _other_decision(results: Results, number: int) -> Decision | None:
    """The decision on a question, if rules, rulings or further rounds have made it differ from the count."""
    if not results.get("decision") or results.get("annulled"):
        return None
    decision = msgspec.convert(results["decision"][number], Decision)
    return decision if decision.differs else None


def _recount_lines(results: Results, number: int) -> Iterator[str]:
    """The recounts that decided, and then the heading of the count from which the decision differs."""
    basis = msgspec.convert(results["basis"][number], Basis) if results.get("basis") else Basis()
    for count in basis.counts:
        if count.is_recount:
            yield "  The recount that decided:"
            yield from (f"  {line}" for line in standing(count.question, count.outcome))
    yield "  The figures before rules, rulings and further rounds:"


def _count_headline(question: Question, outcome: QuestionOutcome, other: Decision | None) -> str:
    return verdict_sentence(catalogue("en"), question, other) if other else headline(question, outcome)


def result_sheet(results: Results) -> bytes:
    """Every round of every question, an option a line; then blank votes, written names, and the outcome in words.

    Where the decision differs from the count, those who hold the seats come first, and only they are `elected`.
    """
    rows = [
        {"question": asked[0].text, **row}
        for number, asked in enumerate(counted_questions(results))
        for row in _rows(*asked, at_opening(results, number), _other_decision(results, number))
    ]
    for seats in _unopposed(results):
        note = unopposed_sentence(catalogue("en"), seats)
        rows += [{"question": seats.position, "option": name, "elected": "yes", "note": note} for name in seats.names]
        rows += [] if seats.names else [{"question": seats.position, "note": note}]
    return csv_file([COLUMNS, *([row.get(column) for column in COLUMNS] for row in rows)])


def counted_questions(results: Results) -> Iterator[tuple[Question, Counted, QuestionOutcome]]:
    questions = msgspec.convert(results["questions"], list[Question])
    outcomes = judged(outcomes_of(questions, results["tally"]), msgspec.convert(results.get("basis", []), list[Basis]))
    return zip(questions, results["tally"]["questions"], outcomes, strict=True)


def at_opening(results: Results, number: int) -> list[str]:
    """A sentence, if the verdict of this question would be another one with the roll of the opening."""
    others = results.get("at_opening")  # An earlier server does not say.
    other = others[number] if others else None
    return [other_verdict_words(other["verdict"], other["of"], other["voters"])] if other else []


def standing(question: Question, outcome: QuestionOutcome) -> Iterator[str]:
    deciding, names = outcome.deciding, question.candidates
    for line in deciding.standing:
        share = "" if line.percent is None else f" ({line.percent} % of {deciding.whole})"
        has = amount(line.votes, deciding.unit)
        yield f"{names[line.option]}: {has}{share} {_grade(question, outcome.round)}".strip()


def _grade(question: Question, round_: int) -> str:
    """With grades, each round counts the votes that give one grade or a better one."""
    return f"{question.grades[round_ - 1]} or better" if question.grades else ""


def _rows(
    question: Question, result: Counted, outcome: QuestionOutcome, caveats: list[str], other: Decision | None
) -> Iterator[dict[str, object]]:
    names, decimals = question.candidates, result.get("decimals", 0)
    for seat in other.seats if other else ():
        yield {"option": seat.name, "elected": "yes", "note": seat.term}
    for one, entry in zip(outcome.rounds, result["rounds"], strict=True):
        for line in one.standing:
            yield {
                "round": one.round,
                "option": names[line.option],
                one.unit: line.votes,
                "elected": "yes" if line.fate == "elected" and not other else "",
                "percent": line.percent,
                "of": None if line.percent is None else one.whole,
                "note": "leaves" if line.fate == "out" else _grade(question, one.round),
            }
        for reason, votes in entry["inactive"].items():
            if float(votes):
                yield {"round": one.round, "votes": with_point(votes, decimals), "note": reason.replace("_", " ")}
    yield {"votes": outcome.blank, "note": "blank"}
    for written in result.get("write_ins", {}).get("listed", ()):
        votes = with_point(written["votes"], decimals)
        yield {"option": written["name"], "votes": votes, "note": "written in, cannot be elected"}
    decided = decision_sentences(catalogue("en"), question, other) if other else [headline(question, outcome)]
    yield {"note": " ".join([*decided, *caveats, *remarks(question, outcome)])}
