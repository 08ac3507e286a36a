"""One table of lists, read by the API and by the command."""

import json
import re

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.http.plumbing.problems import Refused
from ballot.lists import workbook
from ballot.lists.columns import Chosen
from ballot.lists.roll import read_roll
from ballot.lists.sheet import SheetError
from scripts import list_words
from tests.support import lists, pasted_lists, untidy_lists
from tests.support.lists import ROLLS, A, B, command

CASES = lists.CASES | untidy_lists.CASES | pasted_lists.CASES
OPTIONS = {role: f"--{role}-column" for role in ("email", "weight", "number", "name", "group")}
OPTIONS |= {what: f"--{what}" for what in ("sheet", "encoding", "decimal")}
OPTIONS |= {"keep": "--keep-lines", "apart": "--keep-apart"}
every_case = pytest.mark.parametrize("name", CASES)


@every_case
def test_the_api_reads_it(name: str) -> None:
    case = CASES[name]
    if case.asks:
        words = {"file": "save the", "encoding": "state its encoding"}.get(case.asks, f"?{case.asks}=")
        with pytest.raises(Refused, match=re.escape(words)):
            read_upload("text/csv", case.data)
    else:
        read_upload("text/csv", case.data)
    if case.asks != "file":
        chosen = dict(case.chosen)
        upload = read_upload("text/csv", case.data, chosen.pop("encoding", ""), Chosen(**chosen))
        voters = {address: float(weight) for address, weight in upload.voters.items()}
        assert (voters, {one.line: one.cause for one in upload.refused}) == (case.voters, case.refused)
        members = [f"{m.number}|{m.name}|{m.email}|{m.weight}|{m.group}|{'/'.join(m.postal)}" for m in upload.members]
        assert case.members in (None, members)


@every_case
def test_the_command_reads_it(name: str) -> None:
    case = CASES[name]
    if case.asks:
        asked = command(case.data)
        assert asked.exit_code == 1 and OPTIONS.get(case.asks, "save the") in asked.stderr
    done = command(case.data, *(word for what, value in case.chosen.items() for word in (OPTIONS[what], value)))
    assert [int(line) for line in re.findall(r"^line (\d+):", done.stderr, re.MULTILINE)] == list(case.refused)
    if case.voters or case.members:
        assert json.loads(done.stdout)["voters"] == case.voters
    else:
        assert done.exit_code == 1 and "nobody was added" in done.stderr


def test_the_page_has_the_current_words() -> None:
    assert list_words.MODULE.read_text("utf-8") == list_words.generated(), "run make generate"


def test_the_command_says_which_column_became_what() -> None:
    data = f"Name,E-mail,Boats,Shares\nA,{A},1,12\nB,{B},2,3".encode()
    assert "the column 'Boats' or 'Shares' has numbers" in command(data).stderr
    assert "there are: 1 (Name), 2 (E-mail), 3 (Boats), 4 (Shares)" in command(data, "--weight-column", "Votes").stderr
    assert command(data, "--weight-column", "shares", "--eligible-column", "none").stderr.splitlines() == [
        "column 1 (Name): the names",
        "column 2 (E-mail): the addresses",
        "column 3 (Boats): ignored",
        "column 4 (Shares): the weights",
        "voters in the file: 2, with weights from 3 to 12, 15 in all",
    ]


def test_the_command_says_whose_lines_it_added_up() -> None:
    assert f"lines 2, 4: one member, whose weights add up to 0.2: Ada {A}" in command(CASES["two flats"].data).stderr


def test_a_club_has_all_its_members_and_groups_only_if_a_question_names_one() -> None:
    data = (ROLLS / "rowing-club.csv").read_bytes()
    upload = read_roll(data, "windows-1252")
    assert (len(upload.members), upload.refused, upload.sharing, len(upload.voters)) == (60, [], 2, 56)
    assert str(upload.members[30]) == "1031 Gül Haddad" and not any(one.group for one in upload.members)
    grouped = read_roll(data, "windows-1252", Chosen(groups=frozenset({"Juniors"})))
    assert {one.group for one in grouped.members} == {"Masters", "Juniors", "Touring"}


def test_no_postal_address_is_sent() -> None:
    sent = json.loads(command(CASES["a list for letters"].data).stdout)["members"]
    assert sent == [{"number": "1", "name": "Ada Berg", "email": "", "weight": 1}]


@pytest.mark.parametrize("limit", ["MOST_BYTES", "MOST_CELLS"])
def test_a_workbook_that_unpacks_to_too_much_is_refused(limit: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(workbook, limit, 10)
    with pytest.raises(SheetError, match="more than"):
        read_roll(CASES["a workbook"].data)
