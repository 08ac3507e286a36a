"""Signs in at servers that keep their log for readers. While the login lasts, `urlopen` shows it to these alone."""

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from time import monotonic
from typing import Any
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import BaseHandler, Request, build_opener, install_opener

from ..terminal import ask_hidden, ask_second_step
from .answer import TIMEOUT_S, SourceError, base_of

MOST_BYTES = 1 << 16
SECOND_STEP_TRIES = 5


class LoginRefused(SourceError):
    """`refusal` is the fixed name of the server's reason, if it gave one."""

    def __init__(self, refusal: str, detail: str) -> None:
        super().__init__(f"signing in was refused: {detail}")
        self.refusal = refusal
        self.detail = detail


class ReaderLogin(BaseHandler):
    """A login by a mailed code, at the first of these nodes. Every method may raise SourceError."""

    def __init__(self, nodes: Sequence[str]) -> None:
        self._nodes = tuple(f"{base_of(node)}/api/" for node in nodes)
        self._access = self._refresh = ""
        self._renew_at = 0.0
        self.is_admin = False

    def sign_in(self, email: str, ask_code: Callable[[str], str], *, with_roles: bool) -> None:
        """Signs in for voting, or `with_roles`, for which the account may need its password and second step."""
        proof: dict[str, Any] = {"challenge": self._post("code", email=email).get("challenge"), "code": ask_code(email)}
        self._take(self._verify_with_roles(proof) if with_roles else self._post("otp/verify", **proof, voting=True))

    def _verify_with_roles(self, proof: dict[str, Any]) -> dict[str, Any]:
        try:
            return self._verify_with_second_step(proof)
        except LoginRefused as error:
            if error.refusal != "PasswordNeeded":
                raise
        return self._verify_with_second_step(proof | {"password": ask_hidden()})

    def _verify_with_second_step(self, proof: dict[str, Any]) -> dict[str, Any]:
        code = ""
        for _ in range(SECOND_STEP_TRIES):
            try:
                return self._post("otp/verify", second_step=code, **proof)
            except LoginRefused as error:
                if error.refusal not in ("SecondStepNeeded", "WrongSecondStep"):
                    raise
                code = ask_second_step(error.detail if code else "")
        return self._post("otp/verify", second_step=code, **proof)

    def leave(self) -> None:
        self._post("logout", refresh_token=self._refresh)

    def http_request(self, request: Request) -> Request:
        if request.full_url.startswith(self._nodes):
            if monotonic() > self._renew_at:
                self._take(self._post("refresh", refresh_token=self._refresh))
            request.add_unredirected_header("Authorization", f"Bearer {self._access}")
        return request

    https_request = http_request

    def _take(self, tokens: dict[str, Any]) -> None:
        try:
            self._access, self._refresh = str(tokens["access_token"]), str(tokens["refresh_token"])
            self._renew_at = monotonic() + int(tokens["expires_in"]) / 2
            self.is_admin = "admin" in tokens["user"]["roles"]
        except (KeyError, TypeError, ValueError, OverflowError) as error:
            raise SourceError(f"{self._nodes[0]} does not answer with a login") from error

    def _post(self, path: str, *, second_step: str = "", **fields: Any) -> dict[str, Any]:
        url, headers = f"{self._nodes[0]}auth/{path}", {"Content-Type": "application/json"}
        if second_step:
            headers["Second-Step"] = quote("".join(second_step.split()))
        try:
            with build_opener().open(Request(url, json.dumps(fields).encode(), headers), timeout=TIMEOUT_S) as answer:
                return dict(json.loads(answer.read(MOST_BYTES) or b"{}"))
        except HTTPError as error:
            with error:
                raise _refusal(error) from error
        except (OSError, ValueError, TypeError, RecursionError) as error:
            raise SourceError(f"{url}: {getattr(error, 'reason', error)}") from error


def _refusal(error: HTTPError) -> LoginRefused:
    with suppress(OSError, ValueError, KeyError, TypeError, RecursionError):
        problem = dict(json.loads(error.read(MOST_BYTES)))
        return LoginRefused(str(problem.get("refusal", "")), str(problem["detail"]))
    return LoginRefused("", str(error))


@contextmanager
def signed_in(nodes: Sequence[str], email: str, ask_code: Callable[[str], str], *, admin: bool) -> Iterator[None]:
    """Signs in for the time of the block. Raises SourceError, also if `admin` is asked of an account that is none."""
    login = ReaderLogin(nodes)
    login.sign_in(email, ask_code, with_roles=admin)
    install_opener(build_opener(login))
    try:
        if admin and not login.is_admin:
            raise SourceError(f"{email} is not an admin of this server. Without --admin, you get your own elections")
        yield
    finally:
        install_opener(None)
        with suppress(SourceError):
            login.leave()
