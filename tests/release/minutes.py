"""Minutes may be reworded and rearranged, but they keep their verdicts, names and figures."""

import re
from collections import Counter

from .differences import Difference, normalised

NUMBER = re.compile(r"\d+(?:[.,]\d+)*")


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


def losses(earlier, today):
    """What earlier minutes stated and today's do not. Both map the names of requests to their answers."""
    for request, answer in earlier.items():
        if before := _document(answer):
            now = _substance(_document(today.get(request, {})) or {"body": [], "annexes": []})
            for name, stated in _substance(before).items():
                if lost := Counter(stated) - Counter(now[name]):
                    yield Difference(request, f"minutes.{name}", list(lost), list(Counter(now[name]) - Counter(stated)))
