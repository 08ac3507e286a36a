"""Number formats, and files that are too large, for the command and for the page."""

import json

import pytest

from ballot.http.actions.roll_parsing import read_upload
from ballot.http.plumbing.problems import Refused
from ballot.lists import roll, workbook
from ballot.lists.number_format import NumberFormat
from ballot.lists.sheet import SheetError
from tests.support import node
from tests.support.lists import A
from tests.support.untidy_lists import with_sheet

SHOWN = [
    ("General", 0.1 * 30, "3", "3"),
    ("General", 100, "100", "100"),
    ("General", 0, "0", "0"),
    ("General", 1.125, "1.125", "1.1250"),
    ("General", 1234.567891, "1234.567891", "1234.567891"),
    ("General", 1 / 3, "0.333333333", "0.333333333"),
    ("General", 123456789012, "123456789012", "123456789012"),
    ('General" votes"', 2, "2 votes", "2"),
    ("@", 7, "7", "7"),
    ("00000", 123456, "123456", "123456"),
    ('"M-"000', 7, "M-007", "7"),
    (r"000\-00", 1234, "012-34", "1234"),
    ("[<=999]000;00-000", 1234, "01-234", "1234"),
    ("[<=999]000;00-000", 12, "012", "12"),
    ("0", 2.5, "3", "3"),
    ("0.00", 1.005, "1.01", "1.01"),
    ("0.00", 0.004, "0.00", "0"),
    ("0.0#", 10, "10.0", "10"),
    ("#.00", 0.5, ".50", "0.5"),
    ("0.00%", 0.07, "7.00%", "7%"),
    ("#,##0,", 1234567, "1235", "1235"),
    ("[Red]#,##0.00\\ [$€-407]", 1200, "1200.00 €", "1200"),
    ('_(* #,##0_);_(* (#,##0);_(* "-"_);_(@_)', 0, "-", "0"),
    ("0;(0)", -3, "-3", "-3"),
    ('0"/1000"', 125, "125/1000", "125"),
    ("# ??/??", 1 / 3, "1/3", "1/3"),
    ("# ?/?", 1.5, "1 1/2", "1 1/2"),
    ("???/1000", 0.125, "125/1000", "125/1000"),
    ("0.00E+00", 1200, "1200", "1200"),
    ("dd.mm.yyyy", 43862, "2020-02-01", "2020-02-01"),
    ("d/m/yy h:mm", 43862.5, "2020-02-01 12:00:00", "2020-02-01 12:00:00"),
    (";;;", 5, "", ""),
]


def test_a_number_is_shown_in_its_format():
    wanted = [[text, plain] for _, _, text, plain in SHOWN]
    assert [list(NumberFormat(code).show(value)) for code, value, _, _ in SHOWN] == wanted
    code = f"""import {{ NumberFormat }} from "./web/lists/number-format.mjs";
        console.log(JSON.stringify({json.dumps(SHOWN)}.map(([code, value]) => new NumberFormat(code).show(value))))"""
    assert node.evaluate(code) == [wanted]


def test_a_list_of_too_many_lines_is_refused_with_the_limit():
    with pytest.raises(Refused, match="more than 1100000 lines") as refused:
        read_upload("text/csv", f"{A}\n".encode() * 1_100_001)
    assert refused.value.refusal == "RollTooLarge"
    code = """import { readGrid } from "./web/lists/checking/grid.mjs";
        console.log(JSON.stringify(readGrid("a\\n".repeat(1_100_001), {}).doubt.what))"""
    assert node.evaluate(code) == ["size"]


def test_more_rows_than_a_spreadsheet_has_are_refused_before_any_is_parsed():
    with pytest.raises(SheetError, match="more than 1100000 rows"):
        roll.read_roll(with_sheet("<row></row>" * 1_200_000))


def test_the_limit_of_rows_holds_while_they_are_read():
    data = with_sheet(f"<worksheet>{'<row><c><v>1</v></c></row>' * 3}</worksheet>")
    assert len(workbook.read_sheets(data, 3)["One"].rows) == 3
    with pytest.raises(workbook.BadWorkbook, match="more than 2 rows"):
        workbook.read_sheets(data, 2)


@pytest.mark.parametrize(
    "xml",
    [
        '<!DOCTYPE w [<!ENTITY a "b">]><w>&a;</w>',
        '<w><row><c t="s"><v>9</v></c></row></w>',
        '<w><row><c r="1"><v>9</v></c></row></w>',
        "<w><row>",
    ],
)
def test_a_damaged_sheet_is_refused(xml):
    with pytest.raises(SheetError, match="damaged"):
        roll.read_roll(with_sheet(xml))
