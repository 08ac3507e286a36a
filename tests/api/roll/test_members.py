"""A voter is a member: with a number and a name, behind a shared mailbox, or without one."""

import csv
import secrets
from decimal import Decimal
from pathlib import Path

import pytest

from ballot.client.account import Account
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.frame import frame
from ballot.lists.members import RollMember
from tests.support.api.mail import mail_counts
from tests.support.api.roll import change, roll
from tests.support.api.stored import private_parts
from tests.support.lists import ROLLS
from tests.support.mail import text_of
from tests.support.shell import QuickShell
from tests.support.town import FRUIT, Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def names(town: Town, election: bytes, **wanted: str) -> list[str]:
    return [one["name"] for one in await roll(town, election, **wanted)]


async def family(town: Town) -> tuple[Account, bytes, str]:
    """A draft with Ida and Jonas behind one mailbox, and Eva without one. No other test has their surname."""
    account, election, surname = await town.account(), await town.draft([]), secrets.token_hex(4)
    shared = [RollMember(number=number, name=f"{name} {surname}", email=account.email) for number, name in ("1I", "2J")]
    await town.organiser.upload_roll(election, [*shared, RollMember(number="3", name=f"E {surname}")])
    return account, election, surname


async def test_a_clubs_list_is_found_again_and_adds_nobody_twice(town: Town) -> None:
    election, data = await town.draft([]), (ROLLS / "rowing-club.csv").read_bytes()
    first, again = [await town.organiser.upload_csv(election, data, encoding="windows-1252") for _ in range(2)]
    assert (first["accepted"], first["refused"], again["already"], again["roll_size"]) == (60, [], 60, 60)
    assert await names(town, election, find="MULLER gül") == ["Gül Müller"]
    assert await names(town, election, find="the.smiths@") == ["Ida Smith", "Jonas Smith"]
    assert await names(town, election, find="1042") == await names(town, election, find="ross", has_email="no")
    assert await names(town, election, has_email="no") == ["Gül Haddad", "Finn Rossi", "Eva Dubois"]
    assert await names(town, election, find="10", limit="7") == await names(town, election, limit="7")
    assert await names(town, election, took_part="yes") == await names(town, election, group="Masters") == []


async def test_a_member_of_whom_more_or_less_is_known_is_the_same_member(town: Town) -> None:
    election, (ada, bo) = await town.draft([]), ("ada@example.org", "bo@example.org")
    await town.organiser.upload_roll(
        election, [ada, RollMember(number="a2", name="Bo", email=bo), RollMember(name="Cy")]
    )
    for same in (
        RollMember(name="Ada", email=ada),
        RollMember(email=bo),
        RollMember(number="A2"),
        RollMember(number="3", name="Cy"),
    ):
        assert (await town.organiser.upload_roll(election, [same]))["already"] == 1, same
    answer = await town.organiser.upload_roll(
        election, [RollMember(number="a2", name="Di"), RollMember(name="Di", email=bo)]
    )
    assert ([one["cause"] for one in answer["refused"]], answer["accepted"], answer["roll_size"]) == (["differs"], 1, 4)


async def test_a_member_may_be_nothing_but_an_id(town: Town) -> None:
    election = await town.draft([])
    member = RollMember(id=secrets.token_bytes(16), weight=Decimal("8.125"), group="North")
    assert [(await town.organiser.upload_roll(election, [member]))["accepted"] for _ in range(2)] == [1, 0]
    [line] = await roll(town, election, group="North")
    assert (unb64(line["id"]), line["weight"], line["email"], line["name"]) == (member.id, 8.125, None, None)
    [taken] = (await town.organiser.upload_roll(election, [RollMember(id=town.organiser_account.id)]))["refused"]
    assert taken["reason"] == "the id is somebody else's"


async def test_every_field_can_be_corrected_but_not_into_another_member(town: Town) -> None:
    _, election, surname = await family(town)
    ida, jonas, eva = await roll(town, election)
    await change(town, election, ida, name="Ida Berg", email="")
    await change(town, election, eva, weight=0.5, group="North")
    assert await refusal(change(town, election, jonas, number="3")) == "AlreadyOnRoll"
    assert await refusal(change(town, election, eva, number="", name="")) == "BadAddress"
    assert [(one["name"], one["email"], one["weight"], one["group"]) for one in await roll(town, election)] == [
        ("Ida Berg", None, 1, ""),
        (f"J {surname}", jonas["email"], 1, ""),
        (f"E {surname}", None, 0.5, "North"),
    ]


async def test_each_member_behind_a_mailbox_has_a_vote_and_a_keepsake(town: Town) -> None:
    account, draft, surname = await family(town)
    await town.organiser.open(draft)
    nobody = Voter(account, town.log(), MemoryStore())
    election, voters = await nobody.fetch_election(draft), (await nobody.view(draft))["voters"]
    assert [(one["number"], one["name"]) for one in voters] == [("1", f"I {surname}"), ("2", f"J {surname}")]
    assert await refusal(nobody.ask_credential(election)) == "WhoseVote"
    eva = Voter(account, town.log(), MemoryStore(), member=(await roll(town, draft))[2]["id"])
    assert await refusal(eva.ask_credential(election)) == "NotOnRoll"
    ida, jonas = (f"/api/elections/{b64(draft)}/keepsake?voter={one['id']}" for one in voters)
    await account.api.ask("PUT", ida, {"data": "AAAA"})
    assert await refusal(account.api.ask("GET", jonas)) == "NoKeepsake"
    for count, one in enumerate(voters, 1):
        assert not (await nobody.view(draft))["credential_issued"]
        await town.vote(Voter(account, town.log(), MemoryStore(), member=one["id"]), election)
        assert await names(town, draft, took_part="yes") == [one["name"] for one in voters[:count]]
    assert (await nobody.view(draft))["credential_issued"] and await town.cast_count(draft) == 2


async def test_one_member_of_a_mailbox_is_erased_without_the_other_and_the_account_with_all(town: Town) -> None:
    account, election, surname = await family(town)
    admin, (ida, _, eva) = await town.admin(), await roll(town, election)

    async def erase(who: str) -> None:
        await admin.api.ask("POST", f"/api/users/{who}/erase", {})
        town.organiser_account.api.index = max(town.organiser_account.api.index, admin.api.index)

    async def kept() -> list[str]:
        await town.caught_up()
        stored = b"".join(part for node in town.cluster.nodes for _, part in private_parts(node).values())
        return [
            one for one in (f"I {surname}", f"J {surname}", f"E {surname}", account.email) if one.encode() in stored
        ]

    assert await refusal(erase(b64(account.id))) == "OnActiveRoll"
    await change(town, election, ida, name=f"I {surname}-Berg")
    ida = (await roll(town, election))[0]
    await town.organiser.cancel(election)
    await erase(ida["id"])
    assert await kept() == [f"J {surname}", f"E {surname}", account.email]
    await erase(eva["id"])
    assert await kept() == [f"J {surname}", account.email]
    await erase(b64(account.id))
    assert await kept() == []


async def test_each_member_with_an_address_is_mailed_by_name_and_nobody_waits_for_the_others(town: Town) -> None:
    account, election, surname = await family(town)
    await town.organiser.upload_roll(election, [RollMember(name="Ada Berg", email=f"{surname}@example.org")])
    await town.organiser.open(election)
    assert sum(one["count"] for one in (await town.organiser.mail(election, "invitation"))["counts"]) == 3
    assert await mail_counts(town, election, 3) == {"sent": 3}
    for name in (f"I {surname}", f"J {surname}"):
        [shared] = town.letters(f"({name})", account.email)
        assert text_of(shared).startswith(f"Hello {name},") and "This address has several votes" in text_of(shared)
    [own] = map(text_of, town.letters(to=f"{surname}@example.org"))
    assert own.startswith("Hello Ada Berg,") and "several votes" not in own
    [eva] = await roll(town, election, status="added")
    again = town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/roll/{eva['id']}/mail", {})
    assert await refusal(again) == "NoAddress"


async def test_two_members_vote_from_one_wallet_and_the_list_says_who_took_part(town: Town, tmp_path: Path) -> None:
    olga = QuickShell(town, tmp_path, "secretary@example.org", "organiser", "--login", str(tmp_path / "login"))
    smiths = QuickShell(town, tmp_path, "smiths@example.org", "voter", "--wallet", str(tmp_path / "wallet"))
    secretary, file, genesis = await town.account(olga.email, password=True), tmp_path / "file", town.cluster.genesis
    await town.cluster.grant(olga.email, "organiser")
    await town.caught_up()
    await secretary.refresh()
    election = await Organiser(secretary.api).draft("Annual vote", [FRUIT])
    name = b64(election)
    file.write_text(f"No.;Name;E-mail\n10;Ida;{smiths.email}\n9;Jonas;{smiths.email}\n007;=Eva;")
    added = await olga.json("roll", name, str(file), "--keep-lines", "4", *olga.introduction, code=True)
    assert added["accepted"] == 3
    await Organiser(secretary.api).open(election)
    file.write_bytes(frame("genesis-file", genesis.header, genesis.public))
    await smiths.run("register", *smiths.introduction, "--genesis", str(file), code=True)
    cast = "cast", name, "--vote", "1", "--yes"
    assert "--voter: 10 Ida, 9 Jonas" in (await smiths.run(*cast, status=1))[1]
    receipts = [(await smiths.json(*cast, "--voter", who))["receipt"] for who in ("ida", "9")]
    assert (
        len(set(receipts)) == 2 and len((await smiths.json("status", "--offline", "--voter", "Ida"))["elections"]) == 1
    )
    sheet = (await olga.run("voters", name, "--csv"))[0].removeprefix("\ufeff")
    assert list(csv.reader(sheet.splitlines()))[1:] == [
        ["'007", "'=Eva", "", "", "1", "no"],
        ["9", "Jonas", smiths.email, "", "1", "yes"],
        ["10", "Ida", smiths.email, "", "1", "yes"],
    ]


async def test_an_id_on_a_strangers_roll_does_not_tell_whether_its_address_was_guessed(town: Town) -> None:
    election, stranger = await town.draft([]), await town.account()
    right, wrong = (RollMember(id=b"guessed at again", email=f"{name}@guessed.example") for name in ("ada", "bo"))
    await town.organiser.upload_roll(election, [right])
    await town.cluster.grant(stranger.email, "organiser")
    await town.caught_up()
    guesser = Organiser(stranger.api)
    own = await guesser.draft("Guesses", [FRUIT])
    for guess in (right, wrong):
        [refused] = (await guesser.upload_roll(own, [guess]))["refused"]
        assert refused["reason"] == "the id is somebody else's"
    assert (await town.organiser.upload_roll(await town.draft([]), [right]))["accepted"] == 1


async def test_who_got_the_number_that_another_had_by_mistake_is_not_erased_with_her(town: Town) -> None:
    election, admin = await town.draft([]), await town.admin()
    await town.organiser.upload_roll(election, [RollMember(number="1042", name="Anna", email="anna@mistaken.example")])
    await change(town, election, (await roll(town, election))[0], number="1024")
    await town.organiser.upload_roll(election, [RollMember(number="1042", name="Bob", email="bob@mistaken.example")])
    anna, _ = await roll(town, election)
    await town.organiser.cancel(election)
    await town.caught_up()
    await admin.api.ask("POST", f"/api/users/{anna['id']}/erase", {})
    await town.caught_up()
    assert await names(town, election) == [None, "Bob"]


async def test_the_earlier_address_of_a_member_who_was_corrected_and_removed_is_erased_too(town: Town) -> None:
    election, admin = await town.draft([]), await town.admin()
    addresses = [f"{name}@removed.example" for name in ("mistyped", "anna", "bob")]

    async def remove() -> str:
        [member] = await roll(town, election)
        await town.organiser_account.api.ask("DELETE", f"/api/elections/{b64(election)}/roll/{member['id']}")
        return str(member["id"])

    await town.organiser.upload_roll(election, [RollMember(number="7", name="Anna", email=addresses[0])])
    await change(town, election, (await roll(town, election))[0], email=addresses[1])
    anna = await remove()
    await town.organiser.upload_roll(election, [RollMember(number="7", name="Bob", email=addresses[2])])
    await remove()
    await town.caught_up()
    await admin.api.ask("POST", f"/api/users/{anna}/erase", {})
    await town.caught_up(admin)
    stored = b"".join(part for node in town.cluster.nodes for _, part in private_parts(node).values())
    assert [one for one in addresses if one.encode() in stored] == addresses[2:]
