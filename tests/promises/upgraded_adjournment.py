"""What must hold after an upgrade for the meeting of `stored_adjournment.py`."""

import json

from ballot.ledger.format.base64url import b64
from tests.promises.archives import without_new_fields
from tests.promises.stored_adjournment import arrive, directions_held
from tests.promises.stored_directions import member_ids, vote_for_member
from tests.promises.upgraded_contests import winners
from tests.promises.upgraded_directions import BALLOTS, directed_answers
from tests.support.directions import asking, candidate_ids, contests
from tests.support.minutes import minutes_text
from tests.support.small_classes import open_by_name_if_exposed
from tests.support.town import refusal


async def directed_candidates(holder, meeting):
    """Returns the name that each member marked for the present wording of the only contest, by the member's id."""
    [office] = await contests(asking(holder.api), b64(meeting))
    names = {candidate: name for name, candidate in candidate_ids(office).items()}
    return {
        member: names[mark["candidate"]]
        for member, directions in (await directions_held(holder, meeting)).items()
        for answer in directions["contest_answers"]
        if (answer["contest"], answer["wording"]) == (office["id"], office["wording"])
        for mark in answer["marks"]
    }


async def end_adjourned_meeting(town, elections, holder, file):
    """Compares the meeting with its record, resumes it, and has the remaining ballots cast as directed."""
    organiser = town.organiser
    meeting = elections["adjourned meeting"]
    chair = organiser.chair(meeting)
    ids = await member_ids(town, meeting)
    stored = json.loads(file.read_text())
    for directions in stored["directions"].values():
        directions.pop("text", None)  # It only repeated the answers and `own_text`.
    today = {"directions": await directions_held(holder, meeting), "minutes": await chair.minutes()}
    assert without_new_fields(today, stored) == stored
    assert await refusal(arrive(holder, meeting)) == "MeetingAdjourned"

    await chair.resume()
    await arrive(holder, meeting)
    await open_by_name_if_exposed(organiser, elections["fence"])
    answers = await directed_answers(holder, meeting, elections["fence"])
    assert answers == {ids["early"]: "yes", ids["late"]: "no"}
    for member, answer in (answers | {ids["holder"]: "yes"}).items():
        await vote_for_member(town, holder, elections["fence"], member, BALLOTS[answer])
    await town.counted(elections["fence"])

    [question] = (await open_by_name_if_exposed(organiser, elections["chair"]))["questions"]
    names = await directed_candidates(holder, meeting)
    assert names == {ids["early"]: "Cy", ids["late"]: "Bo"}
    for member, name in (names | {ids["holder"]: "Ada"}).items():
        await vote_for_member(town, holder, elections["chair"], member, [question["options"].index(name)])
    await town.counted(elections["chair"])

    await chair.end()
    budget, fence, office = (await chair.minutes())["held"]
    assert [vote["results"]["outcome"][0]["verdict"] for vote in (budget, fence)] == ["carried", "not_carried"]
    assert winners(office["results"]) == [["Bo"]]
    assert [vote["by_proxy"] for vote in (budget, fence, office)] == [2] * 3
    text = await minutes_text(organiser, meeting)
    assert "Adjourned" in text and "Resumed" in text
