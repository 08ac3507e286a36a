"""XOAUTH2 against a mail server and a token endpoint on loopback, which answer as Microsoft's and Google's do."""

import pytest

from ballot.local.ports import free_port
from ballot.mail.oauth import MICROSOFT_SCOPE
from ballot.mail.smtp import BadSmtpUrl, smtp_mailer
from ballot.mail.transport import MailDown
from tests.support.smtp import MESSAGE, SECRET, serving_oauth


@pytest.fixture
def provider():
    with serving_oauth() as provider:
        yield provider


def send(mailer):
    with mailer.session() as session:
        return session.send(MESSAGE).state


def test_a_client_secret_gets_a_token_that_is_kept_and_renewed_in_time(provider):
    mailer, now = smtp_mailer(provider.url, SECRET + "\n"), [0]
    mailer.tokens._now = lambda: now[0]
    assert [send(mailer), send(mailer)] == ["sent"] * 2
    assert provider.forms == [
        {"grant_type": "client_credentials", "client_id": "ours", "client_secret": SECRET, "scope": MICROSOFT_SCOPE}
    ]
    now[0] = 3500
    assert (send(mailer), len(provider.forms), provider.logins) == ("sent", 2, 3)


def test_a_refresh_token_is_used_and_then_the_one_that_replaces_it(provider):
    mailer = smtp_mailer(provider.url, f"{SECRET} 1//0")
    assert send(mailer) == "sent"
    provider.valid.clear()
    assert send(mailer) == "sent", "a token that was withdrawn is replaced at once"
    assert [(form["grant_type"], form["refresh_token"], form.get("scope")) for form in provider.forms] == [
        ("refresh_token", "1//0", None),
        ("refresh_token", "1//1", None),
    ]


def test_a_connection_that_outlives_its_token_is_made_anew(provider):
    answers = iter(["451 4.7.0 Session invalidated - AccessTokenExpired", "250 ok"])
    with smtp_mailer(provider.url, SECRET).session() as session:
        provider.valid.clear()
        provider._say = lambda server, step: next(answers) if step == "mail" else "250 ok"
        assert session.send(MESSAGE).state == "sent"


@pytest.mark.parametrize(
    ("secret", "answer", "cause", "words"),
    [
        ("hush", None, "login", "invalid_client AADSTS7000215"),
        (f"{SECRET} hush", (400, {"error": "invalid_grant"}), "login", "invalid_grant"),
        (SECRET, (200, "a page"), "login", "no token"),
        (SECRET, (302, {}), "login", "status 302"),
        (SECRET, (503, {}), "unreachable", "status 503"),
    ],
)
def test_why_there_is_no_token_is_said_without_the_secret(provider, secret, answer, cause, words):
    provider.answer = answer
    with pytest.raises(MailDown, match=words) as down:
        send(smtp_mailer(provider.url, secret))
    assert down.value.cause == cause and "hush" not in str(down.value)


def test_a_token_endpoint_that_is_away_is_no_wrong_password(provider):
    with pytest.raises(MailDown, match="cannot be reached") as down:
        send(smtp_mailer(f"{provider.account}?oauth=http://127.0.0.1:{free_port()}/token&client=ours", SECRET))
    assert down.value.cause == "unreachable"


def test_a_client_without_rights_to_the_mailbox_is_told_so(provider):
    provider.may_send = False
    with pytest.raises(MailDown, match=r"may send as this user: 535 5\.7\.3") as down:
        send(smtp_mailer(provider.url, SECRET))
    assert (down.value.cause, provider.logins) == ("login", 2)


@pytest.mark.parametrize(
    "url",
    [
        "smtp://me@mail.example?oauth=https://login.example/token",
        "smtp://me@mail.example?oauth=http://login.example/token&client=ours",
        "smtp://me@mail.example?oauth=https://login.example/token&client=ours&secret=hush",
        "smtp://mail.example?oauth=https://login.example/token&client=ours",
        "smtp://me:hush?hush",
    ],
)
def test_an_incomplete_or_unsafe_address_is_refused(url):
    with pytest.raises(BadSmtpUrl) as refused:
        smtp_mailer(url)
    assert "hush" not in str(refused.value)
