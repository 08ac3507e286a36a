"""An upgrade installs no package whose hash differs from the pinned one."""

import sys
import zipfile

import pytest

from ballot.host import upgrade

PYTHON = """#!/bin/sh
{python} "$@" --without-pip && cd "$3"/lib/python3*/site-packages && echo {packages} >others.pth
"""


@pytest.mark.parametrize("has_source", [True, False], ids=["a new version", "the same version"])
def test_a_package_that_was_swapped_is_refused(has_source, tmp_path, monkeypatch):
    with zipfile.ZipFile(tmp_path / "swapped-1-py3-none-any.whl", "w") as wheel:
        wheel.writestr("swapped-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: swapped\nVersion: 1\n")
        wheel.writestr("swapped-1.dist-info/WHEEL", "Wheel-Version: 1.0\n")
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    monkeypatch.setenv("PIP_FIND_LINKS", str(tmp_path))
    packages = next(path for path in sys.path if path.endswith("site-packages"))
    (python := tmp_path / "python").write_text(PYTHON.format(python=sys.executable, packages=packages))
    python.chmod(0o755)
    source, prefix = tmp_path / "source", tmp_path / "opt"
    hashes = source / upgrade.HASHES if has_source else prefix / "lib/python3/site-packages" / upgrade.INSTALLED_HASHES
    hashes.parent.mkdir(parents=True)
    hashes.write_text(f"swapped==1 --hash=sha256:{'0' * 64}\n")
    with pytest.raises(upgrade.UpgradeError, match="DO NOT MATCH THE HASHES"):
        upgrade._build(prefix, tmp_path / "new", source if has_source else None, str(python))
