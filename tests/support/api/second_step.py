"""An authenticator app for tests."""

import re

import pyotp

from ballot.http.signin.authenticator import STEP_S
from ballot.http.signin.recent_codes import RecentCodes
from ballot.ledger.format.base64url import b64

PATH = "/api/auth/second-step"


class Clock:
    """The time at which a node in the test's process checks codes. Each code needs a time step of its own."""

    def __init__(self, monkeypatch):
        self.now = 1_800_000_000
        for module in ("ballot.http.signin.second_step", "ballot.http.routes.second_step"):
            monkeypatch.setattr(f"{module}.time", lambda: self.now)
        self._period = 0
        name = RecentCodes._name
        monkeypatch.setattr(RecentCodes, "_name", lambda codes, scope: f"{name(codes, scope)}:{self._period}")

    def outlive_codes(self):
        """Lets the five minutes of every code so far end. Redis keeps its own time, so they get other names."""
        self._period += 1

    def next_code(self, secret):
        self.now += STEP_S
        return pyotp.TOTP(secret).at(self.now)


class App:
    """Has an account's secret and recovery codes. Without a clock, it has only one present code."""

    def __init__(self, secret, clock=None):
        self.secret = secret
        self.clock = clock
        self.recovery_codes = []

    def code(self):
        return self.clock.next_code(self.secret) if self.clock else pyotp.TOTP(self.secret).now()

    async def ask(self, refusal):
        return self.code()


def take_login(account, tokens):
    account.api.bearer = tokens["access_token"]
    account.refresh_token = tokens["refresh_token"]


async def set_up_app(account, clock=None):
    """Turns the second step on, or replaces its app. The account goes on with the new login."""
    setup = (await account.api.ask("POST", f"{PATH}/setup", {"refresh_token": account.refresh_token})).json()
    app = App(setup["secret"], clock)
    answer = (await account.api.ask("POST", PATH, {"code": app.code()})).json()
    take_login(account, answer["login"])
    app.recovery_codes = answer["recovery_codes"]
    return app


def address_of(route, election):
    path = re.sub(r"\{\w+:b64\(16\)\}", b64(election), route.path)
    path = re.sub(r"\{\w+:b64\(32\)\}", b64(bytes(32)), path)
    return re.sub(r"\{\w+:int\}", "1", re.sub(r"\{\w+\}", "admin", path))
