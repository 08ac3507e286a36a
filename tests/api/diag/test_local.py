"""What a newcomer's cluster shows: only where `ballot up` started it, and only to this machine's own browser."""

from pathlib import Path
from typing import Any

import pytest

from ballot.http.actions.trial_cluster import LocalState, SampleProgress
from ballot.ledger.format.base64url import b64
from ballot.mail.letter import Letter
from ballot.mail.message import compose
from ballot.mail.transport import MailboxMailer
from tests.support.services import ask, refusal

HERE = {"Host": "127.0.0.1"}


@pytest.mark.parametrize("path", ["/api/local", "/api/local/mail"])
def test_only_a_cluster_to_try_things_with_has_it_and_no_page_of_another_site_reads_the_codes(
    path: str, tmp_path: Path
) -> None:
    assert refusal(ask("GET", path, headers=HERE)) == "404 NotLocal"
    settings: dict[str, Any] = {"local": tmp_path, "mailbox": tmp_path / "mailbox"}
    for foreign in ({"Host": "evil.example"}, {**HERE, "Sec-Fetch-Site": "cross-site"}):
        assert refusal(ask("GET", path, headers=foreign, **settings)) == "404 NotLocal"
    assert ask("GET", path, headers=HERE, **settings).status_code == 200


def test_the_mailbox_shows_the_newest_first_and_nothing_of_the_sample_election(tmp_path: Path) -> None:
    with MailboxMailer(tmp_path / "mailbox").session() as session:
        for number, address in enumerate(["ada@example.org", "voter1@sample.example", "bob@example.org"]):
            session.send(compose("ballot@localhost", address, Letter(f"Letter {number}", "Hello")))
    mails = ask("GET", "/api/local/mail", headers=HERE, local=tmp_path, mailbox=tmp_path / "mailbox").json["messages"]
    assert [(mail["to"], mail["subject"]) for mail in mails] == [
        ("bob@example.org", "Letter 2"),
        ("ada@example.org", "Letter 0"),
    ]
    assert mails[0]["text"].strip() == "Hello" and mails[0]["at"] >= mails[1]["at"]


def test_the_first_organisers_link_is_good_once(tmp_path: Path) -> None:
    state = LocalState(tmp_path / "local")
    assert not state.use_link("anything")
    token = state.make_link()
    assert state.has_link and not state.use_link(token + "x")
    assert [state.use_link(token), state.use_link(token)] == [True, False]
    assert state.make_link() == "" and not state.has_link


def test_the_sample_election_is_shown_once_it_has_its_result(tmp_path: Path) -> None:
    state = LocalState(tmp_path)
    state.make_link()
    state.note_sample(SampleProgress(b64(bytes(16)), "voting", 3, 10))
    begun = ask("GET", "/api/local", headers=HERE, local=tmp_path, public_urls={1: "http://127.0.0.1:8000"}).json
    assert begun == {
        "sample": None,
        "making": {"doing": "voting", "done": 3, "total": 10},
        "first_organiser": True,
        "mailbox": False,
        "nodes": ["http://127.0.0.1:8000"],
    }
    state.note_sample(SampleProgress(b64(bytes(16))))
    assert ask("GET", "/api/local", headers=HERE, local=tmp_path).json["sample"] == b64(bytes(16))
