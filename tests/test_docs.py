"""The pages of the documentation lead where they say."""

import doctest
import importlib
import json
import re
import tomllib
from pathlib import Path

import msgspec
import pytest

from ballot.voting.definitions.definition import check_questions
from ballot.voting.drafts.editing import draft_of
from ballot.voting.drafts.requests import DraftBody
from scripts import command_index
from tests.support.manual import code_blocks, faults_of_request
from tests.support.source_tree import module_name, product_code

ROOT = Path(__file__).parents[1]
PATTERNS = ("*.md", "web/*.md", "docs/**/*.md", "examples/*.md", "tests/*.md")
PAGES = [page for pattern in PATTERNS for page in sorted(ROOT.glob(pattern))]
LINK = re.compile(r"\]\(([^)\s]+)\)")


def anchors(page: Path) -> set[str]:
    """What its headings, and the places it marks itself, are called in an address."""
    text = page.read_text()
    headings = re.findall(r"^#+ +(.+)$", text, re.MULTILINE)
    named = {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}
    return named | set(re.findall(r'<a id="([^"]+)">', text))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_every_link_leads_to_a_page_and_a_heading_that_are_there(page: Path) -> None:
    broken = []
    for link in LINK.findall(page.read_text()):
        place, _, anchor = link.partition("#")
        if "://" in link or link.startswith("mailto:"):
            continue
        target = (page.parent / place).resolve() if place else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(link)
    assert broken == []


def test_the_map_has_every_folder_above_those_that_it_imports() -> None:
    drawn, path = [], []
    for indent, name in re.findall(r"^( *)(\w+)/  ", (ROOT / "docs/develop/architecture.md").read_text(), re.MULTILINE):
        path = [*path[: len(indent) // 2], name]
        drawn.append("/".join(path))
    folders = {tuple(module_name(path.with_name("__init__.py")).split(".")[1:]) for path in product_code()} - {()}
    in_python = {"/".join(parts[:2] if parts[0] == "schemes" else parts) for parts in folders}
    assert set(drawn) == {"web", *in_python}
    [layers, *_] = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"]["contracts"]
    depths = {name: depth for depth, line in enumerate(layers["layers"]) for name in re.findall(r"\w+", line)}
    in_the_map = [depths[name] for name in drawn if name in depths]
    assert in_the_map == sorted(in_the_map)


def test_the_readme_has_the_figures_of_the_performance_page():
    readme = " ".join((ROOT / "README.md").read_text().split())
    table = (ROOT / "docs/reference/performance.md").read_text()
    [rate] = re.findall(r"Ballots recorded a second.*?\| ([\d,]+) \|", table)
    [people] = re.findall(r"Opening a vote for ([\d,]+) people", table)
    [seconds] = re.findall(r"Taking their votes \| ([\d.]+) s \|", table)
    assert re.findall(r"([\d,]+) ballots a second", readme) == [rate]
    assert re.findall(r"([\d,]+) people in a meeting in ([\d.]+) seconds", readme) == [(people, seconds)]


def test_the_index_of_commands_is_up_to_date():
    assert command_index.PAGE.read_text("utf-8") == command_index.generated(), "run make generate"


EXAMPLES = [module_name(path) for path in product_code() if ">>> " in path.read_text()]


@pytest.mark.parametrize("module", [*EXAMPLES, "tests.world", "tests.world.log"])
def test_the_examples_in_docstrings_are_right(module: str) -> None:
    assert doctest.testmod(importlib.import_module(module)).failed == 0


def blocks_in(pattern, language):
    return [block for page in sorted(ROOT.glob(pattern)) for block in code_blocks(page.read_text(), language)]


def test_the_examples_of_election_files_are_valid() -> None:
    files = [file for file in blocks_in("docs/reference/election-file.md", "json") if '"trustees"' not in file]
    assert files
    for file in files:
        check_questions(draft_of(msgspec.json.decode(file, type=DraftBody)).questions)


def test_the_examples_of_questions_are_valid():
    questions = [json.loads(block) for block in blocks_in("docs/reference/counting*.md", "json") if '"method"' in block]
    assert questions
    for question in questions:
        check_questions(draft_of(msgspec.convert({"title": "Example", "questions": [question]}, DraftBody)).questions)


@pytest.mark.parametrize("example", blocks_in("docs/**/*.md", "http"), ids=lambda example: example.splitlines()[0])
def test_an_example_of_a_request_fits_its_route(example):
    assert faults_of_request(example) == []
