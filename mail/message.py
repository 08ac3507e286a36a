"""Makes messages from a letter. The parts that are the same for everybody are made only once."""

from binascii import b2a_qp
from email import policy
from email.errors import MessageError
from email.header import Header
from email.message import EmailMessage
from email.utils import formatdate
from functools import lru_cache
from typing import NamedTuple
from uuid import uuid4

from .address import normal_address
from .letter import Letter

DOMAIN = "ballot.invalid"


class MailMessage(NamedTuple):
    """One message to one person. `octets` is what is sent (RFC 5322), in ASCII."""

    sender: str
    address: str
    octets: bytes


class BulkLetter:
    """A letter to many people: the parts that are the same in every message."""

    def __init__(self, sender: str, letter: Letter) -> None:
        """Raises ValueError if the sender or the subject cannot be in a header."""
        self._sender, headers = _headers(sender, " ".join(letter.subject.splitlines()))
        text = b2a_qp(b"".join(line + b"\r\n" for line in letter.text.encode().splitlines()), istext=True)
        self._same = f"Date: {formatdate()}\r\n".encode() + headers + text

    def fill_in(self, address: str, name: str = "") -> MailMessage:
        """`name`: the Message-ID before the @, by default a random one. Raises BadAddress."""
        address = normal_address(address)  # Nothing in one needs to be encoded, or could begin another header.
        own = f"To: {address}\r\nMessage-ID: <{name or uuid4().hex}@{DOMAIN}>\r\n"
        return MailMessage(self._sender, address, own.encode() + self._same)


# Making headers takes longer than the rest of a message, and codes have only one subject in each language.
@lru_cache(maxsize=64)
def _headers(sender: str, subject: str) -> tuple[str, bytes]:
    """The sender's bare address, and the headers that are the same for everybody."""
    message = EmailMessage(policy.SMTP)
    try:
        message["From"], line = sender, _subject(subject)
    except MessageError as error:
        raise ValueError("a sender or subject cannot be put into a message") from error
    message["Auto-Submitted"] = "auto-generated"
    # Every mail server accepts ASCII.
    message.set_content("", cte="quoted-printable")
    return message["From"].addresses[0].addr_spec, line + message.as_bytes().rstrip() + b"\r\n\r\n"


def _subject(text: str) -> bytes:
    """The header line. `EmailMessage` loses or doubles spaces when it folds a subject that is not ASCII."""
    charset = "us-ascii" if text.isascii() else "utf-8"
    folded = Header(text, charset, header_name="Subject").encode(linesep="\r\n")
    return f"Subject: {folded}\r\n".encode()


def compose(sender: str, address: str, letter: Letter) -> MailMessage:
    """A message to one person. Raises ValueError if the sender or the subject cannot be in a header."""
    return BulkLetter(sender, letter).fill_in(address)
