"""The recoveries that the operator accepts come inside every page."""

from hashlib import sha256
from pathlib import Path

from click.testing import CliRunner

from ballot.cli import main
from ballot.http.pages.recoveries import with_recoveries
from ballot.http.pages.static import FOLDER, own_manifest
from ballot.ledger.format.base64url import b64
from tests.support.node_settings import settings
from tests.support.services import ask

FIRST = "ab" * 32
SECOND = "cd" * 32
BOTH = frozenset(map(bytes.fromhex, (FIRST, SECOND)))
TAG = f'<meta name="recoveries" content="{FIRST} {SECOND}" />'


def test_the_setting_takes_several_hashes_in_any_order_and_case() -> None:
    assert settings(ACCEPT_RECOVERY=f"{SECOND.upper()}, {FIRST} {FIRST}").accepted_recoveries == BOTH
    assert not settings(ACCEPT_RECOVERY="").accepted_recoveries


def test_every_page_has_them_before_its_first_script() -> None:
    for page in FOLDER.rglob("*.html"):
        assert TAG in with_recoveries(page.read_text(), BOTH).partition("<script")[0], page


def test_every_page_opens_the_log_with_them() -> None:
    openers = {path.relative_to(FOLDER).as_posix() for path in FOLDER.rglob("*.mjs") if "Log.open(" in path.read_text()}
    assert openers == {"ui/open-log.mjs", "lib/client/client.mjs", "lib/client/compare.mjs"}


def test_a_cached_page_is_replaced_and_keeps_its_modules() -> None:
    before = ask("GET", "/vote/")
    after = ask("GET", "/vote/", headers={"If-None-Match": before.headers["etag"]}, accepted_recoveries=BOTH)
    assert "no-cache" in before.headers["cache-control"]
    assert TAG in after.text and after.text.replace(TAG, "") == before.text
    assert b64(sha256(after.content).digest()).encode() in own_manifest({}, "", BOTH)


def test_a_page_in_one_file_takes_them_as_an_option(tmp_path: Path) -> None:
    file = tmp_path / "vote.html"
    command = ["pages", "file", "vote", "https://vote.example.org", "--out", str(file), "--accept-recovery"]
    refusal = CliRunner().invoke(main, [*command, "yes"])
    assert "64 hex digits" in refusal.output and not file.exists()
    CliRunner().invoke(main, [*command, SECOND, "--accept-recovery", FIRST])
    assert file.read_text().count(TAG) == 1
