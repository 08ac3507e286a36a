"""Docs, docstrings and comments name only what exists: files, names in the code, commands and their options."""

import re
import subprocess
from collections.abc import Iterator
from functools import cache

import click
import pytest

from ballot.cli import main
from tests.test_layout import ROOT, product_code

LISTED = subprocess.check_output(["git", "ls-files", "-co", "--exclude-standard"], cwd=ROOT, text=True).splitlines()
FILES = [name for name in LISTED if (ROOT / name).is_file() and not (ROOT / name).samefile(__file__)]
PATHS = "".join(f"/ballot/{name}\n" for name in FILES)
TEXTS = {name: (ROOT / name).read_text() for name in FILES if not re.search(r"^tests/data/|\.(png|woff2)$", name)}
COMMENT = re.compile(r'^ *"""(?=\S).*?"""|(?:^| )# [^\n]*', re.DOTALL | re.MULTILINE)
CODE = {name: COMMENT.sub("", text) for name, text in TEXTS.items() if not name.endswith(".md")}
NOT_OURS = re.compile(r"borda|hello|^(ballot_\w+|CryptoKey|PR_SET_PDEATHSIG)$")
"""Examples, names that Docker makes, and names in other software."""


@cache
def words(place: str = "") -> set[str]:
    """The words in the code and paths of a folder, a module, or the file of a class. Empty if there is none."""
    path = re.compile(rf"/{place}(/|\.py$|\.mjs$)" if place else "")
    found = [f"{name} {code}" for name, code in CODE.items() if path.search(f"/ballot/{name}")]
    if place[:1].isupper():
        found = [code for code in CODE.values() if re.search(rf"class {place}\b", code)]
    return set(re.findall(r"\w+", " ".join(found)))


def name_exists(name: str) -> bool:
    """For `Name`, `Class.member` and `folder.module.member`. A lower-case word alone may be anything."""
    *place, last = name.removeprefix("BALLOT_").split(".")
    if not place:
        return last in words() or name in words() or not re.search("[a-zA-Z]_|^[A-Z][a-z]", name)
    if re.match("[A-Z][a-z]", place[-1]):
        return last in words(place[-1])
    return f"\n/ballot/{place[0]}/" not in PATHS or last in words("/".join(place))


def command_exists(arguments: list[str]) -> bool:
    command: click.Command | None = main
    for word in arguments:
        if isinstance(command, click.Group) and re.fullmatch("[a-z][a-z-]*", word):
            command = command.get_command(click.Context(command), word)
        if command is None:
            return False
        options = [option for one in command.params for option in (*one.opts, *one.secondary_opts)]
        if word.startswith("--") and word not in [*options, "--help"]:
            return False
    return True


def dead_names(text: str) -> Iterator[str]:
    for path in re.findall(r"(?<![\w/.*-])\w[\w/-]*\.(?:py|mjs|md|sql|sh|yml)\b", text):
        if f"/{path}\n" not in PATHS:
            yield path
    yield from (name for name in re.findall(r"(?:`|::)([A-Za-z]\w*(?:\.\w+)*)[`(]", text) if not name_exists(name))
    yield from (f"make {to}" for to in re.findall(r"`make ([a-z-]+)", text) if f"\n{to}:" not in TEXTS["Makefile"])
    for line in re.findall(r"(?:`|bin/|^ {2,}|^)ballot ((?:[^`\s|]+ ?)+)", text, re.MULTILINE):
        if (f"`ballot {line}" in text or " --" in line) and not command_exists(line.split()):
            yield f"ballot {line}"


def test_docs_and_comments_name_only_what_exists() -> None:
    prose = {name: "\n".join(COMMENT.findall(text)) for name, text in TEXTS.items() if name.endswith(".py")}
    prose |= {name: text for name, text in TEXTS.items() if name.endswith(".md") and name != "CHANGELOG.md"}
    dead = [f"{name}: {one}" for name, text in prose.items() for one in dead_names(text) if not NOT_OURS.search(one)]
    assert not dead, "\n".join(dead)


def test_the_docstring_of_a_folder_names_only_modules_and_definitions() -> None:
    known = {*re.findall(r"\w+", PATHS), *re.findall(r"(?:def|class) (\w+)", "".join(CODE.values()))}
    texts = [path.read_text() for path in product_code() if path.name == "__init__.py"]
    assert {word for text in texts for word in re.findall(r"`(\w+)`", text.split('"""')[1])} - known == set()


@pytest.mark.parametrize(
    "name",
    [
        *("voting/lock.py", "test_of_long_ago", "NoSuchClass", "Trust.tick", "ledger.rsa.verify", "BALLOT_NO_SUCH"),
        *("make coffee", "ballot voter enrol", "ballot voter cast --twice"),
    ],
)
def test_each_kind_of_dead_name_is_found(name: str) -> None:
    assert list(dead_names(f"See `{name}`.")) == [name]
