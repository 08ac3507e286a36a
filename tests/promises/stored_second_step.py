"""More for `stored.py`: an organiser with a second step, who has used the first of her recovery codes."""

import json

from ballot.client.account import Account
from ballot.client.api import Api
from tests.support.api.second_step import set_up_app
from tests.support.town import PASSWORD

OWNER = "guarded@example.org"


async def log_in(town, code):
    """Logs the owner in on a new device, and gives `code` for the second step. Returns her account."""

    async def type_code(refusal):
        return code

    account = Account(Api(town.line, ask_second_step=type_code), OWNER, PASSWORD, town.postbox.code)
    await account.login()
    return account


async def turn_on_second_step(town, file):
    """Writes the app's secret and the recovery codes into the file."""
    owner = await town.account(OWNER, password=True)
    await town.cluster.grant(OWNER, "organiser")
    app = await set_up_app(owner)
    await log_in(town, app.recovery_codes[0])
    file.write_text(json.dumps({"secret": app.secret, "recovery_codes": app.recovery_codes}))
