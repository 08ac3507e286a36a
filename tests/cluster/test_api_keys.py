"""Scripts act with API keys: within their scope, until they end, and under their own name."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from ballot.client.api import Api
from ballot.client.committee import Committee
from ballot.client.organiser import Organiser
from ballot.http.app import create_app
from ballot.ledger.format.base64url import b64, unb64
from tests.cluster.test_commands import QuickShell
from tests.cluster.test_powers import organiser
from tests.support.services import StubLedger, make_deps
from tests.support.town import FRUIT, refusal
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.one_node]

QUESTION = {"text": "Who?", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}


async def create(owner, scope="manage", name="Nightly list", days=30):
    body = {"name": name, "scope": scope, "expires_at": (datetime.now(UTC) + timedelta(days=days)).isoformat()}
    return (await owner.api.ask("POST", "/api/api-keys", body)).json()


def script(town, created):
    api = Api(town.line)
    api.bearer = created["key"]
    return api


async def test_a_key_manages_an_election_and_who_did_what_names_it(town):
    owner, _ = await organiser(town)
    created = await create(owner)
    at = Organiser(script(town, created))
    election = await at.draft("By a script", [FRUIT])
    await at.upload_roll(election, [owner.email])
    await Organiser(owner.api).amend(election, {"title": "By hand"})
    await at.open(election)
    await at.close(election)
    acts = (await Committee(owner.api, election).acts())["acts"]
    assert {act["by"]["email"] for act in acts} == {owner.email}
    assert [(act["kind"], act["api_key"]) for act in acts] == [
        ("ElectionDrafted", "Nightly list"),
        ("VotersAdded", "Nightly list"),
        ("ElectionAmended", None),
        ("ElectionOpened", "Nightly list"),
        ("ElectionClosed", "Nightly list"),
    ]
    assert (await town.audit()).passed
    secret = unb64(created["key"].removeprefix("ballot_"))[16:]
    assert not any(secret in entry.public for entry in await town.entries())
    assert created["key"] not in (await owner.api.ask("GET", "/api/api-keys")).body.decode()


async def test_who_did_what_names_the_key_that_corrected_an_election_and_sent_it_again(town):
    owner, draft = await organiser(town)
    api = script(town, await create(owner))
    await Organiser(api).upload_roll(draft, [owner.email])
    await Organiser(api).open(draft)
    corrected = (await api.ask("POST", f"/api/elections/{b64(draft)}/reissue", {"title": "Corrected"})).json()
    acts = (await Committee(api, unb64(corrected["id"])).acts())["acts"]
    assert "ElectionReissued" in [act["kind"] for act in acts]
    assert {act["api_key"] for act in acts} == {"Nightly list"}


async def test_a_key_never_votes_holds_a_key_administers_or_makes_keys(town):
    owner, draft = await organiser(town)
    await town.cluster.grant(owner.email, "admin")
    api = script(town, await create(owner))
    operations = create_app(make_deps(StubLedger())).described
    forbidden = [route for route in operations if route.who in ("user", "admin") or "api-keys" in route.path]
    forbidden = [route for route in forbidden if not (route.method == "get" and route.by_api_key)]
    assert len(forbidden) > 40
    for route in forbidden:
        path = "/".join(b64(draft) if part.startswith("{") else part for part in route.path.split("/"))
        assert await refusal(api.ask(route.method.upper(), path)) in ("OutOfScope", "BadParameter", "NotAcceptable"), (
            path
        )
    assert await refusal(Organiser(api).amend(await town.draft([]), {"title": "Mine"})) == "NotOrganiser"


async def test_a_key_gives_nobody_access_that_would_outlast_it(town, tmp_path, monkeypatch):
    owner, draft = await organiser(town)
    friend, created = await town.account(), await create(owner)
    meeting = b64((await Organiser(owner.api).call_meeting("AGM")).meeting)
    requests = {
        f"/api/elections/{b64(draft)}/committee": {"seat": "organiser"},
        f"/api/elections/{b64(draft)}/trustees/invite": {"name": "Tess"},
        f"/api/meetings/{meeting}/tellers": {},
        "/api/hand-over": {},
    }
    for path, body in requests.items():
        assert await refusal(script(town, created).ask("POST", path, body | {"email": friend.email})) == "OutOfScope"
    operations = create_app(make_deps(StubLedger())).described
    assert not [route.path for route in operations if route.takes_api_key and "AddressTaken" in route.refusals]

    monkeypatch.setenv("BALLOT_API_KEY", created["key"])
    job = QuickShell(town, tmp_path, owner.email, "organiser", "--login", str(tmp_path / "job"))
    file, tess = tmp_path / "election.json", {"name": "Tess", "email": friend.email}
    file.write_text(json.dumps({"title": "May", "questions": [QUESTION], "trustees": [tess]}))
    once = "draft", str(file), "--idempotency-key", "May", "--node", town.cluster.nodes[0].url
    _, complaint = await job.run(*once, status=1)
    election = (await job.json("list"))["elections"][0]["id"]
    assert election in complaint and "cannot invite trustees" in complaint
    await Organiser(owner.api).invite_trustee(unb64(election), **tess)
    assert (await job.json(*once))["election"] == election


async def test_a_hand_over_ends_the_keys_of_who_leaves_and_not_those_of_her_successor(town):
    (leaving, draft), (successor, _) = await organiser(town), await organiser(town)
    ended, kept = [Organiser(script(town, await create(owner))) for owner in (leaving, successor)]
    await leaving.api.ask("POST", "/api/hand-over", {"email": successor.email})
    assert await refusal(ended.election(draft)) == "ApiKeyEnded"
    assert (await kept.amend(draft, {"title": "Mine now"}))["title"] == "Mine now"


async def test_a_key_that_reads_changes_nothing_and_a_wrong_one_reads_nothing(town):
    owner, draft = await organiser(town)
    created = await create(owner, "read")
    reader = Organiser(script(town, created))
    assert (await reader.election(draft))["status"] == "draft"
    assert await refusal(reader.upload_roll(draft, ["ada@example.org"])) == "OutOfScope"
    for wrong in (created["key"][:-4] + "AAAA", created["key"][:-1], "ballot_" + "A" * 64):
        assert await refusal(Organiser(script(town, {"key": wrong})).election(draft)) == "InvalidToken"
    assert [await refusal(create(owner, **bad)) for bad in ({"name": " "}, {"days": -1})] == ["BadApiKey"] * 2


async def test_a_key_ends_when_it_is_revoked_and_with_the_role_for_good(town):
    (owner, draft), admin = await organiser(town), await town.admin()
    revoked, kept = await create(owner), await create(owner, name="Kept")
    assert await refusal(town.organiser_account.api.ask("DELETE", f"/api/api-keys/{kept['id']}")) == "UnknownApiKey"
    await owner.api.ask("DELETE", f"/api/api-keys/{revoked['id']}")
    assert [key["name"] for key in (await owner.api.ask("GET", "/api/api-keys")).json()["keys"]] == ["Kept"]
    assert await refusal(Organiser(script(town, revoked)).election(draft)) == "ApiKeyEnded"
    await admin.api.ask("DELETE", f"/api/users/{b64(owner.id)}/roles/organiser")
    await admin.api.ask("POST", f"/api/users/{b64(owner.id)}/roles", {"role": "organiser"})
    assert await refusal(Organiser(script(town, kept)).election(draft)) == "ApiKeyEnded"


async def test_a_nightly_job_runs_the_commands_with_a_key(town, tmp_path, monkeypatch):
    owner, earlier = await organiser(town)
    (tmp_path / "key").write_text((key := (await create(owner))["key"]) + "\n")
    job = QuickShell(town, tmp_path, owner.email, "organiser", "--login", str(tmp_path / "job"))
    file, members = tmp_path / "election.json", tmp_path / "members.csv"
    file.write_text(json.dumps({"title": "May", "questions": [QUESTION]}))

    once = "draft", str(file), "--idempotency-key", "März 2030"
    first = await job.json(*once, "--node", town.cluster.nodes[0].url, "--api-key-file", str(tmp_path / "key"))
    for mistake in ("hunter2", f"{key[:30]}\n{key[30:]}"):
        monkeypatch.setenv("BALLOT_API_KEY", mistake)
        assert "BALLOT_API_KEY is not an API key" in (await job.run("list", status=1))[1]
    monkeypatch.setenv("BALLOT_API_KEY", key)
    election = (await job.json(*once))["election"]
    assert election == first["election"]
    assert [found["id"] for found in (await job.json("list"))["elections"]] == [election, b64(earlier)]

    members.write_text("".join(f"member{number}@example.org\n" for number in range(5)))
    await job.run("roll", election, str(members))
    members.write_text("member0@example.org\nnew@example.org\n")
    _, complaint = await job.run("roll", election, str(members), "--replace", "--yes", "--max-removals", "3", status=1)
    assert "4 voters" in complaint and "Nothing was changed" in complaint
    assert (await job.json("roll", election, str(members), "--replace", "--yes", "--max-removals", "4"))["roll"] == 2

    await job.run("open", election, "--yes", "--no-mail")
    assert "--timeout needs --wait" in (await job.run("results", election, "--timeout", "9", status=2))[1]
    await job.run("results", election, "--wait", "--timeout", "0", status=1)
    await job.run("close", election, "--yes")
    assert (await job.json("results", election, "--wait", "--timeout", str(int(PATIENCE_S))))["status"] == "tallied"
    assert "Nightly list" in (await job.run("acts", election))[0]
    assert key not in "".join(path.read_text() for path in (tmp_path / "job").iterdir())
