"""A Unicode file is read as it is. Any other needs its encoding, because a guess would garble names."""

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.http.plumbing.problems import Refused
from ballot.lists.proxies import read_proxies
from ballot.lists.sheet import SheetError
from tests.support import node
from tests.support.checked_lists import check, check_all
from tests.support.lists import A, B, command
from tests.support.page_modules import run_in_page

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
    assert polish["Łukasz Wałęsa, Józef Król"] == ["windows-1250", "iso-8859-2"]
    assert german["Gül Müller"][:2] == ["windows-1252", "windows-1250"]
    assert turkish["Şen"] == ["windows-1254"]


def spellings_of(file: bytes) -> list[dict]:
    [spellings] = node.evaluate(f"""
        import {{ spellingsOf }} from "./web/lists/encodings.mjs";
        console.log(JSON.stringify(spellingsOf(Uint8Array.from({list(file)}))));
    """)
    return spellings


def test_a_spelling_with_control_characters_is_not_offered() -> None:
    samples = [spelling["sample"] for spelling in spellings_of("Śliwa".encode("cp1250"))]
    assert "Śliwa" in samples and all(sample.isprintable() for sample in samples)


def test_the_sample_tells_the_two_central_european_encodings_apart() -> None:
    spellings = spellings_of("Wąsik;Żółć".encode("iso-8859-2"))
    assert [spelling["encodings"] for spelling in spellings if "Wąsik" in spelling["sample"]] == [["iso-8859-2"]]


def after_another_spelling(text: str, choices: str) -> dict:
    """Opens a file in the wrong encoding, makes these choices in JavaScript, and picks the right encoding."""
    [outcome] = run_in_page(f"""const {{ UnsentList }} = await import("./web/manage/roll/unsent-list.mjs");
        const list = new UnsentList({{ election: {{ id: "new" }}, page: {{ update() {{}} }} }});
        await list.open(new File([Uint8Array.from({list(text.encode("cp1250"))})], "list.csv"));
        list.chooseEncoding("windows-1252");
        {choices}
        list.chooseEncoding("windows-1250");
        await list.checked();
        answer({{ voters: list.voters, isSettled: list.result.isSettled }});""")
    return outcome


def test_another_spelling_keeps_the_columns_and_the_rows_that_were_left_out() -> None:
    text = f"Name;E-Mail;Głos\n{NAMES[0]};{A};bas\n{NAMES[1]};{B};tenor\n"
    outcome = after_another_spelling(
        text, 'list.chooseUses([[3, "group"]]); list.tick(list.result.outcomes[1], false);'
    )
    assert [(voter["name"], voter["group"]) for voter in outcome["voters"]] == [(NAMES[0], "bas")]


def test_another_spelling_asks_again_about_values_that_now_read_differently() -> None:
    text = f"Name;E-Mail;Fee\n{NAMES[0]};{A};opłacona\n{NAMES[1]};{B};brak\n"
    choices = 'list.chooseUses([[3, "eligible"]]); list.chooseValues({ brak: true });'
    assert after_another_spelling(text, choices) == {"voters": [], "isSettled": False}
