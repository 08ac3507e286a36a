"""The gate of `voting/election/count_gate.py` as SQL, for queries over the table `elections`."""

from typing import LiteralString

COUNT_MAY_START: LiteralString = """(elections.count_held is not true and (
    elections.paper_final is true
    or coalesce(elections.voted_offline, 0) = 0 and coalesce(elections.paper_changed_at, 0) <= elections.closed_at))"""
"""A condition for an election that is closed."""
