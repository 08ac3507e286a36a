"""Nobody is locked out, a login for voting has no roles, and power that is taken away is gone at once."""

import asyncio

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from tests.support.api.accounts import NEW, begun, organiser, post
from tests.support.town import FRUIT, PASSWORD, Town, refusal
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.core]


async def has_no_power_over(draft: bytes, api: Api) -> None:
    path = f"/api/elections/{b64(draft)}"
    assert await refusal(Organiser(api).draft("Another", [FRUIT])) == "RoleMissing"
    assert await refusal(api.ask("GET", f"{path}/roll")) == "NotOrganiser"
    assert await refusal(api.ask("GET", f"{path}/mail")) == "NotOrganiser"
    for step in ("open", "cancel", "close"):
        assert await refusal(api.ask("POST", f"{path}/{step}", {})) == "NotOrganiser"
    assert await refusal(api.ask("GET", path)) == "UnknownElection"
    assert (await api.ask("GET", "/api/elections?role=organiser")).json()["elections"] == []


async def test_a_role_without_a_password_signs_in_again_by_code(town: Town) -> None:
    account, draft = await organiser(town)
    again = await town.account(account.email)
    assert (await Organiser(again.api).election(draft))["title"] == "A draft"


async def test_a_login_for_voting_needs_no_password_and_has_no_roles_however_it_is_renewed(town: Town) -> None:
    account, draft = await organiser(town, password=True)
    await town.cluster.grant(account.email, "admin")
    phone, store = Account(Api(town.line), account.email, "", town.postbox.code), MemoryStore()
    await phone.sign_in(voting=True)
    await phone.refresh()
    assert phone.roles == (await phone.me())["roles"] == []
    await has_no_power_over(draft, phone.api)
    assert await refusal(phone.api.ask("GET", "/api/_diag/node")) == "RoleMissing"
    fresh = {"refresh_token": phone.refresh_token}
    assert await refusal(phone.api.ask("POST", "/api/auth/erase", fresh)) == "LoginNotFresh"
    voter = Voter(phone, town.log(0, store), store, quick_ballot_key)
    assert await town.vote(voter, await town.opened([voter]))


@pytest.mark.parametrize("password", [False, True])
async def test_a_login_for_voting_has_no_seat_on_a_committee(town: Town, password: bool) -> None:
    account, draft = await organiser(town, password=password)
    phone = Account(Api(town.line), account.email, "", town.postbox.code)
    await phone.sign_in(voting=True)
    await has_no_power_over(draft, phone.api)
    assert await refusal(phone.api.ask("GET", "/api/api-keys")) == "RoleMissing"
    assert await refusal(phone.api.ask("POST", "/api/hand-over", {"email": "bo@example.org"})) == "RoleMissing"

    election = await town.open_for(["bo@example.org"], scheme="open")
    path, chair = f"/api/elections/{b64(election)}", town.organiser_account.api
    await chair.ask("POST", f"{path}/committee", {"email": account.email, "seat": "observer"})
    await town.counted(election)
    await town.organiser.write_remarks(election, {"text": "For the committee"}, version=0)
    await town.caught_up()
    for login, seat in ((account, "observer"), (phone, None)):
        assert (await Organiser(login.api).election(election))["seat"] == seat
        assert ("For the committee" in str(await Organiser(login.api).minutes(election))) == bool(seat)
    assert await refusal(Organiser(phone.api).named_votes(election)) == "NotOnRoll"
    assert (await phone.api.ask("GET", "/api/elections?role=organiser")).json()["elections"] == []


async def test_a_voter_without_a_password_erases_herself_with_a_fresh_login_for_voting(town: Town) -> None:
    phone = Account(Api(town.line), "leaving-voter@example.org", "", town.postbox.code)
    await phone.sign_in(voting=True)
    assert (await phone.api.ask("POST", "/api/auth/erase", {"refresh_token": phone.refresh_token})).status == 204


async def test_a_repeated_request_does_not_turn_a_login_for_voting_into_a_full_one(town: Town) -> None:
    account, _ = await organiser(town, password=True)
    entry = await begun(town, "code", account.email)
    first = await town.ask("POST", "/api/auth/otp/verify", None, entry | {"voting": True}, Idempotency_Key="one")
    assert first.json["voting"]
    assert (await post(town, 0, "otp/verify", entry, Idempotency_Key="one")).json["refusal"] == "IdempotencyKeyReused"


async def test_who_tried_too_many_passwords_gets_in_with_a_new_one_and_ends_the_other_logins(town: Town) -> None:
    account, draft = await organiser(town, password=True)
    entry = await begun(town, "code", account.email)
    tries = [(await post(town, 0, "otp/verify", entry | {"password": "forgotten"})).status for _ in range(11)]
    assert tries == [401] * 10 + [429]
    await Account(Api(town.line), account.email, PASSWORD, town.postbox.code).reset_password(NEW)
    assert (await post(town, 0, "otp/verify", entry | {"password": NEW})).json["user"]["roles"] == ["organiser"]
    assert await refusal(Organiser(account.api).cancel(draft)) == "InvalidToken"


@pytest.mark.parametrize("zero", [0x660, 0x6F0, 0x966, 0xFF10], ids=["Arabic", "Persian", "Devanagari", "wide"])
async def test_a_code_may_be_typed_in_any_digits(town: Town, zero: int) -> None:
    entry = await begun(town, "code", f"digits{zero}@example.org")
    typed = "".join(chr(zero + int(digit)) for digit in entry["code"])
    assert (await post(town, 0, "otp/verify", entry | {"code": typed})).status == 200


async def test_an_organiser_whose_role_was_taken_away_has_no_power_until_it_is_given_again(town: Town) -> None:
    admin, (account, draft) = await town.admin(), await organiser(town)
    path = f"/api/users/{b64(account.id)}/roles"
    await admin.api.ask("DELETE", f"{path}/organiser")
    await has_no_power_over(draft, account.api)
    await admin.api.ask("POST", path, {"role": "organiser"})
    assert (await Organiser(account.api).cancel(draft))["status"] == "cancelled"


async def test_the_token_of_an_admin_who_was_erased_or_has_signed_out_opens_nothing(town: Town) -> None:
    erased, left, other = await town.admin(), await town.admin(), await town.account()
    await left.api.ask("POST", f"/api/users/{b64(erased.id)}/erase", {})
    await left.logout()
    for account in (erased, left):
        granted = await town.ask("POST", f"/api/users/{b64(other.id)}/roles", account, {"role": "admin"})
        assert (granted.status, (await town.ask("GET", "/api/elections", account)).status) == (401, 401)


async def test_an_admin_gives_a_role_to_an_address_that_has_no_account_yet(town: Town) -> None:
    admin, address = await town.admin(), f"secretary{next(town.numbers)}@example.org"
    given = {"email": address.title(), "role": "organiser"}
    assert (await town.ask("POST", "/api/roles", town.organiser_account, given)).status == 403
    assert await refusal(admin.api.ask("POST", "/api/roles", given | {"role": "king"})) == "UnknownRole"
    assert await refusal(admin.api.ask("POST", "/api/roles", given | {"email": "nobody"})) == "BadAddress"
    await admin.api.ask("POST", "/api/roles", given)
    holders = (await admin.api.ask("GET", "/api/roles")).json()["users"]
    assert [one["roles"] for one in holders if one["email"] == address] == [["organiser"]]
    assert (await town.account(address)).roles == ["organiser"]


async def test_the_command_sets_a_forgotten_password(town: Town, monkeypatch: pytest.MonkeyPatch) -> None:
    account = await town.account(password=True)
    monkeypatch.setattr("ballot.people.prompts.ask_code", town.postbox.code)
    words = ["password", "--node", town.line.urls[0], "--email", account.email, "--password-file", "-"]
    done = await asyncio.to_thread(CliRunner().invoke, main, words, NEW)
    assert done.exit_code == 0, done.output
    await Account(account.api, account.email, NEW, town.postbox.code).login()


async def test_a_login_needs_the_right_password(town: Town) -> None:
    account = await town.account(password=True)
    answer = await post(town, 0, "login", {"email": account.email, "password": NEW})
    assert (answer.status, answer.json.get("refusal")) == (401, "WrongCredentials")
    await account.login()
