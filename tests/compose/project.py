"""A copy of this folder, in which an operator types `docker compose`."""

import json
import re
import shutil
import subprocess
from pathlib import Path

from ballot.host.config import HostFolder
from tests.release.machine import ROOT, CannotRun, bootstrap, cached, copy_source, default_python_hooks, wheels
from tests.swarm.docker import docker, inspect

BASE_IMAGE = "python:3.15-slim-trixie"
COMMAND_S = 1800


def compose_command():
    """Raises CannotRun. Debian 12's docker-compose is version 1, which does not know the file's format."""
    for command in (["docker", "compose"], ["docker-compose"]):
        if shutil.which(command[0]):
            version = subprocess.run([*command, "version", "--short"], capture_output=True, text=True).stdout
            if version and not version.startswith("1."):
                return command
    raise CannotRun("install Docker Compose 2 or newer: on Debian 13, apt-get install docker-compose")


def base_image():
    """A stand-in for Python's image, as a tar file. The packages that the Dockerfile installs are in apt's cache."""
    dockerfile = (ROOT / "deploy/compose/Dockerfile").read_text()
    packages = re.search(r"--no-install-recommends \\\s+([^\\]+?) \\", dockerfile)[1]
    hooks = [
        *default_python_hooks(),
        f'chroot "$1" apt-get -qq --download-only --no-install-recommends install {packages}',
        "echo 'Acquire::Retries 0;' > $1/etc/apt/apt.conf.d/offline",
        "echo force-unsafe-io > $1/etc/dpkg/dpkg.cfg.d/docker-apt-speedup",
    ]

    def make(folder):
        bootstrap("trixie", folder / "root.tar", "ca-certificates,netbase,passwd,tzdata", hooks, ["--skip=cleanup/apt"])

    return cached("debian", repr(hooks), make) / "root.tar"


class Project:
    def __init__(self, path, command):
        self.path, self._command = path, command
        copy_source(path)
        shutil.copytree(wheels(ROOT / "deploy/host-requirements.txt"), path / "wheels")

    def trust(self, authorities):
        """All that differs from an operator's container: it is built offline, and trusts the test's authorities."""
        authorities.chmod(0o644)
        server = {
            "build": {"args": {"PIP_NO_INDEX": "1"}},
            "volumes": [f"{authorities}:/etc/ssl/certs/ca-certificates.crt:ro"],
        }
        (self.path / "compose.override.yaml").write_text(json.dumps({"services": {"server": server}}))

    def compose(self, *words, typed="", status=0):
        """What it prints. `status` None accepts any."""
        done = subprocess.run(
            [*self._command, *words],
            cwd=self.path,
            input=typed,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            errors="surrogateescape",
            timeout=COMMAND_S,
        )
        assert status in (None, done.returncode), f"{words} ended with {done.returncode}:\n{done.stdout[-4000:]}"
        return done.stdout

    def run(self, *command, **options):
        return self.compose("exec", "-T", "server", *command, **options)

    @property
    def container(self):
        return inspect("container", docker("ps", "--quiet"))

    @property
    def folder(self):
        [volume] = docker("volume", "ls", "--quiet").split()
        return HostFolder(Path(inspect("volume", volume)["Mountpoint"]))

    def memory_mb(self):
        """Of all its processes, with shared pages counted once."""
        lines = self.run("sh", "-c", "grep -sh '^Pss:' /proc/[0-9]*/smaps_rollup", status=None).splitlines()
        return round(sum(int(line.split()[1]) for line in lines) * 1024 / 1e6)
