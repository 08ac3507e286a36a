"""What organisers are told about mail: without asking, and before they have any voters."""

import pytest

from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client.trustee import Trustee
from tests.support.mail import text_of
from tests.support.mix_town import invite_trustees
from tests.support.town import FRUIT, PATIENCE_S, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def mailed(town: Town, subject: str) -> str:
    """The text of the only such mail, once the organiser has it."""
    await until(lambda: bool(town.letters(subject)))
    [letter] = town.letters(subject)
    assert letter["To"] == town.organiser_account.email
    return text_of(letter)


async def test_the_organiser_hears_once_that_all_trustees_are_ready(town: Town) -> None:
    election = await town.organiser.draft("Two keys", [FRUIT])
    trustees = [Trustee(await town.account(), town.log(), rsa.generate(3072)) for _ in range(2)]
    for trustee, name in zip(trustees, ("Tess", "Tom"), strict=True):
        await town.invite_blind_trustee(election, trustee.account.email, name)
    await town.caught_up()
    for trustee in trustees:
        assert not town.letters("The trustees are ready: Two keys")
        await trustee.enrol(await trustee.invitation(election))
    assert f"/manage/#{b64(election)}" in await mailed(town, "The trustees are ready: Two keys")


async def remind(town: Town, election: bytes) -> None:
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/trustees/remind", {})


async def reminds_only(town: Town, election: bytes, subject: str, done: str, late: str) -> None:
    """Both addresses get the mail once by itself. The reminder goes to the one that is `late`."""
    await until(lambda: all(town.letters(subject, to=address) for address in (done, late)), 60)
    await remind(town, election)
    await until(lambda: len(town.letters(subject, to=late)) == 2)
    await town.settled()
    assert len(town.letters(subject, to=done)) == 1


async def test_only_the_trustee_whose_key_is_missing_is_reminded(town: Town) -> None:
    election = await town.organiser.draft("Late key", [FRUIT])
    await town.organiser.upload_roll(election, ["absent@example.org"])
    tess, tom = [Trustee(await town.account(), town.log(), rsa.generate(3072)) for _ in range(2)]
    for trustee, name in ((tess, "Tess"), (tom, "Tom")):
        await town.invite_blind_trustee(election, trustee.account.email, name)
        await trustee.enrol(await trustee.invitation(election))
    await town.organiser.open(election)
    assert await refusal(remind(town, election)) == "NotPublished"
    await town.organiser.close(election)
    await town.organiser.wait_for(election, ["published"], PATIENCE_S)
    await until(lambda: bool(town.letters("Your key is needed: Late key", to=tess.account.email)), 60)
    await tess.release(await tess.board(election))
    await reminds_only(town, election, "Your key is needed: Late key", tess.account.email, tom.account.email)


async def test_in_a_mix_net_the_trustee_who_has_not_enrolled_is_reminded(town: Town) -> None:
    election = await town.organiser.draft("Late trustee", [FRUIT], scheme="mixnet")
    ada, zoe = await invite_trustees(town, election, 2)
    await ada.enrol()
    await reminds_only(town, election, "to be a trustee: Late trustee", ada.account.email, zoe.account.email)


async def test_the_organiser_hears_the_result(town: Town) -> None:
    voter = await town.voter()
    election = await town.open_for([voter.account.email], title="One vote")
    await town.vote(voter, await voter.fetch_election(election), [1])
    await town.counted(election)
    assert "Banana is elected." in await mailed(town, "The count is finished: One vote")


async def test_a_draft_without_voters_has_a_forecast(town: Town) -> None:
    path = f"/api/elections/{b64(await town.draft([]))}/mail/forecast"
    assert (await town.organiser_account.api.ask("GET", path)).json()["mails"] == 0
