"""What makes the scrub run, and what it does after a pass. The node, the clock and the passes are stand-ins."""

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest

from ballot.ledger.status import ScrubStatus
from ballot.projections.engine.scrub import scrubber
from ballot.projections.engine.scrub.outcome import ScrubOutcome
from tests.support.waiting import beside

CLEAN = ScrubOutcome(7)


@pytest.fixture
def node(monkeypatch):
    """Node 2, which follows node 1. `tasks` has what was spawned on it, and `now_s` is its clock."""
    stand_in = Mock(alerts={}, answers={}, tasks=[], now_s=1000.0, transport=AsyncMock(), parts=AsyncMock())
    stand_in.repairs = AsyncMock()
    stand_in.spawn = stand_in.tasks.append
    stand_in.settings.node = 2
    stand_in.core.leader = 1
    stand_in.machine.void = 0
    stand_in.parts.find_withheld.return_value = 0
    stand_in.rejoin.done.wait = AsyncMock()
    monkeypatch.setattr(scrubber, "monotonic", lambda: stand_in.now_s)
    return stand_in


def scrubber_of(node):
    return scrubber.Scrubber(node, Mock(), ScrubStatus())


def test_a_long_pass_earns_a_long_rest():
    assert [scrubber.rest_after(seconds) for seconds in (1, 60)] == [scrubber.MIN_REST_S, 6000]


async def asked_after(subject, node, *, void):
    """Returns the nodes that are asked to scrub when this one has seen `void` void entries."""
    node.machine.void = void
    node.transport.reset_mock()
    subject.notice([])
    while node.tasks:
        await node.tasks.pop()
    return [call.args[0] for call in node.transport.ask.await_args_list]


async def test_new_void_entries_have_the_leader_scrub_at_most_once_a_minute(node):
    subject = scrubber_of(node)
    assert await asked_after(subject, node, void=0) == []
    assert await asked_after(subject, node, void=1) == [1]
    node.now_s += 60
    assert await asked_after(subject, node, void=2) == []
    node.now_s += 0.5
    assert await asked_after(subject, node, void=2) == [1]
    node.now_s += 100
    assert await asked_after(subject, node, void=2) == []


@pytest.mark.parametrize("leader", [0, 2], ids=["no leader", "the node itself"])
async def test_only_another_node_that_leads_is_asked(node, leader):
    node.core.leader = leader
    assert await asked_after(scrubber_of(node), node, void=1) == []


async def stored_after(node, monkeypatch, *scans):
    """Runs a pass whose scans have these outcomes, and returns the outcome that is stored."""
    stored = asyncio.Queue()
    monkeypatch.setattr(scrubber, "FIRST_REST_S", 0)
    monkeypatch.setattr(scrubber, "scan_and_reindex", AsyncMock(side_effect=scans))
    monkeypatch.setattr(scrubber, "load_record", AsyncMock(side_effect=asyncio.CancelledError))  # Ends the loop.
    monkeypatch.setattr(scrubber, "store_outcome", lambda dsn, outcome: stored.put(outcome))
    scrubber_of(node).start()
    with pytest.raises(asyncio.CancelledError):
        await node.tasks.pop()
    return stored.get_nowait()


@pytest.mark.parametrize(
    ("outcome", "is_repeated"),
    [
        (ScrubOutcome(6), False),
        (ScrubOutcome(6, lost_parts=[3]), True),
        (ScrubOutcome(6, suspect_tables=["accounts"]), True),
        (ScrubOutcome(6, suspect_tables=["accounts"], wrong_tables=["roll"]), False),
    ],
    ids=["clean", "a lost part", "a suspicion", "proven damage"],
)
async def test_a_scan_is_repeated_after_a_repair_or_a_mere_suspicion(node, monkeypatch, outcome, is_repeated):
    assert await stored_after(node, monkeypatch, outcome, CLEAN) == (CLEAN if is_repeated else outcome)
    assert node.report_damage.called == bool(outcome.wrong_tables)


async def test_lost_parts_are_fetched_fifty_at_a_time(node, monkeypatch):
    indexes = list(range(1, 102))
    await stored_after(node, monkeypatch, ScrubOutcome(200, lost_parts=indexes), CLEAN)
    assert [call.args[0] for call in node.parts.repair.await_args_list] == [indexes[:50], indexes[50:100], [101]]


async def test_whoever_wants_a_pass_now_waits_for_its_end(node, monkeypatch):
    scan = AsyncMock(return_value=CLEAN)
    monkeypatch.setattr(scrubber, "scan_and_reindex", scan)
    monkeypatch.setattr(scrubber, "POLL_S", 0)
    monkeypatch.setattr(scrubber, "store_outcome", AsyncMock())
    monkeypatch.setattr(scrubber, "load_record", AsyncMock())
    subject = scrubber_of(node)
    subject.start()
    async with beside(node.tasks.pop()):
        await subject.run_now()
        assert scan.await_count == 1
