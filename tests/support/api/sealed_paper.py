"""An election whose paper ballots need a second organiser."""

from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount

ROOF = Question("Mend the roof?", "motion", ["Yes", "No"], 1)


def papers(voters, yes, no):
    count = QuestionCount([AnswerCount([0], yes), AnswerCount([1], no)], 0)
    return [PaperBatch(sorted(voters), 1, "", [count])]


async def twelve_papers_are_in(town):
    """Returns a closed election, its second organiser, and its thirteen voters, of whom the last is not ticked off."""
    organiser, deputy = town.organiser, await town.account(password=True)
    election = await town.open_for([RollMember(number=str(number)) for number in range(13)], [ROOF], paper=True)
    await organiser.committee(election).appoint(deputy.email, "organiser")
    voters = [voter["id"] async for voter in organiser.voters(election)]
    await organiser.tick_paper_voters(election, list(map(unb64, voters[:12])))
    await organiser.close(election)
    await organiser.start_count(election)
    return election, deputy, voters
