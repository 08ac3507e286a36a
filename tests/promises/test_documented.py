"""Whatever the last release's manual shows still exists, unless the changelog names it."""

import pytest

import ballot
from ballot.cli import main
from ballot.client import events
from tests.promises.documented import commands, imports, routes, settings
from tests.promises.documented.breaks import is_announced, unreleased_notes
from tests.promises.documented.release import notes_since_release
from tests.support.api.schemas import api_document
from tests.support.manual import Manual
from tests.support.releases import RELEASE
from tests.support.source_tree import needs_git

pytestmark = [pytest.mark.slow, needs_git]

CHECKS = (
    routes.missing_routes,
    routes.refused_requests,
    commands.missing_commands,
    commands.missing_options,
    settings.missing_settings,
    imports.missing_python_names,
    imports.missing_python_methods,
    imports.missing_javascript_files,
    imports.missing_javascript_names,
)
RELEASED = "# Changelog\n\n## 1.0.0\n\nIt has `--way`, `/roll/changes` and `events`.\n"


@pytest.fixture(scope="module")
def manual(tmp_path_factory):
    return Manual.of_release(RELEASE, tmp_path_factory.mktemp("manual"))


def unannounced(check, manual, notes):
    return sorted({missing for missing in check(manual) if not is_announced(missing.name, notes)})


@pytest.mark.parametrize("check", CHECKS)
def test_nothing_is_gone_that_the_changelog_does_not_name(check, manual):
    assert unannounced(check, manual, notes_since_release()) == []


def remove_option(monkeypatch):
    command = main.get_command(None, "trustee").get_command(None, "join")
    monkeypatch.setattr(command, "params", [option for option in command.params if "--genesis" not in option.opts])


def remove_command(monkeypatch):
    monkeypatch.delitem(main.get_command(None, "meeting").commands, "begin")


def remove_route(monkeypatch):
    monkeypatch.delitem(api_document()["paths"], "/api/elections/{election}/roll/changes")


def remove_parameter(monkeypatch):
    monkeypatch.setitem(api_document()["paths"]["/api/ledger/checkpoint"]["get"], "parameters", [])


def remove_import(monkeypatch):
    monkeypatch.delattr(events, "events")


def remove_method(monkeypatch):
    monkeypatch.delattr(ballot.Ballot, "close_election")


@pytest.mark.parametrize(
    ("remove", "check", "name", "entry"),
    [
        (remove_option, commands.missing_commands, "--genesis", "ballot trustee join --genesis"),
        (remove_command, commands.missing_commands, "meeting begin", "ballot meeting begin"),
        (remove_route, routes.missing_routes, "/roll/changes", "POST /api/elections/{id}/roll/changes"),
        (remove_parameter, routes.missing_routes, "witnessed", "?witnessed="),
        (remove_import, imports.missing_python_names, "events", "ballot.client.events.events"),
        (remove_method, imports.missing_python_methods, "close_election", "Ballot.close_election"),
    ],
)
def test_a_removal_passes_only_with_an_entry_in_the_changelog(manual, monkeypatch, remove, check, name, entry):
    def names_despite(news):
        notes = unreleased_notes(RELEASED.replace("## ", f"## 1.1.0\n\n{news}\n\n## "), RELEASED)
        return {missing.name for missing in unannounced(check, manual, notes)}

    remove(monkeypatch)
    assert name in names_despite("Nothing has changed.")
    assert name not in names_despite(f"`{entry}` is gone.")


@pytest.mark.parametrize(
    ("check", "text", "name"),
    [
        (commands.missing_options, "Pass `--vanished`.", "--vanished"),
        (settings.missing_settings, "Set `BALLOT_GONE=1`.", "BALLOT_GONE"),
        (routes.refused_requests, '```http\nPOST /api/elections/{id}/roll\n\n{"voters": 1}\n```', "/roll"),
        (imports.missing_javascript_files, "Run `node web/protocol/gone.mjs`.", "/protocol/gone.mjs"),
        (imports.missing_javascript_names, '```js\nimport { Gone } from "ballot-ledger-client";\n```', "Gone"),
    ],
)
def test_what_a_manual_shows_in_vain_is_found(tmp_path, check, text, name):
    page = tmp_path / "docs/reference/javascript.md"
    page.parent.mkdir(parents=True)
    page.write_text(text)
    assert [missing.name for missing in check(Manual(tmp_path))] == [name]


@pytest.mark.parametrize(
    ("name", "notes"), [("--way", "`--way-in`"), ("/roll", "`…/roll/changes`"), ("vote", "`revote`"), ("vote", "vote")]
)
def test_only_the_whole_name_as_code_announces_a_break(name, notes):
    assert not is_announced(name, notes)
