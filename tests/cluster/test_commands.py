"""An election by commands alone, on three real nodes: from the draft to the board."""

import json
from pathlib import Path

import pytest

from ballot.ledger.format.base64url import unb64
from ballot.ledger.format.frame import frame
from ballot.people.election_file import EXAMPLE
from ballot.voting.franchise import MAX_WEIGHT_CLASSES
from tests.support.shell import QuickShell
from tests.support.town import Town

pytestmark = pytest.mark.cluster


async def test_an_election_is_held_by_commands_alone(town: Town, tmp_path: Path) -> None:
    olga = QuickShell(town, tmp_path, "olga@example.org", "organiser", "--login", str(tmp_path / "login"))
    vera = QuickShell(town, tmp_path, "vera@example.org", "voter", "--wallet", str(tmp_path / "wallet"))
    name = await opened(town, olga, vera.email, tmp_path)
    await town.caught_up()
    genesis = town.cluster.genesis
    (tmp_path / "genesis").write_bytes(frame("genesis-file", genesis.header, genesis.public))
    known = [*vera.introduction, "--genesis", str(tmp_path / "genesis")]
    assert await vera.json("register", *known, code=True) == {"logged_in": vera.email}
    [listed] = (await vera.json("elections"))["elections"]
    assert (listed["id"], listed["status"], listed["you"]) == (name, "open", "nothing yet")
    out, err = await vera.in_new_process.run("cast", name, "--vote", "Ada, 2", "--within", "0.02", "--yes", "--json")
    recorded = json.loads(out)
    assert recorded["recorded"] > 0 and not recorded["again"] and "1. Ada (1)" in err
    assert "no result yet" in (await olga.run("results", name, status=1))[1]
    await olga.run("close", name, "--yes")
    await olga.run("publish", name, "--yes")
    await town.attested(unb64(name))
    assert "Who shall chair the club? Ada" in (await olga.run("results", name))[0]
    assert "Who shall chair the club?,1,Ada,1,yes" in (await olga.run("results", name, "--csv"))[0]
    assert (await olga.run("quorum", name))[0] == "No question has a quorum.\n"
    assert "NoSecondRound" in (await olga.run("second-round", name, "--closes", "2099-06-18T18:00+02:00", status=1))[1]
    assert (await olga.json("copy", name, "--title", "Next year")).items() >= {"title": "Next year", "roll": 1}.items()
    [state] = (await vera.json("status"))["elections"]
    assert (state["entry"], state["receipt_verifies"], state["on_board"]) == (recorded["recorded"], True, True)


async def opened(town: Town, olga: QuickShell, voter: str, folder: Path) -> str:
    """The name of the election in the example file, with this voter."""
    await town.account(olga.email, password=True)
    await town.cluster.grant(olga.email, "organiser")
    file, voters = folder / "election.json", folder / "voters.csv"
    file.write_text(json.dumps(json.loads(EXAMPLE) | {"trustees": [], "closes_at": None}))
    name = str((await olga.in_new_process.json("draft", str(file), *olga.introduction, code=True))["election"])
    voters.write_text(f"{voter}\nrubbish\n")
    out, err = await olga.run("roll", name, str(voters), "--json")
    assert json.loads(out) == {"accepted": 1, "refused": 1, "roll": 1} and "line 2" in err
    voters.write_text(f"Members\n\nE-Mail\nrubbish\n{voter}\n")
    assert "line 5: the address is on the roll already" in (await olga.run("roll", name, str(voters)))[1]
    voters.write_text("".join(f"w{weight}@example.org,{weight}\n" for weight in range(1, MAX_WEIGHT_CLASSES + 2)))
    assert "nobody was added" in (await olga.run("roll", name, str(voters), status=1))[1]
    assert await olga.in_new_process.json("open", name, "--yes") == {"status": "open", "invited": 1}
    assert (await olga.json("remind", name))["reminded"] == 1
    again = (await olga.run("remind", name, status=1))[1]
    assert "once an hour" in again or "still being sent" in again
    return name
