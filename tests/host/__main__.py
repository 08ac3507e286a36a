"""`make host-test`: the life of a real server, in containers with a real systemd and only a loopback of their own.

It types the README's lines into an empty Debian 12 and holds an election, through a reboot, a jump of the clock, a
hung process, a full disk and the upgrade to Debian 13. Then it restores a new machine from the copy that left the old.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

from tests.release.machine import conclude, require

from .container import run
from .downloads import fetch
from .life import live, readme_lines

NEEDED = {
    "mmdebstrap": "mmdebstrap",
    "systemd-nspawn": "systemd-container",
    "pebble": "pebble",
    "rclone": "rclone",
    "ip": "iproute2",
    "pgrep": "procps",
    "gcc": "gcc",
    "git": "git",
}


@contextmanager
def control_group(name):
    """Where no systemd runs that would give a container one, it gets one below this process's own."""
    if Path("/run/systemd/system").exists():
        yield ""
        return
    mounts = [line.split() for line in Path("/proc/self/mounts").read_text().splitlines()]
    top = next(place for _, place, kind, *_ in mounts if kind == "cgroup2")
    own = Path("/proc/self/cgroup").read_text().partition("0::/")[2].strip()
    (group := Path(top, own, name)).mkdir()
    try:
        yield str(group)
    finally:
        for folder, _, _ in os.walk(group, topdown=False):
            os.rmdir(folder)


def settle_in(group):
    """Only in the new namespaces, whose mounts nobody else sees."""
    run("ip", "link", "set", "lo", "up")
    if group:
        Path(group, "cgroup.procs").write_text(str(os.getpid()))
        run("umount", "--recursive", "/sys/fs/cgroup")
        run("mount", "-t", "cgroup2", "none", "/sys/fs/cgroup")
        run("mount", "-t", "tmpfs", "none", "/run")


def check(since):
    require(NEEDED)
    download(since)
    with tempfile.TemporaryDirectory(prefix="ballot-host-") as folder, control_group(Path(folder).name) as group:
        again = [sys.executable, "-m", __package__, "--since", since, "--inside", folder, group]
        return subprocess.run(["unshare", "--net", "--mount", *again]).returncode == 0


def download(since):
    return fetch(readme_lines()[0].split()[2:], since)


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.host", description=__doc__)
    parser.add_argument("--since", default="", metavar="COMMIT", help="install this release first, and upgrade it")
    parser.add_argument("--inside", nargs=2, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if not arguments.inside:
        return conclude("host-test", lambda: check(arguments.since))
    folder, group = arguments.inside
    assert os.readlink("/proc/self/ns/mnt") != os.readlink(f"/proc/{os.getppid()}/ns/mnt"), "not in a namespace"
    settle_in(group)
    live(Path(folder), download(arguments.since), arguments.since)
    return 0


if __name__ == "__main__":
    sys.exit(main())
