"""What must hold after an upgrade for the requests of `stored_requests.py`."""

import json

from tests.promises.archives import without_new_fields
from tests.promises.stored_requests import send


async def retry_keyed_requests(town, file):
    """Sends another request under each stored key, which is refused, and then the first, which gets its answer."""
    requests = json.loads(file.read_text())
    elections = [election["id"] async for election in town.organiser.elections()]
    assert requests
    for request in requests:
        other = await send(town, request, request["other_body"])
        assert (other.status, other.json.get("refusal")) == (422, "IdempotencyKeyReused"), request["path"]
        request["answer"].pop("assumed", None)  # The server does not guess a file's encoding.
        retry = await send(town, request, request["body"])
        answer = without_new_fields(retry.json, request["answer"])
        assert (retry.status, answer) == (request["status"], request["answer"]), request["path"]
    assert [election["id"] async for election in town.organiser.elections()] == elections
