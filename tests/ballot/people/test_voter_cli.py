"""`ballot voter`: what is shown, asked and kept, and what each failure says, against a cluster in memory."""

import json
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result

from ballot.cli import main
from ballot.client.api import Refused
from ballot.client.wallet import WalletError
from ballot.client.wallet_folder import held
from ballot.ledger.format.base64url import b64
from ballot.people import voter_session as voter_booth
from ballot.schemes.blind.voting.ballot import parse_ballot
from ballot.voting.definitions.question import Question
from tests.world.cluster import MemoryCluster, MemoryLine, make_definition
from tests.world.election import ELECTION
from tests.world.keys import key

NAME = b64(ELECTION)


class VoterLine(MemoryLine):
    """A MemoryLine with an account. `ended` refuses the access tokens that were given so far."""

    def __init__(self, cluster: MemoryCluster) -> None:
        super().__init__(cluster)
        self.status = "open"
        self.board: list[bytes] | None = None
        self.ended = False

    def _answer(self, method: str, path: str, body: bytes) -> tuple[int, Any]:
        own = f"/api/elections/{NAME}"
        if path == "/api/auth/refresh":
            self.ended = False
        if path == "/api/auth/logout":
            return 204, {}
        if path == "/api/auth/me":
            if self.ended:
                raise Refused(401, "InvalidToken", "no longer")
            return 200, {}
        if path == own:
            fields = super()._answer(method, path, body)[1]
            whole = None if self.board is None else len(self.cluster.entries)
            return 200, fields | {"status": self.status, "on_roll": True, "published_at": whole}
        if path == f"{own}/board/names":
            return 200, b"".join(sha256(ballot).digest() for ballot in self.board or [])
        return super()._answer(method, path, body)


@pytest.fixture
def line(monkeypatch: pytest.MonkeyPatch) -> Iterator[VoterLine]:
    line = VoterLine(MemoryCluster())
    line.cluster.open()

    async def code(email: str) -> str:
        return "123456"

    monkeypatch.setattr(voter_booth, "Connections", lambda urls, tls: line)
    monkeypatch.setattr("ballot.people.prompts.ask_code", code)
    monkeypatch.setattr("ballot.client.voter.rsa.generate", lambda bits: key("ballot0"))
    yield line


class Shell:
    def __init__(self, wallet: Path, line: VoterLine) -> None:
        self.wallet, self.line = wallet, line

    def run(self, command: str, *more: str, typed: str = "") -> Result:
        return CliRunner().invoke(main, ["voter", command, "--wallet", str(self.wallet), *more], input=typed)

    def done(self, command: str, *more: str, typed: str = "") -> dict[str, Any]:
        result = self.run(command, "--json", *more, typed=typed)
        assert result.exit_code == 0, (result.output, result.exception)
        fields: dict[str, Any] = json.loads(result.stdout)
        return fields

    def cast(self, *more: str) -> Result:
        return self.run("cast", NAME, "--vote", "Cy, Ada", "--yes", *more)


@pytest.fixture
def shell(tmp_path: Path, line: VoterLine) -> Shell:
    shell = Shell(tmp_path / "wallet", line)
    genesis = line.cluster.genesis.hash.hex()
    shell.done("login", "--email", "vera@example.org", "--node", "http://n", "--genesis", genesis)
    return shell


def test_a_vote_is_asked_for_shown_confirmed_and_recorded(shell: Shell) -> None:
    done = shell.run("cast", NAME, typed="Dora\n3, Ada\ny\n")
    assert done.exit_code == 0, done.output
    for part in (
        "Mayor?",
        "1 Ada",
        "there is no Dora",
        "1. Cy (3)",
        "2. Ada (1)",
        "Keep this file to yourself",
        "recorded: 3",
    ):
        assert part in done.output
    entry = shell.line.cluster.entries[2]
    ballot = parse_ballot(entry.private or b"")
    assert shell.done("status", "--offline")["elections"][0]["receipt_verifies"] is True
    assert ballot.eid.hex() in done.output


def test_who_says_no_has_sealed_and_asked_for_nothing(shell: Shell) -> None:
    assert shell.run("cast", NAME, typed="1\nn\n").exit_code == 1
    assert shell.line.cluster.issued == {} and shell.done("status")["elections"] == []


def test_an_interrupted_cast_is_cast_again_with_the_same_bytes_whatever_is_chosen(shell: Shell) -> None:
    answer = shell.line.cluster.cast
    sent: list[bytes] = []

    def record(body: bytes) -> Any:
        sent.append(body)
        return answer(body)

    def lost(body: bytes) -> Any:
        record(body)
        raise Refused(403, "Strange", "the answer is lost")

    shell.line.cluster.cast = lost  # type: ignore[method-assign]
    failed = shell.cast()
    assert failed.exit_code == 1 and "NOT KNOWN TO BE RECORDED" in failed.output
    shell.line.cluster.cast = record  # type: ignore[method-assign]
    again = shell.done("cast", NAME, "--vote", "Bo", "--yes")
    assert again["again"] is True and sent[0] == sent[1]
    assert "recorded already" in shell.cast().output


def test_a_ballot_published_before_its_receipt_came_is_looked_for_on_the_board(shell: Shell) -> None:
    sent: list[bytes] = []

    def published(body: bytes) -> Any:
        sent.append(body)
        raise Refused(409, "AlreadyPublished", "on the board")

    shell.line.cluster.cast = published  # type: ignore[method-assign]
    shell.line.board = []
    failed = shell.cast()
    assert failed.exit_code == 1 and "NOT TRUSTED" in failed.output
    shell.line.board = [sent[0]]
    assert shell.done("cast", NAME, "--yes")["recorded"] == "on the board"


def test_a_receipt_that_does_not_verify_is_no_record(shell: Shell) -> None:
    shell.line.spoil = {"receipt": "made up"}
    failed = shell.cast()
    assert failed.exit_code == 1 and "NOT KNOWN TO BE RECORDED" in failed.output and "NOT TRUSTED" in failed.output
    assert shell.done("status", "--offline")["elections"][0]["state"] == "sealed, not known to be recorded"


@pytest.mark.parametrize("command", ["ask", "cast", "claim"])
def test_an_elections_id_that_begins_with_a_hyphen_is_no_option(shell: Shell, command: str) -> None:
    name = b64(b"\xf9" + bytes(15))
    failed = shell.run(command, name, "--json")
    assert name.startswith("-") and failed.exit_code == 1 and "option" not in failed.output


def test_both_waits_are_drawn_within_the_minutes_given(shell: Shell, monkeypatch: pytest.MonkeyPatch) -> None:
    slept: list[float] = []

    async def sleep(seconds: float) -> None:
        slept.append(seconds)

    monkeypatch.setattr("ballot.people.voter_work.asyncio.sleep", sleep)
    assert shell.cast("--within", "60").exit_code == 0
    assert len(slept) == 2 and all(0 <= one <= 1800 for one in slept) and slept[0] != slept[1]


def test_the_order_of_shuffled_options_does_not_follow_from_who_votes(shell: Shell) -> None:
    question = Question("Board?", "approval", list("ABCDEFGHIJKLMNOP"), 2, shuffle=True)
    shell.line.cluster.definition = make_definition(shell.line.cluster.genesis, questions=[question])
    shell.line.cluster.open()
    first, second = (shell.run("cast", NAME, "--vote", "A", typed="n\n").output.splitlines() for _ in range(2))
    assert first != second and sorted(first) == sorted(second)


def test_no_wait_reaches_over_the_close(shell: Shell) -> None:
    shell.line.cluster.definition = make_definition(shell.line.cluster.genesis, closes_us=2)
    shell.line.cluster.open()
    failed = shell.cast("--within", "60")
    assert failed.exit_code == 1 and "may close" in failed.output and shell.line.cluster.issued == {}


def test_the_board_is_searched_and_a_missing_ballot_is_an_alarm(shell: Shell) -> None:
    recorded = json.loads(shell.cast("--json").stdout)["recorded"]
    body = shell.line.cluster.entries[recorded - 1].private or b""
    assert shell.done("status")["elections"][0]["on_board"] is None
    shell.line.board = [body]
    assert shell.done("status")["elections"][0]["on_board"] is True
    shell.line.board = []
    missing = shell.run("status")
    assert missing.exit_code == 1 and "NOT on the board" in missing.output


def test_the_status_says_that_a_vote_in_a_cancelled_election_is_not_counted(shell: Shell) -> None:
    shell.cast()
    assert "cancelled" not in shell.run("status").output
    shell.line.status = "cancelled"
    status = shell.run("status")
    assert status.exit_code == 0 and "the election was cancelled, so no vote counts" in status.output


def test_a_receipt_is_checked_offline_with_the_genesis_in_the_wallet(shell: Shell) -> None:
    receipt = json.loads(shell.cast("--json").stdout)["receipt"]
    checked = CliRunner().invoke(main, ["replay", "receipt", receipt, "--genesis", str(shell.wallet / "genesis.json")])
    assert checked.exit_code == 0 and "the ballot is the one recorded" in checked.output
    mistaken = CliRunner().invoke(main, ["replay", "receipt", receipt, "--genesis", receipt])
    assert mistaken.exit_code == 2 and "not a genesis file" in mistaken.output


def test_an_election_that_is_not_open_is_told_before_anything_is_asked(shell: Shell) -> None:
    shell.line.status = "closed"
    failed = shell.cast()
    assert failed.exit_code == 1 and "it is closed" in failed.output


def test_an_ended_token_is_renewed_and_a_logged_out_wallet_says_so(shell: Shell) -> None:
    shell.line.ended = True
    assert shell.done("ask", NAME)["credential"]
    shell.done("logout")
    failed = shell.cast()
    assert failed.exit_code == 1 and "ballot voter login" in failed.output


def test_the_wallet_holds_no_password(shell: Shell) -> None:
    assert not any(
        b"secret\n" in file.read_bytes() or b'"secret"' in file.read_bytes() for file in shell.wallet.iterdir()
    )


def test_two_commands_are_never_at_work_in_one_wallet(shell: Shell) -> None:
    with held(shell.wallet):
        failed = shell.cast()
        assert failed.exit_code == 1 and "another command is using" in failed.output
        with pytest.raises(WalletError), held(shell.wallet):
            pass
