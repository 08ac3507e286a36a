"""What the demo checks at the end, and how it shows its progress and the results."""

import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from threading import Lock
from typing import Any

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, SpinnerColumn, TextColumn, TimeElapsedColumn
from rich.table import Table

from ..client.trust import Untrusted
from ..client.vote import TrustedElection
from ..client.voter import NotReady, Voter
from ..replay.audit.report import Report
from ..replay.audit.run import audit
from ..replay.count.show import print_count
from ..replay.export.source import open_source
from ..schemes.blind.voting.ballot import parse_ballot
from ..voting.definitions.question import Question
from .casting import Casting

PLAIN_WIDTH = 120


class Show(Progress):
    """A context manager. The bars move inside it. Print tables after it."""

    def __init__(self, console: Console | None = None) -> None:
        if console is None:
            console = Console(highlight=False)
            if not console.is_terminal:
                console.width = PLAIN_WIDTH
        super().__init__(
            SpinnerColumn(finished_text="[green]✓"),
            TextColumn("{task.description}"),
            BarColumn(),
            MofNCompleteColumn(),
            TimeElapsedColumn(),
            console=console,
            disable=not console.is_terminal,
        )

    def bar(self, title: str, total: int) -> Callable[[], None]:
        """A function to call after each of `total` steps, from any thread. Without a terminal it prints a few lines."""
        lines = 4 if total < 10_000 else 20
        started, task, lock, done = time.monotonic(), self.add_task(title, total=total), Lock(), [0]

        def step() -> None:
            with lock:
                done[0] += 1
                self.advance(task)
                is_line = lines * done[0] // total > lines * (done[0] - 1) // total
                if is_line and not self.console.is_terminal:
                    self.console.print(f"{title:<58}{f'{done[0]}/{total}':>12}{time.monotonic() - started:>8.1f} s")

        return step

    @contextmanager
    def stage(self, title: str) -> Iterator[None]:
        """A part of the work without counted steps."""
        step = self.bar(title, 1)
        yield
        step()


def print_facts(console: Console, facts: Sequence[tuple[str, str, bool]]) -> None:
    """Prints the results, one on each line: (name, value, whether it is right)."""
    table = Table(title="the election", show_header=False)
    table.add_column(style="bold")
    table.add_column()
    for what, value, fine in facts:
        table.add_row(what, value if fine else f"[red]{value}")
    console.print(table)


@dataclass(frozen=True)
class BoardCheck:
    """What the voters find among the published ballots. `lost`: those that have a receipt and are missing. `double`:
    those whose credential has another ballot there. `unproven`: receipts that are not valid any more.
    """

    published: int
    lost: int
    double: int
    unproven: int


@dataclass(frozen=True)
class DemoFindings:
    """All results. `expected`: the count of the ballots drawn. `digests`: the nodes' public states at `index`."""

    ballots: int
    casting: Casting
    board: BoardCheck
    results: Mapping[str, Any]
    expected: Sequence[Mapping[str, Any]]
    index: int
    digests: Sequence[str]
    report: Report
    seconds: float


def check_board(
    voters: Sequence[Voter], election: TrustedElection, ballots: Sequence[bytes], acknowledged: set[int]
) -> BoardCheck:
    """Lets each voter look for their own ballot, and check the receipt again."""
    parsed = [parse_ballot(ballot) for ballot in ballots]
    names = {ballot.name for ballot in parsed}
    keys = Counter(ballot.bpk for ballot in parsed)
    lost = sum(not voters[number].is_published(election, names) for number in acknowledged)
    unproven = sum(not _has_proof(voters[number], election) for number in acknowledged)
    return BoardCheck(len(parsed), lost, keys.total() - len(keys), unproven)


def check_input(
    voters: Sequence[Voter], election: TrustedElection, names: set[bytes], acknowledged: set[int]
) -> BoardCheck:
    """The same for the input of a mix-net, which has the ballots with these names."""
    lost = sum(not voters[number].is_published(election, names) for number in acknowledged)
    unproven = sum(not _has_proof(voters[number], election) for number in acknowledged)
    return BoardCheck(
        len(names), lost, len(names) - sum(voter.is_published(election, names) for voter in voters), unproven
    )


def audit_export(export: Path, genesis_hash: bytes) -> Report:
    """Audits an export that a node gave. It trusts only the genesis hash. Takes a while."""
    return audit(open_source(export), genesis_hash=genesis_hash)


def facts(found: DemoFindings) -> list[tuple[str, str, bool]]:
    """All results as (name, value, whether it is right)."""
    casting, board, results, report = found.casting, found.board, found.results, found.report
    acknowledged, counted, nodes = len(casting.acknowledged), results["tally"]["ballots"]["valid"], len(found.digests)
    again = f"{len(casting.unanswered)}, all cast again, of which {casting.found} were recorded already"
    is_right = bool(results["tally"]["questions"] == found.expected)
    agreeing = sum(bool(one["agrees"]) for one in results["attestations"])
    attested = f"{agreeing} of {nodes} nodes" + (", DISPUTED" if results["disputed"] else "")
    is_equal = len(set(found.digests)) == 1
    audited = "passed" if report.passed else f"FAILED, {len(report.findings)} findings"
    audited += f": {report.entries} entries, {report.checkpoints} checkpoints"
    audited += f", {report.withheld} entries WITHHELD" if report.withheld else ""
    return [
        ("ballots acknowledged", str(acknowledged), acknowledged == found.ballots),
        ("ballots without an answer at first", again, True),
        ("ballots on the board", str(board.published), board.published == found.ballots),
        ("ballots counted", str(counted), counted == found.ballots),
        ("lost (acknowledged, not on the board)", str(board.lost), board.lost == 0),
        ("double (one voter, two ballots)", str(board.double), board.double == 0),
        ("receipts that verify", str(acknowledged - board.unproven), board.unproven == 0),
        ("time without a leader", f"{casting.gap_s:.2f} s as clients saw it", True),
        ("new leader after the kill", f"{casting.election_s:.2f} s", True),
        ("count", "that of the ballots drawn" if is_right else "WRONG", is_right),
        ("count attested by", attested, agreeing == nodes and not results["disputed"]),
        ("public state of the nodes", f"equal at entry {found.index}" if is_equal else "DIFFERENT", is_equal),
        ("audit of the export", audited, report.passed and not report.withheld),
        ("whole demo", f"{found.seconds:.0f} s", True),
    ]


def conclude(show: Show, question: Question, found: DemoFindings) -> int:
    """Prints all results, and returns the exit status."""
    for result in found.results["tally"]["questions"]:
        print_count(show.console, question, result)
    shown = facts(found)
    print_facts(show.console, shown)
    for finding in found.report.findings:
        show.console.print(
            f"entry {finding.index}: {finding.level.value}.{finding.name}: {finding.detail}", markup=False
        )
    verdict = "PASS" if found.report.passed else "FAIL"
    show.console.print(f"audit: {verdict}  lost: {found.board.lost}  double: {found.board.double}")
    return 0 if all(fine for _, _, fine in shown) else 1


def _has_proof(voter: Voter, election: TrustedElection) -> bool:
    try:
        voter.recheck(election)
    except Untrusted, NotReady:
        return False
    return True
