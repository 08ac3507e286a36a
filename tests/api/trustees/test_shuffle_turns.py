"""Trustees who count at the same time take turns, and one who goes away does not stop the others."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_the_first_trustee_to_ask_gets_a_head_start_that_ends(town):
    election, (absent, *others) = await open_mixnet(town, ["ada@example.org"])

    async def wait_ms(account):
        return (await account.api.ask("POST", f"/api/elections/{b64(election)}/mixnet/turn", {})).json()["wait_ms"]

    async def is_due():
        return bool((await absent.status())["waiting_for"])

    assert await refusal(wait_ms(town.organiser_account)) == "NotInvited"
    assert await wait_ms(others[0].account) == 0, "no turn can be claimed before a shuffle is due"
    await town.organiser.close(election)
    await until(is_due)
    assert await wait_ms(absent.account) == 0 < await wait_ms(others[0].account)
    assert await wait_ms(absent.account) == 0
    assert (await count_mixnet(town, election, others))["tally"]
