"""More for `stored_host.py`: limits that were edited by hand, corrected votes, and a meeting with an erased member."""

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored import MOTION
from tests.promises.stored_contests import MEMBERS, Society, call_for_nominations, limit, plurality

ERASED = "leaver@example.org"
ACME = {"name": "Employer: Acme", "candidates": ["Emil Muller", "Finn Dahl"], "at_most": 1}
EDITED_LIMITS = {
    "limit widened": [ACME, {"name": "Employer: Brix", "candidates": ["Finn Dahl", "Gus Lind"], "at_most": 1}],
    "limit raised": [ACME | {"at_most": 2}],
}


async def edit_limits(society):
    for title, edited in EDITED_LIMITS.items():
        election = await call_for_nominations(society, title, "elected", fill=True)
        [board] = (await society.organiser.election(election))["questions"]
        board["rules"]["limits"] = edited
        await society.organiser.amend(election, {"questions": [board]})


async def correct_votes(society):
    """One correction was sent and has a ballot. The other is still a draft."""
    board = plurality("Board", "Ada Bo Cy", seats=2, limits=[limit("Acme", "Ada Bo", at_most=1)])
    for title, send in (("corrected", True), ("correction drafted", False)):
        original = await society.organiser.draft(f"before {title}", [board])
        society.elections[f"before {title}"] = original
        await society.organiser.upload_roll(original, dict(zip(MEMBERS, (5, 3, 2), strict=False)))
        await society.organiser.open(original)
        await society.vote(original, MEMBERS[0], [[2]])
        correction = {"title": title, "reason": "A typo.", "send": send}
        answer = await society.club.admin.ask("POST", f"/api/elections/{b64(original)}/reissue", correction)
        society.elections[title] = unb64(answer.json()["id"])
    await society.vote(society.elections["corrected"], MEMBERS[0], [[0]])


async def hold_meeting_and_erase(society):
    organiser = society.organiser
    chair = await organiser.call_meeting("meeting", place="The hall")
    society.elections["meeting"] = chair.meeting
    await organiser.upload_roll(chair.meeting, [MEMBERS[0], ERASED])
    report = await chair.add_item("Report")
    vote = await chair.add_vote(MOTION)
    await chair.begin()
    await chair.write_notes(report, f"Apologies came from {ERASED}.")
    member = await society.account(MEMBERS[0])
    await member.api.ask("POST", f"/api/meetings/{b64(chair.meeting)}/attendance", {"present": True})
    await organiser.open(vote)
    await society.vote(vote, MEMBERS[0], [[0]])
    await society.club.count(vote)
    await chair.end()
    await society.club.admin.ask("POST", f"/api/users/{b64((await society.account(ERASED)).id)}/erase", {})


async def hold_corrections(club):
    """Returns the elections' ids and questions by title."""
    society = Society(club)
    await edit_limits(society)
    await correct_votes(society)
    await hold_meeting_and_erase(society)
    shown = {title: await club.organiser.election(election) for title, election in society.elections.items()}
    return {title: {"id": election["id"], "questions": election["questions"]} for title, election in shown.items()}
