"""Text stays text, in terminals and in spreadsheets."""

import codecs
import csv
import json

import click
import pytest
from click.testing import CliRunner

from ballot.replay.terminal import PlainErrors
from ballot.voting.harmless import cell, csv_file, plain
from tests.support import node

FORMULAS = ["=1+1", "+49 30", "-2+3", "@SUM(A1)", " =1", "|calc", "%x", "\uff1d1", '"=1', "\u200d=1"]
TEXTS = ["Ada", "-5", "3.25000", "-0,5", "a=b", "a; b", "", "Jean\u00a0Luc", "\u0645\u06cc\u200c\u0631", ":100: [red]"]
CELLS = {
    **{text: f"'{text}" for text in FORMULAS},
    **{text: text for text in TEXTS},
    "x;=2+2": "x;'=2+2",
    'x; "@y;-z': "x;' \"@y;'-z",
    "\t=1": "' =1",
    "a\r\n=1": "a  =1",
    "a\u202eb\x1b[2J": "a?b?[2J",
}


@pytest.mark.parametrize("char", "\x1b\x9b\r\n\x08\u202e\u2066\u200f\u2028\udc80", ids=ascii)
def test_what_a_terminal_would_obey_is_not_printed(char):
    assert plain(f"a{char}b") == "a?b"


def test_page_and_command_write_the_same_cells_and_none_is_a_formula():
    assert {text: cell(text) for text in CELLS} == CELLS
    code = f"""import {{cell}} from './web/manage/parts/sheet.mjs';
        console.log(JSON.stringify({json.dumps([*CELLS])}.map(cell)))"""
    [written] = node.evaluate(code)
    assert [row[0] for row in csv.reader(written)] == list(CELLS.values())


def test_a_file_says_that_it_is_utf_8_and_quotes_what_could_be_split():
    written = csv_file([["Müller, A", "x;y", 'a "b"', 5, None]])
    assert written == codecs.BOM_UTF8 + '"Müller, A","x;y","a ""b""",5,\r\n'.encode()


def test_an_error_that_quotes_a_file_stays_text():
    group = PlainErrors()

    @group.command()
    def read():
        raise click.ClickException("no such entry: \x1b]0;title\x07\u202e")

    assert CliRunner().invoke(group, ["read"]).output == "Error: no such entry: ?]0;title??\n"
