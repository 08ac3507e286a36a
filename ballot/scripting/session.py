"""Runs the steps of the asyncio client for a caller who blocks, and keeps that caller signed in."""

import asyncio
import re
import threading
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from ..client.account import Account
from ..client.api import TIMEOUT_S, Api, Connections, Refused
from ..client.personal_link import sign_in_with_link
from ..client.voting_code import sign_in_with_code

AskCode = Callable[[Refused | None], str]
CODE_TRIES = 5


class BlockingSession:
    """One login. Connections last for one step, so there is nothing to close. `code` is the login's voting code."""

    def __init__(self, nodes: Sequence[str], api_key: str, timeout_s: float) -> None:
        self.connections = Connections(nodes, timeout_s=min(TIMEOUT_S, timeout_s), patience_s=timeout_s)
        self.api = Api(self.connections)
        self.api.bearer = api_key
        self.account = Account(self.api, "", "", _no_code)
        self.code = ""
        self._renew: Callable[[], Awaitable[object]] | None = None
        self._turn = threading.Lock()

    def run[T](self, step: Callable[[], Awaitable[T]]) -> T:
        """Runs a step to its end. If the access token has expired, renews it and runs the step again."""
        with self._turn:
            if not _is_in_event_loop():
                return self._run_in_new_loop(step)
            with ThreadPoolExecutor(1) as thread:
                return thread.submit(self._run_in_new_loop, step).result()

    def _run_in_new_loop[T](self, step: Callable[[], Awaitable[T]]) -> T:
        # With a factory, the runner leaves the thread's own loop in place.
        with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
            return runner.run(self._run_signed_in(step))

    async def _run_signed_in[T](self, step: Callable[[], Awaitable[T]]) -> T:
        async with self.connections:
            try:
                return await step()
            except Refused as error:
                if self._renew is None or error.refusal not in ("InvalidToken", "NotAuthenticated"):
                    raise
            await self._renew()
            return await step()

    def enter_by_mail(self, email: str, password: str, ask_code: AskCode, *, voting: bool) -> None:
        """Signs in with a mailed code, and with the password if there is one."""
        path = "/api/auth/login" if password else "/api/auth/code"
        fields = {"email": email} | ({"password": password, "device": self.account.kept.device} if password else {})
        self._enter_mailed_code(path, fields, ask_code, voting=voting)

    def register(self, email: str, password: str, ask_code: AskCode) -> None:
        """Creates an account with a password, and logs in."""
        self._enter_mailed_code("/api/auth/register", {"email": email, "password": password}, ask_code, voting=False)

    def _enter_mailed_code(self, path: str, fields: dict[str, str], ask_code: AskCode, *, voting: bool) -> None:
        """Has one code mailed, and asks for it again after a typo."""
        self._forget_login()
        challenge = self.run(lambda: self.api.ask("POST", path, fields)).json()["challenge"]
        typo = None
        for attempt in range(1, CODE_TRIES + 1):
            try:
                self.run(partial(self.account.enter_code, challenge, _digits(ask_code(typo)), voting=voting))
                break
            except Refused as error:
                if error.refusal != "WrongCode" or error is typo or attempt == CODE_TRIES:
                    raise
                typo = error
        self._renew = self.account.refresh

    def use_second_step(self, ask_second_step: AskCode | None) -> None:
        """Sets whom requests ask for a second step. It is called outside the event loop, so that it may block."""

        async def ask(refusal: Refused | None) -> str:
            return str(await asyncio.to_thread(ask_second_step, refusal)) if ask_second_step else ""

        self.api.ask_second_step = ask

    def enter_by_link(self, link: str) -> None:
        self._enter(partial(sign_in_with_link, self.account, link))

    def enter_by_code(self, code: str) -> list[bytes]:
        """Signs in with a voting code, and returns its elections."""
        places = self._enter(partial(sign_in_with_code, self.api, code))
        self.code = code
        return [place.election for place in places]

    def leave(self) -> None:
        """Forgets the login. One by mail also ends at the servers, which keep none for a link or a code."""
        try:
            if self._renew == self.account.refresh:
                self.run(self.account.logout)
        finally:
            self._forget_login()

    def _enter[T](self, sign_in: Callable[[], Awaitable[T]]) -> T:
        self._forget_login()
        answer = self.run(sign_in)
        self._renew = sign_in
        return answer

    def _forget_login(self) -> None:
        self.api.bearer = ""
        self.account.refresh_token = ""
        self.code = ""
        self._renew = None


async def _no_code(email: str) -> str:
    raise AssertionError("a session passes each mailed code to `Account.enter_code` itself")


def _digits(code: str) -> str:
    digits = "".join(str(code).split())
    if not re.fullmatch(r"\d{6}|\d{12}", digits):
        raise Refused(401, "WrongCode", "a code has 6 or 12 digits")
    return digits


def _is_in_event_loop() -> bool:
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True
