"""An account's second step: the secret of an authenticator app, and recovery codes that each work once.

An HTTP worker checks the codes. A command's `basis` is the account's `recovery_codes_at` as the worker read it, which
is 0 without a second step. The leader refuses one that is outdated.

Only the private parts have the key of the account's row. If one is lost, a node finds the row by the public `user`.
"""

from typing import Annotated

from msgspec import Meta
from msgspec.structs import replace

from ...ledger.format.entry import Entry
from .. import tables as t
from ..state import Change, Place, Plus, Put, View, put
from .book import Changes, Decided, Denied, change, decision, happens
from .messages import Cause, Command, Count, Event, Hash, Id, PrivatePart, read_private
from .topic import Topic

TOPIC = Topic(
    findings={},
    refusals={"WrongSecondStep": (403, "The code from the authenticator app, or the recovery code, is wrong")},
)

RECOVERY_CODES = 10
ALL_USED = (1 << RECOVERY_CODES) - 1
RecoveryHashes = Annotated[list[Hash], Meta(max_length=RECOVERY_CODES)]
RecoveryNumber = Annotated[int, Meta(ge=0, lt=RECOVERY_CODES)]


class AccountPart(PrivatePart, frozen=True):
    """Names the account by the keyed hash of its address."""

    tag: bytes


class RecoveryPart(AccountPart, frozen=True):
    """Has the SHA-256 of each recovery code."""

    recovery_hashes: list[bytes]


def _account_row(cmd: SecondStepCommand) -> list[Place]:
    return [t.Account.place(cmd.tag)]


def _unchanged_account(view: View, cmd: SecondStepCommand, *, must_be_on: bool = True) -> t.Account:
    account = view.get(t.Account, cmd.tag)
    if account is None or account.user_id != cmd.user:
        raise Denied("UnknownUser", "there is no such account")
    if account.recovery_codes_at != cmd.basis or (must_be_on and not account.second_step_at):
        raise Denied("AccountChanged", "the second step was changed meanwhile: begin again")
    return account


# -- turning it on, or replacing the app


class EnableSecondStep(Command, frozen=True):
    command: bytes
    user: Id
    tag: bytes
    basis: Count
    secret: Annotated[str, Meta(pattern=r"\A[A-Z2-7]{32,128}\Z")]
    recovery_hashes: RecoveryHashes


@TOPIC.event(Cause.USER, None, correction=None, since=9)
class SecondStepEnabled(Event, frozen=True, kw_only=True):
    """It replaces any earlier secret and recovery codes."""

    user: Id

    class Private(RecoveryPart, frozen=True):
        secret: str


@decision(_account_row)
def enable_second_step(view: View, cmd: EnableSecondStep, now_us: int) -> Decided:
    _unchanged_account(view, cmd, must_be_on=False)
    private = SecondStepEnabled.Private(cmd.tag, cmd.recovery_hashes, cmd.secret)
    return happens(SecondStepEnabled(command=cmd.command, user=cmd.user), private)


@change
def second_step_enabled(event: SecondStepEnabled, entry: Entry) -> Changes:
    if part := read_private(entry, SecondStepEnabled.Private):
        yield _enabled(part.tag, entry.index)


def _enabled(tag: bytes, index: int) -> Put:
    return put(t.Account, tag, second_step_at=index, recovery_codes_at=index, used_recovery_codes=0)


# -- recovery codes


class RenewRecoveryCodes(Command, frozen=True):
    command: bytes
    user: Id
    tag: bytes
    basis: Count
    recovery_hashes: RecoveryHashes


@TOPIC.event(Cause.USER, None, correction=None, since=9)
class RecoveryCodesRenewed(Event, frozen=True, kw_only=True):
    user: Id

    class Private(RecoveryPart, frozen=True):
        pass


@decision(_account_row)
def renew_recovery_codes(view: View, cmd: RenewRecoveryCodes, now_us: int) -> Decided:
    _unchanged_account(view, cmd)
    private = RecoveryCodesRenewed.Private(cmd.tag, cmd.recovery_hashes)
    return happens(RecoveryCodesRenewed(command=cmd.command, user=cmd.user), private)


@change
def recovery_codes_renewed(event: RecoveryCodesRenewed, entry: Entry) -> Changes:
    if part := read_private(entry, RecoveryCodesRenewed.Private):
        yield _renewed(part.tag, entry.index)


def _renewed(tag: bytes, index: int) -> Put:
    return put(t.Account, tag, recovery_codes_at=index, used_recovery_codes=0)


class UseRecoveryCode(Command, frozen=True):
    command: bytes
    user: Id
    tag: bytes
    basis: Count
    number: RecoveryNumber


@TOPIC.event(Cause.USER, None, correction=None, since=9)
class RecoveryCodeUsed(Event, frozen=True, kw_only=True):
    user: Id

    class Private(AccountPart, frozen=True):
        number: RecoveryNumber


@decision(_account_row)
def use_recovery_code(view: View, cmd: UseRecoveryCode, now_us: int) -> Decided:
    if _unchanged_account(view, cmd).used_recovery_codes & (1 << cmd.number):
        raise Denied("WrongSecondStep", "this recovery code was used before: take another", cause="recovery_code_used")
    return happens(RecoveryCodeUsed(command=cmd.command, user=cmd.user), RecoveryCodeUsed.Private(cmd.tag, cmd.number))


@change
def recovery_code_used(event: RecoveryCodeUsed, entry: Entry) -> Changes:
    if part := read_private(entry, RecoveryCodeUsed.Private):
        yield put(t.Account, part.tag, used_recovery_codes=Plus(1 << part.number))


# -- turning it off


class DisableSecondStep(Command, frozen=True):
    command: bytes
    user: Id
    tag: bytes
    basis: Count
    by_operator: bool


@TOPIC.event(Cause.USER, None, correction=None, since=9)
class SecondStepDisabled(Event, frozen=True, kw_only=True):
    user: Id
    by_operator: bool

    class Private(AccountPart, frozen=True):
        pass


@decision(_account_row)
def disable_second_step(view: View, cmd: DisableSecondStep, now_us: int) -> Decided:
    _unchanged_account(view, cmd)
    event = SecondStepDisabled(command=cmd.command, user=cmd.user, by_operator=cmd.by_operator)
    return happens(event, SecondStepDisabled.Private(cmd.tag))


@change
def second_step_disabled(event: SecondStepDisabled, entry: Entry) -> Changes:
    if part := read_private(entry, SecondStepDisabled.Private):
        yield _disabled(part.tag)


def _disabled(tag: bytes) -> Put:
    return Put(t.Account.table, (tag,), dict.fromkeys(("second_step_at", "recovery_codes_at", "used_recovery_codes")))


SecondStepCommand = EnableSecondStep | RenewRecoveryCodes | UseRecoveryCode | DisableSecondStep
SecondStepEvent = SecondStepEnabled | RecoveryCodesRenewed | RecoveryCodeUsed | SecondStepDisabled
SECOND_STEP_KINDS = ("SecondStepEnabled", "RecoveryCodesRenewed", "RecoveryCodeUsed", "SecondStepDisabled")


# -- a private part that is lost


def change_without_part(event: SecondStepEvent, index: int, tag: bytes) -> Put:
    """Returns what entry `index` changes in the account with this tag, as far as its public part shows that.

    That is the same as with the private part, except that any of the recovery codes may be the one that was used.
    """
    match event:
        case SecondStepEnabled():
            return _enabled(tag, index)
        case RecoveryCodesRenewed():
            return _renewed(tag, index)
        case RecoveryCodeUsed():
            return put(t.Account, tag, used_recovery_codes=ALL_USED)
        case SecondStepDisabled():
            return _disabled(tag)


def without_overflow(view: View, change: Change) -> Change:
    """Drops the use of a recovery code if all count as used, because adding its bit would clear those of others."""
    if isinstance(change, Put) and "used_recovery_codes" in change.add:
        account = view.get(t.Account, *change.key)
        if account and account.used_recovery_codes == ALL_USED:
            return replace(change, add={})
    return change
