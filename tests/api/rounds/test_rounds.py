"""Further rounds on a real node: their voters, their committee, a meeting's offices, and the one derivation."""

import asyncio

import msgspec
import psycopg
import pytest
from msgspec.structs import replace

from ballot.client.member import Attendee
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting import commands as c
from ballot.voting.seating.decision import Ruling
from tests.support.api.votes import seated, vote
from tests.support.both_audits import both
from tests.support.coded import Coded
from tests.support.ledgers import submitted
from tests.support.pages.record import count_papers, result_mail
from tests.support.pages.record import vote as vote_on_all
from tests.support.town import refusal
from tests.support.waiting import until
from tests.world.rounds import office

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

TIE = office("Chair?", "Ada Bo", ties="decide")


async def tied(town, **more):
    voters = [await town.voter() for _ in range(2)]
    first = await town.open_for([voter.account.email for voter in voters], [TIE], scheme="open", **more)
    await vote(town, first, voters, ([0], [1]))
    await town.counted(first)
    return first, voters


async def hold(town, election, voters, answers):
    await town.organiser.open(election)
    await town.caught_up()
    await vote(town, election, voters, answers)
    await town.counted(election)


@pytest.mark.small_classes
async def test_a_runoff_for_one_class_has_only_its_voters(town):
    organiser, voters = town.organiser, [await town.voter() for _ in range(4)]
    first = await organiser.draft("Parents", [replace(TIE, groups=[group]) for group in "BA"])
    roll = [{"email": voter.account.email, "group": group} for voter, group in zip(voters, "AAAB", strict=True)]
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(first)}/roll", {"voters": roll})
    await organiser.open(first)
    await town.caught_up()
    for voter, answers in zip(voters[1:], ([[], [0]], [[], [1]], [[0], []]), strict=True):
        await vote_on_all(town, voter, first, answers)
    await town.counted(first)
    second = await organiser.second_round(first)
    assert second["roll_size"] == 3
    await organiser.amend(unb64(second["id"]), {"questions": [second["questions"][0] | {"text": "Runoff?"}]})
    await hold(town, unb64(second["id"]), voters[:1], [[1]])

    results = await organiser.results(first)
    [audited] = [own.rounds for own in (await town.audit()).elections if own.election == first.hex()]
    assert (seated(results, 0), seated(results, 1)) == (["Ada"], ["Bo"])
    for rounds in (results["rounds"], msgspec.to_builtins(audited)):
        shown = [(own["voted"], own["voters"], [change["kind"] for change in own["changes"]]) for own in rounds[1]]
        assert shown == [(2, 3, []), (1, 3, ["text"])]


async def test_all_rounds_share_one_committee(town):
    (first, voters), organiser = await tied(town), town.organiser
    deputy, successor = [await town.account(password=True) for _ in range(2)]
    await organiser.committee(first).appoint(deputy.email, "organiser")
    second, rival = [unb64((await organiser.second_round(first, title=title))["id"]) for title in ("Runoff", "Other")]
    await hold(town, second, voters[:1], [[0]])
    assert await refusal(Organiser(deputy.api).open(rival)) == "NoSecondRound"
    await organiser.committee(first).dismiss(deputy.email)
    await town.caught_up()
    unseating = Ruling(0, "ineligible", ["Ada"])
    assert await refusal(Organiser(deputy.api).make_ruling(second, unseating, "I say so.")) == "NotOrganiser"
    assert await refusal(Organiser(deputy.api).cancel(rival)) == "NotOrganiser"

    await Organiser((await town.admin()).api).committee(second).hand_over(successor.email)
    for election in (first, second):
        assert await refusal(organiser.make_ruling(election, unseating, "I say so.")) == "NotOrganiser"
    assert seated(await Organiser(successor.api).make_ruling(first, unseating, "She is no member.")) == []


async def test_the_leader_takes_either_the_casting_vote_or_the_runoff(town):
    (first, _), organiser = await tied(town), town.organiser
    second, [node] = unb64((await organiser.second_round(first))["id"]), town.cluster.nodes
    unseated = c.MakeRuling(first, first, town.organiser_account.id, None, 0, "resigned", ["Bo"], [], False, "Tired.")
    assert (await submitted(node, c.encode_command(unseated))).detail == "Bo holds no seat"
    ruling = organiser.make_ruling(first, Ruling(0, "tie", ["Ada", "Bo"], ["Bo"]), "The casting vote.")
    answers = await asyncio.gather(ruling, organiser.open(second), return_exceptions=True)
    assert [getattr(answer, "refusal", "") for answer in answers] in (["", "NoSecondRound"], ["RoundRunning", ""])


async def test_one_office_each_holds_across_the_votes_of_a_meeting(town, tmp_path):
    organiser, members = town.organiser, [await town.voter() for _ in range(3)]
    chair = await organiser.call_meeting("Assembly", scheme="open")
    await organiser.upload_roll(chair.meeting, [member.account.email for member in members])
    offices = office("President?", "Lea Max", ties="open"), office("Treasurer?", "Lea Max Noe")
    president, treasurer = [await chair.add_vote({"questions": [msgspec.to_builtins(own)]}) for own in offices]
    await organiser.amend(chair.meeting, {"one_office": True})
    await chair.begin()
    await town.caught_up()
    for member in members:
        await Attendee(member, chair.meeting).arrive()
    await hold(town, president, members[:2], ([0], [1]))
    await hold(town, treasurer, members, ([0], [0], [1]))
    assert (await organiser.results(treasurer))["decision"][0]["verdict"] == "waiting"
    await hold(town, unb64((await organiser.second_round(president))["id"]), members, ([0], [0], [1]))
    assert [seated(await organiser.results(held)) for held in (president, treasurer)] == [["Lea"], ["Max"]]

    [after] = (await organiser.make_ruling(president, Ruling(0, "resigned", ["Lea"]), "Illness."))["decision"]
    assert {"name": "Max", "reason": "other_office", "detail": "Treasurer?"} in after["passed_over"]
    [other] = (await organiser.preview_ruling(treasurer, Ruling(0, "resigned", ["Max"])))["others"]
    assert (other["text"], other["decision"]["seats"][0]["name"]) == ("President?", "Max")
    await chair.end()
    [report] = both({"meeting": await town.export()}, tmp_path)
    [audited] = [own for own in report["elections"] if own["election"] == treasurer.hex()]
    assert report["passed"] and seated(audited) == ["Max"]


async def test_the_mail_of_a_round_tells_of_the_other_office_that_it_settled(town):
    voters = [await town.voter() for _ in range(3)]
    offices = [
        office("President?", "Lea Max", ties="open"),
        office("Treasurer?", "Lea Noe"),
        office("Clerk?", "Max Zoe"),
    ]
    first = await town.open_for([voter.account.email for voter in voters], offices, scheme="open", one_office=True)
    for voter, president in zip(voters, ([0], [1], []), strict=True):
        await vote_on_all(town, voter, first, [president, president or [0], [1]])
    await town.counted(first)
    assert "“President?” has to be settled first." in await result_mail(town, first)
    second = unb64((await town.organiser.second_round(first))["id"])
    await hold(town, second, voters, ([0], [0], [1]))
    mail = await result_mail(town, second)
    assert "President?\nLea is elected." in mail and "Treasurer?\nNoe is elected." in mail and "Clerk?" not in mail


async def test_a_runoff_outdates_the_mailed_result_only_until_its_own_is_mailed(town):
    first, voters = await tied(town)

    async def mail_result(election, subject):
        def count():
            return sum(subject in letter["Subject"] for letter in town.letters(to=voters[0].account.email))

        before = count()
        await town.organiser.mail(election, "result")
        await until(lambda: count() > before)

    async def is_outdated():
        reply = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(first)}/result-mail")
        return reply.json()["outdated"]

    async def is_told():
        return not await is_outdated()

    await mail_result(first, "The result is in")
    second = unb64((await town.organiser.second_round(first))["id"])
    await hold(town, second, voters, ([0], [0]))
    assert await is_outdated()
    await mail_result(second, "The result is in")
    await until(is_told)
    await mail_result(first, "The result has changed")


async def test_a_class_without_a_question_is_left_out_until_it_has_one(town):
    organiser, for_a = town.organiser, replace(TIE, groups=["A"])
    election = await organiser.draft("Parents", [for_a], scheme="open", opens_at="2099-01-01T00:00:00Z")
    ask, path = town.organiser_account.api.ask, f"/api/elections/{b64(election)}"
    roll = [{"email": f"{at}@school.example", "group": group, "weight": 1.5} for at, group in enumerate("AABC")]
    await ask("POST", f"{path}/roll", {"voters": roll})
    assert (await organiser.open(election))["roll_size"] == 2
    copy = unb64((await organiser.copy(election))["id"])
    assert sorted([(own["group"], own["weight"]) async for own in organiser.voters(copy)]) == [
        (group, 1.5) for group in "AABC"
    ]
    await organiser.back_to_draft(election)
    await organiser.amend(election, {"questions": msgspec.to_builtins([for_a, replace(TIE, groups=["B"])])})
    assert (await organiser.open(election))["roll_size"] == 3
    for unwanted in (election, copy):
        await organiser.cancel(unwanted)


async def test_with_codes_a_vote_without_a_quorum_is_repeated_under_the_same_key_only(town):
    first, organiser = await Coded.drafted(town, scheme="open"), town.organiser
    await organiser.amend(first.id, {"questions": [msgspec.to_builtins(office("Chair?", "Ada Bo", quorum=2))]})

    async def hold_signed(election):
        await election.open()
        await election.act(orders.CLOSING, "/close", {})
        return await town.attested(election.id)

    async def repeat(seed):
        drafted = await organiser.second_round(first.id, organiser_key=codes.organiser_key(seed).public.hex())
        return Coded(town, unb64(drafted["id"]), seed)

    assert (await hold_signed(first))["next_round"] == [0]
    assert await refusal((await repeat(bytes(32))).open()) == "BadDefinition"
    [rounds] = (await hold_signed(await repeat(first.seed)))["rounds"]
    assert [(own["voters"], own["changes"]) for own in rounds] == [(3, []), (3, [])]


async def test_six_first_readers_get_a_large_recount_from_one_stored_derivation(town):
    voters, names = [await town.voter() for _ in range(2)], " ".join(f"N{number}" for number in range(90))
    board = office("Board?", names, "stv", seats=2, limits=[{"name": "Staff", "candidates": ["N89"], "at_least": 1}])
    roll = {voter.account.email: weight for voter, weight in zip(voters, (3, 2), strict=True)}
    election = await town.open_for(roll, [board], scheme="open")
    await vote(town, election, voters, (list(range(90)), [1, 89]))
    await town.organiser.close(election)
    assert [seated(own) for own in await asyncio.gather(*(town.attested(election) for _ in range(6)))] == [
        ["N0", "N89"]
    ] * 6
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        assert (
            connection.execute("select from derived where subject = %s and document is not null", [election]).rowcount
            == 1
        )


async def test_a_round_that_is_cancelled_and_then_corrected_still_decides_its_contest(town):
    (first, voters), organiser = await tied(town), town.organiser
    await organiser.open(cancelled := unb64((await organiser.second_round(first))["id"]))
    await organiser.cancel(cancelled)
    second = await organiser.open(unb64((await organiser.second_round(first))["id"]))
    body = {"questions": [second["questions"][0] | {"options": ["Ada", "Bö"]}], "mail": False}
    again = (await town.organiser_account.api.ask("POST", f"/api/elections/{second['id']}/reissue", body)).json()
    await town.caught_up()
    shown = await Organiser(voters[0].account.api).election(unb64(again["id"]))
    await vote(town, unb64(again["id"]), voters, ([1], [1]))
    await town.counted(unb64(again["id"]))
    results = await organiser.results(first)
    respelled = {"kind": "respelled", "before": ["Bo"], "after": ["Bö"], "count": 0}
    assert (seated(results), results["rounds"][0][1]["changes"]) == (["Bö"], [respelled])
    assert (second["round_changes"], shown["round_changes"]) == ([[]], [[respelled]])


async def test_paper_ballots_decide_a_round_and_count_in_its_turnout(town):
    first = await town.open_for(["ann@paper.example", "ben@paper.example"], [TIE], paper=True)
    await count_papers(town, first, [[0], [1]])
    await town.organiser.open(second := unb64((await town.organiser.second_round(first))["id"]))
    await count_papers(town, second, [[1], [1]])
    results = await town.organiser.results(first)
    assert seated(results) == ["Bo"]
    assert [(own["voted"], own["changes"]) for own in results["rounds"][0]] == [(2, [])] * 2


async def test_a_yes_or_no_vote_that_is_repeated_alone_keeps_its_own_nominee(town):
    voters = [await town.voter() for _ in range(2)]
    yes_no = {"method": "motion", "candidates": [{"name": "Yes"}, {"name": "No"}], "rules": {"further_rounds": [{}]}}
    contests = [yes_no | {"text": f"Elect {name}?", "nominee": name} for name in ("Ada", "Bo")]
    first = await town.draft(voters)
    await town.organiser.amend(first, {"contests": contests, "scheme": "open"})
    await town.organiser.open(first)
    await town.caught_up()
    for voter, answer in zip(voters, (0, 1), strict=True):
        await vote_on_all(town, voter, first, [[0], [answer]])
    await town.counted(first)
    second = await town.organiser.second_round(first)
    assert [(contest["text"], contest["nominee"]) for contest in second["contests"]] == [("Elect Bo?", "Bo")]


async def test_the_first_round_of_a_meetings_vote_is_labelled_once_another_has_decided(town):
    organiser, voters = town.organiser, [await town.voter() for _ in range(2)]
    chair = await organiser.call_meeting("Assembly", scheme="open")
    await organiser.upload_roll(chair.meeting, [voter.account.email for voter in voters])
    first = await chair.add_vote({"questions": [msgspec.to_builtins(TIE)]})
    await chair.begin()
    async for member in organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    await hold(town, first, voters, ([0], [1]))
    await hold(town, unb64((await organiser.second_round(first))["id"]), voters, ([0], [0]))
    assert [count["round"] for count in (await organiser.results(first))["basis"][0]["counts"]] == [1]
    await chair.end()
