"""One election's new features stop neither the audit nor the trustees and voters of another, and accuse nobody."""

import pytest

from ballot.ledger.format.base64url import b64
from ballot.replay.export.records import EntryRecord
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Question, election_id
from ballot.voting.unreadable import Unreadable
from tests.support import node
from tests.support.auditing import audited, run
from tests.support.exporting import as_bytes
from tests.support.trustee_reading import follow
from tests.world.log import Draft, Log, founded
from tests.world.rounds import Rounds

CHAIR = Question("Chair", "plurality", ["Ada", "Bo"], 1, {"ties": "open"})


@pytest.fixture(scope="module")
def held():
    """A tie and its runoff, and then an unrelated election."""
    log = Rounds()
    first = log.hold([CHAIR], ["Ada", "Bo"])
    runoff = log.next_round(first)
    log.count(runoff, ["Bo"])
    return log, {"first": first, "runoff": runoff, "other": log.hold([CHAIR], ["Ada"])}


def from_newer_version(log, election, what):
    """The log with one entry of that election made unreadable, and that entry's index. Later entries depend on it."""
    kind = "ElectionOpened" if what == "definition" else "VotersAdded"
    [entry] = [entry for entry in log.entries if entry.kind == kind and entry.fields["election"] == election]
    if what == "definition":
        definition = document.encode(document.decode(entry.fields["definition"]) | {"delegation": True})
        draft = Draft(kind, entry.fields | {"definition": definition, "eid": election_id(definition)})
    else:
        draft = Draft("VotersImported", entry.fields if what == "kind" else {})
    changed = Log([*log.drafts[: entry.index - 1], draft, *log.drafts[entry.index :]])
    return changed, entry.index


@pytest.mark.parametrize(
    ("newer", "what", "judged"),
    [
        ("first", "kind", {"other"}),
        ("runoff", "kind", {"other"}),
        ("runoff", "definition", {"other"}),
        ("other", "kind", {"first", "runoff"}),
        ("other", "definition", {"first", "runoff"}),
        ("other", "no election", set()),
    ],
)
@pytest.mark.slow
async def test_only_related_elections_lose_their_verdict(held, tmp_path, newer, what, judged):
    original, elections = held
    log, index = from_newer_version(original, elections[newer], what)
    (export := tmp_path / "log").write_bytes(as_bytes(log.records()))
    ids = [election.hex() for election in elections.values()]
    pages = node.run("tests/web/mixnet/newer_log.mjs", export, log.entries[0].hash.hex(), *ids)

    without_verdict = [audited(log.records()).to_json(), *node.audits([export])]
    for (name, election), page in zip(elections.items(), pages, strict=True):
        expected = ("" if name in judged else "UpdateNeeded", [])
        assert (page["trustee"], page["warnings"]) == expected
        assert await follow(log, election, elections.values()) == expected
        reports = [audited(log.records(), election=election).to_json(), page["report"]]
        if name not in judged:
            without_verdict += reports
            continue
        for report in reports:
            assert report["passed"], report["findings"]
            assert report["skipped"] == [{"election": elections[newer].hex(), "index": index}]
            assert election.hex() in [own["election"] for own in report["elections"] if own["recounted"]]
    for report in without_verdict:
        assert report["newer"]
        assert [(finding["index"], finding["led_by"]) for finding in report["findings"]] == [(index, 0)]


def test_the_command_says_what_it_skipped_and_refuses_an_unknown_election(held, tmp_path):
    original, elections = held
    log, index = from_newer_version(original, elections["other"], "kind")
    (export := tmp_path / "log").write_bytes(as_bytes(log.records()))
    for election, status, words in (
        (b64(elections["first"]), 0, f"skipped the unrelated election {b64(elections['other'])} from entry {index}"),
        (b64(elections["other"]), 3, "audit: no verdict"),
        (b64(bytes(16)), 3, "this log has no election"),
        ("Chair", 2, "22 characters"),
    ):
        result = run("audit", export, "--workers", 1, f"--election={election}")
        assert (result.exit_code, words in result.output) == (status, True), result.output
        assert " led)" not in result.output


@pytest.mark.parametrize("what", ["kind", "definition", "no election"])
def test_the_list_of_events_calls_nothing_void_that_it_cannot_read(held, tmp_path, what):
    original, elections = held
    log, index = from_newer_version(original, elections["first"], what)
    (export := tmp_path / "log").write_bytes(as_bytes(log.records()))
    for result in (run("log", export), run("show", export, index)):
        assert result.exit_code == 0, result.output
        assert "(void" not in result.stdout
        assert f"A newer version wrote entry {index}," in result.stderr


def test_the_list_of_events_can_be_filtered_by_a_newer_kind(held, tmp_path):
    original, elections = held
    log, index = from_newer_version(original, elections["first"], "kind")
    (export := tmp_path / "log").write_bytes(as_bytes(log.records()))
    result = run("log", export, "--kind", "VotersImported")
    assert result.exit_code == 0, result.output
    assert [int(line.split()[0]) for line in result.stdout.splitlines()] == [index]
    misspelt = run("log", export, "--kind", "VotersAded")
    assert misspelt.exit_code == 2 and "did you mean VotersAdded" in misspelt.stderr


def test_the_chain_of_a_skipped_election_is_still_verified(held):
    original, elections = held
    log, index = from_newer_version(original, elections["first"], "kind")
    records = log.records()
    records.remove([record for record in records if isinstance(record, EntryRecord)][index + 1])
    report = audited(records, election=elections["other"])
    assert (report.passed, report.newer) == (False, False)


@pytest.mark.parametrize(
    ("kind", "field"), [("VoteAdded", "vote"), ("ElectionReissued", "original"), ("New", "meeting")]
)
def test_votes_and_corrections_are_related_even_by_a_later_entry(kind, field):
    newer, hub, sibling, other = (bytes([number]) * 16 for number in range(4))
    log = Log(founded())
    unreadable = Unreadable()
    unreadable.add(log.append("VotersImported", {"election": newer}), "UnknownKind", "")
    assert not unreadable.skips(log.append(kind, {"election": hub, field: sibling}))
    assert unreadable.skips(log.append(kind, {"election": hub, field: newer}))
    assert unreadable.affecting(sibling) and not unreadable.affecting(other)
