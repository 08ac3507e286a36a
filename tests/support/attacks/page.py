"""What docs/protocol/ says about entries and findings, and the catalogue of attacks in this folder's
README.md.

`python -m tests.support.attacks.page` prints the catalogue's tables.
"""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from ballot.replay.audit.report import FINDINGS
from ballot.voting.events import KINDS
from tests.support.attacks import FILE, INSIDER, OUTSIDE, Attack

PROTOCOL = Path(__file__).parents[3] / "docs/protocol"
CATALOGUE = Path(__file__).with_name("README.md")


def tables() -> str:
    """The attacks that are caught, as the catalogue lists them."""
    return "\n".join(
        [
            *("**By whoever holds the export**", "", *_caught(FILE), ""),
            *("**By insiders, who sign everything anew**", "", *_caught(INSIDER), ""),
            *("**Against a voter's program, a receipt, the API**", "", "| attack | stopped by |", "| --- | --- |"),
            *(f"| {name} | {attack.where} |" for name, attack in OUTSIDE.items()),
        ]
    )


def _caught(attacks: dict[str, Attack]) -> Iterator[str]:
    yield from ("| attack | level | finding |", "| --- | --- | --- |")
    for name, attack in attacks.items():
        yield f"| {name} | {FINDINGS[attack.name].value} | `{attack.name}` |"


def listed_findings() -> dict[str, str]:
    """The level of each finding that the page's rules name."""
    rules = "".join(
        (
            _part("11. What an audit checks"),
            _part("Findings of the mix-net", "mixnet"),
            _part("14. Named votes", "named"),
        )
    )
    names = set(re.findall(r"`([A-Z][a-z]\w+)`", rules)) - KINDS.keys()
    levels = dict.fromkeys(names, "ballots") | {name: "signatures" for name in names if name.endswith("Signature")}
    for level, listed in re.findall(r"^\| ([a-z]+) \| (.*) \|$", _part("Levels"), re.M):
        levels |= dict.fromkeys(re.findall(r"`(\w+)`", listed), level)
    return levels


def place_of(attack: Attack) -> int | str:
    """The index or kind of the entry where the attack is found: by default the first that the page names."""
    return attack.at or _places()[attack.name]


@cache
def _places() -> dict[str, str]:
    """For each finding, the first kind of entry that section 11 gives it to."""
    checks = [("ElectionOpened", _part("Rules of an opening"))]
    checks += re.findall(r"^\| `(\w+)`(.*)$", _part("Rules"), re.M)
    not_void = re.findall(r"^\| (`\w+`) \| `(\w+)`", _part("Findings that do not void an entry"), re.M)
    checks += [(kind, finding) for finding, kind in not_void]
    return {name: kind for kind, text in reversed(checks) for name in re.findall(r"`(\w+)`", text)}


def _part(heading: str, page: str = "audit") -> str:
    """The text under this heading, with its subsections."""
    _, level, rest = re.split(rf"^(#+) {re.escape(heading)}\n", (PROTOCOL / f"{page}.md").read_text(), flags=re.M)
    return re.split(rf"^#{{1,{len(level)}}} ", rest, flags=re.M)[0]


if __name__ == "__main__":
    print(tables())
