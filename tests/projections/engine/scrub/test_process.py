"""What the node makes of the answer of the process that scrubs. The process is a stand-in."""

from contextlib import nullcontext
from io import BytesIO
from unittest.mock import Mock

import msgspec
import pytest

from ballot.projections.engine.scrub import process
from ballot.projections.engine.scrub.outcome import ScrubOutcome
from ballot.projections.engine.scrub.postponing import ScrubPostponed

TARGET = process.ScrubTarget("dsn", b"key", "disk")


@pytest.fixture
def child(monkeypatch):
    stand_in = Mock(stdin=BytesIO())
    monkeypatch.setattr(process, "_start", lambda: nullcontext(stand_in))
    return stand_in


async def test_the_process_gets_its_target_in_a_line_and_is_ended_after_its_outcome(child):
    outcome = ScrubOutcome(7, wrong_tables=["roll"])
    child.stdout = BytesIO(msgspec.json.encode(outcome))
    assert await process.scan_in_child(TARGET) == outcome
    assert child.stdin.getvalue() == msgspec.json.encode(TARGET) + b"\n"
    child.kill.assert_called_once_with()


@pytest.mark.parametrize(("output", "reason"), [(b'"no room"', "no room"), (b"", "gave no answer")])
async def test_a_pass_without_an_outcome_is_postponed(child, output, reason):
    child.stdout = BytesIO(output)
    with pytest.raises(ScrubPostponed, match=reason):
        await process.scan_in_child(TARGET)
