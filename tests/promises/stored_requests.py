"""More for `stored.py`: requests that were made with an `Idempotency-Key`, and their answers.

Each is the last change to its election or meeting, so that a retry has no reason to answer anything else.
"""

import json

from ballot.ledger.format.base64url import b64
from tests.support.meetings import MOTION
from tests.support.town import FRUIT

MEMBER = "early@example.org"


async def send(town, request, body):
    """Sends the body as the organiser, with the method, the path and the key of the request."""
    return await town.ask(
        request["method"], request["path"], town.organiser_account, body, Idempotency_Key=request["key"]
    )


async def planned_requests(town):
    """Returns each request's method, path and body, and a change that makes it another request."""
    organiser = town.organiser

    async def new_draft():
        election = await organiser.draft("keyed draft", [FRUIT])
        await organiser.upload_roll(election, [MEMBER])
        return f"/api/elections/{b64(election)}"

    async def new_election():
        return f"/api/elections/{b64(await town.open_for([MEMBER], title='keyed election', scheme='open'))}"

    async def new_meeting():
        return f"/api/meetings/{b64((await organiser.call_meeting('keyed meeting')).meeting)}"

    newcomers = [{"email": "new@example.org"}]
    strangers = [{"email": "other@example.org"}]
    title = {"title": "Other"}
    return [
        ("POST", "/api/elections", {"title": "keyed", "questions": [MOTION]}, title),
        ("PATCH", await new_draft(), {"title": "keyed and renamed"}, title),
        ("POST", f"{await new_draft()}/copy", {"title": "keyed copy"}, title),
        ("POST", f"{await new_draft()}/roll", {"voters": newcomers}, {"voters": strangers}),
        ("POST", f"{await new_draft()}/roll/changes", {"add": newcomers}, {"add": strangers}),
        ("POST", f"{await new_election()}/cancel", {"reason": "Rain"}, {"reason": "Snow"}),
        ("POST", "/api/meetings", {"title": "keyed call", "quorum": "1/4"}, {"quorum": "1/2"}),
        ("POST", f"{await new_meeting()}/items", {"title": "Report"}, title),
        ("POST", f"{await new_meeting()}/votes", {"questions": [MOTION]}, title),
    ]


async def make_keyed_requests(town, file):
    """Writes the requests and their answers into the file."""
    requests = []
    for number, (method, path, body, change) in enumerate(await planned_requests(town), 1):
        request = {"method": method, "path": path, "key": f"key-{number}", "body": body, "other_body": body | change}
        answer = await send(town, request, body)
        assert answer.status < 300, (method, path, answer.json)
        requests.append(request | {"status": answer.status, "answer": answer.json})
    file.write_text(json.dumps(requests))
