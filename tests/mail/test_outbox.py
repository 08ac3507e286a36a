"""Single mails: they never stand in the way of a request, and no secret of theirs gets into a log."""

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import cast

import pytest

from ballot.http.views.mailbox import read_mailbox
from ballot.mail.letter import Letter
from ballot.mail.message import MailMessage
from ballot.mail.outbox import Outbox
from ballot.mail.refusal import read_refusal
from ballot.mail.transport import Delivery, MailboxMailer, MailDown, MailSession, State
from tests.support.mail import TurnedClock, alone
from tests.support.waiting import PATIENCE_S


class Server:
    """Counts its sessions and messages. `connect` may take long or raise MailDown."""

    def __init__(self, connect: Callable[[], object] = bool) -> None:
        self._connect = connect
        self.sessions = self.ended = self.messages = 0
        self.states: list[str] = []

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        self._connect()
        self.sessions += 1
        yield self
        self.ended += 1

    def send(self, message: MailMessage) -> Delivery:
        self.messages += 1
        return Delivery(cast(State, self.states.pop(0) if self.states else "sent"))


def refuse() -> None:
    raise MailDown("no route to host")


def post(outbox: Outbox, *, pretend: bool = False) -> None:
    outbox.post("voter@example.org", "code", "en", pretend, code="012345", minutes="10")


async def test_a_message_lands_in_the_mailbox_and_can_be_shown(tmp_path: Path) -> None:
    assert read_mailbox(tmp_path / "none") == []
    outbox = Outbox(alone(MailboxMailer(tmp_path / "box"), TurnedClock()), "ballot@example.org")
    post(outbox)
    await outbox.drain(PATIENCE_S)
    (mail,) = read_mailbox(tmp_path / "box")
    assert (mail.to, mail.subject) == ("voter@example.org", "Your code")
    assert "Your code: 012345" in mail.text.splitlines()
    [file] = (tmp_path / "box" / "new").iterdir()
    assert b"\nYour code: 012345\n" in file.read_bytes()


async def test_mail_that_cannot_go_out_disturbs_nobody(caplog: pytest.LogCaptureFixture) -> None:
    outbox = Outbox(alone(Server(refuse), TurnedClock()), "ballot@example.org")
    post(outbox)
    await outbox.drain(PATIENCE_S)
    lines = [vars(line) for line in caplog.records]
    assert (lines[0]["reason"], lines[-1]["levelname"], lines[-1]["outcome"]) == ("no route to host", "ERROR", "held")
    assert "012345" not in repr(lines) and "voter@example.org" not in repr(lines)


async def test_pretending_does_all_but_sends_nothing_and_says_nothing(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level("DEBUG", "ballot")
    server = Server()
    outbox = Outbox(alone(server, TurnedClock()), "ballot@example.org")
    post(outbox, pretend=True)
    await outbox.drain(PATIENCE_S)
    assert (server.sessions, server.messages) == (1, 0)
    assert not [record for record in caplog.records if record.name.startswith("ballot")]


async def test_mail_that_waits_for_a_slow_server_has_an_end_and_keeps_no_other_thread(monkeypatch) -> None:
    released = threading.Event()
    outbox = Outbox(alone(Server(lambda: released.wait(2 * PATIENCE_S)), TurnedClock()), "ballot@example.org")
    monkeypatch.setattr("ballot.mail.outbox.MOST_WAITING", 20)
    for _ in range(25):
        post(outbox)
    assert outbox.full and len(outbox._sending) == 20
    await asyncio.wait_for(asyncio.to_thread(int), PATIENCE_S)
    released.set()
    await outbox.drain(PATIENCE_S)
    assert not outbox.full


async def test_messages_share_a_line_and_one_that_failed_is_tried_again_over_a_new_one() -> None:
    server = Server()
    outbox = Outbox(alone(server, TurnedClock()), "ballot@example.org")
    for states, lines in ((["sent"], 1), (["bounced"], 1), (["deferred", "sent"], 2), (["unknown"] * 2, 3)):
        server.states = states
        post(outbox)
        await asyncio.wait(outbox._sending)
        assert (server.sessions, server.states) == (lines, [])
    assert server.messages == 6, "one in doubt is sent once more, and no more"
    post(outbox)
    await outbox.drain(PATIENCE_S)
    assert server.ended == server.sessions == 4


async def test_a_worker_that_ends_says_which_messages_were_not_sent() -> None:
    outbox, unsent = Outbox(alone(Server(refuse)), "ballot@example.org"), asyncio.Queue()
    outbox.post("voter@example.org", "taken", "en", unsent=lambda: unsent.put("taken"))
    await outbox.drain(0.01)
    assert unsent.get_nowait() == "taken"


async def test_unclear_refusals_of_several_addresses_raise_the_alarm_and_keep_the_codes():
    server, clock = Server(), TurnedClock()
    provider, mended_at = alone(server, clock), clock.now() + 100
    outbox, letter = Outbox(provider, "ballot@example.org"), Letter("Code", "1", "1")
    refusal = read_refusal("message", 554, "Message rejected: Email address is not verified")
    server.send = lambda message: refusal if clock.now() < mended_at else Delivery("sent")
    for address in ("a@example.org", "a@example.org", "a@example.org", "b@example.org"):
        assert (await outbox.send(address, letter, 5)).state == "bounced"
    assert await provider.grave_trouble() is None
    assert (await outbox.send("c@example.org", letter, 5)).state == "held"
    assert "not verified" in (await provider.grave_trouble()).words
    assert (await outbox.send("d@example.org", letter, 600)).state == "sent"
    await outbox.drain(PATIENCE_S)


async def test_a_pause_that_began_while_the_clock_was_ahead_ends_when_it_comes_back():
    clock = TurnedClock()
    provider = alone(Server(), clock)
    await provider.note("login", "535 no")
    clock.time -= 30 * 86400
    assert await provider.trouble() is None
