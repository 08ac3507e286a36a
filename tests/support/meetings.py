"""Requests in a meeting of the three voters in `drafting.py`."""

from tests.support.drafting import WEIGHTS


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
