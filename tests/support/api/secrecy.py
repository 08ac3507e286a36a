"""Reads the warnings about secrecy, and sets up meetings that cause them."""

from ballot.ledger.format.base64url import unb64
from ballot.voting.definitions.definition import decode_definition
from tests.support.api.hall import called, motion


async def warnings(town, election, **action):
    await town.all_applied()
    return causes((await town.organiser.secrecy(election, **action))["warnings"])


def causes(shown):
    return [(warning["cause"], warning["ballots"], warning["people"]) for warning in shown]


async def sitting(town, online, others=0, **settings):
    """A meeting with one vote, at which all are present. Only the first have an account."""
    chair, members = await called(town, online, **settings)
    if others:
        await town.organiser.upload_roll(chair.meeting, [f"hand{number}@example.org" for number in range(others)])
    first = await chair.add_vote(motion())
    await chair.begin()
    ids = {voter["email"]: unb64(voter["id"]) async for voter in town.organiser.voters(chair.meeting)}
    for voter in ids.values():
        await chair.mark(voter, present=True)
    return chair, first, [member.voter for member in members], ids


async def classes(town, election):
    definition = decode_definition(unb64((await town.organiser.election(election))["definition"]))
    return [(group, weight) for weight, group in definition.franchises()]
