"""In the table, a line with one valid address is a voter or a question, and a line without one is shown."""

import pytest

from tests.support.checked_lists import check, check_all, kinds, labels
from tests.support.lists import A, B, C

pytestmark = pytest.mark.slow

HEADERS = {
    "": [],
    f"From: Kim Coach <{A}>\nDate: Sun, 3 Jan 2027\nTo: Bo Holt <{B}>, {C}\n": [A, B, C],
    f"Subject: Kit, again\nTo: {A}, {B}\n": [A, B],
}
MESSAGES = {
    "Kim: Please send me your email": [],
    "Marta Silva: marta.silva@example.org": ["marta.silva@example.org"],
    "Joe: mine is joe@example.org, thanks!": ["joe@example.org"],
    "+44 7700 900123: Hi, pat@example.org 👍": ["pat@example.org"],
    'Li: @Kim use "li@example.org".': ["li@example.org"],
    "Uma: Uma Ray <uma@example.org>": ["uma@example.org"],
    "Vic: *vic@example.org*": ["vic@example.org"],
    "Zed: ok, will do": [],
}


@pytest.mark.parametrize("needs_addresses", [True, False])
@pytest.mark.parametrize("header", HEADERS)
@pytest.mark.parametrize("stamp", ["[03/01/2027, 18:05:30] ", "03/01/2027, 18:05 - ", "[6:05 PM, 1/3/2027] "])
def test_the_addresses_in_a_chat_vote_and_its_other_lines_are_left_out(
    stamp: str, header: str, needs_addresses: bool
) -> None:
    text = header + "\n".join(stamp + message for message in MESSAGES)
    [result] = check_all((text, {}), needs_addresses=needs_addresses)
    from_chat = [address for addresses in MESSAGES.values() for address in addresses]
    assert [voter["email"] for voter in result["voters"]] == HEADERS[header] + from_chat
    assert labels(result)[-len(from_chat) :] == from_chat
    assert kinds(result)[-len(MESSAGES) :] == ["voter" if addresses else "out" for addresses in MESSAGES.values()]
    assert (result["isSettled"], result["isClean"]) == (True, False)


def test_each_address_of_a_message_votes() -> None:
    [result] = check(f"[03/01/2027, 18:05:30] Sam: mine is {A} but Al's is: {B}, thanks!")
    assert labels(result) == [A, B]


@pytest.mark.parametrize("header", HEADERS)
def test_a_nickname_before_an_address_is_read_alike_below_any_header(header: str) -> None:
    [result] = check(f"{header}Ida Ek ida@example.org\nBaz barry.cole@example.org")
    assert labels(result)[-2:] == ["Ida Ek ida@example.org", "Baz barry.cole@example.org"]


@pytest.mark.parametrize(
    "text",
    [
        f"{A}\nbo {B}",
        f"Name,Email\nAda,{A}\nBo,{B} (work)",
        f"Name,Email\nAda,{A}\n{B},",
        f"Name,Email\nAda,{A}\nHolt,Bo,{B}",
        f"Name,Email\nAda,{A}\n[03/01/2027, 18:05:30] Bo: hi, {B}",
    ],
)
def test_an_address_that_may_be_mistyped_or_misplaced_is_asked_about(text: str) -> None:
    unasked, taken, dropped = check(text, {"answers": {"excerpt": True}}, {"answers": {"excerpt": False}})
    assert (kinds(unasked), kinds(dropped)) == (["voter", "undecided"], ["voter", "out"])
    assert [voter["email"] for voter in taken["voters"]] == [A, B]


def test_an_address_among_words_keeps_its_weight_but_a_scrambled_row_gets_none() -> None:
    _, result = check(f"Email,Votes\n{A},2\n{B} (work),3\n{C},1,5", {"answers": {"excerpt": True}})
    assert [(voter["email"], voter["weight"]) for voter in result["voters"]] == [(A, 2), (B, 3)]


def test_an_address_that_was_taken_can_be_corrected() -> None:
    _, result = check(f"{A}\nbo holt@example.org", {"addresses": {"2": "bo.holt@example.org"}})
    assert (labels(result), result["isSettled"]) == ([A, "bo.holt@example.org"], True)


@pytest.mark.parametrize(("typed", "label"), [(B, B), (f"Jo Banks <{B}>", f"Jo Banks {B}")])
def test_a_message_that_is_given_an_address_does_not_become_a_name(typed: str, label: str) -> None:
    text = f"To: {A}\n[03/01/2027, 18:07:11] Jo Banks: will send mine later"
    _, result = check(text, {"addresses": {"2": typed}})
    assert labels(result) == [A, label]


@pytest.mark.parametrize(
    "text", [f"To: Ada Berg <{A}>, Bo <{B}>\nCc: Ada Berg <{A}>", f"Name,Email\nAda Berg,{A}\nBo,{B}\nADA BERG,{A}"]
)
def test_an_exact_duplicate_counts_once_without_a_question(text: str) -> None:
    [result] = check(text)
    assert (labels(result), result["isClean"]) == ([f"Ada Berg {A}", f"Bo {B}"], True)
