"""Casts votes through the API, and reads whom they seat."""

from tests.support.resending import final_answer
from tests.support.town import Town

QUESTION = {"text": "Who?", "method": "plurality", "options": ["Ada", "Grace"], "max_choices": 1}


async def outcome(town: Town, body: bytes, node: int) -> str:
    """What one node says to a raw cast: the refusal's name, or "recorded" or "known"."""
    told = await final_answer(town.ask, "POST", "/api/votes", body=body, node=node)
    return {201: "recorded", 200: "known"}.get(told.status) or str(told.json["refusal"])


def seated(results, question=0):
    return [seat["name"] for seat in results["decision"][question]["seats"]]


async def vote(town, election, voters, answers):
    for voter, answer in zip(voters, answers, strict=True):
        await town.vote(voter, await voter.fetch_election(election), answer)
