"""The steps of docs/develop/contributing.md lead to a signed correction that the leader, both audits and the pages
know."""

from pathlib import Path

import pytest

from tests.support.guide import try_section

pytestmark = pytest.mark.slow

TRIED = """
from pathlib import Path

import pytest

from ballot.http.plumbing.problems import REFUSALS
from ballot.projections.elections.committee import ACTS
from ballot.replay.corrections import correction_words
from ballot.voting import commands as c
from tests.support.attacks import codes, corrections
from tests.support.both_audits import both
from tests.world.life import Life, refused
from tests.world.log import seal_drafts

# The generated files are current, and the pages have words for the event.
checks = (
    "test_the_generated_files_are_current",
    "test_the_pages_have_words_for_every_act_and_correction",
    "test_every_kind_and_meaning_has_a_caption[en]",
    "test_every_kind_and_meaning_is_in_one_group_that_has_a_name",
)
assert pytest.main(["--import-mode=importlib", *(f"tests/test_declarations.py::{name}" for name in checks)]) == 0

# The leader records it once, for an organiser, and only while the vote runs.
life = Life()
def complaint(text="The link came late", by=life.organiser, key=b"c" * 16):
    return c.RecordComplaint(key, life.election, by, text)

made = life.until("open", complaint())
assert made.submit(complaint()).index == len(made.entries)
refused(made, complaint("", key=b"d" * 16), "EmptyComplaint")
refused(made, complaint(by=b"x" * 16, key=b"d" * 16), "NotOrganiser")
refused(life.until("draft"), complaint(), "NotOpen")
assert REFUSALS["EmptyComplaint"][0] == 422

# The minutes list the rows of corrections, and "Who did what" the entries of these kinds.
[row] = made.state.tables["corrections"].values()
assert correction_words(row["kind"], row["text"], None, None) == "a complaint was recorded: The link came late"
assert "ComplaintRecorded" in ACTS

# Both audits, in an election with a code file.
def recorded(text, signed):
    drafts = corrections.then(codes.until("NoticeShown"), "ComplaintRecorded", text=text)
    return seal_drafts(drafts if signed is None else codes.ordered(drafts, (b"complaint", signed.encode())))

logs = {"honest": recorded("A", "A"), "unsigned": recorded("A", None)}
logs |= {"altered": recorded("B", "A"), "empty": recorded("", "")}
honest, *forged = both(logs, Path.cwd())
assert honest["findings"] == [], honest["findings"]
assert [(found["kind"], found["text"]) for found in honest["elections"][0]["corrections"]][-1] == ("complaint", "A")
names = [[finding["name"] for finding in report["findings"]] for report in forged]
assert names == [["OrderMissing"], ["OrderSignature"], ["EmptyComplaint"]], names
"""


def test_the_guide_adds_a_signed_correction(tmp_path: Path) -> None:
    try_section("Add an event", "scripts.declarations", TRIED, tmp_path)
