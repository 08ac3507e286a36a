"""A server that is left alone: it hangs, tells, copies its backups away; and one that is upgraded and uninstalled."""

import asyncio
import getpass
import os
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from ballot.host.admins import holders_of
from ballot.host.retention import records_in
from ballot.host.servers import node_settings
from ballot.node.operator import change_role, make_account
from tests.chaos.machines import with_descendants
from tests.support.club import VOTERS, sitting
from tests.support.hosting import (
    ADMIN,
    PASSWORD,
    Machine,
    Outside,
    backup_key,
    needs_partners,
    outside_world,
    wait_until,
)
from tests.support.waiting import PATIENCE_S

ROOT = Path(__file__).parents[2]
ADA, BOB, CY = VOTERS
SUCCESSOR = "next@example.org"
IMPATIENT = """
import signal
from ballot.cli import main
from ballot.host import alarms, health, supervisor
alarms.STEADY_S, health.HUNG_S, supervisor.CHORES_S = 0, 3600, 1
signal.signal(signal.SIGUSR1, lambda *_: setattr(health, "HUNG_S", 20))
main()"""
"""It ends a process that hangs only after SIGUSR1, so that even a slow doctor finds the hang."""

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]


@pytest.fixture
def outside() -> Iterator[Outside]:
    with outside_world() as world:
        world.take_shortcuts()
        yield world


def ledger_of(machine: Machine) -> int:
    processes = with_descendants(machine.process.pid)
    return next(pid for pid in processes if Path(f"/proc/{pid}/cmdline").read_text().endswith("ballot\0node\0"))


def test_a_hang_is_told_and_mended_and_the_copy_of_a_backup_is_checked_and_restored(outside: Outside) -> None:
    asyncio.run(hanging_and_restoring(outside))


async def hanging_and_restoring(outside: Outside) -> None:
    old, new, away = outside.machine("old"), outside.machine("new"), outside.folder / "away"
    (outside.folder / "rclone.conf").write_text(f"[away]\ntype = alias\nremote = {away}\n")
    options = ["localhost", "--behind-proxy", str(outside.port()), "--copy-to", "away:", *outside.options]
    old.start(command=[sys.executable, "-c", IMPATIENT, "host", "run", "--data", str(old.folder.path), *options])
    old.wait_ready()
    wait_until(lambda: records_in(away))
    settings, key = node_settings(old.folder, old.folder.config()), backup_key(old.output.read_text())
    await make_account(settings, SUCCESSOR)
    await change_role(settings, SUCCESSOR, "admin")
    await change_role(settings, ADMIN, "admin", grant=False)
    wait_until(lambda: ADMIN not in (old.folder.path / "alarms.json").read_text())

    def is_told(subject: str) -> int:
        return [mail["Subject"] for mail in outside.mails(SUCCESSOR)].count(f"localhost {subject}")

    os.kill(ledger_of(old), signal.SIGSTOP)
    assert "WRONG server      the ledger does not answer" in old.ballot_host("doctor", status=1)
    old.process.send_signal(signal.SIGUSR1)
    wait_until(lambda: is_told("is well again: site"))
    assert is_told("needs you: the site is down") == 1 and "the ledger hangs" in old.output.read_text()

    copy = str(away / Path(old.ballot_host("backup").strip()).name)
    assert "can be restored" in new.ballot_host("backup", "--check", copy, typed=key) and not new.folder.path.exists()
    old.stop()
    earlier = new.ballot_host("restore", str(away / records_in(away)[0].name), typed=f"{key}\nn\n", status=1)
    assert f"is another one, {Path(copy).name}" in earlier
    assert f"  admin: {SUCCESSOR}\n" in new.ballot_host("restore", copy, "--yes", typed=key)
    new.run()
    assert await holders_of(node_settings(new.folder, new.folder.config()), "admin") == [SUCCESSOR]
    wait_until(lambda: any(record.history for record in records_in(away)))
    assert Path(copy).name in [record.name for record in records_in(away)]


SYSTEMCTL = """#!/bin/sh
cd {folder}
runs() {{ test -e pid && grep -qs '^State:.[^Z]' /proc/$(cat pid)/status; }}
case $1 in
is-active) runs ;;
stop | disable) if runs; then kill $(cat pid); fi; while runs; do sleep 0.1; done; rm -f pid ;;
start | enable)
    if [ -e refuse ]; then rm refuse; echo 'it cannot start' >&2; exit 1; fi
    setsid sh -c "exec $(sed -n 's/^ExecStart=//p' ballot.service)" </dev/null >>journal 2>&1 &
    echo $! >pid ;;
esac
"""
PYTHON = """#!/bin/sh
{python} "$@" $(test "$2" = venv && echo --without-pip) || exit
if [ "$2" = venv ]; then cd "$3"/lib/python3*/site-packages && echo {packages} >others.pth; fi
"""


class Debian:
    """The test is its systemd. Other packages than ours come from this environment, not from a registry."""

    def __init__(self, outside: Outside) -> None:
        self.folder, self.prefix = outside.folder, outside.folder / "opt"
        self.unit = f"--unit {self.folder}/ballot.service"
        (tools := self.folder / "tools").mkdir()
        packages = next(path for path in sys.path if path.endswith("site-packages"))
        for name, script in (("systemctl", SYSTEMCTL), ("python3", PYTHON), ("python3.15", PYTHON)):
            (tools / name).write_text(script.format(folder=self.folder, python=sys.executable, packages=packages))
            (tools / name).chmod(0o755)
        offline = {"PIP_NO_INDEX": "1", "PIP_NO_DEPS": "1", "PIP_NO_BUILD_ISOLATION": "0"}
        self._environment = outside.environment | offline | {"PATH": f"{tools}:{self.prefix}/bin:{os.environ['PATH']}"}

    def get_a_new_python(self) -> None:
        """It does not see the packages that were installed for the one before."""
        (python := self.prefix / "bin" / "python").unlink()
        python.write_text(f'#!/bin/sh\nexec {sys.executable} -S "$@"\n')
        python.chmod(0o755)

    def type(self, line: str, typed: str = "", status: int = 0) -> str:
        done = subprocess.run(
            ["sh", "-ec", f"exec 2>&1; {line}"],
            env=self._environment,
            cwd=self.folder,
            input=typed,
            stdout=subprocess.PIPE,
            text=True,
            timeout=5 * PATIENCE_S,
        )
        assert done.returncode == status, done.stdout
        return done.stdout


@pytest.fixture
def debian(outside: Outside) -> Iterator[Debian]:
    yield (made := Debian(outside))
    made.type("systemctl stop")


def write_next_version(source: Path) -> None:
    """It changes the database, and needs the PostgreSQL of the wheel, which is later than Debian's."""
    (source / "projections/migrations/9999_next.sql").write_text("create table next_version ();")
    programs = source / "ballot/local/programs.py"
    programs.write_text(programs.read_text().replace("WHEEL_POSTGRES = 15, 18", "WHEEL_POSTGRES = 18, 18"))


def databases(machine: Machine) -> list[str]:
    return [found.name for found in machine.folder.path.rglob("pg[0-9][0-9]")]


def test_a_vote_goes_on_through_a_new_python_a_failed_upgrade_and_one_to_the_next_postgres(
    outside: Outside, debian: Debian
) -> None:
    asyncio.run(upgrading(outside, debian))


async def upgrading(outside: Outside, debian: Debian) -> None:
    machine, source = outside.machine("data"), outside.folder / "source"
    debian.type(f"git clone --quiet --shared {ROOT} source; python3 -m venv {debian.prefix}")
    own = ["--data", str(machine.folder.path), "--user", getpass.getuser(), *outside.options]
    install = f"ballot host install localhost --behind-proxy {outside.port()} {debian.unit} {shlex.join(own)}"
    debian.type(f"opt/bin/python -m pip install --quiet ./source; {install}", f"{PASSWORD}\n")
    async with sitting(outside, machine) as club:
        election = await club.open("Board")
        await club.vote(ADA, election)
        first = databases(machine)

        debian.get_a_new_python()
        assert "run `ballot host upgrade`" in debian.type("ballot host doctor", status=78)
        assert "upgraded: " in debian.type(f"ballot host upgrade {debian.unit}")

        write_next_version(source)
        (outside.folder / "refuse").touch()
        failed = debian.type(f"ballot host upgrade source {debian.unit}", status=1)
        assert "it cannot start" in failed and "went back" in failed and databases(machine) == first
        assert not list(debian.prefix.rglob("9999_next.sql"))
        wait_until(machine.folder.status.exists)
        await club.vote(BOB, election)

        shutil.rmtree(source / "build", ignore_errors=True)
        assert "PostgreSQL 18" in debian.type(f"cd source; python3 -S -m ballot.host.upgrade {debian.unit}")
        assert databases(machine) == ["pg18"] and not list(outside.folder.glob("opt.*"))
        declined = debian.type(f"ballot host uninstall {debian.unit}", "n\n", status=1)
        assert '"Board" is open' in declined and "nothing was changed" in declined
        await club.vote(CY, election)
        assert await club.count(election) == len(VOTERS)
        assert not (await club.audit()).recoveries

    assert "The data stays" in debian.type(f"ballot host uninstall {debian.unit}")
    assert machine.folder.has_keys and not machine.folder.status.exists()
    delete = f"ballot host uninstall {debian.unit} --delete-data --data {machine.folder.path}"
    assert "nothing was changed" in debian.type(delete, "yes\n", status=1)
    debian.type(delete, "localhost\n")
    assert not machine.folder.path.exists()
