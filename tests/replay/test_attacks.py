"""Every attack is caught at its level, by its name, at its place; or it is said to leave no trace, and leaves none."""

from collections.abc import Callable, Iterator

import pytest

from ballot.replay.audit.report import FINDINGS, LEVELS, Finding, Report
from tests.support import node
from tests.support.attacks import ATTACKS, INSIDER, OUTSIDE, SILENT
from tests.support.attacks.base import kind_at
from tests.support.attacks.outside import STOPPED_WITH
from tests.support.attacks.page import CATALOGUE, listed_findings, place_of, tables
from tests.support.auditing import audited
from tests.support.both_audits import told
from tests.support.exporting import as_bytes
from tests.world.election import ElectionLog


def slug(name: object) -> str:
    return str(name).replace(" ", "-")


@pytest.fixture(scope="module")
def second_verifier() -> Iterator[Callable]:
    with node.running_verifier() as verify:
        yield verify


@pytest.mark.slow
@pytest.mark.parametrize("name", ATTACKS, ids=slug)
def test_both_verifiers_catch_an_attack_at_its_level_by_its_name_and_at_its_place(
    name: str, log: ElectionLog, second_verifier: Callable
) -> None:
    attack = ATTACKS[name]
    data = as_bytes(attack.make(log))
    pins = {"genesis_hash": log.entries[0].hash if attack.pinned else None, "organisers": attack.fingerprints}
    report = audited(data, **pins)
    caught = [finding for finding in report.findings if finding.name == attack.name]
    assert caught and not report.passed, report.findings
    assert told(second_verifier(data, **pins)) == told(report.to_json())
    place = place_of(attack)
    assert place == (caught[0].index if isinstance(place, int) else kind_at(data, caught[0].index))
    if attack in INSIDER.values():
        assert what_was_seen_before(caught[0], report) == []


def what_was_seen_before(caught: Finding, report: Report) -> list[str]:
    """An insider's log is in order up to the level and the place of the attack."""
    lower = LEVELS[: LEVELS.index(caught.level) + 1]
    return [one.name for one in report.findings if one.level in lower and one.index < caught.index]


def test_a_disputed_board_is_said_to_be_of_the_node_that_published_it(log: ElectionLog) -> None:
    report = audited(ATTACKS["a node recorded other ballots than the board has"].make(log))
    (finding,) = [one for one in report.findings if one.name == "BoardDisputed"]
    assert finding.detail.endswith("that node 1 published")


@pytest.mark.parametrize("name", SILENT, ids=slug)
def test_what_is_said_to_leave_no_trace_leaves_none(name: str, log: ElectionLog) -> None:
    report = audited(SILENT[name](log))
    assert report.passed, f"{report.findings}: list it as detected, also in docs/reference/security-audit.md"
    assert not any(election.disputed for election in report.elections)


@pytest.mark.parametrize("name", OUTSIDE, ids=slug)
def test_what_one_export_cannot_show_is_stopped_elsewhere(name: str, log: ElectionLog) -> None:
    attack = OUTSIDE[name]
    with pytest.raises(STOPPED_WITH[attack.where]) as caught:
        attack.run(log)
    assert attack.says in f"{getattr(caught.value, 'name', '')}: {caught.value}"


def test_every_finding_is_provoked_by_some_attack() -> None:
    """`ExportGoesOn` cannot come from a file, and has its test in audit/test_run.py."""
    assert {attack.name for attack in ATTACKS.values()} == FINDINGS.keys() - {"ExportGoesOn"}


def test_the_page_lists_every_finding_with_its_level() -> None:
    assert listed_findings() == FINDINGS


def test_the_catalogue_lists_every_attack() -> None:
    """Not so? `python -m tests.support.attacks.page` prints what belongs there."""
    assert tables() in CATALOGUE.read_text()
