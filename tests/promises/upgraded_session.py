"""What must hold after an upgrade for the elections of `stored_session.py`."""

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored_contests import Society
from tests.promises.stored_session import (
    BRANDING,
    ERASED_VOTERS,
    HOLDER,
    INSTRUCTIONS,
    SECOND,
    THIRD,
    vote_with_proxies,
)
from tests.promises.upgraded_contests import winners
from tests.support.small_classes import open_by_name_if_exposed


async def end_session(club, kept):
    society = Society(club)
    elections = {title: unb64(election) for title, election in kept.items()}
    await end_meeting(society, elections)

    roll = [voter async for voter in club.organiser.voters(elections["erased list"])]
    assert [address for address in ERASED_VOTERS if address in str(roll)] == []
    concluded = await club.organiser.election(elections["concluded"])
    assert (concluded["concluded"], concluded["archived"]) == (True, True)
    assert [position["names"] for position in concluded["unopposed"]] == [["Ada"]]
    assert (await club.admin.ask("GET", "/api/branding")).json()["name"] == BRANDING["name"]


async def end_meeting(society, elections):
    organiser = society.organiser
    holder = await society.account(HOLDER)
    [proxy] = (await holder.api.ask("GET", f"/api/elections/{b64(elections['session'])}/proxy")).json()["proxies"]
    assert proxy["instructions"] == INSTRUCTIONS

    runoff = unb64((await organiser.second_round(elections["first round"]))["id"])
    for election, options in ((runoff, ["Ada", "Bo"]), (elections["motion"], ["Yes", "No"])):
        [question] = (await open_by_name_if_exposed(organiser, election))["questions"]
        assert question["options"] == options
        for address, option in ((SECOND, 0), (HOLDER, 1), (THIRD, 1)):
            await vote_with_proxies(society, election, address, option)
        await society.club.count(election)
    assert winners(await organiser.results(elections["first round"])) == [["Bo"]]

    chair = organiser.chair(elections["session"])
    await chair.end()
    votes = (await chair.minutes())["held"]
    assert [vote["by_proxy"] for vote in votes] == [1, 1, 1]
    assert votes[-1]["results"]["outcome"][0]["verdict"] == "not_carried"
