"""What the project is made of: packages pinned with the hashes of their files, and an audit that says what it did."""

import re

import pytest

from tests.support.dependencies import CONSTRAINTS, LOCK, ROOT, asked_for, differences, judge, pins


def test_every_package_is_pinned_with_the_hashes_of_its_files() -> None:
    for block in re.split(r"\n(?=\S)", LOCK.read_text().strip()):
        assert re.match(r"[A-Za-z0-9._-]+==\S+", block), block
        assert re.findall(r"--hash=sha256:[0-9a-f]{64}\b", block), block


def test_the_hashes_are_of_the_versions_in_constraints() -> None:
    """After a change of constraints.txt or setup.cfg: make lock."""
    locked, wanted = pins(LOCK.read_text()), pins(CONSTRAINTS.read_text())
    assert {name: version for name, version in locked.items() if name in wanted} == wanted
    assert set(locked) - set(wanted) == set()
    extras = ("node", "host", "embedded", "test", "fuzz", "build")
    assert asked_for(*extras) - set(locked) == {"ballot-ledger"}, "one extra asks for another"


@pytest.mark.parametrize(
    ("file", "extras"),
    [("requirements.txt", ["node"]), ("demo-requirements.txt", ["node", "host", "embedded", "build"])],
)
def test_the_image_and_the_demo_have_the_same_files_without_the_test_tools(file: str, extras: list[str]) -> None:
    image, everything = (ROOT / "deploy" / file).read_text(), LOCK.read_text()
    blocks = set(re.split(r"\n(?=\S)", image.strip()))
    assert blocks < set(re.split(r"\n(?=\S)", everything.strip()))
    assert asked_for(*extras) - {"ballot-ledger"} <= set(pins(image)) and "pytest" not in pins(image)


def test_a_host_is_made_of_the_same_files_and_keeps_their_hashes() -> None:
    host = (ROOT / "deploy/host-requirements.txt").read_text()
    assert set(re.split(r"\n(?=\S)", host.strip())) < set(re.split(r"\n(?=\S)", LOCK.read_text().strip()))
    assert asked_for("node", "host", "build") - set(pins(host)) == {"ballot-ledger"}
    assert (ROOT / "ballot/host/requirements.txt").read_text() == host


@pytest.mark.parametrize("file", ["Dockerfile", "Makefile", "README.md"])
def test_packages_are_installed_by_hash(file: str) -> None:
    assert "--require-hashes" in (ROOT / file).read_text()


def test_a_package_in_another_version_is_found() -> None:
    pinned = {"falcon": "4.4.0", "msgpack": "1.2.4"}
    installed = {"falcon": "4.4.1", "msgpack": "1.2.4", "stowaway": "1.0", "pip": "26.0", "ballot-ledger": "0.1"}
    assert [line.split()[0] for line in differences(installed, pinned)] == ["falcon", "stowaway"]


def test_a_report_of_nothing_is_not_taken_for_a_pass() -> None:
    """pip-audit ends well when it could look up nothing at all."""
    assert judge({"dependencies": [{"name": "falcon", "skip_reason": "not found"}]}) == (0, [])
    advisory = {"id": "PYSEC-1", "fix_versions": ["2"]}
    found = {"name": "falcon", "version": "1", "vulns": [advisory]}
    assert judge({"dependencies": [found, {"name": "msgpack", "version": "1", "vulns": []}]}) == (
        2,
        ["falcon 1: PYSEC-1, mended in 2"],
    )
