"""A meeting by commands alone."""

import asyncio
import json
import sys
from pathlib import Path

import pytest

from ballot.client import code_file
from ballot.client.chair import Chair
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.people.meeting_file import EXAMPLE
from ballot.schemes.blind.commands import trustee_key
from tests.support.api.code_commands import Club
from tests.support.shell import QuickShell, Shell
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def keys_due(trustee: Shell, meeting: str) -> dict[str, int]:
    """What `ballot trustee attend --once` did."""
    town, passphrase = trustee.town, trustee.folder / "passphrase"
    passphrase.write_text("a passphrase for the meeting\n")
    await town.caught_up()
    options = [f"--election={meeting}", "--email", trustee.email, "--yes", "--once"]
    options += ["--passphrase-file", str(passphrase), "--genesis", town.cluster.genesis.hash.hex()]
    done = await trustee.json("attend", str(trustee.folder / "keys"), *options, code=True)
    return {name: count for name, count in done.items() if count}


async def test_a_meeting_is_held_by_commands_alone(town: Town, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(trustee_key, "BCRYPT_ROUNDS", 1)
    tom = QuickShell(town, tmp_path, "tom@example.org", "trustee", "--url", town.cluster.nodes[0].url)
    chair = QuickShell(town, tmp_path, "chris@example.org", "meeting", "--login", str(tmp_path / "login"))
    clerk = QuickShell(town, tmp_path, chair.email, "organiser", "--login", str(tmp_path / "login"))
    chairs_account = await town.account(chair.email)
    await town.cluster.grant(chair.email, "organiser")
    planned = json.loads(EXAMPLE) | {"trustees": [{"name": "Tom", "email": "tom@example.org"}]}
    planned["votes"][0]["questions"][0]["groups"] = ["North"]
    (tmp_path / "meeting.json").write_text(json.dumps(planned))
    listed = "name,email,section\nMia Berg,mia@example.org,North\nMax Berg,max@example.org,South\n"
    (tmp_path / "members.csv").write_text(listed)
    meeting = (await chair.json("call", str(tmp_path / "meeting.json"), *chair.introduction, code=True))["meeting"]
    await clerk.run("roll", meeting, str(tmp_path / "members.csv"))
    await chair.run("add", meeting, "--motion", "Shall we adjourn?")
    assert "no key yet from Tom" in (await chair.run("drop", meeting, "2", "--yes"))[0]
    await chair.run("begin", meeting)
    printed, _ = await chair.run("show", meeting)
    assert "Open business:\n  vote 1, Are the accounts approved?: open the vote\n" in printed
    assert "warning: the quorum is missing" in printed and "warning: it cannot open: 1 of 1 trustees" in printed
    assert (
        "1 of 2 members are present: a quorum" in (await chair.run("attendance", meeting, "--present", "mia berg"))[0]
    )
    assert await keys_due(tom, meeting) == {"enrolled": 1}
    opened = await chair.json("open", meeting, "--yes")
    assert opened["entitled"] == 1
    closing = asyncio.ensure_future(chair.run("close", meeting, "--yes"))
    await Organiser(chairs_account.api).wait_for(unb64(opened["vote"]), ["published"], PATIENCE_S)
    assert await keys_due(tom.in_new_process, meeting) == {"released": 1}
    assert "Are the accounts approved? Not carried" in (await closing)[0]
    await chair.run("end", meeting, "--yes")
    assert "1. Are the accounts approved?" in (await chair.run("minutes", meeting))[0]


async def test_with_codes_the_chair_signs_each_opening(town: Town, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(code_file, "ROUNDS", 1)
    club = Club(town, tmp_path)
    await club.drafts("meeting")
    (tmp_path / "meeting.json").write_text(EXAMPLE)
    club.id = meeting = (await club.run("meeting", "call", "meeting.json"))["meeting"]
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    letters, signed = await club.letters(), ["--codes", "club.codes", "--passphrase-file", "words", "--yes"]
    await club.run("meeting", "begin", meeting)
    known = [*club.nodes, "--genesis", town.cluster.genesis.hash.hex()]
    for name in ("Ada Abel", "Cy Cole"):
        await club.run("voter", "login", "--wallet", name, *known, "--code", typed=letters[name]["code"] + "\n")
        await club.run("voter", "attend", meeting, "--wallet", name, "--no-wait")
    await club.run("voter", "leave", meeting, "--wallet", "Cy Cole")
    came = (await club.run("meeting", "attendance", meeting, "--gone", "cy cole", *signed[:-1]))["attendance"]
    assert {one["name"]: one["present"] for one in came} == {"Ada Abel": True, "Cy Cole": False}
    assert "--codes" in await club.refused("meeting", "open", meeting, "--yes")
    assert (await club.run("meeting", "open", meeting, *signed))["entitled"] == 1
    assert "1 of 3 members are present" in club.told and "not secret for 1 voter" in club.told
    assert "ballot meeting minutes" in await club.refused("organiser", "minutes", meeting)

    command = [sys.executable, "-m", "ballot", "voter", "attend", "--wallet", "Ada Abel", meeting]
    pipe = asyncio.subprocess.PIPE
    attending = await asyncio.create_subprocess_exec(*command, stdin=pipe, stdout=pipe, stderr=pipe)
    ended = asyncio.ensure_future(attending.communicate(b"Yes\ny\n"))

    async def has_voted() -> bool:
        return ended.done() or (await Chair(club.account.api, unb64(meeting)).show())["votes"][0]["cast"] == 1

    await until(has_voted)
    assert (await club.run("meeting", "close", meeting, *signed))["outcome"][0]["verdict"] == "carried"
    await club.run("meeting", "end", meeting, "--yes")
    assert "Are the accounts approved? Carried" in (await asyncio.wait_for(ended, PATIENCE_S))[1].decode()
