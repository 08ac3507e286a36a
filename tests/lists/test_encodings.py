"""A Unicode file is read as it is. Any other needs its encoding, because a guess would garble names."""

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.http.plumbing.problems import Refused
from ballot.lists.proxies import read_proxies
from ballot.lists.sheet import SheetError
from tests.support import node
from tests.support.checked_lists import check, check_all
from tests.support.lists import A, B, command

NAMES = ["Łukasz Wałęsa", "Józef Król"]
TEXT = f"Name;E-Mail\r\n{NAMES[0]};{A}\r\n{NAMES[1]};{B}\r\n"
POLISH = TEXT.encode("windows-1250")
UNICODE = [TEXT.encode(), *(f"\ufeff{TEXT}".encode(encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be"))]


def names_in(data: bytes, charset: str = "") -> list[str]:
    return [member.name for member in read_upload("text/csv", data, charset).members]


def test_unicode_needs_no_answer_and_its_mark_goes_before_a_stated_encoding() -> None:
    assert [names_in(data) for data in UNICODE] == [NAMES] * 4
    assert [names_in(data, "windows-1252") for data in UNICODE[1:]] == [NAMES] * 3
    results = check_all(*((data, {}) for data in UNICODE))
    assert [[voter["name"] for voter in result["voters"]] for result in results] == [NAMES] * 4


@pytest.mark.parametrize("encoding", ["windows-1250", "utf-16le"])
def test_the_api_names_its_option(encoding: str) -> None:
    with pytest.raises(Refused, match=f"text/csv; charset=NAME.*{encoding}"):
        names_in(TEXT.encode(encoding))
    assert names_in(TEXT.encode(encoding), encoding) == NAMES


def test_a_command_names_its_option() -> None:
    refusal = command(POLISH)
    assert refusal.exit_code == 1 and "line 2: not UTF-8" in refusal.stderr and "--encoding NAME" in refusal.stderr
    assert command(POLISH, "--encoding", "windows-1250").exit_code == 0


def test_a_list_of_proxies_needs_its_encoding_too() -> None:
    data = "Member;Holder\n{};{}".format(*NAMES).encode("windows-1250")
    with pytest.raises(SheetError, match="--encoding NAME"):
        read_proxies(data)
    assert [[proxy.member, proxy.holder] for proxy in read_proxies(data, "windows-1250")] == [NAMES]


def test_the_table_has_no_voters_until_the_encoding_is_chosen() -> None:
    unasked, answered = check(POLISH, {"encoding": "windows-1250"})
    assert (unasked["isSettled"], unasked["voters"]) == (False, [])
    assert [voter["name"] for voter in answered["voters"]] == NAMES


def test_encodings_have_the_same_sample_only_if_they_read_the_whole_file_alike() -> None:
    files = [POLISH, "Gül Müller;a\nBo Lind;b".encode("cp1252"), "Gül;a\nŞen;b\nMüller;c".encode("cp1254")]
    polish, german, turkish = node.evaluate(f"""
        import {{ spellingsOf }} from "./web/lists/encodings.mjs";
        for (const file of {[list(file) for file in files]}) {{
          const pairs = spellingsOf(Uint8Array.from(file)).map(({{ sample, encodings }}) => [sample, encodings]);
          console.log(JSON.stringify(Object.fromEntries(pairs)));
        }}
    """)
    assert polish["Łukasz Wałęsa, Józef Król"] == ["windows-1250"]
    assert german["Gül Müller"][:2] == ["windows-1252", "windows-1250"]
    assert turkish["Şen"] == ["windows-1254"]
