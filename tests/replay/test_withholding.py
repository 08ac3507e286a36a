"""No server can cheat by withholding: both audits notice, whichever entry it hides, mislabels or fails to label."""

from contextlib import suppress

import pytest

from ballot.ledger.format.entry import EntryError
from ballot.voting.labels import label_of
from ballot.voting.readable import named_election
from tests.support import node
from tests.support.attacks import INSIDER
from tests.support.attacks.forks import FORK_ATTACKS
from tests.support.attacks.members import MEMBERS
from tests.support.attacks.pauses import PAUSE_ATTACKS
from tests.support.auditing import audited, found
from tests.support.both_audits import told
from tests.support.exporting import as_bytes
from tests.support.extracts import FOREIGN, entries_in, extract_of, with_labels, withholding
from tests.world.election import trustee_election_log
from tests.world.meeting import meeting_log
from tests.world.rounds import runoff_log

pytestmark = pytest.mark.slow

LOGS = {"election": trustee_election_log, "meeting": meeting_log, "runoff": runoff_log}
ONLY_IN_THE_FULL_LOG = {
    "a registrar's key serves a second election",
    "two elections are opened with the same keys of the nodes",
    "a field that nobody reads is nested too deeply",
    "a field that nobody reads has a million items",
}
"""An extract cannot show a key that another election uses too, or what is wrong with an entry about an account."""


@pytest.fixture(scope="module")
def both_audits():
    with node.running_verifier() as verify:

        def audit(records, **pins):
            report = audited(records, **pins)
            assert told(verify(as_bytes(records), None, pins.get("organisers", ()))) == told(report.to_json())
            return report

        yield audit


def own_entries(records):
    """Lists the entries of the log's elections. In each of `LOGS` these are one family."""
    return [entry for entry in entries_in(records) if named_election(entry)]


@pytest.mark.parametrize("make_log", LOGS.values(), ids=LOGS)
def test_each_entry_that_is_withheld_is_missed(both_audits, make_log):
    records = with_labels(make_log().records())
    extract = extract_of(records, named_election(own_entries(records)[0]))
    assert both_audits(extract).passed
    for entry in entries_in(extract)[1:]:
        findings = both_audits(withholding(extract, entry.index)).findings
        assert ("EntryWithheld", entry.index) in [(finding.name, finding.index) for finding in findings], entry


@pytest.mark.extended
@pytest.mark.parametrize("make_log", LOGS.values(), ids=LOGS)
def test_an_entry_with_a_foreign_label_is_gone_for_everybody(both_audits, make_log):
    honest = make_log().records()
    for entry in own_entries(honest):
        records = with_labels(honest, {entry.index: label_of(FOREIGN)})
        whole, extract = both_audits(records), both_audits(withholding(records, entry.index))
        assert ("MalformedEvent", entry.index) in [(finding.name, finding.index) for finding in whole.findings]
        assert told(extract.to_json())["elections"] == told(whole.to_json())["elections"], entry


@pytest.mark.extended
@pytest.mark.parametrize("make_log", LOGS.values(), ids=LOGS)
def test_an_entry_without_its_label_counts_and_cannot_be_hidden(both_audits, make_log):
    honest = make_log().records()
    for entry in own_entries(honest):
        records = with_labels(honest, {entry.index: b""})
        assert audited(records).passed
        assert not both_audits(withholding(records, entry.index)).passed, entry


@pytest.mark.extended
@pytest.mark.parametrize("name", sorted(INSIDER.keys() - ONLY_IN_THE_FULL_LOG))
def test_the_readers_of_a_forged_election_find_the_forgery_in_their_extract(both_audits, log, name):
    attack = INSIDER[name]
    records = attack.make(log)
    if name not in MEMBERS | FORK_ATTACKS | PAUSE_ATTACKS:  # These name roots and hashes of the log as it was.
        with suppress(EntryError):
            records = with_labels(records)
    try:
        elections = {named_election(entry) for entry in entries_in(records)} - {b""}
    except EntryError:
        return  # No honest node stores such an entry, so none makes an extract of it.
    extracts = {tuple(extract_of(records, election)) for election in elections} or [records]
    reports = [both_audits(list(extract), organisers=attack.fingerprints) for extract in extracts]
    assert any(attack.name in found(report) for report in reports)
