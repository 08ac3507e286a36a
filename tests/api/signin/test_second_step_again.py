"""A browser found five minutes after its last code gives no lasting access, and nobody is locked out."""

import asyncio
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
from redis.asyncio import Redis

from ballot import Ballot
from ballot.client.account import Account
from ballot.client.api import Api
from ballot.http.app import OPERATIONS
from ballot.http.plumbing.lasting import LASTING_CHANGES
from ballot.http.plumbing.parse import Input
from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.accounts import NEW, begun, create, organiser, post
from tests.support.api.second_step import PATH, App, Clock, address_of, set_up_app, take_login
from tests.support.mail import text_of
from tests.support.town import PASSWORD, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

EVERYDAY_ROUTES = set(Path(__file__).with_name("everyday_routes.txt").read_text().split())
CODES = f"{PATH}/pending/recovery-codes"
CONFIRM = f"{PATH}/pending/confirm"


@pytest.fixture
def clock(monkeypatch):
    return Clock(monkeypatch)


async def protected(town, clock):
    """Returns an admin and organiser who has turned her second step on in a browser, and her app."""
    owner = await town.account()
    for role in ("organiser", "admin"):
        await town.cluster.grant(owner.email, role)
    return owner, await set_up_app(owner, clock)


async def browser(town, owner, code):
    """Signs in anew with this code of the second step, and has no other."""
    api = Api(town.line, ask_second_step=lambda _: asyncio.sleep(0, code))
    account = Account(api, owner.email, PASSWORD, town.postbox.code)
    await account.sign_in()
    api.ask_second_step = None
    return account


async def call(account, path, fields=None):
    return (await account.api.ask("POST", path, fields or {})).json()


async def warnings(town, owner, count):
    await until(lambda: len(town.letters(to=owner.email, kind="second_step_warning")) == count)
    return [text_of(letter) for letter in town.letters(to=owner.email, kind="second_step_warning")]


# -- lasting changes


def test_every_route_that_changes_something_is_judged_lasting_or_not():
    """A new route goes into `LASTING_CHANGES`, or into everyday_routes.txt."""
    routes = [route for route in OPERATIONS if route.method != "get" and route.who not in ("anyone", "nobody")]
    assert {route.id for route in routes if not route.path.startswith(PATH)} == LASTING_CHANGES | EVERYDAY_ROUTES
    assert not LASTING_CHANGES & EVERYDAY_ROUTES
    assert all(route.needs_second_step for route in routes if route.is_lasting and route.who == "user")


async def test_a_found_browser_is_asked_for_every_lasting_change(town, clock, monkeypatch):
    owner, app = await protected(town, clock)
    await create(owner)
    await owner.refresh()
    clock.outlive_codes()
    draft = (await call(owner, "/api/elections?unfinished=1", {"title": "Lunch", "questions": []}))["id"]
    with monkeypatch.context() as patches:
        patches.setattr("ballot.http.app.read_json", lambda *_: asyncio.sleep(0))
        patches.setattr("ballot.http.app.read_query", lambda *_: Input())
        for route in filter(lambda route: route.is_lasting, OPERATIONS):
            answer = await town.ask(route.method.upper(), address_of(route, unb64(draft)), owner)
            assert answer.json["refusal"] == "SecondStepNeeded", route.id
    other = await browser(town, owner, app.code())
    assert await refusal(create(other)) == ""
    assert await refusal(create(owner)) == "SecondStepNeeded"
    owner.api.ask_second_step = app.ask
    await create(owner)
    owner.api.ask_second_step = None
    assert await refusal(create(owner)) == ""


async def test_a_program_is_asked_again_too(town, clock):
    owner, app = await protected(town, clock)
    loop = asyncio.get_running_loop()

    def ask_code(_):
        return asyncio.run_coroutine_threadsafe(town.postbox.code(owner.email), loop).result()

    def ask_second_step(error):
        questions.append(error)
        return app.code()

    for options in ({}, {"second_step_again": True}):
        questions = []
        club = Ballot(town.cluster.nodes[0].url)
        await asyncio.to_thread(club.login, owner.email, "", ask_code, ask_second_step, **options)
        clock.outlive_codes()
        await asyncio.to_thread(club.request, "POST", "/api/roles", {"email": "ben@example.org", "role": "organiser"})
        assert len(questions) == 2


async def test_a_new_password_begins_a_login_that_asks_again_too(town, clock):
    owner, _ = await protected(town, clock)
    fields = {"new_password": NEW, "refresh_token": owner.refresh_token}
    take_login(owner, await call(owner, "/api/auth/password/change", fields))
    assert await refusal(create(owner)) == ""
    clock.outlive_codes()
    assert await refusal(create(owner)) == "SecondStepNeeded"


async def test_a_login_that_redis_has_lost_makes_no_admin(town, clock):
    owner, app = await protected(town, clock)
    owner.api.ask_second_step = app.ask
    async with Redis.from_url(town.cluster.nodes[0].settings.redis_url) as redis:
        await redis.delete(f"sessions:{owner.id.hex()}", f"ended:all:{owner.id.hex()}")
    assert await refusal(owner.me()) == ""
    assert await refusal(call(owner, "/api/roles", {"email": "thief@example.org", "role": "admin"})) == "InvalidToken"


async def test_the_admins_are_mailed_about_every_changed_role(town, clock):
    owner, _ = await protected(town, clock)
    other = await town.admin()
    await call(owner, "/api/roles", {"email": "finder@example.org", "role": "admin"})
    await owner.api.ask("DELETE", f"/api/users/{b64(other.id)}/roles/admin")
    for admin in (owner, other):
        await until(lambda admin=admin: len(town.letters(to=admin.email, kind="role_changed")) == 2)
        texts = sorted(
            map(text_of, town.letters(to=admin.email, kind="role_changed")), key=lambda text: "taken" in text
        )
        assert f"{owner.email} has changed the roles of finder@example.org.\n\nRole given: admin\n\n" in texts[0]
        assert f"roles of {other.email}.\n\nRole taken away: admin\n\n" in texts[1]


# -- recovery codes and resets


async def test_the_last_recovery_code_signs_in_and_moves_to_a_new_phone_however_long_that_takes(town, clock):
    owner, lost = await protected(town, clock)
    for code in lost.recovery_codes:
        phone = await browser(town, owner, code)
    assert sum("Codes left: 0." in text for text in await warnings(town, owner, 10)) == 1
    app = App((await call(phone, f"{PATH}/setup"))["secret"], clock)
    clock.outlive_codes()
    codes = await call(phone, CODES, {"code": app.code()})
    clock.outlive_codes()
    await call(phone, CONFIRM, {"id": codes["id"]})
    await browser(town, owner, app.code())


async def test_a_move_that_uses_up_the_last_recovery_code_on_the_way_can_be_finished(town: Town, clock: Clock) -> None:
    owner, lost = await protected(town, clock)
    for code in lost.recovery_codes[:-1]:
        phone = await browser(town, owner, code)
    app = App((await call(phone, f"{PATH}/setup"))["secret"], clock)
    clock.outlive_codes()
    assert await refusal(call(phone, CODES, {"code": app.code()})) == "SecondStepNeeded"
    phone.api.ask_second_step = lambda _: asyncio.sleep(0, lost.recovery_codes[-1])
    codes = await call(phone, CODES, {"code": app.code()})
    phone.api.ask_second_step = None
    clock.outlive_codes()
    await call(phone, CONFIRM, {"id": codes["id"]})
    await browser(town, owner, app.code())


async def test_whoever_has_the_app_but_no_recovery_codes_is_still_asked_again(town: Town, clock: Clock) -> None:
    owner, app = await protected(town, clock)
    for code in app.recovery_codes:
        await browser(town, owner, code)
    owner.api.ask_second_step = app.ask
    await call(owner, CODES)
    owner.api.ask_second_step = None
    clock.outlive_codes()
    assert await refusal(call(owner, CODES)) == "SecondStepNeeded"


async def test_a_last_code_that_another_login_uses_does_not_open_a_forgotten_browser(town: Town, clock: Clock) -> None:
    owner, app = await protected(town, clock)
    for code in app.recovery_codes[:-1]:
        forgotten = await browser(town, owner, code)
    await call(forgotten, CODES)
    clock.outlive_codes()
    await browser(town, owner, app.recovery_codes[-1])
    assert await refusal(call(forgotten, CODES)) == "SecondStepNeeded"


async def test_changing_it_asks_unless_a_recovery_code_has_just_signed_in(town, clock):
    owner, app = await protected(town, clock)
    by_app = await browser(town, owner, app.code())
    by_recovery_code = await browser(town, owner, app.recovery_codes[0])
    late = await browser(town, owner, app.recovery_codes[1])
    assert await refusal(call(by_recovery_code, CODES)) == ""
    for account in (by_app, late):
        for method, path in (("POST", f"{PATH}/setup"), ("POST", CODES), ("DELETE", PATH)):
            assert await refusal(account.api.ask(method, path, {} if method == "POST" else None)) == "SecondStepNeeded"
        clock.outlive_codes()


async def test_a_repeated_sign_in_keeps_what_its_recovery_code_allows(town, clock):
    owner, app = await protected(town, clock)
    proof = await begun(town, "code", owner.email)
    for _ in range(2):
        answer = await post(town, 0, "otp/verify", proof, Second_Step=app.recovery_codes[0], Idempotency_Key="once")
    assert answer.json["recovery_codes_left"] == 9
    take_login(owner, answer.json)
    assert await refusal(call(owner, f"{PATH}/setup")) == ""


async def test_the_code_of_a_reset_counts_for_one_sign_in(town, clock):
    owner, app = await protected(town, clock)
    reset = await begun(town, "password/forgot", owner.email) | {"password": NEW}
    sign_in_pass = (await post(town, 0, "password/reset", reset, Second_Step=app.code())).json["second_step_pass"]
    stranger, _ = await protected(town, clock)
    outcomes = []
    for account in (stranger, owner, owner):
        proof = await begun(town, "code", account.email) | {"password": NEW}
        outcomes.append((await post(town, 0, "otp/verify", proof, Second_Step=sign_in_pass)).json.get("refusal"))
    assert outcomes == ["SecondStepNeeded", None, "SecondStepNeeded"]


async def test_guessing_is_mailed_once_and_a_recovery_code_unblocks_the_app(town, clock):
    owner, app = await protected(town, clock)
    thief = Account(Api(town.line), owner.email, "", town.postbox.code)
    await thief.sign_in(voting=True)
    for digit in range(7):
        await town.ask("GET", "/api/auth/sessions", thief, Second_Step=f"00000{digit}")
    assert "somebody has your mailed codes" in (await warnings(town, owner, 1))[0]
    assert await refusal(browser(town, owner, app.code())) == "WrongSecondStep"
    await browser(town, owner, app.recovery_codes[0])
    await browser(town, owner, app.code())
    assert any("Codes left: 9." in text for text in await warnings(town, owner, 2))


# -- interruptions


async def test_an_interrupted_set_up_changes_nothing_and_goes_on_with_the_same_key_and_codes(town, clock, monkeypatch):
    owner, _ = await organiser(town)
    setup = await call(owner, f"{PATH}/setup", {"refresh_token": owner.refresh_token})
    host = urlsplit(town.cluster.nodes[0].settings.site_url).hostname
    assert parse_qs(urlsplit(setup["uri"]).query)["issuer"] == [host]
    monkeypatch.setattr("ballot.http.actions.accounts.FRESH_S", 0)
    assert await call(owner, f"{PATH}/setup") == setup
    app = App(setup["secret"], clock)
    codes = await call(owner, CODES, {"code": app.code()})
    assert codes == await call(owner, CODES, {"code": app.code()}) == await call(owner, CODES)
    security = (await owner.api.ask("GET", "/api/auth/security")).json()
    assert (security["has_second_step"], security["pending"]) == (False, "codes")
    await call(owner, CONFIRM, {"id": codes["id"]})
    assert await refusal(owner.me()) == "InvalidToken"
    for code in (app.code(), codes["recovery_codes"][0]):
        await browser(town, owner, code)
    assert (await town.audit()).passed


@pytest.mark.parametrize("is_move", [False, True])
async def test_the_old_codes_work_until_the_new_ones_are_confirmed(town, clock, is_move):
    owner, old = await protected(town, clock)
    owner.api.ask_second_step = old.ask
    app = App((await call(owner, f"{PATH}/setup"))["secret"], clock) if is_move else old
    codes = await call(owner, CODES, {"code": app.code()} if is_move else {})
    assert await refusal(browser(town, owner, codes["recovery_codes"][0])) == "WrongSecondStep"
    for code in (old.code(), old.recovery_codes[0]):
        await browser(town, owner, code)

    clock.outlive_codes()
    owner.api.ask_second_step = None
    requests = [(CODES, {}), (CONFIRM, {"id": codes["id"]}), (f"{PATH}/setup", {})]
    for path, fields in requests + [(PATH, {"code": app.code()})] * is_move:
        assert await refusal(call(owner, path, fields)) == "SecondStepNeeded", path

    owner.api.ask_second_step = old.ask
    take_login(owner, await call(owner, CONFIRM, {"id": codes["id"]}))
    owner.api.ask_second_step = None
    assert await refusal(create(owner)) == ""
    assert await refusal(browser(town, owner, old.recovery_codes[1])) == "WrongSecondStep"
    for code in (app.code(), codes["recovery_codes"][0]):
        await browser(town, owner, code)


async def test_a_stale_tab_cannot_confirm_other_codes_than_it_shows(town, clock):
    owner, app = await protected(town, clock)
    owner.api.ask_second_step = app.ask
    stale = await call(owner, CODES)
    await owner.api.ask("DELETE", f"{PATH}/pending")
    assert (await call(owner, CODES))["recovery_codes"] != stale["recovery_codes"]
    assert await refusal(call(owner, CONFIRM, {"id": stale["id"]})) == "CodeExpired"
    await browser(town, owner, app.recovery_codes[0])


async def test_a_move_that_a_stale_tab_begins_takes_the_place_of_waiting_codes(town: Town, clock: Clock) -> None:
    owner, app = await protected(town, clock)
    owner.api.ask_second_step = app.ask
    await call(owner, CODES)
    await call(owner, f"{PATH}/setup")
    assert (await owner.api.ask("GET", "/api/auth/security")).json()["pending"] == "app"
