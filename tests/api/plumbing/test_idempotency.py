"""What counts as the same request under an Idempotency-Key, and what the log keeps of it."""

import asyncio
import json
import secrets
from itertools import permutations
from unittest.mock import patch

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.cases import stored_cases
from tests.promises.stored_earlier_rules import ARCHIVE
from tests.support.api.accounts import create, organiser
from tests.support.api.erasure import erase
from tests.support.api.keyed_script import REUSED, Script, address, refusal_of, voters
from tests.support.drafting import question

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def script_with_draft(town):
    script = Script(town)
    script.ids["election"] = b64(await town.draft([]))
    return script


async def roll_size(script):
    return (await script.town.organiser.election(unb64(script.ids["election"])))["roll_size"]


async def test_a_long_list_is_compared_in_every_part_and_a_refused_one_adds_nobody(town):
    script = await script_with_draft(town)
    addresses = [address() for _ in range(450)]
    first = voters(*addresses[:150])
    assert (await script.refuses("addToRoll", first, voters(*addresses)))["accepted"] == 150
    for place in range(0, 150, 30):
        for change in ({"email": address()}, {"weight": 2}):
            second = voters(*addresses[:150])
            second["voters"][place] |= change
            assert refusal_of(await script.send("addToRoll", second)) == REUSED
    assert await roll_size(script) == 150


async def test_of_simultaneous_requests_with_one_key_only_equal_ones_succeed(town, committee):
    script = Script(town)
    script.ids["election"] = await committee.plan_meeting()
    titles = ["Report", "Accounts"] * 3
    answers = await asyncio.gather(*(script.send("addItem", {"title": title}) for title in titles))
    [winner] = {title for title, answer in zip(titles, answers, strict=True) if answer.status < 300}
    assert [refusal_of(answer) == REUSED for answer in answers] == [title != winner for title in titles]


async def test_a_refused_request_binds_no_key_and_the_order_of_fields_does_not_count(town):
    script = await script_with_draft(town)
    assert (await script.send("amendElection", {"title": "Late", "version": 99})).status == 409
    await script.done("amendElection", {"title": "Lunch", "description": "On Friday"})
    await script.done("amendElection", {"description": "On Friday", "title": "Lunch", "version": 0})


async def test_a_retry_may_spell_out_a_default(town):
    script = Script(town)
    body = {"title": "Lunch", "questions": [question("Fruit?", "Apple", "Pear")]}
    draft = await script.done("draftElection", body)
    assert (await script.done("draftElection", body | {"description": ""}))["id"] == draft["id"]
    assert refusal_of(await script.send("draftElection", body | {"description": "Late"})) == REUSED


@pytest.mark.parametrize("first_spells_out", [False, True])
async def test_a_retry_may_differ_in_the_defaults_of_its_parts(town, first_spells_out):
    script = Script(town)
    fruit = {"text": "Fruit?", "method": "plurality", "options": ["Apple", "Pear"], "max_choices": 1}
    short = {"title": "Lunch", "questions": [fruit | {"about": [{}, {"text": "Ripe."}]}]}
    defaults = {"rules": {}, "groups": [], "shuffle": False, "about": [{"text": ""}, {"text": "Ripe.", "link": ""}]}
    long = {"title": "Lunch", "questions": [fruit | defaults]}
    first, second = (long, short) if first_spells_out else (short, long)
    draft = await script.done("draftElection", first)
    assert (await script.done("draftElection", second))["id"] == draft["id"]
    for change in ({"shuffle": True}, {"rules": {"ties": "open"}}, {"options": ["Pear", "Apple"]}):
        other = first | {"questions": [first["questions"][0] | change]}
        assert refusal_of(await script.send("draftElection", other)) == REUSED


async def test_an_empty_value_counts_where_it_erases_something(town):
    script = await script_with_draft(town)
    await script.refuses("amendElection", {"title": "Lunch"}, {"description": ""})


def members():
    return [{"email": address(), "weight": weight, "group": group} for weight, group in ((1, "N"), (2, "N"), (2, "S"))]


def swapped(rows, field):
    """Returns the rows with this field exchanged between the first and the last."""
    return [rows[0] | {field: rows[-1][field]}, *rows[1:-1], rows[-1] | {field: rows[0][field]}]


async def roll_ids(script, committee):
    return [row["id"] for row in (await committee.ask("GET", f"/elections/{script.ids['election']}/roll"))["voters"]]


@pytest.mark.parametrize(("name", "part"), [("addToRoll", "voters"), ("changeRoll", "add")])
async def test_a_retry_may_list_its_voters_in_another_order_but_not_swap_their_weights(town, name, part):
    script = await script_with_draft(town)
    rows = members()
    first = await script.done(name, {part: rows})
    for reordered in permutations(rows):
        assert await script.done(name, {part: list(reordered)}) == first
    for other in (swapped(rows, "weight"), swapped(rows, "group"), rows[1:], members()):
        assert refusal_of(await script.send(name, {part: other})) == REUSED
    assert await roll_size(script) == 3


async def test_voters_with_swapped_ids_are_another_request(town):
    script = await script_with_draft(town)
    rows = [{"email": address(), "id": b64(secrets.token_bytes(16))} for _ in range(2)]
    await script.refuses("addToRoll", {"voters": rows}, {"voters": swapped(rows, "id")})
    assert (await script.done("addToRoll", {"voters": rows[::-1]}))["accepted"] == 2


async def test_a_retry_may_reorder_its_corrections_but_not_swap_their_addresses(town, committee):
    script = await script_with_draft(town)
    await script.done("addToRoll", {"voters": members()})
    rows = [{"id": voter, "email": address()} for voter in await roll_ids(script, committee)]
    first = await script.refuses("changeRoll", {"change": rows}, {"change": swapped(rows, "email")})
    assert await script.done("changeRoll", {"change": rows[::-1]}) == first


async def test_one_key_may_remove_one_voter_after_another(town, committee):
    script = await script_with_draft(town)
    await script.done("addToRoll", {"voters": members()})
    ada, bo, cy = await roll_ids(script, committee)
    for voter in (ada, bo, bo, ada):
        assert (await script.done("changeRoll", {"remove": [voter]}))["removed"] == 1
    assert refusal_of(await script.send("changeRoll", {"remove": [cy], "add": members()})) == REUSED
    assert refusal_of(await script.send("changeRoll", {})) == REUSED
    assert await roll_size(script) == 1


async def test_a_removal_with_a_used_key_is_refused_if_a_voter_would_stay(town, committee):
    script = await script_with_draft(town)
    path = f"/elections/{script.ids['election']}/roll"
    rows = {"voters": members()}
    await committee.ask("POST", path, rows)
    ada, bo, _ = await roll_ids(script, committee)
    await script.done("changeRoll", {"remove": [ada]})
    await committee.ask("POST", path, rows)
    assert refusal_of(await script.send("changeRoll", {"remove": [ada, bo]})) == REUSED
    script.key += " again"
    await script.refuses("changeRoll", {"add": [{"email": address()}]}, {"add": [], "remove": [bo]})
    assert await roll_size(script) == 4


@pytest.fixture
def cases():
    with stored_cases(ARCHIVE, "server") as cases:
        yield cases


@pytest.mark.extended
async def test_a_fingerprint_from_before_the_upgrade_matches_its_retry(cases):
    stored = json.loads((cases.folder / "requests.json").read_text())
    script = Script(cases.town)
    script.key = stored["key"]
    script.ids["election"] = cases["keyed"].id
    size = await roll_size(script)
    for name, body, change in stored["requests"]:
        assert refusal_of(await script.send(name, body | change)) == REUSED
        await script.done(name, body)
    assert await roll_size(script) == size


async def test_an_api_key_gets_the_same_check(town):
    owner, draft = await organiser(town)
    owner.api.bearer = (await create(owner, "limited"))["key"]
    script = Script(town)
    script.ids["election"] = b64(draft)
    await script.refuses("addToRoll", voters(address()), voters(address()), owner)


async def test_once_a_person_is_erased_the_server_cannot_tell_her_address_from_another(town, committee):
    script = await script_with_draft(town)
    email = address()
    await script.done("addToRoll", voters(email))
    await script.done("inviteTrustee", {"email": email, "name": "Tess"})
    path = f"/elections/{script.ids['election']}"
    [row] = (await committee.ask("GET", f"{path}/roll"))["voters"]
    await committee.ask("DELETE", f"{path}/roll/{row['id']}")
    await committee.ask("POST", f"{path}/trustees/withdraw", {"email": email})
    await erase(town, email)
    for guess in (email, address()):
        for name, body in (("addToRoll", voters(guess)), ("inviteTrustee", {"email": guess, "name": "Tess"})):
            assert "erased since" in (await script.send(name, body)).json["detail"]


async def test_nothing_new_is_written_without_the_header(town):
    script = await script_with_draft(town)
    start = town.organiser_account.api.index
    await town.ask("POST", f"/api/elections/{script.ids['election']}/roll", town.organiser_account, voters(address()))
    assert await roll_size(script) == 1
    assert [entry for entry in (await town.entries())[start:] if "idempotency" in entry.fields] == []


async def test_a_repeated_list_is_accepted_after_later_corrections_and_undoes_none(town, committee):
    script = await script_with_draft(town)
    path = f"/elections/{script.ids['election']}/roll"
    leaver = {"number": "1", "email": address()}
    mover = {"number": "2", "email": address()}
    await committee.ask("POST", path, {"voters": [leaver, mover | {"email": address()}]})
    upload = {"voters": [leaver, mover]}
    assert [line["cause"] for line in (await script.done("addToRoll", upload))["refused"]] == ["already", "differs"]
    other = await script.done("addToRoll", {"voters": [leaver, mover | {"number": "3"}]})
    assert other["accepted"] == 0 and "new Idempotency-Key" in other["refused"][1]["reason"]
    ids = {row["number"]: row["id"] for row in (await committee.ask("GET", path))["voters"]}
    await committee.ask("DELETE", f"{path}/{ids['1']}")
    await committee.ask("PATCH", f"{path}/{ids['2']}", mover)
    again = await script.done("addToRoll", upload)
    assert (again["accepted"], again["roll_size"]) == (0, 1)


async def test_an_opening_can_be_repeated_after_redis_has_forgotten_it(town):
    script = await script_with_draft(town)
    await script.done("addToRoll", voters(address()))
    first = await script.done("openElection", {})
    with patch("ballot.http.actions.opening.derive_id", return_value=b"another name in Redis"):
        assert (await script.done("openElection", {}))["eid"] == first["eid"]
