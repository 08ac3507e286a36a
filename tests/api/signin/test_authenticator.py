"""Our codes are those of RFC 6238, and of another implementation."""

import base64
import shutil
import subprocess
from urllib.parse import parse_qs, unquote, urlsplit

import pytest

from ballot.http.signin.authenticator import matching_step, new_recovery_codes, new_secret, recovery_hash, setup_uri

SECRET = base64.b32encode(b"12345678901234567890").decode()
# RFC 6238, appendix B, for SHA-1. An app shows the last six of these digits.
VECTORS = {
    59: "94287082",
    1111111109: "07081804",
    1111111111: "14050471",
    1234567890: "89005924",
    2000000000: "69279037",
    20000000000: "65353130",
}


@pytest.mark.parametrize("time", VECTORS)
def test_a_code_of_the_rfc_counts_in_its_step_and_the_two_beside_it(time):
    code = VECTORS[time][-6:]
    assert [matching_step(SECRET, code, time + drift) for drift in (-30, 0, 30)] == [time // 30] * 3
    assert matching_step(SECRET, code, time + 60) is None
    assert time < 60 or matching_step(SECRET, code, time - 60) is None


@pytest.mark.skipif(not shutil.which("oathtool"), reason="oathtool is not installed")
def test_oathtool_makes_the_same_codes_from_the_address_in_the_qr_code():
    for time in range(1_800_000_000, 1_900_000_000, 9_999_991):
        secret = new_secret()
        [scanned] = parse_qs(urlsplit(setup_uri(secret, "Club", "ada@example.org")).query)["secret"]
        command = ["oathtool", "--totp", "--base32", f"--now=@{time}", scanned]
        code = subprocess.run(command, capture_output=True, text=True, check=True, timeout=60).stdout.strip()
        assert matching_step(secret, code, time) == time // 30


def test_an_organisations_name_stays_text_in_the_address():
    address = urlsplit(setup_uri(SECRET, "Rowing: R&B / Süd?", "ada+1@example.org"))
    assert parse_qs(address.query) == {"secret": [SECRET], "issuer": ["Rowing  R&B / Süd?"]}
    assert unquote(address.path) == "/Rowing  R&B / Süd?:ada+1@example.org"


def test_a_recovery_code_may_be_typed_carelessly():
    codes = new_recovery_codes()
    assert len(set(map(recovery_hash, codes))) == 10
    assert recovery_hash("OIBA-2345") == recovery_hash(" 018a 2345 ") != recovery_hash("OIBA-2346")
