"""`ballot organiser list`: the elections that somebody runs."""

from typing import Any

import click

from ..client.organiser import Organiser
from ..voting.life_cycle import Status
from .organising import organising, reach_options
from .prompts import run

FIELDS = ("id", "title", "status", "opens_at", "closes_at", "roll_size", "cast", "on_paper", "meeting", "seat")


@click.command("list", short_help="List your elections.")
@click.option("--status", type=click.Choice([status.value for status in Status]), help="Only those in this state.")
@reach_options
def list_(status: str | None, **options: Any) -> None:
    """List the elections that you organise or observe, newest first."""

    async def work(at: Organiser) -> dict[str, Any]:
        return {"elections": [{name: found[name] for name in FIELDS} async for found in at.elections(status)]}

    run(organising, work, options, _table)


def _table(found: dict[str, Any]) -> str:
    return "\n".join(map(_line, found["elections"])) or "no elections"


def _line(election: dict[str, Any]) -> str:
    turnout = f"{election['cast'] + election['on_paper']} of {election['roll_size']} voted"
    return f"{election['id']}  {election['status']:9}  {turnout}  {' '.join(election['title'].split())}"
