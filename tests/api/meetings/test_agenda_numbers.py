"""The agenda that the desk and the phones read has the numbers of the minutes."""

import json

import pytest

from tests.support.drafting import Vote
from tests.support.drafts.offices import motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_items_keep_their_numbers_whatever_is_dropped_added_or_repeated(committee):
    meeting = (await committee.ask("POST", "/meetings", {"title": "Meeting", "scheme": "open"}))["id"]
    path, member = f"/meetings/{meeting}", committee.voters[0]
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"email": member.email}]})

    async def numbers():
        await committee.town.caught_up()
        shown = json.loads((await member.api.ask("GET", f"/api{path}?votes=titles")).body)
        return [(item["number"], item["title"]) for item in shown["agenda"]["items"]]

    party, roof = [await committee.add_vote(meeting, **motion(text)) for text in ("Party", "Roof")]
    assert await numbers() == [(1, "Party"), (2, "Roof")]
    dues = await committee.add_vote(meeting, **motion("Dues"))
    await committee.ask("PUT", f"{path}/agenda", {"votes": [roof.id]})
    assert await numbers() == [(1, "Roof"), (2, "Party"), (3, "Dues")]
    await committee.ask("DELETE", f"/elections/{roof.id}")
    assert await numbers() == [(1, "Party"), (2, "Dues")]

    await committee.ask("POST", f"{path}/begin", {})
    [voter] = (await Vote(committee, meeting).get("/roll"))["voters"]
    await committee.ask("PUT", f"{path}/attendance/{voter['id']}", {"present": True})
    await committee.ask("DELETE", f"/elections/{party.id}")
    await committee.add_vote(meeting, amends=dues.id, **motion("Less"))
    await dues.open()
    await (await dues.make("/annul", reason="Guests voted.")).open()
    assert await numbers() == [(2, "Dues"), (2, "Dues"), (None, "Less")]
    assert '"2. Dues"' in json.dumps(await Vote(committee, meeting).get("/minutes"))
