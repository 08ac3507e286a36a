"""The leader has no table of keys across elections, so a worker must compare a new key with all that is committed."""

from types import SimpleNamespace

import pytest

from ballot.http.actions.voting_codes import check_keys
from ballot.http.plumbing.problems import Refused
from ballot.projections.roll import code_keys
from tests.world.coded import KEY


async def test_a_lagging_node_refuses_a_key_copied_from_another_organisers_roll():
    applied = []

    async def catch_up():
        applied.append((b"another election", b"its voter", KEY.public))

    async def ask(question, *_):
        return applied if question is code_keys.holders else None

    services = SimpleNamespace(ask=ask, position=SimpleNamespace(ask_majority=catch_up))
    with pytest.raises(Refused, match="another organiser"):
        await check_keys(services, b"user", b"election", [(b"voter", KEY.public)])
