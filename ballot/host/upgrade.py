"""`ballot host upgrade`: installs a version afresh beside the running one, changes over, and goes back if that fails.

This file needs only the standard library and no other of ours. So the system's Python can run it when the installed
packages no longer load, and in the folder of a new version: `python3 -m ballot.host.upgrade`. Whatever touches the
data is done by the new installation, in `changeover`.
"""

import argparse
import fcntl
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from importlib import metadata
from pathlib import Path
from typing import NamedTuple

DEFAULT_UNIT = Path("/etc/systemd/system/ballot.service")
DEFAULT_PYTHON = "python3.15"
"""Debian's `python3` is too old."""
NOT_PINNED = ("ballot-ledger", "ballot_ledger", "pip", "setuptools")
HASHES = Path("deploy", "host-requirements.txt")
INSTALLED_HASHES = Path("ballot", "host", "requirements.txt")
"""The same file, as it is installed with the package."""
SHOWN_LINES = 25


class UpgradeError(Exception):
    """What went wrong, and how the server is now."""


class Installation(NamedTuple):
    """What a unit says: the virtual environment, the folder of the data, and who runs it."""

    prefix: Path
    data: Path
    user: str


def read_unit(unit: Path) -> Installation:
    """Also one that version 0.2.0 wrote. Raises UpgradeError."""
    try:
        settings = dict(re.findall(r"^(ExecStart|User)=(.*)", unit.read_text(), re.MULTILINE))
        words = shlex.split(settings["ExecStart"].replace("%%", "%"))
        data = words[words.index("--data") + 1].replace("$$", "$")
        return Installation(Path(words[0]).parents[1], Path(data), settings["User"])
    except (FileNotFoundError, LookupError, ValueError):
        raise UpgradeError(f"{unit} is not a service that `ballot host install` made: name it with --unit") from None


@contextmanager
def _locked(data: Path, how: int) -> Iterator[None]:
    """Raises BlockingIOError."""
    folder = os.open(data, os.O_RDONLY)
    try:
        fcntl.flock(folder, how | fcntl.LOCK_NB)
        yield
    finally:
        os.close(folder)


def is_upgrading(data: Path) -> bool:
    with suppress(BlockingIOError), _locked(data, fcntl.LOCK_SH):
        return False
    return True


def _say(text: str) -> None:
    with suppress(OSError):  # The terminal may be gone.
        print(text, flush=True)


def _run(*words: str | Path) -> str:
    """What it prints. Raises UpgradeError."""
    done = subprocess.run(
        words, stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", cwd="/", umask=0o022
    )
    if done.returncode:
        lines = (done.stderr.strip() or done.stdout.strip()).splitlines()
        raise UpgradeError("\n".join(lines[-SHOWN_LINES:]) or f"{words[0]} ended with status {done.returncode}")
    return done.stdout.strip()


def _step(prefix: Path, step: str, unit: Path) -> None:
    if printed := _run(prefix / "bin" / "python", "-I", "-m", "ballot.host.changeover", step, unit):
        _say(printed)


def _site(prefix: Path) -> Path:
    """Where the packages are. Making the environment again with another Python leaves an empty second folder."""
    sites = sorted(prefix.glob("lib/python*/site-packages"), key=lambda site: ((site / "ballot").exists(), site))
    return sites[-1]


def _own_choices(site: Path, hashes: Path) -> list[str]:
    """The installed packages that are not pinned, or are pinned in another version."""
    pinned = set(re.findall(r"^\S+==\S+", hashes.read_text(), re.MULTILINE))
    packages = (package for package in metadata.distributions(path=[str(site)]) if package.name not in NOT_PINNED)
    installed = {f"{re.sub(r'[-_.]+', '-', package.name).lower()}=={package.version}" for package in packages}
    return sorted(installed - pinned)


def _build(prefix: Path, new: Path, source: Path | None, python: str) -> None:
    """From `source`, or else with the very versions that `prefix` has. Packages must match their pinned hashes."""
    _run(python, "-m", "venv", new)
    install = (new / "bin" / "python", "-I", "-m", "pip", "install", "--quiet", "--disable-pip-version-check")
    if source is not None:
        _run(*install, "--require-hashes", "--requirement", source / HASHES)
        _run(*install, "--no-deps", "--no-index", "--no-build-isolation", source)
        return
    hashes = _site(prefix) / INSTALLED_HASHES
    _run(*install, "--require-hashes", "--requirement", hashes)
    if own := _own_choices(_site(prefix), hashes):
        _say(f"You installed these yourself, so there are no hashes to check: {', '.join(own)}")
        _run(*install, "--no-deps", *own)
    for ours in _site(prefix).glob("ballot*"):
        shutil.copytree(ours, _site(new) / ours.name, ignore=shutil.ignore_patterns("__pycache__", "*.so"))


def _rename(environment: Path, to: Path) -> None:
    """A virtual environment names its own folder in its scripts."""
    for script in (environment / "pyvenv.cfg", *(environment / "bin").iterdir()):
        if script.is_file() and not script.is_symlink() and b"\0" not in (text := script.read_bytes()):
            script.write_bytes(text.replace(bytes(environment), bytes(to)))
    environment.rename(to)


def _change_over(unit: Path, prefix: Path, new: Path, old: Path) -> None:
    """Raises UpgradeError after it has gone back, or says why it could not."""
    unit_before = unit.read_bytes()
    _run("systemctl", "stop", unit.name)
    try:
        _step(new, "prepare", unit)
        prefix.rename(old)
        _rename(new, prefix)
        _step(prefix, "start", unit)
    except (UpgradeError, OSError) as error:
        _run("systemctl", "stop", unit.name)
        try:
            if (read_unit(unit).data / "upgrade").exists():
                _step(new if new.exists() else prefix, "undo", unit)
        except UpgradeError as reason:
            _run("systemctl", "start", unit.name)
            raise UpgradeError(f"{error}\n{reason}\n`ballot host doctor` says how it is.") from error
        if old.exists():
            shutil.rmtree(prefix, ignore_errors=True)
            old.rename(prefix)
        if unit.read_bytes() != unit_before:
            unit.write_bytes(unit_before)
            _run("systemctl", "daemon-reload")
        _run("systemctl", "start", unit.name)
        raise UpgradeError(
            f"{error}\nThe upgrade failed, and went back to what was installed. Nothing is lost."
        ) from error


def upgrade(unit: Path, source: Path | None, python: str) -> None:
    """Raises UpgradeError, OSError."""
    prefix, data, _ = read_unit(unit)
    if not os.access(unit, os.W_OK):
        raise UpgradeError(f"{unit} cannot be written: run this as root")
    if not (prefix / "pyvenv.cfg").exists():
        raise UpgradeError(f"{prefix} is not a virtual environment: install the new version as you did this one")
    if source is not None and not all((source / name).exists() for name in ("setup.cfg", HASHES)):
        raise UpgradeError(f"{source} is not a folder of this or a later version: it must have setup.cfg and {HASHES}")
    if any(path.is_relative_to(prefix) for path in (data, source or data)):
        raise UpgradeError(f"{prefix} is replaced as a whole: keep the data and the new version elsewhere")
    if not shutil.which(python):
        raise UpgradeError(f"{python} was not found: install Python 3.15 or newer, or name it with --python")
    if is_upgrading(data):
        raise UpgradeError("another upgrade is running: wait for it")
    new, old = (prefix.with_name(f"{prefix.name}.upgrade-{which}") for which in ("new", "old"))
    with _locked(data, fcntl.LOCK_EX):
        for left in (new, old):
            shutil.rmtree(left, ignore_errors=True)
        try:
            _say(f"Installing {source or 'the same version again'}, while the server goes on ...")
            try:
                _build(prefix, new, source, python)
                _step(new, "check", unit)
            except UpgradeError as error:
                raise UpgradeError(f"{error}\nThe upgrade did not begin, and the server is as it was.") from error
            _say("Stopping the server, for a backup and a trial of the new installation ...")
            with _uninterrupted():
                _change_over(unit, prefix, new, old)
                shutil.rmtree(old)
                _step(prefix, "finish", unit)
        finally:
            shutil.rmtree(new, ignore_errors=True)


@contextmanager
def _uninterrupted() -> Iterator[None]:
    """Neither Ctrl-C nor a lost connection may leave the server half changed."""
    before = {number: signal.signal(number, signal.SIG_IGN) for number in (signal.SIGINT, signal.SIGHUP)}
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)


def main(arguments: list[str] | None = None) -> None:
    """Run in the folder of a version, it installs that one."""
    beside = Path(__file__).resolve().parents[2]
    parser = argparse.ArgumentParser(prog="ballot host upgrade", description="Upgrade the server on this machine.")
    parser.add_argument("folder", nargs="?", type=Path, default=beside if (beside / "setup.cfg").exists() else None)
    parser.add_argument("--unit", type=Path, default=DEFAULT_UNIT)
    parser.add_argument("--python", default=DEFAULT_PYTHON)
    given = parser.parse_args(arguments)
    try:
        upgrade(given.unit.absolute(), given.folder and given.folder.resolve(), given.python)
    except (UpgradeError, OSError) as error:
        sys.exit(f"Error: {error}")


if __name__ == "__main__":
    main()
