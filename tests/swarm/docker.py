"""The docker command, a daemon of our own, and a swarm of one host."""

import json
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.release.machine import CannotRun, isolate

START_S, STOP_S = 120.0, 120.0
LABELS = ("ballot", "ballot_gateway")
NEEDED = {
    "docker": "docker.io",
    "dockerd": "docker.io",
    "git": "git",
    "ip": "iproute2",
    "iptables": "iptables",
    "mmdebstrap": "mmdebstrap",
}


class DockerError(Exception):
    """A docker command that failed, with what it said."""


def docker(*arguments: str, environment: Mapping[str, str] | None = None, text: str | None = None) -> str:
    """Its output. Raises DockerError."""
    done = subprocess.run(
        ["docker", *arguments], env={**os.environ, **(environment or {})}, input=text, capture_output=True, text=True
    )
    if done.returncode:
        raise DockerError(f"docker {' '.join(arguments[:3])}: {done.stderr.strip()[-2000:]}")
    return done.stdout.strip()


def inspect(what: str, name: str) -> dict[str, Any]:
    [found] = json.loads(docker(what, "inspect", name))
    return dict(found)


def _answers() -> bool:
    done = subprocess.run(["docker", "info", "--format", "{{.ServerVersion}}"], capture_output=True, text=True)
    return done.returncode == 0 and bool(done.stdout.strip())


@contextmanager
def daemon() -> Iterator[None]:
    """A daemon with its own folder and socket, in a network namespace that the caller enters for good.

    So download first. The machine's own daemon, firewall and ports are never touched. Raises CannotRun.
    """
    isolate()
    folder = Path(tempfile.mkdtemp(prefix="ballot-docker-"))
    for name in [name for name in os.environ if name.startswith("DOCKER_") and name != "DOCKER_CONFIG"]:
        del os.environ[name]
    os.environ["DOCKER_HOST"] = "unix:///run/ballot-docker.sock"
    (folder / "daemon.json").write_text("{}")
    command = ["dockerd", f"--host={os.environ['DOCKER_HOST']}", f"--config-file={folder}/daemon.json"]
    with (folder / "log").open("wb") as log:
        process = subprocess.Popen(
            [*command, f"--data-root={folder}/data"], stdout=log, stderr=log, start_new_session=True
        )
    try:
        deadline = time.monotonic() + START_S
        while not _answers():
            if process.poll() is not None or time.monotonic() > deadline:
                reason = (folder / "log").read_text(errors="replace").strip().splitlines()[-1:]
                raise CannotRun(f"dockerd does not start: {''.join(reason)}")
            time.sleep(0.2)
        yield
    finally:
        process.terminate()
        process.wait(STOP_S)
        shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def swarm() -> Iterator[None]:
    """A swarm in which this host carries everything."""
    docker("swarm", "init", "--advertise-addr", "127.0.0.1", "--listen-addr", "127.0.0.1")
    try:
        node = docker("info", "--format", "{{.Swarm.NodeID}}")
        docker("node", "update", *(f"--label-add={label}=1" for label in LABELS), node)
        yield
    finally:
        docker("swarm", "leave", "--force")
