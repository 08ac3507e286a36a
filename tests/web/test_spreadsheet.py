"""Cells that no spreadsheet runs."""

import json

from tests.support.pages.console_modules import run


def test_no_cell_of_an_export_runs_as_a_formula() -> None:
    cells = ["=1+1", "+49", " @x", "-5", "-x", "\t=1", "Ada", 'a "b"', "\uff1d1"]
    shown = ["'=1+1", "'+49", "' @x", "-5", "'-x", "' =1", "Ada", 'a ""b""', "'\uff1d1"]
    assert run("parts/sheet.mjs", f"{json.dumps(cells)}.map(it.cell)") == [f'"{text}"' for text in shown]
