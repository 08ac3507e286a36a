"""Times the open business of a large meeting, from its first item to its last.

    python -m bench.meeting.business

One node with two workers. The meeting has a quorum and one office each, and every member is present. A third of its
items are elections, a sixth have no vote, and the rest are motions, some with an amendment or an excluded member. The
chair always takes the first entry, by a show of hands. Each request for the list follows a change, as on the desk.
"""

import asyncio
import statistics
import time
from typing import Any

import click

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.local.cluster import Cluster
from bench import goals
from bench.report import Row, show
from tests.support.town import PUBLIC, Town

AT_ONCE = 20
COUNT_S = 120.0
Fields = dict[str, Any]


def motion(text: str) -> Fields:
    return {"questions": [{"text": text, "method": "motion", "options": ["Yes", "No"], "max_choices": 1}]}


def election(number: int) -> Fields:
    candidates = [{"name": f"Candidate {number} {letter}"} for letter in "ABC"]
    return {"contests": [{"text": f"Office {number}", "method": "plurality", "candidates": candidates}]}


class LargeMeeting:
    def __init__(self, town: Town, meeting: bytes) -> None:
        self._api = town.organiser_account.api
        self._organiser = town.organiser
        self._chair = town.organiser.chair(meeting)
        self._path = f"/api/meetings/{b64(meeting)}"

    async def prepare(self, members: int, items: int) -> None:
        meeting = self._chair.meeting
        roll = [RollMember(name=f"Member {number}", email=f"m{number}@example.org") for number in range(members)]
        await self._organiser.upload_roll(meeting, roll)
        voters = [unb64(voter["id"]) async for voter in self._organiser.voters(meeting)]
        vote = b""
        for number in range(items):
            if number % 6 == 0:
                await self._chair.add_item(f"Report {number}")
            elif number % 6 in (1, 2):
                await self._chair.add_vote(election(number))
            elif number % 6 == 4:
                await self._chair.add_vote(motion(f"Amendment {number}") | {"amends": b64(vote)})
            else:
                vote = await self._chair.add_vote(motion(f"Motion {number}"))
            if number % 12 == 5:
                await self._chair.exclude(vote, voters[0], "It is her contract.")
        await self._chair.begin()
        for start in range(0, members, AT_ONCE):
            await asyncio.gather(*(self._chair.mark(voter, present=True) for voter in voters[start : start + AT_ONCE]))

    async def hold(self) -> list[float]:
        """Takes every entry, and returns how many milliseconds each request for the list took."""
        times = []
        while True:
            began = time.perf_counter()
            entries = (await self._api.ask("GET", f"{self._path}/open-business")).json()["entries"]
            times.append(1000 * (time.perf_counter() - began))
            if not entries:
                return times
            await self._take(entries[0])

    async def _take(self, entry: Fields) -> None:
        path = f"/api/elections/{entry['vote']}"
        if entry["kind"] == "discuss":
            await self._api.ask("PUT", f"{self._path}/debate", {"item": entry["item"]})
        elif entry["kind"] == "reword":
            await self._api.ask("PATCH", path, motion("The motion as amended"))
        elif entry["kind"] == "vote":
            await self._api.ask("POST", f"{path}/open", {"by_hand": True})
        else:
            voters = (await self._api.ask("GET", f"{path}/paper")).json()["voters"]
            hands = {"answers": [{"answer": [0], "ballots": len(voters)}], "spoilt": 0}
            batch = {"voters": [voter["id"] for voter in voters], "weight": 1, "group": "", "questions": [hands]}
            await self._api.ask("POST", f"{path}/paper/ballots", {"batches": [batch]})
            await self._organiser.wait_for(unb64(entry["vote"]), ["tallied"], COUNT_S)


async def run(town: Town, members: int, items: int) -> list[float]:
    chair = await town.organiser.call_meeting("General meeting", quorum="1/4", one_office=True)
    meeting = LargeMeeting(town, chair.meeting)
    await meeting.prepare(members, items)
    return await meeting.hold()


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--members", default=1000, show_default=True, type=click.IntRange(2), help="How many are in the hall.")
@click.option("--items", default=30, show_default=True, type=click.IntRange(1), help="Items on the agenda.")
@goals.option
def main(members: int, items: int, check: bool) -> None:
    """Time the list of what is due in a meeting."""
    town = Town(Cluster.temporary(nodes=1, workers=2, settings=PUBLIC))
    try:
        town.start()
        times = town.run(run(town, members, items))
    finally:
        town.stop()
    row: Row = {"requests": len(times), "first, ms": times[0], "p50, ms": statistics.median(times)}
    show({f"open business, with {members} members and {items} items": [row | {"slowest, ms": max(times)}]})
    if check:
        goals.compare({f"open business at its slowest, ms, members: {members}": max(times)})


if __name__ == "__main__":
    main()
