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
from . import voter_work
from .prompts import NotRecorded, explain, tell
from .results import result_text
from .voter_session import VoterSession

BEHIND_S = 30.0
"""So long a node may take to know a verdict that another one has told."""


async def leave(at: VoterSession, meeting: bytes) -> dict[str, Any]:
    title = (await at.view(meeting))["title"]
    return {"left": title, "entry": await Attendee(at.voter, meeting).leave()}


async def attend(at: VoterSession, meeting: bytes, *, waits: bool) -> dict[str, Any]:
    title = (await at.view(meeting))["title"]
    member = Attendee(at.voter, meeting)
    done = {"present": title, "entry": await member.arrive()}

    async def renew() -> None:
        await at.view(meeting)
        member.voter.account.api.bearer = at.voter.account.api.bearer

    if waits:
        tell(f"{title}: you are present. Leave this running: each vote is shown when it opens.")
        async with aclosing(member.follow(renew)) as following:
            async for news in following:
                await (_vote(at, news) if isinstance(news, OpenVote) else _tell_verdict(at, news))
    return done


async def _vote(at: VoterSession, vote: OpenVote) -> None:
    """The member's own ballot, and one for each proxy."""
    at.voter.account.api.index = max(at.voter.account.api.index, vote.opened_at)
    await _cast(at, vote)
    for member in list(at.held):
        with at.as_proxy_for(member):
            await _cast(at, vote)


async def _cast(at: VoterSession, vote: OpenVote) -> None:
    """What goes wrong with one ballot does not end the meeting."""
    try:
        tell(f"recorded: entry {(await voter_work.cast(at, vote.id, (), 0, yes=False))['recorded']}")
    except (NotReady, NotRecorded, Refused) as error:
        tell(f"{vote.definition.title}: {explain(error)}")


async def _tell_verdict(at: VoterSession, verdict: VoteEnded) -> None:
    await at.sign_in()
    reader = Organiser(at.voter.account.api)
    await reader.wait_for(verdict.id, FINISHED, BEHIND_S)
    results = await reader.results(verdict.id)
    if results["tally"]:
        tell(result_text(results))
    elif reason := results.get("annulled"):
        tell(f"{verdict.title}: {worded(catalogue('en'), *annulment(reason))}")
    else:
        tell(f"{verdict.title}: cancelled")
