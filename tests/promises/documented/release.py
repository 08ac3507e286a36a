"""The manual of the last release, and what the changelog says has changed since."""

import subprocess
from functools import cache

import pytest

from tests.promises.documented.breaks import is_announced, unreleased_notes
from tests.support.manual import ROOT
from tests.support.releases import RELEASE


@cache
def notes_since_release():
    released = subprocess.check_output(["git", "-C", ROOT, "show", f"{RELEASE}:CHANGELOG.md"], text=True)
    return unreleased_notes((ROOT / "CHANGELOG.md").read_text(), released)


def excuse_if_announced(request, file):
    """Lets the running test fail if the changelog names the file of its program."""
    if is_announced(file, notes_since_release()):
        request.applymarker(pytest.mark.xfail(reason=f"the changelog names {file}", strict=False))
