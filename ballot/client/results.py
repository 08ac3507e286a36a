"""Reads a node's answer about a result, and derives each outcome from the tally instead of believing the node."""

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec.structs import replace

from ..reports.basis import judged
from ..reports.record import ResultRecord
from ..voting.counting.outcome import outcomes_of

Results = Mapping[str, Any]
"""What GET /api/elections/ID/results answers, once there is a tally."""


def record_in(results: Results) -> ResultRecord:
    """Converts the answer. Its tally is taken as it is, because those of old elections lack some fields."""
    record = msgspec.convert({**results, "tally": None, "outcome": None}, ResultRecord)
    tally = results["tally"]
    return replace(record, tally=tally, outcome=judged(outcomes_of(record.questions, tally), record.basis))
