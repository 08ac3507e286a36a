"""Finds the modules, names and methods of a manual that the Python and JavaScript clients do not have."""

import ast
import inspect
import json
import pkgutil
import re

from ballot import Ballot
from tests.promises.documented.breaks import Break
from tests.support import node
from tests.support.manual import ROOT

LOGGERS = {"ballot.loop"}
CLIENT = "./web/protocol/client.mjs"
_SIGNATURE = re.compile(r"(?:(?<=\n\n)|(?<=\n\| )|(?<=\)`, ))`((?:new )?(\w+)\(.*?\))`")
_JAVASCRIPT_IMPORT = re.compile(
    r"\{([\w, ]+)\} (?:= await import\(.*/protocol/client\.mjs|from \"ballot-ledger-client)"
)


def _python_names(manual):
    """Yields each dotted name that is imported or mentioned, with the code that shows it."""
    for code in [*manual.python, *(span for span in manual.spans if span.startswith("from ballot"))]:
        for statement in ast.walk(ast.parse(code)):
            if isinstance(statement, ast.ImportFrom) and statement.module.partition(".")[0] == "ballot":
                yield from ((f"{statement.module}.{alias.name}", ast.unparse(statement)) for alias in statement.names)
    yield from ((span, span) for span in manual.spans if re.fullmatch(r"ballot(\.\w+)+", span) and span not in LOGGERS)


def missing_python_names(manual):
    for name, code in _python_names(manual):
        try:
            pkgutil.resolve_name(name)
        except ImportError, AttributeError:
            yield Break("import", name.rpartition(".")[2], code)


def missing_python_methods(manual):
    """Yields what `Ballot` lacks of the calls that begin a row or a paragraph of its page."""
    for call, name in _SIGNATURE.findall(manual.page("docs/reference/python.md")):
        if name != "Ballot" and not name.islower():
            continue  # A record that a call returns.
        if (function := Ballot if name == "Ballot" else getattr(Ballot, name, None)) is None:
            yield Break("method", name, call)
            continue
        [definition] = ast.parse(f"def {call}: ...").body
        shown = {argument.arg for argument in (*definition.args.args, *definition.args.kwonlyargs)}
        yield from (Break("parameter", name, call) for name in shown - set(inspect.signature(function).parameters))


def missing_javascript_files(manual):
    """Yields the modules that a node no longer serves."""
    for line in [*manual.lines, *manual.javascript]:
        for path in re.findall(r"(?:^|\bweb|example\.org|\")(/[\w/-]+\.mjs)", line):
            if not (ROOT / f"web{path}").exists():
                yield Break("import", path, line)


def missing_javascript_names(manual):
    """Yields what the client does not export, and the methods of its page that `Ballot` lacks."""
    [[exports, methods]] = node.evaluate(f"""
        import * as client from {json.dumps(CLIENT)};
        console.log(JSON.stringify([Object.keys(client), Object.getOwnPropertyNames(client.Ballot.prototype)]));
    """)
    for code in manual.javascript:
        for match in _JAVASCRIPT_IMPORT.finditer(code):
            yield from (Break("import", name, match[0]) for name in re.findall(r"\w+", match[1]) if name not in exports)
    for call, name in _SIGNATURE.findall(manual.page("docs/reference/javascript.md")):
        if name not in (*exports, *methods):
            yield Break("method", name, call)
