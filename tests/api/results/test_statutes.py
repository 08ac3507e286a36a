"""Four rule books on a real node. Both audits and the downloaded ballots must give the node's decision."""

import json

import msgspec
import pytest
from click.testing import CliRunner

from ballot.client.api import Refused
from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.replay.count.cli import count_command
from ballot.voting.definitions.definition import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from ballot.voting.seating.decision import Ruling
from tests.support import node
from tests.support.api.roll import enrolled
from tests.support.api.votes import seated, vote
from tests.support.auditing import audited
from tests.support.conditions import HOUSES, NO, OWNERS, YES, motion, office
from tests.support.minutes import minutes_text
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.pages.record import vote as vote_on_all
from tests.support.town import PATIENCE_S, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]


@pytest.fixture
def checked(town, tmp_path):
    """The results of an election, once everybody agrees on its decisions."""

    def core(decisions):
        return [(decision["verdict"], decision["seats"]) for decision in decisions]

    async def recounted(election, question):
        path = f"/api/elections/{b64(election)}/ballot-file?question={question}&form=json"
        (file := tmp_path / "ballots.json").write_bytes((await town.ask("GET", path, town.organiser_account)).body)
        return json.loads(CliRunner().invoke(count_command, [str(file), "--json"]).stdout)

    async def check(election):
        results, export, genesis = (
            await town.organiser.results(election),
            await town.export(),
            town.cluster.genesis.hash,
        )
        with node.running_verifier() as verify:
            reports = [
                msgspec.to_builtins(audited(export, genesis_hash=genesis), enc_hook=repr),
                verify(export, genesis, ()),
            ]
        for report in reports:
            [decisions] = [own["decision"] for own in report["elections"] if own["election"] == election.hex()]
            assert (report["findings"], core(decisions)) == ([], core(results["decision"]))
        counts = [await recounted(election, question) for question in range(len(results["decision"]))]
        assert core(count["decision"] for count in counts) == core(results["decision"])
        assert [count["result"] for count in counts] == results["tally"]["questions"]
        return results

    return check


async def next_round(town, first):
    later = unb64((await town.organiser.second_round(first))["id"])
    [question] = (await town.organiser.open(later))["questions"]
    await town.caught_up()
    return later, question


async def close_with_paper(town, election, member, answer):
    """This member votes on paper, or by hand."""
    [listed] = [voter async for voter in town.organiser.voters(election) if voter["email"] == member.email]
    await town.organiser.tick_paper_voters(election, [unb64(listed["id"])])
    if (await town.organiser.close(election))["count_waits"]:
        await town.organiser.start_count(election)
    batch = PaperBatch([listed["id"]], member.weight, member.group, [QuestionCount([AnswerCount(answer, 1)], 0)])
    await town.organiser.enter_paper_ballots(election, [batch])
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)


@pytest.mark.small_classes
async def test_a_unions_vice_president_is_struck_from_the_later_count(town, checked):
    voters, roll = await enrolled(town, [(4, ""), (3, ""), (2, "")])
    offices = [
        Question("Vice-president", "irv", ["Ada", "Dev"], 2),
        Question("Equality seat", "irv", ["Ada", "Bo", "Cy"], 3),
    ]
    election = await town.open_for(roll, offices, one_office=True)
    for voter, ranking in zip(voters, ([1], [0, 2], [2, 1]), strict=True):
        await vote_on_all(town, voter, election, [[0], ranking])
    await town.counted(election)
    results = await checked(election)
    assert (seated(results, 0), seated(results, 1)) == (["Ada"], ["Cy"])
    assert results["decision"][1]["recounts"][-1]["result"]["rounds"][-1]["votes"] == {"1": 4, "2": 5}


async def test_co_owners_need_most_heads_and_two_thirds_of_the_shares_or_vote_again_at_a_lower_bar(town, checked):
    voters, roll = await enrolled(town, [(shares, "") for shares in (350, 350, 100, 100, 100)])
    chair = await town.organiser.call_meeting("Co-owners", scheme="open")
    await town.organiser.upload_roll(chair.meeting, roll)
    of_all = [condition | {"of": "members"} for condition in OWNERS]
    question = motion(conditions=of_all, further_rounds=[{"needs": ">1/2", "of": "members"}])
    roof, lift = [await chair.add_vote({"questions": [msgspec.to_builtins(question)]}) for _ in range(2)]
    await chair.begin()
    await town.caught_up()
    for voter in voters[:4]:
        await Attendee(voter, chair.meeting).arrive()
        await town.caught_up(voter.account)

    async def hold(election, answers):
        """The first owner raises a hand for Yes."""
        await town.organiser.open(election)
        await town.caught_up()
        await vote(town, election, voters[1:4], answers)
        await close_with_paper(town, election, roll[0], YES)
        return (await town.organiser.results(election))["decision"][0]["verdict"]

    assert await hold(roof, [YES, YES, NO]) == "carried"
    assert await hold(lift, [NO, YES, YES]) == "not_carried"
    assert await hold(unb64((await town.organiser.second_round(lift))["id"]), [NO, YES, YES]) == "carried"
    await chair.end()
    assert (await checked(lift))["decision"][0]["verdict"] == "carried"
    minutes = " ".join((await minutes_text(town.organiser, chair.meeting)).split())
    assert "(by shares). Yes 550 · No 350 · Abstain 0. Needed: 667 of 1,000. Not met." in minutes


async def test_a_senates_executive_settles_the_tie_for_a_place_in_the_runoff(town, checked):
    voters, roll = await enrolled(town, [(3, ""), (2, ""), (2, "")])
    first = await town.open_for(
        roll, [office(needs=">1/2", ties="decide", further_rounds=[{"best": 2}])], scheme="open"
    )
    await vote(town, first, voters, ([0], [1], [2]))
    await town.counted(first)
    assert await refusal(town.organiser.second_round(first))
    await town.organiser.make_ruling(first, Ruling(0, "tie", ["Bo", "Cy"], ["Cy"]), "The executive chose Cy.")
    second, question = await next_round(town, first)
    assert question["options"] == ["Ada", "Cy"]
    await vote(town, second, voters, ([0], [1], [1]))
    await town.counted(second)
    assert seated(await checked(first)) == ["Cy"]


@pytest.mark.small_classes
async def test_a_bishop_needs_both_houses_in_every_round(town, checked):
    voters, roll = await enrolled(town, [(1, "Clergy"), (1, "Laity"), (1, "Laity")])
    first = await town.open_for(roll, [office(conditions=HOUSES)], paper=True)
    await vote(town, first, voters[1:], ([1], [1]))
    await close_with_paper(town, first, roll[0], [0])
    assert (await town.organiser.results(first))["decision"][0]["verdict"] == "no_majority"
    second, question = await next_round(town, first)
    assert question["rules"]["conditions"] == HOUSES
    await vote(town, second, voters[1:], ([1], [1]))
    await close_with_paper(town, second, roll[0], [1])
    assert [(seat["name"], seat["round"]) for seat in (await checked(first))["decision"][0]["seats"]] == [("Bo", 2)]


@pytest.mark.small_classes
async def test_a_mix_net_counts_each_house_apart(town, checked):
    voters, roll = await enrolled(town, [(1, "Clergy"), (3, "Laity")])
    election, trustees = await open_mixnet(town, roll, [motion(conditions=HOUSES)], n=1)
    await vote(town, election, voters, (NO, YES))
    await count_mixnet(town, election, trustees)
    [outcome] = (await checked(election))["outcome"]
    assert (outcome["verdict"], [house["met_by"] for house in outcome["conditions"]]) == ("not_carried", [[], [0]])


async def test_a_condition_without_effect_is_refused_at_its_field(town):
    with pytest.raises(Refused) as raised:
        await town.organiser.draft("Synod", [motion(), motion(conditions=[*HOUSES, HOUSES[0]])])
    assert (raised.value.cause, raised.value.field) == ("no_effect", "/questions/1/rules/conditions/2")


async def test_the_secrecy_warning_names_a_small_group_with_a_condition(town):
    roll = [RollMember(number=str(at), group="Clergy" if at < 2 else "Laity") for at in range(8)]
    for question, expected in ((motion(), []), (motion(conditions=HOUSES), [("Clergy", 2)])):
        election = await town.organiser.draft("Synod", [question])
        await town.organiser.upload_roll(election, roll)
        warnings = (await town.organiser.secrecy(election))["warnings"]
        assert [(warning["group"], warning["ballots"]) for warning in warnings] == expected
        await town.organiser.cancel(election)
