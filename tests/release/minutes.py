"""Minutes may be reworded and rearranged, but they keep their verdicts, names and figures, and gain no unknown text."""

import re
from collections import Counter

import msgspec

from ballot.reports.document import MinutesDocument

from .differences import MISSING, Difference, normalised

NUMBER = re.compile(r"\d+(?:[.,]\d+)*")
SENTENCE_END = re.compile(r"(?<=[.”])\s+(?=[A-Z\d“])|\n")


def _text(cell):
    """Meek's figures are compared to the three decimals that are printed today."""
    text = cell if isinstance(cell, str) else cell["text"]
    return re.sub(r"\d+\.\d{6,}", lambda figure: f"{round(float(figure[0]), 3):g}", text)


def _substance(minutes):
    blocks = [*minutes["body"], *(block for annex in minutes["annexes"] for block in annex)]
    tables = [block for block in blocks if block["type"] == "table"]
    rows = [row for table in tables for row in table["rows"]]
    counts = [table for table in tables if all(column["numeric"] for column in table["columns"][1:])]
    facts = [value for block in blocks for _, value in block.get("facts", ())]
    prose = " ".join([*facts, *(block.get("text", "") for block in blocks)])

    def styled(style):
        return [block["text"] for block in blocks if block.get("style") == style]

    return {
        "verdicts": list(enumerate(verdict.split(". ")[0].rstrip(".") for verdict in styled("decision"))),
        "quotes": styled("quote"),
        "counts": [tuple(map(_text, row)) for table in counts for row in (*table["rows"], table["total"])],
        "members": {cell["text"] for row in rows for cell in row if isinstance(cell, dict)},
        "signatories": [(line["role"], line["name"]) for block in blocks for line in block.get("lines", ())],
        "figures": set(NUMBER.findall(_text(" ".join([prose, *(_text(cell) for row in rows for cell in row)])))),
    }


def _document(answer):
    body = answer.get("body")
    return normalised(body) if isinstance(body, dict) and "annexes" in body else None


def _sentences(part):
    if isinstance(part, str):
        return {sentence.rstrip(".") for sentence in SENTENCE_END.split(part)} - {""}
    if isinstance(part, dict):
        return _sentences([value for key, value in part.items() if key not in ("type", "style")])
    return set().union(*map(_sentences, part)) if isinstance(part, list) else set()


def are_minutes(difference):
    """Whether today's answer is a whole document. `changes` compares what it says."""
    try:
        return bool(msgspec.convert(difference.answer.get("body"), MinutesDocument).body)
    except msgspec.ValidationError:
        return False


def changes(earlier, today):
    """Yields what earlier minutes stated and today's do not, and each new sentence as the field `minutes.wording`.

    Both map the names of requests to their answers.
    """
    for request, answer in earlier.items():
        if before := _document(answer):
            todays_answer = today.get(request, {})
            after = _document(todays_answer) or {"body": [], "annexes": []}
            now = _substance(after)
            for name, stated in _substance(before).items():
                if lost := Counter(stated) - Counter(now[name]):
                    gained = Counter(now[name]) - Counter(stated)
                    yield Difference(request, f"minutes.{name}", list(lost), list(gained), todays_answer)
            for sentence in sorted(_sentences([after["body"], after["annexes"]]) - _sentences(before)):
                yield Difference(request, "minutes.wording", MISSING, sentence, todays_answer)
