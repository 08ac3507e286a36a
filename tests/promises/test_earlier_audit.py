"""An earlier release's own audit reads today's logs, as long as an election uses nothing new."""

import subprocess
import sys

import pytest

from ballot.voting.contests.model import DraftCandidate, DraftContest
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from tests.promises.archives import mark_older
from tests.support.exporting import as_bytes
from tests.support.releases import RELEASE, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, unpack
from tests.world.rounds import Rounds, members, motion

pytestmark = pytest.mark.slow

RELEASE_0_4 = "d1fd908d"
RELEASES = [RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, RELEASE]
AUDIT = """import sys
from tests.support.auditing import audited, found
print(*found(audited(sys.stdin.buffer.read())))"""


def findings(log, release):
    export = as_bytes(log.records())
    return subprocess.check_output([sys.executable, "-c", AUDIT], input=export, env=release).decode().split()


def test_a_yes_no_nominee_needs_a_newer_audit_only_after_a_ruling(tmp_path):
    release, log = unpack(RELEASE_0_4, tmp_path), Rounds()
    election = log.hold([motion("Shall Ada be treasurer?")], ["Yes"], nominees=["Ada"])
    assert findings(log, release) == []
    log.rule(election, "declined", "Ada")
    assert findings(log, release) == ["UnknownKind"]


@pytest.mark.parametrize("release", mark_older(RELEASES, pytest.mark.extended))
def test_an_election_that_was_drafted_as_contests_needs_no_newer_audit(release, tmp_path):
    log, chair = Rounds(), DraftContest("Chair", "plurality", [DraftCandidate("Ada"), DraftCandidate("Bo")])
    draft = amended(ElectionDraft("Annual vote", [], 0, 0, scheme="open"), DraftChange(contests=[chair]))
    log.count(log.open(log.draft(draft, members((1, "")))), ["Ada"])
    assert findings(log, unpack(release, tmp_path)) == []
