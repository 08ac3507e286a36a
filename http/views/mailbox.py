"""Shows the mail that a node writes into a folder instead of sending it."""

import asyncio
from collections.abc import Callable
from datetime import UTC, datetime
from email import message_from_bytes, policy
from functools import lru_cache
from itertools import islice
from pathlib import Path
from typing import Annotated

import msgspec

from ...mail.message import plain_text
from ..plumbing.parse import doc
from ..plumbing.problems import Refused

MAILS_SHOWN = 50


class Mail(msgspec.Struct, frozen=True):
    to: str
    subject: str
    at: Annotated[datetime, doc("When it was written.")]
    text: str


class Mailbox(msgspec.Struct, frozen=True):
    """The newest messages, newest first."""

    messages: list[Mail]


async def mail_in(folder: Path | None, wanted: Callable[[str], bool] = bool) -> Mailbox:
    """As `read_mailbox`. Raises Refused(NoMailbox) if mail is really sent."""
    if folder is None:
        raise Refused("NoMailbox", "mail goes out by SMTP here")
    return Mailbox(await asyncio.to_thread(read_mailbox, folder, wanted))


def read_mailbox(folder: Path, wanted: Callable[[str], bool] = bool) -> list[Mail]:
    """The newest messages of a Maildir, newest first, to the addresses that are `wanted`."""
    newest = sorted([*folder.glob("new/*"), *folder.glob("cur/*")], key=_moment, reverse=True)
    return list(islice((mail for file in newest if wanted((mail := _read(file)).to)), MAILS_SHOWN))


@lru_cache(maxsize=1000)
def _read(file: Path) -> Mail:
    """Cached, because a message never changes and the page asks every other second."""
    octets = file.read_bytes()
    message = message_from_bytes(octets, policy=policy.default)
    at = datetime.fromtimestamp(_moment(file), UTC)
    return Mail(str(message["To"]), str(message["Subject"]), at, plain_text(octets))


def _moment(file: Path) -> float:
    """The time of a message. The name of its file begins with the second, and then has the microseconds."""
    seconds, _, rest = file.name.partition(".")
    digits = rest.removeprefix("M").partition("P")[0]
    return int(seconds) + (int(digits) / 1e6 if digits.isdigit() else 0)
