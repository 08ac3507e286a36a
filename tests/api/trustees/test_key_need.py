"""What the API says that a key or a code file is still needed for."""

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.voting import orders
from tests.support.api.hall import called, motion
from tests.support.coded import Coded
from tests.support.town import PATIENCE_S, Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def needed_for(town: Town, election: bytes, kind: str) -> str | None:
    await town.caught_up()
    purpose: str | None = (await town.organiser.key_need(election))[kind]["needed_for"]
    return purpose


async def test_a_code_file_is_kept_for_the_count_for_a_copy_and_for_a_further_round(town: Town) -> None:
    coded = await Coded.opened(town)
    assert await needed_for(town, coded.id, "code_file") == "count"
    assert await refusal(Organiser((await town.account()).api).key_need(coded.id)) == "NotAReader"
    copy = unb64((await town.organiser.copy(coded.id))["id"])
    await coded.act(orders.CLOSING, "/close", {})
    await town.organiser.wait_for(coded.id, ["tallied"], PATIENCE_S)
    assert await needed_for(town, coded.id, "code_file") == "other_vote"
    await town.organiser.cancel(copy)
    assert await needed_for(town, coded.id, "code_file") == "further_round", "nobody voted, so the seat is open"


async def test_a_vote_that_was_never_held_keeps_no_key_beyond_its_meeting(town: Town) -> None:
    chair, _ = await called(town, 1)
    await chair.add_vote(motion())
    await chair.begin()
    assert await needed_for(town, chair.meeting, "trustee_key") == "meeting"
    await chair.end()
    assert await needed_for(town, chair.meeting, "trustee_key") is None
