"""Copies of elections, and second rounds."""

import asyncio
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest.mock import ANY

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.projections.roll.rolls import READ_AT_ONCE
from ballot.voting.definitions.definition import Question, decode_definition
from tests.support.coded import Coded
from tests.support.town import FRUIT, Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

DAMAGED = "data:image/jpeg;base64,/9j/AAAA"


async def roll_of(town: Town, election: str) -> list[dict[str, Any]]:
    reply = await town.organiser_account.api.ask("GET", f"/api/elections/{election}/roll?limit=1000")
    return list(reply.json()["voters"])


async def test_a_cancelled_election_is_copied_with_its_voters_and_its_trustees(town: Town) -> None:
    source = await town.organiser.draft("Copied", [FRUIT], closes_at="2100-01-01T00:00:00Z", contact="Sue")
    weights = {f"v{number}@copied.example": 1 + number % 2 for number in range(READ_AT_ONCE + 20)}
    await town.organiser.upload_roll(source, weights)
    gone, *staying = await roll_of(town, b64(source))
    await town.organiser_account.api.ask("DELETE", f"/api/elections/{b64(source)}/roll/{gone['id']}")
    await town.organiser.invite_trustee(source, "tess@copied.example", "Tess")
    await town.organiser.cancel(source)

    copy = await town.organiser.copy(source, title="Again")
    assert (copy["status"], copy["title"], copy["contact"]) == ("draft", "Again", "Sue")
    assert copy["closes_at"].startswith("2100")
    copied = await roll_of(town, copy["id"])
    assert {one["email"]: one["weight"] for one in copied} == {one["email"]: one["weight"] for one in staying}
    assert {one["id"] for one in copied}.isdisjoint(one["id"] for one in staying)
    [invited] = (await town.organiser.trustees(unb64(copy["id"])))["invited"]
    assert (invited["email"], invited["trustee"]["status"]) == ("tess@copied.example", "invited")
    damaged = {"text": "?", "method": "irv", "options": ["A"], "max_choices": 1, "about": [{"photo": DAMAGED}]}
    assert await refusal(town.organiser.copy(source, questions=[damaged])) == "BadDefinition"
    assert (await town.organiser.copy(source, voters=False))["roll_size"] == 0


async def test_a_copy_is_made_once_opens_and_is_only_the_organisers_to_make(town: Town) -> None:
    voter = await town.voter()
    source = await town.draft([voter])
    path, account = f"/api/elections/{b64(source)}/copy", town.organiser_account
    first, again = [(await town.ask("POST", path, account, {}, Idempotency_Key="copy")).json for _ in range(2)]
    assert (again["id"], again["roll_size"]) == (first["id"], 1)
    assert (await town.organiser.open(unb64(first["id"])))["status"] == "open"
    assert await refusal(Organiser((await town.account()).api).copy(source)) == "NotOrganiser"


@pytest.mark.small_classes
async def test_a_quorum_is_watched_and_a_second_round_is_between_the_best(town: Town) -> None:
    voters = [await town.voter() for _ in range(3)]
    roll = {voter.account.email: weight for voter, weight in zip(voters, (3, 2, 2), strict=True)}
    rules: dict[str, Any] = {"needs": ">1/2", "quorum": ">1/2", "quorum_by": "weight"}
    chair = Question("Chair?", "plurality", ["Ada", "Bo", "Cy", "Di"], 1, rules)
    first = await town.open_for(roll, [chair], opens_at=(datetime.now(UTC) + timedelta(days=1)).isoformat())
    await town.organiser.start(first)
    await town.caught_up()
    assert await refusal(town.organiser.second_round(first)) == "NoSecondRound"
    observer = await town.account(password=True)
    await town.organiser.committee(first).appoint(observer.email, "observer")
    missing = []
    for option, voter in enumerate(voters):
        missing += [one["missing"] for one in (await town.organiser.quorum(first))["quorums"]]
        await town.vote(voter, await voter.fetch_election(first), [option])
        assert await town.cast_count(first) == option + 1  # A receipt does not wait for the tables.
    assert missing == [4, 1, 0]
    await town.organiser.close(first)
    assert (await town.attested(first))["outcome"][0]["verdict"] == "no_majority"

    drafts = await asyncio.gather(*(town.organiser.second_round(first) for _ in range(2)))
    assert drafts[0]["id"] == drafts[1]["id"] == (await town.organiser.election(first))["second_round"]
    another = unb64((await town.organiser.second_round(first, title="Another"))["id"])
    assert (await town.ask("GET", f"/api/elections/{b64(first)}", voters[0].account)).json["second_round"] is None
    await town.organiser.cancel(unb64(drafts[0]["id"]))
    second = await town.organiser.open(unb64((await town.organiser.second_round(first))["id"]))
    assert (
        await refusal(town.organiser.second_round(first))
        == await refusal(town.organiser.open(another))
        == "SecondRoundExists"
    )
    assert (await town.organiser.election(first))["second_round"] == second["id"] != drafts[0]["id"]
    assert second["status"] == "open"  # It does not wait for the day on which the first was to begin.
    definition = decode_definition(unb64(second["definition"]))
    assert (definition.first_round, second["first_round"], second["roll_size"]) == (first.hex(), b64(first), 3)
    assert definition.title.endswith(": second round") and definition.questions[0].options == ["Ada", "Bo", "Cy"]
    assert len((await Organiser(observer.api).quorum(unb64(second["id"])))["quorums"]) == 1
    assert (await town.organiser.copy(unb64(second["id"]), voters=False))["first_round"] is None
    reissue = f"/api/elections/{second['id']}/reissue"
    corrected = (await town.organiser_account.api.ask("POST", reissue, {"send": False})).json()
    assert (await town.organiser.election(first))["second_round"] == corrected["id"]
    assert (await town.organiser.open(unb64(corrected["id"])))["first_round"] == b64(first)
    assert (await town.audit()).findings == []


@pytest.mark.parametrize("way", ["mail", "both"])
async def test_a_copy_with_codes_has_every_field_of_its_members_and_nobody_who_was_erased(town: Town, way: str) -> None:
    made, admin = await Coded.drafted(town, way), await town.admin()
    ada = {"number": "007", "name": "Ada", "email": f"ada@{way}.example", "weight": 8.125, "group": "North"}
    ada |= made.line(way.encode().ljust(16))
    coded = {"email": f"coded@{way}.example"} | made.line(way.encode().rjust(16))
    await made.ask("POST", "/roll", {"voters": [ada, coded, {"email": f"erased@{way}.example"}]})
    [mailed] = [one for one in await roll_of(town, b64(made.id)) if not one["key"]]
    await town.organiser.cancel(made.id)
    await town.caught_up()
    for erased in (mailed, coded):
        await admin.api.ask("POST", f"/api/users/{erased['id']}/erase", {})
    await town.caught_up(admin)
    copied = await roll_of(town, (await town.organiser.copy(made.id))["id"])
    assert ada | {"status": "added", "version": ANY, "former": [], "guest": False, "on_paper": False} in copied
    assert {one["id"] for one in copied} == {ada["id"], *(map(b64, made.voters) if way == "mail" else ())}
