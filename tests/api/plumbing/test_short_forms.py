"""Short answers leave out what pages do not show, and agree with the full ones in the rest."""

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import About, Question
from tests.support.api.hall import called, motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LONG = " ".join(["Whereas"] * 100)


async def test_a_brief_list_has_no_long_texts(town):
    question = Question("Chair", "plurality", ["Ada", "Bo"], 1, about=[About(LONG[:399])] * 2, full_text=LONG)
    await town.open_for(["ada@example.org"], [question], description=LONG)
    ask, path = town.organiser_account.api.ask, "/api/elections?role=organiser&limit=1"
    [full], [brief] = [(await ask("GET", path + query)).json()["elections"] for query in ("", "&brief=1")]
    assert {name for name in full if full[name] != brief[name]} == {"questions", "definition", "description"}
    assert "Whereas" not in str(brief) and brief["questions"][0]["options"] == ["Ada", "Bo"]


async def test_a_desk_gets_the_current_votes_in_full_and_a_phone_only_titles(town):
    chair, [member] = await called(town, 1, scheme="open")
    votes = [await chair.add_vote(motion(f"Motion {number}") | {"description": LONG}) for number in range(3)]
    await chair.begin()
    await member.arrive()
    for vote in votes[:2]:
        await town.organiser.open(vote)
        await town.counted(vote)
    ask, path = town.organiser_account.api.ask, f"/api/meetings/{b64(chair.meeting)}"
    full, brief, titles = [(await ask("GET", path + query)).json() for query in ("", "?votes=brief", "?votes=titles")]
    assert brief["votes"] == [full["votes"][0] | {"definition": None, "description": ""}, *full["votes"][1:]]
    assert [item["text"] for item in brief["agenda"]["items"]] == ["", LONG, LONG]
    assert titles["opened_votes"] == [
        {name: vote[name] for name in ("id", "title", "scheme")} for vote in full["votes"][:2]
    ]
    assert "Whereas" not in str(titles) and titles["votes"] == [] and len(titles["agenda"]["items"]) == 3


async def test_a_tick_is_answered_with_the_ticks_since_a_version(town):
    election = await town.open_for([f"paper{number}@example.org" for number in range(3)], paper=True)
    ask, path = town.organiser_account.api.ask, f"/api/elections/{b64(election)}"
    ada, bo, cy = [voter["id"] for voter in (await ask("GET", f"{path}/roll")).json()["voters"]]

    async def tick(voter, since, **body):
        answer = (await ask("POST", f"{path}/paper/voters?since={since}", {"voters": [voter], **body})).json()
        return answer["version"], {ticked["id"] for ticked in answer["voters"]}, answer["ticked"]

    first, *_ = await tick(ada, 0)
    assert (await tick(bo, first))[1:] == ({bo}, 2)
    assert (await tick(cy, first))[1:] == ({bo, cy}, 3)
    assert (await tick(ada, first, undo=True))[1:] == ({bo, cy}, 2)


async def test_the_size_of_the_export_is_known_before_the_download(town):
    ask = town.organiser_account.api.ask
    for _ in range(2):
        await town.open_for(["ada@example.org"])
        before = await town.export()
        size = (await ask("GET", "/api/ledger/export/size")).json()["bytes"]
        assert 0.98 * len(before) < size < 1.02 * len(await town.export())
