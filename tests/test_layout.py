"""The house rules, held by a test: purity, packaging, sizes, words. The direction of imports is in pyproject.toml."""

import ast
import configparser
import os
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterable
from functools import cache
from pathlib import Path

import pytest

from tests.support.source_tree import (
    FOLDERS,
    ROOT,
    imported,
    module_name,
    modules,
    needs_git,
    product_code,
    sources,
    statements,
    tree,
)

PACKED = sorted([*FOLDERS, "docs", "web"])
"""What an installed package has too: `docs` and `web` hold no Python, but what every node serves."""

# What pure code may not name: each of these is the world outside, or a source of time or chance.
EFFECTS = {
    *("aiohttp", "asyncio", "concurrent", "falcon", "gunicorn", "http", "io", "logging", "multiprocessing"),
    *("pathlib", "psycopg", "queue", "random", "redis", "select", "selectors", "shutil", "signal", "smtplib"),
    *("socket", "ssl", "subprocess", "sys", "tempfile", "threading", "time", "urllib", "uvloop"),
}
CHANCE = {"os", "secrets"}
MAY_DRAW_RANDOM_BYTES = {
    "ballot.schemes.blind.voting.signatures",
    "ballot.schemes.blind.voting.envelope",
    "ballot.schemes.mixnet.voting.group",
}
IMPURE_CALLS = {
    *("open", "print", "input", "uuid.uuid1", "uuid1", "uuid.uuid4", "uuid4"),
    *("datetime.now", "datetime.utcnow", "datetime.today", "date.today"),
}


NAMES_USED_TWICE = {"Refused", "Ballot", "Outcome"}
"""One refusal at both ends of a request: the server raises it, and then the client. The other two are exported by
`ballot`, and a scheme and the audit have promised classes of the same names.
"""
MOST_LINES_OF_A_FUNCTION = 60
# Places on somebody's machine, and a merge that is half done. Written so that it does not find itself.
NEVER = (
    "/wor[k]/|[.][.]/share[d]|/root/[.]pyenv|/opt/(pypi|wheels)|/tmp/pla[n]"
    "|https://(pypi[.]org|files[.]pythonhosted|registry[.]npmjs)|^(<{7}|>{7}) "
)


def reached(start: Path) -> dict[str, Path]:
    """The project's own modules that a file needs, directly or through others, itself included."""
    found: dict[str, Path] = {}
    waiting = [start]
    while waiting:
        path = waiting.pop()
        if module_name(path) not in found:
            found[module_name(path)] = path
            waiting += [modules()[name] for name in imported(path) if name in modules()]
    return found


def is_ours(module: str) -> bool:
    return module.partition(".")[0] == "ballot"


@cache
def calls(path: Path) -> set[str]:
    """What a file calls, as `name` or `owner.name`; `datetime.datetime.now` counts as `datetime.now`."""
    called = (node.func for node in ast.walk(tree(path)) if isinstance(node, ast.Call))
    return {".".join(ast.unparse(function).rsplit(".", 2)[-2:]) for function in called}


def effects(path: Path, forbidden: Iterable[str]) -> list[str]:
    """Forbidden packages and calls of a file and of everything of ours it reaches."""
    names = set(forbidden)
    found = []
    for module, source in reached(path).items():
        found += [f"{module} imports {name}" for name in imported(source) if name.partition(".")[0] in names]
        found += [f"{module} calls {name}" for name in calls(source) if name in IMPURE_CALLS]
    return sorted(found)


def test_folders_import_each_other_relatively() -> None:
    wrong = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in product_code()
        for node in statements(tree(path))
        if (isinstance(node, ast.Import) and any(is_ours(alias.name) for alias in node.names))
        or (isinstance(node, ast.ImportFrom) and not node.level and is_ours(node.module or ""))
    ]
    assert wrong == []


def test_a_folder_is_never_imported_by_its_bare_name() -> None:
    """`import ledger` works by accident from the repository root and loads every module a second time."""
    bare = {folder for folder in FOLDERS if folder != "http"}
    # Only the files with such words are parsed.
    suspect = re.compile(rf"\b(from|import)\s+({'|'.join(bare)})\b|^\s*import .*,", re.MULTILINE)
    files = [*product_code(), *sources("tests"), *sources("bench")]
    wrong = [
        f"{path.relative_to(ROOT)} imports {name}"
        for path in files
        if suspect.search(path.read_text())
        for name in sorted(imported(path))
        if name.partition(".")[0] in bare
    ]
    assert wrong == []


@pytest.mark.parametrize("path", sources("ledger/raft"), ids=module_name)
def test_raft_is_pure(path: Path) -> None:
    assert effects(path, EFFECTS | CHANCE) == []


RULES = sources("ballot/voting") + sorted(ROOT.glob("ballot/schemes/*/voting/*.py"))


@pytest.mark.parametrize("path", RULES, ids=module_name)
def test_voting_is_pure(path: Path) -> None:
    assert effects(path, EFFECTS) == []


def test_chance_enters_voting_only_where_cryptography_needs_it() -> None:
    drawing = {module_name(path) for path in RULES if imported(path) & CHANCE}
    assert drawing <= MAY_DRAW_RANDOM_BYTES


def test_routes_are_declared_only_in_the_folders_for_them() -> None:
    declaration = re.compile(r"^    @route\(", re.MULTILINE)
    folders = {path.relative_to(ROOT).parts[1] for path in sources("http") if declaration.search(path.read_text())}
    assert folders == {"routes", "reference"}


def test_the_http_folder_does_not_shadow_the_standard_library() -> None:
    program = "import http.client, sys; sys.stdout.write(http.client.__file__)"
    found = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True)
    assert Path(found.stdout).resolve() == Path(os.__file__).resolve().parent / "http" / "client.py"


def setup_cfg() -> configparser.ConfigParser:
    parser = configparser.ConfigParser()
    parser.read(ROOT / "setup.cfg", encoding="utf-8")
    return parser


def test_setup_cfg_packs_every_data_file() -> None:
    """A file that is not Python and matches no pattern is missing from the wheel, though never from a checkout."""
    patterns = setup_cfg()["options.package_data"].items()
    listed = {path for package, glob in patterns for path in (ROOT / package.replace(".", "/")).resolve().glob(glob)}
    found = {path for folder in ("ballot", *PACKED) for path in (ROOT / folder).rglob("*") if path.is_file()}
    assert {path for path in found - listed if path.suffix not in {".py", ".pyc"}} == set()


def test_the_links_in_ballot_are_the_folders_and_relative() -> None:
    links = {path.name: os.readlink(path) for path in (ROOT / "ballot").iterdir() if path.is_symlink()}
    assert links == {folder: f"../{folder}" for folder in PACKED}


def test_functions_stay_short() -> None:
    long = [
        f"{path.relative_to(ROOT)}:{node.lineno} {node.name} has {length} lines"
        for path in product_code()
        for node in statements(tree(path))
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
        if (length := (node.end_lineno or node.lineno) - node.lineno + 1) > MOST_LINES_OF_A_FUNCTION
    ]
    assert long == []


@needs_git
def test_no_file_names_a_place_on_somebodys_machine_or_is_half_merged() -> None:
    found = subprocess.run(["git", "grep", "-InE", NEVER], cwd=ROOT, capture_output=True, text=True)
    assert (found.returncode, found.stdout) == (1, ""), found.stderr


def test_a_class_name_means_one_thing() -> None:
    """Private classes do not count. Nor do groups of routes and rows of tables, which go by their module's name."""
    names = Counter(
        node.name
        for path in product_code()
        for node in tree(path).body
        if isinstance(node, ast.ClassDef) and not node.name.startswith("_")
        if {"Routes", "TableRow"}.isdisjoint(map(ast.unparse, node.bases))
    )
    assert {name for name, count in names.items() if count > 1} == NAMES_USED_TWICE


def test_nothing_imports_from_a_test_file() -> None:
    """What several files need belongs in tests/support/."""
    statement = re.compile(r"^\s*(?:from|import) (?:tests\b|\.).*?\b(test_\w+)", re.MULTILINE)
    wrong = [
        f"{path.relative_to(ROOT)} imports {name}"
        for path in [*sources("tests"), *sources("bench")]
        for name in statement.findall(path.read_text())
        if name != path.stem
    ]
    assert wrong == []


def test_the_tests_of_routes_lie_in_their_topics_folder() -> None:
    in_process = re.compile(r"mark\.in_process|InProcessCluster")
    assert [path.name for path in sources("tests/cluster") if in_process.search(path.read_text())] == []
    assert list(ROOT.glob("tests/api/test_*.py")) == []
