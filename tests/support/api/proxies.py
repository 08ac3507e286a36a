"""Lists members, and lets them agree on proxies."""

from ballot.client.voter import Voter
from ballot.lists.members import RollMember
from tests.support.town import Town


async def listed(town: Town, election: bytes, count: int) -> list[Voter]:
    """Members with the numbers 1, 2, … One more has no address."""
    voters = [await town.voter() for _ in range(count)]
    addresses = [*(voter.account.email for voter in voters), ""]
    members = [RollMember(number=f"{at}", name=f"Member {at}", email=email) for at, email in enumerate(addresses, 1)]
    await town.organiser.upload_roll(election, members)
    await town.caught_up()
    return voters


async def agree(town: Town, election: bytes, member: Voter, holder: Voter, named: str) -> str:
    """The member offers a proxy, and the holder accepts it. Returns the member's id."""
    voter: str = (await member.proxies(election).give(named))["voter"]
    [offer] = (await holder.proxies(election).own())["offers"]
    await holder.proxies(election).accept(offer["id"])
    await town.caught_up(holder.account)
    return voter
