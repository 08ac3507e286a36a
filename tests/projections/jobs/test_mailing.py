"""The leader's mail duty on real tables and a real SMTP server: claimed before it is sent, sent at most once."""

from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace
from psycopg import AsyncConnection, OperationalError
from redis.asyncio import Redis

from ballot.ledger.raft.core import FOLLOWER
from ballot.mail import bulk
from ballot.mail.connections import KEPT_S
from ballot.mail.languages import VoterLanguages
from ballot.mail.letter import letter
from ballot.mail.limits import DAY_S, MailLimits
from ballot.mail.message import MailMessage
from ballot.mail.outbox import Outbox
from ballot.mail.provider import Provider
from ballot.mail.transport import Delivery, MailDown
from ballot.projections.db.rows import column
from ballot.projections.jobs import mail_due, mailing
from ballot.projections.jobs.mail_writing import Writer
from ballot.projections.mail import mail_views
from ballot.projections.roll import roll_views
from ballot.voting import commands as c
from ballot.voting.election.book import happens
from ballot.voting.events import MailClaimed
from tests.support.mail import Limited, text_of
from tests.support.mailing import DRAFT, LIFE, Duty, address
from tests.world.life import VOTING_US
from tests.world.log import START_US

pytestmark = pytest.mark.cluster


EVERYBODY = [address(who) for who in LIFE.voters]


@pytest.fixture
@asynccontextmanager
async def duty(dsn: str, redis: Redis) -> AsyncIterator[Duty]:
    duty = Duty(dsn, redis)
    await duty.begin()
    async with await AsyncConnection.connect(dsn, autocommit=True) as duty.connection:
        yield duty


@pytest.fixture(autouse=True)
def small_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    """And one line, so that messages go out in their order."""
    monkeypatch.setattr(mailing, "BATCH", 3)
    monkeypatch.setattr(bulk, "MOST_CONNECTIONS", 1)


async def test_everybody_on_the_roll_is_invited_once_in_batches(duty: Duty) -> None:
    await duty.work()
    assert duty.box.got == Counter(), "nobody ordered it"
    await duty.node.record(LIFE.order_mail())
    assert await duty.counts() == {("invitation", "queued"): 7}
    await duty.work()
    assert await duty.counts() == {("invitation", "queued"): 4, ("invitation", "sent"): 3}
    await duty.work(5)
    assert duty.box.got == Counter(EVERYBODY)
    assert await duty.counts() == {("invitation", "sent"): 7}
    assert duty.node.kinds.count("MailClaimed") == duty.node.kinds.count("MailReported") == 3
    message = duty.box.sent[0]
    assert message["Subject"] == "Einladung zur Abstimmung: Election one"
    assert "https://vote.example" in text_of(message) and "Freitag, 15. Januar 2027, 09:00 (UTC)" in text_of(message)


async def test_no_mail_is_stopped_by_what_a_dishonest_leader_claimed(duty: Duty) -> None:
    for kind in ("invitation", "issued"):
        claim = MailClaimed(
            command=kind.encode(), election=LIFE.election, kind=kind, round=1 << 40, first=1 << 39, count=0, last=True
        )
        await duty.node.append(happens(claim))
    await duty.node.record(LIFE.order_mail())
    await duty.node.record(LIFE.issue(LIFE.voters[0]))
    await duty.work(5)
    assert duty.box.got == Counter([*EVERYBODY, EVERYBODY[0]])


async def test_a_mail_that_waits_for_its_turn_is_dropped_when_its_member_is_erased(
    duty: Duty, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def erased_meanwhile(messages: list[MailMessage], *more: Any) -> list[Delivery]:
        gone.append(messages[-1].address)
        await duty.node.record(c.CancelElection(LIFE.election, LIFE.organiser))
        await duty.connection.execute(
            "delete from roll_tags where tag = %b", (LIFE.tag(LIFE.voters[EVERYBODY.index(gone[0])]),)
        )
        return await send(messages, *more)

    gone, send = list[str](), duty.mailing._sender.send
    monkeypatch.setattr(duty.mailing._sender, "send", erased_meanwhile)
    await duty.node.record(LIFE.order_mail())
    await duty.work(3)
    assert len(duty.box.sent) == 2 and gone[0] not in duty.box.got


async def test_a_follower_mails_nobody(duty: Duty) -> None:
    await duty.node.record(LIFE.order_mail())
    duty.node.core.role = FOLLOWER
    await duty.work(3)
    assert duty.box.sent == []


async def test_nothing_is_claimed_while_no_mail_can_go_out(duty: Duty) -> None:
    await duty.node.record(LIFE.order_mail())
    duty.box.down = True
    await duty.work(3)
    assert await duty.counts() == {("invitation", "queued"): 7}
    duty.box.down = False
    duty.clock.time += 60
    await duty.work(3)
    assert duty.box.got == Counter(EVERYBODY)


@pytest.mark.parametrize("cause", ["unreachable", "login"])
async def test_an_alarm_that_a_sign_in_code_raised_ends_without_another_mail(duty: Duty, cause: Any) -> None:
    await duty.work()
    worker = Provider(duty.box, duty.redis, duty.limits, duty.clock)
    await worker.note(cause, "down")
    await duty.work(2)
    assert await worker.trouble() is not None, "the pause is kept"
    duty.clock.time += 60
    await duty.work(2)
    assert await worker.trouble() is None and duty.box.sent == []


async def test_the_login_is_tried_every_day_without_any_mail(duty: Duty, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse() -> None:
        raise MailDown("535 the secret has expired", "login")

    worker = Provider(duty.box, duty.redis, duty.limits, duty.clock)
    await duty.work()
    monkeypatch.setattr(duty.box, "session", refuse)
    duty.clock.time += DAY_S - 1
    await duty.work()
    assert await worker.trouble() is None
    duty.clock.time += 1
    await duty.work()
    assert "expired" in (await worker.grave_trouble()).words


@pytest.mark.parametrize(("lost", "sent"), [(1, 0), (2, 3)], ids=["claim", "report"])
async def test_a_step_whose_answer_was_lost_is_made_again_and_each_mail_is_sent_once(
    duty: Duty, lost: int, sent: int
) -> None:
    await duty.node.record(LIFE.order_mail())
    duty.node.lost = lost
    await duty.work()
    assert len(duty.box.sent) == sent, "a claim that may not be recorded is not sent"
    await duty.work(6)
    assert duty.box.got == Counter(EVERYBODY)
    assert await duty.counts() == {("invitation", "sent"): 7}


async def test_what_a_process_that_died_had_claimed_is_unknown_and_not_sent_again(
    duty: Duty, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Entries of this log bear the time at which it began.
    monkeypatch.setattr(mailing, "LOST_AFTER_US", VOTING_US - START_US + 1_000_000)
    await duty.node.record(LIFE.order_mail())
    await duty.node.record(LIFE.claim_mail(*LIFE.voters[:2]))
    duty.restart()
    await duty.work(4)
    assert duty.box.got == Counter(EVERYBODY[2:])
    assert (await duty.counts())["invitation", "sending"] == 2
    duty.node.now_us += mailing.LOST_AFTER_US + 1
    await duty.work(4)
    assert (await duty.counts())["invitation", "unknown"] == 2
    assert duty.box.got == Counter(EVERYBODY[2:])
    reports = duty.node.kinds.count("MailReported")
    await duty.work(4)
    assert duty.node.kinds.count("MailReported") == reports, "said once"


async def test_refused_mail_is_shown_per_voter_and_only_what_was_not_sent_is_tried_again(duty: Duty) -> None:
    no_user, busy, lost = EVERYBODY[0], EVERYBODY[1], EVERYBODY[2]
    duty.box.outcomes = {
        no_user: Delivery("bounced", "550 no such user"),
        busy: Delivery("deferred", "451 later"),
        lost: Delivery("unknown", "the line broke"),
    }
    await duty.node.record(LIFE.order_mail())
    await duty.work(4)
    states = {"bounced": 1, "deferred": 1, "unknown": 1, "sent": 4}
    assert await duty.counts() == {("invitation", state): count for state, count in states.items()}
    page = await mail_views.page(duty.connection, LIFE.election, None, "bounced", (b"", ""), 10)
    assert [(mail.voter, mail.reason) for mail in page] == [(LIFE.listed(LIFE.voters[0]), "550 no such user")]
    wanted = roll_views.Wanted(status="unreachable")
    [line] = await roll_views.page(duty.connection, LIFE.election, wanted, mail_due.START, 10)
    assert (line.voter, line.status) == (page[0].voter, "unreachable")
    duty.box.outcomes = {}
    await duty.work(4)
    assert busy not in duty.box.got, "not before its time"
    duty.node.now_us += 301_000_000
    await duty.work(4)
    assert duty.box.got == Counter(EVERYBODY[1:])


async def test_a_node_that_is_stopped_gives_back_what_it_has_not_sent(duty: Duty) -> None:
    await duty.node.record(LIFE.order_mail())

    def stop() -> None:
        duty.mailing._sender.stopping = True

    duty.box.before = stop
    await duty.work()
    assert len(duty.box.sent) == 1
    assert await duty.counts() == {("invitation", "sent"): 1, ("invitation", "queued"): 6}
    duty.box.before = lambda: None
    duty.restart()
    await duty.work(5)
    assert duty.box.got == Counter(EVERYBODY)


async def test_an_order_ends_with_its_election(duty: Duty) -> None:
    await duty.node.record(LIFE.order_mail("reminder"))
    await duty.node.record(LIFE.close())
    await duty.work(3)
    assert duty.box.sent == [] and await duty.counts() == {}


async def test_an_error_of_ours_ends_the_mail_of_one_voter_alone(duty: Duty, caplog: pytest.LogCaptureFixture) -> None:
    await duty.node.record(LIFE.order_mail())

    def fail() -> None:
        duty.box.before = lambda: None
        raise RuntimeError("our bug")

    duty.box.before = fail
    await duty.work(5)
    assert "a mail failed" in caplog.text
    assert await duty.counts() == {("invitation", "unknown"): 1, ("invitation", "sent"): 6}


async def test_an_address_that_no_header_can_hold_ends_the_mail_of_one_voter_alone(
    duty: Duty, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Such addresses were taken once, and old logs have them."""
    found = Writer._members

    async def members(self: Writer, *arguments: Any) -> dict[bytes, Any]:
        known = await found(self, *arguments)
        odd = (one for one in known.values() if one.address == EVERYBODY[0])
        return known | {one.voter: msgspec.structs.replace(one, address="a\nb@example.org") for one in odd}

    monkeypatch.setattr(Writer, "_members", members)
    await duty.node.record(LIFE.order_mail())
    await duty.work(5)
    assert duty.box.got == Counter(EVERYBODY[1:])
    assert await duty.counts() == {("invitation", "bounced"): 1, ("invitation", "sent"): 6}


@pytest.mark.parametrize("step", ["ordered", "deferred", "issued"])
async def test_an_election_whose_mail_cannot_be_written_keeps_no_other_waiting(
    duty: Duty, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, step: str
) -> None:
    due = getattr(mail_due, step)

    async def with_a_broken_one(*arguments: Any) -> list[mail_due.MailRound]:
        return [mail_due.MailRound(b"broken", "invitation", 1, None, "open", b"no draft", None), *await due(*arguments)]

    def of_anybody(asked: Callable[..., Awaitable[Any]], found: Any) -> Callable[..., Awaitable[Any]]:
        async def answer(*arguments: Any) -> Any:
            return found if arguments[1].election == b"broken" else await asked(*arguments)

        return answer

    monkeypatch.setattr("ballot.projections.jobs.duty.FIRST_REST_S", 600.0)
    monkeypatch.setattr(mail_due, step, with_a_broken_one)
    somebody = [LIFE.listed(LIFE.voters[0])]
    monkeypatch.setattr(mail_due, "voters", of_anybody(mail_due.voters, (somebody, mail_due.START)))
    for name in ("not_noted", "retries"):
        monkeypatch.setattr(mail_due, name, of_anybody(getattr(mail_due, name), dict.fromkeys(somebody, 1)))
    await duty.node.record(LIFE.order_mail())
    await duty.node.record(LIFE.issue(LIFE.voters[0]))
    await duty.work(4)
    assert await duty.counts() == {("invitation", "sent"): 7, ("issued", "sent"): 1}
    assert caplog.text.count("a job failed for one election") == 1, "it is not tried again at once"
    assert duty.node.metrics.duty_failures.labels("mail")._value.get() == 1
    assert duty.node.metrics.duty_failed_at._value.get() > 0


async def test_trustees_are_asked_for_their_keys_once_the_count_waits_for_them_and_reminded_once(duty: Duty) -> None:
    async def days(count: int) -> Counter[str]:
        # Entries have the times of the chain, which begins there.
        duty.node.now_us = START_US + 3_600_000_000 + count * mail_due.REMIND_TRUSTEES_US
        await duty.work(3)
        return Counter(duty.box.got)

    for command in (LIFE.close(), LIFE.publish(0, [], last=True)):
        await duty.node.record(command)
    assert await days(0) == {}, "nobody opens a board that does not stand"
    await duty.node.record(LIFE.erase())
    assert await days(0) == {"trustee1@example.org": 1, "trustee2@example.org": 1}
    assert "https://vote.example/trustee/#" in text_of(duty.box.sent[0])
    assert await duty.counts() == {("release", "sent"): 2}
    await duty.node.record(LIFE.release(1))
    assert await days(1) == {"trustee1@example.org": 1, "trustee2@example.org": 2}
    assert await days(5) == {"trustee1@example.org": 1, "trustee2@example.org": 2}


async def test_the_log_of_mail_names_nobody(duty: Duty, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level("DEBUG")
    duty.box.outcomes = {EVERYBODY[0]: Delivery("bounced", f"550 <{EVERYBODY[0]}> no such user")}
    await duty.node.record(LIFE.order_mail())
    await duty.work(4)
    lines: list[Any] = [vars(record) for record in caplog.records if record.name == "ballot.mail"]
    assert {"kind": "invitation", "outcomes": {"bounced": 1, "sent": 2}}.items() <= lines[0].items() or len(lines) > 1
    assert "example.org" not in repr(lines)


async def test_a_refusal_about_us_is_no_attempt_however_often_it_comes(duty: Duty) -> None:
    duty.box.outcomes = dict.fromkeys(EVERYBODY, Delivery("held", "550 5.4.5 Daily limit", "quota"))
    await duty.node.record(LIFE.order_mail(), LIFE.issue(LIFE.voters[0]))
    for _ in range(24):
        await duty.work(2)
        duty.clock.time += 3600
        duty.node.now_us += 400_000_000
    assert await duty.counts() == {("invitation", "queued"): 7, ("issued", "queued"): 1}
    await duty.node.record(LIFE.order_mail(number=2))
    duty.box.outcomes = {}
    await duty.work(5)
    assert duty.box.got == Counter([*EVERYBODY, EVERYBODY[0]])
    page = await mail_views.page(duty.connection, LIFE.election, None, None, (b"", ""), 10)
    assert [(mail.state, mail.attempt, mail.is_shared) for mail in page] == [("sent", 1, False)] * 8


async def test_all_that_failed_or_are_in_doubt_are_sent_again_and_nobody_else(duty: Duty) -> None:
    duty.box.outcomes = {EVERYBODY[0]: Delivery("bounced", "550 no"), EVERYBODY[1]: Delivery("unknown")}
    await duty.node.record(LIFE.order_mail())
    await duty.work(4)
    duty.box.outcomes = {}
    listed = [LIFE.listed(who) for who in LIFE.voters]
    assert sorted(await mail_views.failed(duty.connection, LIFE.election, "invitation")) == sorted(listed[:2])
    for click in ("first", "second"):
        await duty.node.record(
            c.MailFailedAgain(LIFE.command(click), LIFE.election, LIFE.organiser, "invitation", listed)
        )
        await duty.work(2)
    assert duty.box.got == Counter([*EVERYBODY, EVERYBODY[1]])
    assert await duty.counts() == {("invitation", "sent"): 7}


async def test_the_confirmation_is_in_the_language_in_which_the_voter_voted(duty: Duty) -> None:
    await VoterLanguages(duty.redis).keep(LIFE.election, LIFE.listed(LIFE.voters[0]), "nl")
    await duty.node.record(LIFE.issue(LIFE.voters[0]), LIFE.issue(LIFE.voters[1]))
    await duty.work(2)
    subjects = {str(one["To"]): one["Subject"].partition(":")[0] for one in duty.box.sent}
    assert subjects == {EVERYBODY[0]: "Over uw stem", EVERYBODY[1]: "Zu Ihrer Stimmabgabe"}
    assert await duty.redis.keys("mail:language:*") == []


@pytest.mark.parametrize(("connections", "logins"), [(0, 1), (3, 1), (1, 3)])
async def test_a_trickle_shares_one_connection_unless_codes_need_it(
    duty: Duty, monkeypatch: pytest.MonkeyPatch, connections: int, logins: int
) -> None:
    monkeypatch.setattr(bulk, "MOST_CONNECTIONS", 10)
    duty.limits = MailLimits(connections=connections)
    duty.restart()
    for first in (0, 2, 4):
        await duty.node.record(*map(LIFE.issue, LIFE.voters[first : first + 2]))
        await duty.work(2)
        duty.clock.time += KEPT_S / 2
    assert (len(duty.box.sent), duty.box.logins) == (6, logins)
    duty.clock.time += KEPT_S
    await duty.work()
    assert duty.box.logouts == logins


async def test_the_pages_of_mail_agree_with_the_sums(duty: Duty) -> None:
    duty.box.outcomes = {EVERYBODY[0]: Delivery("bounced", "550 no")}
    await duty.node.record(LIFE.issue(LIFE.voters[6]), LIFE.order_mail(), LIFE.order_mail("reminder"))
    for _ in range(4):
        listed, after = [], (b"", "")
        while page := await mail_views.page(duty.connection, LIFE.election, None, None, after, 2):
            listed += page
            after = page[-1].voter, page[-1].kind
        assert len(listed) == 7 + 6 + 1 and Counter((mail.kind, mail.state) for mail in listed) == await duty.counts()
        await duty.work()


async def test_1000_invitations_and_all_codes_pass_a_provider_that_takes_14_a_second_and_400_a_day(
    dsn: str, redis: Redis, monkeypatch: pytest.MonkeyPatch
) -> None:
    """70 codes a day, also while invitations go out. On the second day all restarts, and Redis has lost everything."""
    monkeypatch.setattr(mailing, "BATCH", 100)
    duty, waits = Duty(dsn, redis), []
    clock, began = duty.clock, duty.clock.now()
    duty.box, duty.limits = Limited(clock, rate=14, per_day=400), MailLimits(rate=14, per_day=400)
    duty.restart()
    voters = [replace(LIFE.new_voter(f"v{number}"), address=f"v{number}@example.org") for number in range(1000)]
    adding = [
        c.AddVoters(LIFE.command(at), LIFE.election, LIFE.organiser, voters[at : at + 250])
        for at in range(0, 1000, 250)
    ]
    await duty.node.record(
        *LIFE.people(), c.DraftElection(LIFE.election, LIFE.organiser, DRAFT), *adding, LIFE.order_mail()
    )
    forecast_s = await duty.mailing._provider.duration_s(1000)

    async def lead() -> None:
        while await duty.counts() != {("invitation", "sent"): 1000}:
            assert clock.now() < began + 4 * DAY_S
            duty.node.now_us = int(clock.now() * 1e6)
            claims = await column(duty.connection, "select claim from mail_claims")
            await duty.work()
            # The entries of this log have no clock.
            dating = "update mail_claims set claimed_us = %s where claim <> all(%s)"
            await duty.connection.execute(dating, (duty.node.now_us, claims))
            rest_s = -(clock.now() - began) % DAY_S  # After the first quarter of an hour, a day's quota is used.
            await clock.sleep(0 if duty.mailing._more else 60 if rest_s > DAY_S - 900 else min(rest_s + 1, 7200))
        assert abs(clock.now() - began - forecast_s) < 3600 and round(forecast_s / DAY_S) == 3

    async def sign_in() -> None:
        outbox = Outbox(Provider(duty.box, redis, duty.limits, clock), "ballot@example.org")
        for day in range(4):
            for number in range(70):
                await clock.sleep(began + day * DAY_S + number**3 / 9 - clock.now())
                asked = clock.now()
                assert (await outbox.send("code@example.org", letter("taken", "en"), 600)).state == "sent"
                waits.append(clock.now() - asked)
            if day == 1:
                await redis.flushall()
                duty.restart()
        await outbox.drain(0)

    async with await AsyncConnection.connect(dsn, autocommit=True, options=mail_due.PLANS) as duty.connection:
        await clock.together(lead(), sign_in())
    assert duty.box.got == Counter({"code@example.org": 280} | {voter.address: 1 for voter in voters})
    assert max(waits) < 10 and not duty.box.refused


async def test_a_lost_connection_ends_the_job_so_that_the_node_replaces_it(duty: Duty, dsn: str) -> None:
    async with await AsyncConnection.connect(dsn) as other:
        await other.execute("select pg_terminate_backend(%s)", (duty.connection.info.backend_pid,))
    with pytest.raises(OperationalError):
        await duty.work(2)
