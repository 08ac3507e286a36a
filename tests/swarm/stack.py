"""The stack of swarm-stack.yml on this host: built, deployed, hurt, rolled and taken away again."""

import base64
import json
import os
import shutil
import ssl
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ballot.keys.make import init_keys
from ballot.keys.rotate import rotate
from ballot.local.cluster import Cluster, ClusterNode
from ballot.local.ports import free_port
from tests.release.machine import ROOT, copy_source, wheels

from .docker import DockerError, docker, inspect

STACK, ORIGIN, NODES = "ballot", "swarm.example.org", (1, 2, 3)
ROTATED = (("jwt", 0), ("data_key", 0), ("postgres", 2), ("tls", 3), ("signing", 1))
IMAGE, NEXT = "ballot-ledger:swarm-test", "ballot-ledger:swarm-test-next"
CONFIGS = {"postgres3": "postgres.sh", "redis": "redis.sh", "gateway": "haproxy.cfg"}
CHANGE = "# The next version.\n"
READY_S, REMOVE_S, DRILL_S = 240.0, 300.0, 600.0

Report = Callable[[str], None]


class NotReady(Exception):
    """The stack did not become what it should be in time."""


def prepare(context: Path, say: Report) -> str:
    """Fills the folder from which the images are built without a network. Returns the compiled wheel's name in it."""
    say("compiling")
    subprocess.run(["make", "--silent", "wheels"], cwd=ROOT, check=True)
    copy_source(context)
    shutil.copytree(wheels(ROOT / "deploy/requirements.txt"), context / "wheels")
    [compiled] = ROOT.glob("wheels/ballot_ledger-*-cp3*.whl")
    shutil.copy(compiled, context / "wheels")
    return f"wheels/{compiled.name}"


def build(context: Path, compiled: str) -> None:
    """The image of this checkout. The next one has the compiled build, so both kinds work together in the update."""
    for tag, package, ending in ((IMAGE, ".", ".py"), (NEXT, compiled, ".so")):
        arguments = ("--build-arg", "PIP_NO_INDEX=1", "--build-arg", f"PACKAGE={package}")
        docker("build", "--quiet", *arguments, "--tag", tag, str(context))
        program = f"from ballot.ledger.raft import core; assert core.__file__.endswith({ending!r})"
        docker("run", "--rm", "--network=none", "--entrypoint=python3", tag, "-c", program)


class Gateway(ClusterNode):
    """All that clients see of the nodes."""

    def __init__(self, port: int) -> None:
        self.number, self._port = 0, port

    @property
    def url(self) -> str:
        return f"https://localhost:{self._port}"

    @property
    def ledger_pid(self) -> int:
        return 0


class Stack(Cluster):
    """A deployed stack with keys of its own. `smtp` is host:port of where its mail goes, as the nodes see it."""

    def __init__(self, folder: Path, smtp: str) -> None:
        super().__init__(folder)
        self.keys, port = folder / "keys", free_port()
        init_keys(self.keys, len(NODES), ORIGIN, ["localhost", "127.0.0.1"])
        self.nodes = [Gateway(port)]
        self._environment = {
            "BALLOT_KEYS": str(self.keys),
            "BALLOT_IMAGE": IMAGE,
            "BALLOT_SMTP_URL": f"smtp+plain://{smtp}",
            "BALLOT_PORT": str(port),
            "BALLOT_WORKERS": "1",
            "BALLOT_MEMBERS_ONLY": "0",
            # All voters share this host's address; and all nodes, for once, this host.
            "BALLOT_DRILLS": "1",
            "BALLOT_HOST_2": "1",
            "BALLOT_HOST_3": "1",
            "BALLOT_RESOLVE_IMAGE": "never",
        }

    @property
    def tls(self) -> ssl.SSLContext:
        """What a client needs to trust the gateway's certificate: the cluster's own authority."""
        return ssl.create_default_context(cafile=str(self.keys / "shared" / "ca_certificate"))

    def start(self) -> None:
        file = str(ROOT / "swarm-stack.yml")
        arguments = ("stack", "deploy", "--resolve-image", "never", "--compose-file", file, STACK)
        docker(*arguments, environment=self._environment)
        self.all_ready()

    def roll(self) -> subprocess.Popen[bytes]:
        """Begins to replace the image, every config and some secrets by the next ones, with the operator's script."""
        following = self.folder / "next"
        shutil.copytree(ROOT / "deploy", following / "deploy")
        shutil.copy(ROOT / "swarm-stack.yml", following)
        for name in CONFIGS.values():
            with (following / "deploy" / name).open("a") as file:
                file.write(CHANGE)
        for kind, node in ROTATED:
            rotate(self.keys, kind, node)
        environment = {**os.environ, **self._environment, "BALLOT_IMAGE": NEXT}
        return subprocess.Popen([str(following / "deploy" / "roll.sh"), STACK], env=environment)

    def outdated_configs(self) -> list[str]:
        """The files of which a service does not have the version that `roll` brought."""
        outdated = []
        for service, name in CONFIGS.items():
            [config] = inspect("service", f"{STACK}_{service}")["Spec"]["TaskTemplate"]["ContainerSpec"]["Configs"]
            if not base64.b64decode(inspect("config", config["ConfigID"])["Spec"]["Data"]).decode().endswith(CHANGE):
                outdated.append(name)
        return outdated

    def all_ready(self) -> dict[int, dict[str, Any]]:
        """What each node says once all are ready. Raises NotReady."""
        deadline = time.monotonic() + READY_S
        while True:
            found = {node: self.ask(node, "/api/_diag/ready") for node in NODES}
            ready = {node: said for node, said in found.items() if said is not None}
            if len(ready) == len(NODES):
                return ready
            if time.monotonic() > deadline:
                missing = [node for node in NODES if node not in ready]
                raise NotReady(f"nodes {missing} are not ready:\n{self.logs(f'ledger{missing[0]}')[-3000:]}")
            time.sleep(1)

    def ask(self, node: int, path: str) -> Any:
        """A node's own answer, inside its container; None when there is none."""
        container = self.container(f"ledger{node}")
        if not container:
            return None
        program = (
            f"import urllib.request as r; print(r.urlopen('http://127.0.0.1:8000{path}', timeout=4).read().decode())"
        )
        done = subprocess.run(["docker", "exec", container, "python3", "-c", program], capture_output=True, text=True)
        return _parsed(done.stdout) if done.returncode == 0 else None

    def container(self, service: str) -> str:
        """The running container of a service; empty when there is none."""
        found = docker("ps", "--quiet", "--filter", f"label=com.docker.swarm.service.name={STACK}_{service}")
        return found.partition("\n")[0]

    def kill(self, service: str) -> None:
        """No handover, no flush: SIGKILL to everything in the container."""
        docker("kill", "--signal", "KILL", self.container(service))

    async def grant(self, email: str, role: str) -> None:
        docker("exec", self.container("ledger1"), "ballot", "operator", "grant", email, role)

    def drill(self) -> str:
        """Runs every drill from node 1's container; what failed, empty when nothing did."""
        command = ["docker", "exec", self.container("ledger1"), "ballot", "drill", "all", "--gently"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=DRILL_S)
        return "" if done.returncode == 0 else f"{done.stdout[-3000:]}{done.stderr[-1000:]}" or "no word"

    def image(self, service: str) -> str:
        return str(inspect("service", f"{STACK}_{service}")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"])

    def logs(self, service: str) -> str:
        """What all containers of the service said, ended ones too.

        Container by container: `docker service logs` waits for ever where a task was killed.
        """
        mine = f"label=com.docker.swarm.service.name={STACK}_{service}"
        said = ""
        for container in docker("ps", "--all", "--quiet", "--filter", mine).split():
            done = subprocess.run(["docker", "logs", container], capture_output=True, text=True, timeout=60)
            said += done.stdout + done.stderr
        return said

    def specification(self) -> str:
        """Everything that docker shows of the stack's services and running containers."""
        services = docker("stack", "services", "--quiet", STACK).split()
        containers = docker("ps", "--quiet", "--filter", f"label=com.docker.stack.namespace={STACK}").split()
        return docker("service", "inspect", *services) + docker("inspect", *containers)

    def remove(self) -> None:
        docker("stack", "rm", STACK)
        mine = f"label=com.docker.stack.namespace={STACK}"
        deadline = time.monotonic() + REMOVE_S
        # Networks go last. Ended containers stay with the daemon, those of jobs above all.
        while docker("network", "ls", "--quiet", "--filter", mine) or docker("ps", "--quiet", "--filter", mine):
            if time.monotonic() > deadline:
                raise NotReady("the stack's containers do not go away")
            time.sleep(1)
        while ended := docker("ps", "--all", "--quiet", "--filter", mine).split():
            try:
                docker("rm", "--force", "--volumes", *ended)
            except DockerError:  # Swarm may be removing one of them too.
                if time.monotonic() > deadline:
                    raise
                time.sleep(1)
        volumes = docker("volume", "ls", "--quiet", "--filter", mine).split()
        if volumes:
            docker("volume", "rm", *volumes)


def _parsed(text: str) -> Any:
    try:
        return json.loads(text)
    except ValueError:
        return text
