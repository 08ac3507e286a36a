"""Ready-made keys for a trustee's page."""

import json

from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.world.keys import quick_key


def prepared_keys(count: int) -> str:
    """A script that gives a page its RSA keys at once. The browser would take a second for each."""
    keys = [quick_key(3072).private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption()) for _ in range(count)]
    return f"""const keys = {json.dumps([list(key) for key in keys])};
    if (crypto.subtle) crypto.subtle.generateKey = async (algorithm) => {{
      const key = await crypto.subtle.importKey("pkcs8", new Uint8Array(keys.pop()), algorithm, true, ["sign"]);
      return {{ privateKey: key, publicKey: key }};
    }}"""
