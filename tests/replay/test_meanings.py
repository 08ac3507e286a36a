"""An event that is recorded under another's kind is shown for what it is, also in an export of 0.6.0."""

import json
from pathlib import Path

import pytest

from ballot.voting.readable import MEANINGS
from tests.support import node
from tests.support.auditing import audited, run
from tests.support.exporting import as_bytes
from tests.world.election import ELECTION
from tests.world.log import Draft, seal_drafts


@pytest.fixture(scope="module")
def export():
    return Path(__file__).parents[1] / "data" / "meanings-0.6.0.export"


@pytest.fixture(scope="module")
def events(export):
    return [json.loads(line) for line in run("log", export, "--json").stdout.splitlines()]


def test_only_the_three_borrowed_events_have_a_meaning(events):
    assert [(event["kind"], event["meaning"]) for event in events if "meaning" in event] == [
        ("ElectionCancelled", "ElectionConcluded"),
        ("RecordsKept", "ArchiveChanged"),
        ("RoleGranted", "BrandingSet"),
    ]
    assert MEANINGS.keys() <= {event["kind"] for event in events if "meaning" not in event}


def test_log_and_show_print_the_meaning_and_the_kind(export, events):
    *_, grant, branding = run("log", export, "--kind", "RoleGranted").stdout.splitlines()
    assert grant.split()[3] == "RoleGranted"
    assert " BrandingSet (recorded as RoleGranted) " in branding
    shown = run("show", export, branding.split()[0]).stdout
    assert "kind        RoleGranted\nmeaning     BrandingSet\n" in shown
    assert "meaning" not in run("show", export, grant.split()[0]).stdout


def test_a_meaning_in_the_place_of_a_kind_is_explained(export):
    result = run("log", export, "--kind", "ElectionConcluded")
    assert result.exit_code == 2 and "its events have the kind ElectionCancelled" in result.stderr


def test_the_port_derives_the_same_meanings(export, events):
    meanings = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ meaningOf }} from "./web/lib/audit/events.mjs";
        import {{ readEntry }} from "./web/lib/format/entry.mjs";
        import {{ readExport }} from "./web/lib/format/export.mjs";
        for (const record of readExport(new Uint8Array(readFileSync("{export}")))) {{
          if (!record.header) continue;
          console.log(JSON.stringify(meaningOf(readEntry(record.header, record.public).entry) ?? null));
        }}
    """)
    assert meanings == [event.get("meaning") for event in events]


def test_both_audits_tell_a_conclusion_from_a_cancellation(export):
    printed = run("audit", export, "--workers", 1).stdout
    assert printed.count("(concluded without a vote)") == 1 and "Called off (cancelled)" in printed
    for report in audited(export.read_bytes()).to_json(), *node.audits([export]):
        endings = [(election["status"], election["ending"]) for election in report["elections"] if "ending" in election]
        assert report["passed"] and endings == [("cancelled", "concluded")]


def test_a_leader_cannot_pass_off_the_cancellation_of_an_open_vote_as_a_conclusion(log, tmp_path):
    opened = [draft.kind for draft in log.drafts].index("ElectionOpened") + 1
    ending = Draft("ElectionCancelled", {"election": ELECTION, "by": b""}, b"\x80")
    path = tmp_path / "export"
    path.write_bytes(as_bytes(seal_drafts([*log.drafts[:opened], ending])))
    for report in audited(path.read_bytes()).to_json(), *node.audits([path]):
        [election] = report["elections"]
        assert election["status"] == "cancelled" and "ending" not in election
