"""The elections that `stored_ballots.py` left waiting for somebody can be finished after an upgrade."""

import asyncio
from datetime import datetime

import pytest

from ballot.client.code_file import read_code_file
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.demo.trustees import make_key
from ballot.ledger.format.base64url import unb64
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.promises.archives import FORMATS_WITH_CASES, archive_name
from tests.promises.cases import stored_cases
from tests.promises.stored import vote_for_all, vote_with_code
from tests.promises.stored_ballots import (
    ADA,
    BO,
    REMINDER,
    SCHEMES,
    TRUSTEES,
    enrol_blind_trustee,
    mix_trustee,
    release_key,
)
from tests.support.drafting import winners
from tests.support.mix_town import count_mixnet
from tests.support.pausing import first_round
from tests.support.town import PASSWORD, refusal
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(scope="module", params=FORMATS_WITH_CASES, ids=archive_name)
def cases(request):
    with stored_cases(request.param, "ballots") as cases:
        yield cases


async def check_bo_wins(vote, votes):
    """Waits for the count, in which Ada and Bo must have these votes."""
    results = await vote.results()
    assert (first_round(results), winners(results)) == (votes, [["Bo"]])


async def test_a_weighted_secret_vote_keeps_its_weights(cases):
    vote = cases["weighted"]
    for name in ("holder", "late"):
        await cases.cast(name, vote, ADA)
    await vote.post("/close")
    await check_bo_wins(vote, [4, 5])


@pytest.mark.parametrize("scheme", SCHEMES)
async def test_a_sealed_ballot_is_cast(cases, scheme):
    title = f"sealed {scheme}"
    late = await cases.voter("late")
    election = await late.fetch_election(unb64(cases[title].id))
    await late.accept(election, (await cases.town.cast(late, election)).json())
    if scheme == "mixnet":
        await count_mixnet(cases.town, election.id, [await mix_trustee(cases, title, "tess")])
    else:
        await cases[title].post("/close")
    await check_bo_wins(cases[title], [0, 1])


async def test_a_draft_keeps_its_trustees_and_its_blind_signatures(cases):
    vote = cases["trustees"]
    await enrol_blind_trustee(cases, "trustees", "kim")
    assert (await vote.open())["scheme"] == "blind"
    await cases.cast("early", vote, BO)
    await vote.post("/close")
    for name in TRUSTEES:
        await release_key(cases, "trustees", name)
    await check_bo_wins(vote, [0, 1])


async def test_the_second_trustee_releases_her_key(cases):
    await release_key(cases, "one key", "kim")
    await check_bo_wins(cases["one key"], [0, 1])


async def test_a_key_ceremony_goes_on(cases):
    vote = cases["ceremony"]
    trustees = [await mix_trustee(cases, "ceremony", name) for name in TRUSTEES]
    await asyncio.wait_for(asyncio.gather(*map(make_key, trustees)), PATIENCE_S)
    await vote.open()
    await cases.cast("early", vote, BO)
    await count_mixnet(cases.town, unb64(vote.id), trustees)
    await check_bo_wins(vote, [0, 1])


async def test_papers_count_once_the_second_organiser_confirms_them(cases):
    election = unb64(cases["papers"].id)
    digest = unb64((await cases.town.organiser.paper(election))["entered"]["digest"])
    assert await refusal(cases.town.organiser.confirm_paper_ballots(election, digest))
    await Organiser((await cases.account("colleague")).api).confirm_paper_ballots(election, digest)
    await check_bo_wins(cases["papers"], [1, 2])


async def test_a_tick_for_paper_and_a_proxy_still_hold(cases):
    vote, organiser = cases["paper and proxy"], cases.town.organiser
    election = unb64(vote.id)
    assert await refusal(cases.cast("early", vote, ADA))
    await vote_for_all(cases.town, await cases.account("holder"), election, [BO])
    await organiser.close(election)
    await organiser.wait_for(election, ["published"], PATIENCE_S)
    early, _, _ = await vote.voter_ids()
    count = QuestionCount([AnswerCount([ADA], 1)], 0)
    await organiser.enter_paper_ballots(election, [PaperBatch([early], 1, "", [count])])
    await check_bo_wins(vote, [1, 2])


async def test_a_scheduled_vote_keeps_its_reminder_and_mails_its_result(cases):
    vote, organiser = cases["scheduled"], cases.town.organiser
    election = unb64(vote.id)
    [reminder] = (await organiser.reminders(election))["times"]
    assert datetime.fromisoformat(reminder) == REMINDER
    await organiser.back_to_draft(election)
    await organiser.open(election)
    await organiser.start(election)
    await cases.cast("early", vote, BO)
    await organiser.close(election)
    await check_bo_wins(vote, [0, 1])

    async def is_result_mailed():
        return any(count["kind"] == "result" for count in (await organiser.mailed(election))["counts"])

    await until(is_result_mailed)


async def test_a_code_file_opens_the_vote_that_it_prepared(cases):
    vote = cases["codes"]
    election = unb64(vote.id)
    keeper = CodeKeeper(Organiser(cases.town.organiser_account.api), read_code_file(cases.folder / "codes", PASSWORD))
    opening = await keeper.prepare_opening(await keeper.compare(election))
    await keeper.organiser.open(election, opening.eid)
    code, *_ = (await keeper.compare(election)).followed.codes.values()
    await vote_with_code(cases.town, code, election, [BO])
    await keeper.organiser.close(election)
    await check_bo_wins(vote, [0, 1])
