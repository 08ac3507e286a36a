"""A lone candidate and a concession, with weights, proxies, paper, voting codes and each scheme."""

import pytest

from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from ballot.voting.seating.decision_types import Ruling
from tests.support.coded import Coded
from tests.support.drafting import contest, refused, winners
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys
from tests.support.waiting import PATIENCE_S
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CONTESTS = [
    contest("Speakers", "Ada", "Bo", "Cy", rules={"seats": 2, "ties": "open", "seat_names": ["First", "Second"]}),
    *(
        contest(office, name, rules={"needs": ">=2/3"}, if_unopposed="yes_no")
        for office, name in (("Treasurer", "Di"), ("Auditor", "Ed"))
    ),
]
YES = [0]
NO = [1]
BALLOTS = [[[0, 1], YES, YES], [[0, 1], YES, NO], [[2], NO, NO]]
WEIGHTS = (7, 3, 2)
"""With these, Ed has more Yes than No, but not two thirds."""
CONCESSION = Ruling(0, "conceded", ["Ada"])


def on_paper(voters, weight, ballots):
    questions = []
    for answers in zip(*ballots, strict=True):
        distinct = map(list, sorted(set(map(tuple, answers))))
        questions.append(QuestionCount([AnswerCount(answer, answers.count(answer)) for answer in distinct], 0))
    return PaperBatch(sorted(map(b64, voters)), weight, "", questions)


async def check_concession(organiser, election):
    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    results = await organiser.make_ruling(election, CONCESSION, "She lets Bo go first.")
    assert {seat["name"]: seat["term"] for seat in results["decision"][0]["seats"]} == {"Bo": "First", "Ada": "Second"}
    assert winners(results)[1:] == [["Di"], []]
    assert results["next_round"] == []


async def enter_with_second_organiser(town, election, batches):
    deputy = await town.account(password=True)
    await town.organiser.committee(election).appoint(deputy.email, "organiser")
    entry = (await town.organiser.enter_paper_ballots(election, batches))["entered"]
    await town.caught_up(deputy)
    await Organiser(deputy.api).confirm_paper_ballots(election, unb64(entry["digest"]))


@pytest.mark.parametrize("is_sealed", [False, pytest.param(True, marks=pytest.mark.extended)])
@pytest.mark.parametrize("scheme", ["blind", "open", "mixnet"])
@pytest.mark.small_classes
async def test_weighted_votes_in_person_by_proxy_and_on_paper(town, scheme, is_sealed):
    organiser = town.organiser
    holder = await town.voter()
    election = await organiser.draft("Offices", [], contests=CONTESTS, scheme=scheme, proxies=1, paper=True)
    emails = [holder.account.email, "absent@example.org", "paper@example.org"]
    await organiser.upload_roll(election, dict(zip(emails, WEIGHTS, strict=True)))
    await organiser.proxies(election).record(emails[1], emails[0])
    ids = {voter["email"]: voter["id"] async for voter in organiser.voters(election)}
    trustees = await invite_trustees(town, election, 1) if scheme == "mixnet" else []
    if trustees:
        await make_keys(town, trustees)
    await organiser.open(election)
    for email, answers in zip(emails[:2], BALLOTS, strict=False):
        voter = Voter(holder.account, town.log(), MemoryStore(), quick_ballot_key, ids[email])
        opened = await voter.fetch_election(election)
        await voter.ask_credential(opened)
        voter.fill_in(opened, answers)
        await town.cast(voter, opened)
    in_hall = [unb64(ids[emails[2]])]
    await organiser.tick_paper_voters(election, in_hall)
    await organiser.close(election)
    await organiser.start_count(election)
    batches = [on_paper(in_hall, WEIGHTS[2], BALLOTS[2:])]
    if is_sealed:
        await enter_with_second_organiser(town, election, batches)
    else:
        await organiser.enter_paper_ballots(election, batches)
    if trustees:
        await count_mixnet(town, election, trustees)
    await check_concession(organiser, election)


async def test_with_voting_codes_a_concession_is_signed(town):
    coded = await Coded.drafted(town, paper=True)
    await coded.ask("PATCH", "", {"contests": CONTESTS})
    await coded.open()
    organiser = Organiser(town.organiser_account.api, coded.key)
    await organiser.tick_paper_voters(coded.id, coded.voters)
    await organiser.close(coded.id)
    await organiser.start_count(coded.id)
    await organiser.enter_paper_ballots(coded.id, [on_paper(coded.voters, 1, BALLOTS)])
    await organiser.wait_for(coded.id, ["tallied"], PATIENCE_S)
    assert (await refused(town.organiser.make_ruling(coded.id, CONCESSION, "Unsigned."))).refusal == "OrderMissing"
    await check_concession(organiser, coded.id)
