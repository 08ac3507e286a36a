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
from ballot.reports.catalogue import catalogue
from ballot.reports.statements import statements_of
from ballot.reports.wording import lines_of
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision_types import Ruling
from tests.support.api.hands import MOTION, hold, meeting_of, vote_on
from tests.support.drafting import contest
from tests.support.minutes import minutes_text
from tests.support.statements import checked, ported
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]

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


async def streamed(town, chair, results):
    """The record that a phone makes of the newest vote, once the stream has caught up."""
    async with aclosing(listen(town.organiser_account.api, chair.meeting)) as events:
        async for name, vote in events:
            if name == "vote" and all(vote[field] == results[field] for field in ("decision", "annulled")):
                break
    return vote | {"questions": results["questions"], "tally": {"questions": vote["counts"]}, "in_meeting": True}


def without_figures(port):
    return [statement for statement in port["statements"] if statement["role"] != "figure"]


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
    chair = await meeting_of(town, rng.choices(weights, k=6), quorum=quorum, needs_quorum=False)
    held = {}
    phones = []
    for number in range(len(QUESTIONS)):
        vote = await settled(town, chair, rng, number, annuls=number == seed)
        held[vote] = await town.organiser.results(vote)
        phones.append(await streamed(town, chair, held[vote]))
    minutes = await minutes_text(town.organiser, chair.meeting)
    items = re.split(r"\n\d\. Question \d\n-+\n", minutes.partition("Place and date")[0])[1:]
    audited = {election.election: election for election in (await town.audit()).elections}
    check_page = checked(await town.export())

    for (vote, results), item, phone in zip(held.items(), items, ported(phones), strict=True):
        [statements] = results["statements"]
        assert phone["texts"]["en"] == [statement["text"] for statement in statements]
        assert lines_of(catalogue("en"), statements_of(audited[vote.hex()].result, 0)) == phone["texts"]["en"]
        assert without_figures(check_page[vote]) == without_figures(phone)
        mail = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/mail/preview?kind=result")
        audit = "\n".join(election_lines(audited[vote.hex()]))
        verdicts = [own["text"] for own in statements if own["role"] == "verdict" or own["topic"] == "lead"]
        reasons = [
            own["text"] for own in statements if own["role"] == "reason" and own["topic"] not in ("ruling", "history")
        ]
        if any(own["key"].startswith("charts.tie.lot") for own in statements):  # That sentence says it, with names.
            reasons = [reason for reason in reasons if reason != "A tie was decided by lot."]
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


async def outputs(town, chair, vote):
    """The text of every output about the meeting's newest vote."""
    results = await town.organiser.results(vote)
    mail = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/mail/preview?kind=result")
    [audited] = [election for election in (await town.audit()).elections if election.election == vote.hex()]
    pages = [*ported([await streamed(town, chair, results)]), checked(await town.export())[vote]]
    minutes = await minutes_text(town.organiser, chair.meeting)
    return [
        *(" ".join(page["texts"]["en"]) for page in pages),
        re.sub("<[^>]*>", "", pages[0]["card"]),
        mail.json()["text"],
        minutes,
        minutes.partition("Members who attended")[2],  # The items, without the list of decisions.
        "\n".join(election_lines(audited)),
        result_text(results),
        result_sheet(results).decode(),
    ]


@pytest.mark.parametrize("stands", [True, False])
async def test_a_repeated_motion_is_carried_as_amended_everywhere_unless_the_amendment_was_annulled(town, stands):
    """The two audits cannot read the earlier wording, so they only mention the amendment."""
    chair = await meeting_of(town, [1, 1, 1])
    fee = await chair.add_vote(vote_on("Raise the fee?"))
    amendment = await chair.add_vote(vote_on("Make it 60 euros", amends=b64(fee)))
    await hold(town, amendment, [0, 0, 1])
    if not stands:
        await chair.annul(amendment, "Out of order")
    await town.organiser.amend(fee, vote_on("Raise the fee to 60 euros?"))
    await hold(town, fee, [0, 1, 1])
    repeat = await chair.annul(fee, "Wrong year")
    await hold(town, repeat, [0, 0, 1])
    texts = await outputs(town, chair, repeat)
    assert sum("An amendment to this motion had been carried." in text for text in texts) == (2 if stands else 0)
    assert sum("Carried as amended." in text for text in texts) == (len(texts) - 2 if stands else 0)


@pytest.mark.parametrize(
    ("first_round", "sentence"), [([0, 0, 0, 1, 1, 2], "Ada withdrew."), ([0, 0, 0, 0, 1, 2], "Ada declined.")]
)
async def test_a_leader_who_leaves_before_the_runoff_declines_only_if_she_had_won(town, first_round, sentence):
    chair = await meeting_of(town, [1] * 6)
    vote = await chair.add_vote(vote_on("President", OFFICE | {"rules": {"needs": ">1/2"}}))
    await hold(town, vote, first_round)
    await town.organiser.make_ruling(vote, Ruling(0, "declined", ["Ada"]), "By letter")
    runoff = unb64((await town.organiser.second_round(vote))["id"])
    await hold(town, runoff, [0, 0, 0, 0, 1, 1])
    for text in await outputs(town, chair, runoff):
        assert set(re.findall(r"Ada (?:withdrew|declined)\.", text)) == {sentence}, text


async def assert_open_seats(town, chair, vote, count, *sentences):
    """Every output has these sentences, and none gives another number of open seats."""
    for text in await outputs(town, chair, vote):
        words = " ".join(text.split())
        assert [sentence for sentence in sentences if sentence not in words] == [], text
        assert set(re.findall(r"(\d+) seats? stays? open", words)) <= {str(count)}, text


@pytest.mark.parametrize(
    ("rule", "answers", "verdict"),
    [
        ("yes_no", [(0, 1)] * 3, "Bo is not elected."),
        ("ballot", [0, 0, 1], "Ada is elected. 2 seats stay open."),
    ],
)
async def test_every_output_has_the_positions_without_a_vote_and_no_wrong_number_of_seats(town, rule, answers, verdict):
    chair = await meeting_of(town, [1, 1, 1])
    committee = contest("Committee", "Ada", "Bo", rules={"seats": 3, "needs": ">1/2"}, if_unopposed=rule)
    auditor = contest("Auditor", "Jo", if_unopposed="elected")
    vote = await chair.add_vote({"title": "Elections", "contests": [committee, auditor]})
    await hold(town, vote, answers)
    positions = ["1 seat had no candidate, and stays open.", "Elected unopposed, without a vote: Jo."]
    await assert_open_seats(town, chair, vote, 2, verdict, *positions)


async def test_a_further_round_still_counts_the_seat_for_which_nobody_stood(town):
    chair = await meeting_of(town, [1, 1, 1])
    committee = contest("Committee", "Ada", "Bo", rules={"seats": 3, "needs": ">1/2"}, if_unopposed="ballot")
    vote = await chair.add_vote({"title": "Committee", "contests": [committee]})
    await hold(town, vote, [0, 0, 1])
    runoff = unb64((await town.organiser.second_round(vote))["id"])
    await hold(town, runoff, [0, 0, 0])
    await town.organiser.make_ruling(runoff, Ruling(0, "resigned", ["Bo"]), "By letter")
    await assert_open_seats(town, chair, runoff, 2, "Ada is elected. 2 seats stay open.")


async def test_a_member_without_a_question_gets_the_result_but_no_invitation(town):
    members = [RollMember(name=group, email=f"{group}@classes.example", group=group) for group in ("asked", "unasked")]
    election = await town.organiser.draft("Classes", [Question("Trip?", "motion", ["Yes", "No"], 1, groups=["asked"])])
    await town.organiser.upload_roll(election, members)
    await town.organiser.open(election)
    await town.organiser.mail(election, "invitation")
    await until(lambda: town.letters(to="asked@classes.example"))
    await town.organiser.close(election)
    assert (await town.attested(election))["accounting"]["roll"] == 1
    await town.organiser.mail(election, "result")
    await until(lambda: town.letters(to="unasked@classes.example"))
    [letter] = town.letters(to="unasked@classes.example")
    assert "Not carried." in letter.get_body(("plain",)).get_content()
