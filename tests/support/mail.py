"""Messages as who gets them reads them."""

from email import message_from_bytes, policy
from email.message import EmailMessage

from ballot.mail.message import MailMessage


def read(message: MailMessage) -> EmailMessage:
    return message_from_bytes(message.octets, policy=policy.default)
