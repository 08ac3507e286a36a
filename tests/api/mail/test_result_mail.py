"""Voters who are invited are also mailed the result, unless the organiser wants to announce it herself."""

import pytest

from ballot.ledger.format.base64url import b64

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def ask(town, method, election, body=None):
    return (await town.organiser_account.api.ask(method, f"/api/elections/{b64(election)}/result-mail", body)).json()


@pytest.mark.parametrize(("is_invited", "is_declined"), [(True, False), (True, True), (False, False)])
async def test_the_result_follows_an_invitation_unless_it_was_turned_off_before(town, is_invited, is_declined):
    address = f"member{next(town.numbers)}@example.org"
    election = await town.open_for([address])
    if is_declined:
        await ask(town, "PUT", election, {"automatic": False})
    if is_invited:
        await town.organiser.mail(election, "invitation")
    await town.counted(election)
    await town.settled()
    assert len(town.letters(to=address, kind="result")) == (is_invited and not is_declined)


async def test_a_script_that_orders_the_result_itself_is_not_refused_and_mails_nobody_twice(town):
    address = f"member{next(town.numbers)}@example.org"
    election = await town.open_for([address])
    await town.organiser.mail(election, "invitation")
    await town.counted(election)
    for _ in range(2):
        await town.organiser.mail(election, "result")
        await town.settled()
    assert len(town.letters(to=address, kind="result")) == 1


@pytest.mark.parametrize("paper", [False, True])
async def test_a_count_that_waits_for_the_organiser_is_hers_to_announce_unless_it_waits_for_papers(town, paper):
    election = await town.open_for([f"member{next(town.numbers)}@example.org"], count_waits=True, paper=paper)
    await town.organiser.mail(election, "invitation")
    assert (await ask(town, "GET", election))["automatic"] == paper
