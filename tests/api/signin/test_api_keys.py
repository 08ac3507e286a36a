"""Scripts act with API keys: within their scope, until they end, and under their own name."""

import asyncio
import json
from datetime import UTC, datetime

import pytest
from redis.asyncio import Redis

from ballot.client.committee import Committee
from ballot.client.organiser import Organiser
from ballot.http.app import OPERATIONS
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.cryptography.ed25519 import SigningKey
from ballot.voting.definitions.question import Question
from tests.support.api.accounts import create, organiser, script
from tests.support.mail import text_of
from tests.support.shell import QuickShell
from tests.support.town import FRUIT, refusal
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

QUESTION = {"text": "Who?", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}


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


async def test_a_key_never_votes_online_holds_a_key_administers_or_makes_keys(town):
    owner, draft = await organiser(town)
    await town.cluster.grant(owner.email, "admin")
    api = script(town, await create(owner))
    forbidden = [route for route in OPERATIONS if route.who in ("user", "admin") or "api-keys" in route.path]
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
    assert not [route.path for route in OPERATIONS if route.takes_api_key and "AddressTaken" in route.refusals]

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
    assert (await script(town, created).ask("GET", f"/api/elections/{b64(draft)}/key-need")).status == 200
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


async def test_an_expired_key_reads_nothing(town):
    owner, draft = await organiser(town)
    created = await create(owner, "read", days=10 / 86_400)
    reader = script(town, created)
    await asyncio.sleep((datetime.fromisoformat(created["expires_at"]) - datetime.now(UTC)).total_seconds() + 0.1)
    assert await refusal(reader.ask("GET", f"/api/elections/{b64(draft)}/roll")) == "ApiKeyEnded"


async def test_a_nightly_job_runs_the_commands_with_a_key(town, tmp_path, monkeypatch):
    owner, earlier = await organiser(town)
    (tmp_path / "key").write_text((key := (await create(owner, "limited"))["key"]) + "\n")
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
    members.write_text("member0@example\nnew@example.org\n")
    done = await job.json("roll", election, str(members), "--replace", "--yes")
    assert (done["unread"], done["removed"]) == (1, 0)
    members.write_text("memb@example\nnew@example.org\n")
    _, complaint = await job.run("roll", election, str(members), "--replace", "--yes", "--max-removals", "4", status=1)
    assert "refused lines" in complaint and (await Organiser(owner.api).election(unb64(election)))["roll_size"] == 2

    await job.run("open", election, "--yes", "--no-mail")
    assert "--timeout needs --wait" in (await job.run("results", election, "--timeout", "9", status=2))[1]
    await job.run("results", election, "--wait", "--timeout", "0", status=1)
    await job.run("close", election, "--yes")
    assert (await job.json("results", election, "--wait", "--timeout", str(int(PATIENCE_S))))["status"] == "tallied"
    assert "Nightly list" in (await job.run("acts", election))[0]
    assert key not in "".join(path.read_text() for path in (tmp_path / "job").iterdir())


@pytest.mark.small_classes
async def test_a_limited_key_changes_the_roll_only_until_the_opening(town):
    owner, _ = await organiser(town)
    api = script(town, await create(owner, "limited"))
    job = Organiser(api)
    election = await job.draft("By a script", [FRUIT], late_voters=True, paper=True, proxies=1)
    path = f"/api/elections/{b64(election)}"
    voters = [{"email": owner.email, "weight": 2}, {"email": "bo@example.org"}]
    await api.ask("POST", f"{path}/roll", {"voters": voters})
    await job.open(election)
    await job.mail(election, "invitation")
    voter = (await anext(job.voters(election)))["id"]
    for method, step, body in [
        ("POST", "roll", {"voters": [{"email": "late@example.org"}]}),
        ("POST", "roll/changes", {"add": [{"email": "late@example.org"}]}),
        ("PATCH", f"roll/{voter}", {"email": "other@example.org"}),
        ("DELETE", f"roll/{voter}", None),
        *(("POST", step, {}) for step in ("paper/voters", "proxies", "reissue", "copy", "back-to-draft")),
    ]:
        assert await refusal(api.ask(method, f"{path}/{step}", body)) == "OutOfScope", step
    await Organiser(script(town, await create(owner))).upload_roll(election, ["late@example.org"])
    assert (await job.close(election))["roll_size"] == 3
    assert (await town.audit()).passed


async def test_a_limited_key_reaches_no_roll_through_a_meeting_or_a_replacement_and_no_codes(town):
    owner, draft = await organiser(town)
    api = script(town, await create(owner, "limited"))
    person, job = Organiser(owner.api), Organiser(api)
    codes = {"way": "both", "organiser_key": SigningKey(bytes(32)).public.hex()}
    assert await refusal(job.draft("With codes", [FRUIT], **codes)) == "OutOfScope"
    assert await refusal(job.amend(draft, codes)) == "OutOfScope"
    coded = b64(await person.draft("With codes", [FRUIT], **codes))
    voters = [{"email": "bo@example.org", "key": b64(SigningKey(b"v" * 32).public)}]
    assert await refusal(api.ask("POST", f"/api/elections/{coded}/roll", {"voters": voters})) == "OutOfScope"
    await person.upload_roll(draft, [owner.email])
    await person.open(draft)
    replacement = (await owner.api.ask("POST", f"/api/elections/{b64(draft)}/reissue", {"send": False})).json()["id"]
    for election in (unb64(replacement), (await person.call_meeting("AGM")).meeting):
        assert await refusal(job.upload_roll(election, ["late@example.org"])) == "OutOfScope"


async def test_a_limited_key_opens_a_further_round_with_the_roll_that_it_has(town):
    voters = [await town.voter() for _ in range(2)]
    question = Question("Chair?", "plurality", ["Ada", "Bo"], 1, {"needs": ">1/2"})
    first = await town.open_for([voter.account.email for voter in voters], [question])
    for option, voter in enumerate(voters):
        await town.vote(voter, await voter.fetch_election(first), [option])
    await town.counted(first)
    job = Organiser(script(town, await create(town.organiser_account, "limited", "Rounds")))
    assert (await job.ballot_file(first, form="blt")).startswith(b"2 1")
    assert (await job.remarks(first))["version"] == 0
    assert await refusal(job.second_round(first)) == "OutOfScope"
    second = unb64((await town.organiser.second_round(first))["id"])
    assert await refusal(job.upload_roll(second, ["outsider@example.org"])) == "OutOfScope"
    assert (await job.open(second))["roll_size"] == 2


async def test_an_election_is_reissued_without_an_idempotency_key(town):
    election = await town.open_for(["ada@example.org"])
    answer = await town.ask("POST", f"/api/elections/{b64(election)}/reissue", town.organiser_account, {})
    assert (answer.status, answer.json.get("status")) == (201, "open")
    assert (await town.organiser.election(election))["replaced_by"] == answer.json["id"]


async def test_a_new_key_is_announced_and_ends_with_a_password_reset(town):
    (owner, draft), (other, own_draft) = await organiser(town, password=True), await organiser(town)
    created = [await create(owner, scope, f"Job to {scope}") for scope in ("read", "manage")]
    kept = await create(other)

    def was_mailed(*names):
        texts = map(text_of, town.letters(to=owner.email))
        return any(all(name in text for name in names) for text in texts)

    await until(lambda: was_mailed("Job to read") and was_mailed("Job to manage"))
    assert not was_mailed(created[0]["key"])
    await owner.reset_password("nine loud otters swim upstream")
    for key in created:
        assert await refusal(Organiser(script(town, key)).election(draft)) == "ApiKeyEnded"
    assert (await Organiser(script(town, kept)).election(own_draft))["status"] == "draft"
    await until(lambda: was_mailed("password was changed", "Job to read", "Job to manage"))


async def test_a_login_that_redis_has_lost_creates_no_key(town):
    owner, _ = await organiser(town)
    user = unb64((await owner.api.ask("GET", "/api/auth/me")).json()["id"])
    async with Redis.from_url(town.cluster.redis.url) as redis:
        assert await redis.delete(f"sessions:{user.hex()}")
    assert await refusal(create(owner)) == "InvalidToken"


async def test_a_key_lasts_at_most_ten_years(town):
    owner, _ = await organiser(town)
    body = {"name": "For ever", "scope": "read", "expires_at": "9999-12-31T23:59:59-12:00"}
    created = (await owner.api.ask("POST", "/api/api-keys", body)).json()
    [listed] = (await owner.api.ask("GET", "/api/api-keys")).json()["keys"]
    assert listed["expires_at"] == created["expires_at"]
    assert (datetime.fromisoformat(listed["expires_at"]) - datetime.now(UTC)).days // 365 == 10
