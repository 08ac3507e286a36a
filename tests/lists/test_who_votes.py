"""Lists that say who may vote, or have a member in several groups."""

import json
import os
import pty
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.lists.columns import Chosen
from ballot.lists.comparison import RollEntry, compare
from ballot.lists.roll import read_roll
from tests.support.checked_lists import check_all
from tests.support.lists import A, B, C, command, workbook

OPTIONS = {"ineligible": "--keep-ineligible", "per_group": "--per-group", "eligible": "--eligible-column"}
ADA, BO, CY = "Ada Berg", "Bo Lind", "Cy Roy"
PETRA = ["Petra Sommer (1a)", BO, "Petra Sommer (3b)"]


class Case(NamedTuple):
    """The command `asks` this, and `chosen` answers it. Without an answer, it takes the names in `unanswered`."""

    data: bytes
    asks: str
    chosen: dict[str, str]
    names: list[str]
    unanswered: list[str]


def marked(heading: str, *cells: str) -> bytes:
    lines = (";".join(line) for line in zip((ADA, BO, CY), (A, B, C), cells, strict=True))
    return "\n".join([f"Name;Email;{heading}", *lines]).encode()


def without_bo(data: bytes, unanswered: tuple[str, ...] = (ADA, CY)) -> Case:
    return Case(data, "ineligible", {"ineligible": "none"}, [ADA, CY], list(unanswered))


def everybody(data: bytes) -> Case:
    return Case(data, "", {}, [ADA, BO, CY], [ADA, BO, CY])


def per_group(text: str, names: list[str], unanswered: tuple[str, ...] = ("Petra Sommer", BO)) -> Case:
    return Case(text.encode(), "per_group", {"per_group": "all"}, names, list(unanswered))


YES_AND_NO = marked("Eligible to vote", "Yes", "No", "Yes")
PARENTS = f"Name;Email;Group\nPetra Sommer;{A};1a\n{BO};{B};1a\nPetra Sommer;{A};3b"
CASES = {
    "yes and no": without_bo(YES_AND_NO),
    "German": without_bo(marked("Stimmberechtigt (J/N)", "ja", "NEIN", "J")),
    "French": without_bo(marked("Droit de vote ?", "Oui", "Non", "Oui")),
    "ones and zeros": without_bo(marked("Can vote", "1", "0", "1")),
    "crosses and gaps": without_bo(marked("Voting member", "x", "", "X")),
    "only the exceptions": without_bo(marked("Eligible", "", "no", "")),
    "a negative heading": without_bo(marked("Non-voting", "", "yes", "no")),
    "a status": without_bo(marked("Membership type", "Full", "Non-voting", "Honorary")),
    "a workbook": without_bo(
        workbook(List=[["Name", "Email", "May vote"], [ADA, A, True], [BO, B, False], [CY, C, True]])
    ),
    "neither yes nor no": without_bo(marked("Eligible", "Yes", "pending", "Yes"), (ADA, BO, CY)),
    "a cross beside ticks": without_bo(marked("Eligible", "✓", "x", "✓"), (ADA, BO, CY)),
    "kept anyway": Case(YES_AND_NO, "ineligible", {"ineligible": "3"}, [ADA, BO, CY], [ADA, CY]),
    "the column is ignored": Case(YES_AND_NO, "ineligible", {"eligible": "none"}, [ADA, BO, CY], [ADA, CY]),
    "a chosen column": Case(
        marked("Paid", "Yes", "No", "Yes"), "", {"eligible": "3", "ineligible": "none"}, [ADA, CY], [ADA, BO, CY]
    ),
    "all may vote": everybody(marked("Eligible to vote", "Yes", "Yes", "yes")),
    "who may stand": everybody(marked("Eligible to stand", "Yes", "No", "Yes")),
    "who has voted": everybody(marked("Voted", "Yes", "No", "Yes")),
    "a parent in two classes": per_group(PARENTS, PETRA),
    "twins in the second class": per_group(f"{PARENTS}\nPetra Sommer;{A};3B", PETRA),
    "two classes in a cell": per_group(f"Name;Email;Group\nPetra Sommer;{A};1a, 3b\n{BO};{B};1a", sorted(PETRA)),
    "a numbered parent": per_group(f"Member no;Name;Group\n7;Petra Sommer;1a\n8;{BO};1a\n7;Petra Sommer;3b", PETRA),
    "only addresses": per_group(f"Email;Group\n{A};1a\n{A};3b", [f"{A} (1a)", f"{A} (3b)"], ("",)),
    "one ballot": Case(
        PARENTS.encode(), "per_group", {"per_group": "none"}, [BO, "Petra Sommer"], [BO, "Petra Sommer"]
    ),
}
every_case = pytest.mark.parametrize("name", CASES)


@every_case
def test_the_api_refuses_no_list_for_lack_of_an_answer(name: str) -> None:
    case = CASES[name]
    for chosen, names in (({}, case.unanswered), (case.chosen, case.names)):
        upload = read_upload("text/csv", case.data, "", Chosen(**chosen))
        assert sorted(member.name for member in upload.members) == sorted(names)


@every_case
def test_the_command_names_the_option_and_goes_on(name: str) -> None:
    case = CASES[name]
    unanswered = command(case.data)
    assert unanswered.exit_code == 0 and (OPTIONS.get(case.asks, "note:") in unanswered.stderr) == bool(case.asks)
    done = command(case.data, *(word for what, value in case.chosen.items() for word in (OPTIONS[what], value)))
    assert sorted(member.get("name") for member in json.loads(done.stdout)["members"]) == sorted(case.names)


def test_the_page_shows_every_such_list_and_asks_wherever_it_differs_from_the_command() -> None:
    results = check_all(*((case.data, {}) for case in CASES.values()))
    for (name, case), result in zip(CASES.items(), results, strict=True):
        assert not result["isClean"], name
        names = sorted(voter["name"] for voter in result["voters"])
        assert not result["isSettled"] or names == sorted(case.unanswered), name


def test_the_page_gives_a_ballot_for_each_group_as_the_command_does() -> None:
    cases = {name: case for name, case in CASES.items() if case.chosen == {"per_group": "all"}}
    answers = {"answers": {"groups": True, "sameName": False}}
    results = check_all(*((case.data, answers) for case in cases.values()))
    for (name, case), result in zip(cases.items(), results, strict=True):
        assert sorted(voter["name"] for voter in result["voters"]) == sorted(case.names), name


def test_the_command_asks_at_a_terminal(tmp_path: Path) -> None:
    (file := tmp_path / "members.csv").write_bytes(YES_AND_NO)
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"y\n")
    arguments = [sys.executable, "-m", "ballot", "organiser", "roll", "A" * 22, str(file)]
    done = subprocess.run(
        arguments, stdin=terminal, capture_output=True, text=True, cwd=tmp_path, timeout=60, check=False
    )
    os.close(keyboard)
    os.close(terminal)
    assert "Give them a vote anyway?" in done.stderr and "voters in the file: 3" in done.stderr


def test_the_names_of_the_children_raise_no_further_question() -> None:
    data = f"Name;Email;Group;Child\nPetra Sommer;{A};1a;Mia\nPetra Sommer;{A};3b;Tom".encode()
    members = read_roll(data, chosen=Chosen(per_group="all")).members
    assert [(member.name, member.group) for member in members] == [(PETRA[0], "1a"), (PETRA[2], "3b")]


def test_a_parent_who_has_voted_gets_no_further_ballot_unasked() -> None:
    roll = [RollEntry(id="petra", name="Petra Sommer", email=A, group="1a", began=True)]
    found = compare(roll, read_roll(PARENTS.encode(), chosen=Chosen(per_group="all")).members)
    assert {doubt.member.name for doubt in found.doubts} == {member.name for member in found.new} - {BO} != set()
