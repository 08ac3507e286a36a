"""Those who are elected without a vote: rulings where nothing is opened, and one office each."""

import pytest

from ballot.ledger.format.base64url import unb64
from ballot.people.agenda import status_of
from ballot.people.meeting_cli import _first
from ballot.voting.seating.decision import Ruling
from tests.support.api.hall import motion
from tests.support.api.stored import is_stored
from tests.support.nominating import NAMES, Society
from tests.support.pages.record import vote as vote_on_all
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADA, BO, CY, DI = NAMES
TREASURER, CHAIR = {"title": "Treasurer"}, {"title": "Chair"}
DECLINES, MISTAKE = Ruling(0, "declined", [ADA]), {"number": 1, "reason": "A mistake."}


def holders(decisions):
    return [[seat["name"] for seat in decision["seats"]] for decision in decisions]


async def test_the_only_nominee_declines_although_nothing_was_opened(town):
    society = await Society().begin(town, TREASURER, CHAIR)
    election, rule = unb64(society.id), town.organiser.make_ruling
    await society.nominate(ADA)
    assert await refusal(rule(election, DECLINES, "Too early.")) == "NotCounted"
    await society.confirm()
    for wrong in (Ruling(0, "declined", [BO]), Ruling(1, "declined", [ADA]), Ruling(0, "declined", [ADA], [], True)):
        assert await refusal(rule(election, wrong, "Wrong.")) == "BadRuling"
    results = await rule(election, DECLINES, "She moves abroad.")
    assert holders(own["decision"] for own in results["unopposed"]) == [[], []]
    assert (await society.entry(ADA))["left_office"]
    assert await refusal(rule(election, DECLINES, "Again.")) == "BadRuling"
    assert await refusal(society.enter(BO)) == "NominationsClosed"
    for change in (society.election("PATCH", "", {"title": "Other"}), society.election("DELETE"), society.close_in(1)):
        assert await refusal(change) == "NotADraft"
    await society.nominations("DELETE")
    assert "She moves abroad." in await society.minutes()
    results = await society.election("POST", "/rulings/take-back", MISTAKE)
    assert holders(own["decision"] for own in results["unopposed"]) == [[ADA], []]
    assert (await society.election("POST", "/copy", {}))["unopposed"] == []
    assert (await town.audit()).passed


async def test_in_a_meeting_she_stands_for_another_office_only_after_declining(town):
    society = await Society().begin(town, TREASURER, {"title": "Auditor"}, meeting=True)
    path = f"/api/meetings/{society.id}"
    await society.election("PATCH", "", {"one_office": True})
    await society.nominate(ADA)
    await society.nominate(DI, 1)
    await society.confirm()
    treasurer, auditor = (vote["id"] for vote in (await society.ask("POST", f"{path}/begin", {}))["votes"])
    await society.ask("PUT", f"{path}/attendance/{(await society.entry(ADA))['member']['id']}", {"present": True})
    await society.nominations("DELETE")
    question = {"text": "Chair", "method": "plurality", "options": [ADA, BO], "max_choices": 1}
    chair = unb64((await society.ask("POST", f"{path}/votes", {"questions": [question]}))["id"])
    assert await refusal(town.organiser.open(chair)) == "BadDefinition"
    await town.organiser.make_ruling(unb64(treasurer), DECLINES, "She stands for the chair.")
    await society.election("PATCH", "", {"contact": "office@example.org"})
    await town.organiser.open(chair)
    await town.counted(chair)
    assert await refusal(society.ask("POST", f"/api/elections/{treasurer}/rulings/take-back", MISTAKE)) == "BadRuling"
    contest = {"text": "Clerk", "unopposed": True, "candidates": [{"name": BO}]}
    assert (await society.ask("POST", f"{path}/votes", {"contests": [contest]}))["questions"][0]["options"] == [BO]
    await society.ask("POST", f"{path}/end", {})
    await town.organiser.make_ruling(unb64(auditor), Ruling(0, "resigned", [DI]), "Illness.")
    minutes = await society.minutes()
    assert "She stands for the chair." in minutes and "Illness." in minutes


@pytest.mark.parametrize("rule", ["elected", "yes_no"])
async def test_an_unopposed_nominee_gets_the_later_office_unless_she_wins_the_earlier_one(town, rule):
    positions = CHAIR, TREASURER, {"title": "Auditor"}
    society = await Society().begin(town, *positions, fields={"one_office": True}, unopposed=rule)
    voter, election = await town.voter(), unb64(society.id)
    await town.organiser.upload_roll(election, [voter.account.email])
    for name, position in ((ADA, 0), (BO, 0), (ADA, 1), (BO, 2)):
        await society.nominate(name, position)
    await society.confirm()
    await society.open()
    await vote_on_all(town, voter, election, [[0], [0], [0]])
    await town.counted(election)
    assert holders((await town.organiser.results(election))["decision"]) == [[ADA], [], [BO]]


async def test_nominations_show_who_declined_and_leave_no_edit_when_erased_after_the_opening(town):
    society = await Society().begin(town, TREASURER, CHAIR)
    for name, position in ((ADA, 0), (BO, 0), (CY, 1), (DI, 1)):
        await society.nominate(name, position)
    await society.confirm()
    await society.edit(options=[ADA, "Bob Muller"], about=[{"text": "I can add."}, {"text": "So can I."}])
    await society.edit(1, options=["Cyrus Roy", DI])
    await society.withdraw(BO)
    await society.confirm()
    assert (await society.open())["questions"][0]["options"] == ["Cyrus Roy", DI]
    await town.counted(unb64(society.id))
    assert (await society.entry(ADA))["elected"]
    await town.organiser.make_ruling(unb64(society.id), Ruling(1, "declined", [ADA]), "She moves abroad.")
    entry = await society.entry(ADA)
    assert (entry["elected"], entry["left_office"], (await society.nominations())["elected"]) == (False, True, [])

    assert is_stored(society, "Bob Muller")
    await society.nominations("DELETE", f"/entries/{(await society.entry(BO))['id']}")
    await until(lambda: not any(is_stored(society, text) for text in ("Bob Muller", "So can I.", "I can add.")))


async def test_the_chairs_commands_pass_over_a_position_that_needs_no_vote(town):
    society = await Society().begin(town, TREASURER, meeting=True)
    await society.nominate(ADA)
    await society.confirm()
    chair = town.organiser.chair(unb64(society.id))
    accounts = await chair.add_vote(motion("Accept the accounts?"))
    shown = await chair.begin()
    assert unb64(_first(shown, "draft")["id"]) == accounts
    assert [status_of(vote) for vote in (await chair.end())["votes"]] == ["unopposed", "dropped"]


@pytest.mark.parametrize(
    ("quorum", "came", "represented", "is_missed"),
    [(2, [ADA], [], True), (2, [ADA, BO], [], False), (2, [ADA], [BO], False), (None, [ADA], [], False)],
)
async def test_the_minutes_of_a_meeting_without_votes_say_if_too_few_came(town, quorum, came, represented, is_missed):
    society = await Society().begin(town, TREASURER, meeting=True, fields={"quorum": quorum, "proxies": 1})
    path = f"/api/meetings/{society.id}"
    await society.nominate(ADA)
    await society.confirm()
    ids = {member["name"]: member["id"] for member in (await society.election("GET", "/roll"))["voters"]}
    for name in represented:
        await society.election("POST", "/proxies", {"member": ids[name], "holder": ids[ADA]})
    await society.ask("POST", f"{path}/begin", {})
    for is_present in (True, False):
        for name in came:
            await society.ask("PUT", f"{path}/attendance/{ids[name]}", {"present": is_present})
    await society.ask("POST", f"{path}/end", {})
    minutes = await society.minutes()
    assert ("did not make up a quorum. Members needed for a quorum: 2." in minutes) == is_missed
    assert ("quorum" in minutes) == is_missed


async def test_a_position_that_the_meeting_drops_elects_nobody(town):
    society = await Society().begin(town, TREASURER, meeting=True)
    path = f"/api/meetings/{society.id}"
    await society.nominate(ADA)
    await society.confirm()
    [vote] = (await society.ask("POST", f"{path}/begin", {}))["votes"]
    assert "Unopposed, but not yet declared" in await society.minutes()
    await society.ask("DELETE", f"/api/elections/{vote['id']}")
    await society.ask("POST", f"{path}/end", {})
    assert "Elected unopposed" not in await society.minutes()
