"""How a node sends mail, from its settings."""

from urllib.parse import unquote, urlsplit

from redis import Redis

from ..drills.mailbox import DrillMailer
from ..mail.transport import MailboxMailer, Mailer, SmtpMailer
from ..projections.jobs.mail_writing import MailSender
from .config import ConfigError, Settings


def make_mailer(settings: Settings) -> Mailer:
    """Raises ConfigError."""
    mailer = _real_mailer(settings)
    return DrillMailer(mailer, Redis.from_url(settings.redis_url)) if settings.drills else mailer


def _real_mailer(settings: Settings) -> Mailer:
    """Sends to a folder if there is one, else by SMTP: smtp://user:password@host:port, or smtp+plain:// without TLS."""
    if settings.mailbox is not None:
        return MailboxMailer(settings.mailbox)
    if not settings.smtp_url:
        raise ConfigError("set BALLOT_SMTP_URL or BALLOT_MAILBOX: without one of them nobody can get a code")
    parts = urlsplit(settings.smtp_url)
    if parts.scheme not in ("smtp", "smtp+plain") or not parts.hostname:
        raise ConfigError("BALLOT_SMTP_URL must be smtp://user:password@host:port")
    return SmtpMailer(
        parts.hostname,
        parts.port or 587,
        user=unquote(parts.username or ""),
        password=unquote(parts.password or ""),
        starttls=parts.scheme == "smtp",
    )


def make_post(settings: Settings) -> MailSender:
    """Raises ConfigError."""
    return MailSender(make_mailer(settings), settings.mail_from, settings.site_url)
