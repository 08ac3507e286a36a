"""Makes a host a service of systemd, which starts it after a reboot, under a user of its own."""

import os
import pwd
import shlex
import shutil
import stat
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from ..http.views.host import HostView, read_status
from ..local.embedded import EmbeddedPostgres
from ..local.programs import SystemUser, closed_step, system_postgres
from . import offsite
from .config import HostConfig, HostError, HostFolder
from .servers import is_running
from .upgrade import DEFAULT_UNIT, read_unit

READY_S, POLL_S = 300.0, 0.5
COPY_S = 60.0
"""So long the install waits for the first backup to leave the machine."""
ON_THE_PATH = Path("/usr/local/bin/ballot")

# It takes the place of the script that pip makes, which would end in a traceback.
LAUNCHER = """#!/bin/sh
# Written by `ballot host install`. Another version of Python does not find the installed packages.
if {python} -I -c 'import ballot' 2>/dev/null; then exec {python} -I -m ballot "$@"; fi
if [ "$1 $2" = "host upgrade" ]; then shift 2; exec python3 -I {upgrade} "$@"; fi
echo 'Python has changed since Ballot Ledger was installed. As root, run `ballot host upgrade`: it loses nothing.' >&2
exit 78
"""

# systemd.exec(5). Memory that is both written and run stays allowed, because Python's ctypes and cffi need it.
UNIT = """[Unit]
Description=Ballot Ledger
Wants=network-online.target
After=network-online.target remote-fs.target
RequiresMountsFor={folder}
StartLimitIntervalSec=0

[Service]
ExecStart={ballot} host run --data {data}
User={user}
Restart=always
RestartSec=5
RestartPreventExitStatus=78
WatchdogSec=60
# It stops its own servers, in order. If the kernel ends one for lack of memory, it starts that one again.
KillMode=mixed
TimeoutStopSec=90
OOMPolicy=continue
LimitNOFILE=65536
LimitCORE=0
UMask=0077
# The sockets of PostgreSQL and Redis are here, where `ballot host backup` reaches them too.
RuntimeDirectory={runtime}
RuntimeDirectoryMode=0711
Environment=TMPDIR=/run/{runtime}

AmbientCapabilities=CAP_NET_BIND_SERVICE
CapabilityBoundingSet={capabilities}
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=read-only
ReadWritePaths={folder}{elsewhere}
PrivateTmp=yes
PrivateDevices=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
LockPersonality=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM

[Install]
WantedBy=multi-user.target
"""
# Root starts PostgreSQL as another user.
ROOTS_CAPABILITIES = " CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_KILL CAP_SETGID CAP_SETUID"


def _quoted(path: Path | str) -> str:
    """systemd.syntax(7), "Quoting"; and % begins a specifier."""
    return '"{}"'.format(str(path).replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%"))


def _launcher() -> Path | None:
    """The command `ballot` of this virtual environment, if it is one."""
    return Path(sys.prefix, "bin", "ballot") if sys.prefix != sys.base_prefix else None


def _write_launcher(launcher: Path) -> None:
    paths = {"python": Path(sys.executable), "upgrade": Path(__file__).with_name("upgrade.py")}
    draft = launcher.with_suffix(".new")
    draft.write_text(LAUNCHER.format_map({name: shlex.quote(str(path)) for name, path in paths.items()}))
    draft.chmod(0o755)
    draft.replace(launcher)


def unit_text(name: str, folder: HostFolder, config: HostConfig, user: str) -> str:
    launcher = _launcher()
    elsewhere = filter(None, (config.backups, *offsite.local_folders(folder, config)))
    return UNIT.format(
        ballot=_quoted(launcher) if launcher else f"{_quoted(sys.executable)} -I -m ballot",
        data=_quoted(folder.path).replace("$", "$$"),
        folder=_quoted(folder.path),
        # With the dash it starts also while that disk is away.
        elsewhere="".join(f" {_quoted(f'-{path}')}" for path in elsewhere),
        user=user,
        runtime=name,
        capabilities="CAP_NET_BIND_SERVICE" + (ROOTS_CAPABILITIES if user == "root" else ""),
    )


def require_systemd(unit: Path) -> None:
    """Raises HostError."""
    if not shutil.which("systemctl"):
        raise HostError("this machine has no systemd: let its own service manager start `ballot host run`")
    if not os.access(unit.parent, os.W_OK):
        raise HostError(f"{unit} cannot be written: run this as root")


def run_program(*command: str) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise HostError(f"`{' '.join(command)}` failed: {done.stderr.strip()}")


def _is_active(unit: Path) -> bool:
    """It is not while systemd waits to start it again."""
    return not subprocess.run(["systemctl", "is-active", "--quiet", unit.name], check=False).returncode


def _account(user: str, folder: HostFolder) -> SystemUser:
    """Makes the user if there is none. Raises HostError if that user could not start this program."""
    try:
        entry = pwd.getpwnam(user)
    except KeyError:
        run_program(
            "useradd", "--system", "--user-group", "--home-dir", str(folder.path), "--shell", "/usr/sbin/nologin", user
        )
        entry = pwd.getpwnam(user)
    account = SystemUser(user, entry.pw_uid, entry.pw_gid)
    for needed in () if account.is_us else (Path(sys.executable), Path(__file__).parent, folder.path.parent):
        if closed := closed_step(needed, account):
            raise HostError(f"{closed} is closed to the user {user}, who needs {needed}: install it under /opt")
    return account


def _is_shared(backups: Path) -> bool:
    return any(not file.name.startswith(("ballot-", ".ballot-", "lost+found")) for file in backups.iterdir())


def require_usable(backups: Path, folder: HostFolder, user: str) -> None:
    """Raises HostError if the service could not write its backups there."""
    account = _account(user, folder)
    if account.is_us:
        return
    if closed := closed_step(next(parent for parent in backups.parents if parent.exists()), account):
        raise HostError(f"{closed} is closed to the user {user}: choose another folder for --backups")
    if backups.exists() and _is_shared(backups):
        facts = backups.stat()
        may_write = stat.S_IWGRP if facts.st_gid == account.gid else stat.S_IWOTH
        if facts.st_uid != account.uid and not facts.st_mode & may_write:
            raise HostError(f"{backups} has other files, and is closed to the user {user}: give {backups / 'ballot'}")


def _hand_over(folder: HostFolder, backups: Path, account: SystemUser) -> None:
    """Gives the data to the service's user. A folder for backups that others use too stays theirs.

    So does an empty one that is not private, if the server has run before: that is where a missing disk is mounted.
    """
    if account.is_us:
        return
    chown = ("chown", "--no-dereference", f"{account.uid}:{account.gid}")
    ours = list(backups.glob("ballot-*"))
    run_program(*chown, "--recursive", *map(str, (folder.path, *ours)))
    if backups.exists() and not _is_shared(backups):
        is_mount_point = not any(backups.iterdir()) and backups.stat().st_mode & stat.S_IROTH
        if not (is_mount_point and folder.version.exists()):
            run_program(*chown, str(backups))


def hand_over_copies(folder: HostFolder, config: HostConfig, user: str) -> None:
    """Gives the service's user the folders of a `local` remote, unless others use them too.

    A network disk may not let root do that. The service's first copy then says so.
    """
    account = _account(user, folder)
    for place in () if account.is_us else offsite.local_folders(folder, config):
        with suppress(OSError):
            for path in () if _is_shared(place) else (place, *place.glob("ballot-*")):
                os.chown(path, account.uid, account.gid, follow_symlinks=False)


def _keep_postgres(folder: HostFolder, config: HostConfig) -> None:
    """After the next Debian has come, `apt autoremove` must not take the only program that can read the database."""
    version = EmbeddedPostgres(folder.node(config) / "postgres", lambda: max(system_postgres(), default=0)).version
    if version in system_postgres() and shutil.which("apt-mark"):
        subprocess.run(["apt-mark", "manual", f"postgresql-{version}"], capture_output=True, check=False)


def install_service(folder: HostFolder, config: HostConfig, user: str, unit: Path) -> HostView:
    """Starts the service, or starts it again. Returns once it is ready or has a problem. Raises HostError."""
    account = _account(user, folder)
    if unit.exists():
        run_program("systemctl", "stop", unit.name)
    if is_running(folder):
        raise HostError(f"`ballot host run` is running in {folder.path}: end it with Ctrl-C, and run this again")
    folder.status.unlink(missing_ok=True)
    _hand_over(folder, folder.backups(config), account)
    if launcher := _launcher():
        _write_launcher(launcher)
    if unit.parent == DEFAULT_UNIT.parent:  # It is the machine's own service.
        _keep_postgres(folder, config)
        if launcher and not os.path.lexists(ON_THE_PATH):
            ON_THE_PATH.symlink_to(launcher)
    unit.write_text(unit_text(unit.stem, folder, config, user))
    unit.chmod(0o644)
    run_program("systemctl", "daemon-reload")
    run_program("systemctl", "enable", "--now", unit.name)
    if (status := await_status(folder, config, lambda: _is_active(unit))) is None:
        raise HostError(f"the service did not get ready: `journalctl -u {unit.stem}` says why")
    return status


def await_status(folder: HostFolder, config: HostConfig, is_active: Callable[[], bool]) -> HostView | None:
    """The status of a starting server, once it is ready or has a problem. None if it ends or takes too long."""
    deadline = time.monotonic() + READY_S
    while time.monotonic() < deadline and is_active():
        status = read_status(folder.status)
        if status is not None and status.ready:
            return _after_first_copy(folder, status)
        if status is not None and (
            folder.is_joining(config) or (not status.certificate_until and _has(status, "certificate"))
        ):
            return status
        time.sleep(POLL_S)
    return None


def _has(status: HostView, what: str) -> bool:
    return any(problem.what == what for problem in status.problems)


def _awaits_copy(status: HostView) -> bool:
    """The newest usual backup is enough, because some remotes get no interim ones."""
    return bool(status.copy_to) and status.copy_at not in (status.backup_at, status.usual_backup_at or status.backup_at)


def _after_first_copy(folder: HostFolder, status: HostView) -> HostView:
    """The service has other rights than root, so only its own attempt shows that copying works."""
    deadline = time.monotonic() + COPY_S
    while _awaits_copy(status) and time.monotonic() < deadline:
        if _has(status, "copy"):
            break
        time.sleep(POLL_S)
        status = read_status(folder.status) or status
    return status


def uninstall_service(unit: Path) -> None:
    """Stops and removes it. Raises HostError, UpgradeError."""
    launcher = read_unit(unit).prefix / "bin" / "ballot"
    run_program("systemctl", "disable", "--now", unit.name)
    unit.unlink()
    run_program("systemctl", "daemon-reload")
    if ON_THE_PATH.is_symlink() and ON_THE_PATH.readlink() == launcher:
        ON_THE_PATH.unlink()


def delete_data(folder: HostFolder) -> None:
    """Raises HostError, OSError. The folder itself stays if a disk is mounted there."""
    if is_running(folder):
        raise HostError(f"`ballot host run` is running in {folder.path}: end it with Ctrl-C, and run this again")
    for entry in folder.path.iterdir():
        if entry.is_dir() and not entry.is_symlink():
            shutil.rmtree(entry)
        else:
            entry.unlink()
    if not folder.path.is_mount():
        folder.path.rmdir()
