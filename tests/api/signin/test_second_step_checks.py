"""Who must pass the second step, and which codes pass it. The node and Redis are stand-ins."""

from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pyotp
import pytest

from ballot.http.plumbing.limits import Guesses, too_many
from ballot.http.plumbing.problems import Refused
from ballot.http.signin import second_step
from ballot.http.signin.authenticator import recovery_hash
from ballot.http.signin.tokens import Bearer
from ballot.projections.accounts import people
from ballot.projections.elections.queries import AccountRow
from tests.support.services import refuses

USER = b"u" * 16
SECRET = "A" * 32
STEP = 1000
APP_CODE = pyotp.TOTP(SECRET).generate_otp(STEP)
ACCOUNT = AccountRow(b"t" * 32, USER, 1, 1, second_step_at=700, recovery_codes_at=800, used_recovery_codes=0)


class Worker:
    """An HTTP worker whose node knows one account."""

    def __init__(self):
        self.account = ACCOUNT
        self.parts = {
            700: SimpleNamespace(secret=SECRET),
            800: SimpleNamespace(recovery_hashes=[recovery_hash("AAAA"), recovery_hash("BBBB")]),
        }
        self.use_step = AsyncMock(return_value=1)
        self.redis = AsyncMock(register_script=Mock(return_value=self.use_step))
        self.services = Mock(ask=self.ask, record=AsyncMock(), limits=Mock(count=AsyncMock(return_value=1)))
        self.step = second_step.SecondStep(self.services, self.redis)

    async def ask(self, question, key, *more):
        if question is people.addresses_of:
            return ["ada@example.org"]
        return self.parts.get(key) if question is self.services.private.read else self.account

    async def require(self, code):
        return (await self.step.require(request(code), USER)).second_step_at


def request(code=None, *, needs_second_step=True):
    context = SimpleNamespace(operation=SimpleNamespace(needs_second_step=needs_second_step))
    return SimpleNamespace(context=context, get_header={"Second-Step": code}.get)


@pytest.fixture
def guesses(monkeypatch):
    counter = AsyncMock(spec=Guesses)
    monkeypatch.setattr(second_step, "Guesses", lambda *arguments: counter)
    return counter


@pytest.fixture
def worker(monkeypatch, guesses):
    monkeypatch.setattr(second_step, "time", lambda: 30 * STEP)
    return Worker()


async def test_a_login_with_roles_counts_only_with_the_accounts_present_second_step(worker):
    req = request()
    await worker.step.admit(req, Bearer(USER, second_step_at=700), int("700"))
    assert req.context.second_step_at == 700
    for passed in (0, 699, 701):
        with refuses("InvalidToken"):
            await worker.step.admit(request(APP_CODE), Bearer(USER, second_step_at=passed), 700)


async def test_a_login_for_voting_is_asked_where_it_matters_and_then_not_for_five_minutes(worker):
    async def passed_step(req):
        await worker.step.admit(req, Bearer(USER, b"login", voting=True), 700)
        return req.context.second_step_at

    worker.redis.get.return_value = None
    assert await passed_step(request(needs_second_step=False)) == 0
    with refuses("SecondStepNeeded"):
        await passed_step(request())
    assert await passed_step(request(APP_CODE)) == 700
    assert [call.kwargs for call in worker.redis.set.await_args_list] == [{"ex": 300}]
    worker.redis.get.return_value = b"app"
    assert await passed_step(request()) == 700


async def test_no_code_is_needed_without_an_account_or_a_second_step(worker):
    for worker.account in (None, AccountRow(ACCOUNT.tag, USER, 1, 1, 0, 0, 0)):
        assert await worker.require(None) == 0


async def test_the_apps_code_passes_and_is_remembered_for_twice_as_long_as_it_is_good(worker, guesses):
    assert await worker.require(f"{APP_CODE[:3]} {APP_CODE[3:]}") == 700
    assert worker.use_step.await_args.kwargs["args"] == [STEP, 180]
    guesses.right.assert_awaited_once_with(guesses.begin_app_code.return_value)


@pytest.mark.parametrize(("code", "returned_guesses"), [("000000", 0), (APP_CODE, 1)], ids=["wrong", "used"])
async def test_a_wrong_code_counts_as_a_guess_and_a_used_one_does_not(worker, guesses, code, returned_guesses):
    worker.use_step.return_value = 0
    with refuses("WrongSecondStep"):
        await worker.require(code)
    assert (guesses.take_back.await_count, guesses.right.await_count) == (returned_guesses, 0)


@pytest.mark.parametrize(("seconds", "minutes"), [(1, 1), (60, 1), (61, 2), (3600, 60)])
async def test_after_too_many_guesses_the_wait_is_rounded_up_to_minutes(worker, guesses, seconds, minutes):
    guesses.begin_app_code.side_effect = too_many(5, seconds)
    with pytest.raises(Refused) as caught:
        await worker.require(APP_CODE)
    assert caught.value.refusal == "WrongSecondStep"
    assert caught.value.grounds == {"cause": "app_blocked", "values": {"count": minutes}}


async def test_a_recovery_code_is_used_up_in_the_log_by_its_number(worker):
    with refuses("WrongSecondStep"):
        await worker.require("CCCC")
    assert await worker.require("bb-bb") == 700
    [[command]] = [call.args for call in worker.services.record.await_args_list]
    assert (len(command.command), command.user, command.basis, command.number) == (16, USER, 800, 1)


@pytest.mark.parametrize("code", [APP_CODE, "AAAA"], ids=["app", "recovery"])
async def test_a_node_that_lacks_the_secrets_judges_no_code(worker, code):
    worker.parts.clear()
    with pytest.raises(Refused, match="ballot operator disable-second-step") as caught:
        await worker.require(code)
    assert caught.value.grounds == {"cause": "second_step_lost"}
