"""The audit of a good export and of one under way; what attacks do to it is in test_attacks.py."""

import io
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from ballot.ledger.decision import NewEvent
from ballot.replay.audit.report import FINDINGS, KEPT_OF_A_NAME, LEVELS, Findings, Level, reaches
from ballot.replay.audit.run import audit
from ballot.replay.audit.state import HANDLERS
from ballot.replay.export.records import EntryRecord, ExportError, Record, read_export
from ballot.voting.election.book import CHANGES
from ballot.voting.events import KINDS
from tests.support.attacks import ATTACKS
from tests.support.attacks.base import flipped
from tests.support.auditing import audited, found
from tests.support.exporting import as_bytes
from tests.world.election import ElectionLog, trustee_election_log
from tests.world.log import follow, seal_drafts


def test_a_good_export_passes(log: ElectionLog) -> None:
    report = audited(log.records())
    assert report.findings == [] and report.passed and report.first is None
    assert (report.entries, report.checkpoints) == (len(log.entries), 8)
    assert (report.genesis, report.root) == (log.entries[0].hash.hex(), log.tree.root().hex())


def test_an_election_under_way_passes(log: ElectionLog) -> None:
    for kind in ("VotersAdded", "RollFrozen", "ElectionOpened", "CredentialIssued", "BallotCast", "ElectionClosed"):
        report = audited(seal_drafts(log.drafts[: log.find(kind) + 1]))
        assert report.passed, (kind, report.findings)


def test_records_behind_the_end_are_a_finding(log: ElectionLog) -> None:
    """A file cannot have them; what hands records to the audit could."""
    report = audited([*log.records(), log.records()[0]])
    assert [finding.name for finding in report.findings] == ["ExportGoesOn"]


@pytest.mark.parametrize("entries", [0, 1, 2])
def test_a_malformed_record_is_reported_at_the_entry_that_was_due(log: ElectionLog, entries: int) -> None:
    def records() -> Iterator[Record]:
        yield from log.records()[:entries]
        raise ExportError(0, "it is cut off")

    findings = audit(records=records(), workers=1).findings
    assert [finding.index for finding in findings if finding.name == "MalformedExport"] == [entries + 1]


@pytest.mark.parametrize(("kind", "term"), [("Genesis", 1), ("ElectionClosed", 0), ("TermOpened", 0)])
def test_a_log_must_start_with_a_genesis_of_term_zero(log: ElectionLog, kind: str, term: int) -> None:
    first = follow(None, NewEvent(kind, log.entries[0].public), term)
    assert "GenesisMissing" in found(audited([EntryRecord(first.header, first.public)]))


def test_any_flipped_bit_of_an_entry_is_noticed(log: ElectionLog) -> None:
    records, entry = log.records(), log.entries[3]
    for place in range(0, len(entry.header), 7):
        changed = EntryRecord(flipped(entry.header, place), entry.public)
        assert not audited([*records[:3], changed, *records[4:]]).passed


def test_of_two_logs_that_were_joined_the_first_break_is_named_by_its_place_in_the_file(log: ElectionLog) -> None:
    report = audited([*log.records(8)[:-1], *trustee_election_log().records()[20:]])
    assert report.first is not None
    assert (report.first.index, report.first.name) == (9, "ChainBroken")


def test_all_cores_find_what_one_finds(log: ElectionLog, monkeypatch: pytest.MonkeyPatch) -> None:
    """The same checks, each in a worker process."""
    monkeypatch.setattr("ballot.replay.audit.pool.IN_PROCESS", 0)
    monkeypatch.setattr("ballot.schemes.blind.audit.recount.SPREAD_FROM", 0)
    data = as_bytes(ATTACKS["a request is another voter's"].make(log))
    assert audit(read_export(io.BytesIO(data)), workers=2).to_json() == audited(data).to_json()


def test_a_finding_is_not_repeated_without_end() -> None:
    findings = Findings()
    for index in range(KEPT_OF_A_NAME + 5):
        findings.add("ChainBroken", index, "")
    assert len(findings.sorted()) == KEPT_OF_A_NAME
    assert findings.more() == {"chain.ChainBroken": 5}


def test_progress_is_told(log: ElectionLog) -> None:
    told: list[tuple[str, int, int]] = []
    audited(log.records(), on_progress=lambda *values: told.append(values))
    assert told[-1] == ("opening ballots", 3, 3)


def test_every_kind_that_is_folded_is_known() -> None:
    assert set(CHANGES) <= set(KINDS.values())
    assert set(HANDLERS) <= set(KINDS.values())


HEAVY = {"psycopg", "redis", "aiohttp", "asyncio", "falcon", "ssl", "urllib.request", "http.client"}


def test_an_audit_needs_neither_network_nor_server(good: Path) -> None:
    """The whole command in a fresh interpreter: nothing is loaded that could open a connection, and none is opened."""
    program = f"""
import runpy, sys
seen = []
sys.addaudithook(lambda event, _: seen.append(event) if event.startswith("socket.") else None)
sys.argv = ["ballot", "replay", "audit", {str(good)!r}]
try:
    runpy.run_module("ballot", run_name="__main__")
except SystemExit as end:
    print(end.code, sorted({HEAVY!r} & set(sys.modules)), seen)
"""
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout.splitlines()[-2:] == ["audit: PASS", "0 [] []"]


@pytest.mark.parametrize("level", LEVELS)
def test_an_audit_stops_where_it_is_told_to(level: Level, log: ElectionLog) -> None:
    report = audited(log.records(), level=level)
    assert report.passed and report.level is level
    assert [report.verdict(one) == "pass" for one in LEVELS] == [reaches(level, one) for one in LEVELS]
    # Only the rule book reads a definition, or knows who may set the clock back. The first two levels leave it out.
    plain = [it for it in ATTACKS.values() if it.name != "MalformedDefinition" and it.at != "ClockSetBack"]
    for attack in {FINDINGS[attack.name]: attack for attack in plain}.values():
        names = found(audited(as_bytes(attack.make(log)), level=level))
        assert (attack.name in names) == reaches(level, FINDINGS[attack.name]), attack.name
        assert all(reaches(level, FINDINGS[name]) for name in names)
