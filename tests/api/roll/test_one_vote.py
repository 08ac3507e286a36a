"""Nothing that organisers do to a roll, from stale pages or at the same moment, gives a member two votes."""

import asyncio
import json
import random
import secrets
from itertools import groupby
from pathlib import Path

import pytest

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.lists.roll import read_roll
from ballot.mail.bounce import read_bounce
from ballot.node.operator import record_bounce
from ballot.people.roll_replacing import RollReplacement
from tests.support.api.mail import mail_counts, returned
from tests.support.api.roll import Roll
from tests.support.shell import QuickShell
from tests.support.town import FRUIT, Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ANN = RollMember(number="1042", name="Ann Lee", email="ann@old.example")


async def test_a_stale_row_is_refused_whether_or_not_its_version_is_named(town: Town) -> None:
    roll = await Roll.of(town, ANN)
    [stale] = await roll.rows()
    await roll.change(stale, email="ann@new.example", version=stale["version"])
    for fields in ({"weight": 2}, {"weight": 2, "version": stale["version"]}, {"email": "ann@third.example"}):
        assert await refusal(roll.change(stale, **fields)) == "RollChanged"
    assert await refusal(roll.ask("DELETE", f"/{stale['id']}")) == "RollChanged"
    [row] = await roll.rows()
    assert (row["email"], row["weight"], row["former"][0]["email"]) == ("ann@new.example", 1, ANN.email)
    await roll.change(row, weight=3, version=row["version"])
    assert await refusal(roll.change(row, group="North", version=row["version"])) == "RollChanged"
    assert await refusal(roll.ask("DELETE", f"/{row['id']}?version={row['version']}")) == "RollChanged"
    await roll.change(row, email=ANN.email)
    assert [(one["id"], one["weight"]) for one in await roll.rows()] == [(stale["id"], 3)]


async def test_corrections_and_uploads_at_the_same_moment_leave_each_member_once(town: Town) -> None:
    roll = await Roll.of(town, "bo@old.example")
    [row] = await roll.rows()
    tried = await asyncio.gather(*(roll.change(row, email=f"bo@{n}.example") for n in range(4)), return_exceptions=True)
    assert [one.refusal for one in tried if isinstance(one, Refused)] == ["RollChanged"] * 3
    lists = [[RollMember(number=str(n), email=f"{n}@{copy}.example") for n in range(150)] for copy in "abc"]
    answers = await asyncio.gather(*(roll.upload(*members) for members in lists))
    assert (sum(one["accepted"] for one in answers), len(await roll.rows())) == (150, 151)


@pytest.mark.parametrize("names", [("Petra Novak", "PETRA NOVAK"), ("Jörg Strauß", "JÖRG STRAUSS")])
async def test_one_upload_and_two_agree_on_who_is_the_same(town: Town, names: tuple[str, str]) -> None:
    first, second = (RollMember(name=name) for name in names)
    together, apart = await Roll.of(town, first, second), await Roll.of(town, first)
    assert (await apart.upload(second))["already"] == 1
    assert await together.column("name") == await apart.column("name") == [first.name]


async def test_a_list_without_numbers_does_not_bring_a_corrected_address_back(town: Town) -> None:
    account, old = await town.account(), RollMember(name="Ann Lee", email="ann@old.example")
    roll = await Roll.of(town, old, "zoe@example.org")
    await roll.change((await roll.rows())[1], email="ann@typo.example")
    await town.organiser.open(roll.election)
    await roll.change((await roll.rows())[1], email=account.email)
    voter = Voter(account, town.log(), MemoryStore())
    await town.vote(voter, await voter.fetch_election(roll.election))
    for line in (old, old.email, RollMember(name="ANN LEE", email="ann@typo.example")):
        answer = await roll.upload(line)
        assert (answer["already"], answer["roll_size"]) == (1, 2) and account.email in answer["refused"][0]["reason"]
    assert await refusal(roll.ask("POST", "/changes", {"add": [{"email": old.email}]})) == "WasCorrected"
    assert (await roll.ask("POST", "/changes", {"add": [{"email": old.email, "distinct": True}]}))["roll_size"] == 3
    assert (await town.audit()).passed


async def test_a_copy_knows_what_was_corrected_in_its_source(town: Town) -> None:
    source = await Roll.of(town, ANN, "bo@example.org")
    await source.change((await source.rows())[1], email="ann@new.example")
    copy = Roll(town, unb64((await town.organiser.copy(source.election))["id"]))
    answer = await copy.upload(RollMember(name=ANN.name, email=ANN.email), "bo@example.org")
    assert (answer["already"], await copy.column("email")) == (2, ["bo@example.org", "ann@new.example"])


async def test_changes_are_made_all_or_not_at_all_and_only_to_the_roll_that_was_seen(town: Town) -> None:
    roll = await Roll.of(town, ANN, RollMember(name="Bo"), RollMember(name="Cy"))
    version, (ann, bo, _) = (await roll.ask("GET"))["version"], await roll.rows()
    changes = {"version": version, "remove": [bo["id"]], "change": [{"id": ann["id"], "email": "ann@new.example"}]}
    assert await refusal(roll.ask("POST", "/changes", changes | {"add": [{"name": "CY"}]})) == "AlreadyOnRoll"
    assert (await roll.ask("GET"))["version"] == version
    many = [{"name": f"Member {number:03}"} for number in range(210)]
    answer = await roll.ask("POST", "/changes", changes | {"add": many})
    assert (answer["roll_size"], answer["version"]) == (212, (await roll.ask("GET"))["version"])
    assert (await roll.column("email"))[:2] == ["ann@new.example", None]
    assert await refusal(roll.ask("POST", "/changes", {"version": version, "add": [{"name": "Di"}]})) == "RollChanged"


async def test_a_corrected_address_and_a_late_member_get_the_invitation(town: Town) -> None:
    mistyped, right, late = (f"{name}.{secrets.token_hex(4)}@example.org" for name in ("a", "b", "c"))
    roll = await Roll.of(town, mistyped)
    await town.organiser.open(roll.election)
    await town.organiser.mail(roll.election, "invitation")
    await mail_counts(town, roll.election, 1)
    await record_bounce(town.cluster.nodes[0].settings, read_bounce(returned(*town.letters(to=mistyped))))
    await town.caught_up()
    assert await roll.column("status") == ["unreachable"]
    await roll.change((await roll.rows())[0], email=right)
    await roll.ask("POST", "/changes", {"add": [{"email": late}]})
    assert await mail_counts(town, roll.election, 2) == {"sent": 2}
    assert {one["email"] for one in (await town.organiser.mailed(roll.election))["mail"]} == {right, late}
    assert [len(town.letters(to=address)) for address in (right, late)] == [1, 1]


async def test_a_list_replaces_the_roll_by_command(town: Town, tmp_path: Path) -> None:
    olga = QuickShell(town, tmp_path, "replacer@example.org", "organiser", "--login", str(tmp_path / "login"))
    account, file = await town.account(olga.email, password=True), tmp_path / "members.csv"
    await town.cluster.grant(olga.email, "organiser")
    await town.caught_up()
    await account.refresh()
    organiser = Organiser(account.api)
    election = await organiser.draft("This year", [FRUIT])
    await organiser.upload_roll(election, [RollMember(name=name, email=f"{name}@old.example") for name in "abc"])
    file.write_text("Name;E-mail\na;a@old.example\nb;b@new.example\nd;d@new.example\n")
    out, err = await olga.run(
        "roll", b64(election), str(file), "--replace", "--yes", "--json", *olga.introduction, code=True
    )
    assert "1 new, 1 changed, 1 gone, 1 unchanged" in err and "email b@old.example -> b@new.example" in err
    assert json.loads(out) == {"accepted": 1, "changed": 1, "removed": 1, "refused": 0, "roll": 3}
    await town.caught_up()
    emails = {one["email"] async for one in organiser.voters(election)}
    assert emails == {"a@old.example", "b@new.example", "d@new.example"}


@pytest.mark.parametrize("seed", range(4))
async def test_the_roll_follows_each_list_except_where_that_would_undo_a_correction_by_hand(town: Town, seed) -> None:
    dice, roll = random.Random(seed), await Roll.of(town, ANN)
    choices = {"name": ["Ann Lee", "Ann Holm", "Ann Berg"], "email": [ANN.email, "ann@new.example", "a@x.example"]}
    expected, corrected = {"name": ANN.name, "email": ANN.email}, set()
    if is_open := seed % 2:
        await town.organiser.open(roll.election)
    states = [dict(expected)]
    for _ in range(12):
        typed = {field: dice.choice(values) for field, values in choices.items()}
        if not (corrected or is_open) and dice.random() < 0.25:
            roll = Roll(town, unb64((await town.organiser.copy(roll.election))["id"]))
        elif dice.random() < 0.2:
            field, [row] = dice.choice(list(choices)), await roll.rows()
            await roll.change(row, **{field: typed[field]})
            corrected |= {expected[field]} - {typed[field]}
            expected[field] = typed[field]
        else:
            upload = read_roll(f"Member no;Name;Email\n1042;{typed['name']};{typed['email']}".encode())
            replacement = RollReplacement(town.organiser, None, await town.organiser.election(roll.election), [])
            await replacement.replace(upload, yes=True)
            expected |= {field: value for field, value in typed.items() if value not in corrected}
        assert [{field: row[field] for field in choices} for row in await roll.rows()] == [expected]
        states.append(dict(expected))
    counts = {entry["kind"]: entry["count"] for entry in (await town.organiser.election(roll.election))["corrections"]}
    assert counts == ({"voters_replaced": len(list(groupby(states))) - 1} if is_open else {})


async def replace_with(roll: Roll, lines: list[str]) -> dict[str, int]:
    upload = read_roll("\n".join(["Member no;Name;Email", *lines]).encode())
    replacement = RollReplacement(roll.town.organiser, None, await roll.town.organiser.election(roll.election), [])
    done, _ = await replacement.replace(upload, yes=True)
    await roll.town.caught_up()
    return done


async def test_new_numbers_are_given_in_an_order_that_the_leader_accepts(town: Town) -> None:
    people = [f"Member {number};m{number}@example.org" for number in range(110)]
    roll = await Roll.of(town, "gone@example.org")
    for listed in (people[1:], people, [people[1], people[0], *people[2:]]):
        lines = [f"{number};{who}" for number, who in enumerate(listed, 1)]
        assert (await replace_with(roll, lines))["refused"] == 0
        rows = await roll.rows()
        assert {f"{row['number']};{row['name']};{row['email']}" for row in rows} == set(lines)
        assert all(was["name"] == row["name"] for row in rows for was in row["former"])
    done = await replace_with(roll, [f"{number % 110 + 1};{who}" for number, who in enumerate(listed, 1)])
    assert (done["refused"], await roll.rows()) == (110, rows)


async def test_whoever_has_voted_keeps_the_number_and_the_rest_of_the_list_is_applied(town: Town) -> None:
    account = await town.account()
    roll = await Roll.of(town, RollMember(number="2", name="Dora Deal", email=account.email))
    await roll.upload(RollMember(number="1", name="Cora Cedar"), RollMember(number="3", name="Eli Elm"))
    await town.organiser.open(roll.election)
    voter = Voter(account, town.log(), MemoryStore())
    await town.vote(voter, await voter.fetch_election(roll.election))
    await town.caught_up()
    done = await replace_with(roll, ["1;Ben Birch;", "2;Cora Cedar;", f"3;Dora Deal;{account.email}", "4;Eli Elm;"])
    assert (done["accepted"], done["changed"], done["refused"]) == (0, 1, 2)
    assert await roll.column("number") == ["1", "2", "4"]


async def test_a_group_keeps_the_spelling_that_the_roll_has(town: Town) -> None:
    roll = await Roll.of(town, RollMember(name="Ada", group="North"))
    await roll.upload(RollMember(name="Bo", group="NORTH"))
    await roll.ask("POST", "/changes", {"add": [{"name": "Cy", "group": "north"}]})
    assert await roll.column("group") == ["North"] * 3
