"""`ballot drill`: the failure drills from the command line of a node."""

import asyncio
import sys

import click
import msgspec
from rich.console import Console
from rich.table import Table

from ..drills.report import DrillResult, Step
from ..drills.runner import DRILLS, NotNow
from ..ledger.errors import Unavailable
from ..replay.terminal import say
from .config import settings_or_exit
from .drilling import run_drills
from .logs import configure


@click.command()
@click.argument("names", nargs=-1, required=True, metavar="all|NAME...")
@click.option("--force", is_flag=True, help="Run even if an election is open.")
@click.option("--gently", is_flag=True, help="Ask the leader to hand over, instead of killing its process.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON instead of text.")
def drill(names: tuple[str, ...], force: bool, gently: bool, as_json: bool) -> None:
    """Break things on purpose in the running cluster, and see whether it survives.

    NAME is login, election, vote, signature-rejection, double-vote, lock, failover, clock-skew, unreadable-ballot or
    scrub; `all` runs each of them. docs/run/drills.md explains them.

    Run this on a node, with its environment. All nodes need BALLOT_DRILLS=1, and BALLOT_API with the addresses of their
    APIs. Drills leave accounts under @drill.invalid, and elections whose titles begin with "Drill: ".

    Exit status 0 means that every drill passed.
    """
    chosen = list(DRILLS) if "all" in names else list(names)
    if unknown := [name for name in chosen if name not in DRILLS]:
        raise click.ClickException(f"there is no drill {unknown[0]}; the drills are {', '.join(DRILLS)}")
    settings = settings_or_exit()
    if not settings.drills:
        raise click.ClickException("drills are not enabled on this node: set BALLOT_DRILLS=1 on all nodes")
    configure("error", node=settings.node)
    try:
        reports = asyncio.run(run_drills(settings, chosen, force=force, gently=gently, tell=_tell))
    except (NotNow, Unavailable) as error:
        raise click.ClickException(str(error)) from error
    if as_json:
        click.echo(msgspec.json.encode(reports))
    else:
        _print(reports)
    sys.exit(0 if all(report.passed for report in reports) else 1)


def _tell(drill: str, step: Step) -> None:
    """Prints a step on standard error, so that standard output has only the result."""
    say(f"{drill}: {step.what}: {step.saw if step.ok else f'FAILED: {step.saw}'} ({step.ms:.0f} ms)", err=True)


def _figure(name: str, value: float) -> str:
    """A name that ends in a unit gets it after the number.

    >>> _figure("back_after_s", 5.1), _figure("no_answer", 2)
    ('back after 5.1 s', 'no answer 2')
    """
    words = name.split("_")
    unit = [words.pop()] if words[-1] in ("s", "us") else []
    return " ".join([*words, f"{value:g}", *unit])


def _print(reports: list[DrillResult]) -> None:
    table = Table("drill", "", "seconds", "steps", "measured", title="drills")
    for report in reports:
        verdict = "PASS" if report.passed else "[red]FAIL[/red]"
        figures = ", ".join(_figure(name, value) for name, value in report.measured.items())
        table.add_row(report.drill, verdict, f"{report.seconds:.1f}", str(len(report.steps)), figures)
    Console().print(table)
