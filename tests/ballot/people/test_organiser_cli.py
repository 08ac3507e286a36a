"""What `ballot organiser` reports, against a server that gives fixed answers."""

import json
from contextlib import asynccontextmanager
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.ledger.format.base64url import b64
from ballot.people import organiser_cli

DRAFT = {
    "id": b64(bytes(16)),
    "title": "Board",
    "status": "draft",
    "scheme": "blind",
    "way": "mail",
    "paper": False,
    "roll_size": 6,
    "questions": [],
    "trustees": [],
    **dict.fromkeys(("organised_by", "description", "meeting", "opens_at", "closes_at", "organiser_key")),
}


@pytest.fixture
def server(monkeypatch):
    server = AsyncMock(without_address=[])

    async def voters(election, has_email):
        assert has_email == "no"
        for voter in server.without_address:
            yield {"key": None, "status": "added", "on_paper": False} | voter

    @asynccontextmanager
    async def organising(**options):
        yield server

    @asynccontextmanager
    async def keeping(**options):
        yield SimpleNamespace(organiser=server, uses_codes=lambda election: False)

    server.voters = voters
    server.wait_for_keys = AsyncMock()
    monkeypatch.setattr(organiser_cli, "organising", organising)
    monkeypatch.setattr(organiser_cli, "keeping", keeping)
    monkeypatch.setattr(organiser_cli, "warnings", lambda registrars: [])
    return server


def run(command, *options):
    return CliRunner().invoke(main, ["organiser", command, DRAFT["id"], *options])


def test_an_empty_roll_is_refused_before_the_question(server):
    server.election.return_value = DRAFT | {"roll_size": 0}
    refused = run("open")
    assert refused.exit_code == 1 and "the roll is empty" in refused.output and "Open it?" not in refused.output


def test_members_without_an_address_are_not_reported_as_invited(server):
    server.election.return_value, server.open.return_value = DRAFT, DRAFT | {"status": "open"}
    server.without_address = [{}, {"key": "a code"}]
    assert json.loads(run("open", "--yes", "--json").stdout) == {"status": "open", "invited": 4}


def test_members_without_an_address_are_not_reported_as_reminded(server):
    server.election.return_value = DRAFT | {"status": "open", "issued": 1, "cast": 1, "on_paper": 1}
    server.without_address = [{}, {"status": "began"}, {"on_paper": True}]
    assert json.loads(run("remind", "--json").stdout) == {"reminded": 3, "cast": 1}


@pytest.mark.parametrize(
    ("status", "fields", "reason"),
    [
        ("open", {}, "the election is open"),
        ("closed", {}, "voting has closed, and the count is not finished"),
        ("published", {"trustees": [{}]}, "voting has closed, and the count is not finished. It needs the trustees"),
        ("published", {"count_waits_for": "paper"}, "the count waits for the paper ballots"),
    ],
)
def test_a_missing_result_is_explained(server, status, fields, reason):
    server.election.return_value, server.results.return_value = DRAFT | fields, {"tally": None, "status": status}
    assert run("results").output == f"Error: there is no result yet: {reason}\n"
