"""Whether mail really leaves. A provider may accept the login, and still refuse every message."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress

from redis.exceptions import RedisError

from ..mail.letter import Letter
from ..mail.provider import Provider
from ..mail.transport import MailDown
from ..node.config import Settings
from ..node.mail_sender import make_mailer
from ..redis_clients import make_redis
from . import checks
from .alarms import Alarms, send
from .config import HostConfig, HostError, HostFolder
from .servers import is_running, node_settings

TRY_IT = "`ballot host doctor --test-mail`"
TEST_MAIL = """Hello,

this is the test that you asked your voting server for. Voters' emails contain personal links, so check two things:

1. This link must lead straight to {name}. If it does not, turn off your provider's click tracking.

   {site}/ops/

2. If this email is in the "Sent" folder of {sender}, every personal link will be too. Nobody with a stake in an
   election may be able to read that mailbox.
"""


def _with_provider[T](settings: Settings, work: Callable[[Provider], Awaitable[T]]) -> T:
    """With what the node's processes know of the account. Raises RedisError."""

    async def run() -> T:
        async with make_redis(settings.redis_url) as redis:
            return await work(Provider(make_mailer(settings), redis, settings.mail_limits))

    return asyncio.run(run())


def note_sent(settings: Settings) -> None:
    """A message that the host has sent itself counts for the quota, and shows that the provider takes mail."""

    async def note(provider: Provider) -> None:
        await provider.count("single", 1, provider.clock.now())
        await provider.forget_trouble()

    _with_provider(settings, note)


async def _sent_today(provider: Provider) -> int:
    if block := await provider.block():
        raise HostError(f"{block.words}: have your provider lift the block, and resume the mailings at /ops/")
    if trouble := await provider.grave_trouble():
        raise HostError(f"no mail leaves ({trouble.words}): mend that at your provider, and run {TRY_IT}")
    return (await provider.usage()).total


def check(folder: HostFolder, config: HostConfig) -> str:
    """Sends nothing. Raises HostError, Advice."""
    checks.mail_login(config, folder.smtp_password.read_text())
    with suppress(RedisError):
        if is_running(folder) and (sent := _with_provider(node_settings(folder, config), _sent_today)):
            return f"the provider accepts the login, and took {sent} message{'s' * (sent > 1)} in the last 24 hours"
    raise checks.Advice(f"the provider accepts the login, but no recent message shows that it takes mail: run {TRY_IT}")


def check_inbox(folder: HostFolder, config: HostConfig) -> str:
    """Reads no mail. Raises HostError, Advice."""
    if not config.imap:
        raise checks.Advice('returned mail is not read, and so stays "Sent": use `ballot host install --imap`')
    password = folder.imap_password.read_text() if folder.imap_password.exists() else ""
    checks.inbox_login(config, folder.smtp_password.read_text(), password)
    return "the server can read returned mail"


def send_test(folder: HostFolder, config: HostConfig) -> str:
    """Raises HostError."""
    admins = Alarms(folder, config).recipients
    text = TEST_MAIL.format(name=config.name, site=config.site, sender=config.sender)
    try:
        send(folder, config, admins, Letter(f"{config.name}: a test", text))
    except MailDown as error:
        raise HostError(f"{error} (--smtp and --new-password change the account)") from error
    if is_running(folder):
        note_sent(node_settings(folder, config))
    return f"the provider took a test for {', '.join(admins)}: see that it arrives"
