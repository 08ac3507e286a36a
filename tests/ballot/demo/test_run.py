"""What the demo says at the end. `tests/test_readme.py` runs the whole of it."""

import io
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest
from rich.console import Console

from ballot.client.trust import Untrusted
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.demo.checks import BoardCheck, DemoFindings, Show, check_board, conclude
from ballot.ledger.format.frame import frame
from ballot.replay.audit.report import Finding, Level, Report
from ballot.voting.counting import count_election
from ballot.voting.definitions.definition import decode_definition
from tests.world.cluster import QUESTION, MemoryCluster
from tests.world.election import ELECTION

EID = b"i" * 32


class Looking(Voter):
    """A voter who finds the ballot on the board, and a good receipt, or not."""

    def __init__(self, *, sees: bool = True, proves: bool = True) -> None:
        self.sees, self.proves = sees, proves

    def is_published(self, election: TrustedElection, names: set[bytes]) -> bool:
        return self.sees

    def recheck(self, election: TrustedElection) -> int:
        if not self.proves:
            raise Untrusted("")
        return 1


def ballot_of(voter: int, key: int) -> bytes:
    cast = frame("cast", EID, bytes([key]) * 256, b"p" * 32, b"c" * 384, b"e")
    return frame("ballot", cast, bytes([voter]) * 256)


def test_a_missing_ballot_a_second_ballot_and_a_broken_receipt_are_counted() -> None:
    election = TrustedElection(ELECTION, EID, decode_definition(MemoryCluster().definition))
    voters = [Looking(sees=False), Looking(proves=False), Looking()]
    ballots = [ballot_of(1, key=1), ballot_of(2, key=2), ballot_of(3, key=2)]
    assert check_board(voters, election, ballots, {0, 1, 2}) == BoardCheck(3, 1, 1, 1)


def findings() -> DemoFindings:
    casting: Any = SimpleNamespace(acknowledged=dict.fromkeys(range(4)), unanswered=(), found=0, gap_s=1, election_s=1)
    counted = count_election([QUESTION], [[answer] for answer in ([0], [0], [1, 2], [])])
    ballots = {"published": 4, "valid": 4, "invalid": 0}
    agreeing = [{"node": node, "agrees": True} for node in (1, 2, 3)]
    results = {"tally": {"ballots": ballots, "questions": counted}, "disputed": False, "attestations": agreeing}
    report = Report(findings=[], more={}, recoveries=[], elections=[], entries=9, checkpoints=2, genesis="", root="")
    return DemoFindings(4, casting, BoardCheck(4, 0, 0, 0), results, counted, 9, ["d"] * 3, report, 60.0)


def said(found: DemoFindings) -> tuple[int, list[str]]:
    out = io.StringIO()
    status = conclude(Show(Console(file=out, width=120)), QUESTION, found)
    return status, out.getvalue().splitlines()


def test_the_last_line_says_that_all_is_well() -> None:
    status, lines = said(findings())
    assert (status, lines[-1]) == (0, "audit: PASS  lost: 0  double: 0")


@pytest.mark.parametrize(
    "spoil",
    [
        lambda found: replace(found, board=replace(found.board, lost=1)),
        lambda found: replace(found, board=replace(found.board, double=1)),
        lambda found: replace(found, board=replace(found.board, unproven=1)),
        lambda found: replace(found, board=replace(found.board, published=3)),
        lambda found: replace(found, ballots=5),
        lambda found: replace(found, report=replace(found.report, withheld=1)),
        lambda found: replace(found, digests=["a", "a", "b"]),
        lambda found: replace(found, expected=count_election([QUESTION], [[[2]]])),
        lambda found: replace(found, results={**found.results, "disputed": True}),
        lambda found: replace(found, results={**found.results, "attestations": []}),
    ],
)
def test_anything_amiss_fails_the_demo(spoil: Any) -> None:
    assert said(spoil(findings()))[0] == 1


def test_a_finding_of_the_audit_is_shown_and_fails_the_demo() -> None:
    found = findings()
    broken = replace(found.report, findings=[Finding(Level.CHAIN, "BrokenLink", 7, "[red]no")])
    status, lines = said(replace(found, report=broken))
    assert status == 1
    assert lines[-2:] == ["entry 7: chain.BrokenLink: [red]no", "audit: FAIL  lost: 0  double: 0"]


def test_progress_that_is_not_on_a_terminal_is_a_plain_line_a_quarter() -> None:
    out = io.StringIO()
    step = Show(Console(file=out, width=120)).bar("counting to twelve", 12)
    for _ in range(12):
        step()
    lines = [line.split() for line in out.getvalue().splitlines()]
    assert [line[3] for line in lines] == ["3/12", "6/12", "9/12", "12/12"]
    assert lines[0][:3] == ["counting", "to", "twelve"]
