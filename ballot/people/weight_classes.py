"""What the weights and groups of a roll mean before the opening: secrecy, and who is asked nothing."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from ..voting.counting.words import amount


def warnings(registrars: Mapping[str, Any]) -> Iterator[str]:
    """From the answer of `Organiser.registrars`."""
    yield from secrecy_warnings(registrars)
    for group in registrars["groups"]:
        if not group["questions"]:
            who = f'in the group "{group["name"]}"' if group["name"] else "in no group"
            yield f"no question is for the {amount(group['voters'], 'voters')} {who}"


def secrecy_warnings(secrecy: Mapping[str, Any]) -> Iterator[str]:
    """One for each cause, with its remedy."""
    causes = defaultdict(list)
    for warning in secrecy.get("warnings", ()):
        causes[warning["reason"], warning["remedy"]].append(warning)
    for (reason, remedy), sets in causes.items():
        alone = sum(found["ballots"] for found in sets if found["people"] == 1)
        known = f", and {alone} alone, whose votes will be known" if alone else ""
        yield f"not secret for {amount(sum(found['ballots'] for found in sets), 'voters')}: {reason}{known}. {remedy}"
