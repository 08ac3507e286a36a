"""What the audit knows of a decision beyond its count."""

from collections import Counter
from decimal import Decimal
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from ballot.replay.audit.decisions import has_quorum
from ballot.voting.definitions.meeting import Census, InMeeting
from ballot.voting.franchise import Franchise
from ballot.voting.tables import Meeting


@pytest.mark.parametrize(
    ("quorum", "by", "verdict"),
    [("15", "weight", True), ("16", "weight", False), ("3", "heads", True), ("4", "heads", False), ("", "heads", None)],
)
def test_a_quorum_is_held_against_the_heads_or_the_weight_of_the_roll(quorum, by, verdict):
    """Three of ten members are present, and each has the weight five."""
    rows = {Meeting: Meeting(b"m", quorum, by)}
    state = Mock(**{"tables.get": lambda table, *_: rows.get(table)})
    election = Mock(franchises=lambda: Counter({Franchise(Decimal(5), ""): 3}), **{"row.opened_at": 9})
    election.definition = SimpleNamespace(meeting=InMeeting("", [Census("", 5, 0, 10)]))
    assert has_quorum(state, election) is verdict
