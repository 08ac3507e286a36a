"""Groups and weights with decimals, from the list to the audit."""

from decimal import Decimal

import pytest

from ballot.client.api import Refused
from ballot.lists.members import RollMember
from ballot.people.results import result_text
from ballot.people.weight_classes import warnings
from ballot.voting.definitions.question import Question
from tests.support.town import Town

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ROOF = Question("Roof?", "motion", ["Yes", "No"], 1, {"of": "roll", "quorum": 2, "quorum_by": "weight"})
NORTH = Question("Delegate?", "plurality", ["Ada", "Bo"], 1, {"quorum": "1/2"}, groups=["North"])


@pytest.mark.small_classes
def test_each_question_is_decided_by_the_shares_of_those_entitled(town: Town) -> None:
    async def story() -> None:
        north, south, at = await town.voter(), await town.voter(), town.organiser
        election = await at.draft("Owners", [ROOF, NORTH], late_voters=True)
        await at.upload_roll(election, [RollMember(email=south.account.email, weight=Decimal("2.5"), group="South")])
        with pytest.raises(Refused, match='nobody on the roll is in: "North"'):
            await at.open(election)
        await at.upload_roll(election, [RollMember(email=north.account.email, weight=Decimal("0.125"), group="North")])
        shown = await at.registrars(election)
        assert (shown["weight"], [group["weight"] for group in shown["groups"]]) == (2.625, [0.125, 2.5])
        [warning] = warnings(shown)
        assert "not secret for 2 voters" in warning
        await at.open(election)
        await at.upload_roll(election, [RollMember(number="3", weight=Decimal("0.125"), group="North")])
        with pytest.raises(Refused, match=r'in the group "North" can only be 0\.125'):
            await at.upload_roll(election, [RollMember(number="4", weight=Decimal("2.5"), group="North")])
        await town.caught_up()
        for voter, alike, answers in ((north, 2, [[1], [0]]), (south, 1, [[0], [1]])):
            trusted = await voter.fetch_election(election)
            assert trusted.alike == alike
            await voter.ask_credential(trusted)
            voter.fill_in(trusted, answers)
            await voter.accept(trusted, (await town.cast(voter, trusted)).json())
        assert await town.cast_count(election) == 2  # A receipt does not wait for the tables.
        quorums = (await at.quorum(election))["quorums"]
        assert [(one["roll"], one["needed"], one["reached"]) for one in quorums] == [(2.75, 2, 2.625), (2, 1, 1)]
        await town.counted(election)
        said = result_text(await town.attested(election))
        assert "Carried." in said and "Yes: 2.5 shares (90.9 % of 2.75)" in said and "No: 0.125 shares" in said
        assert "by 0.125 to 0 shares" in said and "Only for North: 1 of 2 took part." in said
        assert not (await town.audit()).findings

    town.run(story())
