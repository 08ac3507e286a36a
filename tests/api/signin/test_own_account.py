"""People set a password and end their other logins, and an admin ends anybody's."""

import pytest

from tests.support.api.accounts import NEW, begun, create, organiser, post, script
from tests.support.api.second_step import take_login
from tests.support.town import PASSWORD, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CHANGE = "/api/auth/password/change"
END_OTHERS = "/api/auth/sessions/end-others"


async def test_a_first_password_needs_a_new_login_and_keeps_the_keys(town, monkeypatch):
    owner, _ = await organiser(town)
    laptop = await town.account(owner.email)
    key = script(town, await create(owner))
    body = {"new_password": NEW, "refresh_token": owner.refresh_token}
    assert await refusal(owner.api.ask("POST", CHANGE, {"new_password": NEW})) == "WrongCredentials"
    with monkeypatch.context() as patch:
        patch.setattr("ballot.http.actions.accounts.FRESH_S", 0)
        assert await refusal(owner.api.ask("POST", CHANGE, body)) == "LoginNotFresh"
    take_login(owner, (await owner.api.ask("POST", CHANGE, body)).json())
    assert (await owner.api.ask("GET", "/api/auth/security")).json()["has_password"]
    assert await refusal(laptop.me()) == "InvalidToken"
    assert await refusal(key.ask("GET", "/api/auth/me")) == ""
    again = {"new_password": PASSWORD, "refresh_token": owner.refresh_token}
    assert await refusal(owner.api.ask("POST", CHANGE, again)) == "WrongCredentials"


async def test_a_login_for_voting_sets_no_first_password_and_ends_no_other_logins(town):
    owner, _ = await organiser(town)
    await owner.sign_in(voting=True)
    body = {"new_password": NEW, "refresh_token": owner.refresh_token}
    assert await refusal(owner.api.ask("POST", CHANGE, body)) == "OnlyForVoting"
    assert await refusal(owner.api.ask("POST", END_OTHERS, {"revoke_api_keys": True})) == "OnlyForVoting"


async def test_a_new_password_is_not_the_address_and_its_refusal_keeps_the_code(town):
    olga = await town.account("olga.lindqvist@harbour-rowing.example", password=True)
    assert await refusal(olga.change_password(olga.email)) == "WeakPassword"
    proof = await begun(town, "password/forgot", olga.email)
    assert (await post(town, 0, "password/reset", proof | {"password": olga.email})).json["refusal"] == "WeakPassword"
    assert (await post(town, 0, "password/reset", proof | {"password": NEW})).status == 200


@pytest.mark.parametrize("revokes_keys", [False, True])
async def test_signing_out_elsewhere_spares_this_login_and_does_not_make_it_new(town, revokes_keys):
    owner, _ = await organiser(town)
    laptop = await town.account(owner.email)
    key = script(town, await create(laptop, name="Of the thief"))
    before = (await owner.api.ask("GET", "/api/auth/sessions")).json()["sessions"]
    answer = (await owner.api.ask("POST", END_OTHERS, {} if revokes_keys else {"revoke_api_keys": False})).json()
    assert answer == {"revoked_api_keys": ["Of the thief"] * revokes_keys}
    after = (await owner.api.ask("GET", "/api/auth/sessions")).json()["sessions"]
    assert len(before) == 2 and after == [login for login in before if login["is_current"]]
    assert [await refusal(laptop.me()), await refusal(laptop.refresh())] == ["InvalidToken"] * 2
    assert await refusal(key.ask("GET", "/api/auth/me")) == ("ApiKeyEnded" if revokes_keys else "")
    await owner.refresh()


async def test_an_ended_login_without_a_role_cannot_end_the_others(town):
    member = await town.account()
    laptop = await town.account(member.email)
    await member.api.ask("POST", END_OTHERS, {})
    assert await refusal(laptop.api.ask("POST", END_OTHERS, {})) == "InvalidToken"
    await member.refresh()


async def test_only_an_admin_ends_another_persons_logins(town):
    admin = await town.admin()
    owner, _ = await organiser(town)
    key = script(town, await create(owner))
    body = {"email": owner.email.upper()}
    assert await refusal(town.organiser_account.api.ask("POST", "/api/users/sign-out", body)) == "RoleMissing"
    assert await refusal(admin.api.ask("POST", "/api/users/sign-out", {"email": "nobody@example.org"})) == "UnknownUser"
    assert (await admin.api.ask("POST", "/api/users/sign-out", body)).json() == {"revoked_api_keys": ["Nightly list"]}
    assert [await refusal(owner.me()), await refusal(key.ask("GET", "/api/auth/me"))] == ["InvalidToken", "ApiKeyEnded"]
    await owner.sign_in()
    assert owner.roles == ["organiser"]
