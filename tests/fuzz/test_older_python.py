"""`make fuzz` runs on Python 3.14, so what it loads can have no newer syntax, such as `lazy import`."""

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

PROGRAM = """import sys
import tests.fuzz.targets
for name, module in list(sys.modules.items()):
    if name.startswith(("ballot.", "tests.")) and module.__file__:
        print(module.__file__)"""
ROOT = Path(__file__).parents[2]


def test_what_the_targets_load_is_valid_in_python_3_14() -> None:
    paths = subprocess.check_output([sys.executable, "-c", PROGRAM], text=True, cwd=ROOT).splitlines()
    assert str(ROOT / "ballot/lists/sheet.py") in paths
    # `ast.parse` accepts lazy imports whatever its `feature_version`. F821 finds new built-in names.
    options = "--isolated", "--no-cache", "--target-version=py314", "--select=F821", "--output-format=concise"
    check = subprocess.run([sys.executable, "-m", "ruff", "check", *options, *paths], capture_output=True, text=True)
    assert check.returncode == 0, check.stdout + check.stderr
