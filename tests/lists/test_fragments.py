"""A part of a name, or a punctuation mark, is no voter. A member without an address is one."""

from typing import Any

import pytest

from ballot.lists.columns import Chosen
from ballot.lists.roll import read_roll
from tests.support.checked_lists import Result, check_all, kinds, labels
from tests.support.lists import A, B, C

pytestmark = pytest.mark.slow

EVERY_ADDRESS = {"isEveryAddress": True}
NAMES_CHOSEN = {"columns": {1: "name"}}
TWO_RECIPIENTS = f"Max Moor <{A}>, Oli Oak <{B}>"


def check(text: str, choices: dict[str, Any], *, needs_addresses: bool = False) -> Result:
    return check_all((text, choices), needs_addresses=needs_addresses)[0]


def without_address(result: Result) -> list[str]:
    return [voter["name"] for voter in result["voters"] if not voter["email"]]


@pytest.mark.parametrize("needs_addresses", [False, True])
@pytest.mark.parametrize(
    ("text", "choices"),
    [
        (f"Max Moor <{A}>, Van Nash, Ned Otto <{C}>, Oli Oak <{B}>.", {}),
        (f"Max Moor <{A}>, Van Nash, Ned Otto <{C}>, Oli Oak <{B}>", NAMES_CHOSEN),
        (f"Moor,Max,{A}\nNash,Ned,{B},{C}", EVERY_ADDRESS),
        (f"Name,Email\nMax,{A}\nNed,{B}\nOli,{C}", EVERY_ADDRESS),
        (f"{TWO_RECIPIENTS}\nVan Nash, Ned Otto\n<{C}>", {}),
        (f"Max Moor <{A}>\nOli Oak <{B}>\nNash, Ned\n<{C}>", {}),
        (f"{TWO_RECIPIENTS}, Ned <{C}>\nAnn Lee, Van Holt, Bo Jo", {}),
    ],
)
def test_a_piece_of_a_line_gets_no_vote_and_opens_the_table(
    text: str, choices: dict[str, Any], needs_addresses: bool
) -> None:
    result = check(text, choices, needs_addresses=needs_addresses)
    assert sorted(voter["email"] for voter in result["voters"]) == sorted([A, B, C])
    assert not result["isClean"]


def test_a_tick_gives_a_vote_to_a_name_between_recipients() -> None:
    result = check(f"Max Moor <{A}>, Uwe Ott, Oli Oak <{B}>", {"ticks": {"badAddress": {"2": True}}})
    assert without_address(result) == ["Uwe Ott"]


@pytest.mark.parametrize("choices", [{}, EVERY_ADDRESS])
@pytest.mark.parametrize("name", ["Petra Novak", "Novak, Petra", "van Dam, Els", "李伟"])
def test_a_member_on_a_line_of_her_own_gets_a_code(name: str, choices: dict[str, Any]) -> None:
    result = check(f"{TWO_RECIPIENTS}\n{name}", choices)
    assert (without_address(result), result["isSettled"]) == ([name], True)


@pytest.mark.parametrize(
    "text",
    [
        f"Max Moor\n{A}\nOli Oak\n{B}",
        f"Hi Sue\n{TWO_RECIPIENTS}\nBob",
        f"1. Max Moor <{A}>\n2. Petra Novak\n3.",
        f"Name,Email\nMax Moor,{A}\nPetra Novak,",
        "Max Moor\nPetra Novak",
        "1. Max Moor\n2. Petra Novak\n3.\n4.",
    ],
)
def test_the_table_opens_for_every_line_without_an_address(text: str) -> None:
    assert not check(text, {})["isClean"]


@pytest.mark.parametrize(
    "text",
    [
        "1. Max Moor\n2.\n3. Petra Novak",
        "(1) Max Moor\n(2)\n(3) Petra Novak",
        "a) Max Moor\nb)\nc) Petra Novak",
        "A. Max Moor\nB.\nC. Petra Novak",
        "i. Max Moor\nii.\niii. Petra Novak",
        "1.) Max Moor\n2.)\n3.) Petra Novak",
        f"1. Max Moor <{A}>\n2.\n3. Petra Novak <{B}>",
    ],
)
def test_an_empty_numbered_line_gets_no_code_unless_it_is_ticked(text: str) -> None:
    result = check(text, {})
    assert (kinds(result), result["isClean"]) == (["voter", "out", "voter"], False)
    assert kinds(check(text, {"answers": {"remark": True}})) == ["voter"] * 3


@pytest.mark.parametrize("last_line", ["", "Total: 3", "As of January 2027", "4", "3a."])
def test_members_may_be_known_by_a_number_with_a_full_stop(last_line: str) -> None:
    assert labels(check(f"Member number\n1.\n2.\n3.\n{last_line}", {}))[:3] == ["1.", "2.", "3."]


@pytest.mark.parametrize("text", ["1.\n2.\n3.", "7."])
def test_bare_list_numbers_are_members_only_if_the_organiser_says_so(text: str) -> None:
    assert labels(check(text, {})) == []
    assert labels(check(text, {"columns": {1: "number"}})) == text.split()


def test_an_empty_numbered_row_of_a_table_gets_no_code() -> None:
    result = check("Member number\tName\n1.\tMax Moor\n2.\t\n3.\tPetra Novak", {})
    assert kinds(result)[-3:] == ["voter", "out", "voter"]


@pytest.mark.parametrize("text", ["Ada Berg\n.\nBo Lind", "Name\nAda Berg\n…\nBo Lind"])
def test_punctuation_gets_no_code_even_if_it_is_ticked(text: str) -> None:
    for choices in ({}, {"answers": {"badAddress": True, "remark": True}}):
        result = check(text, choices)
        assert (labels(result), result["isClean"]) == (["Ada Berg", "Bo Lind"], False)


@pytest.mark.parametrize("chosen", [Chosen(), Chosen(email="all")])
def test_the_command_takes_no_piece_of_a_line_for_a_member(chosen: Chosen) -> None:
    upload = read_roll(f"Max Moor <{A}>, Van Nash, Ned Otto <{C}>, Oli Oak <{B}>.".encode(), chosen=chosen)
    assert [member.email for member in upload.members] == [A, C, B]
