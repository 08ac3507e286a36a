"""When the organisers are asked for the paper ballots."""

from dataclasses import MISSING, fields

import pytest

from ballot.projections.elections.queries import ElectionRow
from ballot.projections.jobs import notifying
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft

CLOSED_AT, ALLOWED_AT = 10, 20
FAR_US = 2**60
WITH_PAPER = encode_draft(ElectionDraft("Vote", [], 0, 0, paper=True), unfinished=True)


def closed(**more):
    empty = {field.name: None for field in fields(ElectionRow) if field.default is MISSING}
    return ElectionRow(**empty | {"status": "closed", "closed_at": CLOSED_AT, "voted_offline": 1} | more)


@pytest.mark.parametrize(
    ("row", "index", "kind"),
    [
        (closed(), CLOSED_AT, "paper"),
        (closed(count_held=True, counts_us=FAR_US, voted_offline=0), CLOSED_AT, None),
        (closed(count_held=True, counts_us=FAR_US, draft=WITH_PAPER), CLOSED_AT, "paper"),
        (closed(count_held=True, voted_offline=0), CLOSED_AT, None),
        (closed(count_held=True, voted_offline=0, draft=WITH_PAPER), CLOSED_AT, "paper"),
        (closed(count_allowed_at=ALLOWED_AT, draft=WITH_PAPER), ALLOWED_AT, None),
    ],
)
async def test_they_are_asked_once_the_paper_ballots_depend_on_them(monkeypatch, row, index, kind):
    async def no_rows(*_):
        return []

    monkeypatch.setattr(notifying, "column", no_rows)
    assert await notifying._news(None, row, index) == kind
