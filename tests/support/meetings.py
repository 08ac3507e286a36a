"""Requests in a meeting of the three voters in `drafting.py`."""

import json
import re

from tests.support.drafting import WEIGHTS
from tests.support.waiting import PATIENCE_S


def motion(text, **rules):
    return {"text": text, "method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": rules}


MOTION = motion("That the accounts be approved")


async def open_business(committee, meeting):
    return await committee.ask("GET", f"/meetings/{meeting}/open-business")


async def count_hands(vote, ballots):
    """Enters the hands of a closed vote, and returns the results. `ballots` has each voter's, by her weight."""
    voters = dict(zip(WEIGHTS, await vote.voter_ids(), strict=True))
    batches = [
        {
            "voters": [voters[weight]],
            "weight": weight,
            "group": "",
            "questions": [{"answers": [{"answer": answer, "ballots": 1}], "spoilt": 0} for answer in ballot],
        }
        for weight, ballot in ballots.items()
    ]
    await vote.post("/paper/ballots", batches=batches)
    return await vote.results()


async def first_event(town, meeting, name):
    """Returns what the meeting's stream first tells its chair under this name."""
    headers = {"Authorization": f"Bearer {town.organiser_account.api.bearer}"}
    received = b""
    async with town.line.stream(0, f"/api/meetings/{meeting}/events", headers, PATIENCE_S) as chunks:
        async for chunk in chunks:
            received += chunk
            if event := re.search(rf"^event: {name}\n(?:.+\n)*?data: (.*)\n".encode(), received, re.MULTILINE):
                return json.loads(event[1])
    raise AssertionError(f"the stream ended without {name}")
