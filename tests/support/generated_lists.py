"""Untidy lists of voters made by chance, each with answers that an organiser might give in the table."""

import csv
import io
from dataclasses import dataclass
from random import Random
from typing import Any

NAMES = (
    *("Ada Berg", "ADA BERG", "Berg, Ada", "A. Berg", "Dr. Ada Berg", "Ada Maria Berg", "Anna Berg", "Ada Berg (2)"),
    *(
        "Jörg Strauß",
        "Joerg Strauss",
        "JÖRG STRAUSS",
        "Bo",
        "Bo  Holt",
        "(1)",
        "吉田 花子",
        "VACANT",
        "Total",
        "N" * 200,
    ),
    *("", "", ""),
)
ADDRESSES = (
    *("a@example.org", "a@example.org", "A@Example.org", "b@example.org", "mailto:b@example.org", "c@müller.example"),
    *("Cy Roy <c@example.org>", "a@example.org; d@example.org", "e@example.org / f@example.org", "a@", "n/a", "", ""),
)
CELLS = {
    "name": NAMES,
    "email": ADDRESSES,
    "number": ("1", "1", "01", "2", "3", "1 (2)", "A-7", "a-7", "9" * 64, "", "", ""),
    "group": ("North", "North", "NORTH", "South", "North, South", ""),
    "weight": ("1", "1", "2", "0.5", "12.5", "0", "many"),
    "eligible": ("paid", "paid", "Paid", "owing", "yes", "2027-01-04", ""),
    "none": ("Ring 1", "Weg 9", "", ""),
}
HEADINGS = {
    "name": "Tenant",
    "email": "E-mail",
    "number": "Plot",
    "group": "Branch",
    "weight": "Votes",
    "eligible": "Rent",
}
CAUSES = (
    *("sameName", "namesake", "unnamed", "sameNumber", "groups", "twoAddresses", "sameAddress", "repeated"),
    *("namesakes", "excerpt", "noAddress", "badAddress", "remark"),
)
MAX_ROWS = 30


@dataclass(frozen=True)
class GeneratedList:
    """`choices` are those of `web/lists/checking/check.mjs`, and leave no question open."""

    text: str
    choices: dict[str, Any]


def generated_list(seed: int) -> GeneratedList:
    chance = Random(seed)
    uses = ["email", *(use for use in CELLS if use != "email" and chance.random() < (0.8 if use == "name" else 0.4))]
    chance.shuffle(uses)
    titles = [["Members of 2027"]] * chance.randrange(2)
    rows = [[chance.choice(CELLS[use]) for use in uses] for _ in range(chance.randint(2, MAX_ROWS))]
    text = io.StringIO()
    writer = csv.writer(text, delimiter=chance.choice(",;\t"))
    writer.writerows([*titles, [HEADINGS.get(use, "Street") for use in uses], *rows])

    def some_rows() -> list[str]:
        return [str(chance.randint(1, MAX_ROWS)) for _ in range(chance.randrange(4))]

    choices = {
        "headingLine": len(titles) + 1,
        "columns": {str(number): use for number, use in enumerate(uses, 1)},
        "decimal": "point",
        "values": {key: chance.random() < 0.8 for key in ("paid", "owing", "yes", "DATE", "")},
        "answers": {cause: chance.random() < 0.6 for cause in CAUSES},
        "ticks": {cause: {row: chance.random() < 0.5 for row in some_rows()} for cause in (*CAUSES, "values", "plain")},
        "addresses": {row: chance.choice(("a@example.org", "new@example.org")) for row in some_rows()},
    }
    return GeneratedList(text.getvalue(), choices)
