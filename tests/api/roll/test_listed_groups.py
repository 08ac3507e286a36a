"""Only the Python client of 0.3.0 is shown the listed groups of a merged election."""

import pytest

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.support.town import FRUIT

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

EARLIER, BROWSER = "Python/3.11 aiohttp/3.13.0", "Mozilla/5.0"


@pytest.mark.parametrize(
    ("opener", "query", "weight", "own", "on_paper"),
    [(EARLIER, "", 1, "A", "A"), (EARLIER, "", 2, "", "A"), (EARLIER, "?merge=1", 1, "", ""), (BROWSER, "", 1, "", "")],
)
async def test_the_group_that_an_earlier_client_is_shown(town, opener, query, weight, own, on_paper):
    organiser, voter = town.organiser_account, await town.account()
    election = await town.organiser.draft("Branches", [FRUIT], paper=True)
    others = [RollMember(name="Bo", group="B"), RollMember(name="Cy", group="B", weight=weight)]
    await town.organiser.upload_roll(election, [RollMember(email=voter.email, group="A"), *others])
    path = f"/api/elections/{b64(election)}"
    assert (await town.ask("POST", f"{path}/open{query}", organiser, {}, User_Agent=opener)).status == 200

    shown = (await town.ask("GET", path, voter, User_Agent=EARLIER)).json
    assert (shown["group"], shown["voters"][0]["group"]) == (own, own)
    assert (await town.ask("GET", path, voter, User_Agent=BROWSER)).json["group"] == ""
    tick = {"voters": [shown["voters"][0]["id"]]}
    ticked = (await town.ask("POST", f"{path}/paper/voters", organiser, tick, User_Agent=EARLIER)).json
    assert ticked["voters"][0]["group"] == on_paper
    assert (await town.organiser.paper(election))["voters"][0]["group"] == ""


async def test_its_count_keeps_the_totals_by_class(town):
    voter, election = await town.voter(), await town.organiser.draft("Branches", [FRUIT])
    members = [RollMember(email=voter.account.email, group="A"), RollMember(email="bo@example.org", group="B")]
    await town.organiser.upload_roll(election, members)
    path = f"/api/elections/{b64(election)}"
    await town.ask("POST", f"{path}/open", town.organiser_account, {}, User_Agent=EARLIER)
    await town.vote(voter, await voter.fetch_election(election))
    await town.counted(election)
    assert (await town.ask("GET", f"{path}/results", voter.account, User_Agent=EARLIER)).json["tally"][
        "registrars"
    ] == [1]
