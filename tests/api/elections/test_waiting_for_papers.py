"""With paper allowed, no count begins before the committee has entered the papers, or said that none came in."""

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support.drafting import contest, winners
from tests.support.town import FRUIT, refusal
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

ROLL = [RollMember(number=str(number)) for number in range(3)]


async def enter_late_papers(town, election):
    """Ticks everybody off after the close, and enters their ballots for the second option."""
    organiser = town.organiser
    voters = [voter["id"] async for voter in organiser.voters(election)]
    await organiser.tick_paper_voters(election, list(map(unb64, voters)))
    assert (await organiser.start_count(election))["count_waits_for"] == "paper"
    await organiser.enter_paper_ballots(
        election, [PaperBatch(voters, 1, "", [QuestionCount([AnswerCount([1], 3)], 0)])]
    )
    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    assert winners(await organiser.results(election)) == [[FRUIT.options[1]]]


@pytest.mark.parametrize(
    "fields",
    [
        {"questions": [FRUIT]},
        {"questions": [FRUIT], "count_waits": False, "scheme": "open"},
        {"questions": [], "contests": [contest("Fruit", *FRUIT.options)]},
    ],
)
async def test_papers_that_are_opened_after_the_close_count(town, fields):
    election = await town.open_for(ROLL, paper=True, **fields)
    await town.organiser.close(election)
    await town.settled()
    assert (await town.organiser.election(election))["count_waits_for"] == "organiser"
    await enter_late_papers(town, election)


async def test_a_retried_change_that_allows_paper_is_recognised(town):
    election = await town.organiser.draft("Fruit", [FRUIT])
    for _ in range(2):
        path = f"/api/elections/{b64(election)}"
        answer = await town.ask("PATCH", path, town.organiser_account, {"paper": True}, Idempotency_Key="paper")
        assert answer.json["count_waits"]


async def test_the_time_of_the_count_is_only_its_earliest(town, monkeypatch):
    counts_at = town.deadline()
    election, online = [
        await town.open_for(ROLL, paper=paper, counts_at=counts_at.isoformat()) for paper in (True, False)
    ]
    for closing in (election, online):
        assert (await town.organiser.close(closing))["count_waits_for"] == "time"
    assert await refusal(town.organiser.enter_paper_ballots(election, [])) == "CountWaits"

    await town.advance_clock(counts_at)
    monkeypatch.setattr("ballot.projections.elections.queries.system_time_us", lambda: counts_at.timestamp() * 10**6)
    await town.organiser.wait_for(online, ["tallied"], PATIENCE_S)
    assert (await town.organiser.election(election))["count_waits_for"] == "organiser"
    await enter_late_papers(town, election)
    assert (await town.organiser.election(election))["corrections"] == []
