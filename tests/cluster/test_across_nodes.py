"""Requests that go to different nodes: repeats, reading what was written, and changes at the same moment."""

import asyncio

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.api.streams import stream
from tests.support.api.votes import QUESTION
from tests.support.town import Town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


async def test_what_is_sent_twice_under_one_key_happens_once_and_something_else_is_refused(town: Town) -> None:
    organiser, election = town.organiser_account, await town.draft([])
    await town.organiser.upload_roll(election, ["mailed@example.org"])
    own, draft = f"/api/elections/{b64(election)}", {"title": "Once", "questions": [QUESTION]}
    invited = {"email": "y@example.org", "name": "Y"}
    for method, path, body, other in (
        ("POST", "/api/elections", draft, {**draft, "title": "Twice"}),
        ("POST", f"{own}/mail", {"kind": "invitation"}, {"kind": "reminder"}),
        ("POST", f"{own}/trustees/invite", invited, {"email": "z@example.org", "name": "Z"}),
        ("PATCH", own, {"title": "New"}, {"title": "Newer"}),
    ):
        headers = {"Idempotency_Key": "a key of my own", "Ledger_Index": str(organiser.api.index)}
        told = [
            await town.ask(method, path, organiser, one, node, **headers)
            for node, one in enumerate((body, body, other))
        ]
        assert told[0].status == told[1].status < 300 and told[0].json.get("id") == told[1].json.get("id"), path
        assert (told[2].status, told[2].json["refusal"]) == (422, "IdempotencyKeyReused"), path
    assert [one["email"] for one in (await town.organiser.trustees(election))["invited"]] == ["y@example.org"]
    assert (await town.organiser.election(election))["title"] == "New"


async def test_whoever_shows_a_ledger_index_reads_what_they_wrote_at_any_node(town: Town) -> None:
    organiser = town.organiser_account
    for number in range(6):
        draft = {"title": f"Draft {number}", "questions": [QUESTION]}
        written = await town.ask("POST", "/api/elections", organiser, body=draft, node=number % 3)
        index, path = written.headers["Ledger-Index"], f"/api/elections/{written.json['id']}"
        read = await town.ask("GET", path, organiser, node=(number + 1) % 3, Ledger_Index=index)
        assert read.json["title"] == f"Draft {number}"
        assert int(read.headers["Ledger-Index"]) >= int(index)


async def test_an_election_that_has_not_changed_is_not_sent_again(town: Town) -> None:
    organiser = town.organiser_account
    path = f"/api/elections/{b64(await town.draft([]))}"
    tag = (await town.ask("GET", path, organiser)).headers["ETag"]
    same = await town.ask("GET", path, organiser, node=2, If_None_Match=tag, Ledger_Index=str(organiser.api.index))
    assert (same.status, same.body, same.headers["ETag"]) == (304, b"", tag)
    await town.ask("PATCH", path, organiser, body={"title": "Changed"})
    changed = await town.ask("GET", path, organiser, If_None_Match=tag)
    assert changed.status == 200 and changed.headers["ETag"] != tag


async def test_changes_of_different_fields_at_the_same_moment_are_all_kept(town: Town) -> None:
    election, names = await town.draft([]), ("title", "description", "organised_by", "contact")
    path = f"/api/elections/{b64(election)}"
    await town.caught_up()
    sent = [town.ask("PATCH", path, town.organiser_account, {name: "New"}, at % 3) for at, name in enumerate(names)]
    assert {answer.status for answer in await asyncio.gather(*sent)} == {200}
    shown = (await town.ask("GET", f"{path}?consistency=linearizable", town.organiser_account)).json
    assert [shown[name] for name in names] == ["New"] * 4


async def test_the_cluster_s_state_and_its_locks_are_for_admins(town: Town) -> None:
    admin, voter = await town.admin(), await town.account()
    for path in ("/api/_diag/events", "/api/_diag/locks"):
        refused = await town.ask("GET", path, voter)
        assert (refused.status, refused.json["refusal"]) == (403, "RoleMissing")
    async for name, state in stream(town, "/api/_diag/events", admin):
        assert name == "cluster" and state["voters"] == [1, 2, 3]
        if state["leader"] in (1, 2, 3):
            break

    async def no_lock_is_held() -> bool:
        locks = (await town.ask("GET", "/api/_diag/locks", admin)).json
        return bool(0 < locks.pop("filled") < 1 and locks == {"enabled": True, "failing": False, "held": []})

    await until(no_lock_is_held)
