"""What the leader records of an account's second step."""

import pytest

from ballot.ledger.format.entry import encode_map
from ballot.voting import commands as c
from ballot.voting import tables as t
from tests.world.life import Life
from tests.world.log import Ledger, accepted, refused

LIFE = Life("second step")
USER = LIFE.user("ada")
TAG = LIFE.tag("ada")
HASHES = [bytes([number]) * 32 for number in range(10)]


def enable(basis: int = 0, user: bytes = USER, tag: bytes = TAG) -> c.Command:
    return c.EnableSecondStep(LIFE.command("on", str(basis), user.hex()), user, tag, basis, "A" * 32, HASHES)


def use(basis: int, number: int, attempt: str = "first") -> c.Command:
    return c.UseRecoveryCode(LIFE.command("use", f"{basis} {number}", attempt), USER, TAG, basis, number)


def renew(basis: int) -> c.Command:
    return c.RenewRecoveryCodes(LIFE.command("renew", str(basis)), USER, TAG, basis, HASHES)


def disable(basis: int) -> c.Command:
    return c.DisableSecondStep(LIFE.command("off", str(basis)), USER, TAG, basis, by_operator=False)


def second_step_in(ledger: Ledger) -> tuple[int, int, int]:
    account = ledger.state.get(t.Account, TAG)
    return account.second_step_at, account.recovery_codes_at, account.used_recovery_codes


def test_each_recovery_code_works_once_until_they_are_replaced() -> None:
    ledger = Ledger(LIFE.register("ada"), enable())
    basis = len(ledger.entries)
    assert second_step_in(ledger) == (basis, basis, 0)
    for number in range(10):
        accepted(ledger, use(basis, number))
        refused(ledger, use(basis, number, "again"), "WrongSecondStep")
    assert second_step_in(ledger) == (basis, basis, 0b11111_11111)
    accepted(ledger, renew(basis))
    renewal = len(ledger.entries)
    assert second_step_in(ledger) == (basis, renewal, 0)
    accepted(ledger, disable(renewal))
    assert second_step_in(ledger) == (0, 0, 0)


@pytest.mark.parametrize("number", [-1, 10])
def test_there_are_only_ten_recovery_codes(number: int) -> None:
    with pytest.raises(c.CommandError):
        c.decode_command(c.encode_command(use(3, number)))


def test_a_command_is_refused_unless_the_second_step_is_as_the_worker_read_it() -> None:
    ledger = Ledger(LIFE.register("ada"))
    for command in (use(0, 0), renew(0), disable(0)):
        refused(ledger, command, "AccountChanged")
    accepted(ledger, enable())
    for basis in (len(ledger.entries) - 1, len(ledger.entries) + 1):
        for command in (enable(basis), use(basis, 0), renew(basis), disable(basis)):
            refused(ledger, command, "AccountChanged")


def test_the_user_and_the_address_must_be_of_one_account() -> None:
    ledger = Ledger(LIFE.register("ada"))
    for command in (enable(user=bytes(16)), enable(user=b"\xff" * 16), enable(tag=bytes(32))):
        refused(ledger, command, "UnknownUser")


def test_the_public_part_has_only_the_command_and_the_user_in_this_order() -> None:
    ledger = Ledger(LIFE.register("ada"), enable())
    command = use(len(ledger.entries), 0)
    [event] = accepted(ledger, command)
    assert event.public == encode_map({"command": command.command, "user": USER})
