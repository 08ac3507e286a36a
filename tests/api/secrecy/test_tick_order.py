"""A published ballot does not show the order in which its voter ticked, whichever client sealed it."""

import asyncio
import json

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.choice import canonical_choice
from ballot.voting.counting import METHODS
from ballot.voting.definitions.question import Question
from tests.support import node
from tests.support.auditing import audited
from tests.support.links import mailed_link
from tests.support.mix_town import count_mixnet, open_mixnet

NAMES = [f"Person {number}" for number in range(12)]
QUESTIONS = [Question("Board", "approval", NAMES, 4, write_ins=2), Question("Chair", "irv", NAMES, 3)]


def test_both_languages_sort_ticks_alike_and_keep_a_ranking():
    answers, expected = [["zoe", 10, "al", 2], [10, 2, 1]], [[2, 10, "al", "zoe"], [10, 2, 1]]
    assert canonical_choice(QUESTIONS, answers) == expected
    assert node.evaluate(f"""
        import {{ withSortedTicks }} from "./web/lib/definitions/definition.mjs";
        const questions = [{{ method: "approval" }}, {{ method: "irv" }}];
        console.log(JSON.stringify(withSortedTicks(questions, {json.dumps(answers)})));""") == [expected]


def vote_in_javascript(town, link, election, answers, *, seals_first):
    cast = "await (await ballot.seal(id, answers)).cast()" if seals_first else "await ballot.vote(id, answers)"
    node.evaluate(f"""
        import {{ Ballot }} from "./web/protocol/client.mjs";
        const [url, link, id, answers] = {json.dumps([town.cluster.nodes[0].url, link, b64(election), answers])};
        const ballot = new Ballot(url);
        await ballot.signInWithLink(link);
        {cast};
        process.exit(0);""")


@pytest.mark.cluster
@pytest.mark.in_process
@pytest.mark.own_town
@pytest.mark.extended
async def test_each_scheme_publishes_sorted_ticks(town, monkeypatch):
    voter, expected = await town.voter(), []
    for scheme in ("blind", "open", "mixnet"):
        others = [f"{scheme}{number}@ticks.example" for number in range(2 if scheme == "mixnet" else 1)]
        roll = [voter.account.email, *others]
        if scheme == "mixnet":
            election, trustees = await open_mixnet(town, roll, QUESTIONS, 1, personal_links=True)
        else:
            election = await town.open_for(roll, QUESTIONS, scheme=scheme, personal_links=True)
        await town.organiser.mail(election, "invitation")
        opened = await voter.fetch_election(election)
        await voter.ask_credential(opened)
        voter.fill_in(opened, [[11, 0, 3], []])
        await town.cast(voter, opened)
        expected.append((0, 3, 11))
        for number, address in enumerate(others):
            link, answers = await mailed_link(town, election, address), [[10, 2, number], []]
            await asyncio.to_thread(vote_in_javascript, town, link, election, answers, seals_first=number > 0)
            expected.append((number, 2, 10))
        await (count_mixnet(town, election, trustees) if scheme == "mixnet" else town.counted(election))

    count, published = METHODS["approval"].count, []

    def noting_count(question, ballots, lot):
        ballots = list(ballots)
        published.extend(answer for answer, _ in ballots)
        return count(question, ballots, lot)

    export = await town.export()
    monkeypatch.setattr(METHODS["approval"], "count", noting_count)
    audited(export, genesis_hash=town.cluster.genesis.hash)
    assert set(published) == set(expected)
