"""Writes the API's OpenAPI document and its TypeScript types into build/: `python -m scripts.api_types`."""

import json
import subprocess
import sys
from pathlib import Path

from ballot.http.app import OPERATIONS
from ballot.http.reference.openapi import document

ROOT = Path(__file__).parents[1]


def generate() -> int:
    """Returns an exit status."""
    if not (ROOT / "node_modules" / "json-schema-to-typescript").exists():
        sys.exit("The generator of the API's types is not installed: run `npm ci`, or `make lint`.")
    described = ROOT / "build" / "openapi.json"
    described.parent.mkdir(exist_ok=True)
    described.write_text(json.dumps(document(OPERATIONS)))
    return subprocess.call(["node", "scripts/api-types.mjs", str(described), "build/api.d.ts"], cwd=ROOT)


if __name__ == "__main__":
    sys.exit(generate())
