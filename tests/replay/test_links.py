"""Commands take an election's link, and what is no record gets no verdict."""

import json

import pytest

from ballot.cli import main
from ballot.client.links import election_in, server_in
from ballot.ledger.format.base64url import b64
from tests.support.auditing import run
from tests.support.exporting import Exporting, serving
from tests.support.node import verdict

SERVER = "https://vote.example.org:8443"
ELECTION = bytes(range(240, 256))
ID = b64(ELECTION)
PAGE = b"<!doctype html><title>Our club</title>"


@pytest.mark.parametrize(
    "page",
    ["e/#{}", "check/?lang=de#{}", "meeting/screen/#{}", "manage/#{}/roll", "vote/#{}/link=x", "vote/%23{}%2Flink%3Dx"],
)
def test_a_link_names_its_server_and_its_election(page):
    link = f" {SERVER}/{page.format(ID)}\n"
    assert (server_in(link), election_in(link)) == (SERVER, ELECTION)


def test_a_server_may_lie_below_a_path():
    assert server_in(f"{SERVER}/vote/api/") == f"{SERVER}/vote"


@pytest.mark.parametrize("text", ["", ID[1:], SERVER, f"{SERVER}/e/#{ID}A", f"{SERVER}/vote/#{ID[1:]}/link=secret"])
def test_what_names_no_election_is_refused_without_being_repeated(text):
    with pytest.raises(ValueError, match="22 characters") as error:
        election_in(text)
    assert "secret" not in str(error.value)


@pytest.mark.parametrize(
    "words",
    ["voter cast", "voter attend", "organiser results", "organiser draft --change", "replay log --election"],
)
def test_a_command_takes_a_link_for_an_id(words):
    group, name, *options = words.split()
    command = main.commands[group].commands[name]
    context = command.make_context("", [*options, f"{SERVER}/e/#{ID}"], resilient_parsing=True)
    assert ELECTION in context.params.values()


def test_a_link_is_audited_as_the_election_that_it_names(log, good):
    [election] = json.loads(run("audit", good, "--json").output)["elections"]
    with serving(Exporting(log.records())) as node:
        sound = run("audit", f"{node}/check/#{b64(bytes.fromhex(election['election']))}")
        unknown = run("audit", f"{node}/e/#{ID}")
        cut_short = run("audit", f"{node}/e/#{ID[:9]}")
    assert (sound.exit_code, sound.output.splitlines()[-1]) == (0, "audit: PASS")
    assert unknown.exit_code == 3 and f"no election {ID}" in unknown.output
    assert cut_short.exit_code == 2 and "22 characters" in cut_short.output


@pytest.mark.parametrize("command", ["audit", "log", "rebuild"])
def test_a_web_page_gets_no_verdict(command):
    site = Exporting([])
    site.get = lambda address: PAGE
    with serving(site, "text/html; charset=utf-8") as address:
        result = run(command, address)
    assert result.exit_code == 3 and "web page" in result.output and "FAIL" not in result.output


@pytest.mark.parametrize("content", [PAGE, b""])
def test_a_file_that_is_no_export_gets_no_verdict(content, tmp_path):
    file = tmp_path / "election.ballots"
    file.write_bytes(content)
    result = run("audit", file)
    assert (result.exit_code, result.output) == (3, "audit: no verdict, this is not a ballot export\n")
    assert verdict(file) == (3, f"audit: no verdict, {file} is not a ballot export")
