"""The console's table reads the shared cases as the command and the API do, apart from the differences listed here."""

import re
from collections import Counter
from decimal import Decimal
from typing import Any

import pytest

from tests.support import lists, pasted_lists, untidy_lists
from tests.support.checked_lists import Result, check_all, labels
from tests.support.lists import ADA, GRACE, A, B, Case

pytestmark = pytest.mark.slow

CASES = lists.CASES | untidy_lists.CASES | pasted_lists.CASES
USES = "email", "weight", "number", "name", "group"
QUESTIONS = {"keep": ("remark",), "apart": ("sameName", "namesake", "unnamed")}

ASKED = {
    "father and son": "sameName",
    "two flats": "sameName",
    "two flats and one vote": "sameName",
    "row-counter-is-member-number.csv": "sameName",
    "an owner merged over two flats": "sameName",
    "one owner at one postal address": "namesake",
    "one number for two": "sameNumber",
    "two shares of one number": "unnamed",
    "two weights of one address": "unnamed",
    "a counter in another order": "unnamed",
    "a counter under ID": "unnamed",
    "no address": "badAddress",
    "line breaks in a cell": "badAddress",
    "an address above the headings": "remark",
    "the address bo holt@example.org": "excerpt",
    "the address bo. holt@example.org": "excerpt",
    "the address b@example.org.": "excerpt",
    "pasted with a space in the address": "excerpt",
    "recipients of a mail, and lines typed below them": "excerpt",
}
"""The command decides these by a fixed rule. The table asks, about rows with this cause."""
READ_OTHERWISE = {
    # The table takes an address from among other words.
    "a stray quote": [A, B, "d@example.org", ADA, GRACE],
    "a sentence that ends in an address": ["Eva Lund eva@example.org", "Max Roth max@example.org", "uwe@example.org"],
    # It takes the first of two addresses, and no weights from an empty column.
    "two in a cell": [f"A and C {A}", f"B {B}"],
    "no weight": [A, B],
    # "A ballot for each row" means every row.
    "a namesake with two flats": ["Bo (1)", "Bo (2)", "Bo (3)"],
    # It labels the name as well as the number.
    "a family under one number": ["7 (1) Lund (1) eva@example.org", "7 (2) Lund (2) eva@example.org"],
}
"""The table gives these voters, and is always shown for them."""


def choices_for(case: Case, unasked: Result) -> dict[str, Any]:
    """Returns the table's choices for the answers that the command got."""
    chosen = case.chosen
    if chosen.get("email") == "all":
        return {"isEveryAddress": True}
    columns = {number: "none" for use in USES if use in chosen for number in unasked["candidates"].get(use, [])}
    columns |= {int(chosen[use]): use for use in USES if chosen.get(use, "").isdigit()}
    answers, ticks = {}, {}
    for question, causes in QUESTIONS.items():
        if answer := chosen.get(question):
            answers |= dict.fromkeys(causes, answer == "all")
            ticks |= {cause: dict.fromkeys(re.findall(r"\d+", answer), True) for cause in (*causes, "repeated")}
    layout = {what: chosen[what] for what in ("sheet", "encoding", "decimal") if what in chosen}
    return layout | {"columns": columns, "answers": answers, "ticks": ticks}


@pytest.fixture(scope="module")
def results() -> dict[str, Result]:
    unasked = check_all(*((case.data, {}) for case in CASES.values()))
    answered = check_all(
        *((case.data, choices_for(case, first)) for case, first in zip(CASES.values(), unasked, strict=True))
    )
    return dict(zip(CASES, answered, strict=True))


def as_in_case(voter: dict[str, Any]) -> str:
    """Writes a voter as `Case.members` does. The command labels only the second of two namesakes."""
    weight = f"{Decimal(str(voter['weight'])):f}"
    cells = voter["number"], voter["name"], voter["email"], weight, voter["group"], "/".join(voter["postal"])
    return "|".join(re.sub(r" ?\(1\)$", "", cell) for cell in cells)


@pytest.mark.parametrize("name", [name for name in CASES if name not in ASKED | READ_OTHERWISE])
def test_the_table_gives_the_same_voters(name: str, results: dict[str, Result]) -> None:
    case, result = CASES[name], results[name]
    weights = Counter[str]()
    for voter in result["voters"]:
        if voter["email"]:
            weights[voter["email"]] += voter["weight"]
    assert (result["isSettled"], dict(weights)) == (case.asks != "file", case.voters)
    assert case.members in (None, list(map(as_in_case, result["voters"])))


@pytest.mark.parametrize("name", ASKED)
def test_the_table_asks_where_the_command_decides(name: str, results: dict[str, Result]) -> None:
    assert {row["cause"] for row in results[name]["rows"] if row["kind"] == "undecided"} == {ASKED[name]}


@pytest.mark.parametrize("name", READ_OTHERWISE)
def test_the_table_shows_what_it_reads_otherwise(name: str, results: dict[str, Result]) -> None:
    assert (labels(results[name]), results[name]["isClean"]) == (READ_OTHERWISE[name], False)
