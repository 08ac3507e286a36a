"""What a restore makes of an election that has not begun. The rule book decides on its commands."""

import time
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest
from msgspec.structs import asdict, replace

from ballot.host import restore
from ballot.voting import tables as t
from ballot.voting.drafts.documents import decode_draft
from tests.world.coded import KEY
from tests.world.life import Ledger, Life, accepted

OPENS_US = time.time_ns() // 1000 + 86_400_000_000
LIFE = Life(opens_us=OPENS_US, closes_us=2 * OPENS_US)


async def settled(monkeypatch: pytest.MonkeyPatch, **changes: str) -> tuple[Ledger, str]:
    """The log afterwards, and what the operator is told. The restore reads the draft with these changes."""
    made = Ledger(*LIFE.drafting(), LIFE.open())
    row = made.state.get(t.Election, LIFE.election)
    assert row is not None and row.status == "scheduled"
    found = SimpleNamespace(**asdict(row), with_dates=lambda draft: draft)
    monkeypatch.setattr(restore.queries, "election", AsyncMock(return_value=found))
    monkeypatch.setattr(restore, "decode_draft", lambda draft: replace(decode_draft(draft), **changes))
    monkeypatch.setattr(restore, "record", AsyncMock(side_effect=lambda _, command: accepted(made, command)))
    monkeypatch.setattr(restore.mail_views, "is_known_to_voters", AsyncMock(return_value=True))
    for copied in ("_voters", "_trustees"):
        monkeypatch.setattr(restore, copied, AsyncMock(return_value=[]))
    return made, await restore._settle(Mock(), Mock(), LIFE.election)


async def test_a_scheduled_election_is_a_draft_again_with_its_roll_and_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    made, said = await settled(monkeypatch)
    [row] = made.state.tables["elections"].values()
    assert (row["status"], row["eid"], row["roll_size"], row["trustee_count"]) == ("draft", None, 3, 2)
    assert "MUST OPEN IT AGAIN" in said


async def test_with_codes_it_is_cancelled_and_copied_because_that_needs_no_order(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    made, said = await settled(monkeypatch, way="code", organiser_key=KEY.public.hex())
    assert [row["status"] for row in made.state.tables["elections"].values()] == ["cancelled", "draft"]
    assert "is cancelled" in said
    assert [row["kind"] for row in made.state.tables["mail_orders"].values()] == ["cancellation"]
