"""What Redis keeps of people who log in: mailed codes, guesses, and the logins themselves. Nothing in it is readable,
all of it ends, and nobody is locked out.
"""

import asyncio
import re
from collections.abc import Collection
from dataclasses import replace
from math import inf
from pathlib import Path
from time import time
from types import SimpleNamespace
from typing import Any

import pytest
from falcon.asgi import Response
from redis.asyncio import Redis
from redis.exceptions import RedisError

from ballot.http.plumbing.limits import Guesses, Limit, Limits
from ballot.http.plumbing.problems import Refused
from ballot.http.plumbing.room import room_of
from ballot.http.signin import tokens as tokens_module
from ballot.http.signin.allowance import HALL, NEWCOMERS, Allowance
from ballot.http.signin.codes import ENTER, RESET, SENDS, TRIES, Asker, Codes, Pending, Use
from ballot.http.signin.second_step import SecondStep
from ballot.http.signin.tokens import RefreshTokens
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.store.vault import Vault
from tests.support.services import refuses

pytestmark = [pytest.mark.cluster, pytest.mark.core]

PENDING = Pending("login", "voter@example.org", b"t" * 32, b"u" * 16)
USER = bytes(range(16))
STACKS_REDIS = (Path(__file__).parents[3] / "deploy" / "redis.sh").read_text()


@pytest.fixture(autouse=True)
def noon(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """The time for codes; without it a test could begin in one ten minutes and end in the next."""
    now = [1_000_000_000.0]
    monkeypatch.setattr("ballot.http.signin.codes.time", lambda: now[0])
    return now


def codes_on(redis: Redis, *, lifetime_s: int = 60, wrong: int = 20) -> Codes:
    return Codes(redis, b"k" * 32, Vault(bytes(32)), lifetime_s, Limit(wrong, 3600))


def other_than(code: str) -> str:
    return f"{(int(code) + 1) % 10 ** len(code):0{len(code)}}"


async def outcome(codes: Codes, challenge: bytes, code: str, uses: Collection[Use] = ENTER) -> str:
    try:
        async with codes.check(uses, challenge, code) as (pending, _):
            return pending.what
    except Refused as refused:
        return refused.refusal


async def test_the_right_code_confirms_once(redis: Redis) -> None:
    codes = codes_on(redis)
    challenge, code, mail = await codes.open("login", PENDING)
    assert re.fullmatch("[0-9]{6}", code) and mail
    assert await outcome(codes, challenge, code, RESET) == "WrongCode", "a code to log in resets no password"
    async with codes.check(ENTER, challenge, code) as (pending, _):
        assert pending == PENDING
    assert await outcome(codes, challenge, code) == "CodeExpired"


async def test_a_link_ends_when_that_is_asked_for_or_a_newer_one_is_mailed(redis: Redis) -> None:
    codes = codes_on(redis)
    ended = await codes.open_link(PENDING, 600)
    await codes.end_link(PENDING.tag)
    assert await outcome(codes, ended.challenge, ended.code) == "CodeExpired"
    older, newer = [await codes.open_link(PENDING, 600) for _ in range(2)]
    assert await outcome(codes, older.challenge, older.code) == "WrongCode"
    assert await outcome(codes, newer.challenge, newer.code) == PENDING.what


async def test_a_code_is_good_again_if_what_it_confirmed_could_not_be_done(redis: Redis) -> None:
    codes = codes_on(redis)
    challenge, code, _ = await codes.open("login", PENDING)
    with refuses("Overloaded"):
        async with codes.check(ENTER, challenge, code):
            raise Refused("Overloaded")
    assert await outcome(codes, challenge, code) == "login"


async def test_a_challenge_stands_five_wrong_codes_also_at_once(redis: Redis) -> None:
    codes = codes_on(redis)
    challenge, code, _ = await codes.open("login", PENDING)
    said = await asyncio.gather(*(outcome(codes, challenge, other_than(code)) for _ in range(12)))
    assert said.count("WrongCode") == TRIES
    assert await outcome(codes, challenge, code) == "CodeExpired"


async def test_a_code_sent_again_is_the_same_and_sent_only_so_often(redis: Redis) -> None:
    codes = codes_on(redis)
    challenge, code, _ = await codes.open("login", PENDING)
    for _ in range(SENDS - 1):
        pending, again, left_s = await codes.renew(challenge)
        assert (pending, again) == (PENDING, code) and 0 < left_s <= 60
    with refuses("TooManyRequests"):
        await codes.renew(challenge)
    assert await outcome(codes, challenge, code) == "login"


async def test_a_code_ends_by_itself(redis: Redis) -> None:
    codes = codes_on(redis, lifetime_s=1)
    challenge, code, _ = await codes.open("login", PENDING)
    await asyncio.sleep(1.1)
    assert await outcome(codes, challenge, code) == "CodeExpired"
    with refuses("CodeExpired"):
        await codes.renew(challenge)


async def test_a_stranger_who_opens_challenges_neither_floods_a_mailbox_nor_spoils_the_code_in_it(
    redis: Redis, noon: list[float]
) -> None:
    codes = codes_on(redis)
    strangers = [await codes.open("register", PENDING) for _ in range(50)]
    assert sum(opened.mail for opened in strangers) == SENDS
    voter = await codes.open("register", PENDING)
    # Not mailed again, but it is the very code that lies in the mailbox.
    assert voter.code == strangers[0].code
    assert await outcome(codes, voter.challenge, voter.code) == "login"
    assert await outcome(codes, strangers[0].challenge, voter.code) == "CodeExpired", "one use, for everybody"
    strangers = [await codes.open("register", PENDING) for _ in range(50)]
    noon[0] += 60
    voter = await codes.open("register", PENDING)
    assert voter.mail and voter.code != strangers[0].code
    assert await outcome(codes, voter.challenge, voter.code) == "login"


async def test_wrong_codes_lock_nobody_out_but_make_the_codes_longer(redis: Redis) -> None:
    codes = codes_on(redis, wrong=3)
    short, stranger = await codes.open("register", PENDING), await codes.open("register", PENDING)
    for _ in range(3):
        await outcome(codes, stranger.challenge, other_than(stranger.code))
    assert await outcome(codes, short.challenge, short.code) == "CodeExpired", "six digits are too few now"
    voter = await codes.open("register", PENDING)
    assert re.fullmatch("[0-9]{12}", voter.code) and voter.mail
    others = [await codes.open("login", PENDING), await codes.open("register", Pending("login", "a", b"o" * 32))]
    assert [len(other.code) for other in others] == [6, 6], "another purpose, another address"
    assert await outcome(codes, voter.challenge, voter.code) == "login"
    # Whoever reads the mailbox has shown to be no stranger: back to six.
    assert len((await codes.open("register", PENDING)).code) == 6


async def test_redis_holds_neither_the_code_nor_the_address(redis: Redis) -> None:
    codes = codes_on(redis)
    challenge, code, _ = await codes.open("login", PENDING)
    await outcome(codes, challenge, other_than(code))
    keys = await redis.keys("*")
    kept = repr([keys, *[await redis.hgetall(key) for key in keys if b"wrong" not in key]])
    assert len(keys) == 3 and not [word for word in ("voter", PENDING.user.decode(), code) if word in kept]
    assert all([await redis.pttl(key) > 0 for key in keys])


async def test_without_redis_no_code_is_taken_and_no_password_looked_at(no_redis: Redis) -> None:
    with pytest.raises(RedisError):
        await outcome(codes_on(no_redis), bytes(16), "123456")
    with pytest.raises(RedisError):
        await Guesses(no_redis, b"k", LIMITS).begin("ada", "one")
    await Limits(no_redis, b"k").take(Response(), Limit(0, 60), "client", "a count of 0 is no limit")


async def test_a_long_code_stays_the_same_when_it_is_made_good_again(redis: Redis) -> None:
    codes = codes_on(redis, wrong=1)
    first = await codes.open("code", PENDING)
    await outcome(codes, first.challenge, other_than(first.code))
    challenge, code, _ = await codes.open("code", PENDING)
    with refuses("PasswordNeeded"):
        async with codes.check(ENTER, challenge, code):
            raise Refused("PasswordNeeded")
    assert (len(code), await outcome(codes, challenge, code)) == (12, "login")


async def test_who_tries_a_few_codes_for_many_addresses_gets_long_ones_and_spoils_none(redis: Redis) -> None:
    codes, hall = codes_on(redis), Asker("limit:hall", 3)
    asked = [await codes.open("code", Pending("code", "a", bytes([number])), hall) for number in range(4)]
    for one in asked[:3]:
        await outcome(codes, one.challenge, other_than(one.code))
    assert await outcome(codes, asked[3].challenge, asked[3].code) == "code"
    later = [await codes.open("code", PENDING, Asker("limit:home", 3)), await codes.open("login", PENDING, hall)]
    assert [len(one.code) for one in later] == [6, 12]


async def test_after_a_code_of_an_app_is_used_an_earlier_one_is_refused(redis: Redis) -> None:
    deps = SimpleNamespace(otp_key=b"k")
    services = SimpleNamespace(deps=deps, settings=SimpleNamespace(limits={}), limits=Limits(redis, b"k"))
    second_step = SecondStep(services, redis)
    assert [await second_step.use_step("secret", step) for step in (11, 10, 11, 12)] == [True, False, False, True]
    assert await second_step.use_step("another secret", 10)


# -- requests and guesses


async def test_codes_that_are_confirmed_count_no_more_and_a_hall_may_wait_at_once(redis: Redis) -> None:
    allowance = Allowance(Limits(redis, b"k"), Limit(2, 60))
    for _ in range(2 * HALL + 1):
        assert not await allowance.ask(Response(), "hall")
        await allowance.confirmed("hall", member=True)
    assert [await allowance.ask(Response(), "hall") for _ in range(2 * HALL)] == [False] * 2 + [True] * (2 * HALL - 2)
    with refuses("TooManyRequests"):
        await allowance.ask(Response(), "hall")
    assert not await allowance.ask(Response(), "home")


async def test_one_client_makes_only_so_many_accounts_that_no_election_knows(redis: Redis) -> None:
    allowance, made = Allowance(Limits(redis, b"k"), Limit(2, 60)), 0
    while made < 100 and not await allowance.ask(Response(), "stranger"):
        await allowance.confirmed("stranger", member=False)
        made += 1
    assert made == 2 * NEWCOMERS + 2


async def test_so_many_requests_are_taken_and_the_headers_say_what_is_left(redis: Redis) -> None:
    limits, left = Limits(redis, b"k"), []
    for _ in range(3):
        resp = Response()
        await limits.take(resp, Limit(3, 60), "client", "192.0.2.1")
        left.append(resp.get_header("RateLimit-Remaining"))
    assert left == ["2", "1", "0"]
    with pytest.raises(Refused) as caught:
        await limits.take(Response(), Limit(3, 60), "client", "192.0.2.1")
    assert (caught.value.status, caught.value.headers["RateLimit-Limit"]) == (429, "3")
    assert 0 < int(caught.value.headers["Retry-After"]) <= 60
    await limits.take(Response(), Limit(3, 60), "client", "192.0.2.2")
    await limits.take(Response(), Limit(1, 1), "address", "192.0.2.1")
    assert not [key for key in await redis.keys("*") if b"192.0" in key], "Redis does not learn who is counted"
    await asyncio.sleep(1.1)
    await limits.take(Response(), Limit(1, 1), "address", "192.0.2.1")


LIMITS = {"guess-client": Limit(3, 60), "guess-account": Limit(5, 60), "guess-device": Limit(2, 60)}


async def guesses_left(guesses: Guesses, account: str, client: str, device: str = "") -> int:
    """How many wrong ones are taken from now on."""
    for count in range(100):
        try:
            await guesses.begin(account, client, device)
        except Refused as refused:
            assert refused.status == 429 and 0 < int(refused.headers["Retry-After"]) <= 60
            return count
    raise AssertionError("there is no limit")


async def test_a_client_an_account_and_a_device_stand_so_many_wrong_passwords(redis: Redis) -> None:
    guesses = Guesses(redis, b"k", LIMITS)
    begun = await asyncio.gather(*(guesses.begin("ada", "one") for _ in range(12)), return_exceptions=True)
    assert sum(isinstance(one, list) for one in begun) == 3, "counted before they are judged"
    assert await guesses_left(guesses, "ada", "two") == 2, "all strangers together"
    assert await guesses_left(guesses, "ada", "three") == 0
    assert await guesses_left(guesses, "ada", "one", "laptop") == 2, "a device is no stranger"
    assert await guesses_left(guesses, "ada", "one", "phone") == 2
    assert await guesses_left(guesses, "bo", "one") == 3, "another account"


async def test_a_right_password_is_no_guess(redis: Redis) -> None:
    guesses = Guesses(redis, b"k", LIMITS)
    for _ in range(20):
        await guesses.right(await guesses.begin("cy", "one"))
        await guesses.take_back(await guesses.begin("cy", "one"))
    assert await guesses_left(guesses, "cy", "one") == 3
    assert await guesses_left(guesses, "cy", "two") == 2


# -- refresh tokens


async def rotated(tokens: RefreshTokens, token: str) -> str:
    bearer, following = await tokens.rotate(token)
    assert bearer.user == USER
    return following


async def all_refused(tokens: RefreshTokens, *given: str) -> None:
    for token in given:
        with refuses("InvalidToken"):
            await tokens.rotate(token)


def later(monkeypatch: pytest.MonkeyPatch, seconds: float) -> None:
    monkeypatch.setattr(tokens_module, "_now_ms", lambda: int((time() + seconds) * 1000))


async def test_a_refresh_token_used_twice_ends_the_login(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    first, other = await tokens.issue(USER), await tokens.issue(USER)
    third = await rotated(tokens, await rotated(tokens, first))
    await all_refused(tokens, first, third, "", "x", b64(bytes(48)), b64(bytes(47)))
    await rotated(tokens, other)


async def test_whoever_lost_the_answer_gets_the_same_one_again_once(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    first = await tokens.issue(USER)
    lost = await rotated(tokens, first)
    assert await rotated(tokens, first) == lost
    await rotated(tokens, await rotated(tokens, lost))
    again = await tokens.issue(USER)
    second = await rotated(tokens, again)
    await rotated(tokens, again)
    await all_refused(tokens, again, second)  # A third time somebody else has it.


@pytest.mark.parametrize("late", [True, False])
async def test_a_thief_gets_nothing_for_an_old_token_once_the_next_is_used_or_some_time_has_passed(
    redis: Redis, monkeypatch: pytest.MonkeyPatch, late: bool
) -> None:
    tokens = RefreshTokens(redis, 3600)
    stolen = await tokens.issue(USER)
    newest = await rotated(tokens, stolen)
    if late:
        later(monkeypatch, tokens_module.LOST_MS / 1000 + 1)
    else:
        newest = await rotated(tokens, newest)
    await all_refused(tokens, stolen, newest)  # The login is ended, whoever showed it.


async def test_a_logout_ends_one_login_and_a_new_password_all(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    one, two, three = [await tokens.issue(USER) for _ in range(3)]
    someone_else = await tokens.issue(bytes(16))
    await tokens.revoke(one)
    await all_refused(tokens, one)
    two = await rotated(tokens, two)
    await tokens.revoke_all(USER)
    await all_refused(tokens, two, three)
    assert (await tokens.rotate(someone_else))[0].user == bytes(16)


async def test_a_new_password_also_ends_the_logins_that_redis_has_lost(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    lost = unb64(await tokens.issue(USER))[:16]
    await redis.flushdb()
    assert not await tokens.was_ended(lost, USER)
    await tokens.revoke_all(USER)
    newer = unb64(await tokens.issue(USER))[:16]
    assert await tokens.was_ended(lost, USER)
    assert not await tokens.was_ended(newer, USER)


async def test_a_login_ends_at_last_however_often_it_is_renewed(redis: Redis, monkeypatch: pytest.MonkeyPatch) -> None:
    tokens = RefreshTokens(redis, 14 * 86_400)
    token = await tokens.issue(USER)
    for day in (10, 20, 29):
        later(monkeypatch, day * 86_400)
        token = await rotated(tokens, token)
    assert 0 < await redis.pttl(f"session:{unb64(token)[:16].hex()}") <= 86_400_000
    later(monkeypatch, 30 * 86_400)
    await all_refused(tokens, token)


async def test_a_login_that_could_not_be_ended_any_more_does_not_count(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    first = await tokens.issue(USER)
    await redis.delete(f"sessions:{USER.hex()}")  # As a full Redis may.
    await tokens.issue(USER)
    assert not await tokens.is_login(USER, first)
    await all_refused(tokens, first)


async def test_a_full_redis_makes_room_for_codes_and_logins(redis: Redis) -> None:
    room = await room_of(redis)
    assert f"maxmemory {room.most >> 20}mb\nmaxmemory-policy allkeys-lru" in STACKS_REDIS
    await redis.config_set("maxmemory", room.used + (1 << 20))
    try:
        for number in range(300):
            await redis.set(f"keepsakes:{number}", bytes(8192))
        full = await room_of(redis)
        assert full.filled > 0.8 and not full.is_short and await redis.dbsize() < 300
        assert (await codes_on(redis).open("code", PENDING)).mail and await RefreshTokens(redis, 60).issue(USER)
        assert replace(full, evicts=False).is_short, "a Redis that drops nothing gets no more keepsakes"
    finally:
        await redis.config_set("maxmemory", room.most)


async def test_redis_holds_no_refresh_token(redis: Redis) -> None:
    tokens = RefreshTokens(redis, 60)
    first = await tokens.issue(USER)
    secrets = {unb64(token)[16:] for token in (first, await rotated(tokens, first))}
    for key in await redis.keys("session:*"):
        assert not secrets & set((await redis.hgetall(key)).values())
        assert 0 < await redis.pttl(key) <= 60_000


async def test_a_login_is_fresh_for_minutes_however_often_it_is_renewed(
    redis: Redis, monkeypatch: pytest.MonkeyPatch
) -> None:
    tokens = RefreshTokens(redis, 3600)

    async def logins(token: str, user: bytes = USER) -> list[Any]:
        return [within for within in (300, inf) if await tokens.is_login(user, token, within)]

    token = await tokens.issue(USER)
    assert (await logins(token), await logins(token, bytes(16))) == ([300, inf], [])
    newest = await rotated(tokens, token)
    assert await logins(token) == await logins(newest) == [300, inf]
    later(monkeypatch, 301)
    assert await logins(token) == [], "there is a newer one, for longer than an answer takes"
    assert await logins(await rotated(tokens, newest)) == [inf]
