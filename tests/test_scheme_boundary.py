"""A ballot scheme keeps to its folders. Common code asks it through the `scheme.py` beside them."""

import ast
import re
from functools import cache
from typing import get_args

from ballot.voting import commands, events
from ballot.voting.scheme import SchemeName, scheme_part
from ballot.voting.state import TABLES
from tests.test_layout import ROOT, imported, product_code, tree

SCHEMES = get_args(SchemeName)
FOR_ONE_SCHEME = ("ballot/aliases/", "ballot/demo/", "drills/", "web/protocol/")
"""Earlier names, and programs that hold an election of a scheme that they choose."""
MAY_KNOW_A_SCHEME = {
    # They list the schemes.
    *("voting/commands.py", "voting/events.py"),
    *(f"web/lib/scheme/{name}.mjs" for name in ("audit", "definition", "voter")),
    "web/trustee/schemes.mjs",
    # Commands and screens for a scheme's trustees and keys.
    *(f"ballot/people/{name}.py" for name in ("code_opening", "key_comparison", "trustee_cli", "trustee_mixnet")),
    *(
        "ballot/host/restore.py",
        "ballot/node/operator.py",
        "web/manage/codes/signing.mjs",
        "web/manage/trustee-keys.mjs",
    ),
    # Answers of the API whose published fields or refusals are those of one scheme, and the rows that they show.
    *(f"http/views/{name}.py" for name in ("election_status", "elections", "ledger", "named_votes", "results")),
    *("http/plumbing/problems.py", "projections/queries.py", "projections/trustees.py"),
    "http/signin/users.py",  # An account's voting files go with it.
    "schemes/mixnet/actions/trustees.py",  # It drops a key that was enrolled while the draft had another scheme.
    "replay/receipt.py",  # A receipt comes without its election's definition.
    *("replay/audit/earlier.py", "web/lib/audit/earlier.mjs"),  # Earlier logs and programs had only one scheme.
    *("web/check/worker.mjs", "web/lib/audit/state.mjs"),  # The mix-net's workers.
}
"""Before you add a file here, see whether it can ask the scheme instead."""


def scheme_in(parts):
    return next((part for part in parts if part in SCHEMES), None)


def scheme_of(thing):
    return scheme_in(thing.__module__.split("."))


@cache
def owners():
    """The scheme of each command and event, and of each table."""
    kinds = {kind.__name__: scheme_of(kind) for kind in (*commands.Command.__subclasses__(), *events.KINDS.values())}
    return kinds, {name: scheme_of(table.row) for name, table in TABLES.items()}


def known_to_python(path):
    """Those whose modules a file imports, whose commands or events it names, or whose tables it reads."""
    kinds, tables = owners()
    known = {scheme_in(module.split(".")) for module in imported(path)}
    for node in ast.walk(tree(path)):
        match node:
            case ast.Name(id=name) | ast.Attribute(attr=name):
                known.add(kinds.get(name))
            case ast.Constant(value=str(text)):
                known.add(kinds.get(text))
                known.update(map(tables.get, re.findall(r"\b(?:from|join) (\w+)", text if "select" in text else "")))
    return known - {None}


def known_to_javascript(path):
    modules = re.findall(r'(?:from |import\()"([^"]+\.mjs)"', path.read_text())
    return {scheme_in(module.split("/")) for module in modules} - {None}


def trespassers():
    """The files that know a scheme without being in its folder, or named after it."""
    found = set()
    for path in (*product_code(), *(ROOT / "web").rglob("*.mjs")):
        relative = path.relative_to(ROOT)
        known = known_to_python(path) if path.suffix == ".py" else known_to_javascript(path)
        own = scheme_in(relative.with_suffix("").parts if path.suffix == ".py" else relative.parts)
        if known - {own} and not relative.as_posix().startswith(FOR_ONE_SCHEME):
            found.add(relative.as_posix())
    return found


def test_only_the_listed_files_know_a_scheme_from_outside_its_folder():
    assert sorted(trespassers() - MAY_KNOW_A_SCHEME) == []


def test_every_scheme_has_the_parts_that_are_imported_by_its_name():
    layers = ("voting", "projections", "actions", "audit", "client")
    assert all(scheme_part(scheme, layer) for scheme in SCHEMES for layer in layers)


def test_an_import_an_event_and_a_table_of_a_scheme_are_all_noticed():
    assert known_to_python(ROOT / "voting/events.py") == set(SCHEMES)
    assert known_to_python(ROOT / "replay/audit/earlier.py") == {"blind"}
    assert known_to_python(ROOT / "projections/queries.py") == {"blind", "mixnet"}
    assert known_to_javascript(ROOT / "web/lib/scheme/voter.mjs") == set(SCHEMES)
