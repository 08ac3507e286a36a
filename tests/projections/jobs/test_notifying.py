"""When the organisers are asked for the paper ballots."""

from dataclasses import MISSING, fields

import pytest

from ballot.projections.elections.queries import ElectionRow
from ballot.projections.jobs import notifying

CLOSED_AT, ALLOWED_AT = 10, 20


def closed(**more):
    empty = {field.name: None for field in fields(ElectionRow) if field.default is MISSING}
    return ElectionRow(**empty | {"status": "closed", "closed_at": CLOSED_AT, "voted_offline": 1} | more)


@pytest.mark.parametrize(
    ("row", "index", "kind"),
    [
        (closed(), CLOSED_AT, "paper"),
        (closed(count_held=True), CLOSED_AT, None),
        (closed(count_allowed_at=ALLOWED_AT), CLOSED_AT, None),
        (closed(count_allowed_at=ALLOWED_AT), ALLOWED_AT, "paper"),
    ],
)
async def test_they_are_asked_once_the_ballots_can_be_entered(monkeypatch, row, index, kind):
    async def no_rows(*_):
        return []

    monkeypatch.setattr(notifying, "column", no_rows)
    assert await notifying._news(None, row, index) == kind
