"""At an amendment, a member's answer to its motion is advice for her holder."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.holders import Assembly, Owner
from tests.support.meetings import motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


@pytest.mark.parametrize("depth", [1, 2], ids=["to the motion", "to an amendment"])
async def test_members_are_grouped_by_their_answers_to_the_motion_unless_they_answered_the_amendment(town, depth):
    members = ada, bo, cy, di, ed = [Owner(name) for name in ("Ada", "Bo", "Cy", "Di", "Ed")]
    assembly = await Assembly.begun(town, Owner("Margaret"), members)
    vote = await assembly.chair.add_vote({"questions": [motion("That the levy be £900")]})
    levy = (await assembly.motions(vote))[0]
    for number in range(depth):
        vote = await assembly.chair.add_vote({"questions": [motion(f"Amendment {number}")], "amends": b64(vote)})
    amendment = (await assembly.motions(vote))[0]
    for member, answer in ((ada, "no"), (bo, "yes"), (cy, "no")):
        await assembly.direct(member, [(levy, answer)])
    await assembly.direct(di, [(levy, "no"), (amendment, "yes")])
    await assembly.open(vote)
    phone = await assembly.phone(vote)
    assert {member: answers for member, answers in phone["filled"].items() if answers != [None]} == {di.id: [[0]]}
    groups = [
        ([answer["answer"] for answer in group["given"]], {member["id"] for member in group["members"]})
        for group in phone["left"]
    ]
    assert groups == [(["yes"], {bo.id}), (["no"], {ada.id, cy.id}), ([], {ed.id})]
