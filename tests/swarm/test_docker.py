"""What `make swarm-test` asks to have installed."""

import shutil

import pytest

from tests.swarm import docker


@pytest.mark.parametrize("browser", ["chromium", "chromium-headless-shell", None])
def test_either_chromium_is_enough(monkeypatch, browser):
    monkeypatch.setattr(shutil, "which", lambda program: program in ("docker", "gcc", browser))
    monkeypatch.setattr(docker, "answers", lambda: True)
    assert docker.missing_packages() == ([] if browser else ["chromium-headless-shell"])
