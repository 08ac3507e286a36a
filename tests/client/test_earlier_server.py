"""The client still works with a server of 0.3.0, which refuses parameters that it does not know."""

from ballot.client.api import Refused, Reply
from ballot.client.organiser import Organiser


class EarlierApi:
    def __init__(self):
        self.asked = []

    async def ask(self, method, path, fields, **more):
        self.asked.append((path.rpartition("/")[2], fields))
        if "merge" in path:
            raise Refused(400, "BadParameter", "Object contains unknown field `merge`")
        return Reply(200, 1, b'{"status": "open"}')


async def test_an_election_opens_without_merging_its_classes():
    organiser = Organiser(api := EarlierApi())
    assert await organiser.open(bytes(16), version=3) == {"status": "open"}
    await organiser.prepare_opening(bytes(16), merge=True)
    assert api.asked == [
        ("open?merge=1", {"version": 3}),
        ("open", {"version": 3}),
        ("opening?merge=1", {}),
        ("opening", {}),
    ]
