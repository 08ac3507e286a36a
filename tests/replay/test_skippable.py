"""An entry on which no count depends says so, and then costs no election its verdict, even if its kind is unknown."""

import json

import pytest

from ballot.ledger.format.entry import decode_map
from ballot.voting.definitions.definition import Question
from ballot.voting.election.book import CHANGES, OBJECTIONS, RULES
from ballot.voting.election.messages import CorrectionKind, OrderedEvent, SkippableEvent
from ballot.voting.election.topic import Topic
from ballot.voting.events import KINDS, Cause
from ballot.voting.unreadable import Unreadable
from scripts import declarations
from tests.support import node
from tests.support.auditing import audited, rebuilt, run
from tests.support.both_audits import both
from tests.support.exporting import as_bytes
from tests.support.trustee_reading import follow
from tests.world.log import Draft, Log, founded
from tests.world.rounds import Rounds

CHAIR = Question("Chair", "plurality", ["Ada", "Bo"], 1)
MARK = {"skippable": True}
USER = bytes(16)


@pytest.fixture(scope="module")
def held():
    log = Rounds()
    return log, log.hold([CHAIR], ["Ada"])


def with_entries(log, *drafts):
    """Returns the log with these entries before its election's opening, and the index of the first."""
    place = next(entry.index for entry in log.entries if entry.kind == "ElectionOpened") - 1
    return Log([*log.drafts[:place], *drafts, *log.drafts[place:]]), place + 1


def saved(log, tmp_path):
    export = tmp_path / "log"
    export.write_bytes(as_bytes(log.records()))
    return export


def test_both_audits_skip_and_list_unknown_entries_with_the_mark(held, tmp_path):
    original, election = held
    passkey = Draft("PasskeyAdded", {"user": USER} | MARK)
    log, index = with_entries(original, passkey, Draft("PosterPrinted", {"election": election} | MARK), passkey)
    [report] = both({"marked": log.records()}, tmp_path)
    assert report["passed"] and "skipped" not in report
    assert [own["recounted"] for own in report["elections"]] == [True]
    assert report["skipped_kinds"] == [
        {"kind": "PasskeyAdded", "first": index, "entries": 2},
        {"kind": "PosterPrinted", "first": index + 1, "entries": 1},
    ]


def test_a_log_without_the_mark_has_no_such_list(held, tmp_path):
    [report] = both({"plain": held[0].records()}, tmp_path)
    assert "skipped_kinds" not in report


def test_only_the_value_true_is_the_mark(held, tmp_path):
    payloads = [{}, {"note": "skippable"}, {"inner": MARK}, *({"skippable": value} for value in (False, 1, "true"))]
    logs = {str(one): with_entries(held[0], Draft("PasskeyAdded", one))[0].records() for one in payloads}
    for report in both(logs, tmp_path):
        assert report["newer"] and "skipped_kinds" not in report


def test_a_marked_entry_excuses_no_other_of_its_kind(held, tmp_path):
    log, index = with_entries(held[0], Draft("PasskeyAdded", MARK), Draft("PasskeyAdded", {}))
    [report] = both({"mixed": log.records()}, tmp_path)
    assert (report["newer"], report["first"]["index"]) == (True, index + 1)


def test_a_marked_entry_relates_no_elections():
    log = Log(founded())
    unreadable = Unreadable()
    assert unreadable.skips(log.append("PosterPrinted", {"election": USER, "meeting": b"m" * 16} | MARK))
    assert unreadable.related(USER) == {USER}


@pytest.mark.parametrize(("value", "names"), [(True, ["NotSkippable"]), (False, []), (1, [])])
def test_on_a_known_kind_the_mark_is_a_finding_and_the_entry_still_counts(held, tmp_path, value, names):
    original, _ = held
    log = Log([one.but(skippable=value) if one.kind == "ElectionClosed" else one for one in original.drafts])
    [report] = both({"marked": log.records()}, tmp_path)
    assert [finding["name"] for finding in report["findings"]] == names
    assert not report["newer"] and [own["recounted"] for own in report["elections"]] == [True]
    assert rebuilt(log.records()) == rebuilt(original.records())


async def test_an_elections_page_and_its_trustees_go_on(held, tmp_path):
    original, election = held
    log, _ = with_entries(original, Draft("PasskeyAdded", MARK), Draft("PosterPrinted", {"election": election} | MARK))
    genesis = log.entries[0].hash.hex()
    [page] = node.run("tests/web/mixnet/newer_log.mjs", saved(log, tmp_path), genesis, election.hex())
    assert (page["report"]["passed"], page["trustee"], page["warnings"]) == (True, "", [])
    assert await follow(log, election, [election]) == ("", [])
    assert audited(log.records(), election=election).passed


async def test_a_wrong_mark_warns_trustees_and_does_not_stop_them(held, tmp_path):
    original, election = held
    log = Log([one.but(**MARK) if one.kind == "ElectionClosed" else one for one in original.drafts])
    genesis = log.entries[0].hash.hex()
    [page] = node.run("tests/web/mixnet/newer_log.mjs", saved(log, tmp_path), genesis, election.hex())
    assert (page["trustee"], [warning["name"] for warning in page["warnings"]]) == ("", ["NotSkippable"])
    error, [warning] = await follow(log, election, [election])
    assert not error and "no count depends on it" in warning


def test_the_commands_say_what_they_skipped(held, tmp_path):
    log, index = with_entries(held[0], Draft("PasskeyAdded", MARK))
    export = saved(log, tmp_path)
    result = run("audit", export, "--workers", 1)
    assert result.exit_code == 0
    assert f"NOTICE: skipped the unknown kind PasskeyAdded (entries: 1, the first is {index})" in result.output
    assert node.verdict(export) == (0, "audit: PASS")
    listed = run("log", export)
    assert (listed.exit_code, listed.stderr, "PasskeyAdded" in listed.stdout) == (0, "", True)


# -- declaring such a kind


class PasskeyAdded(SkippableEvent, frozen=True, kw_only=True):
    user: bytes


def test_a_declared_kind_writes_the_mark_and_both_audits_accept_it(held, tmp_path, monkeypatch):
    fields = decode_map(PasskeyAdded(user=USER).encode())
    assert fields == {"user": USER} | MARK
    log, _ = with_entries(held[0], Draft("PasskeyAdded", fields))
    monkeypatch.setitem(KINDS, "PasskeyAdded", PasskeyAdded)
    for book in (RULES, OBJECTIONS, CHANGES):
        monkeypatch.setitem(book, PasskeyAdded, [])
    Topic(findings={}, refusals={}).event(Cause.USER, None, correction=None, since=9)(PasskeyAdded)
    checks = [(name, required, check) for name, required, check, _ in declarations.fields_of(PasskeyAdded)]
    assert checks == [("skippable", False, "truth"), ("user", True, "blob")]
    script = f"""
        import {{ readFileSync }} from "node:fs";
        import {{ audit }} from "./web/lib/audit/run.mjs";
        import {{ readExport }} from "./web/lib/format/export.mjs";
        import {{ blob, optional, truth }} from "./web/lib/format/fields.mjs";
        import {{ KINDS }} from "./web/schemes/events.mjs";
        KINDS.PasskeyAdded = {{ skippable: optional(truth), user: blob }};
        const data = new Uint8Array(readFileSync({json.dumps(str(saved(log, tmp_path)))}));
        console.log(JSON.stringify(await audit(readExport(data))));"""
    for report in (audited(log.records()).to_json(), *node.evaluate(script)):
        assert report["passed"] and "skipped_kinds" not in report


def test_a_correction_or_a_signed_act_cannot_be_skippable():
    class Corrected(SkippableEvent, frozen=True, kw_only=True):
        election: bytes

    class Signed(OrderedEvent, frozen=True, kw_only=True):
        skippable: bool = True

        def act(self, view):
            return (b"signed",)

    for event, correction in ((Corrected, CorrectionKind("corrected", "corrected")), (Signed, None)):
        with pytest.raises(TypeError, match="cannot be skippable"):
            Topic(findings={}, refusals={}).event(Cause.ORGANISER, None, correction=correction, since=9)(event)


def test_no_kind_that_was_released_without_the_mark_has_it():
    assert not [kind for kind, event in KINDS.items() if event.since <= 9 and "skippable" in event.__struct_fields__]
