"""`python -m tests.support.golden NAME SOURCE`: keeps an export (file or node) for good, with what it led to then.

A golden export is never made again: what it led to is what every later version has to find in it. (If somebody removes
that file, the same NAME writes it anew from the export that is there: see docs/develop/contributing.md.)
"""

import gzip
import hashlib
import json
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ballot.replay.audit.run import audit
from ballot.replay.export.records import Record, read_export
from ballot.replay.export.source import open_source
from ballot.replay.rebuild.memory import PublicState, entries_of
from ballot.voting.definitions import document
from tests.support.exporting import as_bytes

FOLDER = Path(__file__).parents[1] / "data" / "golden"
EXPORT, FOUND = ".ballots.gz", ".json"
DIGEST_EVERY = 10


def names() -> list[str]:
    return sorted(path.name.removesuffix(EXPORT) for path in FOLDER.glob(f"*{EXPORT}"))


def read(name: str) -> list[Record]:
    with gzip.open(FOLDER / (name + EXPORT)) as stream:
        return list(read_export(stream))


def known(name: str) -> dict[str, Any]:
    """What the export led to when it was made."""
    value: dict[str, Any] = json.loads((FOLDER / (name + FOUND)).read_text())
    return value


def found(records: Sequence[Record]) -> dict[str, Any]:
    """What it leads to now: digests at every tenth entry and the last, counts, accounting, the genesis and the root."""
    report, state = audit(records, workers=1), PublicState()
    digests, counts = {}, []
    for entry in entries_of(records):
        state.apply(entry)
        if entry.index % DIGEST_EVERY == 0 or entry.index == report.entries:
            digests[str(entry.index)] = state.digest()
        if entry.kind == "TallyPublished":
            counts.append(document.decode(entry.fields["document"]))
    return {
        "entries": report.entries,
        "genesis": report.genesis,
        "root": report.root,
        "findings": [[finding.index, finding.level.value, finding.name] for finding in report.findings],
        "recounted": [election.recounted for election in report.elections],
        "counts": counts,
        "digests": digests,
    }


def keep(name: str, records: Sequence[Record]) -> None:
    """Raises SystemExit for a name that is taken, and for an export that an audit does not pass."""
    value = found(records)
    if value["findings"]:
        raise SystemExit(f"{name}: {value['findings']}")
    data = as_bytes(records)
    try:
        with (FOLDER / (name + EXPORT)).open("xb") as file:
            file.write(gzip.compress(data, 9, mtime=0))
        keep_found(name, value)
    except FileExistsError as error:
        raise SystemExit(f"{error.filename} is there already: a golden export is never made again") from error
    print(f"{name}: {value['entries']} entries, sha256 {hashlib.sha256(data).hexdigest()}")


def keep_found(name: str, value: dict[str, Any]) -> None:
    with (FOLDER / (name + FOUND)).open("x", encoding="utf-8") as text:
        text.write(json.dumps(value, indent=1, sort_keys=True) + "\n")


def main(name: str, source: str = "") -> None:
    if name in names() and not (FOLDER / (name + FOUND)).exists():
        keep_found(name, found(read(name)))
    else:
        keep(name, list(open_source(source)))


if __name__ == "__main__":
    main(*sys.argv[1:])
