"""`make swarm-test`: the image and the stack of this checkout, deployed to a real Docker Swarm on this machine.

Builds the image, deploys the stack, runs the drills, opens the pages, votes on a phone, and holds a whole election
through the gateway while a node and another one's PostgreSQL are killed and while a rolling update replaces everything,
checks that nothing was lost, and takes the stack away again. It starts a Docker daemon of its own.
"""

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox

from ballot.local.ports import free_port
from tests.release.machine import conclude, require, say
from tests.support.town import Town

from . import standins
from .docker import NEEDED, daemon, docker, swarm
from .election import Note, Run
from .stack import NODES, Stack, build, prepare


class GatewayTown(Town):
    async def opened(self, voters):
        """Nobody can wait for single nodes behind the gateway, so each voter asks for a state that has the opening."""
        election = await self.open_for([voter.account.email for voter in voters])
        for voter in voters:
            voter.account.api.index = self.organiser_account.api.index
        return await voters[0].fetch_election(election)


def check_silence(stack: Stack, bridge: str, note: Note) -> None:
    """No secret in what docker shows of the stack, and no client's address in any log."""
    shown = stack.specification()
    passwords = [*(stack.keys / "shared").glob("*_password"), *stack.keys.glob("node*/postgres_password")]
    told = [path.name for path in passwords if path.read_text() in shown]
    note("passwords that docker inspect shows", told or "none", not told)
    # Clients of a port of this host come from its bridge.
    services = ["gateway", "redis", *(f"ledger{node}" for node in NODES)]
    logs = {service: stack.logs(service) for service in services}
    naming = [service for service, log in logs.items() if bridge in log.replace(f"smtp+plain://{bridge}", "")]
    note("logs that name a client's address", naming or "none", not naming)
    leaking = [service for service, log in logs.items() if any(path.read_text() in log for path in passwords)]
    note("logs that hold a password", leaking or "none", not leaking)


def run(voters: int, note: Note) -> None:
    bridge = docker("network", "inspect", "docker_gwbridge", "--format", "{{(index .IPAM.Config 0).Gateway}}")
    with tempfile.TemporaryDirectory(prefix="ballot-swarm-") as name:
        folder = Path(name)
        # On the bridge to the containers alone.
        mail = Controller(Mailbox(folder / "mailbox"), hostname=bridge, port=free_port(), ready_timeout=10)
        mail.start()
        stack = Stack(folder, f"{bridge}:{mail.port}")
        town = GatewayTown(stack, stack.tls)
        try:
            say("deploying the stack")
            town.start()
            town.run(Run(stack, town, voters, note, say).run())
            check_silence(stack, bridge, note)
        finally:
            town.stop()
            mail.stop()


def check(voters: int) -> bool:
    browser = "chromium" if shutil.which("chromium") else "chromium-headless-shell"
    require({**NEEDED, "gcc": "gcc", "make": "make", browser: browser})
    facts: list[tuple[str, object, bool]] = []
    archives = standins.fetch()
    with tempfile.TemporaryDirectory(prefix="ballot-context-") as context:
        compiled = prepare(Path(context), say)
        with daemon(), swarm():
            say(f"building the images on stand-ins: {standins.VERSIONS}")
            standins.load(archives)
            build(Path(context), compiled)
            run(voters, lambda *fact: facts.append(fact))
    for what, value, fine in facts:
        print(f"  {what:<60}{value}{'' if fine else '   <- WRONG'}")
    return bool(facts) and all(fine for _, _, fine in facts)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.swarm", description=__doc__)
    parser.add_argument("--voters", type=int, default=40, help="how many vote")
    arguments = parser.parse_args()
    return conclude("swarm-test", lambda: check(arguments.voters))


if __name__ == "__main__":
    sys.exit(main())
