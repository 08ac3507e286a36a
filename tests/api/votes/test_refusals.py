"""Whoever cheats gets a named refusal from a real cluster, and nothing is recorded. More: tests/api/."""

import pytest

from ballot.client.api import Public
from ballot.ledger.format.base64url import b64
from tests.support.town import Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.core]


async def test_a_changed_byte_anywhere_in_a_cast_is_refused(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    sealed, names = await town.ready_to_cast(voter, election), set()
    for position in range(0, len(sealed), 61):
        changed = bytearray(sealed)
        changed[position] ^= 1
        names.add(await refusal(Public(town.line).cast(bytes(changed), 0)))
    assert names <= {"MalformedBallot", "BadSignature", "BadCredential", "BadEnvelope", "WeakKey", "UnknownElection"}
    assert {"MalformedBallot", "BadSignature", "BadCredential"} <= names
    assert await town.cast_count(election.id) == 0, "something was recorded"


async def test_a_voter_cannot_do_an_organisers_work(town: Town) -> None:
    voter = await town.voter()
    election, api = await town.opened([voter]), voter.account.api
    question = {"text": "Me?", "method": "plurality", "options": ["Yes", "No"], "max_choices": 1}
    one = await refusal(api.ask("POST", "/api/elections", {"title": "Mine", "questions": [question]}))
    two = await refusal(api.ask("POST", f"/api/elections/{b64(election.id)}/close", {}))
    assert (one, two) == ("RoleMissing", "NotOrganiser")
