"""Lists as other programs export them and as people type them: nobody gains or loses a vote or a name unnoticed."""

import pytest

from ballot.lists.columns import Chosen
from ballot.people.roll_file import NobodyAdded, read_list
from tests.support.checked_lists import check, check_all, kinds, labels
from tests.support.lists import A, B

pytestmark = pytest.mark.slow

IS_STANDING = {
    ("Status", "Current", "Gone away"): True,
    ("Club status [READ ONLY]", "member", "applicant"): True,
    ("MemberStatus", "A", "F"): True,
    ("state", "enabled", "blocked"): True,
    ("Active", "Yes", "No"): True,
    ("Leaving date", "", "2026-05-31"): True,
    ("Note", "", "deceased"): True,
    ("Status", "Current", "current"): False,
    ("Email status", "", "bouncing"): False,
    ("State", "NSW", "WA"): False,
    ("City,State", "Austin,Texas", "Salem,Oregon"): False,
    ("Join minute", "17", "43"): False,
}
UNREMARKABLE = {
    ("Status", "Current", "current"),
    ("State", "NSW", "WA"),
    ("City,State", "Austin,Texas", "Salem,Oregon"),
}
"""The reader warns of every other column, since its values differ."""
NAMES = {
    f"Given name [Required],Surname [Required],Email [Required]\nIda,Ek,{A}\nJo,Ott,{B}": ["Ida Ek", "Jo Ott"],
    f"Email,Name (read only),Name\n{A},ida,Ida Ek\n{B},jo,Jo Ott": ["Ida Ek", "Jo Ott"],
    f"Email (read only),Email,Name\nold{A},{A},Ida Ek\nold{B},{B},Jo Ott": ["Ida Ek", "Jo Ott"],
    f"Ida Ek {A}\nJo Ott {B} 020 7946 0018": ["Ida Ek", "Jo Ott"],
    f"Ida Ek +44 20 7946 0017 {A}\nJo Ott {B} (202) 555-0143": ["Ida Ek", "Jo Ott"],
    f"Ida Ek \u2013 {A} \u2013 +44 20 7946 0017\nGus {B}\nc@example.org": ["Ida Ek", "Gus", ""],
    f"Ida Ek {A}\nJo Ott, 07700 900456, {B}": ["Ida Ek", "Jo Ott"],
    f"Ida Ek <{A}> +44 7700 900789\nJosé Ruiz {B} mob 07700900222": ["Ida Ek", "José Ruiz"],
    f"Ida Tel 07700 900456 {A}\nJo José Tel.: 07700 900457 {B}": ["Ida Tel", "Jo José"],
    f"Ida Ek (Plot 7), {A}\nJo Ott, {B}": ["Ida Ek (Plot 7)", "Jo Ott"],
    f"Ida Ek (Plot 7), {A}\nJo Ott {B}": ["Ida Ek (Plot 7)", "Jo Ott"],
}


def with_column(heading, first, second):
    return f"Name,Email,{heading}\nIda Ek,{A},{first}\nJo Ott,{B},{second}"


def test_the_table_asks_about_a_status_and_the_reader_warns():
    results = check_all(*((with_column(*column), {}) for column in IS_STANDING))
    for (column, is_standing), result in zip(IS_STANDING.items(), results, strict=True):
        data = with_column(*column).encode()
        upload = read_list(data, "", Chosen())
        assert (result["isSettled"], result["isClean"], len(upload.members)) == (not is_standing, False, 2), column
        assert len(upload.warnings) == (column not in UNREMARKABLE), column
        assert not read_list(data, "", Chosen(eligible="none")).warnings


def test_numbers_under_a_heading_that_ends_in_a_day_may_be_weights():
    with pytest.raises(NobodyAdded, match="how many votes each person has"):
        read_list(with_column("Holding on record day", "200", "35").encode(), "", Chosen())


def test_a_yes_under_left_gives_no_vote():
    [result] = check_all((with_column("Left", "no", "yes"), {"columns": {3: "eligible"}}))
    assert kinds(result) == ["voter", "out"]


def test_names_survive_remarks_and_telephone_numbers():
    for (text, names), result in zip(NAMES.items(), check_all(*((text, {}) for text in NAMES)), strict=True):
        assert [voter["name"] for voter in result["voters"]] == names, text
        assert [member.name for member in read_list(text.encode(), "", Chosen()).members] == names, text


def test_the_table_proposes_names_with_digits_and_no_empty_column():
    texts = [f"Name,Who are you?,Email\n,Ida Ek 2nd,{A}\n,Jo Ott,{B}", f"Ida Ek 2nd,{A}\nJo Ott,{B}"]
    for result in check_all(*((text, {}) for text in texts)):
        assert (labels(result), result["isClean"]) == ([f"Ida Ek 2nd {A}", f"Jo Ott {B}"], False)


def test_the_table_proposes_no_empty_column_of_addresses_or_weights():
    texts = [
        f"Name,Email,Contact\nIda Ek,,{A}\nJo Ott,,{B}",
        with_column("Votes", "", ""),
        "Name,Email\nIda Ek,\nJo Ott,",
    ]
    elsewhere, unweighted, nowhere = check_all(*((text, {}) for text in texts))
    assert labels(elsewhere) == labels(unweighted) == [f"Ida Ek {A}", f"Jo Ott {B}"]
    assert elsewhere["isSettled"] and not unweighted["isClean"]
    assert "weight" not in unweighted["uses"] and "email" not in nowhere["uses"]
    assert labels(nowhere) == ["Ida Ek", "Jo Ott"]


def test_a_line_with_one_address_below_a_table_is_a_voter():
    [result] = check(f"Name;Email\nIda Ek;{A}\nJo Ott {B} 020 7946 0018")
    assert labels(result) == [f"Ida Ek {A}", f"Jo Ott {B}"]


def test_a_correction_is_read_like_a_pasted_line():
    [result] = check_all((f"{A}\njo@", {"addresses": {"2": f"Jo Ott {B}"}}))
    assert labels(result) == [A, f"Jo Ott {B}"]


def test_the_table_asks_before_it_drops_somebody_with_a_name():
    text = f"Name,Email\nIda Ek,{A}\nJo Ott,par courrier\nFrei,{B}\nVacant,"
    question, answer = check(text, {"answers": {"badAddress": True, "remark": False}})
    assert kinds(question) == ["voter", "undecided", "undecided", "out"]
    assert kinds(answer) == ["voter", "voter", "out", "out"]
