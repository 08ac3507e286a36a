"""Times at both ends of the calendar."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.nominating import Society

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TOO_LATE = "9999-12-31T23:59:59-12:00"


@pytest.mark.parametrize("time", [TOO_LATE, "9999-12-31T23:59:59Z", "0001-01-01T00:00:00+14:00"])
async def test_no_time_makes_a_request_fail(town, time):
    society = await Society().begin(town, {"title": "Chair"}, fields={"time_zone": "Asia/Tokyo"})
    draft = f"/api/elections/{society.id}"
    call = f"/api/nominations/{society.id}"
    opened = f"/api/elections/{b64(await town.open_for(['ada@example.org'], scheme='open'))}"
    requests = [
        ("POST", f"{draft}/mail/preview", {"kind": "dates", "closes_at": time}),
        ("PUT", call, society.call | {"closes_at": time}),
        ("PUT", call, society.call | {"opens_at": time, "closes_at": "2099-01-01T00:00:00Z"}),
        ("POST", f"{draft}/mail/preview", {"kind": "nominations"}),
        ("POST", f"{opened}/mail/preview", {"reissue": {"closes_at": time}}),
        ("PUT", f"{draft}/retention", {"until": time}),
        ("POST", f"{draft}/reminders", {"times": [time]}),
        ("POST", "/api/meetings", {"title": "Assembly", "opens_at": time}),
        *(("PATCH", draft, {field: time}) for field in ("opens_at", "closes_at", "counts_at")),
    ]
    fields = []
    for method, path, body in requests:
        answer = await town.ask(method, path, town.organiser_account, body)
        assert answer.status in (200, 201, 400, 422), (path, body)
        fields.append(answer.json.get("field"))
    if time == TOO_LATE:
        assert fields[:3] == ["closes_at", "closes_at", "opens_at"]
