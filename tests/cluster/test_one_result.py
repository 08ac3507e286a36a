"""Generated meetings with shares, hands, rounds, rulings and annulments: every output states the same result."""

import random
import re
from contextlib import aclosing

import pytest

from ballot.client.committee import Committee
from ballot.client.live import listen
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.people.agenda import meeting_text
from ballot.people.results import result_sheet, result_text
from ballot.replay.audit.show import election_lines
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from ballot.voting.seating.decision_types import Ruling
from tests.support.minutes import minutes_text
from tests.support.statements import ported
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MOTION = {"method": "motion", "options": ["Yes", "No"], "max_choices": 1}
OFFICE = {"method": "plurality", "options": ["Ada", "Bo", "Cy"], "max_choices": 1}
QUESTIONS = [
    MOTION | {"rules": {"needs": ">=2/3", "quorum": 4}},
    MOTION | {"rules": {"min_yes": 6, "of": "roll"}},
    MOTION | {"rules": {"conditions": [{"needs": ">1/2", "of": "roll"}, {"needs": ">1/2", "by": "heads"}]}},
    OFFICE | {"rules": {"needs": ">=9/10"}},
    OFFICE | {"options": ["Ada", "Bo", "None of these"], "rules": {"none_of_these": 2}},
    OFFICE | {"method": "approval", "rules": {"seats": 2, "things": True}},
    OFFICE | {"method": "irv", "rules": {"ties": "decide"}},
]


async def meeting_of(town, weights, **details):
    """A meeting with named votes, at which everybody is present."""
    chair = await town.organiser.call_meeting("General meeting", scheme="open", **details)
    members = [
        RollMember(name=f"Owner {number}", email=f"owner{number}@house.example", weight=weight)
        for number, weight in enumerate(weights, 1)
    ]
    await town.organiser.upload_roll(chair.meeting, members)
    await chair.begin()
    for member in await roll_by_name(town, chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    return chair


async def roll_by_name(town, election):
    return sorted([voter async for voter in town.organiser.voters(election)], key=lambda voter: int(voter["name"][6:]))


def vote_on(text, question=MOTION, **more):
    return {"title": text, "questions": [question | {"text": text}], **more}


async def hold(town, vote, answers):
    """The members raise their hands, in the order of their names."""
    await town.organiser.open(vote)
    voters = await roll_by_name(town, vote)
    await town.organiser.tick_paper_voters(vote, [unb64(voter["id"]) for voter in voters])
    await town.organiser.close(vote)
    batches = [
        PaperBatch([voter["id"]], voter["weight"], "", [QuestionCount([AnswerCount([answer], 1)], 0)])
        for voter, answer in zip(voters, answers, strict=True)
    ]
    await town.organiser.enter_paper_ballots(vote, batches)
    return await town.attested(vote)


async def streamed(town, chair, results):
    """The record that a phone makes of the newest vote, once the stream has caught up."""
    async with aclosing(listen(town.organiser_account.api, chair.meeting)) as events:
        async for name, vote in events:
            if name == "vote" and all(vote[field] == results[field] for field in ("decision", "annulled")):
                break
    return vote | {"questions": results["questions"], "tally": {"questions": vote["counts"]}, "in_meeting": True}


async def settled(town, chair, rng, number, *, annuls):
    """Holds a vote and whatever follows from it, and returns its last round."""
    question = QUESTIONS[number]
    vote = await chair.add_vote(vote_on(f"Question {number}", question))
    [decision] = (await hold(town, vote, rng.choices(range(len(question["options"])), k=6)))["decision"]
    if annuls:
        await chair.annul(vote, "Wrong year")
    elif decision["verdict"] == "no_majority":
        vote = unb64((await town.organiser.second_round(vote))["id"])
        await hold(town, vote, rng.choices([0, 1], k=6))
    elif tie := decision["tie"]:
        await town.organiser.make_ruling(vote, Ruling(0, "tie", tie["candidates"], tie["candidates"][:1]), "By lot")
    elif question["method"] == "irv":
        await town.organiser.make_ruling(vote, Ruling(0, "declined", [decision["seats"][0]["name"]]), "By letter")
    return vote


@pytest.mark.parametrize(("seed", "weights", "quorum"), [(0, [1], 4), (5, [1, 2, 45], 7)])
async def test_every_output_has_the_same_verdict_and_reasons(town, seed, weights, quorum):
    rng = random.Random(seed)
    chair = await meeting_of(town, rng.choices(weights, k=6), quorum=quorum)
    held = {}
    phones = []
    for number in range(len(QUESTIONS)):
        vote = await settled(town, chair, rng, number, annuls=number == seed)
        held[vote] = await town.organiser.results(vote)
        phones.append(await streamed(town, chair, held[vote]))
    minutes = await minutes_text(town.organiser, chair.meeting)
    items = re.split(r"\n\d\. Question \d\n-+\n", minutes.partition("Place and date")[0])[1:]
    audited = {election.election: election for election in (await town.audit()).elections}

    for (vote, results), item, phone in zip(held.items(), items, ported(phones), strict=True):
        [statements] = results["statements"]
        assert phone["texts"]["en"] == [statement["text"] for statement in statements]
        mail = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/mail/preview?kind=result")
        audit = "\n".join(election_lines(audited[vote.hex()]))
        verdicts = [own["text"] for own in statements if own["role"] == "verdict" or own["topic"] == "lead"]
        reasons = [
            own["text"] for own in statements if own["role"] == "reason" and own["topic"] not in ("ruling", "history")
        ]
        for text in (mail.json()["text"], item, audit, result_text(results), result_sheet(results).decode()):
            assert any(verdict in text for verdict in verdicts), text
            assert [reason for reason in reasons if reason not in text] == [], text
            assert ("did not make up a quorum" in text) == (quorum > 6 and not results["annulled"])
            assert ("Annulled." in text) == bool(results["annulled"])
    assert f"annulled   Question {seed} (6 of 6 voted)" in meeting_text(await chair.show())
    assert "4. Question 3: second round" in minutes and "\n4.1" not in minutes


async def test_a_corrected_motion_whose_amendment_was_lost_is_simply_carried(town):
    chair = await meeting_of(town, [1, 1, 1])
    fee = await chair.add_vote(vote_on("40 euros a yaer"))
    await hold(town, await chair.add_vote(vote_on("Make it 60 euros", amends=b64(fee))), [1, 1, 0])
    await town.organiser.amend(fee, vote_on("40 euros a year"))
    await hold(town, fee, [0, 0, 1])
    minutes = await minutes_text(town.organiser, chair.meeting)
    assert "Carried." in minutes and "as amended" not in minutes and "yaer" in minutes
    german = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(fee)}/results?language=de")
    assert german.json()["statements"][0][0]["text"] == "Angenommen."


async def test_a_hand_over_after_the_count_leaves_the_minutes_as_they_were_signed(town):
    voter = await town.voter()
    election = await town.draft([voter])
    await town.organiser.open(election)
    await town.organiser.close(election)
    await town.attested(election)
    signed = await minutes_text(town.organiser, election)
    successor = await town.account()
    await Committee((await town.admin()).api, election).hand_over(successor.email)
    await town.all_applied()
    shown = await Organiser(successor.api).election(election)
    assert "handed_over" in [correction["kind"] for correction in shown["corrections"]]
    assert await minutes_text(Organiser(successor.api), election) == signed


async def test_an_annulment_outdates_the_result_that_was_mailed(town):
    chair = await meeting_of(town, [1, 1, 1])
    vote = await chair.add_vote(vote_on("Raise the fee?"))
    await hold(town, vote, [0, 0, 1])
    await town.organiser.mail(vote, "result")
    await until(
        lambda: any(
            "Carried." in mail.get_body(("plain",)).get_content() for mail in town.letters(to="owner1@house.example")
        )
    )
    await chair.annul(vote, "Wrong year")
    mail = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/mail/preview?kind=result")
    assert "The result has changed" in mail.json()["text"] and "Annulled." in mail.json()["text"]
