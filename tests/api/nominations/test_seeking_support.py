"""A nominee who lacks supporters: her mails, and who can use her link."""

import re

import pytest

from tests.support.mail import text_of
from tests.support.nominating import NAMES, Society
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADA, BO, CY, DI = NAMES


@pytest.mark.parametrize(("meeting", "on_paper"), [(False, False), (True, True)])
async def test_she_gets_the_link_for_supporters_and_hears_once_that_they_were_too_few(town, meeting, on_paper):
    society = await Society().begin(town, {"title": "Chair"}, meeting=meeting, supporters=2)

    def mails(name, words):
        return [text for text in map(text_of, town.letters(to=society.emails[name])) if words in text]

    if on_paper:
        await society.enter(ADA)
    else:
        await society.nominations("PUT", "/own", {"name": ADA, "position": 0}, await society.account(ADA))
    await until(lambda: mails(ADA, "it has 0 of 2"))
    [nomination] = re.findall(rf"/nominate/#{society.id}/for=(\S+)", *mails(ADA, "it has 0 of 2"))
    await society.nominations("PUT", f"/own/{nomination}/support", {}, await society.account(BO))
    await society.nominate(CY, supporters=[BO, DI])
    await society.confirm()
    await until(lambda: mails(ADA, "(1 of 2), so it is not on the ballot"))
    await society.confirm()
    await society.enter(DI)  # This mail follows any that the second confirmation caused.
    await until(lambda: mails(DI, "from paper"))
    assert [len(mails(name, "not on the ballot")) for name in (ADA, BO, CY)] == [1, 0, 0]


@pytest.mark.parametrize("begins_with", ["consent", "proposal", "paper"])
async def test_the_log_does_not_give_her_link_away(town, begins_with):
    society = await Society().begin(town, {"title": "Chair"}, supporters=2)
    if begins_with == "proposal":
        await society.nominations("POST", "/proposals", {"nominee": ADA}, await society.account(CY))
    if begins_with == "paper":
        await society.enter(ADA)
    else:
        await society.nominations("PUT", "/own", {"name": ADA}, await society.account(ADA))
    bo = await society.account(BO)

    async def names_shown(link):
        shown = await society.nominations("GET", f"/own?shared={link}", None, bo)
        return [nomination["name"] for nomination in shown["nominations"]]

    async def steps():
        path = f"/api/ledger/events?election={society.id}&kind=NominationChanged"
        return (await society.ask("GET", path, None, bo))["events"]

    await until(steps)
    for event in await steps():
        assert await names_shown(event["fields"]["command"]) == []
    assert await names_shown((await society.entry(ADA))["id"]) == [ADA]
