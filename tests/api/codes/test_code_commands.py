"""Elections with voting codes by commands alone, in each of the three ways, on a real node."""

import shutil
from email import message_from_bytes

import pytest
from aiosmtpd.controller import Controller

from ballot.client import code_file
from ballot.client.code_file import read_code_file
from ballot.ledger.format.base64url import unb64
from ballot.local.ports import HOST, hold_port
from ballot.mail.message import plain_text
from tests.support.api.code_commands import HEAD, WORDS, later
from tests.support.api.code_commands import club as club

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


class Inbox(list):
    async def handle_DATA(self, server, session, envelope):  # noqa: N802
        self.append(envelope.content)
        return "250 taken"


@pytest.fixture
def inbox():
    inbox = Inbox()
    with hold_port() as held:
        server = Controller(inbox, HOST, held.getsockname()[1], server_hostname="mail")
        server.start()
        inbox.account = "--smtp", f"smtp+plain://{HOST}:{server.port}", "--from", "club@example.org", "--rate", "100/s"
        yield inbox
        server.stop()


async def test_with_the_way_code_the_servers_know_nobody_and_a_deputy_has_an_older_file(club, inbox):
    await club.drafts("code")
    await make_codes_and_open(club)
    letters = await write_and_send_letters(club, inbox)
    await ada_votes_and_her_code_is_used(club, letters)
    code = await bo_votes_with_his_third_code(club, letters)
    await correct_and_close(club)
    await only_the_file_knows_who_took_part(club)
    await a_copy_keeps_the_codes(club, code)


async def make_codes_and_open(club):
    assert "--way" in await club.refused(*club.act("codes make", "members.csv"))
    assert (await club.run(*club.act("codes make", "members.csv", "--way", "code")))["codes"] == 3
    assert (await club.run(*club.act("codes make", "members.csv")))["codes"] == 0
    shutil.copy("club.codes", "deputy.codes")
    await club.run("organiser", "proxies", "allow", club.id, "1")
    await club.run("organiser", "draft", "election.json", f"--change={club.id}")
    assert (await club.run("organiser", "proxies", "list", club.id))["most"] == 1
    for command in (("open", club.id, "--yes"), ("roll", club.id, "members.csv")):
        assert "--codes FILE" in await club.refused("organiser", *command)
    assert (await club.run(*club.act("open", "--yes")))["status"] == "open" and "Who shall chair" in club.told


async def write_and_send_letters(club, inbox):
    first = await club.letters()
    assert [(row["number"], row["postal_1"]) for row in first.values()] == [
        ("007", "Kai 1"),
        ("8", "Kai 2"),
        ("9", "Kai 3"),
    ]
    assert (await club.run(*club.act("codes letters")))["letters"] == 3
    for sent in (2, 0):
        assert (await club.run(*club.act("codes send", *inbox.account, "--yes")))["sent"] == sent
    assert message_from_bytes(inbox[0])["To"] == "code.ada@example.org"
    assert first["Ada Abel"]["link"] in plain_text(inbox[0])
    return first


async def ada_votes_and_her_code_is_used(club, first):
    await club.run("voter", "login", "--wallet", "ada", "--code-file", "-", typed=first["Ada Abel"]["link"])
    assert (await club.run(*club.cast("ada")))["recorded"]
    assert "another voter's" in await club.refused(*club.login("ada"), first["Bo Berg"]["code"])
    await club.run(*club.login("thief"), first["Ada Abel"]["code"])
    assert "used already" in (said := await club.refused(*club.cast("thief"))) and "sue@example.org" in said
    assert "begun to vote" in await club.refused(*club.act("codes replace", "007", "--yes"))


async def bo_votes_with_his_third_code(club, first):
    await club.run(*club.act("codes replace", "bo berg", "--yes"))
    (club.folder / "late.csv").write_text(HEAD + "10;Di Dorn;;Kai 4;Kiel\n")
    assert (await club.run(*club.act("roll", "late.csv")))["roll"] == 4
    second = await club.letters()
    older = await club.letters(codes="deputy.codes")
    assert {row["code"] for row in older.values()} == {row["code"] for row in second.values()}
    await club.run(*club.act("codes replace", "8", "--yes", codes="deputy.codes"))
    third = await club.letters("--reminder", "--genesis", club.town.cluster.genesis.hash.hex())
    assert list(third) == ["Bo Berg", "Cy Cole", "Di Dorn"]
    for ended in (first, second):
        said = await club.refused(*club.login("bo"), ended["Bo Berg"]["code"])
        assert "replaced" in said and "sue@example.org" in said
    code = third["Bo Berg"]["code"]
    assert "typing error" in await club.refused(*club.login("bo"), "01"[code[0] == "0"] + code[1:])
    await club.run(*club.login("bo"), code.lower().replace("-", " "))
    await club.run(*club.cast("bo"))
    return code


async def correct_and_close(club):
    await club.run(*club.act("codes remove", "9", "--yes"))
    await club.run(*club.act("deadline", later(2), "--yes", "--mail"))
    assert "nobody is mailed" in club.told
    assert "--reminder" in await club.refused("organiser", "reminders", club.id, "--at", later(1))
    shown = await club.run(*club.act("notice", " Grace\thas withdrawn.\r\n", "--yes"))
    assert shown["notice"] == "Grace has withdrawn."
    assert "--codes FILE" in await club.refused("organiser", "close", club.id, "--yes")
    await club.run(*club.act("close", "--yes"))
    await club.town.attested(unb64(club.id), club.account)


async def only_the_file_knows_who_took_part(club):
    voters = (await club.run(*club.act("voters")))["voters"]
    assert {one["name"]: one["took_part"] for one in voters} == {"Ada Abel": True, "Bo Berg": True, "Di Dorn": False}
    assert "destroy the code file" in club.told
    known = (await club.run("organiser", "voters", club.id))["voters"]
    assert {one[field] for one in known for field in ("number", "name", "email")} == {None}


async def a_copy_keeps_the_codes(club, code):
    before, club.id = club.id, (await club.run("organiser", "copy", club.id))["election"]
    assert "--no-voters" in await club.refused(*club.act("codes make", "--new-file", codes="new.codes"))
    await club.run(*club.act("open", "--yes"))
    assert (await club.letters())["Bo Berg"]["code"] == code
    assert (await club.run(*club.cast("bo")))["recorded"] and club.id != before
    assert (await club.run(*club.act("cancel", "--yes")))["status"] == "cancelled"


async def test_before_the_signature_is_told_what_is_amiss_and_what_no_ballot_shows(club):
    asked = {
        "text": "Who?",
        "method": "plurality",
        "options": ["Ada", "Bo", "Cy"],
        "max_choices": 1,
        "rules": {"seats": 2, "quorum": 4},
    }
    await club.drafts("shown", questions=[asked], closes_at=None, claims_s=90, epochs={"minutes": 15, "ballots": 30})
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    said = await club.refused(*club.act("open", "--yes"))
    assert "question 1 has a quorum of 4 voters, and the roll has only 3" in said and "needs a deadline" in said
    await club.run("organiser", "deadline", club.id, later(1))
    (club.folder / "late.csv").write_text(HEAD + "10;Di Dorn;;Kai 4;Kiel\n")
    await club.run(*club.act("roll", "late.csv"))
    await club.run(*club.act("open", "--yes"))
    for words in ("rules of question 1: ", "seats 2", "every 15 minutes, at least 30", "claimed for 90 seconds"):
        assert words in club.told


async def test_with_the_way_both_a_voter_needs_both_and_a_wrong_file_changes_nothing(club):
    await club.drafts("both")
    made = await club.run(*club.act("codes make", "members.csv", "--way", "both"))
    assert (made["roll"], made["refused"]) == (2, 1) and "needs an address" in club.told
    await a_wrong_file_changes_nothing(club)
    await only_the_roll_of_the_file_is_opened(club)
    await ada_needs_her_mailbox_too(club)
    await a_corrected_address_has_a_new_code(club)


async def a_wrong_file_changes_nothing(club):
    (club.folder / "other").write_text("other words or more")
    code_file.save_code_file(club.folder / "other.codes", code_file.new_code_file(bytes(16)), WORDS)
    files = {path: path.read_bytes() for path in club.folder.glob("*.codes")}
    for command in (("codes make", "members.csv", "--way", "both"), ("open", "--yes"), ("cancel", "--yes")):
        assert "passphrase is wrong" in await club.refused(*club.act(*command, words="other"))
        assert "not the code file" in await club.refused(*club.act(*command, codes="other.codes"))
    assert "none at new.codes" in await club.refused(*club.act("codes make", codes="new.codes"))
    assert {path: path.read_bytes() for path in club.folder.glob("*.codes")} == files


async def only_the_roll_of_the_file_is_opened(club):
    file = read_code_file(club.folder / "club.codes", WORDS)
    file.members[0].weight = "2"
    code_file.save_code_file(club.folder / "heavier.codes", file, WORDS)
    assert "another weight or group than in the code file: 007 Ada Abel" in await club.refused(
        *club.act("open", "--yes", codes="heavier.codes")
    )
    (club.folder / "notepad").write_text(WORDS + "\r\n", "utf-8-sig")
    assert (await club.run(*club.act("open", "--yes", "--no-mail", words="notepad")))["status"] == "open"


async def ada_needs_her_mailbox_too(club):
    ada = (await club.letters())["Ada Abel"]
    await club.run(*club.login("ada"), ada["link"])
    assert "mailbox too" in await club.refused(*club.cast("ada"))
    await club.run("voter", "login", "--wallet", "ada", "--email", ada["email"])
    assert (await club.run(*club.cast("ada")))["recorded"]


async def a_corrected_address_has_a_new_code(club):
    wrong = (await club.letters())["Bo Berg"]
    (club.folder / "right.csv").write_text(HEAD + "8;Bo Berg;both.berg@example.org;Kai 2;Kiel\n")
    assert (await club.run(*club.act("roll", "right.csv")))["refused"] == 1 and "take the member off" in club.told
    await club.run(*club.act("codes remove", "8", "--yes"))
    assert (await club.run(*club.act("roll", "right.csv")))["accepted"] == 1
    assert (await club.letters())["Bo Berg"]["code"] != wrong["code"]
    assert "both.berg@example.org" in str(await club.run("organiser", "voters", club.id))


async def test_only_the_letter_of_a_delegate_warns_that_her_vote_is_not_secret(club):
    await club.drafts("delegate", exposed_voters=1)
    names = "Ada", "Bo", "Cy", "Di", "Ed", "Flo"
    members = "".join(f"{number};{name} Abel;1\n" for number, name in enumerate(names, 2))
    (club.folder / "members.csv").write_text(f"Member no.;Name;Weight\n1;Dora Berg;3\n{members}")
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    assert [name for name, row in (await club.letters()).items() if row["warning"]] == ["Dora Berg"]
    assert (await club.run(*club.act("open", "--yes")))["status"] == "open"


async def test_with_the_way_mail_only_members_without_an_address_get_a_code(club):
    await club.drafts("mail")
    await club.run("organiser", "roll", club.id, "members.csv")
    assert "1 voter without an address cannot vote" in await club.refused("organiser", "open", club.id, typed="n\n")
    assert "not opened" in await club.refused("organiser", "minutes", club.id)
    made = await club.run(*club.act("codes make", "members.csv", "--way", "mail"))
    assert (made["accepted"], made["codes"], made["roll"]) == (0, 1, 3)
    await club.run("organiser", "open", club.id, "--yes", "--no-mail")
    (cy,) = (await club.letters()).values()
    assert (cy["name"], cy["postal_1"]) == ("Cy Cole", "Kai 3")
    await club.run(*club.login("cy"), cy["code"])
    assert (await club.run(*club.cast("cy")))["recorded"]
    (club.folder / "late.csv").write_text(HEAD + "10;Di Dorn;;Kai 4;Kiel\n11;Ed Eck;mail.ed@example.org;;\n")
    assert (await club.run(*club.act("roll", "late.csv")))["codes"] == 1
    other = str((await club.run("organiser", "draft", "election.json"))["election"])
    said = await club.refused("voter", "ask", other, "--wallet", "cy")
    assert "another election" in said and "sue@example.org" in said
    assert (await club.run("organiser", "close", club.id, "--yes"))["status"] != "open"
    await a_copy_gets_a_new_code_file(club, cy["code"])


async def a_copy_gets_a_new_code_file(club, earlier_code):
    club.id, making = (await club.run("organiser", "copy", club.id))["election"], ("members.csv", "--new-file", "--yes")
    assert "--new-file" in await club.refused(*club.act("codes make", codes="new.codes"))
    assert "exists already" in await club.refused(*club.act("codes make", *making))
    made = await club.run(*club.act("codes make", *making, codes="new.codes"))
    assert (made["accepted"], made["codes"], made["roll"]) == (0, 2, 5)
    await club.run(*club.act("open", "--yes", "--no-mail", codes="new.codes"))
    cy = (await club.letters(codes="new.codes"))["Cy Cole"]
    assert cy["code"] != earlier_code and cy["postal_1"] == "Kai 3"
    await club.run(*club.login("cy again"), cy["code"])
    assert (await club.run(*club.cast("cy again")))["recorded"]
