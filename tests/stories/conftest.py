from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.stories.stage import Stage, staged
from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S
from tests.web.shots import MISSING, PROGRAM

FOR_MEMBERS = {"allotments", "choir", "foundation", "homeowners", "owners", "society", "students"}
"""These stories play on a server for members, and the others on a public one."""


@pytest.fixture
def settings() -> dict[str, str]:
    """What the operator has set. A story may have a fixture of this name."""
    return {}


@pytest.fixture
def nodes() -> int:
    """Most organisations have one server. A story may have a fixture of this name."""
    return 1


@pytest.fixture
def stage(
    request: pytest.FixtureRequest,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    settings: dict[str, str],
    nodes: int,
) -> Iterator[Stage]:
    if PROGRAM is None:
        pytest.skip(MISSING)
    # On a busy machine, the last of a thousand codes takes longer than the demo waits.
    monkeypatch.setattr("ballot.demo.crowd.MAIL_TIMEOUT_S", 2 * PATIENCE_S)
    readers = {"BALLOT_MEMBERS_ONLY": str(int(request.path.stem.removeprefix("test_") in FOR_MEMBERS))}
    yield from staged(tmp_path, shortcuts() | readers | settings, nodes)
