"""A member in a meeting: the work of `ballot voter attend` and `leave`."""

from contextlib import aclosing
from typing import Any

from ..client.api import Refused
from ..client.member import Attendee, OpenVote, VoteEnded
from ..client.organiser import Organiser
from ..client.voter import NotReady
from ..reports.catalogue import catalogue
from ..reports.statements import annulment
from ..reports.wording import worded
from ..voting.life_cycle import FINISHED
from .prompts import NotRecorded, explain, tell
from .results import result_text
from .voter_session import VoterSession
from .voter_work import cast

RESULT_PATIENCE_S = 30.0
"""One node announces that a vote has ended. The node that is asked for its result may be this far behind."""


async def leave(session: VoterSession, meeting: bytes) -> dict[str, Any]:
    """Records that the member has left. Returns the fields that the command prints."""
    view = await session.view(meeting)
    entry = await Attendee(session.voter, meeting).leave()
    return {"left": view["title"], "entry": entry}


async def attend(session: VoterSession, meeting: bytes, *, waits: bool) -> dict[str, Any]:
    """Records that the member is present. If she `waits`, she then takes part until the meeting ends.

    Returns the fields that the command prints.
    """
    view = await session.view(meeting)
    attendee = Attendee(session.voter, meeting)
    entry = await attendee.arrive()
    if waits:
        tell(f"{view['title']}: you are present. Leave this running: each vote is shown when it opens.")
        await _take_part(session, attendee)
    return {"present": view["title"], "entry": entry}


async def _take_part(session: VoterSession, attendee: Attendee) -> None:
    """Asks for the member's ballots whenever a vote opens, and prints each result."""

    async def renew_login() -> None:
        await session.view(attendee.meeting)  # This signs in again, and may give the session another `voter`.
        attendee.voter.account.api.bearer = session.voter.account.api.bearer

    async with aclosing(attendee.follow(renew_login)) as events:
        async for event in events:
            match event:
                case OpenVote():
                    await _cast_all_ballots(session, event)
                case VoteEnded():
                    await _print_result(session, event)


async def _cast_all_ballots(session: VoterSession, vote: OpenVote) -> None:
    """Casts the member's own ballot, and then one for each proxy that she holds."""
    api = session.voter.account.api
    api.index = max(api.index, vote.opened_at)  # A node then answers only once it knows of the opening.
    await _cast_ballot(session, vote)
    represented_members = list(session.held)  # Each cast reads the proxies anew.
    for member in represented_members:
        with session.as_proxy_for(member):
            await _cast_ballot(session, vote)


async def _cast_ballot(session: VoterSession, vote: OpenVote) -> None:
    """Asks for the answers, and casts them. It only prints a failure, so that the member stays in the meeting."""
    try:
        receipt = await cast(session, vote.id, votes=(), within=0, yes=False)
    except (NotReady, NotRecorded, Refused) as error:
        tell(f"{vote.definition.title}: {explain(error)}")
    else:
        tell(f"recorded: entry {receipt['recorded']}")


async def _print_result(session: VoterSession, vote: VoteEnded) -> None:
    await session.sign_in()
    client = Organiser(session.voter.account.api)  # Reading a result needs no role.
    await client.wait_for(vote.id, FINISHED, RESULT_PATIENCE_S)
    results = await client.results(vote.id)
    if results["tally"]:
        tell(result_text(results))
    elif reason := results.get("annulled"):
        explanation = worded(catalogue("en"), *annulment(reason))
        tell(f"{vote.title}: {explanation}")
    else:
        tell(f"{vote.title}: cancelled")
