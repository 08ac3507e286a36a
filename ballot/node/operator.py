"""What only an operator can do, on the node's own machine: give the first roles, and change the members."""

import asyncio
import hmac
import secrets
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from typing import Any

import psycopg

from ..ledger.client import Answer, LedgerClient
from ..ledger.format.members import ANNOUNCED, NodeRecord
from ..ledger.members import orders as members
from ..ledger.members.changes import VOTERS_BEHIND
from ..mail.address import BadAddress, normal_address
from ..mail.bounce import Bounce
from ..mail.letter import letter, word
from ..mail.outbox import Outbox
from ..mail.provider import Provider
from ..projections.db.rows import Values, select
from ..redis_clients import make_redis
from ..voting import commands as c
from .config import ConfigError, Settings
from .mail_sender import make_mailer

CATCH_UP_POLL_S = 0.5
ANNOUNCED_POLL_S = 0.05
SIGNING_TIMEOUT_S = 15.0
MAIL_PATIENCE_S = 20.0
UNSIGNED = "a majority of the nodes did not sign for it"


class OperatorError(Exception):
    """It was refused, or there is no such account. The message says which."""


async def make_account(settings: Settings, address: str) -> None:
    """Makes one without a password, if the address has none. Raises OperatorError, Unavailable."""
    tag = settings.vault().address_tag(address)
    if not await _select(settings, "select user_id from accounts where tag = %s", (tag,)):
        await record(settings, c.RegisterUser(secrets.token_bytes(16), secrets.token_bytes(16), tag, address, b""))


async def change_role(settings: Settings, email: str, role: str, *, grant: bool = True) -> None:
    """Gives `role` (admin, organiser, trustee) to an account, or takes it away. Raises OperatorError, Unavailable."""
    tag = _tag_of(settings, email)
    rows = await _select(settings, "select user_id from accounts where tag = %s and password_at is not null", (tag,))
    if not rows:
        raise OperatorError(f"{email} has no account yet: sign in on the page once")
    await record(settings, (c.GrantRole if grant else c.WithdrawRole)(secrets.token_bytes(16), rows[0][0], role, b""))


async def disable_second_step(settings: Settings, email: str) -> None:
    """Turns an account's second step off, which ends its logins with roles. Raises OperatorError, Unavailable."""
    tag = _tag_of(settings, email)
    rows = await _select(settings, "select user_id, recovery_codes_at from accounts where tag = %s", (tag,))
    if not rows:
        raise OperatorError(f"{email} has no account")
    [(user, basis)] = rows
    if not basis:
        raise OperatorError(f"{email} has no second step")
    await record(settings, c.DisableSecondStep(secrets.token_bytes(16), user, tag, basis, by_operator=True))


async def mail_second_step_off(settings: Settings, email: str) -> str:
    """Tells an account's owner that its second step is off. Returns why the mail may not have left, if so."""
    link = f"{settings.site_url}/manage/#account"
    warning = letter("second_step_warning", "en", warning=word("second_step_off_by_operator", "en"), link=link)
    try:
        mailer = make_mailer(settings)
    except ConfigError as error:
        return str(error)
    async with make_redis(settings.redis_url) as redis:
        outbox = Outbox(Provider(mailer, redis, settings.mail_limits), settings.mail_from)
        delivery = await outbox.send(normal_address(email), warning, MAIL_PATIENCE_S)
        await outbox.drain(0)
    return "" if delivery.state == "sent" else delivery.reason or delivery.state


def _tag_of(settings: Settings, email: str) -> bytes:
    try:
        return settings.vault().address_tag(normal_address(email))
    except BadAddress as error:
        raise OperatorError(f"{email}: {error}") from error


async def has_admin(settings: Settings) -> bool:
    query = "select user_id from roles join accounts using (user_id) where role = %s and withdrawn_at is null"
    return bool(await _select(settings, query, ("admin",)))


async def publish_pages(settings: Settings, digest: bytes) -> int:
    """Publishes in the log which pages are served. Returns the entry. Raises OperatorError, Unavailable."""
    return await record(settings, c.PublishPages(secrets.token_bytes(16), digest))


async def record_bounce(settings: Settings, bounce: Bounce) -> int:
    """Records that a mail to a voter came back. Returns the entry. Raises OperatorError, Unavailable."""
    if not hmac.compare_digest(bounce.tag, settings.vault().mail_tag(bounce.claim, bounce.voter)):
        raise OperatorError("the mail that came back was not sent by this cluster")
    rows = await _select(settings, "select election, kind from mail_claims where claim = %s", (bounce.claim,))
    if not rows:
        raise OperatorError("this node does not know this mail")
    election, kind = rows[0]
    known = """select from roll_tags where election = %s and voter = %s
               union all select from trustee_tags where election = %s and user_id = %s"""
    # Nothing is kept about the address of somebody who was erased.
    reason = bounce.reason if await _select(settings, known, (election, bounce.voter) * 2) else ""
    return await record(settings, c.RecordBounce(bounce.claim, election, kind, bounce.voter, reason))


async def _select(settings: Settings, query: str, values: Values) -> list[tuple[Any, ...]]:
    async with await psycopg.AsyncConnection.connect(settings.dsn) as connection:
        return await select(connection, query, values)


async def record(settings: Settings, command: c.Command) -> int:
    """Records a command, and returns its entry. Raises OperatorError, Unavailable."""
    with closing(LedgerClient(settings.socket)) as client:
        return _accepted(await client.submit(c.encode_command(command))).index


async def add_node(
    settings: Settings, node: NodeRecord, address: str, timeout_s: float, say: Callable[[str], None]
) -> None:
    """Adds a node, and lets it vote when it has the whole log. Can be repeated. Raises OperatorError."""
    with closing(LedgerClient(settings.socket)) as client:
        answer = _accepted(await _change(client, members.add_learner(replace(node, address=address))))
        say(f"node {node.id} is a learner, entry {answer.index}")
        try:
            async with asyncio.timeout(timeout_s):
                answer = await _promote(client, node.id, say)
        except TimeoutError:
            reason = f"node {node.id} has not caught up within {timeout_s:g} s; run this command again"
            raise OperatorError(reason) from None
        say(f"node {node.id} is a voter, entry {answer.index}")


async def _promote(client: LedgerClient, node: int, say: Callable[[str], None]) -> Answer:
    said = ""
    while (answer := await _change(client, members.promote(node))).refusal == "NotCaughtUp":
        if answer.detail != said:
            say(said := answer.detail)
        await asyncio.sleep(CATCH_UP_POLL_S)
    return _accepted(answer)


async def rotate_node(settings: Settings, node: NodeRecord) -> int:
    """Gives a node new signing keys. Returns the entry. Raises OperatorError, Unavailable."""
    with closing(LedgerClient(settings.socket)) as client:
        return _accepted(await _change(client, members.rotate(node))).index


async def remove_node(settings: Settings, node: int) -> int:
    """Removes a node. Returns the entry. Raises OperatorError, Unavailable."""
    # A removed node hears nothing more, so it could not report the result.
    if node == settings.node:
        raise OperatorError(f"node {node} cannot remove itself: run this on another node")
    with closing(LedgerClient(settings.socket)) as client:
        return _accepted(await _change(client, members.remove(node))).index


async def _change(client: LedgerClient, command: bytes) -> Answer:
    """Announces a change of members, and makes it when a majority has signed. Raises OperatorError."""
    reason = UNSIGNED
    try:
        async with asyncio.timeout(SIGNING_TIMEOUT_S):
            while True:
                answer = await client.order(command)
                if answer.kind != ANNOUNCED and answer.refusal != VOTERS_BEHIND:
                    return answer
                reason = answer.detail or UNSIGNED
                await asyncio.sleep(ANNOUNCED_POLL_S)
    except TimeoutError:
        raise OperatorError(f"nothing has changed, because {reason}: run this command again") from None


def _accepted(answer: Answer) -> Answer:
    if answer.refusal:
        raise OperatorError(f"{answer.refusal}: {answer.detail}")
    return answer
