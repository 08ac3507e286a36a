"""`make compose-test`: compose.yaml, in a Docker daemon of its own, with the commands of docs/run/compose.md.

An election goes on through a killed container, an update of the image and the move behind a proxy. Then the volume is
lost, and a backup is restored.
"""

import logging
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from tests.release.machine import conclude, require, say
from tests.swarm.docker import NEEDED, daemon, docker

from .life import Life, surroundings
from .project import BASE_IMAGE, Project, base_image, compose_command


def check():
    require({**NEEDED, "caddy": "caddy", "pebble": "pebble"})
    logging.getLogger("mail.log").setLevel(logging.ERROR)  # aiosmtpd warns of its own code at each login.
    with ExitStack() as ending:
        project = Project(Path(ending.enter_context(tempfile.TemporaryDirectory())), compose_command())
        archive = base_image()
        ending.enter_context(daemon())
        docker("import", str(archive), BASE_IMAGE)
        life = Life(project, surroundings(ending), ending)
        try:
            for step in life.steps():
                say(step.__doc__)
                step()
        except Exception:
            print(project.compose("logs", "--tail=40", status=None))
            raise
        finally:
            project.compose("down", status=None)
    return True


if __name__ == "__main__":
    sys.exit(conclude("compose-test", check))
