"""A hall of 1,000 phones votes behind the manual's recipes for nginx and Apache, added to Debian's own configuration.

The phones speak only HTTP/1.1. To try HTTP/2 too, HAProxy turns each of their connections into one of that kind.
"""

import argparse
import asyncio
import logging
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

import uvloop

from ballot.client.api import Connections
from ballot.client.organiser import Organiser
from ballot.client.voter import BALLOT_KEY_BITS
from ballot.demo.crowd import Crowd, Postbox
from ballot.keys.make import load_genesis
from ballot.local.ports import HOST
from ballot.node.worker import allow_open_files
from bench.meeting.hall import hold
from bench.primes import make_key, make_pairs
from tests.support.certificate import self_signed
from tests.support.hosting import ADMIN, NAME, outside_world, wait_until

from .machine import ROOT, conclude, isolate, quietly, require, say

MANUAL = ROOT / "docs/run/reverse-proxy.md"
PHONES = 1000
LIMIT_S = 240
NODE_PORT = 8000
BRIDGE_PORT = 8080
AS_UNDER_SYSTEMD = ["prlimit", "--nofile=1024:"]
BRIDGE = f"""
global
    maxconn 4000
defaults
    mode http
    timeout connect {LIMIT_S}s
    timeout client {LIMIT_S}s
    timeout server {LIMIT_S}s
listen bridge
    bind {HOST}:{BRIDGE_PORT}
    http-reuse never
    server proxy {HOST}:443 ssl verify none alpn h2 proto h2
"""


def recipes(language):
    return re.findall(rf"```{language}\n(.*?)```", MANUAL.read_text(), re.DOTALL)


def configure_nginx(certificate):
    """Follows the manual, and returns the command that starts nginx."""
    site, limits = recipes("nginx")
    Path("/etc/nginx/sites-enabled/ballot").write_text(re.sub(r"/etc/ssl/vote/\w+\.pem", str(certificate), site))
    main = Path("/etc/nginx/nginx.conf")
    main.write_text(re.sub(r"(?ms)^events \{.*?^\}\n", limits, main.read_text()))
    return ["nginx", "-g", "daemon off;"]


def configure_apache(certificate):
    """Follows the manual, and returns the command that starts Apache."""
    site, limits = recipes("apache")
    Path("/run/lock").mkdir()
    quietly(re.search(r"`(a2enmod .*?)`", MANUAL.read_text())[1].split())
    lines = ["<VirtualHost *:443>", f"ServerName {NAME}", "SSLEngine on", f"SSLCertificateFile {certificate}"]
    Path("/etc/apache2/sites-enabled/ballot.conf").write_text("\n".join([*lines, site, "</VirtualHost>\n"]))
    Path("/etc/apache2/conf-enabled/ballot.conf").write_text(f"ServerName {NAME}\n{limits}")
    return ["apache2ctl", "-D", "FOREGROUND"]


PROXIES = {"nginx": configure_nginx, "apache2": configure_apache}


def shadow(folder, target):
    """Mounts a copy over a folder of the system, so that the original stays as it is."""
    copy = shutil.copytree(target, folder / target.replace("/", "-"), symlinks=True)
    quietly(["mount", "--bind", str(copy), target])


@contextmanager
def serving(command, port):
    with subprocess.Popen(command, start_new_session=True) as server:
        try:
            wait_until(lambda: socket.create_connection((HOST, port)).close() is None)
            yield
        finally:
            os.killpg(server.pid, signal.SIGKILL)


async def meet(url, tls, outside, machine, keys):
    async with asyncio.timeout(LIMIT_S), Connections([url], patience_s=LIMIT_S, tls=tls) as connections:
        crowd = Crowd(connections, load_genesis(machine.folder.keys / "genesis"), Postbox(outside.mailbox))
        admin = await crowd.account(ADMIN)
        return await hold(crowd, Organiser(admin.api), keys, 1, None)


def carries_a_hall(command, protocol, certificate, keys):
    """Holds one vote on a new host, and returns whether every ballot was counted."""
    with outside_world() as outside, ExitStack() as servers:
        machine = outside.machine("host")
        machine.run(NAME, "--behind-proxy", str(NODE_PORT), *outside.options)
        servers.enter_context(serving([*AS_UNDER_SYSTEMD, *command], 443))
        url = f"https://{HOST}"
        if protocol == "HTTP/2":
            bridge = outside.folder / "haproxy.cfg"
            bridge.write_text(BRIDGE)
            servers.enter_context(serving(["haproxy", "-f", str(bridge)], BRIDGE_PORT))
            url = f"http://{HOST}:{BRIDGE_PORT}"
        try:
            figures = uvloop.run(meet(url, ssl.create_default_context(cafile=certificate), outside, machine, keys))
        except TimeoutError:
            say(f"{protocol}: the meeting did not end within {LIMIT_S} s")
            return False
    say(f"{protocol}: {figures}")
    return figures["lost"] == 0


def check(name):
    require({name: name, "haproxy": "haproxy", "ip": "iproute2"})
    logging.getLogger("ballot.client").setLevel(logging.ERROR)
    logging.getLogger("mail.log").setLevel(logging.ERROR)
    allow_open_files()
    keys = [make_key(*pair) for pair in make_pairs(PHONES, BALLOT_KEY_BITS)]
    isolate()
    with tempfile.TemporaryDirectory(prefix="ballot-") as temporary:
        folder = Path(temporary)
        for parent in ("/etc", "/var/lib", "/var/log"):
            shadow(folder, f"{parent}/{name}")
        certificate = self_signed(folder)
        command = PROXIES[name](certificate)
        return all(carries_a_hall(command, protocol, certificate, keys) for protocol in ("HTTP/2", "HTTP/1.1"))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m tests.release.reverse_proxies", description=__doc__)
    parser.add_argument("name", choices=PROXIES)
    name = parser.parse_args().name
    sys.exit(conclude(name, partial(check, name)))
