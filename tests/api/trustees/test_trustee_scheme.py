"""The ballot scheme follows the trustees, unless the organiser has stated one."""

import pytest

from tests.support.drafting import Vote, question, refused
from tests.support.meetings import MOTION

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TESS, KIM = {"email": "tess@example.org", "name": "Tess"}, {"email": "kim@example.org", "name": "Kim"}


async def drafted(committee, **fields):
    election = await committee.ask("POST", "/elections", {"title": "Vote", "questions": [MOTION]} | fields)
    return Vote(committee, election["id"])


async def scheme_of(vote):
    return (await vote.get())["scheme"]


async def test_the_mix_net_comes_with_the_first_trustee_and_goes_with_the_last(committee):
    vote = await drafted(committee)
    assert (await refused(vote.post("/trustees/invite", **TESS | {"name": " "}))).refusal == "BadDefinition"
    assert await scheme_of(vote) == "blind"
    for trustee in (TESS, KIM):
        await vote.post("/trustees/invite", **trustee)
        assert await scheme_of(vote) == "mixnet"
    assert (await vote.patch(scheme=None))["scheme"] == "mixnet"
    await vote.post("/trustees/withdraw", email=TESS["email"])
    assert await scheme_of(vote) == "mixnet"
    await vote.post("/trustees/withdraw", email=KIM["email"])
    assert await scheme_of(vote) == "blind"


async def test_an_invitation_that_is_sent_again_after_its_withdrawal_changes_no_scheme(committee):
    vote = await drafted(committee)
    api, path = committee.town.organiser_account.api, f"/api/elections/{vote.id}/trustees/invite"
    await api.ask("POST", path, TESS, idempotency_key="tess")
    await vote.post("/trustees/withdraw", email=TESS["email"])
    await api.ask("POST", path, TESS, idempotency_key="tess")
    assert await scheme_of(vote) == "blind"


async def test_a_stated_scheme_stays_also_in_a_copy_and_in_the_saved_file(committee):
    vote = await drafted(committee, scheme="blind")
    await vote.post("/trustees/invite", **TESS)
    assert await scheme_of(vote) == await scheme_of(await vote.make("/copy")) == "blind"
    assert (await vote.get("/file"))["scheme"] == "blind"
    assert "scheme" not in await (await drafted(committee)).get("/file")
    shuffled = await drafted(committee, scheme="mixnet")
    await shuffled.post("/trustees/invite", **TESS)
    await shuffled.post("/trustees/withdraw", email=TESS["email"])
    assert await scheme_of(shuffled) == "mixnet"


@pytest.mark.parametrize(
    "obstacle",
    [
        {"epochs": {"minutes": 10, "ballots": 20}},
        {"questions": [question(f"Seat {seat}", *(f"Name {n}" for n in range(60))) for seat in range(40)]},
    ],
)
async def test_the_invitation_asks_if_the_mix_net_cannot_serve_the_ballot(committee, obstacle):
    vote = await drafted(committee, **obstacle)
    refusal = await refused(vote.post("/trustees/invite", **TESS))
    assert (refusal.refusal, refusal.field) == ("BadDefinition", "/scheme")
    assert "the scheme blind" in refusal.detail
    assert (await vote.get())["trustees"] == []
    await vote.patch(scheme="blind")
    assert len((await vote.post("/trustees/invite", **TESS))["invited"]) == 1


async def test_trustees_shuffle_once_a_named_vote_becomes_secret(committee):
    vote = await drafted(committee, scheme="open")
    await vote.post("/trustees/invite", **TESS)
    assert await scheme_of(vote) == "open"
    assert (await vote.patch(named=False))["scheme"] == "mixnet"


async def test_a_meeting_of_named_votes_gets_the_mix_net_for_its_secret_ones(committee):
    meeting = await committee.plan_meeting()
    usual = await committee.add_vote(meeting, questions=[MOTION])
    secret = await committee.add_vote(meeting, questions=[MOTION], named=False)
    await Vote(committee, meeting).post("/trustees/invite", **TESS)
    assert [await scheme_of(usual), await scheme_of(secret)] == ["open", "mixnet"]
    await Vote(committee, meeting).post("/trustees/withdraw", email=TESS["email"])
    assert [await scheme_of(usual), await scheme_of(secret)] == ["open", "blind"]
