"""From the count to the decision on a real node: recounts in each scheme, rulings, further rounds and a quorum."""

from dataclasses import asdict

import msgspec
import pytest

from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from ballot.people.results import result_text
from ballot.voting.definitions.definition import Question, decode_definition
from ballot.voting.seating.decision import Ruling
from tests.support.api.votes import seated, vote
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.pages.record import vote as vote_on_all
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

ADA_DECLINES = Ruling(0, "declined", ["Ada"])


async def assert_the_audit_agrees(town, election, results):
    report = await town.audit()
    [audited] = [own.decision for own in report.elections if own.election == election.hex()]
    assert report.findings == []
    for derived, shown in zip(msgspec.to_builtins(audited), results["decision"], strict=True):
        assert derived | {"rounds": len(derived["rounds"])} == shown | {"rounds": len(shown["rounds"])}


@pytest.mark.parametrize("scheme", ["blind", "open", "mixnet"])
@pytest.mark.small_classes
async def test_a_winner_declines_and_the_ballots_are_counted_again(town, scheme):
    voters = [await town.voter() for _ in range(2)]
    roll = {voter.account.email: weight for voter, weight in zip(voters, (3, 2), strict=True)}
    question, organiser = Question("Chair?", "irv", ["Ada", "Bo", "Cy"], 3), town.organiser
    if scheme == "mixnet":
        election, trustees = await open_mixnet(town, roll, [question], n=1)
    else:
        election = await town.open_for(roll, [question], scheme=scheme)
    await vote(town, election, voters, ([0, 2], [1]))
    assert await refusal(organiser.make_ruling(election, ADA_DECLINES, "Too early.")) == "NotCounted"
    await (count_mixnet(town, election, trustees) if scheme == "mixnet" else town.counted(election))
    counted = await organiser.results(election)
    assert (seated(counted), seated(await organiser.preview_ruling(election, ADA_DECLINES))) == (["Ada"], ["Cy"])

    ruled = await organiser.make_ruling(election, ADA_DECLINES, "She moves abroad.")
    assert (seated(ruled), ruled["decision"][0]["by_ruling"], ruled["tally"]) == (["Cy"], True, counted["tally"])
    await assert_the_audit_agrees(town, election, ruled)
    assert "Chair? Cy is elected." in result_text(ruled)
    restored = await organiser.take_ruling_back(election, 1, "She stays after all.")
    assert restored["decision"] == counted["decision"]
    assert [(ruling["reason"], ruling["taken_back"]["reason"]) for ruling in restored["rulings"]] == [
        ("She moves abroad.", "She stays after all.")
    ]


async def test_a_tie_goes_to_a_second_round_whose_winner_makes_way_for_a_new_vote(town):
    voters, organiser = [await town.voter() for _ in range(2)], town.organiser
    rules = {"seats": 2, "ties": "open", "terms": ["2 years", "1 year"]}
    question = Question("Board?", "approval", ["Ada", "Bo", "Cy"], 2, rules)
    first = await town.open_for([voter.account.email for voter in voters], [question], scheme="open")
    assert decode_definition(unb64((await organiser.election(first))["definition"])).decision_rules
    await vote(town, first, voters, ([0, 1], [0, 2]))
    await town.counted(first)
    assert await refusal(organiser.make_ruling(first, Ruling(0, "tie", ["Bo", "Cy"], ["Bo"]), "A coin.")) == "BadRuling"

    async def hold_next(earlier, answer, **plan):
        later = unb64((await organiser.second_round(earlier, **plan))["id"])
        options = (await organiser.open(later))["questions"][0]["options"]
        await town.caught_up()
        await vote(town, later, voters[:1], [[options.index(answer)]])
        await town.counted(later)
        return later

    second = await hold_next(first, "Cy")
    assert "ElectionAmended" not in [act["kind"] for act in (await organiser.committee(second).acts())["acts"]]
    assert seated(await organiser.results(first)) == seated(await organiser.results(second)) == ["Ada", "Cy"]
    await organiser.make_ruling(second, Ruling(0, "declined", ["Cy"], new_vote=True), "No time.")
    third = await hold_next(second, "Di", nominated=[{"name": "Di"}], field="all", needs="> 50%")
    assert (await organiser.election(third))["title"].endswith(": round 3")
    results = await organiser.results(first)
    [decision] = results["decision"]
    assert not any(seat["replaces"] for seat in decision["seats"])
    assert [(seat["name"], seat["term"], seat["round"]) for seat in decision["seats"]] == [
        ("Ada", "2 years", 1),
        ("Di", "1 year", 3),
    ]
    assert [link["election"] for link in decision["rounds"]] == [b64(first), b64(second), b64(third)]
    assert [ruling["election"] for ruling in results["rulings"]] == [b64(second)]
    await assert_the_audit_agrees(town, first, results)

    path, account = f"/api/elections/{b64(first)}/rulings", town.organiser_account
    body = asdict(Ruling(0, "resigned", ["Ada"])) | {"reason": "Illness."}
    once, again = [await town.ask("POST", path, account, body, Idempotency_Key="resigns") for _ in range(2)]
    assert seated(once.json) == seated(again.json) == ["Di"] and len(again.json["rulings"]) == 2
    back = {"number": 1, "reason": "She recovered.", "decision_version": results["decision_version"]}
    assert await refusal(account.api.ask("POST", f"{path}/take-back", back)) == "DecisionChanged"
    for wrong in (Ruling(0, "resigned", ["Ada"]), Ruling(0, "accepted", ["Cy"]), Ruling(1, "declined", ["Bo"])):
        assert await refusal(organiser.make_ruling(first, wrong, "Wrong.")) == "BadRuling"


async def test_in_a_meeting_a_casting_vote_decides_and_a_lost_quorum_decides_nothing(town):
    chair = await town.organiser.call_meeting("Assembly", scheme="open", quorum=">1/2", needs_quorum=True)
    members = [await town.voter() for _ in range(3)]
    await town.organiser.upload_roll(chair.meeting, [member.account.email for member in members])
    motion = {
        "text": "Dues?",
        "method": "motion",
        "options": ["Yes", "No"],
        "max_choices": 1,
        "rules": {"ties": "decide"},
    }
    early, tied = [await chair.add_vote({"questions": [motion]}) for _ in range(2)]
    await chair.begin()

    async def hold(election, present):
        await town.caught_up()
        await Attendee(present[-1], chair.meeting).arrive()
        await town.caught_up(present[-1].account)
        await town.organiser.open(election)
        await town.caught_up()
        await vote(town, election, present, [[0], [1]][: len(present)])
        await town.counted(election)
        results = await town.organiser.results(election)
        return results["outcome"][0]["verdict"], results["decision"][0]["verdict"]

    assert await hold(early, members[:1]) == ("carried", "no_quorum")
    assert await hold(tied, members[:2]) == ("tied", "tied")
    await chair.end()
    results = await town.organiser.make_ruling(tied, Ruling(0, "tie", ["Yes", "No"], ["Yes"]), "The casting vote.")
    assert results["decision"][0]["verdict"] == "carried"
    await assert_the_audit_agrees(town, tied, results)


async def test_a_further_round_continues_the_open_one_of_two_questions_with_the_same_text(town):
    voters, organiser = [await town.voter() for _ in range(2)], town.organiser
    question = Question("Auditor?", "plurality", ["Ada", "Bo", "Cy"], 1, {"ties": "open"})
    first = await town.open_for([voter.account.email for voter in voters], [question, question])
    for voter, second_choice in zip(voters, (1, 2), strict=True):
        await vote_on_all(town, voter, first, [[0], [second_choice]])
    await town.counted(first)
    second = unb64((await organiser.second_round(first))["id"])
    await organiser.open(second)
    await town.caught_up()
    await vote(town, second, voters[:1], [[1]])
    await town.counted(second)
    results = await organiser.results(first)
    assert (seated(results, 0), seated(results, 1)) == (["Ada"], ["Cy"])
    await assert_the_audit_agrees(town, first, results)
