"""What a later version wrote gets no verdict, and is not called a fraud."""

import io
import json

import click
import pytest

from ballot.client.trust import doubting
from ballot.errors import in_one_line
from ballot.ledger.format.newer import NEWER
from ballot.people.prompts import explain
from ballot.replay.export.records import read_export
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import decode_definition, election_id
from tests.support.attacks import ATTACKS
from tests.support.attacks.voters import OPENED, amended, redefined, seal_drafts
from tests.support.auditing import rebuilt, run
from tests.support.exporting import Exporting, as_bytes, serving
from tests.support.node import verdict

CHANGES = {
    "version": lambda fields: fields | {"version": 2},
    "field": lambda fields: fields | {"delegation": True},
    "method": lambda fields: fields | {"questions": [fields["questions"][0] | {"method": "coombs"}]},
}


def later(log, change):
    return document.encode(CHANGES[change](document.decode(log.document)))


def export_with(log, what):
    if what == "export":
        return as_bytes(ATTACKS["a kind is made up"].make(log)).replace(b"/v1\n", b"/v2\n", 1)
    if what == "kind":
        return as_bytes(ATTACKS["a kind is made up"].make(log))
    made = later(log, what)
    return as_bytes(seal_drafts(amended(redefined(log), OPENED, definition=made, eid=election_id(made))))


@pytest.mark.parametrize("what", ["export", "kind", *CHANGES])
def test_the_audit_says_to_update(log, tmp_path, what):
    (tmp_path / "log").write_bytes(export_with(log, what))
    told = run("audit", tmp_path / "log", "--workers", 1)
    assert told.exit_code == 3, told.output
    assert told.output.splitlines()[-1] == f"audit: no verdict, {NEWER}"
    said = json.loads(run("audit", tmp_path / "log", "--workers", 1, "--json").stdout)
    assert (said["passed"], said["newer"]) == (False, True)


@pytest.mark.parametrize("what", ["kind", *CHANGES])
def test_a_rebuild_raises_no_alarm_about_a_newer_node(log, tmp_path, what):
    export = export_with(log, what)
    (tmp_path / "log").write_bytes(export)
    index, digest = rebuilt(read_export(io.BytesIO(export)))
    exporting = Exporting([])
    with serving(exporting) as node:
        exporting.digest = index, "00" * 32
        told = run("rebuild", tmp_path / "log", "--node", node)
        assert told.exit_code == 3 and told.stdout.endswith(f": {NEWER}\n"), told.output
        assert "DIFFERENT" not in told.output
        exporting.digest = index, digest
        assert run("rebuild", tmp_path / "log", "--node", node).exit_code == 0
    alone = run("rebuild", tmp_path / "log")
    assert alone.exit_code == 0 and "A newer version wrote entry" in alone.stderr


def test_a_changed_log_fails_although_it_has_an_unknown_kind(log, tmp_path):
    (tmp_path / "log").write_bytes(as_bytes(ATTACKS["a header's kind is altered"].make(log)))
    told = run("audit", tmp_path / "log", "--workers", 1)
    assert (told.exit_code, told.output.splitlines()[-1]) == (1, "audit: FAIL")
    assert verdict(tmp_path / "log", tmp_path / "missing") == (1, "audit: FAIL")


def test_the_second_verifier_gives_no_verdict_either(log, tmp_path):
    for what in ("export", "kind"):
        (tmp_path / what).write_bytes(export_with(log, what))
    assert verdict(tmp_path / "missing", tmp_path / "export", tmp_path / "kind") == (3, f"audit: no verdict, {NEWER}")


@pytest.mark.parametrize("change", CHANGES)
def test_the_commands_of_voters_and_trustees_say_so_too(log, change):
    with pytest.raises(click.ClickException) as ended, in_one_line(words=explain), doubting("its definition"):
        decode_definition(later(log, change))
    assert ended.value.exit_code == 3
    assert ended.value.message.startswith(f"this election was {NEWER}")
