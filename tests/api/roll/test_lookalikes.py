"""A new list gives nobody a second vote by spelling them in another way: the leader wants an answer first."""

import asyncio
import json

import pytest

from ballot.client.member import Attendee
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.support.api.hall import motion
from tests.support.api.roll import Roll
from tests.support.shell import QuickShell
from tests.support.town import FRUIT, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def members(*lines):
    return [RollMember(**dict(zip(("number", "name", "email"), line.split("|"), strict=True))) for line in lines]


def causes(answer):
    return [line["cause"] for line in answer["refused"]]


async def vote_as(town, account, election):
    voter = Voter(account, town.log(), MemoryStore())
    await town.vote(voter, await voter.fetch_election(election))
    await town.caught_up()


async def test_a_draft_takes_another_spelling_of_a_member_only_as_distinct(town):
    known = "|Eva Lund|eva@x.example", "|Jose Nunez|jose@x.example", "|Li Wei|", "008|Max Roth|", "9|Ines Diaz|"
    roll = await Roll.of(town, *members(*known))
    again = members("|Lund, E.|eva@x.example", "|Dr. José Núñez|jose@x.example", "|Wei Li|", "8|Max Roth|")
    again += members("009|Diaz, Ines|diaz@x.example")
    answer = await roll.upload(*again, *members("|Per Lund|eva@x.example", "|Eva Lund|other@x.example"))
    assert (answer["accepted"], causes(answer)) == (2, ["alike"] * 5)
    assert "Eva Lund eva@x.example" in answer["refused"][0]["reason"]
    assert await refusal(roll.ask("POST", "/changes", {"add": [{"name": "Wei Li"}]})) == "MayBeOnRoll"
    assert (await roll.ask("POST", "?distinct=1", {"voters": [{"name": "Wei Li"}]}))["accepted"] == 1
    assert (await town.organiser.copy(roll.election))["roll_size"] == 8


async def test_two_spellings_at_the_same_moment_make_one_voter(town):
    roll = await Roll.of(town, "bo@x.example")
    spellings = members(*(f"|{name}|eva@x.example" for name in ("Eva Lund", "Lund, Eva", "Dr Eva Lund")))
    answers = await asyncio.gather(*map(roll.upload, spellings))
    assert sum(answer["accepted"] for answer in answers) == 1
    assert causes(await (await Roll.of(town, "bo@x.example")).upload(*spellings)) == ["alike"] * 2


@pytest.mark.parametrize("others", [0, 600])
async def test_any_detail_of_somebody_who_has_voted_needs_an_answer(town, others):
    account, crowd = await town.account(), [f"{1000 + number}||" for number in range(others)]
    roll = await Roll.of(town, *members(f"007|Eva Lund|{account.email}", "008|Max Roth|max@x.example", *crowd))
    await town.organiser.open(roll.election)
    await vote_as(town, account, roll.election)
    sharing = members(f"|Evi Holm|{account.email}", "|LUND Eva Maria|new@x.example", "7|E. Holm|holm@x.example")
    sharing += members("|Lund, E.|e@x.example", "|Eva van der Lund|")
    answer = await roll.upload(*sharing, *members("|Ina Roth|max@x.example"))
    assert (answer["accepted"], causes(answer)) == (1, ["alike"] * 5)
    assert "who has voted" in answer["refused"][0]["reason"]
    for name in ("E. Lund", "Eva Maria van der Lund", "Evalund"):
        assert causes(await roll.upload(*members(f"|{name}|"))) == ["alike"]
    partner = {"name": "Per Lund", "email": account.email}
    assert await refusal(roll.ask("POST", "/changes", {"add": [partner]})) == "MayBeOnRoll"
    assert (await roll.ask("POST", "", {"voters": [partner | {"distinct": True}]}))["roll_size"] == 4 + others
    numbered = members("21|Eva Lund|namesake@x.example", f"22|Ola Lund|{account.email}")
    assert (await roll.upload(*numbered))["accepted"] == 2
    assert (await roll.ask("POST", "/changes", {"add": [{"number": "23", "name": "E. Lund"}]}))["added"] == 1


async def test_a_meeting_asks_about_those_who_came_once_it_has_voted(town):
    chair, (ann, bob) = await town.organiser.call_meeting("Annual meeting"), [await town.voter() for _ in range(2)]
    roll, vote = Roll(town, chair.meeting), await chair.add_vote(motion())
    await roll.upload(*members(f"|Ann Berg|{ann.account.email}", f"|Bob Lind|{bob.account.email}"))
    await town.caught_up()
    await chair.begin()
    await Attendee(ann, chair.meeting).arrive()
    await town.organiser.open(vote)
    answer = await roll.upload(*members(*(f"|Lee Holm|{member.account.email}" for member in (ann, bob))))
    assert [(line["line"], line["cause"]) for line in answer["refused"]] == [(1, "alike")]
    await town.organiser.cancel(vote)


async def test_the_command_adds_nobody_a_second_time_unless_it_is_told_to(town, tmp_path):
    olga = QuickShell(town, tmp_path, "speller@example.org", "organiser", "--login", str(tmp_path / "login"))
    account, eva, file = await town.account(olga.email, password=True), await town.account(), tmp_path / "members.csv"
    await town.cluster.grant(olga.email, "organiser")
    await town.caught_up()
    await account.refresh()
    organiser = Organiser(account.api)
    election = await organiser.draft("This year", [FRUIT], late_voters=True)
    await organiser.upload_roll(election, members(f"007|Eva Lund|{eva.email}", "008|Max Roth|", "009|Ines Diaz|"))
    await organiser.open(election)
    await vote_as(town, eva, election)
    lines = f"7;Lund, Eva;{eva.email}", "8;Max Roth;", "9;Ines Diaz;diaz@x.example", f";Per Lund;{eva.email}"
    file.write_text("\n".join(["Member no;Name;E-mail", *lines, "11;Uwe Ott;uwe@x.example"]))

    async def run(*options, code=False, status=0):
        out, err = await olga.run("roll", b64(election), str(file), "--json", *options, code=code, status=status)
        await town.caught_up()
        return json.loads(out), err

    done, err = await run(*olga.introduction, code=True, status=1)
    assert (done["accepted"], done["refused"], done["roll"]) == (1, 4, 4) and "--distinct" in err
    done, err = await run("--distinct", "none")
    assert (done["accepted"], done["roll"]) == (0, 4)
    done, err = await run("--replace", "--yes", status=1)
    assert (done["accepted"], done["removed"], done["refused"], done["roll"]) == (0, 0, 1, 4) and "has voted" in err
    done, _ = await run("--replace", "--yes", "--distinct", "5")
    assert (done["accepted"], done["roll"]) == (1, 5)
    assert (await organiser.election(election))["cast"] == 1
