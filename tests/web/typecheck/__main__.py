"""Generates the API's types from its OpenAPI document, and checks the files that begin with `// @ts-check` strictly."""

import subprocess
import sys
from pathlib import Path

from scripts import api_types

ROOT = Path(__file__).parents[3]
WEB = ROOT / "web"
OLDER = Path(__file__).with_name("older-modules.txt")


def marker_faults() -> list[str]:
    """Only the listed modules may lack the marker. `vendor/` is not ours, and `protocol/` only exports."""
    listed = {line for line in OLDER.read_text().splitlines() if not line.startswith("#")}
    modules = [path.relative_to(WEB) for path in WEB.rglob("*.mjs")]
    own = [path for path in modules if "vendor" not in path.parts and path.parts[0] != "protocol"]
    unmarked = {path.as_posix() for path in own if not (WEB / path).read_bytes().startswith(b"// @ts-check")}
    return [
        *(f"web/{name} must begin with `// @ts-check`." for name in sorted(unmarked - listed)),
        *(f"Remove {name} from {OLDER.relative_to(ROOT)}." for name in sorted(listed - unmarked)),
    ]


def main() -> int:
    if faults := marker_faults():
        sys.exit("\n".join(faults))
    return api_types.generate() or subprocess.call(
        ["node", "node_modules/.bin/tsc", "--project", "tsconfig.strict.json"], cwd=ROOT
    )


sys.exit(main())
