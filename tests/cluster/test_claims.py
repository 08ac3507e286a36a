"""After the close: claims of unused credentials over real HTTP, and a node whose own count differs."""

import asyncio

import msgspec
import pytest

from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from tests.support.api.votes import outcome
from tests.support.town import Town, refusal
from tests.support.waiting import PATIENCE_S, POLL_S

pytestmark = pytest.mark.cluster


async def test_unused_credentials_are_claimed_also_after_the_count_and_cast_ones_never(town: Town) -> None:
    cast, unsent, idle, silent = voters = [await town.voter() for _ in range(4)]
    election = await town.opened(voters)
    await town.vote(cast, election)
    await town.ready_to_cast(unsent, election)
    for voter in (idle, silent):
        await voter.ask_credential(election)
    assert await refusal(idle.claim_unused(election)) == "NotClosed"
    await town.organiser.close(election.id)
    await town.caught_up()
    closed = await town.organiser.election(election.id)
    assert closed["claims_s"] == 7 * 86_400 and closed["claims_until"] is not None
    assert await outcome(town, unsent.ballot(election), 1) == "ElectionClosed"
    first = await idle.claim_unused(election)
    assert await idle.claim_unused(election) == first, "the same claim, again"
    await town.organiser.wait_for(election.id, ["tallied"], PATIENCE_S)
    assert await unsent.claim_unused(election) > first
    forget_receipt(cast, election)
    assert await refusal(cast.claim_unused(election)) == "AlreadyCast"
    numbers = (await town.organiser.results(election.id))["accounting"]
    assert (numbers["issued"], numbers["cast"], numbers["published"], numbers["unused"]) == (4, 1, 1, 2)
    assert (numbers["silent"], numbers["silent_votes"], numbers["margins"]) == (1, 1, [1])
    assert "only claims expose that" in numbers["caveat"]
    report = await town.audit()
    assert report.passed, report.findings
    (found,) = [one for one in report.elections if one.eid == election.eid.hex()]
    assert (found.accounting.unused, found.accounting.silent) == (2, 1)
    assert (found.by_seed, found.by_keys) == (1, 0)


def forget_receipt(voter: Voter, election: TrustedElection) -> None:
    """A voter who lies, or whose program lost what it was told."""
    secrets = voter.secrets(election)
    assert secrets is not None
    voter.keep(msgspec.structs.replace(secrets, receipt=b""))


async def test_a_cast_and_a_claim_of_one_credential_race_to_the_close_and_one_of_them_stands(town: Town) -> None:
    """Casts at every node, the close and the claims go out together; nobody is ever both on the board and unused."""
    voters = [await town.voter() for _ in range(6)]
    election = await town.opened(voters)
    for voter in voters:
        await town.ready_to_cast(voter, election)

    async def both(voter: Voter, node: int) -> tuple[str, str]:
        cast = asyncio.ensure_future(outcome(town, voter.ballot(election), node % 3))
        claims = ["NotClosed"]
        while claims[-1] == "NotClosed":
            await asyncio.sleep(POLL_S)
            claims.append(await refusal(voter.claim_unused(election)))
        return await cast, claims[-1]

    racing = [asyncio.ensure_future(both(voter, node)) for node, voter in enumerate(voters)]
    await asyncio.sleep(POLL_S)
    await town.organiser.close(election.id)
    outcomes = await asyncio.gather(*racing)
    assert set(outcomes) <= {("recorded", "AlreadyCast"), ("ElectionClosed", "")}, outcomes
    await town.organiser.wait_for(election.id, ["tallied"], PATIENCE_S)
    for voter, (cast, _) in zip(voters, outcomes, strict=True):
        assert await refusal(voter.claim_unused(election)) == ("AlreadyCast" if cast == "recorded" else "")
    numbers = (await town.organiser.results(election.id))["accounting"]
    assert numbers["published"] + numbers["unused"] == numbers["issued"] == 6
