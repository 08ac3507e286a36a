"""Mailings and codes of several processes share one provider through a real Redis, by a clock that the test turns."""

import math
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from ballot.mail import bulk
from ballot.mail.bulk import BulkSender
from ballot.mail.connections import MailConnections
from ballot.mail.letter import letter
from ballot.mail.limits import COUNTED_S, MailLimits
from ballot.mail.message import compose
from ballot.mail.outbox import Outbox
from ballot.mail.provider import LEASE_S, Provider
from ballot.mail.refusal import read_refusal
from ballot.mail.saved_usage import SavedUsage
from ballot.mail.transport import Delivery, MailDown, MailSession
from tests.support.mail import Limited, TurnedClock, alone

pytestmark = pytest.mark.cluster

SENDER, LETTER = "vote@club.example", letter("taken", "en")
MESSAGES = [compose(SENDER, f"voter{number}@example.org", LETTER) for number in range(100)]


@pytest.fixture(autouse=True)
def one_lane(monkeypatch: pytest.MonkeyPatch) -> None:
    """The clock must know how many can sleep."""
    monkeypatch.setattr(bulk, "MOST_CONNECTIONS", 1)


async def nothing() -> dict[int, int]:
    return {}


class Server:
    """`refused`: the addresses that it refuses, without saying why."""

    def __init__(self) -> None:
        self.logins, self.password_is_right, self.refused = 0, True, set[str]()

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        self.logins += 1
        if not self.password_is_right:
            raise MailDown("535 5.7.8 no", "login")
        yield self

    def send(self, message) -> Delivery:
        if message.address in self.refused:
            return read_refusal("message", 554, f"Message to {message.address} rejected")
        return Delivery("sent")


@pytest.mark.parametrize("rate", [14, 0], ids=["rate is set", "rate is found out"])
async def test_codes_of_other_processes_pass_a_mailing_at_full_speed(redis, rate) -> None:
    clock = TurnedClock()
    server, waits = Limited(clock, rate=14), []
    leader, *workers = (Provider(server, redis, MailLimits(rate=rate), clock) for _ in range(3))

    async def invite() -> None:
        sender = BulkSender(leader)
        for _ in range(4):
            assert {outcome.state for outcome in await sender.send(MESSAGES)} == {"sent"}

    async def sign_in(worker: Provider) -> None:
        outbox = Outbox(worker, SENDER)
        for _ in range(40):
            await clock.sleep(0.4)
            asked = clock.now()
            assert (await outbox.send("code@example.org", LETTER, 600)).state == "sent"
            waits.append(clock.now() - asked)
        await outbox.drain(0)

    await clock.together(invite(), *map(sign_in, workers))
    assert server.got.total() == 480 and max(waits) < (0.3 if rate else 3)
    assert bool(server.refused) == (not rate) and server.refused.total() < 20


async def test_the_quota_is_known_to_the_next_process_and_recalled_when_redis_has_lost_it(redis) -> None:
    clock, limits = TurnedClock(), MailLimits(per_day=200)
    await BulkSender(Provider(Server(), redis, limits, clock)).send(MESSAGES)
    later = Provider(Server(), redis, limits, clock)
    minute = int(clock.now() // 60)

    async def from_the_log() -> dict[int, int]:
        return {minute: 100}

    assert await later.room(from_the_log) == 50
    await redis.flushall()
    assert await later.room(from_the_log) == 50
    clock.time += COUNTED_S
    assert await later.room(nothing) == 150


async def test_without_redis_only_a_mailing_under_a_quota_waits() -> None:
    provider = alone(Server())
    assert await provider.room(nothing) == math.inf
    provider.limits = MailLimits(per_day=200)
    assert await provider.room(nothing) == 0


async def test_all_processes_together_keep_to_the_connections(redis) -> None:
    clock = TurnedClock()
    one, two, three = (MailConnections(Provider(Server(), redis, MailLimits(connections=2), clock), 1) for _ in "123")
    await one.open()
    await two.open()
    assert (await three.send(MESSAGES[0])).cause == "throttled"
    await one.close()
    assert (await three.send(MESSAGES[0])).state == "sent"
    clock.time += LEASE_S + 1
    assert (await one.send(MESSAGES[0])).state == "sent", "those of a process that was killed become free"


async def test_a_wrong_password_is_tried_seldom_by_all_together_and_the_code_arrives_once_it_is_right(redis) -> None:
    clock, server = TurnedClock(), Server()
    server.password_is_right = False
    workers = [Provider(server, redis, MailLimits(), clock) for _ in range(3)]

    async def sign_in(number: int) -> None:
        await clock.sleep(number / 7)
        outbox = Outbox(workers[number], SENDER)
        assert (await outbox.send("code@example.org", LETTER, 600)).state == "sent"
        await outbox.drain(0)

    async def operator() -> None:
        await clock.sleep(200)
        trouble = await workers[0].grave_trouble()
        assert (trouble.cause, trouble.words, server.logins) == ("login", "535 5.7.8 no", 3)
        server.password_is_right = True

    await clock.together(operator(), *map(sign_in, range(3)))
    assert await workers[0].trouble() is None


async def test_the_end_of_the_quota_pauses_a_mailing_and_is_nobodys_bounce(redis) -> None:
    clock = TurnedClock()
    server = Limited(clock, per_day=30)
    provider = Provider(server, redis, MailLimits(), clock)
    sender = BulkSender(provider)
    assert [outcome.state for outcome in await sender.send(MESSAGES)] == ["sent"] * 30 + ["held"] * 70
    assert (await sender.room(200, nothing), server.refused.total()) == (0, 1)
    assert ((await provider.grave_trouble()).cause, (await provider.usage()).total) == ("quota", 30)


async def test_unclear_refusals_are_about_us_if_they_come_in_a_row_unless_others_get_through(redis) -> None:
    clock, server = TurnedClock(), Server()
    provider = Provider(server, redis, MailLimits(), clock)
    sender = BulkSender(provider)
    server.refused = {MESSAGES[number].address for number in (1, 3, 4, 5)}

    async def states(messages) -> list[str]:
        return [outcome.state for outcome in await sender.send(messages)]

    assert await states(MESSAGES[:7]) == ["sent", "bounced", "sent", "held", "held", "held", "held"]
    assert (await provider.grave_trouble()).words == "554 Message to … rejected"
    clock.time += 3600
    assert await states([MESSAGES[6], *MESSAGES[3:6]]) == ["sent", "bounced", "bounced", "bounced"]
    assert await provider.trouble() is None


async def test_the_count_of_a_day_survives_a_restart_of_redis_and_of_the_node(redis, tmp_path) -> None:
    clock = TurnedClock()
    provider = Provider(Server(), redis, MailLimits(), clock)
    await provider.count("single", 7, clock.now())
    clock.time += 3600
    await provider.count("bulk", 20, clock.now())
    await SavedUsage(provider, tmp_path / "usage").synchronise()

    await redis.flushdb()
    await provider.count("single", 1, clock.now())
    for _ in range(2):
        await SavedUsage(provider, tmp_path / "usage").synchronise()
        assert (await provider.usage()).total == 28
    await redis.flushdb()
    clock.time += COUNTED_S - 1800
    await SavedUsage(provider, tmp_path / "usage").synchronise()
    assert (await provider.usage()).total == 21
