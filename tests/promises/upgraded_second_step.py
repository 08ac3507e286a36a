"""What must hold after an upgrade for the account of `stored_second_step.py`."""

import json

from tests.promises.stored_second_step import log_in
from tests.support.api.second_step import App
from tests.support.town import refusal


async def pass_second_step(town, file):
    """Logs in with the app and with a recovery code, and is refused without a code or with a used one."""
    stored = json.loads(file.read_text())
    used_code, unused_code, *other_codes = stored["recovery_codes"]
    assert await refusal(log_in(town, "")) == "SecondStepNeeded"
    assert await refusal(log_in(town, used_code)) == "WrongSecondStep"
    for code in (App(stored["secret"]).code(), unused_code):
        owner = await log_in(town, code)
        assert "organiser" in owner.roles
    security = (await owner.api.ask("GET", "/api/auth/security")).json()
    assert (security["has_second_step"], security["recovery_codes_left"]) == (True, len(other_codes))
