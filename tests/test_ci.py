"""CI names whatever failed, and leaves out no file that has a wanted test."""

import os
import re
import subprocess
from itertools import combinations
from pathlib import Path

import pytest
from _pytest.mark.expression import Expression

from tests.support.selection import may_be_selected
from tests.support.tiers import TIERS

SCRIPT = (Path(__file__).parents[1] / ".ci" / "run").read_text()
TARGETS = ("audit", "lint", "quick-test", "slow-test", "mutations", "cluster-test")
MAKEFILE = f"""
venv node_modules/.installed:
{" ".join(TARGETS)}:
\techo output of $@
\ttest -z "$(filter $@,$(FAILING))"
"""


def run_checks(folder, *failing):
    """Runs the part of the script that follows the installations."""
    (folder / "Makefile").write_text(MAKEFILE)
    command = ["bash", "-euo", "pipefail", "-c", SCRIPT[SCRIPT.index("rm -rf build/ci") :]]
    environment = {"PATH": os.environ["PATH"], "FAILING": " ".join(failing)}
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
    return done.returncode, done.stdout.splitlines()


def test_every_target_runs_once(tmp_path):
    status, lines = run_checks(tmp_path)
    assert (status, sorted(lines)) == (0, sorted(f"output of {target}" for target in TARGETS))


@pytest.mark.parametrize("target", TARGETS)
def test_the_last_line_names_a_failed_target(tmp_path, target):
    status, lines = run_checks(tmp_path, target)
    assert (status, lines[-1]) == (1, f"FAILED make {target}")


def test_the_linters_findings_come_after_all_tracebacks(tmp_path):
    _, lines = run_checks(tmp_path, *TARGETS)
    assert [line for line in lines if line.startswith("output")][-1] == "output of lint"


@pytest.mark.parametrize(
    ("source", "wanted_by"),
    [
        ("", ["not red"]),
        ("pytestmark = pytest.mark.red", ["red and not blue"]),
        ("pytestmark = [pytest.mark.red, pytest.mark.blue]", ["blue"]),
        ("@pytest.mark.red\n@pytest.mark.blue", ["not red", "red and not blue", "blue"]),
    ],
)
def test_a_file_is_read_if_any_of_its_tests_could_be_wanted(source, wanted_by):
    expressions = ("not red", "red and not blue", "blue")
    assert [expression for expression in expressions if may_be_selected(source, expression)] == wanted_by


def test_ci_and_the_extended_tests_together_are_test_all():
    makefile = (Path(__file__).parents[1] / "Makefile").read_text()
    parts = " ".join(re.findall(r"^test(?:-all)?: (.*) ##", makefile, re.MULTILINE)).split()
    assert {*parts, "audit"} == {*TARGETS, "test", "extended-test"}


def test_every_test_is_in_one_tier_whatever_its_marks():
    names = ("core", "cluster", "chaos", "demo", "slow", "extended", "long")
    tiers = [Expression.compile(expression) for expression in TIERS.values()]
    for size in range(len(names) + 1):
        for marks in combinations(names, size):
            assert sum(tier.evaluate(marks.__contains__) for tier in tiers) == 1, marks
