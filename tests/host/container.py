"""A rented machine: Debian under its own systemd, in the network namespace of this test."""

import os
import shutil
import struct
import subprocess
import time
from contextlib import suppress
from pathlib import Path

from ballot.host.config import HostFolder
from tests.release.machine import PATH, copy_source, quietly
from tests.support.hosting import NAME

SOURCE, DATA = "/root/ballot-ledger", "/var/lib/ballot-host"
DISK_SIZE = "1g"
PATIENCE_S, COMMAND_S = 240, 1200


def wait_for(what, holds):
    """An OSError means: not yet."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        with suppress(OSError):
            if found := holds():
                return found
        assert time.monotonic() < deadline, f"waited in vain for {what}"
        time.sleep(0.5)


def run(*command):
    subprocess.run(command, check=True)


class Container:
    """Its data is on a small disk of its own, which `folder` shows to the test."""

    def __init__(self, place, downloads, trusted):
        self.root, self.folder, self._downloads = place / "root", HostFolder(place / "disk"), downloads
        self._nspawn, self._init = None, 0
        self.folder.path.mkdir(parents=True)
        run("mount", "-t", "tmpfs", "-o", f"size={DISK_SIZE},mode=755", "disk", self.folder.path)
        run("cp", "--archive", downloads.debian, self.root)
        self.copy_source()
        self.write("/etc/hostname", "server\n")
        self.write("/etc/hosts", f"127.0.0.1 localhost server {NAME}\n")
        self.write("/etc/resolv.conf", "nameserver 127.0.0.1\n")
        self.write("/etc/pip.conf", "[global]\nno-index = 1\nfind-links = /srv/wheels\n")
        self.write(
            "/etc/apt/apt.conf.d/90yes", 'APT::Get::Assume-Yes "true";\nDPkg::Options { "--force-unsafe-io"; };\n'
        )
        for number, certificate in enumerate(trusted):
            self.write(f"/usr/local/share/ca-certificates/test{number}.crt", certificate)
        self._prepare_clock()
        quietly(["chroot", self.root, "update-ca-certificates"], env={"PATH": PATH})

    def file(self, name):
        return self.root / name.lstrip("/")

    def write(self, name, text):
        self.file(name).parent.mkdir(parents=True, exist_ok=True)
        self.file(name).unlink(missing_ok=True)  # It may be a link, which would lead out of the container.
        self.file(name).write_text(text)

    def copy_source(self, revision=""):
        """This folder as it is now, or as it was at a commit. What a build has left there stays."""
        source = self.file(SOURCE)
        source.mkdir(exist_ok=True)
        for old in set(source.iterdir()) - {source / "build"}:
            shutil.rmtree(old) if old.is_dir() else old.unlink()
        copy_source(source, revision)

    def _prepare_clock(self):
        library = "/usr/local/lib/wrong_clock.so"
        run("gcc", "-shared", "-fPIC", "-o", self.file(library), Path(__file__).with_name("wrong_clock.c"))
        self.file("/etc/clock-offset").write_bytes(bytes(8))
        self.write("/etc/systemd/system/ballot.service.d/clock.conf", f"[Service]\nEnvironment=LD_PRELOAD={library}\n")

    def set_clock(self, offset_s):
        with self.file("/etc/clock-offset").open("r+b") as file:
            file.write(struct.pack("q", offset_s))

    def offer_next_debian(self):
        """What changing the sources and `apt update` would do, and the downloads of the upgrade."""
        upgrade = self._downloads.upgrade
        shutil.copy(upgrade / "sources.list", self.file("/etc/apt"))
        shutil.rmtree(self.file("/var/lib/apt/lists"))
        run("cp", "--archive", upgrade / "lists", self.file("/var/lib/apt"))
        run("cp", "--archive", upgrade / "archives", self.file("/var/cache/apt"))

    def boot(self):
        command = ["systemd-nspawn", "--boot", "--directory", self.root, "--machine", f"ballot-{os.getpid()}"]
        command += ["--register=no", "--link-journal=no", "--resolv-conf=off", "--timezone=off", "--console=pipe"]
        command += [f"--bind={self.folder.path}:{DATA}", f"--bind-ro={self._downloads.wheels}:/srv/wheels"]
        command += [] if Path("/run/systemd/system").exists() else ["--keep-unit"]
        environment = {"PATH": PATH, "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"}
        with self.root.with_name("boot.log").open("ab") as log:
            self._nspawn = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        wait_for("the boot", self._is_booted)

    def _is_booted(self):
        assert self._nspawn.poll() is None, self.root.with_name("boot.log").read_text()[-2000:]
        children = subprocess.run(["pgrep", "-P", str(self._nspawn.pid), "-x", "systemd"], capture_output=True).stdout
        self._init = int(children or 0)
        return self._init and self.type("systemctl is-system-running", status=None).strip() in ("running", "degraded")

    def power_off(self):
        """nspawn shuts its container down in order when it is told to end."""
        if self._nspawn is not None:
            self._nspawn.terminate()
            self._nspawn.wait(PATIENCE_S)
        self._nspawn, self._init = None, 0

    @property
    def is_on(self):
        return bool(self._init)

    def type(self, line, typed="", status=0):
        """What root sees who types this in the folder with the source. `status` None accepts any."""
        enter = [
            "nsenter",
            f"--target={self._init}",
            "--mount",
            "--uts",
            "--ipc",
            "--pid",
            "--cgroup",
            "--root",
            "--wd",
        ]
        environment = ["env", "-i", "HOME=/root", "LANG=C.UTF-8", f"PATH={PATH}", "DEBIAN_FRONTEND=noninteractive"]
        done = subprocess.run(
            [*enter, *environment, "bash", "-c", f"cd {SOURCE} && {line}"],
            input=typed,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            timeout=COMMAND_S,
        )
        assert status in (None, done.returncode), f"`{line}` ended with {done.returncode}:\n{done.stdout[-4000:]}"
        return done.stdout

    def memory_mb(self):
        """Of all its processes, with shared pages counted once."""
        lines = self.type("grep -h '^Pss:' /proc/[0-9]*/smaps_rollup 2>/dev/null", status=None).splitlines()
        return round(sum(int(line.split()[1]) for line in lines) * 1024 / 1e6)

    def remove(self):
        self.power_off()
        run("umount", self.folder.path)
