"""A trustee is never told that another trustee's key file is hers, although the same passphrase opens it."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.stories.console import download
from tests.stories.people import press, says
from tests.support.drafting import Committee, Vote
from tests.support.pages.club import club as club
from tests.support.pages.keys import prepared_keys
from tests.support.pages.phones import motion, sign_in
from tests.support.pages.trustees import PASSPHRASE, open_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ANOTHER = "This is not your key for this election."


async def invite(town, election, scheme, *emails):
    await town.organiser.amend(election, {"scheme": scheme})
    for email in emails:
        await town.organiser.invite_trustee(election, email, email.partition("@")[0])
    await town.caught_up()


async def make_file(town, page, email, file):
    await sign_in(town, page, email)
    await page.fill("#passphrase", PASSPHRASE)
    await page.fill("#again", PASSPHRASE)
    await download(page, "Make my key", file)


@pytest.mark.parametrize("scheme", ["blind", "mixnet"])
async def test_the_first_test_takes_only_the_file_that_the_page_made(club, tmp_path, scheme):
    town, name = club.town, await club.draft("ada@example.org")
    tom, uma = f"tom@{scheme}.example", f"uma@{scheme}.example"
    await invite(town, unb64(name), scheme, tom, uma)
    async with club.at(f"/trustee/#{name}") as page:
        await make_file(town, page, uma, tmp_path / "uma")
    async with club.at(f"/trustee/#{name}", "phone") as page:
        await make_file(town, page, tom, tmp_path / "tom")
        await open_key(page, tmp_path / "uma", "Test my key")
        await says(page, ANOTHER)
        await open_key(page, tmp_path / "tom", "Test my key")
        await page.locator(".duties > .done").nth(1).wait_for()
    assert [trustee["status"] for trustee in (await town.organiser.election(unb64(name)))["trustees"]].count(
        "invited"
    ) == 1


async def test_in_a_meeting_the_keys_of_another_trustee_are_refused(pages, tmp_path):
    town, (tom, uma) = pages.town, ("tom@meeting.example", "uma@meeting.example")
    committee = await Committee.of(town, weights=(1, 1, 1))
    meeting = Vote(committee, await committee.plan_meeting())
    await invite(town, unb64(meeting.id), "blind", tom, uma)
    await committee.add_vote(meeting.id, **motion("Buy a boat?"))
    path = f"/trustee/#{meeting.id}"
    async with (
        pages.at(path, "phone", script=prepared_keys(9)) as hers,
        pages.at(path, "phone", script=prepared_keys(9)) as his,
    ):
        await make_file(town, hers, uma, tmp_path / "uma")
        await make_file(town, his, tom, tmp_path / "tom")
        await open_key(his, tmp_path / "uma", "Open my keys")
        await says(his, ANOTHER)

        await open_key(hers, tmp_path / "uma", "Open my keys")
        await press(hers, "Give each vote a key")
        await says(hers, "Keep this page open")
        await his.reload()
        await press(his, "I have a file already")
        await open_key(his, tmp_path / "uma", "Open my keys")
        await says(his, ANOTHER)
        await open_key(his, tmp_path / "tom", "Open my keys")
        await says(his, "Give each vote a key")
