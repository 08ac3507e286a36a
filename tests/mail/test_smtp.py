"""Real SMTP against a real server: STARTTLS, a login, and what is certain after every way a delivery can end."""

import smtplib
import ssl
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword
from aiosmtpd.smtp import Session as ServerSession

from ballot.local.ports import free_port
from ballot.mail.smtp import BadSmtpUrl, SmtpMailer, own_name, smtp_mailer
from ballot.mail.transport import Delivery, MailDown
from tests.support.certificate import self_signed
from tests.support.smtp import MESSAGE, Server, serving


def send(port: int, tls: Any = "none", **login: str) -> Delivery:
    with SmtpMailer("127.0.0.1", port, tls, **login).session() as session:
        return session.send(MESSAGE)


def test_a_message_arrives_as_it_was_written_also_after_a_refused_one() -> None:
    with (
        serving(server := Server(rcpt="550 5.1.1 no such user")) as port,
        SmtpMailer("127.0.0.1", port, "none").session() as session,
    ):
        assert session.send(MESSAGE) == Delivery("bounced", "550 5.1.1 no such user")
        server.rcpt = "250 ok"
        assert session.send(MESSAGE) == Delivery("sent")
    (received,) = server.received
    assert received == MESSAGE.octets
    assert b"Content-Transfer-Encoding: quoted-printable" in received
    assert received.isascii()


@pytest.mark.parametrize(
    ("server", "state"),
    [
        (Server(rcpt="550 no such user"), "bounced"),
        (Server(rcpt="451 greylisted"), "deferred"),
        (Server(data="554 spam"), "bounced"),
        (Server(data="452 disk full"), "deferred"),
        # About us, not about the voter.
        (Server(mail="550 sender refused"), "held"),
        (Server(drop="rcpt"), "deferred"),
        (Server(drop="data"), "unknown"),
    ],
    ids=["no user", "greylist", "spam", "full", "sender", "lost before", "lost after"],
)
def test_how_a_delivery_ended_is_told_apart(server: Server, state: str) -> None:
    with serving(server) as port:
        outcome = send(port)
    assert outcome.state == state
    assert outcome.reason.isprintable()


def test_a_server_that_ends_a_line_after_some_messages_gets_the_next_over_a_new_one() -> None:
    with (
        serving(server := Server()) as port,
        SmtpMailer("127.0.0.1", port, "none").session() as session,
    ):
        assert session.send(MESSAGE).state == "sent"
        server.mail = "421 4.7.0 enough for one line"
        assert session.send(MESSAGE) == Delivery("held", "421 4.7.0 enough for one line", "throttled")
        server.mail, server.drop = "250 ok", "mail"
        session.send(MESSAGE)
        server.drop = ""
        assert session.send(MESSAGE).state == "sent"
    assert len(server.received) == 2


def test_a_timeout_names_the_usual_block_and_other_ports(monkeypatch: pytest.MonkeyPatch) -> None:
    def drop_packets(*_: object) -> None:
        raise TimeoutError("timed out")

    monkeypatch.setattr("socket.create_connection", drop_packets)
    with pytest.raises(MailDown, match="block this port: try smtp:// with port 587 or 2525"):
        smtp_mailer("smtps://127.0.0.1").check()


def test_a_server_that_is_not_there_or_has_no_starttls_is_trusted_with_nothing() -> None:
    with pytest.raises(MailDown, match="cannot be reached"):
        send(free_port())
    with serving(server := Server()) as port, pytest.raises(MailDown, match="offers no TLS"):
        send(port, "starttls")
    assert server.received == []


@pytest.mark.parametrize("not_offered", ["PLAIN", "LOGIN"])
def test_a_message_goes_over_starttls_and_a_login(tmp_path: Path, monkeypatch, not_offered: str) -> None:
    certificate = self_signed(tmp_path)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(certificate)
    logins: list[LoginPassword] = []

    def authenticate(server: SMTP, session: ServerSession, envelope: Envelope, mechanism: str, data: Any) -> AuthResult:
        logins.append(data)
        if data.password == "rïght".encode():
            return AuthResult(success=True)
        return AuthResult(success=False, handled=False, message=f"535 5.7.8 what is {data.password.decode()}?")

    options: dict[str, Any] = {
        "tls_context": tls,
        "require_starttls": True,
        "authenticator": authenticate,
        "auth_required": True,
        "auth_exclude_mechanism": [not_offered],
    }
    good, bad = {"user": "me", "password": "rïght"}, "wrong-secret"
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    with serving(server := Server(), **options) as port:
        assert send(port, "starttls", **good).state == "sent"
        with pytest.raises(MailDown) as refused:
            send(port, "starttls", user="me", password=bad)
        assert str(refused.value).endswith("535 5.7.8 what is ***?")
        monkeypatch.delenv("SSL_CERT_FILE")
        # Without TLS, and with a certificate that nobody vouches for, not even the password is said.
        with pytest.raises(MailDown):
            send(port, **good)
        with pytest.raises(MailDown):
            send(port, "starttls", **good)
    assert len(server.received) == 1
    assert [login.password for login in logins] == ["rïght".encode(), bad.encode()]


def test_the_answer_to_a_message_may_take_longer_than_any_other(monkeypatch) -> None:
    waits = []
    getreply = smtplib.SMTP.getreply
    monkeypatch.setattr(smtplib.SMTP, "getreply", lambda smtp: waits.append(smtp.sock.gettimeout()) or getreply(smtp))
    with serving(Server()) as port:
        assert send(port).state == "sent"
    assert waits[-3:] == [15, 600, 15]


@pytest.mark.parametrize(
    ("url", "read"),
    [
        ("smtps://me@club.example@mail.example", ("mail.example", 465, "implicit", "me@club.example", "secret")),
        ("smtp://me%40club.example:s%2Fw@mail:2525/", ("mail", 2525, "starttls", "me@club.example", "s/w")),
        ("smtp://me:a/b#c?d[e@f:ä@mail", ("mail", 587, "starttls", "me", "a/b#c?d[e@f:ä")),
        ("smtp+plain://[::1]:25", ("::1", 25, "none", "", "secret")),
    ],
)
def test_an_address_names_server_and_login(url, read) -> None:
    mailer = smtp_mailer(url, "secret")
    assert (mailer.host, mailer.port, mailer.tls, mailer.user, mailer.password) == read


@pytest.mark.parametrize("url", ["me:hush@mail", "smtp://me:hush/hush", "smtp://me:hush@mail:99999", "smtp://me:hush@"])
def test_a_wrong_address_is_not_quoted(url) -> None:
    with pytest.raises(BadSmtpUrl) as refused:
        smtp_mailer(url)
    assert "hush" not in str(refused.value)


@pytest.mark.parametrize(
    ("reply", "cause", "words"),
    [
        ("454 4.7.0 Temporary authentication failure", "throttled", "turned us away"),
        ("454 4.7.0 Too many login attempts, please try again later", "login", "check user and password"),
        ("550 5.7.30 Basic authentication is not supported for Client Submission", "login", "use OAuth"),
        ("535 5.7.139 Authentication unsuccessful, basic authentication is disabled", "login", "use OAuth"),
    ],
)
def test_a_refused_login_is_not_always_a_wrong_password(reply, cause, words):
    def refuse(*_):
        return AuthResult(success=False, handled=False, message=reply)

    with (
        serving(Server(), authenticator=refuse, auth_require_tls=False) as port,
        pytest.raises(MailDown, match=words) as down,
    ):
        send(port, user="me", password="secret")  # noqa: S106
    assert down.value.cause == cause


@pytest.mark.parametrize(
    ("site", "name"),
    [
        ("https://vote.example.org:8443", "vote.example.org"),
        ("https://wähl.example", "xn--whl-qla.example"),
        ("http://localhost:8000", "club.example"),
        ("https://192.0.2.1", "club.example"),
    ],
)
def test_the_server_is_greeted_with_the_sites_name(site, name):
    names = []

    class Relay(Server):
        async def handle_DATA(self, server, session, envelope):  # noqa: N802
            names.append(session.host_name)
            return "250 ok"

    with serving(Relay()) as port:
        mailer = smtp_mailer(f"smtp+plain://127.0.0.1:{port}", own_name=own_name("Club <vote@club.example>", site))
        with mailer.session() as session:
            session.send(MESSAGE)
    assert names == [name]


@pytest.mark.parametrize(("named", "state"), [("ballot@example.org", "held"), ("voter@example.org", "bounced")])
def test_a_refusal_that_names_only_the_sender_is_about_us(named, state):
    words = "Email address is not verified. The following identities failed the check in region EU-WEST-1"
    with serving(Server(data=f"554 Message rejected: {words}: {named}")) as port:
        assert send(port).state == state
