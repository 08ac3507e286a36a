"""Audits exports in Python and in JavaScript, and checks that both say the same."""

from collections.abc import Set
from pathlib import Path
from typing import Any

import msgspec
import pytest

from tests.support import node
from tests.support.attacks.base import Export
from tests.support.auditing import audited
from tests.support.exporting import as_bytes

CODES = (
    "way",
    "fingerprint",
    "confirmed",
    "codes_added",
    "codes_replaced",
    "proxies_given",
    "proxies_used",
    "codes_unsigned",
)
LEFT_OUT = {"silent_votes"}


def both(
    exports: dict[str, Export], tmp_path: Path, pin: bytes | None = None, organisers: Set[bytes] = frozenset()
) -> list[dict[str, Any]]:
    """What the verifier says of each export. Both must say the same."""
    paths = [tmp_path / f"{number}.ballots" for number in range(len(exports))]
    for path, made in zip(paths, exports.values(), strict=True):
        path.write_bytes(as_bytes(made))
    theirs = node.audits(paths, "" if pin is None else pin.hex(), [one.hex() for one in organisers])
    ours = [audited(path.read_bytes(), genesis_hash=pin, organisers=organisers).to_json() for path in paths]
    assert dict(zip(exports, map(told, ours), strict=True)) == dict(zip(exports, map(told, theirs), strict=True))
    return theirs


def told(report: dict[str, Any]) -> dict[str, Any]:
    """What both must say, to the last number; words may differ."""
    findings = sorted((one["index"], one["level"], one["name"], one["led_by"]) for one in report["findings"])
    recoveries = [(one["index"], one["hash"], one["proven"]) for one in report["recoveries"]]
    same = {
        name: report[name] for name in ("passed", "entries", "checkpoints", "genesis", "root", "levels", "meetings")
    }
    same |= {name: report.get(name) for name in ("forks", "skipped_kinds", "withheld", "unproven")}
    first = report["first"] and (report["first"]["index"], report["first"]["level"])
    elections = [election_of(election) for election in report["elections"]]
    return same | {"findings": findings, "first": first, "recoveries": recoveries, "elections": elections}


def election_of(election: dict[str, Any]) -> dict[str, Any]:
    accounting = {name: number for name, number in election["accounting"].items() if name not in LEFT_OUT}
    names = ("election", "eid", "status", "recounted", "disputed", "unheard", "paper", "decision", *CODES)
    made = {
        "accounting": accounting,
        "corrections": list(election["corrections"]),
        **{name: election.get(name) for name in ("unopposed", "rounds", "corrected_decision", "ending")},
        "rulings": list(election["rulings"]),
        "at_opening": list(election["at_opening"]),
        "rejected_steps": list(election.get("rejected_steps", ())),
    }
    return {name: election[name] for name in names} | made


@pytest.fixture(scope="module")
def report():
    """What both audits say of an election."""
    with node.running_verifier() as verify:

        def report_on(log, election):
            export = as_bytes(log.records())
            ours = audited(export).to_json()
            assert ours["findings"] == []
            assert told(verify(export, None, ())) == told(ours)
            [found] = [own for own in ours["elections"] if own["election"] == election.hex()]
            assert [own["seats"] for own in found["decision"]] == [
                msgspec.to_builtins(own.seats) for own in log.decisions(election)
            ]
            for before, after in log.foreseen_changes():
                assert before == after
            return found

        yield report_on
