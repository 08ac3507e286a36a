"""The voter's way once in a second browser, as Debian ships it."""

import asyncio
import json
import os
import shutil
import signal
from asyncio.subprocess import PIPE
from contextlib import suppress

import pytest

from tests.support.node import PROGRAM, ROOT
from tests.web.polls import Polls

FIREFOX = shutil.which("firefox-esr") or shutil.which("firefox") or ""
RECORDED = "Your vote is recorded"


@pytest.mark.cluster
@pytest.mark.in_process
@pytest.mark.skipif(not FIREFOX, reason="there is no Firefox here: on Debian, apt-get install firefox-esr")
async def test_a_voter_votes_in_firefox_and_it_keeps_the_receipt(polls: Polls, tmp_path) -> None:
    email = next(polls.emails)
    command = [PROGRAM, "tests/web/firefox.mjs", FIREFOX, polls.booth, email]
    environment = {**os.environ, "HOME": str(tmp_path), "LC_ALL": "C.UTF-8"}
    voter = await asyncio.create_subprocess_exec(*command, cwd=ROOT, env=environment, stdin=PIPE, stdout=PIPE)
    try:
        assert await voter.stdout.readline() == b"code?\n"
        printed, _ = await voter.communicate((await polls.town.postbox.code(email)).encode())
    finally:
        with suppress(ProcessLookupError):
            voter.send_signal(signal.SIGINT)  # It ends its Firefox then.
        await voter.wait()
    assert json.loads(printed) == {"reviewed": "Apple", "said": RECORDED, "later": RECORDED, "errors": []}
    assert await polls.town.cast_count(polls.id) == 1
