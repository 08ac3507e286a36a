"""More for `stored.py`: elections and meetings that are between two votes, rounds or sittings.

All votes are by name, and the three voters have the weights 1, 2 and 4.
"""

import json

from ballot.ledger.format.base64url import unb64
from tests.promises.cases import FAR_AWAY
from tests.support.drafting import EMPLOYER, contest, employee
from tests.support.meetings import motion

MEMBERS = ("Ann", "John", "Eva", "Max")
CHAIR = contest("Chair", "Ada", "Bo", rules={"ties": "open"})
POSITIONS = [contest("Chair", nominations={}), contest("Treasurer", nominations={})]
TIE = {"Ada": 3, "Bo": 3}
LEAVER = {"name": "Zoe Quist", "email": "zoe@example.org"}


async def hold(vote, *totals):
    """Opens the vote, lets everybody vote, and returns the results."""
    await vote.open()
    return await vote.count(*totals)


async def _tie(cases):
    vote = await cases.committee.draft(MEMBERS, contests=[CHAIR])
    await hold(vote, TIE)
    return vote


async def begin_second_sitting(cases):
    """Carries the budget in the first sitting, and elects Bo in the second. The motion on the roof is still to come."""
    committee = cases.committee
    meeting = await committee.meeting(title="two sittings", quorum=3, needs_quorum=True, place="The hall")
    chair = cases.town.organiser.chair(unb64(meeting))
    budget = await committee.add_vote(meeting, questions=[motion("Approve the budget?")])
    office = await committee.add_vote(meeting, contests=[CHAIR])
    cases["second sitting"] = await committee.add_vote(meeting, questions=[motion("Mend the roof?")])
    await hold(budget, 5)
    await chair.adjourn()
    await chair.call_sitting(2, 2, place="The library")
    await chair.resume()
    for voter in await office.voter_ids():
        await chair.mark(unb64(voter), present=True)
    await hold(office, {"Ada": 3, "Bo": 4})
    record = {"meeting": await chair.show(), "minutes": await chair.minutes()}
    (cases.folder / "sittings.json").write_text(json.dumps(record))


async def tie_in_meeting(cases):
    """Drafts the runoff for Chair, while the Treasurer waits for it, and two auditors are unopposed."""
    committee = cases.committee
    meeting = await committee.meeting(MEMBERS, one_office=True)
    cases["tied chair"] = first = await committee.add_vote(meeting, contests=[CHAIR])
    cases["treasurer"] = await committee.add_vote(meeting, contests=[contest("Treasurer", "Ada", "Cy")])
    auditors = contest("Auditors", nominations={}, rules={"seats": 2})
    cases["auditors"] = await committee.add_vote(meeting, contests=[auditors])
    await cases["auditors"].nominate([["Ann", "John"]])
    await hold(first, TIE)
    cases["runoff"] = await first.make("/second-round")


async def annul_office(cases):
    """Annuls the vote that made John the Chair. He is also the only nominee for Treasurer."""
    meeting = await cases.committee.meeting(MEMBERS, one_office=True)
    chair, cases["after annulled office"] = [
        await cases.committee.add_vote(meeting, contests=[office]) for office in POSITIONS
    ]
    await chair.nominate([["Ann", "John"], ["John"]])
    await hold(chair, {"John": 7})
    cases["repeated office"] = await chair.make("/annul", reason="Too early.")


async def annul_emptied_runoff(cases):
    """Annuls a runoff from which Bo has withdrawn."""
    cases["before emptied runoff"] = first = await cases.committee.add_vote(
        await cases.committee.meeting(), contests=[CHAIR]
    )
    await hold(first, TIE)
    runoff = await first.make("/second-round")
    await runoff.open()
    await cases.town.organiser.withdraw_candidate(unb64(runoff.id), 0, "Bo")
    await runoff.post("/annul", reason="There is nothing left to decide.")


async def carry_amended_motion(cases):
    """Carries an amendment and its motion, in a meeting whose notes name a member who wants to be erased."""
    committee = cases.committee
    await cases.account("zoe")
    meeting = await committee.meeting()
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [LEAVER]})
    chair = cases.town.organiser.chair(unb64(meeting))
    await chair.write_notes(await chair.add_item("Report"), "Zoe Quist read it.")
    cases["amended motion"] = vote = await committee.add_vote(meeting, questions=[motion("Mend the roof?")])
    await hold(await committee.add_vote(meeting, questions=[motion("Use slate?")], amends=vote.id), 7)
    await hold(vote, 7)


async def withdraw_nominee(cases):
    """Opens a ballot of nominees, with a Yes/No vote on Eva, and withdraws Ann."""
    cases["withdrawn nominee"] = vote = await cases.committee.draft(MEMBERS, contests=POSITIONS)
    await vote.nominate([["Ann", "John", "Max"], ["Eva"]], "yes_no")
    await vote.open()
    await cases.town.organiser.withdraw_candidate(unb64(vote.id), 0, "Ann")


async def draft_correction_of_nominees(cases):
    vote = await cases.committee.draft(MEMBERS, contests=POSITIONS)
    await vote.nominate([["Ann", "John"], ["Eva"]], "yes_no")
    await vote.open()
    cases["drafted correction"] = await vote.make("/reissue", mail=False, send=False)


async def confirm_lone_nominee(cases):
    chair = contest("Chair", nominations={}, rules={"needs": ">=2/3"})
    cases["lone nominee"] = await cases.committee.draft(MEMBERS, contests=[chair])
    await cases["lone nominee"].nominate([["Ann"]], "yes_no")


async def leave_vacancy(cases):
    """Elects Ann and Eva to a board with a cap. Ann declines, and her seat needs a new vote."""
    board = contest("Board", nominations={"details": [EMPLOYER]}, rules={"seats": 2})
    cases["vacancy"] = vote = await cases.committee.draft(MEMBERS, contests=[board])
    await vote.nominate([[employee("Ann", "Acme"), employee("John", "Acme"), employee("Eva", "Brix")]])
    await hold(vote, {"Ann": 7, "John": 5, "Eva": 3})
    await vote.post("/rulings", question=0, kind="declined", candidates=["Ann"], reason="By letter.", new_vote=True)


async def count_with_empty_office(cases):
    offices = [CHAIR, contest("Auditor", unopposed=True)]
    cases["empty office"] = await cases.committee.draft(contests=offices)
    await hold(cases["empty office"], {"Ada": 7})


async def tie_twice(cases):
    """Ties a runoff again, after Max was taken off its roll."""
    cases["tied twice"] = first = await _tie(cases)
    runoff = await first.make("/second-round")
    [leaver] = [voter["id"] for voter in (await runoff.get("/roll"))["voters"] if voter["name"] == "Max"]
    await cases.committee.ask("DELETE", f"/elections/{runoff.id}/roll/{leaver}")
    await hold(runoff, TIE)


async def make_limited_key(cases):
    """Drafts a runoff, and makes a limited API key that may only reword it."""
    cases["limited key"] = await (await _tie(cases)).make("/second-round")
    key = await cases.committee.ask("POST", "/api-keys", {"name": "Job", "scope": "limited", "expires_at": FAR_AWAY})
    (cases.folder / "api-key").write_text(key["key"])


STEPS = (
    begin_second_sitting,
    tie_in_meeting,
    annul_office,
    annul_emptied_runoff,
    carry_amended_motion,
    withdraw_nominee,
    draft_correction_of_nominees,
    confirm_lone_nominee,
    leave_vacancy,
    count_with_empty_office,
    tie_twice,
    make_limited_key,
)
