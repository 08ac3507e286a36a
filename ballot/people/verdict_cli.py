"""The commands of `ballot organiser` that watch a quorum, and make one election of another."""

from datetime import datetime
from typing import Any

import click

from ..client.organiser import Organiser
from ..voting.counting.words import amount
from .last_check import obstacles
from .organising import organising, reach_options
from .prompts import ElectionCommand, election_argument, run, tell
from .times import placed, typed_time

title_option = click.option("--title", help="The title of the new draft, if it is another.")


@click.command(cls=ElectionCommand, short_help="Show how many must still take part.")
@election_argument
@reach_options
def quorum(election: bytes, **options: Any) -> None:
    """Show how many must still take part in ELECTION, for each question with a quorum."""

    async def work(at: Organiser) -> dict[str, Any]:
        questions, found = (await at.election(election))["questions"], await at.quorum(election)
        return {"quorums": [one | {"text": questions[one["question"]]["text"]} for one in found["quorums"]]}

    run(organising, work, options, _quorum_text)


def _quorum_text(found: dict[str, Any]) -> str:
    return "\n".join(map(_quorum_line, found["quorums"])) or "No question has a quorum."


def _quorum_line(one: dict[str, Any]) -> str:
    if not one["roll"]:
        return f"{one['text']} Quorum: nobody who may answer is on the roll yet"
    missing = amount(one["missing"], "voters" if one["by"] == "heads" else "votes")
    state = f"{missing} still needed" if one["missing"] else "reached"
    state += f", but the roll has only {one['roll']}" if one["needed"] > one["roll"] else ""
    return f"{one['text']} Quorum: {state} ({one['reached']} of {one['needed']})"


@click.command(cls=ElectionCommand, short_help="Make a new draft like an earlier election.")
@election_argument
@title_option
@click.option("--no-voters", is_flag=True, help="Begin with an empty roll.")
@reach_options
def copy(election: bytes, title: str | None, no_voters: bool, **options: Any) -> None:
    """Make a new draft like ELECTION, with its voters, and invite its trustees again.

    Prints the id of the copy. Dates that have passed are left out: `deadline` gives it a new one.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        return await _made(at, await at.copy(election, voters=not no_voters, **_given(title=title)))

    run(organising, work, options)


@click.command("second-round", cls=ElectionCommand, short_help="Draft a second round for the open seats.")
@election_argument
@title_option
@click.option("--best", type=click.IntRange(2), help="So many candidates go on. Default: two for each open seat.")
@click.option("--closes", type=typed_time, metavar="TIME", help="Its deadline, like 2027-06-18T18:00.")
@reach_options
def second_round(election: bytes, title: str | None, best: int | None, closes: datetime | None, **options: Any) -> None:
    """Draft a second round for the seats that ELECTION left open, for want of a majority or after a tie.

    It has the same voters, and the trustees are invited again. Prints its id: `open` starts it.
    """

    async def work(at: Organiser) -> dict[str, Any]:
        closes_at = closes and placed(closes, await at.election(election)).isoformat()
        draft = await at.second_round(election, **_given(title=title, best=best, closes_at=closes_at))
        candidates = "; ".join(", ".join(one["options"]) for one in draft["questions"])
        return await _made(at, draft) | {"candidates": candidates}

    run(organising, work, options)


def _given(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


async def _made(at: Organiser, draft: dict[str, Any]) -> dict[str, Any]:
    for obstacle in await obstacles(at, draft):
        tell(f"warning: {obstacle}")
    people = {"roll": draft["roll_size"], "trustees_invited": len(draft["trustees"])}
    return {"election": draft["id"], "title": draft["title"], **people}


COMMANDS = (quorum, copy, second_round)
