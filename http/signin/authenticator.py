"""Makes and checks the codes of an authenticator app (TOTP, RFC 6238), and recovery codes."""

import base64
import hmac
import re
import secrets
from hashlib import sha256

import pyotp

from ...voting.election.second_step import RECOVERY_CODES

STEP_S = 30
DRIFT_STEPS = 1
"""A phone's clock may be this far off, in either direction."""
APP_CODE = re.compile("[0-9]{6}")
RECOVERY_BYTES = 15
"""With 120 random bits, a plain hash protects a recovery code."""
_LOOKALIKES = str.maketrans("018", "OIB")


def new_secret() -> str:
    return pyotp.random_base32()


def setup_uri(secret: str, issuer: str, address: str) -> str:
    """Returns what the QR code holds. A colon would end the issuer's name."""
    return pyotp.TOTP(secret).provisioning_uri(address, issuer_name=issuer.replace(":", " "))


def compact(code: str) -> str:
    """Drops the spaces and hyphens that group a code."""
    return re.sub(r"[\s-]", "", code)


def matching_step(secret: str, code: str, now_s: float) -> int | None:
    """Returns the time step at which the app shows this code, if that is about now."""
    app = pyotp.TOTP(secret)
    current = int(now_s // STEP_S)
    steps = range(max(current - DRIFT_STEPS, 0), current + DRIFT_STEPS + 1)
    return max(
        (step for step in steps if hmac.compare_digest(app.generate_otp(step).encode(), code.encode())), default=None
    )


def new_recovery_codes() -> list[str]:
    codes = (base64.b32encode(secrets.token_bytes(RECOVERY_BYTES)).decode() for _ in range(RECOVERY_CODES))
    return ["-".join(re.findall(".{4}", code)) for code in codes]


def recovery_hash(code: str) -> bytes:
    """Hashes a recovery code, in either case. Its alphabet has no 0, 1 or 8, so those are read as letters."""
    return sha256(compact(code).upper().translate(_LOOKALIKES).encode()).digest()
