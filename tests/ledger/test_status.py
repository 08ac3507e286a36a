"""A node's status has one type. One that is malformed or late counts as no answer."""

import asyncio
from pathlib import Path

import pytest
from msgspec import to_builtins

from ballot.ledger.client import LedgerClient
from ballot.ledger.errors import Unavailable
from ballot.ledger.members.summary import summary_of
from ballot.ledger.peers.wire import pack, unpack
from ballot.ledger.status import parse_status
from tests.support.node_status import clock_status, node_status

FOLLOWER = to_builtins(node_status(node=2, role="follower", voters=[1, 2, 3], learners=[4], connected=[1, 4, 7]))


class Nodes(LedgerClient):
    """Node 1 answers, node 2 follows, node 3 gives an empty answer, and node 4 hangs."""

    async def call(self, method, argument=None):
        node = argument[0] if method == "at" else 1
        if node == 4:
            await asyncio.Event().wait()
        return {1: to_builtins(node_status()), 2: FOLLOWER, 3: None}[node]


def test_a_status_is_the_same_after_the_wire():
    status = node_status(match={2: 7}, versions={"2": 9}, clock=clock_status(offsets={2: (-20, 300)}))
    assert parse_status(unpack(pack(to_builtins(status))[4:])) == status


def test_what_a_later_release_adds_is_ignored():
    assert parse_status(to_builtins(node_status()) | {"later": 1}) == node_status()


def test_only_members_are_present_and_only_voters_are_missing():
    status = parse_status(FOLLOWER)
    assert (status.members, status.present, status.missing) == ({1, 2, 3, 4}, {1, 2, 4}, [3])


@pytest.mark.parametrize(
    ("answer", "fault"),
    [
        (FOLLOWER, None),
        (FOLLOWER | {"damage": "", "alerts": {"purge": "overdue"}}, None),
        (FOLLOWER | {"alerts": {"stalled": "at entry 11"}}, "stalled"),
        (FOLLOWER | {"damage": "a row"}, "damaged"),
        (FOLLOWER | {"damage": "a fork", "alerts": {"stranded": "at entry 11"}}, "stranded"),
        (FOLLOWER | {"alerts": {"fork": "at entry 11"}}, "forked"),
        (FOLLOWER | {"scrub": {"clean_at": 1e300}}, "away"),
        ({}, "away"),
        ([], "away"),
    ],
)
def test_a_peers_status_shows_its_fault(answer, fault):
    assert summary_of(2, parse_status(answer), voter=True).fault == fault


@pytest.mark.parametrize(("clean_at", "year"), [(1_800_000_000, 2027), (None, None), (2**60, None), (-(2**60), None)])
def test_a_damaged_time_of_the_scrub_does_not_silence_the_node(clean_at, year):
    summary = summary_of(2, parse_status(FOLLOWER | {"scrub": {"clean_at": clean_at}}), voter=True)
    assert (summary.role, summary.scrubbed_at and summary.scrubbed_at.year) == ("follower", year)


async def test_a_status_that_is_malformed_or_late_counts_as_no_answer():
    client = Nodes(Path())
    assert await client.status_within(60) == node_status()
    assert (await client.status_within(60, 2)).node == 2
    assert await client.status_within(60, 3) is None
    assert await client.status_within(0.01, 4) is None
    with pytest.raises(Unavailable, match="cannot be read"):
        await client.status_of(3)
