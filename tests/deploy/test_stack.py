"""The stack file against what it must be, without a Docker daemon; `make swarm-test` runs it for real."""

import os
import re
import shutil
import subprocess
from hashlib import sha256
from itertools import chain, cycle
from pathlib import Path
from typing import Any

import pytest
import yaml

from ballot import __version__
from ballot.keys.make import init_keys
from ballot.ledger.format import rsa
from ballot.ledger.store.maintenance import GRANTS
from tests.swarm import standins
from tests.world.keys import long_key

ROOT = Path(__file__).parents[2]
FILE = ROOT / "swarm-stack.yml"
TEXT = FILE.read_text()
STACK: dict[str, Any] = yaml.safe_load(TEXT)
SERVICES: dict[str, dict[str, Any]] = STACK["services"]
NODES = (1, 2, 3)
LASTING = {name: service for name, service in SERVICES.items() if not name.startswith("migrate")}


@pytest.fixture(scope="module")
def keys(tmp_path_factory: pytest.TempPathFactory) -> Path:
    pool = cycle([long_key(1), long_key(2), long_key(3)])
    folder = tmp_path_factory.mktemp("stack") / "keys"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(rsa, "generate", lambda bits: next(pool))
        init_keys(folder, len(NODES), "vote.example.org")
    return folder


GIVEN = {
    "oidc_secret": "${BALLOT_OIDC_SECRET_FILE:-./deploy/no-secret}",
    "imap_password": "${BALLOT_IMAP_PASSWORD_FILE:-./deploy/no-secret}",
}
"""The secrets that others make, and that most stacks do without."""


def secret_file(source: str) -> str:
    """Where the secret lies in the keys' folder."""
    return str(STACK["secrets"][source]["file"]).removeprefix("${BALLOT_KEYS:-./keys}/")


def mounted(service: str) -> dict[str, str]:
    """Name inside the container to file in the keys' folder."""
    return {one["target"]: secret_file(one["source"]) for one in SERVICES[service].get("secrets", [])}


def volumes(service: str) -> set[str]:
    return {one.partition(":")[0] for one in SERVICES[service].get("volumes", []) if isinstance(one, str)}


def test_every_secret_is_made_by_keys_init_and_mounted_somewhere(keys: Path) -> None:
    assert {name: secret_file(name) for name in GIVEN} == GIVEN
    assert (ROOT / "deploy" / "no-secret").read_text() == "\n"
    for source in STACK["secrets"].keys() - GIVEN.keys():
        assert (keys / secret_file(source)).is_file(), source
    used = {one["source"] for service in SERVICES.values() for one in service.get("secrets", [])}
    assert used == set(STACK["secrets"])
    assert "authority" not in TEXT, "the authority's key is mounted nowhere"


@pytest.mark.parametrize("node", NODES)
def test_a_node_has_all_of_its_own_secrets_and_none_of_anothers(keys: Path, node: int) -> None:
    own = {path.name: f"node{node}/{path.name}" for path in (keys / f"node{node}").iterdir()}
    shared = {path.name: f"shared/{path.name}" for path in (keys / "shared").iterdir()}
    assert mounted(f"ledger{node}") == {"genesis": "genesis", **GIVEN, **shared, **own}
    assert set(mounted(f"postgres{node}").values()) == {f"node{node}/postgres_password"}


@pytest.mark.parametrize("config", STACK["configs"].values(), ids=STACK["configs"])
def test_a_configs_name_follows_its_content(config):
    [(variable, usual)] = re.findall(r"\$\{(\w+):-(\w+)\}$", config["name"])
    file = ROOT / config["file"]
    assert usual == sha256(file.read_bytes()).hexdigest()[:12], "write the new one into swarm-stack.yml"
    assert f"{variable}=$(digest {file.name})" in (ROOT / "deploy" / "roll.sh").read_text()


def test_only_a_services_own_user_reads_its_secrets() -> None:
    users = {"ledger": "10001", "migrate": "10001", "postgres": "999", "redis": "999", "gateway": "99"}
    assert "USER 10001:10001" in (ROOT / "Dockerfile").read_text()
    for name, service in SERVICES.items():
        user = users[name.rstrip("123")]
        assert service.get("user", "10001:10001") == f"{user}:{user}"
        for one in service["secrets"]:
            assert (one["uid"], one["mode"]) == (user, 0o400), name


def test_no_password_is_in_an_environment_or_a_command() -> None:
    for service in SERVICES.values():
        for name, value in service.get("environment", {}).items():
            assert "PASSWORD" not in name or name.endswith("_FILE")
            assert not re.search(r"password=|://[^/@]*:[^/@]*@", str(value)), name


@pytest.mark.parametrize("node", NODES)
def test_the_log_is_closed_by_default(node: int) -> None:
    assert SERVICES[f"ledger{node}"]["environment"]["BALLOT_MEMBERS_ONLY"] == "${BALLOT_MEMBERS_ONLY:-1}"


def test_every_ballot_variable_of_a_service_is_a_documented_setting() -> None:
    documented = (ROOT / "docs/reference/settings.md").read_text()
    for name in chain.from_iterable(service.get("environment", {}) for service in SERVICES.values()):
        if name.startswith("BALLOT_"):
            assert f"| `{name}` |" in documented
    guide = (ROOT / "docs/run/swarm.md").read_text()
    for name in set(re.findall(r"\$\{(BALLOT_\w+)", TEXT)):
        assert f"`{name}`" in guide, name


@pytest.mark.parametrize("node", NODES)
def test_each_node_has_a_host_a_database_and_a_volume_of_its_own(node: int) -> None:
    own = {f"ledger{node}", f"postgres{node}", f"migrate{node}"}
    place = {"constraints": [f"node.labels.ballot == ${{BALLOT_HOST_{node}:-{node}}}"]}
    assert all(SERVICES[name]["deploy"]["placement"] == place for name in own)
    assert {name for name, service in SERVICES.items() if f"db{node}" in service["networks"]} == own
    assert f"host=postgres{node} " in SERVICES[f"ledger{node}"]["environment"]["BALLOT_DSN"]
    assert volumes(f"ledger{node}") == {f"state{node}"} and volumes(f"postgres{node}") == {f"postgres{node}"}


def test_only_the_gateway_is_reached_from_outside_and_no_two_services_share_a_volume() -> None:
    assert {name for name, net in STACK["networks"].items() if not net.get("internal")} == {"front"}
    assert all("encrypted" in net["driver_opts"] for net in STACK["networks"].values())
    assert [name for name, service in SERVICES.items() if service.get("ports")] == ["gateway"]
    assert sorted(chain.from_iterable(map(volumes, SERVICES))) == sorted(STACK["volumes"])


def test_every_service_is_confined_and_limited() -> None:
    for name, service in SERVICES.items():
        assert service["read_only"] and service["cap_drop"] == ["ALL"] and service["init"], name
        assert {"cpus", "memory"} <= service["deploy"]["resources"]["limits"].keys(), name
    for name, service in LASTING.items():
        assert {"cpus", "memory"} <= service["deploy"]["resources"]["reservations"].keys(), name
        assert service["deploy"]["endpoint_mode"] == "dnsrr", name


def test_an_update_stops_a_node_before_it_starts_it_and_goes_back_when_that_fails() -> None:
    for node in NODES:
        service = SERVICES[f"ledger{node}"]
        update = service["deploy"]["update_config"]
        assert (update["parallelism"], update["order"], update["failure_action"]) == (1, "stop-first", "rollback")
        # gunicorn drains for 10 s, `ballot serve` waits as long for each of its processes.
        assert service["stop_grace_period"] == "30s"
        assert service["environment"]["BALLOT_MIGRATE"] == "0"
        assert SERVICES[f"migrate{node}"]["deploy"]["mode"] == "replicated-job"


def test_the_image_is_built_of_every_folder_that_is_installed_and_of_no_test() -> None:
    lines = (ROOT / ".dockerignore").read_text().split("\n")
    installed = [path.name for path in (ROOT / "ballot").iterdir() if path.is_symlink()]
    assert lines[1] == "*"
    assert {"ballot", *installed} <= {line.removeprefix("!") for line in lines}
    assert not {"!tests", "!keys", "!.git"} & set(lines)


def test_the_image_is_of_this_version_and_every_base_image_has_a_stand_in() -> None:
    image = f"ballot-ledger:{__version__.partition('.dev')[0]}"
    assert f"{image}}}" in SERVICES["ledger1"]["image"]
    tags = {re.sub(r"\$\{\w+:-(.*)\}", r"\1", service["image"]) for service in SERVICES.values()}
    [python] = re.findall(r"ARG PYTHON_IMAGE=(\S+)", (ROOT / "Dockerfile").read_text())
    assert {*tags, python} - {image} == set(standins.PACKAGES)


@pytest.mark.parametrize("service", SERVICES)
def test_the_roll_deploys_one_service_at_a_time_as_the_file_has_it(service: str) -> None:
    script = (ROOT / "deploy" / "roll.sh").read_text()
    [function] = re.findall(r"^only\(\) \{.*?^\}", script, re.DOTALL | re.MULTILINE)
    done = subprocess.run(["sh", "-c", f"{function}\nonly {service}"], cwd=ROOT, capture_output=True, check=True)
    part = yaml.safe_load(done.stdout)
    assert part["services"] == {service: SERVICES[service]}
    for name in ("secrets", "configs", "networks", "volumes"):
        assert part[name] == STACK[name]


FAKE_DOCKER = """#!/bin/sh
case "$1 $2" in
"stack deploy") [ "$3" = --help ] || { cat >/dev/null; echo "$5" >>resolved; } ;;
"service ls")
    name=${4#name=}
    case $name in
    *_migrate*) [ -e "$name" ] && echo "$name 0/1 (1/1 completed)" || echo "$name 1/1 (0/1 completed)" ;;
    *) echo "$name 1/1" ;;
    esac
    touch "$name"
    ;;
esac
"""


def test_the_roll_ends_with_the_node_that_serves_the_pages_and_waits_for_each_migration(tmp_path: Path) -> None:
    shutil.copytree(ROOT / "deploy", tmp_path / "deploy")
    (tmp_path / FILE.name).write_text(re.sub(r"(postgres|migrate|ledger)2", r"\g<1>4", TEXT))
    for name, script in {"docker": FAKE_DOCKER, "sleep": '#!/bin/sh\n[ "$1" != 1 ] || echo waiting\n'}.items():
        (tmp_path / name).write_text(script)
        (tmp_path / name).chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    printed = subprocess.check_output([tmp_path / "deploy" / "roll.sh"], env=environment, text=True, timeout=60)
    steps = [(f"postgres{node}", f"migrate{node}", "waiting", f"ledger{node}") for node in (3, 4, 1)]
    assert printed.split() == [*chain(*steps), "redis", "done"]
    # Only the nodes' own image is looked up again under the same tag.
    assert (tmp_path / "resolved").read_text().split() == ["changed", *["changed", "always", "always"] * 3, "changed"]


def test_the_gateway_logs_no_request_and_tells_an_address_to_the_accounts_alone() -> None:
    lines = [line.strip() for line in (ROOT / "deploy" / "haproxy.cfg").read_text().splitlines()]
    frontend = lines[lines.index("frontend https") : lines.index("backend nodes")]
    assert not [line for line in lines if line.startswith(("option httplog", "option tcplog", "option forwardfor"))]
    assert not [line for line in frontend if line.startswith("log")]
    assert "http-request del-header X-Forwarded-For" in frontend
    assert [line for line in frontend if "%[src]" in line] == [
        "http-request set-header X-Forwarded-For %[src] if { path_beg /api/auth/ }"
    ]


def test_postgres_is_set_up_for_the_purge() -> None:
    assert GRANTS in (ROOT / "deploy/postgres.sh").read_text()
    assert "wal_recycle=off" in (ROOT / "swarm-stack.yml").read_text()
