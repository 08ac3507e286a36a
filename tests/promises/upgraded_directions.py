"""What must hold after an upgrade for the meeting of `stored_directions.py`."""

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored_directions import HOLDER_NAME, INSTRUCTIONS, WEIGHTS, member_ids, vote_for_member
from tests.support.directions import asking, motions
from tests.support.small_classes import open_by_name_if_exposed
from tests.support.town import refusal

BALLOTS = {"yes": [0], "no": [1]}


async def directed_answers(holder, meeting, vote):
    """Returns the answers that hold for the present wording of the vote's motion, by the member's id."""
    ask = asking(holder.api)
    [motion] = [motion for motion in await motions(ask, b64(meeting)) if motion["vote"] == b64(vote)]
    return {
        proxy["member"]["id"]: line["answer"]
        for proxy in (await ask("GET", f"/elections/{b64(meeting)}/proxy"))["proxies"]
        for line in proxy["directions"]["answers"]
        if (line["motion"], line["wording"]) == (motion["id"], motion["wording"])
    }


async def end_directed_meeting(town, elections, holder):
    organiser = town.organiser
    meeting = elections["directed meeting"]
    ids = await member_ids(town, meeting)
    form = await asking(holder.api)("GET", f"/elections/{b64(meeting)}/proxy")
    assert (form["named_holder"]["member"]["name"], form["named_holder"]["agreed"]) == (HOLDER_NAME, True)
    assert INSTRUCTIONS in [proxy["directions"]["own_text"] for proxy in form["proxies"]]
    assert (await organiser.election(elections["treasurer"]))["declared_at"]

    async def finish(vote, members):
        """Casts these members' ballots as directed, and otherwise for No. Then has the vote counted."""
        answers = await directed_answers(holder, meeting, vote)
        for member in members:
            await vote_for_member(town, holder, vote, ids[member], BALLOTS[answers.get(ids[member], "no")])
        await town.counted(vote)

    assert await directed_answers(holder, meeting, elections["roof"]) == {ids["early"]: "yes", ids["late"]: "no"}
    assert await refusal(vote_for_member(town, holder, elections["roof"], ids["early"], [1])) == "AlreadyIssued"
    await finish(elections["roof"], ["holder", "late"])
    for title in ("repeated fees", "garden"):
        await open_by_name_if_exposed(organiser, elections[title])
        await finish(elections[title], WEIGHTS)

    chair = organiser.chair(meeting)
    await chair.end()
    minutes = {unb64(vote["id"]): vote for vote in (await chair.minutes())["held"]}
    [office] = (await organiser.results(elections["treasurer"]))["unopposed"]
    assert [seat["name"] for seat in office["decision"]["seats"]] == ["Ada"]
    votes = [minutes[elections[title]] for title in ("accounts", "roof", "repeated fees", "garden")]
    counts = [vote["results"]["tally"]["questions"][0]["rounds"][0]["votes"] for vote in votes]
    assert [(count["0"], count["1"]) for count in counts] == [(5, 2), (2, 5), (4, 3), (0, 7)]
    assert [vote["results"]["outcome"][0]["verdict"] for vote in votes] == ["carried", "not_carried"] * 2
    assert [vote["by_proxy"] for vote in votes] == [2] * 4
