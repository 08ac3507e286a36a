"""Opening and closing at their times, by whichever node leads then, exactly once."""

import asyncio
from datetime import datetime, timedelta

import pytest

from ballot.client.api import Refused
from ballot.ledger.format.entry import Entry
from tests.support.town import FRUIT, Town
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.core, pytest.mark.failover, pytest.mark.own_town]

ENDED = ("closed", "published", "tallied")


async def test_elections_open_and_close_at_their_times_once_though_the_leader_is_killed_just_then(town: Town) -> None:
    """One election opens at the moment at which another closes."""
    voter = await town.voter()
    opening, closing = [await town.draft([voter]) for _ in range(2)]
    earlier = town.deadline()
    due = earlier + timedelta(minutes=10)
    for election, opens, closes in ((closing, earlier, due), (opening, due, due + timedelta(days=1))):
        await town.organiser.amend(election, {"opens_at": opens.isoformat(), "closes_at": closes.isoformat()})
        assert (await town.organiser.open(election))["status"] == "scheduled"
    await town.advance_clock(earlier)
    await town.organiser.wait_for(closing, ["open"], PATIENCE_S)
    await town.caught_up()
    early = await voter.fetch_election(opening)
    with pytest.raises(Refused, match="ElectionNotOpen"):
        await voter.ask_credential(early)
    await killed_at(town, due)
    await town.organiser.wait_for(opening, ["open"], PATIENCE_S)
    await town.settled()
    assert (await town.organiser.election(closing))["status"] in ENDED
    await town.ready_to_cast(voter, early)
    times = {("ElectionStarted", closing): earlier, ("ElectionClosed", closing): due, ("ElectionStarted", opening): due}
    check_log(await town.entries(), times)


@pytest.mark.extended
async def test_a_held_withdrawal_outlives_its_leader_and_takes_effect_at_the_deadline(town: Town) -> None:
    voters = [await town.voter() for _ in range(6)]
    election = await town.draft(voters)
    due = town.deadline()
    await town.organiser.amend(election, {"closes_at": due.isoformat()})
    await town.organiser.open(election)
    await town.caught_up()
    await town.vote(voters[0], await voters[0].fetch_election(election), (0,))
    await town.organiser.hold_withdrawal(election, 0, FRUIT.options[0])
    await killed_at(town, due)
    assert (await town.organiser.wait_for(election, ["tallied"], PATIENCE_S))["withdrawn"] == [[0]]
    [decision] = (await town.organiser.results(election))["decision"]
    assert FRUIT.options[0] not in [seat["name"] for seat in decision["seats"]]


async def killed_at(town: Town, due: datetime) -> None:
    """kill -9 of the leader just when something is due; it comes back at once."""
    victim = town.cluster.nodes[await town.leader() - 1]
    await town.advance_clock(due)
    victim.kill_ledger()
    victim.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)


def check_log(entries: list[Entry], times: dict[tuple[str, bytes], datetime]) -> None:
    """Each of these starts and ends is in the log once, not before its time, and not by a person."""
    kinds, elections = zip(*times, strict=True)
    found = [entry for entry in entries if entry.kind in kinds and entry.fields["election"] in elections]
    assert sorted((entry.kind, entry.fields["election"]) for entry in found) == sorted(times)
    for entry in found:
        assert entry.time_us >= int(times[entry.kind, entry.fields["election"]].timestamp() * 1_000_000)
        assert not entry.fields.get("by")
