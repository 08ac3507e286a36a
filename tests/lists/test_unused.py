"""Whatever a list has that is not used is shown in the table, and named in the warnings of the command and the API."""

import json

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.lists.columns import MOST_COLUMNS, Chosen
from tests.support.checked_lists import check, check_all, kinds, labels
from tests.support.lists import A, B, C, command, workbook

pytestmark = pytest.mark.slow

NAMES = "Nora Quill", "Omar Reyes", "Pia Stone", "Raj Tandon", "Sofie Ulm", "Theo Vance"
DECIDING = [
    ("Has voting rights at AGM?", "Yes", "No"),
    ("Eligible 2027", "Yes", "No"),
    ("Stimmberechtigt 2027", "ja", "nein"),
    ("Membership type", "Full", "Associate (non-voting)"),
    ("Mitgliedsart", "ordentlich", "fördernd"),
    ("Membership expires", "2027-12-31", "2024-03-31"),
]
every_deciding_column = pytest.mark.parametrize(("heading", "usual", "odd"), DECIDING)


def with_column(heading: str, cells: list[str]) -> str:
    rows = (f"{name},{name.split()[0].lower()}@example.org,{cell}" for name, cell in zip(NAMES, cells, strict=True))
    return "\n".join([f"Name,Email,{heading}", *rows])


def with_odd_third(heading: str, usual: str, odd: str) -> str:
    return with_column(heading, [usual, usual, odd, usual, usual, usual])


def warnings_about(content: str | bytes, **chosen: str) -> list[str]:
    data = content.encode() if isinstance(content, str) else content
    return read_upload("text/csv", data, "", Chosen(**chosen)).warnings


@every_deciding_column
def test_the_table_sums_up_an_unused_column_which_can_then_decide(heading: str, usual: str, odd: str) -> None:
    choices = {"columns": {3: "eligible"}, "values": {usual.lower(): True, odd.lower(): False}}
    unasked, chosen = check(with_odd_third(heading, usual, odd), choices)
    assert (unasked["isClean"], unasked["unused"]["columns"]) == (False, {heading: [[usual, 5], [odd, 1]]})
    assert (kinds(chosen), chosen["unused"]["columns"]) == (["voter", "voter", "out", "voter", "voter", "voter"], {})


@every_deciding_column
def test_the_command_enrols_everybody_and_warns_until_a_column_is_chosen(heading: str, usual: str, odd: str) -> None:
    text = with_odd_third(heading, usual, odd)
    [warning] = warnings_about(text)
    assert f"{heading!r} is not read, and has {usual!r} (5), {odd!r} (1)" in warning
    done = command(text.encode())
    assert (len(json.loads(done.stdout)["voters"]), f"warning: {warning}" in done.stderr) == (6, True)
    assert warnings_about(text, eligible="none") == warnings_about(text, eligible="3", eligible_values=usual) == []


@pytest.mark.parametrize("cells", [[f"note {name}" for name in NAMES], ["Full"] * 6])
def test_a_column_that_sorts_nobody_opens_the_table_without_a_summary_or_a_warning(cells: list[str]) -> None:
    text = with_column("Remarks", cells)
    [result] = check(text)
    assert (result["isClean"], result["unused"]["columns"], warnings_about(text)) == (False, {"Remarks": []}, [])


def test_the_odd_row_at_the_end_of_a_long_list_is_counted() -> None:
    text = "\n".join(["Email,Kind", *(f"m{number}@example.org,Full" for number in range(3000)), f"{A},Guest"])
    assert check(text)[0]["unused"]["columns"] == {"Kind": [["Full", 3000], ["Guest", 1]]}
    assert "'Guest' (1)" in warnings_about(text)[0]


def test_members_without_an_address_are_counted_too() -> None:
    text = f"Name,Email,Kind\nNora Quill,{A},Full\nPia Stone,,Guest\nOmar Reyes,{B},Full\nTotal,,"
    assert check(text)[0]["unused"]["columns"] == {"Kind": [["Full", 2], ["Guest", 1]]}
    assert "'Kind' is not read, and has 'Full' (2), 'Guest' (1)" in warnings_about(text)[0]


def test_unused_addresses_are_pointed_out() -> None:
    text = f"Name,Email,Partner's other email\nNora Quill,{A},{C}\nOmar Reyes,{B},"
    [result] = check(text)
    assert (result["isClean"], result["unused"]["columns"]) == (False, {"Partner's other email": 1})
    [warning] = warnings_about(text)
    assert "its addresses (1) get no vote" in warning


def test_a_column_that_was_recognised_hides_no_other() -> None:
    [warning] = warnings_about(f"Email,Eligible,Kind\n{A},yes,Full\n{B},yes,Guest")
    assert "'Kind'" in warning


def test_a_line_above_the_headings_is_shown() -> None:
    [result] = check(f"Fred Gull\nName,Email\nAda,{A}")
    assert (result["isClean"], result["unused"]["titles"]) == (False, ["Fred Gull"])


@pytest.mark.parametrize(
    ("text", "is_clean"),
    [
        (f"{A}\n{B}", True),
        (f"Name,Email,Notes\nAda,{A},\nBo,{B},", True),
        (f"Member no,Name,Email\n11,Ada,{A}\n14,Bo,{B}", True),
        (f"Name,Email\nAda,{A}\nBo,{A}", False),
        (f"Name,Email\nAda,{A}\nAda,{B}", False),
        (f"Name,Email,Street\nAda,{A},Ring 1\nBo,{B},Weg 2", False),
    ],
)
def test_only_voters_with_addresses_of_their_own_and_nothing_else_skip_the_table(text: str, is_clean: bool) -> None:
    assert check(text)[0]["isClean"] == is_clean


@pytest.mark.parametrize(
    "text",
    [
        "Riverside Choir\nMembers entitled to vote\nNora Quill\nOmar Reyes",
        "Nora Quill; Omar Reyes\nRaj Tandon; Sofie Ulm",
        "Nora Quill\tRaj Tandon\nOmar Reyes\tSofie Ulm",
    ],
)
def test_bare_names_for_voting_codes_are_shown(text: str) -> None:
    [result] = check_all((text, {}), needs_addresses=False)
    assert result["voters"] and not result["isClean"]


@pytest.mark.parametrize(
    ("text", "line", "on_the_page"),
    [
        (f"Name,Email\nNora Quill,{A}\nWaiting List,\nSofie Ulm,{B}", "line 3 (Waiting List)", 3),
        (f"Member no,Name,Email\n11,Nora Quill,{A}\n14,Vacant,\n19,Pia Stone,{B}", "line 3 (14 Vacant)", 2),
    ],
)
def test_the_command_names_the_lines_of_voters_without_an_address(text: str, line: str, on_the_page: int) -> None:
    done = command(text.encode(), "--eligible-column", "none")
    assert len(json.loads(done.stdout)["members"]) == 3
    assert f"check that each is a member: {line}\n" in done.stderr
    [result] = check(text)
    assert (len(labels(result)), result["isClean"]) == (on_the_page, False)


@pytest.mark.parametrize(("last_row", "ending"), [("", "lines 2 to 61"), (f"99,Ada,{A}", "(50 Bo) and 10 more")])
def test_many_voters_without_an_address_get_a_warning_of_limited_length(last_row: str, ending: str) -> None:
    rows = (f"{number},Bo," for number in range(1, 61))
    [warning] = warnings_about("\n".join(["Member no,Name,Email", *rows, last_row]))
    assert warning.endswith(ending)


def test_columns_beyond_the_limit_are_said_to_be_unread() -> None:
    gap = [""] * (MOST_COLUMNS - 1)
    rows = [["Email", *gap, "Votes"], [A, *gap, "3"], [B, *gap, "5"]]
    for content in ("\n".join(map(",".join, rows)), workbook(List=rows)):
        [result] = check(content)
        assert (result["isClean"], result["unused"]["hasFurtherColumns"]) == (False, True)
        [warning] = warnings_about(content, eligible="none")
        assert warning.startswith("only the first 200 columns are read")
