"""How a result tells of somebody who has left office."""

import json

import pytest

from tests.support.drafting import Committee, contest

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_a_resignation_is_stated_once_and_a_seat_off_the_ballot_is_called_so(town):
    rules = {"seats": 3, "seat_names": ["Chair", "Deputy", "Clerk"]}
    board = contest("Board", "Ines", "Jan", method="approval", rules=rules, if_unopposed="elected")
    vote = await (await Committee.of(town)).opened(contests=[board])
    await vote.count({"Ines": 7, "Jan": 3})
    await vote.post("/rulings", question=0, kind="resigned", candidates=["Jan"], reason="Moved.", new_vote=True)
    further = await vote.make("/second-round", nominated=[{"question": 0, "name": name} for name in ("Kai", "Uma")])
    await further.open()
    await further.count({"Kai": 6, "Uma": 1})
    text = " ".join(statement["text"] for subject in (await vote.results())["statements"] for statement in subject)
    minutes = json.dumps(await vote.get("/minutes?language=en"))
    assert (text.count("Jan resigned."), text.count("Moved.")) == (1, 1)
    assert minutes.count("Jan resigned.") == 2  # In the list of decisions, and as the ruling below.
    for wording in (text, minutes):
        assert "were not on the ballot" in wording and "not enough candidates" not in wording
