"""`make city`: Minneapolis votes for its mayor again, all of it, on this machine."""

import asyncio
import os
import sys
from collections.abc import Callable, Coroutine
from typing import Any

import click
from rich.console import Console
from rich.table import Table

from ballot.demo.checks import Show, print_facts
from ballot.demo.sample import SampleBallots, draw, load_minneapolis
from ballot.voting.counting import count_election

from .official import as_reported, load_official
from .precinct import STEPS
from .run import Day, Town

SEED = 2017


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--ballots", type=click.IntRange(10), help="So many of the ballots, drawn at random. Default: all.")
@click.option("--precincts", default=os.cpu_count() or 1, show_default=True, help="Processes that voters live in.")
def main(ballots: int | None, precincts: int) -> None:
    """Hold the election of the mayor of Minneapolis of 2017 again, with its 105,928 real ballots.

    Everybody is on the roll, is invited by mail, signs in with a mailed code, has a credential signed blindly, and
    casts the ballot over HTTP to three nodes on this machine. The leader is killed half way. Then the ballots are
    published, counted by every node and audited. Of all ballots every round must be the official one.
    """
    day = hold(ballots, precincts)
    console = Console(highlight=False)
    _print_parts(console, day)
    found = facts(day)
    print_facts(console, found)
    sys.exit(0 if all(fine for _, _, fine in found) else 1)


def hold(ballots: int | None = None, precincts: int = os.cpu_count() or 1, console: Console | None = None) -> Day:
    """The whole election with so many of the ballots, on a cluster of its own."""
    sample = load_minneapolis()
    answers = draw(sample, ballots or sum(count for _, count in sample.ballots), SEED)
    return _measured(sample, answers, Town.run, min(precincts, len(answers) // 5), console)


def only_open(voters: int, console: Console | None = None) -> Day:
    """An election with so many voters on the roll, until it is open."""
    return _measured(load_minneapolis(), [[]] * voters, Town.open, 1, console)


def _measured(
    sample: SampleBallots,
    answers: list[list[int]],
    work: Callable[[Town], Coroutine[Any, Any, Day]],
    precincts: int,
    console: Console | None,
) -> Day:
    with Show(console) as show:
        town = Town(sample, answers, precincts, show)
        try:
            day = asyncio.run(work(town))
        except BaseException:
            town.cluster.stop()
            show.console.print(f"The logs and databases of the nodes are left in {town.cluster.folder}")
            raise
        town.cluster.remove()
        return day


def _print_parts(console: Console, day: Day) -> None:
    table = Table("", "seconds", "ms a voter", title=f"{day.voters:,} voters, {os.cpu_count()} cores")
    for what, seconds in day.parts:
        table.add_row(what, f"{seconds:,.1f}", f"{seconds / day.voters * 1000:.2f}")
    console.print(table)
    waits = Table("what a voter waited for", "ms")
    for step in STEPS:
        waits.add_row(step, f"{sum(one.steps[step] for one in day.polled) / day.voters * 1000:.0f}")
    console.print(waits)
    for kind, most in day.memory.items():
        console.print(f"most memory of {kind}: {most:.0f} MiB")
    print_held(console, day)


def print_held(console: Console, day: Day) -> None:
    """With BALLOT_HELD_MS=20 in the environment: the longest turns of the nodes' event loops."""
    if day.held:
        console.print(f"{day.voters:,} voters: {len(day.held)} long turns of event loops. The longest:")
    for turn in sorted(day.held, key=lambda turn: -turn["ms"])[:10]:
        console.print(f"{turn['ms']:>5} ms  {turn.get('part', 'ledger')}  {turn['where']}", soft_wrap=True)


def facts(day: Day) -> list[tuple[str, str, bool]]:
    """(what, value, whether it is as it must be)."""
    acknowledged, names, results = day.acknowledged, day.names, day.results
    counted = results["tally"]["questions"]
    again, known = sum(one.unanswered for one in day.polled), sum(one.found for one in day.polled)
    lot = bytes.fromhex(results["tally"]["lot"])
    drawn = count_election([day.question], [[answer] for answer in day.answers], lot)
    agreeing = sum(one["agrees"] for one in results["attestations"])
    lost, strange = len(acknowledged - names), len(names - acknowledged)
    assert day.report is not None
    found = [
        ("receipts verified", f"{len(acknowledged):,}", len(acknowledged) == day.voters),
        ("ballots on the board", f"{len(names):,}", len(names) == day.voters),
        ("recorded and not there, there and not recorded", f"{lost}, {strange}", lost == strange == 0),
        ("cast again for want of an answer", f"{again}, of which {known} were recorded already", True),
        ("without a leader", f"{day.gap_s:.2f} s as voters saw it; a new one after {day.election_s:.2f} s", True),
        ("leaders", f"{day.leaders}, one of them killed", day.leaders == 2),
        ("mails", f"{day.mails:,}", True),
        ("the count", "that of the ballots cast" if counted == drawn else "WRONG", counted == drawn),
        ("attested by", f"{agreeing} nodes", agreeing == len(results["attestations"]) and not results["disputed"]),
        ("nodes", "in the same state" if len(day.digests) == 1 else "DIFFERENT", len(day.digests) == 1),
        ("audit", "PASS" if day.report.passed else f"FAIL: {day.report.findings[:3]}", day.report.passed),
    ]
    official = load_official()
    if day.voters == official["rules"]["total_ballots"]:
        rounds = [as_reported(entry, day.question.options) for entry in counted[0]["rounds"]]
        matching = rounds == official["rounds"]
        said = f"all {len(rounds)} are the official ones" if matching else "DIFFERENT from the official ones"
        found.append(("rounds", f"{said}; {official['rules']['winner']} is elected", matching))
    return found


if __name__ == "__main__":
    main()
