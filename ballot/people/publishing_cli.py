"""`ballot organiser publish`: lets anybody read an election, or takes that back."""

from typing import Any

import click

from ..client.organiser import Organiser
from ..ledger.format.base64url import b64
from ..voting.drafts.draft import Audience
from .organising import organising, reach_options
from .prompts import ElectionCommand, confirm, election_argument, run, tell, yes_option

WHAT_BECOMES_PUBLIC = (
    "Its texts, contact address, public attachments, ballots and result become public, and nobody can recall a copy. "
    "So do those of its meeting, of its other rounds, and of a vote that it corrects."
)


@click.command(cls=ElectionCommand, short_help="Let anybody read an election, or take that back.")
@election_argument
@click.option("--listed", is_flag=True, help="Also list it on the server's front page.")
@click.option("--undo", is_flag=True, help="Show it only to its own people again.")
@yes_option
@reach_options
def publish(election: bytes, listed: bool, undo: bool, yes: bool, **options: Any) -> None:
    """Let anybody who has the link read ELECTION, without signing in. Its organisers and admins can, at any time.

    Until then only its voters, committee, tellers and trustees, and admins, can read it.
    """
    if listed and undo:
        raise click.UsageError("give either --listed or --undo")
    audience: Audience = "signed-in" if undo else "listed" if listed else "everyone"

    async def work(organiser: Organiser) -> dict[str, Any]:
        if not undo:
            tell(WHAT_BECOMES_PUBLIC)
            confirm(yes, "Publish it?")
        await organiser.change_audience(election, audience)
        return {"election": b64(election), "audience": audience}

    run(organising, work, options)
