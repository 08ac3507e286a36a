"""An authenticator app for tests."""

import pyotp

from ballot.http.signin.authenticator import STEP_S

PATH = "/api/auth/second-step"


class Clock:
    """The time at which a node in the test's process checks codes. Each code needs a time step of its own."""

    def __init__(self, monkeypatch):
        self.now = 1_800_000_000
        for module in ("ballot.http.signin.second_step", "ballot.http.routes.second_step"):
            monkeypatch.setattr(f"{module}.time", lambda: self.now)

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
