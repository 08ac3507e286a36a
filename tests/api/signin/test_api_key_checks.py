"""What an HTTP worker checks of an API key. The leader never sees a request that only reads."""

from dataclasses import replace

from ballot.http.app import OPERATIONS
from ballot.http.routes.api_keys import key_view
from ballot.http.signin.api_keys import require_allowed
from ballot.projections.accounts.api_keys import ApiKeyRow
from tests.support.guards import fails_without, never
from tests.support.services import refuses

KEY = ApiKeyRow(bytes(16), bytes(16), "Job", "limited", 2**60, bytes(32), 1, has_ended=False)
BY_ID = {operation.id: operation for operation in OPERATIONS}


@fails_without(require_allowed, never("expires_us"))
def test_an_expired_key_reads_nothing():
    assert require_allowed(KEY, KEY.digest, BY_ID["roll"]) == KEY
    with refuses("ApiKeyEnded"):
        require_allowed(replace(KEY, expires_us=1), KEY.digest, BY_ID["roll"])


@fails_without(require_allowed, never("api_key_scopes"))
def test_a_limited_key_only_drafts_opens_mails_and_closes():
    allowed = {
        *("draftElection", "amendElection", "attach", "publishAttachment", "detach"),
        *("prepareOpening", "openElection", "closeElection", "addToRoll", "changeVoter"),
        *("removeVoter", "changeRoll", "scheduleResultMail", "orderMail", "mailVoter"),
        *("mailAgain", "tryMail", "previewPlannedMail", "planReminders"),
    }
    for name, operation in BY_ID.items():
        if name in allowed:
            assert require_allowed(KEY, KEY.digest, operation) == KEY
        elif operation.method != "get":
            with refuses("OutOfScope"):
                require_allowed(KEY, KEY.digest, operation)


def test_a_stored_key_that_outlasts_the_calendar_can_be_listed():
    assert key_view(KEY).expires_at.year == 9999
