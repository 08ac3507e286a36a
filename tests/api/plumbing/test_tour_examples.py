"""The examples in the OpenAPI document are what a node takes and answers along the tour."""

import pytest
from msgspec.structs import replace

from ballot.http.plumbing.parse import JSON
from ballot.http.reference.sections import TOUR
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.ballot import begin, seal_ballot, unblind
from tests.support.api.schemas import api_document, violations
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

VARYING = {
    *("challenge", "sender", "access_token", "refresh_token", "device", "email"),
    *("id", "organiser", "election", "eid", "definition", "fingerprint", "blind_sig", "header", "salt", "receipt"),
    *("index", "opened_at", "closed_at", "board_attested", "decision_version"),
    *("began", "ended", "claims_until", "give_up_from", "lot", "reserves", "order", "caveat", "statements"),
}
"""These differ from one run to the next, or are cut short, so only their types are compared."""
PROGRESS = ("status", "published_at", "published", "opened", "trustees", "keys_missing", "give_up_from")
"""The count follows the close by itself, and may change these before the close is answered."""


def comparable(value):
    if isinstance(value, dict):
        return {name: type(part) if name in VARYING else comparable(part) for name, part in value.items()}
    return list(map(comparable, value)) if isinstance(value, list) else value


class Reader:
    """Sends the document's example requests, and holds each answer against its example."""

    def __init__(self, town):
        self.town = town
        self.election = ""
        self.visited = set()
        self.operations = {
            operation["operationId"]: (method.upper(), path, operation)
            for path, item in api_document()["paths"].items()
            for method, operation in item.items()
        }

    async def send(self, name, token="", unsettled=(), **changes):
        method, path, operation = self.operations[name]
        body = None
        if method == "POST":
            body = example_in(operation["requestBody"])
            assert changes.keys() <= body.keys(), name
            body = body | changes
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        answer = await self.town.ask(method, path.format(election=self.election), body=body, **headers)
        assert answer.status < 300, answer.json
        example = example_in(operation["responses"][str(answer.status)])
        blanks = dict.fromkeys(unsettled)
        assert comparable(answer.json | blanks) == comparable(example | blanks), name
        self.visited.add(name)
        return answer.json


def example_in(message):
    """Returns the example of a request or an answer, which must fit its schema."""
    content = message["content"][JSON]
    assert violations(content["schema"], content["example"]) == []
    return content["example"]


async def vote(reader, voter):
    election = await voter.fetch_election(unb64(reader.election))
    key = await quick_ballot_key()
    secrets = begin(election, key)
    request = {"blinded": b64(secrets.blinded), "refresh_token": voter.account.refresh_token}
    answer = await reader.send("issueCredential", voter.account.api.bearer, **request)
    credential = unblind(election, secrets, rsa.modulus(key), unb64(answer["blind_sig"]))
    await reader.send("cast", ballot=b64(seal_ballot(election, key, replace(secrets, credential=credential), [[1, 0]])))


async def test_each_operation_of_the_tour_answers_as_its_example_shows(town):
    reader = Reader(town)
    email = f"reader{next(town.numbers)}@example.org"
    challenge = (await reader.send("register", email=email))["challenge"]
    token = (await reader.send("verifyCode", challenge=challenge, code=await town.postbox.code(email)))["access_token"]
    await reader.send("login", email=email)
    await town.cluster.grant(email, "organiser")
    await town.all_applied()
    await reader.send("me", token)

    reader.election = (await reader.send("draftElection", token))["id"]
    voter = await town.voter()
    ada, grace = example_in(reader.operations["addToRoll"][2]["requestBody"])["voters"]
    await reader.send("addToRoll", token, voters=[ada, grace | {"email": voter.account.email}])
    await reader.send("openElection", token)
    await reader.send("election", token)
    await vote(reader, voter)
    await reader.send("closeElection", token, unsettled=PROGRESS)
    await town.attested(unb64(reader.election), voter.account)
    await reader.send("results", token)
    assert reader.visited == set(TOUR)
