"""`ballot host install` in the image of compose.yaml. `make compose-test` tries the real one."""

import signal
import subprocess
from pathlib import Path

import pytest
import yaml

from ballot.host import container
from ballot.host.config import HostError

ROOT = Path(__file__).parents[3]


@pytest.fixture
def pid_file(tmp_path, monkeypatch):
    monkeypatch.setenv(container.PID_FILE, str(tmp_path / "pid"))
    return tmp_path / "pid"


def test_the_old_server_has_ended_before_a_status_is_believed(pid_file, monkeypatch):
    with subprocess.Popen(["sleep", "600"]) as server:
        pid_file.write_text(f"{server.pid}\n")
        monkeypatch.setattr(container, "await_status", lambda *_: server.poll())
        try:
            assert container.restart(None, None) == -signal.SIGTERM
        finally:
            server.kill()


def test_a_server_that_never_starts_leads_to_dockers_log(pid_file, monkeypatch):
    monkeypatch.setattr(container, "await_status", lambda *_: None)
    with pytest.raises(HostError, match="docker compose logs"):
        container.restart(None, None)


def test_the_one_volume_is_the_only_place_that_keeps_anything():
    [server] = yaml.safe_load((ROOT / "compose.yaml").read_text())["services"].values()
    [volume] = server["volumes"]
    dockerfile = (ROOT / server["build"]["dockerfile"]).read_text()
    assert server["read_only"] and f"WORKDIR {volume.partition(':')[2]}\n" in dockerfile
    assert f"{container.PID_FILE}=" in dockerfile and "--require-hashes" in dockerfile
