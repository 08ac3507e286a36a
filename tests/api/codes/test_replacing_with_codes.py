"""A list replaces a roll whose members have voting codes: those who stay keep theirs."""

import pytest

from tests.support.api.code_commands import club  # noqa: F401

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LAST_YEAR = "Name;E-mail\nAda Abel;ada@old.example\nBo Berg;bo@old.example\nCy Cole;cy@old.example\n"
THIS_YEAR = "Name;E-mail\nAda Abel;ada@old.example\nBo Berg;bo@new.example\nDi Dahl;di@new.example\n"


@pytest.mark.parametrize("way", ["code", "both"])
async def test_who_stays_keeps_the_code_and_the_old_list_gives_nobody_a_second(club, way):  # noqa: F811
    await club.drafts(way)
    for name, text in (("last.csv", LAST_YEAR), ("this.csv", THIS_YEAR)):
        (club.folder / name).write_text(text)
    await club.run(*club.act("codes make", "last.csv", "--way", way))
    before = await club.letters()
    done = await club.run(*club.act("roll", "this.csv", "--replace", "--yes"))
    assert done.items() >= {"accepted": 1, "changed": 1, "removed": 1, "roll": 3}.items()
    (club.folder / "letters.csv").unlink()
    after = await club.letters()
    assert set(after) == {"Ada Abel", "Bo Berg", "Di Dahl"} and after["Bo Berg"]["code"] == before["Bo Berg"]["code"]
    (club.folder / "last.csv").write_text(LAST_YEAR.partition("Cy")[0])
    again = await club.run(*club.act("roll", "last.csv", "--yes", "--distinct", "none"))
    assert (again["accepted"], again["refused"], again["roll"]) == (0, 1, 3)


@pytest.mark.parametrize("way", ["code", "mail"])
async def test_a_code_follows_its_member_and_not_the_number(club, way):  # noqa: F811
    def write(*names):
        lines = (f"{number};{name}" for number, name in enumerate(names, 1))
        (club.folder / "list.csv").write_text("\n".join(["Member no;Name", *lines]))

    async def codes():
        (club.folder / "letters.csv").unlink(missing_ok=True)
        return {name: letter["code"] for name, letter in (await club.letters()).items()}

    await club.drafts(way)
    write("Paul Pine", "Cora Cedar", "Dora Deal")
    await club.run(*club.act("codes make", "list.csv", "--way", way))
    before = await codes()
    club.id = (await club.run("organiser", "copy", club.id))["election"]
    write("Rita Rowan", "Cora Cedar", "Dora Deal")
    assert (await club.run(*club.act("roll", "list.csv", "--yes")))["refused"] == 1
    assert await codes() == before
    write("Rita Rowan", "Ben Birch", "Cora Cedar", "Dora Deal")
    done = await club.run(*club.act("roll", "list.csv", "--replace", "--yes", "--distinct", "all"))
    assert done.items() >= {"accepted": 2, "changed": 2, "removed": 1, "roll": 4}.items()
    assert (await club.run(*club.act("roll", "list.csv", "--yes"))).items() >= {"refused": 0, "roll": 4}.items()
    after = await codes()
    assert {name for name, code in after.items() if code in before.values()} == {"Cora Cedar", "Dora Deal"}
    assert (after["Cora Cedar"], after["Dora Deal"]) == (before["Cora Cedar"], before["Dora Deal"])
