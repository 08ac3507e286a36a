"""Chooses the seeds of generated drafts, and the fields in which they are compared."""

import os

import pytest

BALLOT = ("questions", "unopposed", "vacancies")


def seeded(count):
    first, last = map(int, os.environ.get("DRAFT_SEEDS", f"0:{count}").split(":"))
    return pytest.mark.parametrize("seed", range(first, last))


def part(shown, *names):
    return {name: shown[name] for name in names}
