"""Accounts over real HTTP on three nodes: sessions end when they must, guessing is bounded, nobody is locked out."""

import asyncio
import time
from typing import Any

import aiohttp
import pyotp
import pytest

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.http.deps import LIMITS
from ballot.ledger.format.base64url import b64
from tests.support.api.accounts import NEW, begun, post
from tests.support.api.second_step import set_up_app
from tests.support.town import PASSWORD, Town, refusal

pytestmark = pytest.mark.cluster


def session_of(account: Account) -> dict[str, str]:
    return {"refresh_token": account.refresh_token}


@pytest.mark.parametrize("path", ["otp/verify", "password/reset"])
async def test_a_retry_during_the_first_attempt_is_never_told_that_the_code_has_expired(town: Town, path: str) -> None:
    if path == "otp/verify":
        fields = await begun(town, "register", "impatient@example.org", password=PASSWORD)
    else:
        fields = await begun(town, "password/forgot", (await town.account(password=True)).email) | {"password": NEW}
    answers = await asyncio.gather(*(post(town, node, path, fields, Idempotency_Key="again") for node in (0, 1, 2, 0)))
    assert {answer.status for answer in answers} - {503} == {200}
    assert (await post(town, 1, path, fields, Idempotency_Key="again")).status == 200


async def test_a_changed_password_ends_the_other_sessions_and_keeps_ones_own(town: Town) -> None:
    account = await town.account(password=True)
    other = session_of(account)
    await account.login()
    entry = await begun(town, "login", account.email, password=PASSWORD)
    guessing = Account(account.api, account.email, "not the password", town.postbox.code)
    assert await refusal(guessing.change_password(NEW)) == "WrongCredentials"
    await account.change_password(NEW)
    await account.refresh()
    assert (await post(town, 1, "refresh", other)).status == 401
    # Whoever got as far as the code with the old password has nothing for it.
    assert await refusal(account.api.ask("POST", "/api/auth/otp/verify", entry)) == "CodeExpired"
    await account.login()


async def test_a_mailed_code_alone_makes_the_account_of_a_new_address_and_finds_it_again(town: Town) -> None:
    first = await post(town, 0, "otp/verify", await begun(town, "code", "New@Example.org"))
    await town.all_applied()
    again = await post(town, 2, "otp/verify", await begun(town, "code", "new@example.org", 1))
    assert (first.status, again.status) == (200, 200)
    assert first.json["user"] == again.json["user"]
    # It has no password, so none opens it, until one is set with another code.
    account = Account(Api(town.line, 0), "new@example.org", PASSWORD, town.postbox.code)
    assert await refusal(account.login()) == "WrongCredentials"
    await account.reset_password(PASSWORD)
    await account.login()


async def test_who_has_a_role_gives_the_password_with_the_code(town: Town) -> None:
    account = await town.account(password=True)
    assert (await post(town, 0, "otp/verify", await begun(town, "code", account.email))).status == 200
    await town.cluster.grant(account.email, "organiser")
    entry = await begun(town, "code", account.email)
    tries: list[dict[str, str]] = [{}, {"password": "not the password"}, {"password": PASSWORD}]
    answers = [await post(town, 0, "otp/verify", entry | more) for more in tries]
    assert [one.json.get("refusal") for one in answers] == ["PasswordNeeded", "WrongCredentials", None]


# -- guessing


async def test_whoever_owns_the_mailbox_gets_in_while_strangers_guess(town: Town) -> None:
    """A voter at a new device, whose own address is used up by a stranger's guesses. A reset ends every session."""
    account = await town.account(password=True)
    for n in range(6):
        await post(town, n % 3, "login", {"email": account.email, "password": "guess"})
    assert (await post(town, 0, "login", {"email": account.email, "password": PASSWORD})).status == 429
    fresh = Account(Api(town.line), account.email, PASSWORD, town.postbox.code)
    await fresh.reset_password(NEW)
    await fresh.login()
    assert (await post(town, 1, "refresh", session_of(account))).status == 401


async def test_a_flood_from_one_address_is_not_mailed_and_keeps_nobody_on_a_roll_out(town: Town) -> None:
    member, url = f"member{next(town.numbers)}@example.org", f"{town.line.urls[0]}/api/auth"
    await town.open_for([member])
    limit = LIMITS["client"].count
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(local_addr=("127.0.0.7", 0))) as hall:

        async def ask(path: str, **fields: str) -> Any:
            async with hall.post(f"{url}/{path}", json=fields) as answer:
                return await answer.json()

        flood = [await ask("code", email=f"flooded{number}@example.org") for number in range(limit + 3)]
        asked = await ask("code", email=member)
        assert ["only_members" in one for one in flood] == [False] * limit + [True] * 3
        assert asked.keys() == flood[-1].keys(), "nobody learns who is on a roll"
        entered = await ask("otp/verify", challenge=asked["challenge"], code=await town.postbox.code(member))
    assert entered["user"]["email"] == member
    await town.postbox.code(f"flooded{limit - 1}@example.org")
    assert not town.letters(to=f"flooded{limit}@example.org")


# -- nothing to learn


async def test_no_answer_tells_whether_an_address_has_an_account(town: Town) -> None:
    async def alike(one: str, two: str) -> None:
        for path, more in (("otp/send", {}), ("otp/verify", {"code": "000000"})):
            told = [await post(town, 1, path, {"challenge": challenge, **more}) for challenge in (one, two)]
            assert len({(one.status, one.json.get("refusal")) for one in told}) == 1, path

    known = (await town.account(password=True)).email
    unknown = f"person{next(town.numbers)}@example.org"
    asked: list[tuple[str, dict[str, str]]] = [
        ("register", {"password": NEW}),
        ("login", {"password": "not it at all"}),
        ("password/forgot", {}),
    ]
    for path, more in asked:
        one = await post(town, 0, path, {"email": known, **more})
        two = await post(town, 0, path, {"email": unknown, **more})
        assert one.status == two.status and one.json.keys() == two.json.keys(), path
        assert one.json.get("detail") == two.json.get("detail")
        if one.status == 202:
            await alike(one.json["challenge"], two.json["challenge"])


# -- credentials


async def test_a_stolen_access_token_gets_no_credential(town: Town) -> None:
    voter, other = await town.voter(), await town.voter()
    election = await town.opened([voter])
    account, own = voter.account, voter.account.refresh_token
    for shown in ("", "made up", other.account.refresh_token):
        account.refresh_token = shown
        assert await refusal(voter.ask_credential(election)) == "InvalidToken"
    account.refresh_token = own
    await account.refresh()
    account.refresh_token = own  # Another tab has just renewed it.
    await voter.ask_credential(election)


# -- roles


async def test_a_role_that_was_taken_away_counts_no_more_and_can_be_given_again(town: Town) -> None:
    admin, other = await town.admin(), await town.account()
    path = f"/api/users/{b64(other.id)}/roles"
    assert await refusal(admin.api.ask("POST", path, {"role": "king"})) == "UnknownRole"
    assert await refusal(admin.api.ask("DELETE", f"{path}/trustee")) == "RoleNotHeld"
    await admin.api.ask("POST", path, {"role": "trustee"})
    for method, place, body in (("DELETE", f"{path}/trustee", None), ("POST", path, {"role": "organiser"})):
        assert await refusal(other.api.ask(method, place, body)) == "RoleMissing"
    await admin.api.ask("DELETE", f"{path}/trustee")
    await admin.api.ask("DELETE", f"{path}/trustee")
    other.api.index = admin.api.index
    assert (await other.me())["roles"] == []
    await admin.api.ask("POST", path, {"role": "trustee"})
    other.api.index = admin.api.index
    assert (await other.me())["roles"] == ["trustee"]


# -- sessions


async def test_a_user_sees_every_login_and_ends_one_from_another(town: Town) -> None:
    account = await town.account(password=True)
    other = session_of(account)
    await account.login()
    shown = (await account.api.ask("GET", "/api/auth/sessions")).json()["sessions"]
    assert len(shown) == 2 and shown[0]["used_at"] >= shown[1]["used_at"]
    stranger = await town.account()
    await account.api.ask("DELETE", f"/api/auth/sessions/{shown[1]['id']}")
    assert await refusal(stranger.api.ask("DELETE", f"/api/auth/sessions/{shown[0]['id']}")) == "UnknownSession"
    assert (await post(town, 1, "refresh", other)).status == 401
    await account.refresh()
    await account.api.ask("DELETE", "/api/auth/sessions")
    assert await refusal(account.refresh()) == "InvalidToken"


# -- lost answers


async def test_a_code_sent_again_under_its_idempotency_key_is_answered_again_and_no_other_way(town: Town) -> None:
    email = "again@example.org"
    entry = await begun(town, "register", email, 1, password=PASSWORD)
    first, again = [await post(town, node, "otp/verify", entry, Idempotency_Key="one") for node in (1, 2)]
    assert (first.status, again.status) == (200, 200) and first.json["user"] == again.json["user"]
    assert first.json["refresh_token"] != again.json["refresh_token"]
    for headers in ({"Idempotency_Key": "two"}, {}):
        assert (await post(town, 1, "otp/verify", entry, **headers)).json["refusal"] == "CodeExpired"
    entry = await begun(town, "password/forgot", email, 1) | {"password": NEW}
    for node in (1, 2):
        assert (await post(town, node, "password/reset", entry, Idempotency_Key="one")).status == 200
    other = await post(town, 1, "password/reset", entry | {"password": NEW + "!"}, Idempotency_Key="one")
    assert other.json["refusal"] == "IdempotencyKeyReused"


async def test_a_code_of_the_second_step_works_once_on_all_nodes(town):
    owner = await town.account()
    app = await set_up_app(owner)
    await town.caught_up(owner)
    for next_code in (lambda: pyotp.TOTP(app.secret).at(int(time.time()) + 30), lambda: app.recovery_codes[0]):
        phones = [Account(Api(town.line), owner.email, "", town.postbox.code) for _ in range(3)]
        for phone in phones:
            await phone.sign_in(voting=True)
        code = next_code()
        requests = (
            town.ask("GET", "/api/auth/sessions", phones[node], None, node, Second_Step=code) for node in range(3)
        )
        assert sorted(told.status for told in await asyncio.gather(*requests)) == [200, 403, 403]
