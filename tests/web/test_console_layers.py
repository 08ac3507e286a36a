"""The console's folders import in one direction, in the order in which `web/README.md` lists them."""

import re
from pathlib import Path

WEB = Path(__file__).parents[2].resolve() / "web"
CONSOLE = WEB / "manage"
TABLE = (WEB / "README.md").read_text().partition("| In `manage/` |")[2].partition("\n\n")[0]
LAYERS = re.findall(r"^\| `(\S+)` \|", TABLE, re.MULTILINE)
STATIC_IMPORT = re.compile(r'^(?:import|export) (?:[^";]* from )?"([^"]+)"', re.MULTILINE)


def layer_of(module):
    first, *rest = module.relative_to(CONSOLE).parts
    if rest:
        return f"{first}/"
    return first if first in LAYERS else "*.mjs"


def console_imports(module):
    """Returns the console's modules that `module` imports statically."""
    names = STATIC_IMPORT.findall(module.read_text())
    paths = [(WEB / name[1:] if name.startswith("/") else module.parent / name).resolve() for name in names]
    return [path for path in paths if path.is_relative_to(CONSOLE)]


def test_the_readme_lists_every_folder_once():
    assert sorted(LAYERS) == sorted({layer_of(module) for module in CONSOLE.rglob("*.mjs")})


def test_no_module_imports_from_a_layer_above_its_own():
    imports = [(module, target) for module in CONSOLE.rglob("*.mjs") for target in console_imports(module)]
    upward_imports = [
        f"{module.relative_to(CONSOLE)} imports {target.relative_to(CONSOLE)}"
        for module, target in imports
        if LAYERS.index(layer_of(target)) < LAYERS.index(layer_of(module))
    ]
    assert (CONSOLE / "main.mjs", CONSOLE / "desk.mjs") in imports
    assert upward_imports == []


def test_every_static_import_counts_but_no_type_and_no_lazy_import():
    source = """
import { a } from "./named.mjs";
import {
  b,
  c,
} from "./wrapped.mjs";
import * as d from "./whole.mjs";
import "./effect.mjs";
export { e } from "./exported.mjs";
/** @import { F } from "./type.mjs" */
export const load = () => import("./lazy.mjs");
"""
    names = ["named", "wrapped", "whole", "effect", "exported"]
    assert STATIC_IMPORT.findall(source) == [f"./{name}.mjs" for name in names]
