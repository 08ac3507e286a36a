"""More for `stored.py`: an adjourned meeting, whose two absent members have directed their proxies.

The budget was carried before the adjournment. The motion on the fence and the election of the chair are still to come.
`early` sent her answers on paper, and `late` gave hers online.
"""

import json

from ballot.ledger.format.base64url import b64
from tests.promises.stored_directions import WEIGHTS, member_ids, vote_for_member
from tests.support.directions import answer_to, asking, contests, direct, marking, motions
from tests.support.meetings import motion

MOTIONS = ("budget", "fence")
CHAIR = {"text": "Chair", "method": "plurality", "candidates": [{"name": name} for name in ("Ada", "Bo", "Cy")]}


async def arrive(member, meeting):
    await member.api.ask("POST", f"/api/meetings/{b64(meeting)}/attendance", {"present": True})


async def directions_held(holder, meeting):
    """Returns the directions of each proxy, by its member's id."""
    proxies = (await asking(holder.api)("GET", f"/elections/{b64(meeting)}/proxy"))["proxies"]
    return {proxy["member"]["id"]: proxy["directions"] for proxy in proxies}


async def direct_proxies(town, meeting, ids, late):
    committee = asking(town.organiser_account.api)
    name = b64(meeting)
    await town.organiser.proxies(meeting).record(ids["early"], ids["holder"])
    await late.api.ask("POST", f"/api/elections/{name}/proxy", {"holder": ids["holder"]})
    budget, fence = await motions(committee, name)
    [office] = await contests(committee, name)
    answers = [answer_to(budget, "no"), answer_to(fence, "yes")]
    await direct(committee, name, ids["early"], answers, on_paper=True, contest_answers=[marking(office, "Cy")])
    answers = [answer_to(budget, "yes"), answer_to(fence, "no")]
    await direct(asking(late.api), name, ids["late"], answers, "Be brief.", contest_answers=[marking(office, "Bo")])


async def hold_adjourned_meeting(town, accounts, file):
    """Returns the ids of the meeting and of its votes. Writes the directions and the minutes so far into the file."""
    organiser = town.organiser
    _, holder, late = accounts
    chair = await organiser.call_meeting("adjourned meeting", quorum="1/2", proxies=2)
    await organiser.upload_roll(chair.meeting, {f"{name}@example.org": weight for name, weight in WEIGHTS.items()})
    ids = await member_ids(town, chair.meeting)
    votes = {title: await chair.add_vote({"questions": [motion(f"Approve the {title}?")]}) for title in MOTIONS}
    votes["chair"] = await chair.add_vote({"contests": [CHAIR]})
    await direct_proxies(town, chair.meeting, ids, late)

    await chair.begin()
    await arrive(holder, chair.meeting)
    await organiser.open(votes["budget"])
    for member, option in (("holder", 0), ("early", 1), ("late", 0)):
        await vote_for_member(town, holder, votes["budget"], ids[member], [option])
    await town.counted(votes["budget"])
    await town.attested(votes["budget"])
    await chair.adjourn()
    directions = await directions_held(holder, chair.meeting)
    file.write_text(json.dumps({"directions": directions, "minutes": await chair.minutes()}))
    return votes | {"adjourned meeting": chair.meeting}
