"""What an upgrade installs, and with which Python."""

import sys
import zipfile

import pytest

from ballot.host import cli, upgrade
from tests.support.node import ROOT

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


def test_a_missing_python_is_named_before_anything_changes(tmp_path):
    (prefix := tmp_path / "opt").mkdir()
    (prefix / "pyvenv.cfg").touch()
    (unit := tmp_path / "ballot.service").write_text(f"ExecStart={prefix}/bin/ballot host run --data /data\nUser=ada\n")
    with pytest.raises(upgrade.UpgradeError, match=r"python3\.99 was not found: install Python"):
        upgrade.upgrade(unit, None, "python3.99")


def test_both_ways_to_upgrade_take_the_python_that_the_project_names():
    [option] = (parameter for parameter in cli.upgrade.params if parameter.name == "python")
    assert option.default == upgrade.DEFAULT_PYTHON == f"python{(ROOT / '.python-version').read_text().strip()}"
