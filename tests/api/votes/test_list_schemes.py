"""Lists and cumulative votes in each ballot scheme, with the longest answers that a ballot can have."""

import msgspec
import pytest

from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import unb64
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support import node
from tests.support.auditing import audited
from tests.support.drafting import winners
from tests.support.minutes import minutes_text
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys
from tests.support.waiting import PATIENCE_S
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]

PEOPLE = [f"Person {number}" for number in range(190)]
LISTS = [{"name": f"List {number}", "candidates": PEOPLE[19 * number : 19 * number + 19]} for number in range(10)]
BY_LISTS = {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant", "seats": 2}
QUESTIONS = [
    Question("Board", "cumulative", PEOPLE, 100, {"seats": 2}),
    Question("Council", "closed_list", PEOPLE, 1, BY_LISTS),
    Question("Parliament", "open_list", PEOPLE, 100, BY_LISTS | {"per_candidate": 60}),
    Question("Senate", "open_list", PEOPLE, 1, BY_LISTS | {"list_votes": True}),
]
LONGEST = [[189] * 100, [199], [188] * 40 + [189] * 60, [199]]
BY_PROXY = [[0, 0, 1], [190], [], [5]]
ON_PAPER = [[1, 1, 1], [], [0, 0], [5]]
WEIGHTS = (7, 4, 2)
WINNERS = [[189, 1], [0, 171], [189, 188], [5, 171]]


async def hold_vote(town, scheme):
    organiser = town.organiser
    holder = await town.voter()
    election = await organiser.draft("Lists", QUESTIONS, scheme=scheme, proxies=1, paper=True)
    emails = [holder.account.email, "absent@example.org", "paper@example.org"]
    await organiser.upload_roll(election, dict(zip(emails, WEIGHTS, strict=True)))
    await organiser.proxies(election).record(emails[1], emails[0])
    ids = {voter["email"]: voter["id"] async for voter in organiser.voters(election)}
    trustees = await invite_trustees(town, election, 1) if scheme == "mixnet" else []
    if trustees:
        await make_keys(town, trustees)
    await organiser.open(election)
    for email, answers in zip(emails, (LONGEST, BY_PROXY), strict=False):
        voter = Voter(holder.account, town.log(), MemoryStore(), quick_ballot_key, ids[email])
        opened = await voter.fetch_election(election)
        await voter.ask_credential(opened)
        voter.fill_in(opened, answers)
        await town.cast(voter, opened)
    await organiser.tick_paper_voters(election, [unb64(ids[emails[2]])])
    await organiser.close(election)
    await organiser.start_count(election)
    counts = [QuestionCount([AnswerCount(answer, 1)], 0) for answer in ON_PAPER]
    await organiser.enter_paper_ballots(election, [PaperBatch([ids[emails[2]]], WEIGHTS[2], "", counts)])
    if trustees:
        await count_mixnet(town, election, trustees)
    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    return election


@pytest.mark.small_classes
async def test_each_scheme_takes_the_longest_answers_and_both_audits_agree_with_the_server(town):
    elections = {scheme: await hold_vote(town, scheme) for scheme in ("blind", "mixnet", "open")}
    export = await town.export()
    genesis = town.cluster.genesis.hash
    with node.running_verifier() as verify:
        reports = [
            msgspec.to_builtins(audited(export, genesis_hash=genesis), enc_hook=repr),
            verify(export, genesis, ()),
        ]
    assert [report["findings"] for report in reports] == [[], []]
    for election in elections.values():
        results = await town.organiser.results(election)
        assert winners(results) == [[PEOPLE[person] for person in people] for people in WINNERS]
        assert results["tally"]["questions"][0]["rounds"][0]["votes"]["189"] == 700
        for report in reports:
            [audit] = [entry for entry in report["elections"] if entry["election"] == election.hex()]
            for audited_decision, decision in zip(audit["decision"], results["decision"], strict=True):
                assert audited_decision["seats"] == decision["seats"]
                assert audited_decision.get("lists") == decision.get("lists")

    minutes = " ".join((await minutes_text(town.organiser, elections["open"])).split())
    assert "Person 0 \N{MULTIPLICATION SIGN}2, Person 1" in minutes
