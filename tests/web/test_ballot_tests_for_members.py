"""Ballots are tested on a server for members, also after a restore."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.coded import in_days
from tests.support.in_process import InProcessCluster
from tests.support.mix_town import open_mixnet
from tests.support.pages.ballot_tests import CHECKER_LINK, back_to_review, cast, check, fingerprint, review, take_test
from tests.support.pages.booth import sign_in
from tests.support.pages.phones import look
from tests.support.restoring import back_up_town, restore_town
from tests.support.town import running_town
from tests.web.shots import MISSING, PROGRAM, Pages, browser

pytestmark = [pytest.mark.cluster, pytest.mark.extended, pytest.mark.skipif(not PROGRAM, reason=MISSING)]


@pytest.fixture(scope="module")
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


@pytest.fixture
def pages(town):
    opened = browser()
    yield Pages(town, town.run(opened.__aenter__()))
    town.run(opened.__aexit__(None, None, None))


async def test_the_checker_asks_who_reads_and_shows_no_fingerprint_that_a_restore_has_lost(pages):
    town, email = pages.town, "member@example.org"
    election, _ = await open_mixnet(town, [email], n=1, closes_at=in_days(30).isoformat())
    backup = await back_up_town(town)
    async with pages.at(f"/vote/#{b64(election)}", "phone") as first:
        await sign_in(first, town, email)
        await review(first, "Apple")
        lost = await cast(first)
    await restore_town(town, backup)
    await town.organiser.resume(election)

    booth = f"/vote/#{b64(election)}"
    async with pages.at(booth, "phone") as phone, pages.at(booth, "phone") as checker:
        await checker.tap(CHECKER_LINK)
        await checker.wait_for_selector("h1:text-is('Check a ballot test') ~ .card #email")
        await look(checker, "test-members")
        await sign_in(checker, town, email)
        await checker.tap("text=Show my recorded fingerprint")
        await checker.wait_for_selector("text=No online ballot is recorded")
        await checker.tap("text=Check another test")
        await sign_in(phone, town, email)
        noted = await review(phone, "Banana")
        assert await check(checker, await take_test(phone)) == (["Banana"], noted)
        shown = await back_to_review(phone)
        await cast(phone)
        await checker.tap("text=Yes, both are right")
        await checker.tap("text=Show my recorded fingerprint")
        assert await fingerprint(checker) == shown != lost
