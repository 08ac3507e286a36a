"""A host behind its operator's own proxy: what the doctor, an uptime monitor and a stranger see when things break."""

import json
import os
import re
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest

from ballot.host import checks, doctor, mail_account
from ballot.host.caddy import UNLOGGED
from ballot.host.config import HostConfig, HostError
from ballot.http.views.host import read_status
from tests.support.hosting import ADMIN, NAME, SENDER, ask, needs_partners, outside_world, wait_until

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]

ADDRESS = "127.0.0.2"
# A real proxy has port 443.
AT_ANOTHER_PORT = """
from ballot.cli import main
from ballot.host import config, supervisor, upkeep
config.HostConfig.site = {site!r}
supervisor.CHORES_S = upkeep.PROXY_CHECK_S = upkeep.CLOSED_PROXY_CHECK_S = 0.5
main()"""


@contextmanager
def manuals_caddy(folder, port, node, *, sets_via, status=200, log=subprocess.DEVNULL):
    manual = (Path(__file__).parents[2] / "docs/run/reverse-proxy.md").read_text()
    [site] = re.findall(r"```caddyfile\n(.*?)```", manual, re.DOTALL)
    site = site.replace(f"{NAME} {{", f"http://:{port} {{\nbind 127.0.0.1").replace("127.0.0.1:8000", node)
    site = site if sets_via else site.replace('header_up Via "1.1 gateway"', "header_up -Via")
    (folder / "Caddyfile").write_text(site.replace("{", "{\nadmin off", 1))
    environment = {"HOME": str(folder), "PATH": os.environ["PATH"]}
    with subprocess.Popen(["caddy", "run"], cwd=folder, env=environment, stderr=log) as caddy:
        try:
            wait_until(lambda: ask(f"http://127.0.0.1:{port}/api/_diag/health")[0] == status)
            yield
        finally:
            caddy.kill()


@pytest.fixture(scope="module")
def outside():
    with outside_world() as world:
        world.take_shortcuts()
        yield world


@pytest.fixture(scope="module")
def host(outside):
    machine, site = outside.machine("host"), f"http://{NAME}:{outside.port()}"
    proxy = ["--behind-proxy", str(outside.port()), "--proxy-address", ADDRESS, "--trusted-proxy", "127.0.0.0/8"]
    words = ["host", "run", NAME, "--data", str(machine.folder.path), *proxy, *outside.options]
    machine.start(command=[sys.executable, "-c", AT_ANOTHER_PORT.format(site=site), *words])
    machine.wait_ready()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(HostConfig, "site", site)
        patch.setenv("SSL_CERT_FILE", str(outside.trusted))
        yield machine


def test_the_manuals_caddy_logs_no_request_while_the_node_is_down(outside, tmp_path):
    port, node = outside.port(), f"127.0.0.1:{outside.port()}"
    with (tmp_path / "log").open("w") as log, manuals_caddy(tmp_path, port, node, sets_via=True, status=502, log=log):
        for path in ("/vote/%23ID/link=SECRET", "/api/votes"):
            assert ask(f"http://127.0.0.1:{port}{path}")[0] == 502
    logged = (tmp_path / "log").read_text()
    assert logged and not re.search("SECRET|remote_ip|User-Agent", logged)
    assert " ".join(UNLOGGED) in (tmp_path / "Caddyfile").read_text()


def test_the_metrics_are_closed_until_the_proxy_hides_them(host, tmp_path):
    config = host.folder.config()
    node, port = f"{ADDRESS}:{config.behind_proxy}", int(config.site.rpartition(":")[2])
    inside, public = f"http://{node}/api/_diag/metrics", f"http://127.0.0.1:{port}/api/_diag/metrics"
    with pytest.raises(HostError, match="cannot be reached from this machine"):
        doctor._site(config)
    with manuals_caddy(tmp_path, port, node, sets_via=False):
        with pytest.raises(HostError, match="does not set the header Via"):
            doctor._site(config)
        assert (ask(inside)[0], ask(public)[0]) == (404, 404)
    with manuals_caddy(tmp_path, port, node, sets_via=True):
        assert "answers" in doctor._site(config)
        wait_until(lambda: ask(inside)[0] == 200)
        assert ask(public)[0] == 404
    with manuals_caddy(tmp_path, port, node, sets_via=False):
        wait_until(lambda: read_status(host.folder.status).metrics_closed)
        assert ask(public)[0] == 404


def test_a_provider_that_accepts_only_the_login_reaches_the_monitor_and_the_doctor(host, outside):
    folder, config = host.folder, host.folder.config()
    api = f"http://{ADDRESS}:{config.behind_proxy}/api"
    assert "the provider accepts the login, and took" in mail_account.check(folder, config)
    assert ask(f"{api}/_diag/monitor")[0] == 200

    outside.refusal = f"554 Message rejected: Email address is not verified. These failed the check: {SENDER}"
    with pytest.raises(HostError, match="not verified"):
        mail_account.send_test(folder, config)
    assert ask(f"{api}/auth/code", {"email": ADMIN})[0] == 202
    wait_until(lambda: ask(f"{api}/_diag/monitor")[0] == 503)
    assert ask(f"{api}/_diag/ready")[0] == 200 and json.loads(ask(f"{api}/mail/delay")[1])["delayed"]
    checks.mail_login(config, folder.smtp_password.read_text())
    with pytest.raises(HostError, match=r"no mail leaves .*not verified"):
        mail_account.check(folder, config)

    outside.refusal = ""
    wait_until(lambda: len(outside.mails(ADMIN)) > 1)  # The code was tried again.
    assert ADMIN in mail_account.send_test(folder, config)
    assert f"{NAME}: a test" in [mail["Subject"] for mail in outside.mails(ADMIN)]
    wait_until(lambda: ask(f"{api}/_diag/monitor")[0] == 200)


def test_a_server_without_an_admin_is_not_well(host):
    folder, config = host.folder, host.folder.config()
    assert doctor._server(folder, config) == "it runs, and answers"
    operator = f". {folder.node(config)}/environment; {sys.executable} -m ballot operator"
    subprocess.run(f"{operator} withdraw {ADMIN} admin", shell=True, check=True, capture_output=True)
    try:
        with pytest.raises(HostError, match="ballot operator grant ADDRESS admin"):
            wait_until(lambda: not doctor._server(folder, config))
    finally:
        subprocess.run(f"{operator} grant {ADMIN} admin", shell=True, check=True, capture_output=True)
