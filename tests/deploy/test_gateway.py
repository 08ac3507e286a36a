"""The gateway's rules, asked of a real HAProxy in front of a server that says what reached it."""

import asyncio
import http.client
import json
import re
import shutil
import subprocess
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace

import aiohttp
import msgspec
import pytest

from ballot.host.caddy import caddy_config
from ballot.http.plumbing.problems import Problem, Refused, problem_of
from ballot.local.ports import free_port
from tests.support import services
from tests.support.gateway import CONFIG, HAPROXY, NO_HAPROXY, on_one_machine, running_haproxy
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.skipif(not Path(HAPROXY).exists(), reason=NO_HAPROXY)


class Node(BaseHTTPRequestHandler):
    """Answers with the address and the headers that it was asked with."""

    def do_GET(self) -> None:
        body = json.dumps({"path": self.path, "headers": {k.lower(): v for k, v in self.headers.items()}}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_HEAD(self) -> None:
        self.send_response(200)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture(scope="module")
def gateway_log(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("gateway") / "haproxy.log"


@pytest.fixture(scope="module")
def gateway(gateway_log: Path) -> Iterator[int]:
    """Its port. The first node is down."""
    with running_gateway(CONFIG.replace("ledger1:8000", "ledger1:8000 disabled"), gateway_log) as port:
        yield port


@contextmanager
def running_node(handler: type[Node]) -> Iterator[int]:
    node = ThreadingHTTPServer(("127.0.0.1", 0), handler)
    threading.Thread(target=node.serve_forever, daemon=True).start()
    try:
        yield node.server_port
    finally:
        node.shutdown()


@contextmanager
def running_gateway(config: str, gateway_log: Path, handler: type[Node] = Node) -> Iterator[int]:
    port = free_port()
    config = config.replace("\ndefaults\n", "\ndefaults\n    http-send-name-header Node\n")
    with running_node(handler) as node_port, running_haproxy(on_one_machine(config, port, [node_port]), gateway_log):
        wait_for(port)
        yield port


def wait_for(port: int) -> None:
    for _ in range(int(PATIENCE_S * 10)):
        with suppress(OSError):
            if ask(port, "/vote/")[0] == 200:
                return
        threading.Event().wait(0.1)
    raise AssertionError("the gateway does not serve")


def ask(port: int, path: str, headers: dict[str, str] | None = None) -> tuple[int, dict[str, str]]:
    """Status, and the headers that reached the node. The address goes out as it is written here."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
    connection.request("GET", path, headers=headers or {})
    answer = connection.getresponse()
    body = answer.read()
    connection.close()
    return answer.status, json.loads(body)["headers"] if answer.status == 200 else {}


@pytest.mark.parametrize(
    "path",
    [
        *("/api/_diag/metrics", "/api/_diag/METRICS", "/api/_diag/%6Detrics", "/api/%5fdiag/metrics"),
        *("/api/_diag/metrics?a=b", "/api/_diag/metrics/", "/api/_diag/metrics;a", "/api/_diag//metrics"),
        *("http://other/api/_diag/metrics", "/api%2f_diag/metrics", "/api/_diag/"),
        *("/api/_diag/something-new", "/api/%61uth/login"),
        *("/%61pi/_diag/metrics", "/%2Fapi/_diag/metrics", "/%61pi/_diag/metrics%zz"),
    ],
)
def test_what_is_for_the_inside_is_reached_by_no_spelling(gateway: int, path: str) -> None:
    assert ask(gateway, path)[0] in (400, 404)


@pytest.mark.parametrize(
    "path",
    [
        "/api/_diag/drills/kill-leader",
        "/api/votes",
        "/api/elections?limit=5%20",
    ],
)
def test_what_is_for_the_world_is_reached_and_marked_as_from_outside(gateway: int, path: str) -> None:
    status, headers = ask(gateway, path)
    assert (status, headers["via"]) == (200, "1.1 gateway")


def test_every_route_of_diagnosis_but_the_metrics_passes(gateway):
    paths = [path for path in services.ask("GET", "/api/openapi.json").json["paths"] if path.startswith("/api/_diag")]
    assert [path for path in paths if ask(gateway, path.format(name="scrub"))[0] != 200] == ["/api/_diag/metrics"]


def test_a_clients_address_goes_along_where_clients_are_counted_and_nowhere_else(gateway: int) -> None:
    lies = dict.fromkeys(("X-Forwarded-For", "Forwarded", "X-Real-IP"), "192.0.2.1")
    told = {"x-forwarded-for", "forwarded", "x-real-ip"}
    _, counted = ask(gateway, "/api/auth/login", lies)
    _, cast = ask(gateway, "/api/votes", lies)
    assert counted["x-forwarded-for"] == "127.0.0.1" and told & counted.keys() == {"x-forwarded-for"}
    assert not told & cast.keys()


def test_the_cookies_of_a_parent_domain_keep_nobody_from_a_page(gateway: int) -> None:
    assert ask(gateway, "/vote/", {"Cookie": "tracker=" + "a" * 60_000})[0] == 200


def test_a_link_that_a_mail_filter_has_rewritten_reaches_a_node_and_no_log(gateway: int, gateway_log: Path) -> None:
    assert [ask(gateway, path)[0] for path in ("/vote/%23ID/link=SECRET", "/vote/%20")] == [200, 200]
    assert "SECRET" not in gateway_log.read_text()


@pytest.mark.skipif(not shutil.which("caddy"), reason="Caddy is not installed (Debian: caddy)")
def test_caddy_passes_a_rewritten_link_on_and_does_not_log_it_even_if_the_node_is_down(tmp_path: Path) -> None:
    node, port = ThreadingHTTPServer(("127.0.0.1", 0), Node), free_port()
    threading.Thread(target=node.serve_forever, daemon=True).start()
    host = SimpleNamespace(name="127.0.0.1", address="127.0.0.1", https_port=port, http_port=port, acme="")
    config = caddy_config(host, f"127.0.0.1:{node.server_port}", tmp_path)
    del config["apps"]["tls"], config["apps"]["http"]["https_port"]
    config["apps"]["http"]["servers"]["site"]["automatic_https"] = {"disable": True}
    (tmp_path / "caddy.json").write_text(json.dumps(config))
    command = [shutil.which("caddy"), "run", "--config", str(tmp_path / "caddy.json")]
    with subprocess.Popen(command, env={"HOME": str(tmp_path)}, stderr=subprocess.PIPE, text=True) as caddy:
        try:
            wait_for(port)
            assert ask(port, "/vote/%23ID/link=SECRET")[0] == 200
            node.shutdown()
            node.server_close()
            assert ask(port, "/vote/%23ID/link=SECRET")[0] == 502
        finally:
            caddy.terminate()
        log = caddy.stderr.read()
    assert "serving initial configuration" in log and "SECRET" not in log


def test_pages_come_from_the_first_node_that_is_up_and_the_api_from_all(gateway: int) -> None:
    assert {ask(gateway, "/v/0/ui/api.mjs")[1]["node"] for _ in range(6)} == {"ledger2"}
    assert {ask(gateway, "/api/nodes")[1]["node"] for _ in range(6)} == {"ledger2", "ledger3"}


@pytest.mark.parametrize("replaced", ["1", "2", "3", "12", "123"])
def test_pages_come_from_one_node_whichever_were_replaced(replaced: str, tmp_path: Path) -> None:
    config = CONFIG
    for new, old in enumerate(replaced, 4):
        config = config.replace(f"server ledger{old} ledger{old}", f"server ledger{new} ledger{new}")
    with running_gateway(config, tmp_path / "haproxy.log") as port:
        assert len({ask(port, "/v/0/ui/api.mjs")[1]["node"] for _ in range(12)}) == 1


@pytest.mark.cluster
async def test_busy_nodes_stay_in_service(tmp_path: Path) -> None:
    checks = []

    class BusyNode(Node):
        def do_GET(self) -> None:
            if self.path == "/api/_diag/ready":
                threading.Event().wait(1.5)
                checks.append(self.path)
            super().do_GET()

    with running_gateway(CONFIG, tmp_path / "haproxy.log", BusyNode) as port:
        await until(lambda: len(checks) >= 6)
        assert ask(port, "/api/nodes")[0] == 200


@pytest.mark.cluster
async def test_pages_are_served_when_all_nodes_are_slower_than_a_hanging_one_may_be(tmp_path: Path) -> None:
    is_busy = threading.Event()

    class BusyNode(Node):
        def send_response(self, code: int, message: str | None = None) -> None:
            if is_busy.is_set():
                threading.Event().wait(6 if self.path == "/large" else 1.5)
            super().send_response(code)

    log = tmp_path / "haproxy.log"
    with running_gateway(CONFIG, log, BusyNode) as port:
        is_busy.set()
        await until(lambda: "backend 'pages' has no server available" in log.read_text())
        status, headers = ask(port, "/large")
        assert (status, headers["node"]) == (200, "ledger1")
        assert not re.search(r"Server (nodes|busy_pages)/\w+ is DOWN", log.read_text())


@pytest.mark.cluster
async def test_pages_pass_a_hanging_node_before_the_patient_check_gives_it_up(tmp_path: Path) -> None:
    is_running = threading.Event()
    is_running.set()

    class HangingNode(Node):
        def handle(self) -> None:
            is_running.wait(PATIENCE_S)
            with suppress(ConnectionError):
                super().handle()

    log = tmp_path / "haproxy.log"
    with (
        running_node(HangingNode) as first_port,
        running_gateway(CONFIG.replace("ledger1:8000", f"127.0.0.1:{first_port}"), log) as port,
    ):
        await until(lambda: ask(port, "/vote/")[1]["node"] == "ledger1")
        is_running.clear()
        assert [ask(port, "/vote/")[1].get("node") for _ in range(10)] == ["ledger2"] * 10
        assert re.findall(r"Server (\S+) is DOWN", log.read_text()) == ["pages/ledger1"]
        is_running.set()
        await until(lambda: ask(port, "/vote/")[1]["node"] == "ledger1")


@pytest.mark.cluster
async def test_without_a_ready_node_pages_are_served_and_the_api_says_when_to_retry(tmp_path: Path) -> None:
    class UnreadyNode(Node):
        def send_response(self, code: int, message: str | None = None) -> None:
            super().send_response(503 if self.path.startswith("/api/") else code)

    log = tmp_path / "haproxy.log"
    with running_gateway(CONFIG, log, UnreadyNode) as port:
        await until(lambda: "has no server available" in log.read_text())
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)) as connection:
            connection.request("GET", "/api/nodes")
            answer = connection.getresponse()
            problem = msgspec.json.decode(answer.read(), type=Problem)
        assert (answer.status, answer.headers["Retry-After"]) == (503, "1")
        assert problem == problem_of(Refused("Unavailable", problem.detail))
        assert ask(port, "/vote/")[0] == 200


@pytest.mark.cluster
async def test_surplus_reads_are_told_when_to_retry_while_ballots_streams_and_pages_pass(tmp_path: Path) -> None:
    arrived = threading.Event()
    may_end = threading.Event()

    class SlowNode(Node):
        def do_GET(self) -> None:
            if self.path == "/api/slow":
                arrived.set()
                may_end.wait(PATIENCE_S)
            super().do_GET()

        def do_POST(self) -> None:
            super().do_GET()

    with running_gateway(CONFIG.replace("gt 2000", "gt 1"), tmp_path / "haproxy.log", SlowNode) as port:
        async with aiohttp.ClientSession(f"http://127.0.0.1:{port}") as session:

            async def answer(method: str, path: str) -> tuple[int, str | None]:
                async with session.request(method, path) as response:
                    await response.read()
                    return response.status, response.headers.get("Retry-After")

            slow_read = asyncio.create_task(answer("GET", "/api/slow"))
            await until(arrived.is_set)
            assert await answer("GET", "/api/nodes") == (503, "3")
            assert await answer("POST", "/api/votes") == (200, None)
            for path in ("/api/meetings/ID/events?own=1", "/api/_diag/monitor", "/vote/"):
                assert await answer("GET", path) == (200, None)
            may_end.set()
            assert await slow_read == (200, None)
            await until(lambda: ask(port, "/api/nodes")[0] == 200)  # A connection that is kept open does not count.
