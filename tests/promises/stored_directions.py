"""More for `stored.py`: a meeting in session, whose named holder has two directed proxies.

Its treasurer was declared elected, and the accounts were approved by a show of hands. The vote on the roof is open, and
has one member's ballot. The vote on the fees was annulled, and its repeat waits. The motion on the garden was reworded
after the members had answered it.
"""

from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from tests.support.directions import answer_to, asking, direct, motions
from tests.support.meetings import motion
from tests.support.waiting import PATIENCE_S

WEIGHTS = {"holder": 1, "early": 2, "late": 4}
MOTIONS = ("accounts", "roof", "fees", "garden")
ANSWERS = {"early": ("no", "yes", "no", "yes"), "late": ("yes", "no", "yes", "yes")}
"""`early` sent hers on paper, and `late` gave hers online."""
INSTRUCTIONS = "Ask about the gutters."
HOLDER_NAME = "Holly Holder"
TREASURER = {"text": "Treasurer", "method": "plurality", "candidates": [{"name": "Ada"}], "unopposed": True}


async def member_ids(town, meeting):
    """Returns the ids on the roll, by the first part of each address."""
    return {line["email"].partition("@")[0]: line["id"] async for line in town.organiser.voters(meeting)}


async def vote_for_member(town, holder, vote, member, answer):
    store = MemoryStore()
    voter = Voter(holder, town.log(store=store), store, member=member)
    await town.vote(voter, await voter.fetch_election(vote), answer)


async def give_proxies(town, meeting, ids, holder, late):
    committee = asking(town.organiser_account.api)
    name = b64(meeting)
    await committee("PUT", f"/meetings/{name}/proxy-holder", {"member": ids["holder"]})
    await holder.api.ask("POST", f"/api/meetings/{name}/proxy-holder/agreement", {"name": HOLDER_NAME})
    await town.organiser.proxies(meeting).record(ids["early"], ids["holder"])
    await late.api.ask("POST", f"/api/elections/{name}/proxy", {"holder": ids["holder"]})
    agenda = await motions(committee, name)
    forms = {member: list(map(answer_to, agenda, answers)) for member, answers in ANSWERS.items()}
    await direct(committee, name, ids["early"], forms["early"], on_paper=True)
    await direct(asking(late.api), name, ids["late"], forms["late"], INSTRUCTIONS)


async def approve_by_hand(town, vote, ids):
    committee = asking(town.organiser_account.api)
    batches = [
        {
            "voters": [ids[member]],
            "weight": WEIGHTS[member],
            "group": "",
            "questions": [{"answers": [{"answer": [option], "ballots": 1}], "spoilt": 0}],
        }
        for member, option in (("holder", 0), ("early", 1), ("late", 0))
    ]
    await committee("POST", f"/elections/{b64(vote)}/open", {"by_hand": True})
    await committee("POST", f"/elections/{b64(vote)}/paper/ballots", {"batches": batches})
    await town.organiser.wait_for(vote, ["tallied"], PATIENCE_S)


async def hold_directed_meeting(town, accounts):
    """Returns the ids of the meeting and of its votes."""
    organiser = town.organiser
    _, holder, late = accounts
    chair = await organiser.call_meeting("directed meeting", quorum="1/2", proxies=2)
    await organiser.upload_roll(chair.meeting, {f"{name}@example.org": weight for name, weight in WEIGHTS.items()})
    ids = await member_ids(town, chair.meeting)
    treasurer = await chair.add_vote({"contests": [TREASURER]})
    votes = {title: await chair.add_vote({"questions": [motion(f"Approve the {title}?")]}) for title in MOTIONS}
    await give_proxies(town, chair.meeting, ids, holder, late)

    await chair.begin()
    await holder.api.ask("POST", f"/api/meetings/{b64(chair.meeting)}/attendance", {"present": True})
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(treasurer)}/declare", {})
    await approve_by_hand(town, votes["accounts"], ids)
    await organiser.open(votes["fees"])
    repeat = await chair.annul(votes["fees"], "It was opened too early.")
    await organiser.amend(votes["garden"], {"questions": [motion("Approve the garden, with a pond?")]})
    await organiser.open(votes["roof"])
    await vote_for_member(town, holder, votes["roof"], ids["early"], [0])
    return votes | {"directed meeting": chair.meeting, "treasurer": treasurer, "repeated fees": repeat}
