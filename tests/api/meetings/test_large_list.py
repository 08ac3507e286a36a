"""With a large list, a vote's voters are recorded in parts before its opening."""

import asyncio
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from ballot.client.api import Refused
from ballot.http.actions import roll_call
from ballot.http.plumbing import problems
from ballot.http.services import Services
from ballot.ledger.format.base64url import unb64
from ballot.voting import commands as c
from tests.support.holders import Assembly, Owner
from tests.support.meetings import motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def gathered(town):
    """Five of six members are present, in the order of their ids."""
    owners = [Owner(f"Owner {number}") for number in range(6)]
    assembly = await Assembly.planned(town, owners[0], owners[1:])
    owners.sort(key=lambda owner: unb64(owner.id))
    await assembly.chair.begin()
    for owner in owners[:5]:
        await assembly.arrive(owner)
    return assembly, await assembly.chair.add_vote({"questions": [motion("Shall we?")]}), owners


@contextmanager
def large_list(before_command=None, threshold=5):
    """Yields the sizes of the parts. `before_command` is called with their number, and may raise."""
    parts = []
    record = Services.record
    loop = asyncio.get_running_loop()  # The server has its own.

    async def watched(services, command, *args, **options):
        if before_command and isinstance(command, c.CallRoll | c.OpenMeetingVote):
            await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(before_command(len(parts)), loop))
        if isinstance(command, c.CallRoll):
            parts.append(len(command.entitled) + len(command.absent))
        return await record(services, command, *args, **options)

    with patch.multiple(roll_call, LARGE_LIST=threshold, LARGE_LIST_PART=2), patch.object(Services, "record", watched):
        yield parts


async def voters(assembly, vote):
    return {voter["id"] async for voter in assembly.organiser.voters(vote) if voter["weight"]}


@pytest.mark.parametrize(("threshold", "sizes"), [(5, [2, 2, 1]), (6, [])])
async def test_only_a_large_list_sends_its_voters_ahead(town, threshold, sizes):
    assembly, vote, owners = await gathered(town)
    with large_list(threshold=threshold) as parts:
        await assembly.open(vote)
    assert (parts, await voters(assembly, vote)) == (sizes, {owner.id for owner in owners[:5]})


@pytest.mark.parametrize("recorded", [1, 3])
async def test_after_an_interruption_the_vote_opens_for_those_who_are_present_then(town, recorded):
    assembly, vote, owners = await gathered(town)

    async def fail(parts):
        if parts == recorded:
            raise problems.Refused("DraftChanged", "a fault")

    with large_list(fail), pytest.raises(Refused):
        await assembly.open(vote)
    await assembly.chair.mark(unb64(owners[0].id), present=False)
    await assembly.arrive(owners[5])
    with large_list():
        await assembly.open(vote)
    assert await voters(assembly, vote) == {owner.id for owner in owners[1:]}


async def test_a_member_who_is_corrected_after_an_interruption_has_one_vote(town):
    assembly, vote, owners = await gathered(town)

    async def fail(parts):
        if parts:
            raise problems.Refused("DraftChanged", "a fault")

    with large_list(fail), pytest.raises(Refused):
        await assembly.open(vote)
    await assembly.ask("PATCH", f"/elections/{assembly.id}/roll/{owners[0].id}", {"name": "Ada King"})
    with large_list():
        await assembly.open(vote)
    assert len(await voters(assembly, vote)) == 5


async def test_coming_and_going_between_the_parts_does_not_hinder_the_opening(town):
    assembly, vote, owners = await gathered(town)

    async def change_places(parts):
        if parts == 1:
            await assembly.chair.mark(unb64(owners[4].id), present=False)
            await assembly.arrive(owners[5])

    with large_list(change_places):
        await assembly.open(vote)
    assert await voters(assembly, vote) == {owner.id for owner in owners[:5]}
