"""Whoever was elected without a vote under 0.5.0 still is, and nobody else.

A confirmed ballot and a meeting that has begun keep that version's rules. An election without a call needs none.

For more cases, run this module with their number: `python -m tests.promises.test_confirmed_ballots 20000`.
"""

import json
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

import pytest

from ballot.voting.contests.entering import as_listed
from ballot.voting.contests.names import same_key
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.drafts.documents import decode_draft, encode_draft
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.redrafting.copies import Original, new_draft
from tests.promises import confirmed_ballots
from tests.promises.confirmed_ballots import HOST, Case, unopposed_in
from tests.support.releases import RELEASE_0_5, unpack

pytestmark = pytest.mark.slow


def written_back(sources):
    """After the committee has saved the contests as it reads them. A draft that is refused stays as it is."""
    drafts = {}
    for vote in (vote for vote, stored in sources.drafts.items() if stored.is_waiting and stored.draft.contests):
        nominations = sources.nominations(vote)
        change = DraftChange(contests=as_listed(sources.contests(vote), nominations))
        with suppress(DefinitionError):
            drafts[vote] = decode_draft(encode_draft(amended(sources.derived(vote), change, nominations)))
    return sources.with_drafts(drafts)


def unopposed_in_correction(sources, opened):
    correction = new_draft(Original(HOST, decode_draft(opened.encode()), sources), "correction")
    return [position.names for position in correction.unopposed or ()]


def as_people(positions):
    """A correction may give somebody the spelling that she has in a Yes/No vote."""
    return [list(map(same_key, names)) for names in positions]


def compare(seeds, folder):
    """Returns how many ballots 0.5.0 accepted, and the cases in which today's rules would elect others."""
    command = [sys.executable, confirmed_ballots.__file__, str(seeds)]
    lines = subprocess.check_output(command, env=unpack(RELEASE_0_5, folder)).splitlines()
    differing = []
    for earlier in map(json.loads, lines):
        case = Case(earlier["seed"])
        upgraded, fresh = (
            case.after_first_vote(case.sources(earlier["documents"], has_earlier_rules=is_earlier), earlier["opened"])
            for is_earlier in (case.has_call or case.is_meeting, False)
        )
        assert unopposed_in(upgraded) == earlier["unopposed"], earlier
        assert unopposed_in(written_back(upgraded)) == earlier["unopposed"], earlier
        if not case.is_meeting:
            [declared] = earlier["unopposed"]
            assert as_people(unopposed_in_correction(upgraded, earlier["opened"])) == as_people(declared), earlier
        if unopposed_in(fresh) != earlier["unopposed"]:
            differing.append(case)
    return len(lines), differing


def test_an_upgrade_does_not_change_who_is_unopposed(tmp_path):
    accepted, differing = compare(250, tmp_path)
    assert accepted > 100 and len(differing) > 15, "the generator no longer reaches the rules that have changed"
    assert any(not case.has_call for case in differing), "it no longer reaches them in meetings without a call"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as code:
        accepted, differing = compare(int(sys.argv[1]), Path(code))
    print(f"{accepted} ballots agree. Today's rules alone would change {len(differing)}.")
