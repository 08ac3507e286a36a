"""What a draft may be: as long as people write, unfinished for a while, and never over before it begins."""

from typing import Any

import pytest

from ballot.client.api import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.definition import MAX_TEXT, About
from ballot.voting.definitions.question import Question
from tests.support.town import FRUIT, Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def with_statements(count: int) -> Question:
    names = [f"Кандидат {number}" for number in range(count)]
    return Question("Хто?", "plurality", names, 1, about=[About("ї" * MAX_TEXT, "")] * count)


async def test_two_hundred_statements_in_ukrainian_are_voted_on_and_a_refusal_names_the_limit(town: Town) -> None:
    with pytest.raises(Refused, match=r"may have 1000000 bytes, and these have 1\d{6}"):
        await town.organiser.draft("Too long", [with_statements(200), with_statements(60)])
    voter = await town.voter()
    election = await town.organiser.draft("Long", [with_statements(200)])
    await town.organiser.upload_roll(election, [voter.account.email])
    await town.organiser.open(election)
    await town.caught_up()
    await town.vote(voter, await voter.fetch_election(election))
    await town.caught_up()
    assert (await town.organiser.cancel(election))["cast"] == 1


async def test_a_closing_time_in_the_past_is_refused_when_it_is_given(town: Town) -> None:
    past = {"closes_at": "2020-06-18T18:00:00Z"}
    with pytest.raises(Refused, match=r"2020-06-18 .* is in the past"):
        await town.organiser.draft("Late", [FRUIT], **past)
    assert await refusal(town.organiser.amend(await town.draft([]), past)) == "BadDefinition"


async def test_an_unfinished_draft_is_kept_and_does_not_open(town: Town) -> None:
    ask, fields = town.organiser_account.api.ask, {"title": "Begun", "questions": [], "k": 2}
    assert await refusal(ask("POST", "/api/elections", fields)) == "BadDefinition"
    election = unb64((await ask("POST", "/api/elections?unfinished=1", fields)).json()["id"])
    assert (await town.organiser.amend(election, {"title": "Still begun"}))["k"] == 2
    await town.organiser.upload_roll(election, ["ada@example.org"])
    with pytest.raises(Refused, match="1 to 50 questions, not 0"):
        await town.organiser.open(election)


def motion(text: str, **rules: Any) -> dict[str, Any]:
    return {"text": text, "method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": rules}


async def test_a_change_or_an_opening_from_an_old_version_is_refused(town: Town) -> None:
    election = await town.open_for(["ada@example.org"])
    assert await refusal(town.organiser.amend(election, {"title": "Late", "version": 0})) == "NotADraft"
    election = unb64((await town.organiser.copy(election))["id"])
    read = (await town.organiser.election(election))["version"]
    path, change = f"/api/elections/{b64(election)}", {"title": "First", "version": read}
    for _ in range(2):  # The first answer may have been lost.
        saved = await town.ask("PATCH", path, town.organiser_account, change, Idempotency_Key="first")
        assert (saved.status, saved.json["version"]) == (200, read + 1)
    for version in (read, read + 2):
        assert await refusal(town.organiser.amend(election, {"title": "Second", "version": version})) == "DraftChanged"
        assert await refusal(town.organiser.open(election, version=version)) == "DraftChanged"
    assert (await town.organiser.open(election, version=read + 1))["title"] == "First"


async def test_quorum_and_agenda_of_a_meeting_are_not_changed_from_an_old_version(town: Town) -> None:
    chair = await town.organiser.call_meeting("Spring", quorum="25%")
    first, second, third = [await chair.add_vote({"questions": [motion(text, quorum=">50 %")]}) for text in "ABC"]
    read, path, ask = await chair.show(), f"/api/meetings/{b64(chair.meeting)}", town.organiser_account.api.ask
    assert (read["quorum"], read["votes"][0]["questions"][0]["rules"]) == ("1/4", {"quorum": ">1/2"})
    for _ in range(2):
        await ask("PUT", f"{path}/quorum", {"quorum": 10, "version": read["quorum_version"]})
        await ask("PUT", f"{path}/agenda", {"votes": [b64(third)], "version": read["agenda_version"]})
    stale = {"quorum": 20, "version": read["quorum_version"]}
    assert await refusal(ask("PUT", f"{path}/quorum", stale)) == "DraftChanged"
    stale = {"votes": [b64(second)], "version": read["agenda_version"]}
    assert await refusal(ask("PUT", f"{path}/agenda", stale)) == "DraftChanged"
    now = await chair.show()
    assert (now["quorum"], [unb64(vote["id"]) for vote in now["votes"]]) == (10, [third, first, second])
    await ask("PUT", f"{path}/agenda", stale | {"version": now["agenda_version"]})

    await ask("DELETE", f"/api/elections/{b64(chair.meeting)}")
    assert {vote["status"] for vote in (await chair.show())["votes"]} == {"cancelled"}


async def test_only_a_draft_is_deleted(town: Town) -> None:
    ask, draft, opened = town.organiser_account.api.ask, await town.draft([]), await town.open_for(["a@example.org"])
    for _ in range(2):
        await ask("DELETE", f"/api/elections/{b64(draft)}")
    assert (await town.organiser.election(draft))["status"] == "cancelled"
    assert await refusal(ask("DELETE", f"/api/elections/{b64(opened)}")) == "NotADraft"
    assert (await town.organiser.election(opened))["status"] == "open"


async def test_a_draft_with_an_unknown_field_is_told_the_known_ones(town: Town) -> None:
    body = {"title": "Lunch", "startTime": "2030-01-01T10:00:00Z"}
    answer = await town.ask("POST", "/api/elections", town.organiser_account, body)
    assert answer.json["refusal"] == "MalformedBody"
    assert "`startTime`" in answer.json["detail"] and "`opens_at`" in answer.json["detail"]
