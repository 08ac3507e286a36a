"""Cells that no spreadsheet runs."""

import json
from typing import Any

from tests.support import node


def run(module: str, expression: str) -> Any:
    """What an expression over a module of the console, called `it`, gives."""
    [found] = node.evaluate(f'import * as it from "./web/manage/{module}"; console.log(JSON.stringify({expression}))')
    return found


def test_no_cell_of_an_export_runs_as_a_formula() -> None:
    cells = ["=1+1", "+49", " @x", "-5", "-x", "\t=1", "Ada", 'a "b"', "\uff1d1"]
    shown = ["'=1+1", "'+49", "' @x", "-5", "'-x", "' =1", "Ada", 'a ""b""', "'\uff1d1"]
    assert run("result/sheet.mjs", f"{json.dumps(cells)}.map(it.cell)") == [f'"{text}"' for text in shown]
