"""Plays the stories of the union and the co-operative with all their members. CI plays them with fewer."""

import os
import subprocess
import sys

from tests.web.shots import MISSING, PROGRAM

from .machine import ROOT, CannotRun, conclude

STORIES = ("tests/stories/test_cooperative.py", "tests/stories/test_union.py")


def check():
    if PROGRAM is None:
        raise CannotRun(MISSING)
    environment = os.environ | {"FULL_SIZE": "1", "CI": "true"}  # Under CI, a skipped test fails.
    return subprocess.run([sys.executable, "-m", "pytest", *STORIES], cwd=ROOT, env=environment).returncode == 0


if __name__ == "__main__":
    sys.exit(conclude("full-size", check))
