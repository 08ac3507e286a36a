"""A meeting that takes named votes by show of hands."""

from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount

MOTION = {"method": "motion", "options": ["Yes", "No"], "max_choices": 1}


async def meeting_of(town, weights, **details):
    """A meeting with named votes, at which everybody is present."""
    chair = await town.organiser.call_meeting("General meeting", scheme="open", **details)
    members = [
        RollMember(name=f"Owner {number}", email=f"owner{number}@house.example", weight=weight)
        for number, weight in enumerate(weights, 1)
    ]
    await town.organiser.upload_roll(chair.meeting, members)
    await chair.begin()
    for member in await roll_by_name(town, chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    return chair


async def roll_by_name(town, election):
    return sorted([voter async for voter in town.organiser.voters(election)], key=lambda voter: int(voter["name"][6:]))


def vote_on(text, question=MOTION, **more):
    return {"title": text, "questions": [question | {"text": text}], **more}


async def hold(town, vote, answers):
    """The members raise their hands, in the order of their names. For several questions, each has a tuple."""
    await town.organiser.open(vote)
    voters = await roll_by_name(town, vote)
    await town.organiser.tick_paper_voters(vote, [unb64(voter["id"]) for voter in voters])
    await town.organiser.close(vote)
    batches = []
    for voter, answer in zip(voters, answers, strict=True):
        options = answer if isinstance(answer, tuple) else (answer,)
        counts = [QuestionCount([AnswerCount([option], 1)], 0) for option in options]
        batches.append(PaperBatch([voter["id"]], voter["weight"], "", counts))
    await town.organiser.enter_paper_ballots(vote, batches)
    return await town.attested(vote)
