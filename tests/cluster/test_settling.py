"""After `town.settled()`, a test can read what the nodes' jobs bring about, without waiting again."""

import pytest

pytestmark = pytest.mark.cluster


async def test_mail_and_count_are_done(town):
    voter = await town.voter()
    election = await town.opened([voter])
    await town.organiser.mail(election.id, "invitation")
    await town.vote(voter, election)
    await town.settled()
    kinds = ("invitation", "issued", "reminder")
    assert [len(town.letters(to=voter.account.email, kind=kind)) for kind in kinds] == [1, 1, 0]

    title = (await town.organiser.close(election.id))["title"]
    await town.settled()
    assert len((await town.organiser.results(election.id))["attestations"]) == 3
    assert len(town.letters(title, town.organiser_account.email, kind="counted")) == 1
