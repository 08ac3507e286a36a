"""The supervisor runs for as long as the host does, so what it imports counts towards the idle memory."""

import subprocess
import sys


def test_it_does_not_load_the_api():
    code = "import sys, ballot.host.supervisor; print('ballot.http.services' in sys.modules)"
    assert subprocess.check_output([sys.executable, "-c", code], text=True, timeout=120) == "False\n"


def test_nor_does_the_master_of_gunicorn():
    code = "import sys, ballot.node.worker; print('ballot.http.plumbing.problems' in sys.modules)"
    assert subprocess.check_output([sys.executable, "-c", code], text=True, timeout=120) == "False\n"
