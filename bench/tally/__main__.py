"""`python -m bench.tally`: ballots opened a second beside a bare loop of OAEP decryptions."""

import os
import statistics
import time
from collections.abc import Sequence

import click
from rich.console import Console

from ballot.ledger.format import rsa
from ballot.replay.audit.pool import Pool
from ballot.schemes.blind.audit.recount import OPEN_BATCH
from ballot.schemes.blind.audit.verify import Primes, open_ballots
from bench.audit.bare import run_bare
from bench.audit.making import make_booth
from bench.audit.voters import Made, make_voters
from bench.report import Row, show

WARM_UP = 64


class Board:
    """An election's ballots, and the keys of those k of n trustees who released them."""

    def __init__(self, k: int, n: int, ballots: int) -> None:
        keys = [rsa.generate(3072) for _ in range(n)]
        booth = make_booth(keys, k, [])
        numbers = [key.private_numbers() for key in keys[:k]]
        self.document, self.eid = booth.document, booth.election.eid
        self.primes: Primes = tuple((number, one.p, one.q) for number, one in enumerate(numbers, 1))
        self.made: Sequence[Made] = make_voters(booth, 0, ballots)


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--ballots", default=2000, show_default=True, type=click.IntRange(1), help="Of each board.")
@click.option("--trustees", default="1/1,3/5", show_default=True, help="Boards, as k/n, separated by ,")
@click.option("--rounds", default=3, show_default=True, type=click.IntRange(1), help="In turn; medians count.")
@click.option("--workers", default=os.cpu_count() or 1, show_default=True, type=click.IntRange(1))
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
def main(ballots: int, trustees: str, rounds: int, workers: int, as_json: bool) -> None:
    """Open ballots as the audit does, on all cores: decrypt k shares, combine, derive, decrypt, seal again, compare.

    Beside it, in the same run, k decryptions a ballot in a bare loop over `cryptography` on as many processes.
    """
    console, rows = Console(stderr=True), []
    for board in trustees.split(","):
        k, n = map(int, board.split("/"))
        with console.status(f"making {ballots} ballots for {k} of {n} trustees"):
            made = Board(k, n, ballots)
        with console.status(f"opening {ballots} ballots, {k} of {n} trustees"):
            rows.append({"trustees": f"{k} of {n} trustees", **_measure(made, rounds, workers)})
    show({f"ballots opened, {workers} processes": rows}, as_json)


def _measure(board: Board, rounds: int, workers: int) -> Row:
    ours, by_seed, bare, count = [], [], [], len(board.made)
    pool = Pool(workers, lambda index, flaw: None)
    try:
        _open(pool, board, WARM_UP * workers, seeds=False)  # Processes are started and have loaded the keys.
        for _ in range(rounds):
            bare.append(run_bare({"oaep3072": len(board.primes) * count}, workers)[0])
            ours.append(_open(pool, board, count, seeds=False))
            by_seed.append(_open(pool, board, count, seeds=True))
    finally:
        pool.close()
    return {
        "opened_a_second": count / statistics.median(ours),
        "bare_a_second": count / statistics.median(bare),
        "ratio": statistics.median(one / other for one, other in zip(bare, ours, strict=True)),
        "by_seed_a_second": count / statistics.median(by_seed),
    }


def _open(pool: Pool, board: Board, count: int, *, seeds: bool) -> float:
    """The seconds that it took. Raises SystemExit when a ballot does not open to what is in it."""
    made, begun = board.made[:count], time.perf_counter()
    batches = [made[start : start + OPEN_BATCH] for start in range(0, count, OPEN_BATCH)]
    election = board.document, board.eid, board.primes, False
    arguments = ((*election, [one.body for one in batch], [one.seed for one in batch], not seeds) for batch in batches)
    opened = [vote for results in pool.map(open_ballots, arguments, True) for vote, *_ in results]
    seconds = time.perf_counter() - begun
    if [vote and vote.answers for vote in opened] != [[[one.answer]] for one in made]:
        raise SystemExit("a ballot did not open to what is in it")
    return seconds


if __name__ == "__main__":
    main()
