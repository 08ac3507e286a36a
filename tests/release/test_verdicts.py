"""A part of `make release-check` that did not run is never reported as passed."""

import shutil

import pytest

from tests.release.__main__ import PARTS, check
from tests.release.machine import NOT_RUN, conclude, require


@pytest.mark.parametrize(
    ("swarm", "status", "verdict", "conclusion"),
    [(0, 0, "passed", "PASS"), (NOT_RUN, NOT_RUN, "not run", "INCOMPLETE"), (-9, 1, "failed", "FAIL")],
)
def test_one_part_decides_the_whole(capsys, swarm, status, verdict, conclusion):
    assert check(PARTS, lambda part: swarm if part == "swarm" else 0) == status
    output = capsys.readouterr().out
    assert f"swarm     {verdict}" in output and f"release-check: {conclusion}:" in output


def test_parts_that_were_not_selected_are_listed_as_not_run(capsys):
    assert check(["compose"], lambda part: 0) == 0
    assert capsys.readouterr().out.endswith(f"INCOMPLETE: 1 passed, 0 failed, {len(PARTS) - 1} not run\n")


def test_a_missing_program_means_not_run_and_names_its_package(capsys, monkeypatch):
    monkeypatch.setenv("PATH", "")
    monkeypatch.setattr(shutil, "which", lambda program: None)
    assert conclude("swarm-test", lambda: require({"dockerd": "docker.io"})) == NOT_RUN
    assert capsys.readouterr().out == "swarm-test: NOT RUN: on Debian, apt-get install docker.io\n"
