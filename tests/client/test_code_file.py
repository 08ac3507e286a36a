"""The code file: Python and JavaScript open each other's, and refuse the same."""

import json
import unicodedata
from base64 import b64encode

import msgspec
import pytest

from ballot.client import code_file
from ballot.client.code_file import (
    CodeFileError,
    CodeHolder,
    new_code_file,
    new_voter_id,
    read_code_file,
    save_code_file,
    seal_codes,
    unseal_codes,
)
from tests.support import node

pytestmark = pytest.mark.slow

WORDS = "grüne Äpfel rudern"
VOTER = new_voter_id()


@pytest.fixture(scope="module")
def file():
    made = new_code_file(bytes(range(16)))
    known = {"number": "007", "name": "Zoë 李", "email": "zoe@example.org", "postal": "Kai 1\n24103 Kiel"}
    made.members += [
        CodeHolder(voter=VOTER, **known, weight="12.5", group="North", issues={made.election: 2}),
        CodeHolder(voter=new_voter_id()),
    ]
    return made


@pytest.fixture(scope="module")
def sealed(file):
    return seal_codes(file, WORDS)


def in_javascript(*tries):
    """For each text and passphrase, the file saved again, or the reason for its refusal."""
    return node.evaluate(f"""
        import {{ readCodeFile, writeCodeFile }} from "./web/lib/client/code-file.mjs";
        for (const [text, passphrase] of {json.dumps(tries)}) {{
          const again = readCodeFile(text, passphrase).then((file) => writeCodeFile(file, passphrase));
          console.log(JSON.stringify(await again.catch((error) => error.reason)));
        }}""")


def test_each_opens_what_the_other_saved_however_the_accents_were_typed(file, sealed):
    as_windows_saves = "\ufeff" + sealed.decode().replace("\n", "\r\n")
    (again,) = in_javascript((as_windows_saves, unicodedata.normalize("NFD", WORDS)))
    assert unseal_codes(f"\ufeff{again}".encode(), WORDS) == file
    assert b"Kiel" not in sealed and b64encode(file.seed) not in sealed


def test_both_say_why_a_file_does_not_open(sealed):
    outer = json.loads(sealed)
    cases = [
        (sealed.decode(), "passphrase", "passphrase is wrong"),
        (sealed.decode()[:-40], "file", "no code file"),
        ("", "file", "no code file"),
        ("[]", "file", "no code file"),
        ("-----BEGIN ENCRYPTED PRIVATE KEY-----", "file", "no code file"),
        (json.dumps(outer | {"salt": "AAAA"}), "file", "no code file"),
        (json.dumps({"format": "ballot-codes", "version": 2}), "newer", "newer version"),
    ]
    assert in_javascript(*((text, "another passphrase") for text, _, _ in cases)) == [reason for _, reason, _ in cases]
    for text, _, words in cases:
        with pytest.raises(CodeFileError, match=words):
            unseal_codes(text.encode(), "another passphrase")


@pytest.mark.parametrize(
    "members", [[{"voter": VOTER}] * 2, [{"voter": VOTER, "weight": "1,5"}], [{"voter": VOTER, "issues": {VOTER: 0}}]]
)
def test_both_refuse_a_wrong_content_under_the_right_passphrase(file, members):
    wrong = seal_codes(msgspec.structs.replace(file, members=members), WORDS)
    assert in_javascript((wrong.decode(), WORDS)) == ["file"]
    with pytest.raises(CodeFileError, match="it opens, but"):
        unseal_codes(wrong, WORDS)


def test_a_file_that_cannot_be_read_back_does_not_replace_the_old_one(file, tmp_path, monkeypatch):
    path = tmp_path / "club.codes"
    save_code_file(path, file, WORDS)
    with pytest.raises(CodeFileError, match="at least 12"):
        save_code_file(path, file, "short")
    monkeypatch.setattr(code_file, "seal_codes", lambda *given: seal_codes(*given)[:100])
    with pytest.raises(CodeFileError):
        save_code_file(path, new_code_file(bytes(16)), WORDS)
    assert read_code_file(path, WORDS) == file
    assert list(tmp_path.iterdir()) == [path] and path.stat().st_mode & 0o777 == 0o600
