"""Everything that the containers need from the network, fetched beforehand with this machine's own apt and pip.

It is cached by what was asked for, so that a second run downloads nothing.
"""

import platform
import subprocess
import sys
import tempfile
from configparser import ConfigParser
from dataclasses import dataclass
from pathlib import Path

from tests.release.machine import ROOT, bootstrap, cached, python_hooks, quietly

OLD, NEW = "bookworm", "trixie"
OLD_PYTHON = "3.11"
"""Debian 12's, on which the releases up to 0.8.0 were installed."""
BASE = "systemd,systemd-sysv,dbus,ca-certificates"
"""What a rented machine comes with."""
OPTIONAL = ("rclone", "systemd-timesyncd")
"""What the manual tells an operator to install later."""


@dataclass(frozen=True)
class Downloads:
    debian: Path
    """An empty Debian 12 with Python, and with the README's packages downloaded but not installed."""
    upgrade: Path
    """The `sources.list`, `lists` and `archives` with which apt takes that to Debian 13."""
    wheels: Path


def fetch(packages, since=""):
    """`packages` are those of the README's first line, and `since` is an earlier release that is installed first."""
    wanted = " ".join(sorted({*packages, *OPTIONAL, "python3-venv"}))
    versions = [(_read("constraints.txt", ""), _requirements(""), platform.python_version())]
    if since:
        # pip reads markers with the Python that runs it, and Debian 12's needs async-timeout.
        versions.append((_read("constraints.txt", since), [*_requirements(since), "async-timeout"], OLD_PYTHON))
    return Downloads(
        cached(OLD, BASE + wanted + repr(python_hooks()), lambda folder: _debian(folder, wanted)),
        cached(NEW, BASE + wanted, lambda folder: _upgrade(folder, wanted)),
        cached("wheels", repr(versions), lambda folder: _wheels(folder, versions)),
    )


def _apt(arguments):
    return f'chroot "$1" apt-get -qq --install-recommends -o Dpkg::Options::=--force-unsafe-io {arguments}'


def _debian(folder, packages):
    hooks = [*python_hooks(), _apt(f"--download-only install {packages}")]
    bootstrap(OLD, folder, BASE, hooks, ["--skip=cleanup/apt"])


def _upgrade(folder, packages):
    """Only a system that has the packages can tell what their upgrade needs."""
    (folder / "lists").mkdir()
    (folder / "archives").mkdir()
    hooks = [
        _apt(f"install {packages}"),
        _apt("clean"),
        f'sed -i s/{OLD}/{NEW}/ "$1/etc/apt/sources.list"',
        _apt("update"),
        _apt("--download-only full-upgrade"),
        f"download /etc/apt/sources.list {folder}/sources.list",
        f"sync-out /var/lib/apt/lists {folder}/lists",
        f"sync-out /var/cache/apt/archives {folder}/archives",
    ]
    bootstrap(OLD, "/dev/null", BASE, hooks, ["--format=null"])


def _read(name, commit):
    """A file as it was at `commit`, or as it is now."""
    if not commit:
        return (ROOT / name).read_text()
    return subprocess.check_output(["git", "show", f"{commit}:{name}"], cwd=ROOT, text=True)


def _requirements(commit):
    setup = ConfigParser()
    setup.read_string(_read("setup.cfg", commit))
    extras = setup["options.extras_require"]
    lines = "\n".join([setup["options"]["install_requires"], extras["node"], extras["host"], extras["build"]])
    return [line for line in lines.splitlines() if line and not line.startswith("ballot-ledger")]


def _wheels(folder, versions):
    pip = [sys.executable, "-m", "pip", "download", "--quiet", "--dest", str(folder), "--only-binary", ":all:"]
    for pins, requirements, python in versions:
        with tempfile.NamedTemporaryFile("w") as constraints:
            constraints.write(pins)
            constraints.flush()
            quietly([*pip, "--python-version", python, "--constraint", constraints.name, *requirements])
