"""News of single nominations. It waits here until a node finds its recipients and claims it in the queue of `mail.py`.

The public log must not show whether a proposal named a member. So every proposal is claimed and reported, also one that
leads to no mail, and the public counts are always the same.
"""

import hashlib
from collections.abc import Sequence

from msgspec.structs import asdict

from ...ledger.format.entry import Entry
from ...ledger.format.frame import u64
from .. import nomination_tables as n
from .. import tables as t
from ..state import Place, Put, View, clear, put
from .book import Changes, Decided, Denied, Happening, change, decision, happens
from .mail import NOMINATION_NEWS, NOMINATIONS, ClaimMail, MailClaimed, next_attempt
from .messages import Cause, Command, Event, Id, PrivatePart, read_private
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


def queued(entry: Entry, election: bytes, news: Sequence[tuple[str, int, bytes]]) -> Changes:
    """Each piece of `news` comes with the position and the nominee that it is about."""
    for number, (name, position, nominee) in enumerate(news):
        yield _put(n.WaitingMail(u64(entry.index) + u64(number), election, position, nominee, name, entry.index))


def _put(mail: n.WaitingMail) -> Put:
    return put(n.WaitingMail, mail.mail, **{key: it for key, it in asdict(mail).items() if key not in ("mail", "at")})


class UpdateNominationMail(Command, frozen=True):
    """The news that is `claimed` waits no longer, and the `waiting` mail joins the queue."""

    command: bytes
    election: bytes
    claimed: list[bytes]
    waiting: list[n.WaitingMail]


def news_of_shortfall(row: n.Nomination) -> UpdateNominationMail:
    """Tells a nominee that she had too few supporters. The key follows from the nomination, so she is told once.

    The news of her consent says how her support stands when it is written, and nodes of every version can send it.
    """
    key = hashlib.sha256(b"shortfall" + row.nomination).digest()[:16]
    mail = n.WaitingMail(u64(row.at) + key, row.election, row.position, row.nominee, "consented", recipient=row.nominee)
    return UpdateNominationMail(key, row.election, [], [mail])


@TOPIC.event(Cause.NODE, None, correction=None, since=5)
class NominationMailUpdated(Event, frozen=True, kw_only=True):
    election: Id

    class Private(PrivatePart, frozen=True):
        claimed: list[bytes]
        waiting: list[n.WaitingMail]


def _mail_rows(cmd: UpdateNominationMail) -> list[Place]:
    return [n.NominationCall.place(cmd.election), *map(n.WaitingMail.place, cmd.claimed)]


@decision(_mail_rows)
def update_nomination_mail(view: View, cmd: UpdateNominationMail, now_us: int) -> list[Happening]:
    if (call := view.get(n.NominationCall, cmd.election)) is None or call.is_erased:
        raise Denied("NoNominations", "no nominations were called for, or they were erased")
    if not all(view.get(n.WaitingMail, mail) for mail in cmd.claimed):
        raise Denied("AlreadyClaimed", "one of these mails is being sent already, or was")
    private = NominationMailUpdated.Private(cmd.claimed, cmd.waiting)
    return happens(NominationMailUpdated(command=cmd.command, election=cmd.election), private)


@change
def nomination_mail_updated(event: NominationMailUpdated, entry: Entry) -> Changes:
    if updated := read_private(entry, NominationMailUpdated.Private):
        yield from (clear(n.WaitingMail, mail=mail) for mail in updated.claimed)
        yield from map(_put, updated.waiting)


class ClaimNews(Command, frozen=True):
    """Claims the `mails` of this waiting `news`, or without any, mails that are due again.

    A member can get many, so the queue knows each by a key of its own in place of the voter.
    """

    command: bytes
    election: bytes
    news: list[bytes]
    mails: list[bytes]

    def as_claim(self) -> ClaimMail:
        return ClaimMail(self.command, self.election, NOMINATIONS, NOMINATION_NEWS, self.mails, last=False)

    def as_update(self) -> UpdateNominationMail:
        return UpdateNominationMail(self.command, self.election, self.news, [])


def _news_rows(cmd: ClaimNews) -> list[Place]:
    return [*_mail_rows(cmd.as_update()), *(t.Mail.place(cmd.election, NOMINATIONS, mail) for mail in cmd.mails)]


@decision(_news_rows)
def claim_news(view: View, cmd: ClaimNews, now_us: int) -> Decided:
    """The claim comes first. If a change of leader parts the two entries, the news is claimed anew."""
    before = {mail: None if cmd.news else view.get(t.Mail, cmd.election, NOMINATIONS, mail) for mail in cmd.mails}
    attempts = [(mail, next_attempt(row, cmd.as_claim())) for mail, row in before.items()]
    event = MailClaimed(
        command=cmd.command,
        election=cmd.election,
        kind=NOMINATIONS,
        round=NOMINATION_NEWS,
        first=0,
        count=1,
        last=False,
    )
    taken = update_nomination_mail(view, cmd.as_update(), now_us) if cmd.news else []
    return happens(event, MailClaimed.Private(attempts)) + taken
